/** Notes each step of the store's nodes, with their own tables before and after it. No event's detail is read here. */
import type { KeyState } from "../../../../../../shared/clock/dotted.ts";
import type { RecordedEvent } from "../../../../../../shared/events/event.ts";
import type { Key } from "../../../../../../shared/ids.ts";
import { Replica } from "../../../../../../shared/kinds/store/replica/replica.ts";
import type { Input, Output } from "../../../../../../shared/kinds/store/replica/types.ts";
import type { Hint } from "../../../../../../shared/kinds/store/replication/types.ts";

interface Tables {
  readonly keys: ReadonlyMap<Key, KeyState>;
  readonly hints: readonly Hint[];
}

export interface NodeStep {
  readonly input: Input;
  readonly output: Output;
  readonly before: Tables;
  readonly after: Tables;
}

export interface RecordedStep extends NodeStep {
  readonly events: readonly RecordedEvent[];
}

const tablesOf = (replica: Replica): Tables => ({ keys: new Map(replica.keys), hints: replica.allHints() });

export async function withNodeSteps<Result>(
  play: () => Promise<Result> | Result,
): Promise<[Result, NodeStep[]]> {
  // oxlint-disable-next-line typescript/unbound-method -- It is called with its object, and then put back.
  const { step } = Replica.prototype;
  const steps: NodeStep[] = [];
  Replica.prototype.step = function (input, now) {
    const before = tablesOf(this);
    const output = step.call(this, input, now);
    if (output.events.some(({ op }) => op !== "membership"))
      steps.push({ input, output, before, after: tablesOf(this) });
    return output;
  };
  try {
    return [await play(), steps];
  } finally {
    Replica.prototype.step = step;
  }
}

/** Leaves out the steps that a crash has undone. A recorded event has the very clock object that its node emitted. */
export function recordedSteps(steps: readonly NodeStep[], events: readonly RecordedEvent[]): RecordedStep[] {
  const byClock = new Map(events.filter(({ type }) => type !== "lost").map((event) => [event.clock, event]));
  return steps
    .map((step) => ({
      ...step,
      events: step.output.events.flatMap(({ clock }) => (clock === null ? [] : (byClock.get(clock) ?? []))),
    }))
    .filter((step) => step.events.length > 0);
}
