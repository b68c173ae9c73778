/**
 * What a member decides, with the values that it decides by. They are only for the trace: no member acts on them, and
 * they are never sent.
 */

/** Why a member refuses a vote or a pre-vote. If several reasons apply, it gives the first of this list. */
export const voteRefusals = ["newer-term", "leads", "hears-leader", "has-voted", "newer-log"] as const;
export type VoteRefusal = (typeof voteRefusals)[number];

/** Why an election begins. "pre-vote" is one that was won, and "handover" the wish of the leader. */
export const campaignCauses = ["timeout", "ordered", "founded", "pre-vote", "handover"] as const;
export type CampaignCause = (typeof campaignCauses)[number];

/** Why a leader or a candidate becomes a follower. */
export const retreatCauses = ["later-term", "leader", "rival", "no-quorum", "removed"] as const;
export type RetreatCause = (typeof retreatCauses)[number];

export const roles = ["follower", "pre-candidate", "candidate", "leader"] as const;
type Role = (typeof roles)[number];

/** A member's term, and the end of its log. */
type Standing = { readonly term: number; readonly lastIndex: number; readonly lastTerm: number };

/** Entries that follow each other. `term` is that of the first. A single entry may have the `value` that it writes. */
export type Span = {
  readonly first: number;
  readonly last: number;
  readonly term: number;
  readonly value?: string;
};

/** How far each voter has the leader's log, as the leader knows it. */
export type Matches = readonly (readonly [member: string, index: number])[];

/** By kind. All texts that name somebody are names of members. */
export interface RaftDecisions {
  /** It grants or refuses a vote or a pre-vote. `vote` is the one that it had given in its term. */
  vote: {
    candidate: string;
    isPreVote: boolean;
    refusal?: VoteRefusal;
    vote: string | null;
    own: Standing;
    asking: Standing;
  };
  /** It begins a pre-vote or an election for `term`. `granted` had said yes in the round that ends here. */
  campaign: { cause: CampaignCause; was: Role; term: number; granted: readonly string[] };
  "votes-asked-again": { term: number; granted: readonly string[] };
  elected: { term: number; granted: readonly string[] };
  /** It was in `term`. `other` has made it retreat, and is in `otherTerm`. */
  retreat: { cause: RetreatCause; was: Role; term: number; other?: string; otherTerm?: number };
  /** A leader of an earlier term has sent something. */
  "stale-leader": { from: string; term: number; ownTerm: number };
  /** A vote or an acknowledgement is from an earlier term. */
  "stale-answer": { from: string; term: number; ownTerm: number };
  /** `ownTerm` is that of its own entry before the new ones; null when its log ends earlier. */
  "entries-refused": { entries: Span; previousTerm: number; ownTerm: number | null };
  "entries-known": { entries: Span };
  /** `previousTerm` is that of the entry before them, in both logs. */
  "entries-accepted": { entries: Span; previousTerm: number };
  "entries-overwritten": { entries: Span; replaced: Span };
  /** The snapshot ends with the entry `index`. `commit` was the member's own. */
  "snapshot-installed": { index: number; commit: number };
  /** The follower has refused the entries from `refused` on. Without it, a later heartbeat was answered first. */
  "entries-resent": { to: string; entries: Span; refused?: number };
  committed: { entries: Span; matches: Matches; hasCommands: boolean };
  /** An acknowledged entry is from an earlier term than the leader's, so no majority can commit it by itself. */
  "commit-withheld": { entries: Span; term: number; isOnMajority: boolean };
  /** A follower commits, because the leader has committed up to `commit`. */
  "commit-followed": { entries: Span; commit: number };
  /** `answered` have answered a heartbeat that left after the read arrived. Without them, the lease has confirmed it. */
  "read-confirmed": { term: number; answered?: readonly string[] };
}
