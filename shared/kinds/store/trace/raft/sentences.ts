/** The events and messages of Raft in plain sentences, and in a few words for the timeline. */
import { listed } from "../../../../text/listed.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { withRefusal } from "./refusals.ts";
import { describeEntries, indexIn, nodeIn, numberIn, roleIn } from "./state.ts";
import { detailOf, type FieldName, fieldOf, typed } from "../../../../events/typed.ts";

/** Most clusters have only group 0, so it is not named. */
const inGroup = (event: RecordedEvent, sentence: string | null): string | null =>
  sentence === null || numberIn(event, "group") === 0
    ? sentence
    : `Group ${numberIn(event, "group")}: ${sentence}`;

/** Null unless this is a local event of Raft. */
export const raftSentence = (event: RecordedEvent): string | null => inGroup(event, localSentence(event));

/** What a message of Raft says; null for other messages. */
export const raftMeaning = (event: RecordedEvent): string | null =>
  fieldOf(event, "term") === undefined && event.name !== "RAFT_HELLO" ? null : inGroup(event, meaning(event));

function localSentence(event: RecordedEvent): string | null {
  const { node } = event;
  const { name, detail } = typed(event);
  const index = numberIn(event, "index");
  switch (name) {
    case "raft-charter": {
      const count = (detail.splits ?? []).length + 1;
      return `${node} takes part in ${count === 1 ? "the Raft group" : `the ${count} Raft groups`} of the cluster.`;
    }
    case "raft-log":
      if (detail.reason === "present")
        return `The Raft log of ${node} ends at entry ${indexIn(event, "last")}.`;
      if (detail.reason === "start")
        return `${node} opened its Raft log, which ends at entry ${indexIn(event, "last")}.`;
      return `${node} ${detail.reason === "snapshot" ? "installed the leader's snapshot" : "compacted its log"} up to entry ${indexIn(event, "base")}.`;
    case "raft-role":
      return roleSentence(event);
    case "raft-append": {
      const { entries = [] } = detail;
      const first = entries[0]?.text ?? "nothing";
      return `${node} appended ${describeEntries(index, index + entries.length - 1)} to its log: ${first}${entries.length > 1 ? `, and ${entries.length - 1} more` : ""}.`;
    }
    case "raft-commit":
      return `${node} knows that the log is committed up to entry ${indexIn(event)}, and applies it.`;
    case "raft-apply":
      return `${node} applied entry ${indexIn(event)}, which changed ${listed(detail.keys ?? [])}.`;
    case "raft-amnesia":
      return `${node} may have forgotten a vote or an entry, so it continues as a new member: ${(detail.why ?? "?").replace(/\.$/, "")}.`;
    case "raft-violation":
      return `${node} found ${detail.invariant ?? "?"} broken, and stopped taking part in the Raft group. ${detail.why ?? "?"}`;
    case "raft-recovery":
      return `${node} follows an operator's recovery, and continues in generation ${numberIn(event, "generation")} of the Raft groups.`;
    case "raft-rival":
      return `${node} heard from ${detail.node ?? "?"}, whose Raft groups were formed separately from its own.`;
    case "raft-request":
      return `A client sent ${node} a strong request: ${detail.text ?? "?"}.`;
    case "raft-reply":
      return `${node} responded to the client: the request ${detail.ok === true ? "is done" : `failed (${(detail.error ?? "?").replaceAll("_", " ")})`}.`;
    default:
      return null;
  }
}

function roleSentence(event: RecordedEvent): string {
  const [{ node }, detail] = [event, detailOf(event, "raft-role")];
  const term = numberIn(event, "term");
  const [vote, leader] = [nodeIn(detail.vote), nodeIn(detail.leader)];
  switch (roleIn(event)) {
    case "leader":
      return `${node} is the leader of term ${term}.`;
    case "candidate":
      return `${node} is a candidate in term ${term}, and votes for itself.`;
    case "pre-candidate":
      return `${detail.timeout === 0 ? `${node} starts an election` : `The election timer of ${node} expired`}. It asks whether it could win term ${term + 1}.`;
    case "follower":
      if (leader !== null) return `${node} follows ${leader} in term ${term}.`;
      return `${node} is a follower in term ${term} and knows no leader.${vote === null || vote === node ? "" : ` It has voted for ${vote}.`}`;
  }
}

