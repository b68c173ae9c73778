/**
 * Chooses the steps of a proof. A small run is shown whole. A long one shows the steps that name the violated key or
 * element, what each node did during the cited operations, each node's last crash and each link's last reset. Neither
 * rule knows a kind of node.
 *
 * A small run has at most 16 operations besides its final reads, and at most 160 open rows. Only start-up, repeats,
 * bursts of log lines, the log lines of idle nodes and the final reads of other keys fold. Under a user's workload, a
 * list of more than 40 rows also folds the successful operations on other keys that overlap none on the violated key.
 *
 * A long run begins at the last correct response about the violated key or element, or else just before the operations
 * of the counterexample. From there it takes:
 *
 * - all that names this key or element, including writes that were in flight or of unknown outcome;
 * - under a user's model, the last acknowledged write that the checker does not blame, even if it came earlier;
 * - the faults and the log lines;
 * - a database's warnings to a node that was serving one of these writes, although they may be for another request;
 * - what each node did while the operations of the counterexample were in flight;
 * - each node's last crash and each link's last reset before the beginning;
 * - what each node had last chosen in the greeting of a connection, such as its database or a channel.
 *
 * Repeats fold. So do a burst of log lines and the rest of a replicated transaction, unless they name the key. Of the
 * lines that a system file has chosen, those at the ends of a burst stay open. A part of more than 80 rows keeps its
 * first and last 20 open. Faults, losses and SQL statements that write the key are parts of their own. The sentence
 * above a list says which rule chose it.
 *
 * A statement stands where the server received it. Its response has its own row if an open statement of another
 * connection arrived in between, or if it follows such a response on its own connection.
 */
import type { History } from "../../checks/types.ts";
import { listed } from "../../text/listed.ts";
import { type EventLog, lowerBound, naturalOrder, timeOrder } from "../../trace/event-log.ts";
import { blindnessOf } from "../../trace/outside.ts";
import { describeFocus, type Focus } from "./focus.ts";
import { foldSteps, placeOf, touching } from "./fold.ts";
import { operationSteps, traceOperations } from "./operations.ts";
import { findDistant, findStepsFor, isOfOtherKeys, setAside } from "./other-keys.ts";
import { type Candidate, isServing, type Scope, type StepSource, type TracedOperation } from "./source.ts";
import { faultSteps, lastCrashes, lastResets, logDelayMs, logSteps } from "./surroundings.ts";
import type { StepList } from "./types.ts";
import { describeTopic, topicMatcher } from "./words.ts";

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

/** The limits of a small run. Final reads and folded rows do not count. */
const smallMax = { operations: 16, rows: 160 };
/** A longer list of a small run folds the operations on other keys that met none on the violated key. */
const plainRowsMax = 40;

const startOf = (operations: readonly TracedOperation[]): number =>
  operations.reduce((least, { request }) => Math.min(least, request.at), Infinity);

const endOf = (operations: readonly TracedOperation[]): number =>
  operations.reduce((most, { reply }) => Math.max(most, reply.at), -Infinity);

const isDuring = (operations: readonly TracedOperation[], at: number): boolean =>
  operations.some(({ request, reply }) => request.at <= at && at <= reply.at);

const timeOf = (eventLog: EventLog, { events }: Candidate): number => eventLog.event(events[0]!)!.at;

/** The sentences that follow the rule: what the lab has not seen, and what it could not read. */
function caveatsOf(eventLog: EventLog, from: number, to: number, steps: readonly Candidate[]): string {
  const unread = touching(steps).flatMap(({ isUndecoded, arrow }) =>
    isUndecoded && arrow ? [arrow.from, arrow.to] : [],
  );
  const nodes = listed([...new Set(unread)].sort(naturalOrder));
  return [
    blindnessOf(eventLog, from, to) === null ? "" : " The recording may lack some of them.",
    unread.length === 0
      ? ""
      : ` A protocol between ${nodes} is not decoded, so the lab cannot tell what its messages name.`,
  ].join("");
}

/** Says so if a node with a wrong answer got messages, and none of them with the element. */
function describeAbsence({ topic }: Focus, steps: readonly Candidate[]): string {
  const wrong = new Set(steps.flatMap(({ verdict, lane }) => (verdict === "wrong" && lane) || []));
  const untold = [...wrong].filter((node) => {
    const got = steps.filter(({ arrow, answer }) => arrow?.to === node || (arrow?.from === node && answer));
    return got.length > 0 && got.every(({ lacksTopic }) => lacksTopic);
  });
  return untold.length === 0
    ? ""
    : ` None of the messages to ${listed(untold)} names ${describeTopic(topic)}.`;
}

