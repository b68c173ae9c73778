/** What a coordinator decides about a request: its quorum is reached, or missed. */
import type { RecordedEvent } from "../../../../events/event.ts";
import { type DetailOf, detailOf, isLocal } from "../../../../events/typed.ts";
import type { NodeId } from "../../../../ids.ts";
import { listed } from "../../../../text/listed.ts";
import { plural } from "../../../../text/phrases.ts";
import type { Compared, Decision } from "../../../../trace/decisions/decision.ts";
import { type EventLog, naturalOrder, timeOrder } from "../../../../trace/event-log.ts";
import { eventsOfRequest } from "../../../../trace/search/subjects.ts";
import { readWinner } from "./read-winner.ts";
import { whyFresh, whyStale } from "./sessions.ts";
import { hasOrHave, quoted } from "./words.ts";

/** The answers that a coordinator had when it answered. The lists are sorted by name. */
interface Count {
  readonly isRead: boolean;
  /** The answers are those of the read before a write. */
  readonly isBeforeWrite: boolean;
  readonly needed: number;
  readonly answered: readonly string[];
  readonly silent: readonly string[];
  readonly unavailable: readonly string[];
  readonly standIns: readonly string[];
  readonly holdersNeeded: number;
  readonly isRingChanging: boolean;
}

export function quorumDecisions(eventLog: EventLog, step: readonly RecordedEvent[]): Decision[] {
  return step.flatMap((event) => {
    if (!isLocal(event, "reply") && !(event.type === "send" && event.name === "FORWARD_REPLY")) return [];
    const detail = detailOf(event, "reply", "FORWARD_REPLY");
    const count = countOf(event, detail);
    if (count === null) return forwardFailed(eventLog, event, step) ?? [];
    const { error } = detail;
    const reason = error === undefined ? whyReached(count) : whyMissed(count, error);
    if (reason === null) return [];
    const kind = error === undefined ? "quorum-reached" : "quorum-missed";
    const action = error === undefined ? `responds ${answerOf(event)}` : `fails the ${nounOf(event)}`;
    const facts = [error ?? valuesOf(event)?.toSorted(), ...groundsOf(count, error)];
    const signature = JSON.stringify([kind, event.node, askedFor(eventLog, event), ...facts]);
    const winner = error === undefined && event.op === "get" ? readWinner(eventLog, event) : null;
    const ofSession = error === undefined ? whyFresh(eventLog, event) : whyStale(eventLog, event);
    return {
      kind,
      event,
      action,
      reason: winner === null ? reason : `${reason}; ${winner.reason}`,
      signature,
      ends: "request",
      compared: winner?.compared ?? tableOf(count),
      // A read that has waited for its session had its quorum before.
      ...ofSession,
    };
  });
}

const sorted = (nodes: readonly string[] = []): string[] => nodes.toSorted(naturalOrder);

function countOf(
  { op }: RecordedEvent,
  { quorum, answered }: DetailOf<"reply" | "FORWARD_REPLY">,
): Count | null {
  if (quorum?.needed === undefined || answered === undefined) return null;
  return {
    isRead: op === "get" || quorum.isBeforeWrite === true,
    isBeforeWrite: quorum.isBeforeWrite === true,
    needed: quorum.needed,
    answered: sorted(answered),
    silent: sorted(quorum.silent),
    unavailable: sorted(quorum.unavailable),
    standIns: sorted(quorum.standIns),
    holdersNeeded: quorum.holdersNeeded ?? 0,
    isRingChanging: quorum.isRingChanging === true,
  };
}

const nounOf = ({ op }: RecordedEvent): string =>
  op === "get" ? "read" : op === "delete" ? "delete" : "write";

/** The request, for a signature. */
function askedFor(eventLog: EventLog, { op, key, request }: RecordedEvent): unknown[] {
  const asked = request && eventsOfRequest(eventLog, request).find((event) => isLocal(event, "request"));
  const { value, digest } = detailOf(asked || undefined, "request");
  return [op, key, value ?? digest];
}

/** The parts of the count that have decided, for a signature. */
function groundsOf(count: Count, error: string | undefined): unknown[] {
  const { needed, answered, standIns, silent, unavailable, holdersNeeded, isBeforeWrite } = count;
  if (error === "not_yet") return [];
  if (error === undefined || isBeforeWrite) return [needed, answered, standIns, holdersNeeded > 0];
  if (error !== "timed_out") return [needed, holdersNeeded, unavailable];
  return answered.length < needed ? [needed, answered, standIns, silent] : [holdersNeeded || silent];
}

/** What a read has returned. */
const valuesOf = (event: RecordedEvent): readonly string[] | undefined =>
  event.op === "get"
    ? (detailOf(event, "reply", "FORWARD_REPLY").values ?? detailOf(event, "reply").digests)
    : undefined;

