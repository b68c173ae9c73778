/** The steps of nodes that record their own events, as those of the store and the register do. */
import { eventAt } from "../checks/recorded/event-refs.ts";
import { suspectsOf } from "../checks/suspects.ts";
import { readerOf } from "../kinds/readers.ts";
import { duration } from "../text/time.ts";
import { isOfClient, labLane, type RecordedEvent } from "../events/event.ts";
import type { EventLog } from "../trace/event-log.ts";
import { sentenceOf } from "../trace/words/sentences.ts";
import type { Failure } from "./failure.types.ts";
import { foldSteps } from "./steps/fold.ts";
import { gatherSteps } from "./steps/list.ts";
import { arrowOf, type Candidate, isEverything, type StepSource, type Topic } from "./steps/source.ts";
import type { StepList } from "./steps/types.ts";
import { describeFields, describeTopic, topicMatcher } from "./steps/words.ts";

/** A message that took longer says so, because its row stands at its arrival. */
const lateMs = 50;
/** Maximum number of open rows of a minimised run. A minimiser whose budget is spent may leave more. */
const minimisedMax = 300;
/** Where the verdict names no event, a run is listed whole if it has at most this many. */
const shortRunEvents = 1_000;

type Words = Omit<Candidate, "touches">;

function messageStep(eventLog: EventLog, end: RecordedEvent): Words {
  const send = (end.message && eventLog.send(end.message)) || end;
  const fields = describeFields({ ...(end.key && { key: end.key }), ...send.detail });
  const delay = end.at - send.at > lateMs ? `, sent ${duration(end.at - send.at)} before` : "";
  const isArrival = end.type === "receive";
  return {
    kind: "message",
    events: [...new Set([end.id, send.id])],
    lane: end.node,
    text: isArrival ? `gets ${end.name}${delay}` : `sends ${end.name}`,
    ...(fields && { fields }),
    arrow: isArrival ? { from: end.peer ?? end.node, to: end.node } : arrowOf(eventLog, end),
  };
}

/** A message has one row: at its arrival, or else at its sending. */
function describeEvent(eventLog: EventLog, event: RecordedEvent): Words | null {
  const { id, node, type, name, message } = event;
  if (node === labLane || type === "lost") return null;
  if (type === "send" && message !== undefined && eventLog.receives(message).length > 0) return null;
  if (type !== "local") return messageStep(eventLog, event);
  const sentence = sentenceOf(event, eventLog).replace(/\.$/, "");
  // A request begins with "A client", and a node may be called A.
  const text =
    name !== "request" && sentence.startsWith(`${node} `) ? sentence.slice(node.length + 1) : sentence;
  return { kind: isOfClient(name) ? "operation" : "local", events: [id], lane: node, text };
}

/** An event without a key touches the topic if its fields name it, or if it changes the role of its node. */
function touchTest(eventLog: EventLog, topic: Topic): (event: RecordedEvent, step: Words) => boolean {
  const names = topicMatcher(topic);
  const reader = readerOf(eventLog);
  const roleChanges = new Set(
    eventLog.lanes.flatMap((node) => reader.roles(eventLog, node).map(({ from }) => `${node} ${from}`)),
  );
  return (event, { fields }) => {
    const isLocal = event.type === "local";
    if (isEverything(topic)) return isLocal || reader.carriesData(event);
    if (event.key !== undefined) return names(event.key);
    return (
      (isLocal && roleChanges.has(`${event.node} ${event.at}`)) ||
      names(fields ?? JSON.stringify(event.detail ?? {}))
    );
  };
}

export const coreSteps: StepSource = (eventLog, { topic, events, operations }) => {
  const listed = new Set(operations.flatMap(({ request, reply }) => [request, reply]));
  const touches = touchTest(eventLog, topic);
  return events.flatMap((event) => {
    const step = listed.has(event) ? null : describeEvent(eventLog, event);
    return step === null ? [] : { ...step, touches: touches(event, step) };
  });
};

/** For a minimised run, and for an expectation about events or states. Null leaves an invalid history to the general rule. */
export function listCoreFailure(eventLog: EventLog, failure: Failure): StepList | null {
  const { proof, refuted, isMinimised = false, historyStart = 0 } = failure;
  if (!isMinimised && refuted?.counterExample?.blame !== undefined) return null;
  if (!isMinimised && proof.length === 0 && eventLog.size > shortRunEvents) return null;
  const named = eventLog.withIds(proof);
  const keys = isMinimised ? [] : [...new Set(named.flatMap(({ key }) => key ?? []))];
  const topic = { keys, elements: [] };
  const wrong = wrongEvents(eventLog, failure);
  const from = isMinimised ? eventLog.first : (named[0]?.at ?? eventLog.first);
  // A judge that blames no answer may have looked at the states at the end.
  const to = wrong.size > 0 ? (named.at(-1)?.at ?? eventLog.last) : eventLog.last;
  const landmarks = new Set([...proof, ...wrong]);
  const steps = gatherSteps(eventLog, { topic, from, to, operations: [] }, coreSteps).map(
    (step): Candidate => ({
      ...step,
      touches:
        (step.touches && eventLog.event(step.events[0]!)!.at >= historyStart) ||
        step.events.some((id) => landmarks.has(id)),
      ...(wrong.has(step.events[0]!) && { verdict: "wrong" }),
    }),
  );
  const related = steps.filter(({ touches }) => touches);
  if (isMinimised && related.length <= minimisedMax)
    for (const { events } of related) landmarks.add(events[0]!);
  const rule =
    isMinimised || named.length === 0
      ? `These are ${isMinimised ? "all steps of the minimised" : "the steps of the"} run. The start of the cluster and messages without data are folded.`
      : `These are the steps${keys.length > 0 ? ` that name ${describeTopic(topic)}` : ""} since the first step that the verdict names.`;
  return foldSteps(eventLog, rule, steps, { landmarks });
}

/** The answers of the operations that the checker suspects. */
function wrongEvents(eventLog: EventLog, { refuted }: Failure): Set<number> {
  const suspects = refuted?.counterExample === undefined ? [] : suspectsOf(refuted.counterExample);
  const answers = suspects.flatMap(({ events = [] }) => events.slice(-1));
  return new Set(answers.flatMap((ref) => eventAt(eventLog, ref)?.id ?? []));
}
