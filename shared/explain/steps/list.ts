/**
 * The rule that chooses the steps of a proof: all that touched the violated key or element since its last right answer,
 * at every node, with the faults of that time. It knows no particular bug, and no kind of node.
 */
import { isWrite } from "../../checks/touches.ts";
import { type EventLog, lowerBound, timeOrder } from "../../trace/event-log.ts";
import { blindnessOf } from "../../trace/outside.ts";
import type { Focus } from "./focus.ts";
import { foldSteps, touching } from "./fold.ts";
import { operationSteps, traceOperations } from "./operations.ts";
import {
  type Candidate,
  isEverything,
  isServing,
  type Scope,
  type StepSource,
  type TracedOperation,
} from "./source.ts";
import { faultSteps, logDelayMs, logSteps } from "./surroundings.ts";
import type { StepList } from "./types.ts";
import { describeTopic } from "./words.ts";

export function describeRule({ topic, lastRight }: Focus): string {
  const steps = isEverything(topic) ? "all steps" : `all steps that touch ${describeTopic(topic)}`;
  return lastRight === undefined
    ? `These are ${steps} in the time of the violation.`
    : `These are ${steps} since the last right answer.`;
}

/** The kind's steps in a scope, with the faults and the log lines. */
export function gatherSteps(
  eventLog: EventLog,
  span: Omit<Scope, "events">,
  source: StepSource | undefined,
  cited: readonly TracedOperation[] = [],
): Candidate[] {
  const events = eventLog.all
    .filter(({ at, name }) => span.from <= at && at <= span.to + (name === "log" ? logDelayMs : 0))
    .sort(timeOrder);
  const scope = { ...span, events };
  const own = source?.(eventLog, scope) ?? [];
  const taken = new Set(own.flatMap((step) => step.events));
  const common = [...faultSteps(eventLog, scope), ...logSteps(scope, cited)];
  return [...own, ...common.filter((step) => !taken.has(step.events[0]!))];
}

const eventsOf = (operations: readonly TracedOperation[]): Set<number> =>
  new Set(operations.flatMap(({ request, reply }) => [request.id, reply.id]));

/** Number of writes after the last right answer whose steps fold late. */
const nextWritesMax = 4;

const nextWrites = (operations: readonly TracedOperation[], { lastRight }: Focus): TracedOperation[] =>
  operations
    .filter(({ operation }) => lastRight && isWrite(operation) && operation.returned > lastRight.invoked)
    .slice(0, nextWritesMax);

/** The list is empty when the recording has none of the cited operations. */
export function listSteps(eventLog: EventLog, focus: Focus, source: StepSource | undefined): StepList {
  const { topic, first, lastRight } = focus;
  const operations = traceOperations(eventLog, focus.operations);
  const cited = operations.filter(
    ({ operation }) => operation === lastRight || focus.cited.includes(operation),
  );
  if (cited.length === 0)
    return { rule: "The recording has none of the steps.", unit: "ms", lanes: [], steps: [] };
  const from = operations.reduce((least, { request }) => Math.min(least, request.at), Infinity);
  const to = Math.max(...cited.map(({ reply }) => reply.at));
  const momentOf = ({ events }: Candidate) => eventLog.event(events[0]!)!;
  // An operation from before the span brings only the steps of its own time.
  const earlier = operations.filter(({ operation }) => operation.invoked < first!.invoked);
  const start = operations[earlier.length]?.request.at ?? from;
  const isInTime = (at: number) =>
    at >= start || earlier.some(({ request, reply }) => request.at <= at && at <= reply.at);
  const steps = gatherSteps(eventLog, { topic, from, to, operations }, source, cited).filter(
    (step) => step.kind === "fault" || momentOf(step).at < from || isInTime(momentOf(step).at),
  );
  const moments = [
    ...touching(steps).map(momentOf),
    ...operations.flatMap(({ request, reply }) => [request, reply]),
  ].sort(timeOrder);
  const calls = operations.flatMap((traced) => {
    const next = moments[lowerBound(moments, (each) => timeOrder(each, traced.request) <= 0)];
    return operationSteps(traced, focus, next !== undefined && timeOrder(next, traced.reply) < 0);
  });
  const inQuestion = [
    ...cited.filter(({ operation }) => operation !== lastRight),
    ...nextWrites(operations, focus),
  ];
  const serving = steps.filter((step) => isServing(inQuestion, step.lane, momentOf(step).at));
  const caveat = blindnessOf(eventLog, from, to) === null ? "" : " The recording may lack some of them.";
  return foldSteps(eventLog, describeRule(focus) + caveat, [...calls, ...steps], {
    landmarks: eventsOf(cited),
    serving: new Set(serving),
    minor: eventsOf(operations.filter(({ operation }) => !isWrite(operation))),
  });
}
