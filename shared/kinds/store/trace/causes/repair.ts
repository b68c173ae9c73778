/** Explains a repair: why a node lacked what another one then gave it. */
import type { Key, NodeId } from "../../../../ids.ts";
import { listed } from "../../../../text/listed.ts";
import { actsOn } from "../../../../explain/causes/acts.ts";
import { claimedCause, nodeList } from "../../../../explain/causes/cause.ts";
import { type Draft, inOrder, type Inquiry, is, say } from "../../../../explain/explanation.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, isLab } from "../../../../events/typed.ts";
import type { OutlineRow } from "../../../../trace/outline/types.ts";
import { namesFault } from "../../../../explain/causes/undelivered.ts";
import { timeOrder } from "../../../../trace/event-log.ts";
import { unreadinessOf } from "./absence.ts";
import { flowOf } from "../flow.ts";
import { keyStoryOf } from "./key-story.ts";
import { harmsBehind, tenuresOf } from "./lost-copy.ts";
import { describeMisses } from "./write.ts";

/** So many repairs of a row are followed back to their writes. */
const followedMax = 5;

/** `rows`: each is about one key at one node, and its outcome is the way by which the key came. */
export function explainRepair(inquiry: Inquiry, rows: readonly OutlineRow[]): Draft | null {
  const repairs = rows.flatMap(({ events, subject: { key }, outcome }) => {
    const gain = inquiry.eventLog.event(events[0] ?? -1);
    return gain && key !== null && outcome ? { gain, key, way: outcome } : [];
  });
  const [first] = repairs;
  if (first === undefined) return null;
  const followed = repairs.slice(0, followedMax);
  if (first.gain.name === "cleaned-up" || first.gain.name === "hints-delivered")
    return explainEnd(inquiry, [...new Set(followed.map(({ gain }) => gain))]);
  const reasons = followed.flatMap(({ gain, key }) =>
    gain.name === "handover" ? moveBehind(inquiry, gain) : lackOf(inquiry, key, gain),
  );
  const what = repairs.every(({ key }) => key === first.key) ? first.key : "these keys";
  const nodes = nodeList(repairs.map(({ gain }) => gain.node));
  const got = claiming(
    `${nodes} got ${what} by ${listed([...new Set(repairs.map(({ way }) => way))])}.`,
    ...repairs.map(({ gain }) => is(gain, { node: gain.node, name: ["stored", "overtaken", "handover"] })),
  );
  return {
    question: `Why did ${nodes} need ${what}?`,
    answer: [...claimedCause(inquiry.eventLog, reasons, first.gain, first.gain.at), got],
    sentences: inquiry.inTime([...reasons, ...followed.map(({ gain }) => inquiry.tell(gain))]),
  };
}

/** A node has dropped copies or hints, because their owners have them. Its events say so themselves. */
function explainEnd(inquiry: Inquiry, events: readonly RecordedEvent[]): Draft {
  const { node, name } = events[0]!;
  const sentences = events.map((event) => inquiry.tell(event));
  const question =
    name === "cleaned-up" ? `Why did ${node} drop its replicas?` : `What became of the hints of ${node}?`;
  return { question, answer: sentences.slice(0, 1), sentences };
}

/** Keys are handed over to a node that joins or is refilled, or because another one leaves. */
function moveBehind(inquiry: Inquiry, handover: RecordedEvent): Sentence[] {
  const { eventLog } = inquiry;
  const own = unreadinessOf(inquiry, handover.node, handover, handover);
  if (own.length > 0) {
    const added = actsOn(eventLog, handover.node, handover).findLast((act) => isLab(act, "node-added"));
    return added === undefined || namesFault(inquiry, own)
      ? own
      : [inquiry.tell(added, inOrder(added, handover)), ...own];
  }
  // The keys may come from any owner. Of several nodes that leave at once, it is known only for the sender.
  const moves = eventLog.all.filter((each) => each.name === "move" && each.at <= handover.at).sort(timeOrder);
  const departures = [...Map.groupBy(moves, (move) => detailOf(move, "move").about ?? "")]
    .filter(([, all]) => isLeaving(all.at(-1)!))
    .map(([node]) => ({ node, sentences: orderToLeave(inquiry, node as NodeId, handover) }))
    .filter(({ sentences }) => sentences.length > 0);
  const { from } = detailOf(handover, "handover");
  if (departures.length === 1) return departures[0]!.sentences;
  return from === undefined ? [] : unreadinessOf(inquiry, from as NodeId, handover, handover);
}

function isLeaving(move: RecordedEvent): boolean {
  const { kind, phase } = detailOf(move, "move");
  return kind === "leave" && phase !== "done" && phase !== "given up";
}

/** A node leaves by itself when it is told to stop. For one that was removed, the others carry out the leave. */
function orderToLeave(inquiry: Inquiry, node: NodeId, handover: RecordedEvent): Sentence[] {
  const act = actsOn(inquiry.eventLog, node, handover).findLast((each) =>
    isLab(each, "node-removed", "node-added"),
  );
  return act?.name === "node-removed"
    ? [inquiry.tell(act, inOrder(act, handover))]
    : unreadinessOf(inquiry, node, handover, handover);
}

/** Why a node did not have a version before it stored it at this event. */
function lackOf(inquiry: Inquiry, key: Key, gain: RecordedEvent): Sentence[] {
  const { eventLog } = inquiry;
  const { dot = "" } = detailOf(gain, "stored");
  const began = eventLog.event(keyStoryOf(inquiry, key).past.writes.get(dot)?.request ?? -1);
  const flow = began?.request && flowOf(eventLog, began.request);
  if (!flow) return [];
  const { options, replicas = [] } = detailOf(flow.began, "request");
  if (options?.["n"] === replicas.length && !replicas.includes(gain.node)) {
    const words = `The client asked for N ${replicas.length}, so the write was not sent to ${gain.node}.`;
    return [say(claiming(words, is(flow.began, { has: { replicas } })), flow.began)];
  }
  const earlier = tenuresOf(eventLog, key, dot).findLast(
    ({ node, lost }) => node === gain.node && lost !== undefined && timeOrder(lost, gain) < 0,
  );
  const reasons =
    earlier === undefined
      ? describeMisses(inquiry, flow, [gain.node], gain).sentences
      : harmsBehind(eventLog, earlier).map((harm) => inquiry.tell(harm, inOrder(harm, gain)));
  return [inquiry.tell(flow.began), ...reasons];
}
