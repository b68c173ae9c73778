/** The inspector of a node: how it is, what can be done to it, and what the others think of it. */
import { ChevronDown } from "lucide-react";
import type { NodeId } from "../../shared/ids.ts";
import { isJoined } from "../../shared/trace/cluster.ts";
import { concerns } from "../../shared/trace/faults/labels.ts";
import type { Belief } from "../../shared/trace/state/fold.ts";
import type { SessionModel } from "../../shared/trace/state/model.ts";
import { laneName } from "../../shared/trace/imported/sketched.ts";
import { zonesOf } from "../../shared/trace/zones.ts";
import { actionOf, notedTitle, perform } from "../actions/act.ts";
import type { Action } from "../actions/actions.ts";
import { showStorage } from "../actions/disk-commands.ts";
import { nodeMenu } from "../actions/node-menu.ts";
import { togglePerspective } from "../actions/perspective.ts";
import { useFaults } from "../actions/use-faults.ts";
import { isSupported, useFeature } from "../base/features.ts";
import { liveKind, useKind } from "../base/kind-views.ts";
import { isSimulated, labStore, showsMembership, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { cx } from "../base/ui/cx.ts";
import { Fact, Section } from "../base/ui/event-parts.tsx";
import { Fold } from "../base/ui/fold.tsx";
import styles from "../base/ui/inspector.module.css";
import { Menu } from "../base/ui/menu.tsx";
import { Tooltip } from "../base/ui/tooltip.tsx";
import { useSteadyModel } from "../base/use-steady-model.ts";
import { duration, groupedCount, plural } from "../base/format.ts";
import { heldSize, useHeld } from "../cluster/held.ts";
import { LatestEvents } from "./latest-events.tsx";
import { nodeSentence } from "./describe-node.ts";
import { Gaps } from "./gaps.tsx";
import { NodeReach } from "./node-reach.tsx";
import parts from "./parts.module.css";
import { Faults, NodeDot, NodeName } from "./parts.tsx";

export function NodeInspector({ node }: { readonly node: NodeId }) {
  const model = useSteadyModel(250);
  const faults = useFaults().filter((fault) => concerns(fault, node));
  const live = useLab(({ mode, lab }) =>
    mode.kind === "live" ? lab?.nodes.find(({ id }) => id === node) : undefined,
  );
  const { sentence, State, Facts } = useKind().node ?? {};
  const hasGossip = useLab(showsMembership);
  const hasFiles = useLab(
    (state) => !isSimulated(state) && !isJoined(state.eventLog) && isSupported({ needs: ["storage"] }, state),
  );
  const name = useLab(({ eventLog }) => laneName(eventLog, node));
  const zone = useLab(({ eventLog }) => zonesOf(eventLog).get(node));
  const isSeenBy = useLab(({ seenBy }) => seenBy === node);
  const known = model.nodes.get(node);
  const own = sentence?.(node, model, labStore.getState().eventLog) ?? null;
  const held = heldSize(useHeld(model.at), (...ends) => ends.includes(node));
  const failure = known?.failure ?? live?.error;
  const opinions = opinionsOf(node, model);
  const doubts = opinions.filter(({ status }) => status !== "alive");
  return (
    <article className={styles["inspector"]} aria-label={`Selected node ${name}`}>
      <header>
        <h2>
          <NodeDot node={node} />
          {name}
          {zone !== undefined && <span className={styles["quiet"]}> in zone {zone}</span>}
        </h2>
        <p>
          {known === undefined ? (own ?? unknownSentence(node, model)) : nodeSentence(known, faults, own)}
          {held !== null && ` Its links hold ${held}.`}
        </p>
        {failure != null && <p className={styles["warning"]}>{failure}</p>}
      </header>
      {State && <State node={node} />}
      {known !== undefined && <NodeReach known={known} live={live} />}
      {live !== undefined && <Actions node={node} />}
      <div className={styles["actions"]}>
        <Button aria-pressed={isSeenBy} onClick={() => togglePerspective(node)}>
          As seen by this node
        </Button>
      </div>
      <Faults faults={faults.filter(({ kind }) => kind !== "process")} of={node} />
      {Facts && <Facts node={node} />}
      <Gaps node={node} until={model.at} />
      {doubts.length > 0 && (
        <Section
          title={`Suspected or declared dead by ${doubts.length} of ${plural(opinions.length, "running node")}`}
        >
          <Opinions opinions={doubts} />
        </Section>
      )}
      {opinions.length > 0 && (
        <Fold title="What the others think">
          <Opinions opinions={opinions} now={model.at} />
        </Fold>
      )}
      {known !== undefined && model.cluster !== null && hasFiles && (
        <Fold title="Storage">
          <dl className={styles["facts"]}>
            <Fact name="Clock store">{known.clockStore ?? "not known yet"}</Fact>
            {live !== undefined && <Fact name="Log">{live.storage.log}</Fact>}
          </dl>
          <Button onClick={() => showStorage(node)}>Show its storage</Button>
        </Fold>
      )}
      <Fold title="Latest events">
        <LatestEvents
          eventsOf={(eventLog) => eventLog.lane(node)}
          isWanted={({ op }) => hasGossip || op !== "membership"}
        />
      </Fold>
      {known !== undefined && (
        <Fold title="Details">
          <dl className={styles["facts"]}>
            <Fact name="Events">{groupedCount(labStore.getState().eventLog.lane(node).length)}</Fact>
          </dl>
        </Fold>
      )}
    </article>
  );
}

/** An imported log has processes, but says nothing of their states. */
function unknownSentence(node: NodeId, { cluster }: SessionModel): string {
  if (cluster !== null) return "Nothing is known of it at this moment.";
  return `A process of this log, with ${plural(labStore.getState().eventLog.lane(node).length, "event")}.`;
}

function Actions({ node }: { readonly node: string }) {
  const of = (id: string) => actionOf({ kind: "node", node }, id);
  const isIsolated = useLab(({ lab }) => {
    const links = lab?.links.filter(({ from, to }) => from === node || to === node) ?? [];
    return links.length > 0 && links.every(({ settings }) => settings.blocked);
  });
  const { buttons } = useLab(liveKind);
  const hasDisk = useFeature("storage");
  const hasClock = useFeature("host");
  const actions = [
    "node.kill",
    "node.pause",
    "node.restart",
    isIsolated ? "node.reconnect" : "fault.cut",
  ].map(of);
  return (
    <div className={cx(styles["actions"], parts["pairs"])}>
      {buttons && <buttons.Actions node={node} />}
      {actions.map((action, place) => (
        // The place is the key, so that the focus stays when Isolate becomes Reconnect.
        // oxlint-disable-next-line react/no-array-index-key
        <ActionButton key={place} action={action} />
      ))}
      {buttons?.Faults && <buttons.Faults node={node} />}
      <Menu entries={() => nodeMenu(node)}>
        <Button variant="quiet" icon={ChevronDown}>
          {hasDisk ? "Clock, disk and more" : hasClock ? "Clock and more" : "More"}
        </Button>
      </Menu>
    </div>
  );
}

function ActionButton({ action }: { readonly action: Action }) {
  const { title, keys, problem, refusal } = action;
  const button = (
    <Button
      aria-label={title}
      disabled={problem !== null}
      problem={refusal}
      onClick={() => void perform(action)}
    >
      {action.verb ?? action.label}
    </Button>
  );
  if (refusal !== undefined) return button;
  return (
    <Tooltip text={notedTitle(action)} keys={keys}>
      {button}
    </Tooltip>
  );
}

type Opinion = Belief & { readonly observer: NodeId };

/** A node that does not run thinks nothing. */
function opinionsOf(node: NodeId, { nodes, beliefs }: SessionModel): Opinion[] {
  return [...nodes.values()].flatMap(({ node: observer, status }) => {
    const belief = observer === node || status !== "running" ? undefined : beliefs.get(observer)?.get(node);
    return belief === undefined ? [] : [{ ...belief, observer }];
  });
}

/** With `now`, each also tells since when. */
function Opinions({ opinions, now }: { readonly opinions: readonly Opinion[]; readonly now?: number }) {
  return (
    <ul className={parts["rows"]}>
      {opinions.map(({ observer, status, since, incarnation }) => (
        <li key={observer}>
          <NodeName node={observer} /> thinks: <b style={{ color: `var(--lc-${status})` }}>{status}</b>
          {now !== undefined && (
            <span className={styles["quiet"]}>
              {" "}
              for {duration(Math.max(0, now - since))}, incarnation {incarnation}
            </span>
          )}
        </li>
      ))}
    </ul>
  );
}
