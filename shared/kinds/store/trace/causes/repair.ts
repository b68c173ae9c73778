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
import { unreadinessOf } from "./absence.ts";
import { flowOf } from "../flow.ts";
import { keyStoryOf } from "./key-story.ts";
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
    name === "cleaned-up" ? `Why did ${node} drop its copies?` : `What became of the hints of ${node}?`;
  return { question, answer: sentences.slice(0, 1), sentences };
}

/** Keys are handed over to a node that joins or is refilled, or because another one leaves. */
function moveBehind(inquiry: Inquiry, handover: RecordedEvent): Sentence[] {
  const own = unreadinessOf(inquiry, handover.node, handover, handover);
  const { from } = detailOf(handover, "handover");
  return own.length > 0 || from === undefined
    ? own
    : unreadinessOf(inquiry, from as NodeId, handover, handover);
}

/** Why a node did not have a version before it stored it at this event. */
function lackOf(inquiry: Inquiry, key: Key, gain: RecordedEvent): Sentence[] {
  const { eventLog } = inquiry;
  const began = eventLog.event(
    keyStoryOf(inquiry, key).past.writes.get(detailOf(gain, "stored").dot ?? "")?.request ?? -1,
  );
  const flow = began?.request && flowOf(eventLog, began.request);
  if (!flow) return [];
  const { options, replicas = [] } = detailOf(flow.began, "request");
  if (options?.["n"] === replicas.length && !replicas.includes(gain.node)) {
    const words = `The client asked for N ${replicas.length}, so the write was not sent to ${gain.node}.`;
    return [say(claiming(words, is(flow.began, { has: { replicas } })), flow.began)];
  }
  const wipe = actsOn(eventLog, gain.node, gain).findLast(
    (act) => isLab(act, "wipe") && act.at > flow.began.at,
  );
  const reasons = wipe
    ? [inquiry.tell(wipe, inOrder(flow.began, wipe, gain))]
    : describeMisses(inquiry, flow, [gain.node], gain).sentences;
  return [inquiry.tell(flow.began), ...reasons];
}