function meaning(event: RecordedEvent): string | null {
  const { name, detail } = typed(event);
  const of = (field: FieldName) => numberIn(event, field);
  const term = `term ${of("term")}`;
  const end = `The sender's log ends at entry ${indexIn(event, "lastIndex")} of term ${of("lastTerm")}.`;
  const committed = `The log is committed up to entry ${indexIn(event, "commit")}.`;
  switch (name) {
    case "RAFT_HELLO":
      return "It lists the Raft groups that the sender knows.";
    case "PRE_VOTE":
      return `It asks whether the sender would get a vote in term ${of("term") + 1}. ${end}`;
    case "PRE_VOTE_REPLY":
      return detail.granted
        ? "The sender would give its vote."
        : `${withRefusal("The sender would refuse its vote", event, "clause")}.`;
    case "VOTE":
      return `It asks for a vote in ${term}. ${end}`;
    case "VOTE_REPLY":
      return detail.granted
        ? `The sender gives its vote in ${term}.`
        : `${withRefusal(`The sender refuses its vote in ${term}`, event, "clause")}.`;
    case "APPEND": {
      const previous = `entry ${indexIn(event, "previousIndex")} of term ${of("previousTerm")}`;
      if (of("entries") === 0) return `The leader of ${term} asks whether the follower has ${previous}.`;
      return `The leader of ${term} sends ${describeEntries(of("previousIndex") + 1, of("previousIndex") + of("entries"))}, to follow ${previous}.`;
    }
    case "APPEND_ACK":
      return `The follower has the leader's log on its disk up to entry ${indexIn(event, "match")}.`;
    case "APPEND_REJECT":
      return `The follower lacks the leader's entry ${indexIn(event, "previousIndex")}, so the leader must go further back.`;
    case "HEARTBEAT":
      if (detail.purpose === "read") return `A read waits, so the sender checks that it still leads ${term}.`;
      return `The leader of ${term} is alive.${detail.purpose === "commit" ? ` ${committed}` : ""}`;
    case "HEARTBEAT_ACK":
      return `The follower still accepts the leader of ${term}.`;
    case "COMMIT":
      return committed;
    case "SNAPSHOT":
      return `It is chunk ${of("number") + 1} of ${of("total")} of a snapshot up to entry ${indexIn(event)}.`;
    case "SNAPSHOT_ACK":
      return `The follower asks for chunk ${of("next") + 1} of the snapshot.`;
    case "TIMEOUT_NOW":
      return "The leader transfers its leadership, and asks the follower to start an election at once.";
    case "NOT_READY":
      return "The follower cannot take over the leadership yet.";
    case "STALE_TERM":
      return `The receiver's term is over, because the sender is in ${term}.`;
    case "PROPOSE":
      return "It passes clients' writes on to the leader.";
    case "READ_INDEX":
      return "It asks the leader how much of the log a read must see.";
    case "READ_INDEX_REPLY":
      return `The read must see the log up to entry ${indexIn(event)}.`;
    case "STEER":
      return `It passes an operator's order on to the leader: ${detail.order ?? "?"}.`;
    case "STEER_REFUSED":
      return `The leader refuses the order. ${detail.why ?? ""}`;
    case "NOT_LEADER":
      return `The sender is not the leader of ${term}.`;
    default:
      return null;
  }
}

/** The words beside an event's sign; null when its name says enough. */
export function raftLabel(event: RecordedEvent): string | null {
  const { name, detail } = typed(event);
  switch (name) {
    case "raft-role":
      return roleIn(event) === "pre-candidate"
        ? "timeout"
        : `${roleIn(event)}, term ${numberIn(event, "term")}`;
    case "raft-log":
      return `log ${detail.reason ?? ""}`;
    case "raft-append":
    case "raft-commit":
    case "raft-apply":
      return `${name.slice("raft-".length)} ${indexIn(event)}`;
    case "PRE_VOTE_REPLY":
    case "VOTE_REPLY":
      return `${name === "VOTE_REPLY" ? "vote" : "pre-vote"} ${detail.granted === true ? "granted" : "refused"}`;
    default:
      return null;
  }
}
