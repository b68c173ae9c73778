/** The styles of the store's messages, by their names. */
import type { MessageStyle } from "../../../pictures/story/message-style.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { detailOf } from "../../../trace/typed.ts";

const text = (end: RecordedEvent): string | undefined => detailOf(end, "BROADCAST", "TELL").text;

export const storeMessageStyles: Readonly<Record<string, MessageStyle>> = {
  FORWARD: { role: "write", errand: "forward" },
  FORWARD_REPLY: { role: "answer" },
  REPLICATE: { role: "write", label: ({ op }) => (op === "get" ? "read repair" : null) },
  REPLICATE_ACK: { role: "ack", errand: "ack" },
  READ: { role: "read", errand: "ask" },
  READ_REPLY: { role: "copies" },
  HINTS: { role: "handoff", label: () => "hinted handoff" },
  REPAIR: { label: () => "anti-entropy" },
  REPAIRED: { label: () => "anti-entropy" },
  HANDOVER: { label: () => "handover" },
  PROPOSE: { role: "write" },
  APPEND: { role: "write" },
  APPEND_ACK: { errand: "ack" },
  SNAPSHOT: { label: () => "snapshot" },
  VOTE: { senderLabel: ({ op }) => (op === "consensus" ? "asks for votes" : null) },
  TELL: { text, label: (end) => text(end) ?? "" },
  BROADCAST: { text },
};
