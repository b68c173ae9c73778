/** The sentences about votes, roles and terms. */
import type { NodeId } from "../../../../../ids.ts";
import { comparedInOrder } from "../../../../../trace/decisions/compared.ts";
import type { Compared } from "../../../../../trace/decisions/decision.ts";
import type { Decided } from "../../raft-decided.ts";
import { refusalClause } from "../refusals.ts";
import { nodeIn, nodeOf } from "../state.ts";
import { listedNodes, nodesHave, type Wording } from "./wording.ts";

const comparedTerms = (node: NodeId, own: number, other: string, term: number): Compared =>
  comparedInOrder(
    "current terms",
    ["term"],
    [
      { role: node, cells: [own] },
      { role: nodeOf(other), cells: [term] },
    ],
  );

const comparedLogs = (node: NodeId, { candidate, own, asking }: Decided<"vote">): Compared =>
  comparedInOrder(
    "last entry of each log",
    ["term", "index"],
    [
      { role: node, cells: [own.lastTerm, own.lastIndex] },
      { role: nodeOf(candidate), cells: [asking.lastTerm, asking.lastIndex] },
    ],
  );

export function voteWording(decided: Decided<"vote">, node: NodeId): Wording {
  const { isPreVote, refusal, vote, own, asking } = decided;
  const [candidate, noun] = [nodeOf(decided.candidate), isPreVote ? "pre-vote" : "vote"];
  if (refusal === undefined) {
    const isEqual = own.lastTerm === asking.lastTerm && own.lastIndex === asking.lastIndex;
    return {
      kind: `${noun}-granted`,
      action: isPreVote ? `would vote for ${candidate}` : `votes for ${candidate}`,
      reason: `the log of ${candidate} is ${isEqual ? "as new as" : "newer than"} its own`,
      compared: comparedLogs(node, decided),
    };
  }
  const refused = { kind: `${noun}-refused`, action: `refuses its ${noun} to ${candidate}` };
  const reason = refusalClause(refusal);
  switch (refusal) {
    case "newer-log":
      return { ...refused, reason, compared: comparedLogs(node, decided) };
    case "newer-term":
      return { ...refused, reason, compared: comparedTerms(node, own.term, candidate, asking.term) };
    case "has-voted":
      return {
        ...refused,
        reason: `it has voted for ${nodeIn(vote) === node ? "itself" : nodeIn(vote)} in term ${own.term}`,
      };
    default:
      // A member that hears a leader does not even answer a request for its vote.
      return isPreVote
        ? { ...refused, reason }
        : { kind: "vote-ignored", action: `ignores the candidate ${candidate}`, reason };
  }
}

function campaignReason({ cause, was, granted }: Decided<"campaign">): string {
  switch (cause) {
    case "pre-vote":
      return `${listedNodes(granted)} would vote for it, which is a majority`;
    case "handover":
      return "the leader transfers its leadership to it";
    case "founded":
      return "the group is new, and this node is the first to start an election";
    case "ordered":
      return "it was told to";
    case "timeout":
      if (was === "follower") return "it has not heard from a leader in time";
      return `its last ${was === "candidate" ? "election" : "pre-vote"} got no majority in time`;
  }
}

export function campaignWording(decided: Decided<"campaign">, isPreVote: boolean): Wording {
  const { was, term } = decided;
  return {
    kind: isPreVote ? "pre-vote-begun" : "election-begun",
    action: `starts ${isPreVote ? "a pre-vote" : "an election"} for term ${term}`,
    reason: campaignReason(decided),
    // The round before it is won, or has had no winner.
    ...(was !== "follower" && { ends: "election" }),
  };
}

export const askedAgainWording = ({ granted }: Decided<"votes-asked-again">): Wording => ({
  kind: "votes-asked-again",
  action: "asks for votes again",
  reason: `so far it has votes only from ${listedNodes(granted)}`,
});

export const electedWording = ({ term, granted }: Decided<"elected">): Wording => ({
  kind: "election-won",
  action: `becomes the leader of term ${term}`,
  reason: `${nodesHave(granted)} voted for it, which is a majority`,
  ends: "election",
});

function retreatReason({ cause, term, other, otherTerm }: Decided<"retreat">): string {
  switch (cause) {
    case "later-term":
      return `${nodeIn(other)} is in the later term ${otherTerm}`;
    case "leader":
      return `${nodeIn(other)} leads term ${term}`;
    case "rival":
      return `it supports ${nodeIn(other)} instead`;
    case "no-quorum":
      return "it has not heard from a majority in time";
    case "removed":
      return "it is not a voter any more";
  }
}

export function retreatWording(decided: Decided<"retreat">, node: NodeId): Wording {
  const { cause, was, term, other, otherTerm } = decided;
  const isCompared = cause === "later-term" && other !== undefined && otherTerm !== undefined;
  const why = {
    reason: retreatReason(decided),
    ...(isCompared && { compared: comparedTerms(node, term, other, otherTerm) }),
  };
  if (was === "leader") return { kind: "stepped-down", action: "steps down", ...why };
  const action = `abandons its ${was === "candidate" ? "election" : "pre-vote"}`;
  return { kind: "election-given-up", action, ends: "election", ...why };
}

export function staleWording(
  { kind, from, term, ownTerm }: Decided<"stale-leader" | "stale-answer">,
  node: NodeId,
): Wording {
  const compared = comparedTerms(node, ownTerm, from, term);
  if (kind === "stale-leader")
    return {
      kind: "leader-refused",
      action: `refuses ${nodeOf(from)} as leader`,
      reason: `term ${term} is over, and it is in term ${ownTerm}`,
      compared,
    };
  return {
    kind: "answer-ignored",
    action: `ignores the response of ${nodeOf(from)}`,
    reason: `the response is from term ${term}, which is over`,
    compared,
  };
}
