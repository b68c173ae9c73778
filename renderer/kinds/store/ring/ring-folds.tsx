/** The folded rows beside the large ring: another key, a preview, and the state of keys and moves. */
import { Plus } from "lucide-react";
import { useEffect, useId, useState } from "react";
import { asNodeId, type Key } from "../../../../shared/ids.ts";
import { describeRange, groupsOf } from "../../../../shared/kinds/store/trace/raft/groups.ts";
import { nodeOf } from "../../../../shared/kinds/store/trace/raft/state.ts";
import { openMoves } from "../../../../shared/kinds/store/trace/ring/changes.ts";
import type { SessionModel } from "../../../../shared/trace/state/model.ts";
import { type Replication, ringIn } from "../../../../shared/kinds/store/trace/owners.ts";
import { shownNodes } from "../../../base/nodes.ts";
import { labStore, useLab, select } from "../../../base/store.ts";
import { Button } from "../../../base/ui/button.tsx";
import { InputField, SelectField } from "../../../base/ui/field.tsx";
import { Fold } from "../../../base/ui/fold.tsx";
import { plural } from "../../../base/format.ts";
import { useRefusal } from "../../../base/joined.ts";
import { chooseKey, useSubject } from "../../../base/subject.ts";
import { labsNextName, nextName } from "./change.ts";
import { HealthPanel } from "./health-panel.tsx";
import { KeyWalk } from "./key-walk.tsx";
import { LoadTable } from "./load-table.tsx";
import { MovedBars } from "./moved-bars.tsx";
import { MovingKeys } from "./progress-panel.tsx";
import { TransferTable } from "./transfer-table.tsx";
import type {
  RingChange,
  ChangeTopic,
  KeyTopic,
  RingSubject,
} from "../../../../shared/kinds/store/pictures/ring/subject.ts";
import { percent } from "../../../../shared/text/phrases.ts";
import styles from "./ring.module.css";

interface FoldsProps {
  readonly model: SessionModel;
  readonly cluster: Replication;
  readonly subject: RingSubject;
  readonly followed: KeyTopic | null;
  readonly seen: readonly Key[];
  readonly preview: RingChange | null;
  readonly onPreview: (change: RingChange | null) => void;
}

export function RingFolds(props: FoldsProps) {
  const { model, cluster, subject, followed, seen } = props;
  const { topic } = subject;
  const real = ringIn(model);
  useEndOfPreview(props);
  return (
    <div>
      {topic.kind === "change" && topic.progress !== undefined && (
        <Fold title="Keys that move">
          {topic.progress.moving.length > 0 && <MovingKeys progress={topic.progress} />}
          <MovedBars topic={topic} cluster={cluster} />
        </Fold>
      )}
      <Fold title="Load on each node">
        <LoadTable model={model} cluster={cluster} />
      </Fold>
      <Fold title="Follow a key">
        <KeyField {...props} />
        {followed !== null && (
          <KeyWalk model={model} keyName={followed.key} ring={real} steps={followed.steps} />
        )}
      </Fold>
      <Fold title="Try a join or a leave">
        <PreviewField {...props} />
        {topic.kind === "change" && topic.change.isPreview && (
          <TransferTable {...{ model, cluster, topic }} />
        )}
        {topic.kind === "change" && <Ways topic={topic} />}
      </Fold>
      <Fold title="Keys at risk">
        <HealthPanel model={model} cluster={cluster} ring={real} keys={seen} />
      </Fold>
      {subject.leaders.length > 0 && (
        <Fold title="Raft leaders">
          <LeaderList model={model} />
        </Fold>
      )}
    </div>
  );
}

/** A preview ends when its join or leave begins. */
function useEndOfPreview({ model, preview, onPreview }: FoldsProps): void {
  const next = useLab(labsNextName);
  const hasBegun =
    preview?.kind === "join"
      ? next !== undefined && next !== preview.node
      : openMoves(model).some(({ kind, about }) => kind === "leave" && about === preview?.node);
  useEffect(() => {
    if (hasBegun) onPreview(null);
  }, [hasBegun, onPreview]);
}

const offeredKeysMax = 200;

