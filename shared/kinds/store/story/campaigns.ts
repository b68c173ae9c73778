/** How a lead begins and ends. A node becomes a candidate only after a pre-vote, so that is where the reason stands. */
import { withOtherEnds } from "../../../pictures/story/chosen.ts";
import { sendOf } from "../../../pictures/story/marks.ts";
import { stepOf } from "../../../trace/steps.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { type EventLog, programOrder } from "../../../trace/event-log.ts";
import { detailOf, fieldOf } from "../../../events/typed.ts";
import { withRefusal } from "../trace/raft/refusals.ts";
import { roleSpans } from "../trace/raft/role-spans.ts";
import { isDemonstration } from "./logged.ts";

const beginsCampaign = (event: RecordedEvent): boolean =>
  detailOf(event, "raft-role").role === "pre-candidate";

/** The beginning of the pre-vote that led to a candidacy, and the questions and answers of its majority. */
export function campaignOf(eventLog: EventLog, candidacy: RecordedEvent): RecordedEvent[] {
  if (detailOf(candidacy, "raft-role").role !== "candidate") return [];
  const causeOf = (event: RecordedEvent) => sendOf(eventLog, stepOf(eventLog, event)[0]!);
  const answer = causeOf(candidacy);
  const question = answer && causeOf(answer);
  if (question?.name !== "PRE_VOTE") return [];
  const { round, group } = detailOf(question, "PRE_VOTE");
  const grants = eventLog
    .lane(candidacy.node)
    .slice(...eventLog.span(candidacy.node, question.at, candidacy.at))
    .filter((event) => event.type === "receive" && programOrder(event, candidacy) < 0)
    .filter((event) => {
      const reply = detailOf(event, "PRE_VOTE_REPLY");
      return reply.granted === true && reply.round === round && reply.group === group;
    });
  const questions = grants.flatMap((grant) => causeOf(grant) ?? []).map(causeOf);
  return [
    ...stepOf(eventLog, question).filter(beginsCampaign),
    ...questions.flatMap((each) => withOtherEnds(eventLog, each)),
    ...grants,
  ];
}

/** In a demonstration: the answers that these events of elections have sent, granted or not, with their arrivals. */
export function castVotes(eventLog: EventLog, elections: readonly RecordedEvent[]): RecordedEvent[] {
  if (!isDemonstration(eventLog)) return [];
  return elections
    .filter(({ name, type }) => name === "VOTE" && type === "receive")
    .flatMap((question) => stepOf(eventLog, question).filter(({ name }) => name === "VOTE_REPLY"))
    .flatMap((answer) => withOtherEnds(eventLog, answer));
}

/** In a demonstration: "votes for node-2", or "no: has voted". */
export function voteLabel(eventLog: EventLog, events: readonly RecordedEvent[]): string | null {
  const answer = events.find(({ name, type }) => name === "VOTE_REPLY" && type === "send");
  if (answer === undefined || !isDemonstration(eventLog)) return null;
  return detailOf(answer, "VOTE_REPLY").granted === true
    ? `votes for ${answer.peer}`
    : withRefusal("no", answer, "label");
}

export const isFollowing = (event: RecordedEvent): boolean =>
  detailOf(event, "raft-role").role === "follower";

/** Whether a node that had one of these roles becomes a follower. */
export const stepsDown = (eventLog: EventLog, event: RecordedEvent, roles = ["leader"]): boolean =>
  isFollowing(event) &&
  roleSpans(eventLog, event.node).spans.some(
    ({ role, group, to }) => roles.includes(role) && to === event.at && group === fieldOf(event, "group"),
  ) &&
  // In the simulator, a leader may be killed and start as a follower at one time.
  stepOf(eventLog, event)[0]!.name !== "start";

/** A new group holds its first election without waiting for a timer. */
export function campaignLabel(eventLog: EventLog, events: readonly RecordedEvent[]): string | null {
  if (events.some((event) => stepsDown(eventLog, event))) return "steps down";
  if (events.some(({ name, type }) => name === "PRE_VOTE" && type === "receive")) return "pre-vote";
  const began = events.find(beginsCampaign);
  if (began === undefined) return null;
  if (fieldOf(began, "term") === 0) return "first election";
  return fieldOf(began, "timeout") === 0 ? "starts an election" : "election timeout";
}
