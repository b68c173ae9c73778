/** Explains a request that failed: the fault that blocked it, what its error means, and what remains of a write. */
import { claimedCause } from "../../../../explain/causes/cause.ts";
import { type Draft, inOrder, type Inquiry, is, say } from "../../../../explain/explanation.ts";
import { namesFault, obstacleSentences, outageOf } from "../../../../explain/causes/undelivered.ts";
import { isJoined } from "../../../../trace/cluster.ts";
import { describeInterruption } from "../../../../explain/causes/interruption.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import { labLane, type RecordedEvent } from "../../../../events/event.ts";
import { beginsStrong, isReply, requestOf } from "../../../../trace/clients/requests.ts";
import { eventsOfRequest } from "../../../../trace/search/subjects.ts";
import { fieldOf, detailOf } from "../../../../events/typed.ts";
import type { RequestTracer } from "../../../../explain/causes/question.ts";
import { msOf, type Path, spansOf } from "../../../../explain/waits/spans.ts";
import { deadlineOf } from "../../../../explain/causes/delays.ts";
import { passedMs } from "../../../../trace/hand.ts";
import { duration } from "../../../../text/time.ts";
import { openLegsOf, pathOfRequest } from "./request-paths.ts";
import { flowOf } from "../flow.ts";
import { strongFlowOf } from "../raft/flow.ts";
import { unreadinessOf } from "./absence.ts";
import { withLaterObstacles } from "./later-obstacles.ts";
import { strongObstaclesOf } from "./majority.ts";
import { describeShortfall } from "./shortfall.ts";
import { comparedVersion } from "./strong.ts";
import { obstaclesOf } from "./waiting.ts";
import { nounOf, storesOf, nodesOf } from "./write.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import { valueText } from "../../../../trace/words/words.ts";
import { strongVersions } from "../raft/versions.ts";
import { describeAwaited } from "../../../../explain/causes/by-hand.ts";

const meanings: ReadonlyMap<string, string> = new Map([
  ["quorum_not_met", "Too few replicas could be reached for the quorum."],
  ["timed_out", "The request timed out."],
  ["unavailable", "No owner of the key could take the request."],
  ["not_yet", "No replica that responded had all the writes that the client had already seen."],
  ["out_of_memory", "The node had no memory for more data."],
  ["leaving", "A node that is stopping or leaving takes no new requests."],
  ["bad_quorum", "The request asked for a quorum that this cluster cannot form."],
  ["bad_context", "The request's context cannot have come from this cluster."],
  ["context_required", "The key has a value under a merging strategy, and the put had no context."],
  ["bad_value", "The key's conflict strategy cannot use this value."],
  ["too_large", "The key already has too many concurrent versions."],
  ["session_too_large", "The client's session has too many keys."],
]);

const strongMeanings: ReadonlyMap<string, string> = new Map([
  ["quorum_not_met", "The request reached no leader with a majority in time, and had no effect."],
  ["timed_out", "The write was sent to a leader, but its commit was not confirmed in time."],
  [
    "compare_failed",
    "The key did not have the value or version that the client expected, so nothing changed.",
  ],
  ["not_leader", "The node was not the leader, and the client had asked it not to forward the request."],
  ["unavailable", "The node could not take part in its Raft group."],
  ["refused", "The request was refused, and had no effect."],
  ["leaving", meanings.get("leaving")!],
]);

/** Errors that missing nodes can cause. */
const ofReplicas = new Set(["quorum_not_met", "timed_out", "unavailable", "not_yet"]);

/** `began`: the request, or its reply if the history lacks it. `end`: the reply, or the event that prevented one. */
export function explainRefusal(inquiry: Inquiry, began: RecordedEvent, end: RecordedEvent): Draft {
  const { answer, sentences } = (isReply(end) ? describeError : describeInterruption)(inquiry, began, end);
  const { describe, events } = remainsOf(inquiry, began);
  return {
    question: `Why did ${nameOf(began)} fail?`,
    answer: events.length === 0 ? answer : [...answer, describe(events)],
    sentences: [
      ...inquiry.inTime([inquiry.tell(began), ...sentences]),
      // Each node has its own step, because each has its own time.
      ...events.map((event) => say(describe([event]), event)),
    ],
  };
}

const nameOf = (began: RecordedEvent): string =>
  `the ${beginsStrong(began) ? "strong " : ""}${began.key === undefined ? "request" : `${nounOf(began)} of ${began.key}`} at ${began.node}`;

