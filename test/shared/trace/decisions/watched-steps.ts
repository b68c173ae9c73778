/**
 * Watches the cores of a simulated run from the inside, and pairs each of their steps with what the lab says about it.
 *
 * A core records a decision in the field `decided` of an event that it emits anyway. The decisions.test.ts of Raft and
 * of the register compare the sentences, tables and chips with the core's state before and after each step. A new kind
 * of decision fails there until it has a check.
 */
import type { RecordedEvent, TraceEvent } from "../../../../shared/events/event.ts";
import type { NodeCore, NodeInput, NodeKind, NodeOutput } from "../../../../shared/node/types.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import type { Decision } from "../../../../shared/trace/decisions/decision.ts";
import { decisionsAt } from "../../../../shared/trace/decisions/decisions.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";

/** One call of `step`, with the state that the test has read from the core. */
interface CoreStep<State> {
  readonly node: string;
  readonly life: number;
  readonly input: NodeInput;
  readonly output: NodeOutput;
  readonly before: State;
  readonly after: State;
}

export interface WatchedRun<State> {
  readonly steps: readonly CoreStep<State>[];
  readonly events: readonly RecordedEvent[];
}

export interface ToldStep<State> extends CoreStep<State> {
  readonly eventLog: EventLog;
  readonly events: readonly RecordedEvent[];
  readonly decisions: readonly Decision[];
}

export async function watched<State>(
  kind: NodeKind,
  stateOf: (core: NodeCore) => State,
  play: () => readonly TraceEvent[] | Promise<readonly TraceEvent[]>,
): Promise<WatchedRun<State>> {
  const steps: CoreStep<State>[] = [];
  const original = { ...kind };
  const create: NodeKind["create"] = (context, ...rest) => {
    const core = original.create(context, ...rest);
    const step = core.step.bind(core);
    let before = stateOf(core);
    core.step = (input, now) => {
      const output = step(input, now);
      if (output.events.length === 0) return output;
      const after = stateOf(core);
      steps.push({ node: context.node, life: context.life, input, output, before, after });
      before = after;
      return output;
    };
    return core;
  };
  Object.assign(kind, { create });
  try {
    return { steps, events: (await play()).map((event, place) => ({ ...event, id: place + 1 })) };
  } finally {
    Object.assign(kind, original);
  }
}

export const simulated = (yaml: string, seed: number): readonly TraceEvent[] =>
  simulate({ scenario: parseScenario(yaml, "storm"), seed, version: "test", buggify: true, hasher: null })
    .record.events;

/** A step that a crash has kept from the disk is not in the recording, and is left out. */
export function toldSteps<State>({ steps, events }: WatchedRun<State>): ToldStep<State>[] {
  const eventLog = EventLog.of(events);
  const byClock = new Map(
    events.map((each) => [`${each.node} ${each.life} ${JSON.stringify(each.clock)}`, each]),
  );
  return steps.flatMap((step) => {
    const own = step.output.events.flatMap(
      ({ clock }) => (clock && byClock.get(`${step.node} ${step.life} ${JSON.stringify(clock)}`)) ?? [],
    );
    if (own.length === 0) return [];
    const decisions = own.flatMap((event) =>
      decisionsAt(eventLog, event).filter((each) => each.event === event),
    );
    return { ...step, eventLog, events: own, decisions };
  });
}

/** The same run, in which the recorded values of each decision of one kind are changed, or left out. */
export function withDecided<State>(
  run: WatchedRun<State>,
  kind: string,
  changes: object | null,
): WatchedRun<State> {
  const events = run.events.map((event) => {
    const { decided, ...rest } = (event.detail ?? {}) as { decided?: { kind: string } };
    if (decided?.kind !== kind) return event;
    return { ...event, detail: changes === null ? rest : { ...rest, decided: { ...decided, ...changes } } };
  });
  return { ...run, events };
}

export function countInto(counts: Map<string, number>, name: string): void {
  counts.set(name, (counts.get(name) ?? 0) + 1);
}