/** "ok" for a write, and the values for a read. */
function answerOf(event: RecordedEvent): string {
  if (event.op !== "get") return "ok";
  const values = valuesOf(event);
  if (values === undefined) return "to the read";
  if (values.length === 0) return "that there is no value";
  return values.length > 3 ? `with ${values.length} values` : listed(values.toSorted().map(quoted));
}

const ruleOf = ({ isRead, needed }: Count): string => `${isRead ? "R" : "W"} is ${needed}`;

const countedNodes = ({ answered, standIns }: Count): string =>
  listed(answered.map((node) => (standIns.includes(node) ? `the fallback node ${node}` : node)));

const whoAnswered = (count: Count): string =>
  `${countedNodes(count)} ${hasOrHave(count.answered)} ${count.isRead ? "responded" : "stored it"}`;

/** Other nodes may have stored a write too: an acknowledgement may be lost, and a hint may not count. */
const tooFewCounted = (count: Count): string =>
  count.answered.length === 0 ? "it counts no replica" : `it counts only ${countedNodes(count)}`;

const holdersOf = ({ holdersNeeded }: Count): string =>
  `blocking read repair needs the result on ${plural(holdersNeeded, "replica")}`;

function whyReached(count: Count): string {
  if (count.holdersNeeded === 0) return `${whoAnswered(count)}, and ${ruleOf(count)}`;
  return `${whoAnswered(count)}, ${ruleOf(count)}, and enough replicas hold the result for blocking read repair`;
}

/** Null for an error that is not about the answers, such as a bad value. */
function whyMissed(count: Count, error: string): string | null {
  const { isRead, needed, answered, silent, unavailable, holdersNeeded, isRingChanging } = count;
  if (error === "not_yet" && isRead) return "no response has all writes that the client's session has seen";
  if (error !== "timed_out" && error !== "quorum_not_met") return null;
  if (count.isBeforeWrite) return `the write reads first, ${ruleOf(count)}, and ${tooFewCounted(count)}`;
  const away = `${listed(unavailable)} ${unavailable.length === 1 ? "is" : "are"} not available`;
  const late = `no response has come from ${listed(silent, "or")} in time`;
  if (error === "timed_out") {
    if (answered.length < needed) {
      return `${ruleOf(count)}, but ${tooFewCounted(count)}, and ${silent.length === 0 ? "it has timed out" : late}`;
    }
    if (holdersNeeded > 0) return `${holdersOf(count)}, and too few confirmations have come in time`;
    return isRingChanging && silent.length > 0 ? `the ring is changing, and ${late}` : null;
  }
  const possible = new Set([...answered, ...silent].filter((node) => !unavailable.includes(node))).size;
  if (unavailable.length === 0)
    return possible < needed ? `${ruleOf(count)}, but the key has only ${plural(possible, "replica")}` : null;
  if (possible < needed) return `${ruleOf(count)}, but ${away}`;
  if (possible < holdersNeeded) return `${holdersOf(count)}, but ${away}`;
  return isRingChanging ? `the ring is changing, and ${away}` : null;
}

function tableOf(count: Count): Compared {
  const { isRead, answered, silent, unavailable } = count;
  const nodes = [...new Set([...answered, ...silent, ...unavailable])].sort(naturalOrder);
  const cells = nodes.map((node) => {
    const isDecisive = answered.includes(node);
    return { text: isDecisive ? "yes" : "no", isDecisive };
  });
  return {
    title: ruleOf(count),
    columns: nodes.map((node) => ({ node: node as NodeId })),
    rows: [{ role: isRead ? "responded" : "confirmed", cells }],
  };
}

/** A node that has forwarded a request fails it without an answer of the coordinator. */
function forwardFailed(
  eventLog: EventLog,
  reply: RecordedEvent,
  step: readonly RecordedEvent[],
): Decision | null {
  const { node, request } = reply;
  if (request === undefined || detailOf(reply, "reply").error !== "timed_out") return null;
  if (step.some((event) => event.type === "receive" && event.request === request)) return null;
  const last = eventsOfRequest(eventLog, request).findLast(
    (event) => event.node === node && event.type !== "lost" && timeOrder(event, reply) < 0,
  );
  if (last?.type !== "send" || last.name !== "FORWARD") return null;
  const action = `fails the ${nounOf(reply)}`;
  const reason = `it has forwarded the request to ${last.peer}, whose response has not come in time`;
  const signature = JSON.stringify(["forward-failed", node, askedFor(eventLog, reply), last.peer]);
  return { kind: "forward-failed", event: reply, action, reason, signature, ends: "request" };
}