/** A request whose node still runs and has not answered: what has been in its way so far. */
export function explainWaiting(inquiry: Inquiry, began: RecordedEvent): Draft {
  const [{ eventLog }, { node, request }] = [inquiry, began];
  const awaited = describeAwaited(eventLog, began);
  // By hand, the node's own lane stands still while its messages move elsewhere.
  const lanes = awaited === null ? [node] : [...eventLog.lanes, labLane];
  const now =
    lanes
      .flatMap((lane) => eventLog.lane(lane).at(-1) ?? [])
      .sort(timeOrder)
      .at(-1) ?? began;
  const found = reasonsFor(inquiry, "timed_out", began, now);
  const past = found.filter(({ byHand }) => byHand?.fate !== "held back");
  const obstacles = [...(namesFault(inquiry, past) ? past : []), ...(awaited?.held ?? [])];
  const unanswered = claiming(`${node} has not responded yet.`, {
    kind: "none",
    of: { node, name: "reply", request },
    after: began.id,
  });
  return {
    question: `Why is ${nameOf(began)} still waiting?`,
    answer: [
      ...claimedCause(eventLog, obstacles, began, began.at),
      ...describeFounding(inquiry, began, began),
      awaited?.need ?? unanswered,
    ],
    sentences: inquiry.inTime([inquiry.tell(began), ...obstacles]),
  };
}

/** Without this, it would be a riddle why a single missing node blocks a strong request. */
function describeFounding({ eventLog }: Inquiry, began: RecordedEvent, end: RecordedEvent): Sentence[] {
  const isBlocked = !isReply(end) || ofReplicas.has(fieldOf(end, "error") ?? "");
  if (!beginsStrong(began) || !isBlocked || eventLog.isPart || isJoined(eventLog)) return [];
  if (eventLog.all.some(({ name, at }) => name === "raft-charter" && at <= began.at)) return [];
  const words = "The Raft group had to be formed first, which needs every node.";
  return [claiming(words, { kind: "none", of: { name: "raft-charter" }, before: began.id })];
}

function describeError(
  inquiry: Inquiry,
  began: RecordedEvent,
  reply: RecordedEvent,
): { answer: Sentence[]; sentences: Sentence[] } {
  const error = fieldOf(reply, "error") ?? "unknown";
  const obstacles = reasonsFor(inquiry, error, began, reply);
  const details =
    describeShortfall(inquiry, began, reply) ?? describeFailedCompare(inquiry.eventLog, began, reply);
  const meaning =
    (beginsStrong(began) ? strongMeanings : meanings).get(error) ?? `It was refused with the error ${error}.`;
  return {
    answer: [
      ...claimedCause(inquiry.eventLog, obstacles, reply, began.at),
      ...(error === "timed_out" ? describeTimeout(inquiry, began, reply, obstacles) : []),
      ...describeFounding(inquiry, began, reply),
      ...(details ?? [meaning]).map((each) => claiming(each, is(reply, { has: { ok: false } }))),
    ],
    sentences: [...obstacles, inquiry.tell(reply)],
  };
}

/** Compares the named delays with the time that was available. Where they alone seem too short, it gives the whole time. */
function describeTimeout(
  inquiry: Inquiry,
  began: RecordedEvent,
  reply: RecordedEvent,
  obstacles: readonly Sentence[],
): Sentence[] {
  const delays = obstacles.flatMap(({ delay }) => delay?.ms ?? []);
  if (delays.length === 0) return [];
  const limitMs = passedMs(inquiry.eventLog, began.at, deadlineOf(reply));
  // A node that only passes on the coordinator's error has not reached its own timeout.
  const { name, peer } = inquiry.triggerOf(reply) ?? {};
  const limit = name === "FORWARD_REPLY" ? `${peer}'s timeout ended the request after` : "the timeout was";
  const { path, note } = pathOfRequest(inquiry, began, [], reply.at);
  const wholeMs = note === undefined || Math.min(...delays) >= limitMs ? 0 : msOf(spansOf(path));
  const words =
    wholeMs > limitMs
      ? `In all, the last response that was needed took ${duration(wholeMs)}, and ${limit}`
      : limit.replace(/^the /, "The ");
  return [claiming(`${words} ${duration(limitMs)}.`, inOrder(began, reply))];
}

export const storeTracer: RequestTracer = {
  pathOf: pathOfRequest,
  obstaclesOf(inquiry, began, lead, end) {
    const isOwn = isReply(end) && requestOf(end) === requestOf(began);
    const reasons = reasonsFor(
      inquiry,
      isOwn ? (fieldOf(end, "error") ?? "") : "timed_out",
      began,
      end,
      lead,
    );
    const flow = began.request && flowOf(inquiry.eventLog, began.request);
    return { reasons, awaited: flow ? openLegsOf(flow, began, end.at).map(({ to }) => to) : [] };
  },
};

