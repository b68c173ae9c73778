/**
 * Plays a scenario step by step. A simulated run takes only milliseconds, and a real one mostly waits. So every step is
 * shown for the same few seconds, whatever it took in the run. After the last step the player stops, because the answer
 * is shown only when somebody asks for it.
 */
import { type LabStore, selectedId } from "../base/store.ts";
import type { Player } from "../session/replay.ts";
import { scaleOf } from "../../shared/trace/waits.ts";
import { lookAtStep } from "./look.ts";
import { presentStep, type ShownStep, stepsOf, type StepRange } from "./steps.ts";

const stepMs = 3_000;
const restMs = 1_200;

interface Playing {
  readonly step: ShownStep;
  readonly stretch: StepRange;
  /** How long the end of the step has been shown. */
  restedMs: number;
}

export function createPlayer(): Player {
  let playing: Playing | null = null;

  function enter(state: LabStore, steps: readonly ShownStep[], index: number): number {
    const step = steps[index]!;
    state.mark([]);
    state.unfold();
    state.select({ kind: "event", id: step.event });
    playing = { step, stretch: lookAtStep(steps, index), restedMs: 0 };
    return step.at;
  }

  return (state, ms) => {
    const steps = stepsOf(state.history.lab);
    const { cursor } = state;
    if (steps.length === 0 || cursor === null) return undefined;
    const present = presentStep(steps, cursor, selectedId(state));
    if (present === -1) return enter(state, steps, 0);
    if (playing?.step.event !== steps[present]!.event) {
      // If the present step is already completely visible, playing begins with the next one.
      const next = Math.min(present + 1, steps.length - 1);
      return enter(state, steps, next);
    }
    const { from, to } = playing.stretch;
    // A wait that is drawn shorter is also played faster.
    const scale = scaleOf(state.history);
    const [start, end] = [scale.placeOf(from), scale.placeOf(to)];
    if (cursor < to) return Math.min(to, scale.timeAt(scale.placeOf(cursor) + (ms * (end - start)) / stepMs));
    playing.restedMs += ms;
    if (playing.restedMs < restMs) return cursor;
    if (present + 1 < steps.length) return enter(state, steps, present + 1);
    playing = null;
    return "hold";
  };
}
