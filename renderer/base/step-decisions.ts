/** The decisions of the step by hand that is shown, and the one among them that the panel and the timeline show. */
import { create } from "zustand";
import {
  type ChoiceDecisions,
  decisionsOfLastStep,
  decisionsOfStep,
} from "../../shared/trace/decisions/choice.ts";
import type { Decision } from "../../shared/trace/decisions/decision.ts";
import { currentSteps, showsDemonstration, stepShown } from "./demonstration.ts";
import { useByHand } from "./offers.ts";
import { labStore } from "./store.ts";

interface StepDecisions {
  readonly all: readonly Decision[];
  readonly shown: Decision | null;
}

/** The least time between two readings while events stream in. */
const everyMs = 100;

const none: ChoiceDecisions = { all: [], main: null };

export const useStepDecisions = create<StepDecisions>()(() => ({ all: [], shown: null }));

export const showDecision = (shown: Decision): void => useStepDecisions.setState({ shown });

function currentDecisions(): ChoiceDecisions {
  const state = labStore.getState();
  if (useByHand.getState().choosing !== null) return decisionsOfLastStep(state.eventLog);
  if (!showsDemonstration(state)) return none;
  const steps = currentSteps();
  const step = steps[stepShown(state, steps) - 1];
  return step === undefined ? none : decisionsOfStep(state.eventLog, step);
}

const isSame = (one: Decision, other: Decision | undefined): boolean =>
  one.event === other?.event && one.signature === other.signature;

let timer: ReturnType<typeof setTimeout> | undefined;

/** The user's choice among the decisions stays until they change. */
function refresh(): void {
  clearTimeout(timer);
  timer = undefined;
  const [{ all, main }, before] = [currentDecisions(), useStepDecisions.getState().all];
  if (all.length !== before.length || !all.every((each, index) => isSame(each, before[index])))
    useStepDecisions.setState({ all, shown: main });
}

labStore.subscribe((state, before) => {
  const isByHand = showsDemonstration(state) || useByHand.getState().choosing !== null;
  if (!isByHand && useStepDecisions.getState().shown === null) return;
  const hasMoved = (["step", "cursor", "eventLog", "loading"] as const).some(
    (name) => state[name] !== before[name],
  );
  if (hasMoved || !isByHand || showsDemonstration(state) !== showsDemonstration(before)) refresh();
  else if (state.eventLogVersion !== before.eventLogVersion) timer ??= setTimeout(refresh, everyMs);
});
useByHand.subscribe(({ choosing }, before) => {
  if (choosing !== before.choosing) refresh();
});
refresh();
