/** Explains a read that finds nothing because the key of that name was written with the other consistency. */
import type { Key } from "../../../../ids.ts";
import { inOrder, type Inquiry, is } from "../../../../explain/explanation.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { eventsOfKey } from "../../../../trace/search/subjects.ts";
import { strongVersions } from "../raft/versions.ts";

/** Empty unless the other key had been written before the reply. */
export function otherKeyOf(
  inquiry: Inquiry,
  key: Key,
  reply: RecordedEvent,
  read: "strong" | "eventual",
): { answer: Sentence[]; sentences: Sentence[] } {
  const { eventLog } = inquiry;
  const isStrong = read === "strong";
  const writes = isStrong
    ? eventsOfKey(eventLog, key).filter(({ name }) => name === "stored")
    : strongVersions(eventLog, key, reply.at).map(({ event }) => event);
  const write = writes.findLast(({ at }) => at < reply.at);
  if (write === undefined) return { answer: [], sentences: [] };
  const words = `This read was ${read}, but ${key} was written as ${isStrong ? "an eventual" : "a strong"} key. Strong and eventual keys are separate, even if they have the same name.`;
  const written = is(write, isStrong ? { name: "stored", key } : { name: "raft-apply", mentions: [key] });
  return { answer: [claiming(words, written, inOrder(write, reply))], sentences: [inquiry.tell(write)] };
}
