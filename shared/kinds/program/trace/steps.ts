/** The steps of programs: their messages with whole bodies, and their calls of services with the answers. */
import { canonical, isList, isMap, isShallow, parseJson, type Value } from "../../../checks/value.ts";
import {
  arrowOf,
  type Candidate,
  isEverything,
  isServing,
  type Scope,
  type StepSource,
  type Topic,
} from "../../../explain/steps/source.ts";
import { describeFields, describeTopic, describeValue, topicMatcher } from "../../../explain/steps/words.ts";
import { memoise } from "../../../memoise.ts";
import { counted } from "../../../text/phrases.ts";
import { duration } from "../../../text/time.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { isLocal } from "../../../events/typed.ts";
import { reasonOf } from "../../../trace/words/words.ts";
import { describeErrorReply } from "../errors.ts";
import { serviceNames } from "../settings.ts";
import type { Body } from "../types.ts";
import { deliveredAfterLoss } from "./after-loss.ts";
import { bodyTextOf, isCut } from "./atoms.ts";
import { carriersOf } from "./way.ts";

/** Empty when the recording lacks the body, or its end. */
export const parseBody = memoise((event: RecordedEvent): Body => {
  try {
    const body = isCut(event) ? null : parseJson(bodyTextOf(event)!);
    return isMap(body) && isShallow(body) ? body : {};
  } catch {
    // A number is out of any range.
    return {};
  }
});

/** A map with a longer text is shown by its part that has the violated keys. */
const mapLettersMax = 60;

function describePart(value: Value, keys: readonly string[]): string {
  const whole = describeValue(value);
  if (!isMap(value) || whole.length <= mapLettersMax) return whole;
  const entries = Object.entries(value);
  const own = entries.filter(([name]) => keys.includes(name));
  if (own.length === 0 || own.length === entries.length) return whole;
  return `{${describeFields(Object.fromEntries(own), ": ")}, and ${counted(entries.length - own.length, "other key")}}`;
}

