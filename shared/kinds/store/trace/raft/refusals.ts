/** The words for the reason that a node has recorded when it refused a vote or a pre-vote. */
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf } from "../../../../events/typed.ts";
import type { VoteRefusal } from "../../raft/decisions.ts";

const words: Readonly<Record<VoteRefusal, { readonly label: string; readonly clause: string }>> = {
  "newer-term": { label: "in a later term", clause: "it is in a later term than the node that asks" },
  leads: { label: "is leader", clause: "it is the leader" },
  "hears-leader": { label: "has a leader", clause: "its last leader has not timed out yet" },
  "has-voted": { label: "has voted", clause: "it has voted already" },
  "newer-log": { label: "has newer log", clause: "its own log is newer" },
};

export const refusalClause = (refusal: VoteRefusal): string => words[refusal].clause;

/** "no" becomes "no: has voted". It stays "no" if the reply is from a version that records no reason. */
export function withRefusal(opening: string, reply: RecordedEvent, form: "label" | "clause"): string {
  const { refusal } = detailOf(reply, "VOTE_REPLY", "PRE_VOTE_REPLY");
  return refusal === undefined ? opening : `${opening}: ${words[refusal][form]}`;
}
