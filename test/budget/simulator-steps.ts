/** Counts the steps of all simulations in this process, by wrapping the simulator's scheduler. */
import { VirtualTime } from "../../shared/simulation/virtual-time.ts";

type Step = (this: VirtualTime, limitUs: number) => boolean;

/** The count is kept with the class, because `vi.resetModules` loads this module again, but not the class. */
const scheduler: { next: Step; counter?: { steps: number } } = VirtualTime.prototype;

function wrap(): { steps: number } {
  const { next } = scheduler;
  const counter = { steps: 0 };
  scheduler.next = function (limitUs) {
    const hasStepped = next.call(this, limitUs);
    if (hasStepped) counter.steps += 1;
    return hasStepped;
  };
  return counter;
}

const counter = (scheduler.counter ??= wrap());

/** The steps since the last call. */
export function takeStepCount(): number {
  const { steps } = counter;
  counter.steps = 0;
  return steps;
}
