import { GitFork } from "lucide-react";
import type { SessionModel } from "../../../../shared/trace/state/model.ts";
import type { ModelConflict } from "../../../../shared/kinds/store/trace/replicas/conflicts.ts";
import type { Loss } from "../../../../shared/trace/keys/versions.ts";
import { selectEvent, useLab } from "../../../base/store.ts";
import { Button } from "../../../base/ui/button.tsx";
import { agoText } from "../../../base/format.ts";
import { shownNodes } from "../../../base/nodes.ts";
import { useSteadyModel } from "../../../base/use-steady-model.ts";
import styles from "./conflicts.module.css";
import { openKey, openWhy } from "../../../base/chosen-key.ts";
import { useData } from "../../../data/operations.ts";
import { showRead } from "../../../data/show-read.ts";
import { DotLabels } from "../../../base/ui/dot-labels.tsx";

/** Keys with concurrent versions at the time of the cursor, and versions that last-write-wins dropped. */
export function ConflictAlerts() {
  const model = useSteadyModel(250);
  const isLive = useLab((state) => state.mode.kind === "live");
  return (
    <>
      {model.conflicts.size > 0 && (
        <ul className={styles["list"]} aria-label="Keys in conflict">
          {[...model.conflicts].map(([key, conflict]) => (
            <Alert key={key} keyName={key} conflict={conflict} model={model} isLive={isLive} />
          ))}
        </ul>
      )}
      <Losses losses={[...model.losses.values()]} now={model.at} />
    </>
  );
}

function Alert(props: {
  readonly keyName: string;
  readonly conflict: ModelConflict;
  readonly model: SessionModel;
  readonly isLive: boolean;
}) {
  const { keyName, conflict, model, isLive } = props;
  const running = shownNodes(model).filter((node) => node.status === "running");
  return (
    <li className={styles["alert"]}>
      <GitFork aria-hidden className={styles["icon"]} />
      <div className={styles["what"]}>
        <button type="button" className={styles["key"]} onClick={() => openKey(keyName, false)}>
          {keyName}
        </button>
        <span className={styles["more"]}>
          {conflict.dots.length} concurrent versions, written at <DotLabels dots={conflict.dots} />; held by{" "}
          {conflict.holders.join(", ")}, noticed {agoText(model.at - conflict.at)} ago
        </span>
      </div>
      <Button onClick={() => openWhy(keyName)}>Why</Button>
      <Button onClick={() => selectEvent(conflict.event)}>Show on the timeline</Button>
      {isLive && running.length > 0 && (
        <Button variant="primary" onClick={() => resolve(keyName)}>
          Resolve
        </Button>
      )}
    </li>
  );
}

export function LossText({ dot, by, value }: Pick<Loss, "dot" | "by" | "value">) {
  const lost = <DotLabels dots={[dot]} />;
  return (
    <>
      {value === null ? (
        lost
      ) : (
        <>
          “{value}” ({lost})
        </>
      )}{" "}
      lost to <DotLabels dots={[by]} />
    </>
  );
}

const lossesMax = 200;

/** Acknowledged writes that last-write-wins dropped, so that no read will find them. */
function Losses({ losses, now }: { readonly losses: readonly Loss[]; readonly now: number }) {
  if (losses.length === 0) return null;
  const newest = losses.slice(-lossesMax).toReversed();
  return (
    <section className={styles["losses"]} aria-label="Lost to last write wins">
      <h3>Lost to last write wins: {losses.length === 1 ? "1 write" : `${losses.length} writes`}</h3>
      <ul>
        {newest.map(({ key, dot, by, value, at, event }) => (
          <li key={`${key} ${dot}`}>
            <button type="button" className={styles["key"]} onClick={() => openKey(key, false)}>
              {key}
            </button>
            <button type="button" className={styles["loss"]} onClick={() => selectEvent(event)}>
              <LossText dot={dot} by={by} value={value} /> {agoText(now - at)} ago
            </button>
          </li>
        ))}
      </ul>
      {losses.length > lossesMax && <p>{losses.length - lossesMax} older ones are not listed.</p>}
    </section>
  );
}

/** Reads the siblings. The person can then write one of them, or a new value, over all. */
function resolve(key: string): void {
  useData.setState({ mode: "answer" });
  showRead(key);
}
