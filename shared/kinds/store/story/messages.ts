/** The styles of the store's messages, by their names. */
import type { MessageStyle } from "../../../pictures/story/message-style.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf } from "../../../events/typed.ts";
import { withRefusal } from "../trace/raft/refusals.ts";

const text = (end: RecordedEvent): string | undefined => detailOf(end, "BROADCAST", "TELL").text;

const verdict = (send: RecordedEvent): string =>
  detailOf(send, "VOTE_REPLY", "PRE_VOTE_REPLY").granted === true ? "yes" : withRefusal("no", send, "label");

function entries(send: RecordedEvent): string {
  const { entries: count = 0 } = detailOf(send, "APPEND");
  if (count === 0) return "log check";
  return count === 1 ? "entry" : "entries";
}

function indexedEntries(send: RecordedEvent): string {
  const { entries: count = 0, previousIndex = 0 } = detailOf(send, "APPEND");
  return count === 0
    ? entries(send)
    : `${entries(send)} ${previousIndex + 1}${count === 1 ? "" : `–${previousIndex + count}`}`;
}

const voteNoun =
  (vote: string) =>
  (send: RecordedEvent): string =>
    detailOf(send, "VOTE_REPLY", "PRE_VOTE_REPLY").granted === true ? vote : `${vote} refusal`;

export const storeMessageStyles: Readonly<Record<string, MessageStyle>> = {
  FORWARD: { role: "write", errand: "forward", noun: () => "forwarded request" },
  FORWARD_REPLY: { role: "answer", words: () => "result" },
  REPLICATE: {
    role: "write",
    label: ({ op }) => (op === "get" ? "read repair" : null),
    words: ({ op }) => (op === "get" ? "read repair" : "copy"),
  },
  REPLICATE_ACK: { role: "ack", errand: "ack", words: () => "ack" },
  READ: { role: "read", errand: "ask" },
  READ_REPLY: { role: "copies", words: () => "answer" },
  HINTS: { role: "handoff", label: () => "hinted handoff" },
  COMPARED: { words: () => "differences" },
  COMPARED_KEYS: { words: () => "differences" },
  REPAIR: { label: () => "anti-entropy" },
  REPAIRED: { label: () => "anti-entropy" },
  HANDOVER: { label: () => "handover" },
  PROPOSE: { role: "write", words: () => "forward", noun: () => "forwarded write" },
  APPEND: { role: "write", words: entries, fullName: indexedEntries, noun: indexedEntries },
  APPEND_ACK: {
    errand: "ack",
    words: () => "stored",
    fullName: (send) => `stored ${detailOf(send, "APPEND_ACK").match}`,
    noun: (send) => `ack of entry ${detailOf(send, "APPEND_ACK").match}`,
  },
  APPEND_REJECT: {
    words: () => "log differs",
    noun: (send) => `log mismatch at entry ${detailOf(send, "APPEND_REJECT").previousIndex}`,
  },
  HEARTBEAT_ACK: { words: () => "ack" },
  READ_INDEX: { words: () => "read index?", noun: () => "read index request" },
  READ_INDEX_REPLY: { words: () => "index", noun: () => "read index" },
  COMMIT: { words: () => "committed", noun: (send) => `commit of entry ${detailOf(send, "COMMIT").commit}` },
  PRE_VOTE: { words: () => "pre-vote?", noun: () => "pre-vote request" },
  PRE_VOTE_REPLY: { words: verdict, noun: voteNoun("pre-vote") },
  VOTE_REPLY: { words: verdict, noun: voteNoun("vote") },
  SNAPSHOT: { label: () => "snapshot" },
  VOTE: {
    senderLabel: ({ op }) => (op === "consensus" ? "asks for votes" : null),
    words: () => "vote?",
    noun: () => "vote request",
  },
  TELL: { text, label: (end) => text(end) ?? "" },
  BROADCAST: { text, words: () => "copy" },
};
