/** Turns the parts that made a wait too long (../waits/largest.ts) into sentences about their faults. */
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { fieldOf, isLab } from "../../events/typed.ts";
import { duration } from "../../text/time.ts";
import type { EventLog } from "../../trace/event-log.ts";
import type { TimeSpan } from "../../trace/search/subject.ts";
import { claiming, type Sentence } from "../claims/sentence.ts";
import { type Inquiry, is, say } from "../explanation.ts";
import { largestParts, type Share } from "../waits/largest.ts";
import { hopOfMessage } from "../waits/messages.ts";
import { clipped, msOf, type Path } from "../waits/spans.ts";
import { isSimulated, isTimed, stallsAt, stepMs } from "../waits/stalls.ts";
import { delayOf } from "../waits/words.ts";
import { ruleClaims } from "./message-rules.ts";

/** When the time was over. A node that is paused or waits for its disk notices that later. */
export const deadlineOf = (end: RecordedEvent): number => end.at - (fieldOf(end, "overdueMs") ?? 0);

/** Empty if the path was in time. Lost messages, elections and delivery by hand have explanations of their own. */
export function delaysOn(inquiry: Inquiry, path: Path, deadline: number): Sentence[] {
  const named = largestParts(inquiry.eventLog, path, deadline);
  return shareSentences(inquiry, path, named, deadline);
}

export function shareSentences(
  inquiry: Inquiry,
  path: Path,
  named: readonly Share[],
  deadline: number,
): Sentence[] {
  return named.flatMap((share) => {
    const [{ kind, fault, node, send }] = share;
    if (fault !== undefined) return faultSentences(inquiry, share, deadline);
    const end = path.find(({ spans }) => spans.includes(share[0]))?.events.at(-1);
    // The time of a real commit includes its waits for the CPU, so without a fault it does not prove a slow disk.
    const isUnknown = (kind === "other" || kind === "disk") && share === named[0];
    if (end === undefined || !isUnknown || !isMeasured(inquiry.eventLog, send)) return [];
    const words = `No fault accounts for ${duration(msOf(share))}${kind === "disk" ? ` that ${node} spent in commits` : ""}.`;
    return {
      ...say(claiming(words, is(end, { node: end.node })), end),
      delay: { ...delayOf(share), kind: "other" },
    };
  });
}

/** Whether time without a reason is known to have passed in a real node. */
const isMeasured = (eventLog: EventLog, send: RecordedEvent | undefined): boolean =>
  isTimed(eventLog) &&
  !isSimulated(eventLog) &&
  (send === undefined || eventLog.receives(send.message!).length > 0);

function faultSentences(inquiry: Inquiry, share: Share, deadline: number): Sentence[] {
  const [{ kind, node, send, fault: first }, delay] = [share[0], delayOf(share)];
  const fault = first!;
  if (kind === "missing" || isLab(fault, "hand-mode")) return [];
  if (isLab(fault, "rule")) return [inquiry.tell(fault, ...ruleClaims(fault, send!))];
  if (kind === "held") return [inquiry.tell(fault, is(fault, { has: { settings: { clogged: true } } }))];
  if (kind === "pause") {
    const told = inquiry.tell(fault, { kind: "paused", node, at: fault.id });
    return [share.at(-1)!.to >= deadline - stepMs ? told : { ...told, delay }];
  }
  if (!isLab(fault, "cluster"))
    return [...new Set(share.map((span) => span.fault!))].map((each) => ({ ...inquiry.tell(each), delay }));
  const words = `The cluster's zones were ${duration(share[0].to - share[0].from)} apart.`;
  return [{ ...say(claiming(words, is(fault, { node: labLane, name: "cluster" })), fault), delay }];
}

/**
 * The parts by which a message lost a race against an event of its receiver. Disks do not count: the sender's also
 * delayed its response to the client, and the receiver's delayed the other event too.
 */
export function partsOfRace(eventLog: EventLog, send: RecordedEvent, needed: RecordedEvent): Share[] {
  const hop = hopOfMessage(eventLog, send, needed.at);
  const spans = hop.spans.filter(({ kind }) => kind !== "disk");
  const deadline = Math.min(needed.at, spans.at(-1)?.to ?? Infinity);
  return largestParts(eventLog, [{ ...hop, spans }], deadline).filter(([{ fault }]) => fault !== undefined);
}

/** The pause or the flush that took most of a node's time, if one did. */
export function stallDuring(
  inquiry: Inquiry,
  node: string,
  time: TimeSpan,
  event: RecordedEvent,
): Sentence[] {
  const stall = stallsAt(inquiry.eventLog, node, time).find(
    (span) => 2 * msOf(clipped([span], time.from, time.to)) > time.to - time.from,
  );
  if (stall === undefined) return [];
  return shareSentences(inquiry, [{ node, events: [event], spans: [stall] }], [[stall]], stall.to);
}