/** Adds the rows of the operations. An operation during which its node takes one of the `served` steps is always split. */
function withCalls(
  eventLog: EventLog,
  focus: Focus,
  operations: readonly TracedOperation[],
  steps: readonly Candidate[],
  served: readonly Candidate[] = [],
): Candidate[] {
  const moments = [
    ...touching(steps).map((step) => eventLog.event(placeOf(step))!),
    ...operations.flatMap(({ request, reply }) => [request, reply]),
  ].sort(timeOrder);
  const calls = operations.flatMap((traced) => {
    const next = moments[lowerBound(moments, (each) => timeOrder(each, traced.request) <= 0)];
    if (next === undefined || timeOrder(next, traced.reply) >= 0)
      return operationSteps(traced, focus, "nothing");
    const isServed = served.some((step) => isServing([traced], step.lane, timeOf(eventLog, step)));
    return operationSteps(traced, focus, isServed ? "own steps" : "other steps");
  });
  return [...calls, ...steps];
}

/** Shows a step that does not touch the topic. An equal statement after it is polling, and counts as a repeat. */
const shown = (step: Candidate): Candidate => ({
  ...(step.kind === "statement" && { likeness: `${step.text} ${step.answer}` }),
  ...step,
  touches: true,
});

/**
 * Bursts of log lines and the rest of a replicated transaction, unless they name the topic. Of the lines that a system's
 * file has chosen, those at the ends of a burst stay.
 */
function findQuiet(eventLog: EventLog, { topic }: Focus, steps: readonly Candidate[]): Set<Candidate> {
  const names = topicMatcher(topic);
  const ordered = touching(steps).sort((a, b) => timeOf(eventLog, a) - timeOf(eventLog, b));
  const inBursts = [...Map.groupBy(ordered, ({ lane }) => lane).values()].flatMap((own) => {
    const isInside = (index: number) => [-1, 0, 1].every((offset) => own[index + offset]?.kind === "log");
    return own.filter(
      ({ isChosen }, index) => isInside(index) || (!isChosen && (isInside(index - 1) || isInside(index + 1))),
    );
  });
  const replicated = ordered.filter(
    ({ transaction, answer }) => transaction !== undefined && answer === undefined,
  );
  return new Set([...inBursts, ...replicated].filter(({ text }) => !names(text)));
}

/** Null if the run is not small. */
function listWhole(
  eventLog: EventLog,
  focus: Focus,
  history: History,
  source: StepSource | undefined,
): StepList | null {
  if (history.filter(({ isFinal }) => !isFinal).length > smallMax.operations) return null;
  const operations = traceOperations(eventLog, history);
  const finalReads = otherFinalReads(operations, focus);
  const whole = listWithout(eventLog, focus, operations, finalReads, source);
  const distant = findDistant(operations, focus).filter((each) => !finalReads.includes(each));
  const list =
    countOpen(whole) > plainRowsMax && distant.length > 0
      ? listWithout(eventLog, focus, operations, [...finalReads, ...distant], source)
      : whole;
  return countOpen(list) <= smallMax.rows ? list : null;
}

const countOpen = ({ steps }: StepList): number => steps.filter(({ fold }) => fold === undefined).length;

const otherFinalReads = (operations: readonly TracedOperation[], focus: Focus): TracedOperation[] =>
  operations.filter(({ operation }) => operation.isFinal && isOfOtherKeys(operation, focus));

function describeWhole({ topic }: Focus, folded: readonly TracedOperation[]): string {
  const rule =
    "These are all steps of this small run. Only start-up, repeats, and idle or long logs are folded.";
  if (folded.length === 0) return rule;
  return folded.every(({ operation }) => operation.isFinal)
    ? `${rule} The final reads of other keys are also folded.`
    : `${rule} Operations on other keys are also folded if they overlap no operation on ${describeTopic(topic)}.`;
}

