/**
 * The recorded values that say what a member of a Raft group decided, and why. Values that had no part in the decision
 * are left out, so that it has the same signature in two runs that differ only in them.
 */
import type { Span } from "../../../raft/decisions.ts";
import type { Decided } from "../../raft-decided.ts";
import { nodeIn, nodeOf } from "../state.ts";
import { holdersOf } from "./entries.ts";

const nodesOf = (members?: readonly string[]): string[] | undefined => members?.map(nodeOf).sort();
const spanOf = ({ first, last, term, value }: Span): unknown[] => [first, last, term, value];

function groundsOfVote({ refusal, vote, own, asking }: Decided<"vote">): unknown {
  if (refusal === "has-voted") return [refusal, nodeIn(vote), own.term];
  return refusal ?? (own.lastTerm === asking.lastTerm && own.lastIndex === asking.lastIndex);
}

export function factsOf(decided: Decided): unknown[] {
  switch (decided.kind) {
    case "vote":
      return [nodeOf(decided.candidate), decided.asking.term, groundsOfVote(decided)];
    case "campaign": {
      const { term, cause, was, granted } = decided;
      return [term, cause, cause === "timeout" && was, cause === "pre-vote" && nodesOf(granted)];
    }
    case "votes-asked-again":
      return [nodesOf(decided.granted)];
    case "elected":
      return [decided.term, nodesOf(decided.granted)];
    case "retreat": {
      const { cause, was, term, other, otherTerm } = decided;
      return [cause, was, nodeIn(other), cause === "leader" && term, cause === "later-term" && otherTerm];
    }
    case "stale-leader":
      return [nodeOf(decided.from), decided.term, decided.ownTerm];
    case "stale-answer":
      return [nodeOf(decided.from), decided.term];
    case "entries-refused":
      return [spanOf(decided.entries), decided.ownTerm, decided.ownTerm !== null && decided.previousTerm];
    case "entries-known":
    case "entries-accepted":
    case "commit-followed":
      return spanOf(decided.entries);
    case "entries-overwritten":
      return [spanOf(decided.replaced), decided.entries.first, decided.entries.term];
    case "snapshot-installed":
      return [decided.index];
    case "entries-resent": {
      const { to, entries, refused } = decided;
      return [nodeOf(to), entries.first, entries.term, refused ?? spanOf(entries)];
    }
    case "committed":
      return [spanOf(decided.entries), nodesOf(holdersOf(decided.matches, decided.entries.last))];
    case "commit-withheld":
      return [spanOf(decided.entries), decided.term, decided.isOnMajority];
    case "read-confirmed":
      return [nodesOf(decided.answered)];
    case "read-locally":
      return [];
    case "proposed-again":
      return [nodeOf(decided.leader), decided.cause];
    case "request-failed": {
      const { cause, isRead, leader, holders } = decided;
      return [cause, isRead, cause === "timeout" && (nodesOf(holders) ?? nodeIn(leader))];
    }
  }
}