/** The fields of a body, without those of the protocol. A large map that has some of the `keys` is reduced to them. */
export function describeBody(event: RecordedEvent, keys: readonly string[] = []): string {
  if (isCut(event)) {
    const beginning = (bodyTextOf(event) ?? "").replaceAll(/^\{|"/g, "").replaceAll(/([,:]) ?/g, "$1 ");
    return `${beginning}… (the rest is not recorded)`;
  }
  const { type: _type, msg_id: _id, in_reply_to: _call, ...fields } = parseBody(event);
  return Object.entries(fields)
    .map(([name, value]) => `${name} ${describePart(value, keys)}`)
    .join(", ");
}

export function describeReply(event: RecordedEvent, keys: readonly string[] = []): string {
  const body = parseBody(event);
  if (body["type"] !== "error") return describeBody(event, keys) || "ok";
  // A text may quote JSON, whose quotes would be escaped.
  const { text = null } = body;
  const plain = { ...body, text: typeof text === "string" ? text.replaceAll('"', "") : text };
  return describeErrorReply(plain);
}

const isService = (lane: string | undefined): boolean => serviceNames.some((name) => name === lane);

/** Reads the text, so that it also finds an id in the beginning of a long body. */
function idIn(send: RecordedEvent, field: "msg_id" | "in_reply_to"): string | undefined {
  if (isCut(send)) return new RegExp(String.raw`"${field}":\s*(\d+)\D`).exec(bodyTextOf(send) ?? "")?.[1];
  const id = parseBody(send)[field];
  return id === undefined ? undefined : canonical(id);
}

/** The answer of each message that got one. */
function pairAnswers(sends: readonly RecordedEvent[]): Map<RecordedEvent, RecordedEvent> {
  const waiting = new Map<string, RecordedEvent>();
  const answers = new Map<RecordedEvent, RecordedEvent>();
  for (const send of sends) {
    const call = waiting.get(`${send.peer} ${send.node} ${idIn(send, "in_reply_to")}`);
    const id = idIn(send, "msg_id");
    if (call !== undefined && !answers.has(call)) answers.set(call, send);
    else if (id !== undefined) waiting.set(`${send.node} ${send.peer} ${id}`, send);
  }
  return answers;
}

/** Leaves out the number in a node's name. */
const numbersIn = (name: Value = null): string[] => canonical(name).match(/(?<![\dn])\d+/g) ?? [];

/** Keys are small numbers, which occur everywhere. So only `{key: "log-3"}`, `{3: …}`, `["w", 3, …]` and `[[3, …]]` count. */
function keysIn(value: Value): string[] {
  if (isMap(value))
    return Object.entries(value).flatMap(([name, item]) =>
      /^(?:k|keys?)$/i.test(name) ? numbersIn(item) : [...numbersIn(name), ...keysIn(item)],
    );
  if (!isList(value)) return [];
  if (value.length === 3 && typeof value[0] === "string") return numbersIn(value[1]);
  return value.flatMap((item) => (isList(item) && item.length === 2 ? numbersIn(item[0]) : keysIn(item)));
}

/** The calls of services by nodes whose open requests are all on the topic. Programs name their keys there as they like. */
function callsOnBehalf({ events, operations }: Scope): Set<RecordedEvent> {
  const onTopic = new Set(operations.map(({ request }) => request.request));
  const open = new Map<unknown, RecordedEvent>();
  const calls = new Set<RecordedEvent>();
  for (const event of events) {
    if (isLocal(event, "request")) open.set(event.request, event);
    if (isLocal(event, "reply")) open.delete(event.request);
    if (event.type !== "send" || !isService(event.peer)) continue;
    const own = [...open.values()].filter(({ node }) => node === event.node);
    if (own.length > 0 && own.every(({ request }) => onTopic.has(request))) calls.add(event);
  }
  return calls;
}

/** How the bodies of one step relate to the topic. */
type Relate = (
  sends: readonly RecordedEvent[],
) => Pick<Candidate, "touches" | "likeness" | "notes" | "lacksTopic" | "isNotable">;

/** A message without any key, such as a vote, concerns all keys. Those of one type are repeats of each other. */
function relateToKeys(scope: Scope): Relate {
  const onBehalf = callsOnBehalf(scope);
  return (sends) => {
    const send = sends[0]!;
    const ofCall = keysIn(isService(send.peer) ? { key: parseBody(send)["key"] ?? null } : null);
    const keys = ofCall.length > 0 ? ofCall : sends.flatMap((each) => keysIn(parseBody(each)));
    const isAnswer = idIn(send, "in_reply_to") !== undefined;
    if (keys.length === 0)
      return { touches: !isAnswer, ...(!isService(send.peer) && !isAnswer && { likeness: send.name }) };
    return { touches: onBehalf.has(send) || keys.some((key) => scope.topic.keys.includes(key)) };
  };
}

const hasList = (send: RecordedEvent) => send.type === "send" && bodyTextOf(send)?.includes("[") === true;

/**
 * A list that lacks the element matters too, because it may replace one that has it. If no body shows the element, any
 * message may have it in another form. Messages of one type are repeats of each other, with the element and without.
 */
function relateToElements(eventLog: EventLog, { topic, events, operations }: Scope): Relate {
  const names = topicMatcher(topic);
  // An id may be made of parts that no message names.
  if (operations[0]?.operation.f === "generate") {
    return (sends) => ({
      touches: sends.some((send) => isServing(operations, send.node, send.at) || names(describeBody(send))),
    });
  }
  const carriers = carriersOf(eventLog);
  const elements = topic.elements.map((element) =>
    typeof element === "string" ? element : canonical(element),
  );
  const carrying = new Set(
    events.filter(
      (event) => event.type === "send" && elements.some((each) => carriers.carries(event, each) !== "no"),
    ),
  );
  const isReadable = carrying.size > 0 || events.some(hasList);
  const certain = [...carrying].filter((send) =>
    elements.some((each) => carriers.carries(send, each) === "yes"),
  );
  const afterLoss = deliveredAfterLoss(eventLog, events, certain, operations);
  return (sends) => {
    const { name } = sends[0]!;
    const isCarrying = sends.some((send) => carrying.has(send));
    const notes = isCarrying ? [] : [`does not name ${describeTopic(topic)}`];
    if (afterLoss.has(sends[0]!)) {
      const reason = `the first ${name} over this link after the loss`;
      const lacksTopic = isReadable && !isCarrying;
      return {
        touches: true,
        isNotable: true,
        likeness: reason,
        lacksTopic,
        notes: [[reason, ...notes].join("; ")],
      };
    }
    if (isCarrying) return { touches: true, likeness: name };
    const touches = carrying.size === 0 || sends.some(hasList);
    return { touches, likeness: `${name} without`, lacksTopic: isReadable, notes };
  };
}

/** A row mentions the time that its message took, if that is longer. A call of a service already stands at its arrival. */
const promptMs = 20;
const promptCallMs = 500;

function describeFate(eventLog: EventLog, send: RecordedEvent, subject = ""): string[] {
  const lost = eventLog.lost(send.message!);
  if (lost !== undefined) return [reasonOf(lost)];
  const [arrival] = eventLog.receives(send.message!);
  if (arrival === undefined) return [`${subject}has no recorded arrival`];
  const ms = arrival.at - send.at;
  const isSlow = ms > ([send.node, send.peer].some(isService) ? promptCallMs : promptMs);
  return isSlow ? [`${subject}takes ${duration(ms)} to arrive`] : [];
}

/** A call of a service stands where the service got it, because that is the order of the effects. */
function messageStep(
  eventLog: EventLog,
  { keys }: Topic,
  relate: Relate,
  send: RecordedEvent,
  answer?: RecordedEvent,
): Candidate {
  const sends = answer === undefined ? [send] : [send, answer];
  const isCall = isService(send.peer);
  const { notes: remarks = [], ...relation } = relate(sends);
  const notes = [
    ...remarks,
    ...describeFate(eventLog, send),
    ...(answer ? describeFate(eventLog, answer, "the answer ") : []),
  ];
  const fields = describeBody(send, keys);
  const details = sends
    .filter((each) => describeBody(each, keys) !== describeBody(each))
    .map((each) => [each === send ? "message" : "answer", describeBody(each)] as const);
  return {
    kind: "message",
    events: [...(isCall ? eventLog.receives(send.message!) : []), ...sends].map(({ id }) => id),
    lane: send.node,
    text: isCall ? `asks ${send.peer} to ${send.name.toLowerCase()}` : `sends ${send.name} to ${send.peer}`,
    arrow: {
      ...arrowOf(eventLog, send),
      ...(answer && arrowOf(eventLog, answer).lost && { lost: "answer" }),
    },
    ...(fields !== "" && { fields }),
    ...(answer && { answer: describeReply(answer, keys) }),
    ...(details.length > 0 && { details }),
    ...(notes.length > 0 && { notes }),
    ...relation,
  };
}

/** A service's answer and a prompt acknowledgement stand in the row of their call. Other answers have their own. */
export const programSteps: StepSource = (eventLog, scope) => {
  const sends = scope.events.filter(({ type }) => type === "send");
  const answers = pairAnswers(sends);
  const paired = new Set(answers.values());
  const relate: Relate = isEverything(scope.topic)
    ? () => ({ touches: true })
    : scope.topic.keys.length > 0
      ? relateToKeys(scope)
      : relateToElements(eventLog, scope);
  return sends.flatMap((send) => {
    if (paired.has(send)) return [];
    const answer = answers.get(send);
    if (
      answer === undefined ||
      isService(send.peer) ||
      (describeBody(answer) === "" && answer.at - send.at <= promptMs)
    )
      return messageStep(eventLog, scope.topic, relate, send, answer);
    return [send, answer].map((each) => ({
      ...messageStep(eventLog, scope.topic, relate, each),
      group: `call ${send.id}`,
    }));
  });
};