/** All steps of a run, with those of some operations `folded`. */
function listWithout(
  eventLog: EventLog,
  focus: Focus,
  everyOperation: readonly TracedOperation[],
  folded: readonly TracedOperation[],
  source: StepSource | undefined,
): StepList {
  const operations = everyOperation.filter((each) => !folded.includes(each));
  const [start, to] = [startOf(everyOperation), endOf(everyOperation)];
  const span = { topic: focus.topic, from: eventLog.first, to, operations: everyOperation };
  const gathered = gatherSteps(eventLog, span, source, operations);
  const ofFolded = findStepsFor(eventLog, gathered, folded, operations);
  const steps = gathered.map((step) => {
    if (ofFolded.has(step)) return setAside(step);
    const at = timeOf(eventLog, step);
    if (step.isSetup) return step;
    if (at < start && eventLog.event(placeOf(step))!.name === "node-added")
      return { ...step, touches: false };
    if (step.kind === "fault" || isServing(operations, step.lane, at)) return { ...step, touches: true };
    // A blocking read may be sent at the start-up, and answered much later.
    if (eventLog.event(step.reply ?? placeOf(step))!.at < start)
      return { ...step, touches: step.isNotable === true };
    return step.touches || step.kind === "log" ? step : shown(step);
  });
  const all = [
    ...withCalls(eventLog, focus, operations, steps, touching(steps)),
    ...folded.flatMap((traced) => operationSteps(traced, focus, "other steps").map(setAside)),
  ];
  const remarks = describeAbsence(focus, all) + caveatsOf(eventLog, start, to, all);
  return foldSteps(eventLog, describeWhole(focus, folded) + remarks, all, {
    landmarks: eventsOf(operations),
    partOf: () => null,
    quiet: findQuiet(eventLog, focus, all),
  });
}

function listLong(
  eventLog: EventLog,
  focus: Focus,
  cited: readonly TracedOperation[],
  history: History,
  source: StepSource | undefined,
): StepList {
  const operations = traceOperations(eventLog, focus.operations);
  const [from, to, firstCited] = [startOf(operations), endOf(cited), startOf(cited)];
  const earlier = operations.filter(({ operation }) => operation.invoked < focus.first!.invoked);
  const start = operations[earlier.length]?.request.at ?? from;
  // An operation from before the span brings the steps of its own time. A cited one also brings the statements after it.
  const gathered = gatherSteps(eventLog, { topic: focus.topic, from, to, operations }, source, cited).filter(
    (step) => {
      const at = timeOf(eventLog, step);
      if (step.kind === "fault" || (step.kind === "statement" && at >= firstCited)) return true;
      return at < from || at >= start || isDuring(earlier, at);
    },
  );
  const doubted = cited.filter(({ operation }) => operation !== focus.lastRight);
  const named = new Set(touching(gathered));
  const finalReads = otherFinalReads(
    traceOperations(
      eventLog,
      history.filter(({ isFinal }) => isFinal),
    ),
    focus,
  );
  const ofFinalReads = findStepsFor(eventLog, gathered, finalReads, doubted);
  const parts = new Map(
    gathered.map((step): [Candidate, string] => {
      const at = timeOf(eventLog, step);
      const isServed = isServing(doubted, step.lane, at);
      if (ofFinalReads.has(step)) return [setAside(step), "meanwhile"];
      if (named.has(step)) return [step, isServed ? "named and served" : at < start ? "earlier" : "named"];
      if (step.isSetup) return [step, "meanwhile"];
      if (isServed) return [{ ...step, touches: true }, "served"];
      const times = [at, eventLog.event(step.reply ?? placeOf(step))!.at];
      const isMeanwhile = step.kind !== "log" && times.some((time) => isDuring(doubted, time));
      return [isMeanwhile ? shown(step) : step, "meanwhile"];
    }),
  );
  const taken = new Set(gathered.map(placeOf));
  const crashes = lastCrashes(eventLog, from).filter((step) => !taken.has(placeOf(step)));
  const resets = lastResets(eventLog, from);
  const lastFaults = `${resets.length > 0 ? "each link's last reset, " : ""}and each node's last crash`;
  const rule = `${describeFocus(focus)}, what each node did during the cited operations, ${lastFaults}.`;
  const steps = withCalls(eventLog, focus, operations, [...crashes, ...resets, ...parts.keys()]);
  const remarks = describeAbsence(focus, steps) + caveatsOf(eventLog, from, to, steps);
  return foldSteps(eventLog, rule + remarks, steps, {
    landmarks: eventsOf(cited),
    partOf: (step) => parts.get(step) ?? "named",
    quiet: findQuiet(eventLog, focus, steps),
  });
}

/** The list is empty when the recording has none of the cited operations. */
export function listSteps(
  eventLog: EventLog,
  focus: Focus,
  history: History,
  source: StepSource | undefined,
): StepList {
  const named = new Set([...focus.cited, focus.lastRight, focus.priorWrite]);
  const cited = traceOperations(
    eventLog,
    focus.operations.filter((each) => named.has(each)),
  );
  if (cited.length === 0)
    return { rule: "The recording has none of the steps.", unit: "ms", lanes: [], steps: [] };
  return listWhole(eventLog, focus, history, source) ?? listLong(eventLog, focus, cited, history, source);
}