function KeyField({ seen, onPreview }: FoldsProps) {
  const list = useId();
  const { key } = useSubject();
  const [isEmptied, setEmptied] = useState(false);
  return (
    <>
      <InputField
        label="Key"
        mono
        value={isEmptied ? "" : (key ?? "")}
        placeholder="user:1"
        list={list}
        onValue={(next) => {
          setEmptied(next === "");
          if (next !== "") chooseKey(next);
          onPreview(null);
        }}
        onBlur={() => setEmptied(false)}
        onKeyDown={(event) => event.key === "Enter" && key !== null && select({ kind: "key", key })}
      />
      <datalist id={list}>
        {seen.slice(0, offeredKeysMax).map((known) => (
          <option key={known} value={known}>
            {known}
          </option>
        ))}
      </datalist>
    </>
  );
}

const joinValue = (zone: string | undefined) => (zone === undefined ? "join" : `join ${zone}`);

function PreviewField({ model, preview, onPreview }: FoldsProps) {
  const canAdd = useLab(labsNextName) !== undefined;
  const nodes = shownNodes(model);
  const next = nextName(model);
  const zones = [...new Set(Object.values(ringIn(model).zones ?? {}))];
  const choose = (value: string) => {
    const zone = value.slice("join ".length) || undefined;
    if (value === "none") onPreview(null);
    else if (value.startsWith("join")) onPreview({ kind: "join", node: next, zone, isPreview: true });
    else onPreview({ kind: "leave", node: asNodeId(value.slice("leave ".length)), isPreview: true });
  };
  const refusal = useRefusal("node.add");
  const value =
    preview === null ? "none" : preview.kind === "join" ? joinValue(preview.zone) : `leave ${preview.node}`;
  return (
    <>
      <SelectField label="What would move" value={value} onValue={choose}>
        <option value="none">Nothing: the ring as it is</option>
        {zones.length === 0 && <option value="join">If {next} joined</option>}
        {zones.map((zone) => (
          <option key={zone} value={joinValue(zone)}>
            If {next} joined in {zone}
          </option>
        ))}
        {nodes.map(({ node }) => (
          <option key={node} value={`leave ${node}`} disabled={nodes.length === 1}>
            If {node} left
          </option>
        ))}
      </SelectField>
      {preview?.kind === "join" && canAdd && (
        <p>
          <Button
            variant="primary"
            icon={Plus}
            problem={refusal}
            onClick={() =>
              void labStore
                .getState()
                .run("node.add", preview.zone === undefined ? {} : { zone: preview.zone })
            }
          >
            Add {next}
          </Button>
        </p>
      )}
    </>
  );
}

const waysMax = 6;

/** The changes of the first owner, and how many replicas follow them. */
function Ways({ topic: { preview, change, n } }: { readonly topic: ChangeTopic }) {
  const { copies } = preview;
  const methods = {
    "First owners on the ring": preview.ring.ways,
    "With hash modulo n": preview.modulo.ways,
  };
  return (
    <>
      {Object.entries(methods).map(([name, ways]) => (
        <ul key={name} className={styles["rows"]} aria-label={name}>
          <li>
            <b>{name}</b>
          </li>
          {ways.slice(0, waysMax).map(({ from, to, keys }) => (
            <li key={`${from} ${to}`}>
              {from} → {to} <span>{percent(keys / preview.keys)}</span>
            </li>
          ))}
          {ways.length > waysMax && <li>and {plural(ways.length - waysMax, "more way")}</li>}
        </ul>
      ))}
      <p className={styles["hint"]}>
        With {plural(n, "replica")} of each key, {percent(copies.sent / copies.all)} of all replicas{" "}
        {change.isPreview ? "would get" : "get"} another owner.
      </p>
    </>
  );
}

/** The Raft groups in words. Each has a position on the ring, from which the ring chooses its voters. */
function LeaderList({ model }: { readonly model: SessionModel }) {
  return groupsOf(model).map(({ number, leader, configuration }) => (
    <p key={number}>
      <b>
        {leader?.node ?? "Nobody"} leads Raft group {number}
      </b>{" "}
      ({describeRange(model.raft, number)}). Voters: {configuration.voters.map(nodeOf).sort().join(", ")}.
    </p>
  ));
}
