/**
 * The rule that chooses the steps of a proof: all that touched the violated key or element since its last right answer,
 * at every node, with the faults of that time. It knows no particular bug, and no kind of node.
 */
import { isWrite } from "../../checks/touches.ts";
import { type EventLog, lowerBound, timeOrder } from "../../trace/event-log.ts";
import { blindnessOf } from "../../trace/outside.ts";
import { describeFocus, type Focus } from "./focus.ts";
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

/** Number of writes at each end of the span whose steps fold late. */
const outerWritesMax = 3;

/** The first writes after the last right answer, and the last before the end. */
function outerWrites(operations: readonly TracedOperation[], { lastRight }: Focus): TracedOperation[] {
  const writes = operations.filter(({ operation }) => isWrite(operation));
  const next = writes.filter(({ operation }) => lastRight && operation.returned > lastRight.invoked);
  return [...next.slice(0, outerWritesMax), ...writes.slice(-outerWritesMax)];
}

/** Tells whether a step lies before the last right answer, and serves neither the prior write nor one still under way then. */
function settledTest(
  operations: readonly TracedOperation[],
  { lastRight, priorWrite }: Focus,
): (step: Candidate, at: number) => boolean {
  const answer = operations.find(({ operation }) => operation === lastRight);
  if (answer === undefined) return () => false;
  const pending = operations.filter(
    ({ operation }) =>
      operation === priorWrite || (isWrite(operation) && operation.returned > answer.operation.returned),
  );
  return ({ kind, lane }, at) => kind !== "fault" && at < answer.request.at && !isServing(pending, lane, at);
}

/** Number of steps that a cited operation brings from its own node, although they do not touch the topic. */
const servedMax = 8;

/** Adds what a node did while it served a cited operation: a query need not name the element that it misses. */
function withContext(
  steps: readonly Candidate[],
  cited: readonly TracedOperation[],
  timeOf: (step: Candidate) => number,
): Candidate[] {
  const related = new Set(touching(steps));
  const others = steps.filter((step) => !related.has(step));
  const servedFor = (traced: TracedOperation, among: Iterable<Candidate>) =>
    [...among].filter((step) => isServing([traced], step.lane, timeOf(step))).slice(0, servedMax);
  // Where some of its steps name the topic, the others are likely to be for other requests.
  const unexplained = cited.filter((each) => !servedFor(each, related).some(({ arrow }) => arrow));
  const added = new Set(unexplained.flatMap((each) => servedFor(each, others)));
  return steps.map((step) => (added.has(step) ? { ...step, touches: true } : step));
}

/** The list is empty when the recording has none of the cited operations. */
export function listSteps(eventLog: EventLog, focus: Focus, source: StepSource | undefined): StepList {
  const { topic, first, lastRight, priorWrite } = focus;
  const operations = traceOperations(eventLog, focus.operations);
  const cited = operations.filter(
    ({ operation }) => operation === lastRight || operation === priorWrite || focus.cited.includes(operation),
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
  const gathered = gatherSteps(eventLog, { topic, from, to, operations }, source, cited).filter(
    (step) => step.kind === "fault" || momentOf(step).at < from || isInTime(momentOf(step).at),
  );
  const doubted = cited.filter(({ operation }) => operation !== lastRight);
  const steps = withContext(gathered, doubted, (step) => momentOf(step).at);
  const moments = [
    ...touching(steps).map(momentOf),
    ...operations.flatMap(({ request, reply }) => [request, reply]),
  ].sort(timeOrder);
  const calls = operations.flatMap((traced) => {
    const next = moments[lowerBound(moments, (each) => timeOrder(each, traced.request) <= 0)];
    return operationSteps(traced, focus, next !== undefined && timeOrder(next, traced.reply) < 0);
  });
  const inQuestion = [...doubted, ...outerWrites(operations, focus)];
  const serving = steps.filter((step) => isServing(inQuestion, step.lane, momentOf(step).at));
  const isSettled = settledTest(operations, focus);
  const caveat = blindnessOf(eventLog, from, to) === null ? "" : " The recording may lack some of them.";
  return foldSteps(eventLog, describeFocus(focus, !isEverything(topic)) + caveat, [...calls, ...steps], {
    landmarks: eventsOf(cited),
    serving: new Set(serving),
    settled: new Set(steps.filter((step) => isSettled(step, momentOf(step).at))),
    minor: eventsOf(operations.filter(({ operation }) => !isWrite(operation))),
  });
}
