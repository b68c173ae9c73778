/** The button that shows a repair on demand: it makes two replicas differ, and then has them compare. */
import { create } from "zustand";
import { inWritableOrder } from "../../../../shared/kinds/store/lab/differ/order.ts";
import { progressIn } from "../../../../shared/kinds/store/lab/differ/progress.ts";
import { keptApartIn } from "../../../../shared/kinds/store/trace/divergence/kept-apart.ts";
import type { Focus } from "../../../../shared/kinds/store/trace/divergence/focus.ts";
import type { Pair } from "../../../../shared/kinds/store/trace/divergence/placement.ts";
import type { NodeId } from "../../../../shared/ids.ts";
import { mayWrite, useRefusal } from "../../../base/joined.ts";
import { labStore, useLab } from "../../../base/store.ts";
import { Button } from "../../../base/ui/button.tsx";
import { chooseKey } from "../../../base/subject.ts";
import { obstacleOf } from "./scene.ts";
import type { Shown } from "./use-scene.ts";

/** A comparison that finds one of so many keys sends less than a tenth of their bytes, in any cluster of the lab. */
const keys = 500;
const notByHand = "These are too many writes to deliver by hand: switch to real speed or slow motion first.";

/** The command that has not ended yet. `after` is the id of the last event before it. */
interface Pending {
  readonly command: "merkle.differ" | "merkle.compare";
  readonly from: NodeId;
  readonly after: number;
}

/** It outlives the view, which may be enlarged meanwhile. */
const usePending = create<{ readonly pending: Pending | null }>()(() => ({ pending: null }));

/** What the button says while its command is pending. */
function useBusyText(): string | null {
  const { pending } = usePending();
  return useLab(({ eventLog }) => {
    if (pending === null) return null;
    if (pending.command === "merkle.compare") return "Comparing…";
    const progress = progressIn(eventLog, pending.from, pending.after);
    if (progress === null || progress.total === 1) return "Writing…";
    return `${progress.written} of ${progress.total} keys written…`;
  });
}

export function DifferButton(props: {
  readonly shown: Shown;
  readonly focus: Focus;
  /** Called before the lab acts, so that the view can show the present. */
  readonly onAct: () => void;
}) {
  const { shown, focus, onAct } = props;
  const eventLog = useLab((state) => state.eventLog);
  const busy = useBusyText();
  const isByHand = useLab((state) => state.lab?.byHand != null);
  const { pair } = focus.diff;
  const differing = focus.differingNow;
  const refusals = {
    differ: useRefusal("merkle.differ", pair[0]) ?? (isByHand ? notByHand : null),
    compare: useRefusal("merkle.compare", pair[0]),
  };
  const kept = keptApartIn(eventLog);
  const differs = differing.length > 0;
  // The caption says what to do then.
  if (differs && !shown.isComparing && obstacleOf(shown.model, pair) !== null) return null;
  const isKeptElsewhere = kept !== null && !(differs && pair.includes(kept.node));
  const found = differing.find(({ key }) => key === focus.key) ?? differing[0];
  const repaired = (isKeptElsewhere ? kept : found)?.key ?? null;
  const act = async (command: Pending["command"], [from, to]: Pair) => {
    if (
      command === "merkle.differ" &&
      !(await mayWrite(`To make two replicas differ, the lab writes up to ${keys} keys of its own.`))
    )
      return;
    onAct();
    usePending.setState({ pending: { command, from, after: eventLog.all.at(-1)?.id ?? 0 } });
    if (command === "merkle.compare" && repaired !== focus.key) chooseKey(repaired, false);
    const answer = await labStore
      .getState()
      .run(command, { from, to, ...(command === "merkle.differ" && { keys }) });
    if (answer !== undefined && "key" in answer) chooseKey(answer.key, false);
    usePending.setState({ pending: null });
  };
  const comparing = isByHand ? "Compares while time passes…" : "Comparing…";
  const waiting = busy ?? (shown.isComparing ? comparing : null);
  // A button that is disabled would lose the keyboard's focus.
  if (waiting !== null) return <Button aria-disabled>{waiting}</Button>;
  if (!differs && kept === null)
    return (
      <Button
        problem={refusals.differ}
        onClick={() => void act("merkle.differ", inWritableOrder(shown.model, pair))}
      >
        Make these two differ
      </Button>
    );
  const owners = isKeptElsewhere ? focus.placement.of(kept.key).range.owners : [];
  const other = owners.find((node) => node !== kept?.node);
  const compared: Pair = kept === null || other === undefined ? pair : [other, kept.node];
  return (
    <Button variant="primary" problem={refusals.compare} onClick={() => void act("merkle.compare", compared)}>
      Compare and repair
    </Button>
  );
}
