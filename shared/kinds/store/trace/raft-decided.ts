/**
 * The field `decided` of Raft's events: what the member decided there, with the values that it decided by. The kinds are
 * those of ../raft/decisions.ts, and those about a client's request.
 */
import {
  boolean,
  list,
  nullable,
  number,
  oneOf,
  optional,
  pair,
  text,
  texts,
  type WrittenDetails,
} from "../../../events/schema.ts";
import { type Variant, variants, whole } from "../../../events/variants.ts";
import { campaignCauses, retreatCauses, roles, voteRefusals } from "../raft/decisions.ts";

const standing = whole({ term: number, lastIndex: number, lastTerm: number });
const entries = whole({ first: number, last: number, term: number, value: optional(text) });
const matches = list(pair(text, number));
const stale = { from: text, term: number, ownTerm: number };
const was = oneOf(...roles);

const kinds = {
  vote: {
    candidate: text,
    isPreVote: boolean,
    refusal: optional(oneOf(...voteRefusals)),
    vote: nullable(text),
    own: standing,
    asking: standing,
  },
  campaign: { cause: oneOf(...campaignCauses), was, term: number, granted: texts },
  "votes-asked-again": { term: number, granted: texts },
  elected: { term: number, granted: texts },
  retreat: {
    cause: oneOf(...retreatCauses),
    was,
    term: number,
    other: optional(text),
    otherTerm: optional(number),
  },
  "stale-leader": stale,
  "stale-answer": stale,
  "entries-refused": { entries, previousTerm: number, ownTerm: nullable(number) },
  "entries-known": { entries },
  "entries-accepted": { entries, previousTerm: number },
  "entries-overwritten": { entries, replaced: entries },
  "snapshot-installed": { index: number, commit: number },
  "entries-resent": { to: text, entries, refused: optional(number) },
  committed: { entries, matches, hasCommands: boolean },
  "commit-withheld": { entries, term: number, isOnMajority: boolean },
  "commit-followed": { entries, commit: number },
  "read-confirmed": { term: number, answered: optional(texts) },
  /** With local reads, a node asks nobody. */
  "read-locally": { commit: number },
  /** A write goes to `leader` again. It had no answer, or its term has ended without it. */
  "proposed-again": { leader: text, cause: oneOf("unanswered", "term-ended") },
  /** `holders` have the write's entry, where its node leads and they are too few. */
  "request-failed": {
    cause: oneOf("not-founded", "not-leader", "no-leader", "timeout", "compare", "snapshot", "left"),
    isRead: boolean,
    leader: nullable(text),
    holders: optional(texts),
  },
};

export const decided = optional(variants(kinds));

export type DecidedValues = WrittenDetails<typeof kinds>;
export type Decided<Kind extends keyof DecidedValues = keyof DecidedValues> = Extract<
  Variant<typeof kinds>,
  { readonly kind: Kind }
>;

const ofAnswer = ["reply", "raft-reply"];

/** The names of the events that can hold each kind. A decision goes to the latest such event of its step. */
export const holdersOfDecided: Readonly<Record<keyof DecidedValues, readonly string[]>> = {
  vote: ["VOTE", "PRE_VOTE"],
  campaign: ["raft-role"],
  "votes-asked-again": ["VOTE"],
  elected: ["raft-role"],
  retreat: ["raft-role"],
  "stale-leader": ["STALE_TERM"],
  "stale-answer": ["VOTE_REPLY", "APPEND_ACK"],
  "entries-refused": ["APPEND"],
  "entries-known": ["APPEND"],
  "entries-accepted": ["raft-append"],
  "entries-overwritten": ["raft-append"],
  "snapshot-installed": ["raft-log"],
  "entries-resent": ["APPEND"],
  committed: ["raft-commit"],
  "commit-withheld": ["APPEND_ACK"],
  "commit-followed": ["raft-commit"],
  "read-confirmed": [...ofAnswer, "READ_INDEX_REPLY"],
  "read-locally": ofAnswer,
  "proposed-again": ["PROPOSE", "raft-append"],
  "request-failed": ofAnswer,
};
