/** The button that shows a repair on demand: it makes two replicas differ, and then has them compare. */
import { useState } from "react";
import { keptApartIn } from "../../../../shared/kinds/store/trace/divergence/kept-apart.ts";
import type { Focus } from "../../../../shared/kinds/store/trace/divergence/focus.ts";
import type { Pair } from "../../../../shared/kinds/store/trace/divergence/placement.ts";
import { mayWrite, useRefusal } from "../../../base/joined.ts";
import { labStore, useLab } from "../../../base/store.ts";
import { Button } from "../../../base/ui/button.tsx";
import { chooseKey } from "../../../base/subject.ts";
import { obstacleOf } from "./scene.ts";
import type { Shown } from "./use-scene.ts";

export function DifferButton(props: {
  readonly shown: Shown;
  readonly focus: Focus;
  /** Called before the lab acts, so that the view can show the present. */
  readonly onAct: () => void;
}) {
  const { shown, focus, onAct } = props;
  const eventLog = useLab((state) => state.eventLog);
  const [busy, setBusy] = useState<string | null>(null);
  const { pair } = focus.diff;
  const differing = focus.differingNow;
  const refusals = {
    differ: useRefusal("merkle.differ", pair[0]),
    compare: useRefusal("merkle.compare", pair[0]),
  };
  const kept = keptApartIn(eventLog);
  const differs = differing.length > 0;
  // The caption says what to do then.
  if (differs && !shown.isComparing && obstacleOf(shown.model, pair) !== null) return null;
  const isKeptElsewhere = kept !== null && !(differs && pair.includes(kept.node));
  const found = differing.find(({ key }) => key === focus.key) ?? differing[0];
  const repaired = (isKeptElsewhere ? kept : found)?.key ?? null;
  const act = async (text: string, command: "merkle.differ" | "merkle.compare", [from, to]: Pair) => {
    if (
      command === "merkle.differ" &&
      !(await mayWrite("To make two replicas differ, the lab writes keys of its own."))
    )
      return;
    onAct();
    setBusy(text);
    if (command === "merkle.compare" && repaired !== focus.key) chooseKey(repaired, false);
    const answer = await labStore.getState().run(command, { from, to });
    if (answer !== undefined && "key" in answer) chooseKey(answer.key, false);
    setBusy(null);
  };
  const waiting = busy ?? (shown.isComparing ? "Comparing…" : null);
  // A button that is disabled would lose the keyboard's focus.
  if (waiting !== null) return <Button aria-disabled>{waiting}</Button>;
  if (!differs && kept === null)
    return (
      <Button problem={refusals.differ} onClick={() => void act("Writing…", "merkle.differ", pair)}>
        Make these two differ
      </Button>
    );
  const owners = isKeptElsewhere ? focus.placement.of(kept.key).range.owners : [];
  const other = owners.find((node) => node !== kept?.node);
  const compared: Pair = kept === null || other === undefined ? pair : [other, kept.node];
  return (
    <Button
      variant="primary"
      problem={refusals.compare}
      onClick={() => void act("Comparing…", "merkle.compare", compared)}
    >
      Compare and repair
    </Button>
  );
}