function reasonsFor(
  inquiry: Inquiry,
  error: string,
  began: RecordedEvent,
  reply: RecordedEvent,
  lead?: Path,
): Sentence[] {
  const request = requestOf(began);
  if (error === "leaving") return unreadinessOf(inquiry, reply.node, began, reply);
  const { action, options: { to } = {} } = detailOf(began, "raft-request");
  if (error === "refused" && action === "transfer" && typeof to === "string")
    return obstacleSentences(inquiry, outageOf(inquiry.eventLog, to, began, reply));
  if (request === undefined) return [];
  const [flow, strong] = [flowOf(inquiry.eventLog, request), strongFlowOf(inquiry.eventLog, request)];
  if (strong !== null && error === "compare_failed") return comparedVersion(inquiry, strong, reply);
  if (!ofReplicas.has(error)) return [];
  if (strong !== null)
    return withLaterObstacles(inquiry, strong, reply, strongObstaclesOf(inquiry, strong, reply, lead), lead);
  return flow === null ? [] : obstaclesOf(inquiry, flow, reply, lead);
}

interface Remains {
  readonly events: readonly RecordedEvent[];
  /** The sentence about some of these events. */
  readonly describe: (events: readonly RecordedEvent[]) => Sentence;
}

/** A write that failed is not taken back, which surprises most people. */
function remainsOf({ eventLog }: Inquiry, began: RecordedEvent): Remains {
  const request = requestOf(began);
  const all = request === undefined || began.op === "get" ? [] : eventsOfRequest(eventLog, request);
  const applied = all.find(({ name }) => name === "raft-apply");
  if (applied !== undefined) {
    const words = `${applied.node} committed the write anyway, so later reads see it.`;
    return {
      describe: () => claiming(words, is(applied, { name: "raft-apply", mentions: [request!] })),
      events: [applied],
    };
  }
  const overwrites = overwritesOf(eventLog, began);
  if (overwrites.length > 0)
    return {
      describe: (some) =>
        claiming(
          `A new leader later overwrote its entry on ${nodesOf(some)}, so it had no effect.`,
          ...some.map((event) => is(event, { name: "raft-append" })),
        ),
      events: overwrites,
    };
  const events = storesOf(all);
  return {
    describe: (some) =>
      claiming(
        `${nodesOf(some)} stored the ${nounOf(began)} ${some[0] === events[0] ? "anyway, so later reads may see it" : "too"}.`,
        ...some.map((event) => is(event, { name: "stored", request })),
      ),
    events,
  };
}

const quoted = (value: string | null): string => (value === null ? "no value" : `“${value}”`);

/** Undefined unless a compare failed, and the history shows both of its sides. */
function describeFailedCompare(
  eventLog: EventLog,
  began: RecordedEvent,
  reply: RecordedEvent,
): Sentence[] | undefined {
  const [{ key, request }, condition] = [began, fieldOf(began, "if")];
  if (fieldOf(reply, "error") !== "compare_failed" || !key || !request || !condition) return undefined;
  const index = strongFlowOf(eventLog, request)?.index ?? null;
  if (index === null || isJoined(eventLog)) return undefined;
  const found = strongVersions(eventLog, key, reply.at).findLast((each) => each.index < index);
  if (found === undefined && eventLog.isPart) return undefined;
  const { value, version = 0 } = condition;
  const expected =
    version === 0 ? quoted(typeof value === "string" ? value : null) : `version ${valueText(version)}`;
  const held = found?.value ?? null;
  return [
    claiming(
      `The client expected ${expected}, but the key had ${version !== 0 && held !== null ? "another version, " : ""}${quoted(held)}, so nothing changed.`,
      is(began, { has: { if: condition } }),
      ...(found ? [is(found.event, { name: "raft-apply", mentions: [key] })] : []),
    ),
  ];
}

/** The appends that replaced the write's entry. Empty if it was committed, or may still be in some log. */
function overwritesOf(eventLog: EventLog, { request }: RecordedEvent): RecordedEvent[] {
  const events = request === undefined ? [] : eventsOfRequest(eventLog, request);
  if (events.some(({ name }) => name === "raft-commit")) return [];
  const overwrites = events
    .filter(({ name }) => name === "raft-append")
    .map((append) => {
      const { group, index = 0, entries = [] } = detailOf(append, "raft-append");
      const offset = entries.findIndex((entry) => entry.request === request);
      return eventLog.lane(append.node).find((each) => {
        if (each.name !== "raft-append" || each.id <= append.id) return false;
        const later = detailOf(each, "raft-append");
        const isNewer = (later.entries?.at(-1)?.term ?? 0) > (entries[offset]?.term ?? Infinity);
        return later.group === group && (later.index ?? Infinity) <= index + offset && isNewer;
      });
    });
  return overwrites.every((each) => each !== undefined) ? overwrites : [];
}
