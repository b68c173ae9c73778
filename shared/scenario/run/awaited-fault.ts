/** What a kind gives the interpreter to postpone the end of a planned fault until that fault has hit. */
import type { RecordedEvent } from "../../events/event.ts";
import type { Plan } from "../schema.ts";
import type { PlanClock } from "./plan-clock.ts";
import type { Timers } from "./timers.ts";

export interface AwaitedFault {
  readonly planned: {
    /** The entry that ends the fault. Undefined if the plan's `until` does. */
    readonly end: Plan["faults"][number] | undefined;
    /** The rest of the plan and of the replay waits too. Otherwise only the calm does. */
    readonly holdsPlan: boolean;
  };
  see(event: RecordedEvent): void;
  /** Called at the planned end. It calls `end` as soon as the fault may end. */
  whenOver(end: () => void): void;
}

/** What an awaited fault needs of its run. */
export interface RunActivity {
  readonly timers: Timers;
  readonly planClock: PlanClock;
  readonly calls: { readonly underWay: number };
}
