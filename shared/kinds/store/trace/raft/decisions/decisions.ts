/** What a member of a Raft group decided in a step. It is read from the field `decided` alone, which older events lack. */
import type { RecordedEvent } from "../../../../../events/event.ts";
import { detailOf } from "../../../../../events/typed.ts";
import type { Decision } from "../../../../../trace/decisions/decision.ts";
import { type Decided, decided as decidedField } from "../../raft-decided.ts";
import { numberIn, roleIn } from "../state.ts";
import {
  askedAgainWording,
  campaignWording,
  electedWording,
  retreatWording,
  staleWording,
  voteWording,
} from "./elections.ts";
import {
  acceptedWording,
  committedWording,
  followedWording,
  knownWording,
  overwrittenWording,
  refusedWording,
  resentWording,
  snapshotWording,
  withheldWording,
} from "./entries.ts";
import { confirmedWording, failedWording, localReadWording, proposedAgainWording } from "./requests.ts";
import type { Wording } from "./wording.ts";
import { factsOf } from "./signature.ts";

/** The weightiest comes first. */
const kindsByWeight: readonly Decided["kind"][] = [
  "request-failed",
  "elected",
  "entries-overwritten",
  "commit-withheld",
  "committed",
  "read-confirmed",
  "read-locally",
  "vote",
  "retreat",
  "campaign",
  "stale-leader",
  "entries-refused",
  "snapshot-installed",
  "entries-accepted",
  "entries-resent",
  "proposed-again",
  "votes-asked-again",
  "commit-followed",
  "entries-known",
  "stale-answer",
];

/** Undefined where the event has no decision, or lacks some of its values. */
export function decidedIn(event: RecordedEvent): Decided | undefined {
  const recorded = event.detail?.["decided"];
  return recorded === undefined ? undefined : decidedField.read(recorded);
}

/** A leader commits on an acknowledgement of its own term, and announces the commit with that term. */
const leaderTermIn = (step: readonly RecordedEvent[], group: number): number | undefined =>
  step.map((event) => detailOf(event, "APPEND_ACK", "COMMIT")).find((each) => each.group === group)?.term;

function wordingOf(decided: Decided, event: RecordedEvent, step: readonly RecordedEvent[]): Wording {
  const { node } = event;
  switch (decided.kind) {
    case "vote":
      return voteWording(decided, node);
    case "campaign":
      return campaignWording(decided, roleIn(event) === "pre-candidate");
    case "votes-asked-again":
      return askedAgainWording(decided);
    case "elected":
      return electedWording(decided);
    case "retreat":
      return retreatWording(decided, node);
    case "stale-leader":
    case "stale-answer":
      return staleWording(decided, node);
    case "entries-refused":
      return refusedWording(decided);
    case "entries-known":
      return knownWording(decided);
    case "entries-accepted":
      return acceptedWording(decided);
    case "entries-overwritten":
      return overwrittenWording(decided);
    case "snapshot-installed":
      return snapshotWording(decided);
    case "entries-resent":
      return resentWording(decided);
    case "committed":
      return committedWording(decided, leaderTermIn(step, numberIn(event, "group")));
    case "commit-withheld":
      return withheldWording(decided);
    case "commit-followed":
      return followedWording(decided);
    case "read-confirmed":
      return confirmedWording(decided);
    case "read-locally":
      return localReadWording;
    case "proposed-again":
      return proposedAgainWording(decided, node);
    case "request-failed":
      return failedWording(decided, node);
  }
}

function decisionOf(decided: Decided, event: RecordedEvent, step: readonly RecordedEvent[]): Decision {
  const wording = wordingOf(decided, event, step);
  // Most clusters have only group 0, so it is not named. A reply is about its key, whichever group has it.
  const group = event.name === "reply" ? 0 : numberIn(event, "group");
  const action = group === 0 ? wording.action : `${wording.action} in group ${group}`;
  const key = event.name === "reply" ? event.key : "";
  const signature = JSON.stringify([wording.kind, event.node, key, group, ...factsOf(decided)]);
  const weight = kindsByWeight.length - kindsByWeight.indexOf(decided.kind);
  return { ...wording, event, action, signature, weight };
}

/** A member checks its quorum and the sender's term before it looks at the content of a message. */
const precedesContent = (decided: Decided): boolean =>
  decided.kind === "retreat" && ["no-quorum", "later-term", "leader"].includes(decided.cause);

/** The order of the events is not enough: a vote or a refusal is recorded on the "receive" that begins the step. */
export function raftDecisionsIn(step: readonly RecordedEvent[]): Decision[] {
  const all = step.flatMap((event) => {
    const decided = decidedIn(event);
    return decided === undefined ? [] : { decided, event };
  });
  if (all[0]?.event.type === "receive")
    all.sort((a, b) => Number(precedesContent(b.decided)) - Number(precedesContent(a.decided)));
  return all.map(({ decided, event }) => decisionOf(decided, event, step));
}
