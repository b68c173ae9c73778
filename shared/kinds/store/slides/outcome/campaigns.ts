/** Campaigns: each round in which a node of Raft asks for votes or pre-votes, who grants them, and why others refuse. */
import type { NodeId } from "../../../../ids.ts";
import { delaysMs, isUpAt } from "../../../../pictures/slides/what-if/aims.ts";
import { isCounted, triggerOf } from "../../../../pictures/slides/what-if/coping.ts";
import {
  localsOf,
  type SettledRun,
  type Statement,
  stating,
  statingOfWhole,
  withVerb,
} from "../../../../pictures/slides/what-if/facts.ts";
import { stepOf } from "../../../../pictures/story/steps.ts";
import { listed } from "../../../../text/listed.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { detailOf, fieldOf } from "../../../../trace/typed.ts";
import { foldRaft, noRaft, numberIn, roleIn, termAt } from "../../trace/raft/state.ts";

interface Campaign {
  /** The sends of one round. */
  readonly asks: readonly RecordedEvent[];
  /** The arrivals of answers, up to the end of the round. */
  readonly answers: readonly RecordedEvent[];
  /** The arrivals of answers after that. */
  readonly late: readonly RecordedEvent[];
  /** The change of role by which it succeeds. */
  readonly win: RecordedEvent | undefined;
}

/** A follower whose timer was reset this recently still hears its leader. */
const hearsMs = 500;

export const fromLeader = ["HEARTBEAT", "APPEND", "COMMIT", "SNAPSHOT"];

const afterTimeout = "After a timeout, ";

const isGranted = (answer: RecordedEvent): boolean => fieldOf(answer, "granted") === true;

const roundOf = (ask: RecordedEvent): string =>
  [ask.node, ask.life, numberIn(ask, "term"), numberIn(ask, "round")].join();

function campaignsIn(run: SettledRun, name: string): Campaign[] {
  const { eventLog } = run;
  const sends = eventLog.all.filter(
    (event) => event.type === "send" && event.name === name && numberIn(event, "group") === 0,
  );
  const roles = localsOf(run, "raft-role");
  return [...Map.groupBy(sends, roundOf).values()].map((asks) => {
    const first = asks[0]!;
    const isRestated = (role: RecordedEvent) =>
      roleIn(role) === "candidate" && numberIn(role, "term") === numberIn(first, "term");
    const end = roles.find((role) => role.node === first.node && role.id > first.id && !isRestated(role));
    const all = eventLog
      .lane(first.node)
      .filter((event) => event.type === "receive" && event.name === `${name}_REPLY`)
      .filter(({ message }) => asks.includes(triggerOf(run, eventLog.send(message!)!)!));
    const isWon = end !== undefined && roleIn(end) === (name === "VOTE" ? "leader" : "candidate");
    const answers = all.filter(({ id }) => id < (end?.id ?? Infinity));
    return { asks, answers, late: all.slice(answers.length), win: isWon ? end : undefined };
  });
}

/** The rounds of real votes that are not over before the change. */
export const electionsIn = (run: SettledRun): Campaign[] =>
  campaignsIn(run, "VOTE").filter(
    ({ asks, answers, win }) => (win ?? answers.at(-1) ?? asks[0]!).id > run.lastShared,
  );

/** For a voter that crashes before the leader that it has elected commits anything. */
export function lastingVote(run: SettledRun, node: NodeId, commit: RecordedEvent): Statement[] {
  const previous =
    localsOf(run, "raft-commit").findLast((each) => each.node === commit.node && each.id < commit.id)?.id ??
    0;
  const { answers = [] } =
    campaignsIn(run, "VOTE").findLast(
      ({ win }) => win?.node === commit.node && win.id > previous && win.id < commit.id,
    ) ?? {};
  const hasVoted = answers.some((answer) => answer.peer === node && isGranted(answer));
  return hasVoted ? stating(`${commit.node} has won ${node}'s vote before the crash, and keeps it.`) : [];
}

/** Why a follower refuses a pre-vote although the candidate's log is good enough, as a predicate. */
function loyaltyOf(eventLog: EventLog, { node, id, at }: RecordedEvent): string {
  const leader = eventLog
    .lane(node)
    .findLast((event) => event.id < id && event.type === "receive" && fromLeader.includes(event.name))?.peer;
  if (leader === undefined) return "still waits for a leader";
  const role = eventLog.lane(leader).findLast((event) => event.id < id && event.name === "raft-role")!;
  return roleIn(role) === "leader" && isUpAt(eventLog, leader, at)
    ? `has just heard from leader ${leader}`
    : `has not yet noticed that ${leader} no longer leads,`;
}

/** Why a node refuses, as a predicate. */
function objectionOf({ eventLog }: SettledRun, ask: RecordedEvent, refusal: RecordedEvent): string {
  const { node, id, at } = eventLog.send(refusal.message!)!;
  const { members } = eventLog
    .lane(node)
    .filter((event) => event.id < id)
    .reduce(foldRaft, noRaft);
  const voter = members.find(({ group }) => group === 0)!;
  const lead =
    (termAt(voter, voter.last) ?? 0) - numberIn(ask, "lastTerm") || voter.last - numberIn(ask, "lastIndex");
  if (voter.term > numberIn(ask, "term")) return "knows a later term";
  if (voter.role === "leader") return "still leads";
  const isHearing = voter.leader !== null && at - (voter.dueAt - voter.timeout) < hearsMs;
  if (ask.name === "PRE_VOTE" && (isHearing || lead <= 0))
    return loyaltyOf(eventLog, eventLog.send(refusal.message!)!);
  if (lead > 0) return "holds a newer log";
  return voter.leader === ask.node ? `follows ${ask.node} already` : "backs a rival";
}

/** The nodes that are neither down nor behind a cut when they are asked. */
function reachedBy({ eventLog }: SettledRun, { asks }: Campaign): NodeId[] {
  const reaches = ({ message, peer, at }: RecordedEvent) => {
    const loss = eventLog.lost(message!);
    const isBlocked = detailOf(loss, "lost").reason === "blocked" && loss!.at - at < delaysMs[0]!;
    return loss === undefined || (isUpAt(eventLog, peer!, at) && !isBlocked);
  };
  return [...new Set(asks.filter(reaches).map(({ peer }) => peer!))];
}

/** ": it needs 3, and can reach only B", if no answer could have helped. */
function isolationText(run: SettledRun, campaign: Campaign): string | null {
  const reached = reachedBy(run, campaign).sort();
  const majority = Math.floor(sizeOf(campaign) / 2) + 1;
  if (reached.length + 1 >= majority) return null;
  return `: it needs ${majority}, and can reach ${reached.length === 0 ? "nobody" : `only ${listed(reached)}`}`;
}

/** ": B holds a newer log and refuses". Nothing if the round would also fail with a "yes" from those who refuse. */
function refusalsText(run: SettledRun, campaign: Campaign): string {
  const { asks, answers, late } = campaign;
  const ask = asks[0]!;
  if (new Set([...answers, ...late].map(({ peer }) => peer)).size + 1 <= sizeOf(campaign) / 2) return "";
  const refusals = answers.filter((answer) => !isGranted(answer));
  const clauses = [...Map.groupBy(refusals, (refusal) => objectionOf(run, ask, refusal))].map(
    ([objection, alike]) => {
      const nodes = [...new Set(alike.map(({ peer }) => peer!))].sort();
      const many = objection.startsWith("has ") ? objection.replace("has", "have") : undefined;
      return `${withVerb(nodes, objection, many)} and ${nodes.length === 1 ? "refuses" : "refuse"}`;
    },
  );
  if (clauses.length === 0) return "";
  const down = [...new Set(asks.map(({ peer }) => peer!))].filter(
    (node) => !isUpAt(run.eventLog, node, ask.at),
  );
  if (down.length > 0) clauses.unshift(`${withVerb(down, "is", "are")} down`);
  return `: ${clauses.join("; ")}`;
}

/** The change of role of a leader that steps down when it is asked for its vote. */
function deposedBy(run: SettledRun, asks: readonly RecordedEvent[]): RecordedEvent | undefined {
  return [...Map.groupBy(localsOf(run, "raft-role"), ({ node }) => node).values()]
    .flatMap((roles) => roles.slice(1).filter((_, index) => roleIn(roles[index]!) === "leader"))
    .find((role) => asks.includes(triggerOf(run, role)!));
}

const votersIn = (answers: readonly RecordedEvent[]): string[] =>
  [...new Set(answers.filter(isGranted).map(({ peer }) => peer!))].sort();

const sizeOf = ({ asks }: Campaign): number => new Set(asks.map(({ peer }) => peer)).size + 1;

/** Why a late "yes" no longer counts. Raft has no deadline for a vote: it counts as long as the candidacy lasts. */
function movedOnText({ eventLog }: SettledRun, ask: RecordedEvent, yes: RecordedEvent): string {
  const role = eventLog.lane(yes.node).findLast(({ name, id }) => name === "raft-role" && id < yes.id)!;
  const term = numberIn(role, "term");
  const when = `when ${yes.peer}'s “yes” arrives`;
  if (ask.name === "VOTE" && term > numberIn(ask, "term")) return `it is in term ${term} ${when}`;
  return `it ${roleIn(role) === "follower" ? "is a follower again" : "has begun another round"} ${when}`;
}

/** A reader counts each "yes" that is drawn, so a late one is either counted or said to be too late. */
function describeDefeat(run: SettledRun, campaign: Campaign, opening: string): Statement[] {
  const { asks, answers, late } = campaign;
  const ask = asks[0]!;
  const all = votersIn([...answers, ...late]);
  const isTooLate = all.length + 1 > sizeOf(campaign) / 2;
  const voters = isTooLate ? votersIn(answers) : all;
  const noun = ask.name === "VOTE" ? "vote" : "pre-vote";
  const share =
    voters.length === 0 ? `its own ${noun}` : `${voters.length + 1} of ${sizeOf(campaign)} ${noun}s`;
  const result = ask.name === "VOTE" ? `${share} in term ${numberIn(ask, "term")}` : share;
  const slow = listed(all.filter((voter) => !votersIn(answers).includes(voter)));
  const lateness = isTooLate
    ? ` (${movedOnText(run, ask, late.find(isGranted)!)})`
    : `, even with the late “yes” of ${slow}`;
  const deposed = deposedBy(run, asks);
  const subject = deposed === undefined ? ask.node : `${ask.node} deposes ${deposed.node}, but`;
  const candidacy = stepOf(run.eventLog, ask).find(({ name }) => name === "raft-role") ?? ask;
  return stating(
    `${opening}${subject} gets only ${result}${all.length > votersIn(answers).length ? lateness : ""}${isolationText(run, campaign) ?? refusalsText(run, campaign)}.`,
    candidacy,
    ...answers,
    deposed,
  );
}

/** `opening`: words before the name of the candidate. */
function describeCampaign(run: SettledRun, campaign: Campaign, opening = ""): Statement[] {
  const { asks, answers, win } = campaign;
  if (win === undefined) return describeDefeat(run, campaign, opening);
  const ask = asks[0]!;
  const voters = votersIn(answers);
  const count = `${voters.length + 1} of ${sizeOf(campaign)}`;
  const result =
    ask.name === "VOTE"
      ? `wins term ${numberIn(ask, "term")} once it has ${count} votes`
      : `stands for election once it has ${count} pre-votes`;
  return stating(
    `${opening}${ask.node} ${result}: ${listed(["its own", ...voters.map((voter) => `${voter}'s`)])}.`,
    ...answers.filter(isGranted),
    win,
  );
}

/** The last election that is won before an event, after the first one that has failed since the leader before. */
export function electionsBefore(run: SettledRun, { id }: RecordedEvent): Statement[] {
  const elections = electionsIn(run);
  const last = elections.findLastIndex(({ win }) => win !== undefined && win.id <= id);
  if (last < 0) return [];
  const first = elections.slice(0, last).findLastIndex(({ win }) => win !== undefined) + 1;
  const won = elections[last]!;
  if (first < last) return [...describeCampaign(run, elections[first]!), ...describeCampaign(run, won)];
  return describeCampaign(run, won, won.asks[0]!.id > run.lastShared ? afterTimeout : "");
}

/** The first round of pre-votes after the change, if it fails. */
export function failedPreVote(run: SettledRun): Statement[] {
  const round = campaignsIn(run, "PRE_VOTE").find(({ asks }) => asks[0]!.id > run.lastShared);
  return round === undefined || round.win !== undefined ? [] : describeCampaign(run, round);
}

/** The election that is won after this question, and before its sender begins another round. */
function winnerDuring(run: SettledRun, ask: RecordedEvent): Statement[] {
  const next = campaignsIn(run, ask.name).find(
    ({ asks }) => asks[0]!.node === ask.node && asks[0]!.id > ask.id,
  );
  const end = next?.asks[0]!.id ?? Infinity;
  const won = electionsIn(run).find(({ win }) => win !== undefined && win.id > ask.id && win.id < end);
  return won === undefined ? [] : describeCampaign(run, won);
}

/** The first election that is won in the lesson by a node that no longer stands for any. */
function missingElection(run: SettledRun, lesson: SettledRun): Statement[] {
  const candidates = electionsIn(run).map(({ asks }) => asks[0]!.node);
  const win = electionsIn(lesson)
    .flatMap((election) => election.win ?? [])
    .find(({ node }) => !candidates.includes(node));
  if (win === undefined) return [];
  const role = run.eventLog.lane(win.node).findLast(({ name, at }) => name === "raft-role" && at <= win.at);
  const why =
    role !== undefined && roleIn(role) === "leader" && isUpAt(run.eventLog, win.node, win.at)
      ? "still takes itself for the leader then, and "
      : "";
  return statingOfWhole(
    `In the lesson, ${win.node} goes on to win term ${numberIn(win, "term")}. Here it ${why}starts no further election.`,
  );
}

/** Why a late request is refused, which is granted in the lesson. */
function lateRefusal(run: SettledRun, { late }: Campaign, ask: RecordedEvent): Statement[] {
  const refusal = late.find((answer) => answer.peer === ask.peer && !isGranted(answer));
  return refusal === undefined
    ? []
    : stating(
        `By the time the request arrives, ${ask.peer} ${objectionOf(run, ask, refusal)} and refuses. That changes nothing.`,
      );
}

/** What becomes of the round of a lost or late message. */
export function campaignAround(run: SettledRun, send: RecordedEvent, lesson: SettledRun): Statement[] {
  const ask = send.name.endsWith("REPLY") ? triggerOf(run, send) : send;
  if (ask === undefined) return [];
  const roundIn = (each: SettledRun) => campaignsIn(each, ask.name).find(({ asks }) => asks.includes(ask));
  const campaign = roundIn(run);
  if (campaign === undefined) return [];
  const former = roundIn(lesson);
  if (campaign.win !== undefined) {
    const missing = missingElection(run, lesson);
    if (missing.length > 0) return [...describeCampaign(run, campaign), ...missing];
    // A missing "no" must not seem to be a missing veto.
    const isSpare =
      former?.win !== undefined &&
      ![former, campaign].some(({ answers }) => votersIn(answers).includes(ask.peer!));
    const wasGranted =
      former !== undefined && votersIn([...former.answers, ...former.late]).includes(ask.peer!);
    const opening = isCounted(run, send, campaign.answers.filter(isGranted))
      ? "After the delay, "
      : `${isSpare ? "With or without" : "Without"} ${ask.peer}'s answer, `;
    return [
      ...describeCampaign(run, campaign, opening),
      ...(wasGranted ? lateRefusal(run, campaign, send) : []),
    ];
  }
  const result = describeCampaign(run, campaign);
  if (former !== undefined && former.win === undefined) {
    const why = campaign.answers.every(isGranted) ? refusalsText(lesson, former) : "";
    const rival = campaign.answers.length === 0 ? winnerDuring(run, ask) : [];
    return [
      ...result,
      ...stating(`That round fails with or without the change${why.replace(":", ": in the lesson,")}.`),
      ...rival,
    ];
  }
  // The next winner is worth naming only if no later round fails.
  const later = electionsIn(run).filter(({ asks }) => asks[0]!.id > send.id && !asks.includes(ask));
  const next = later.findIndex(({ win }) => win !== undefined);
  const lasts = next >= 0 && later.slice(next).every(({ win }) => win !== undefined);
  const voters = votersIn(campaign.answers);
  const missesVote =
    ask.name === "VOTE" &&
    votersIn(former?.answers ?? []).includes(ask.peer!) &&
    !voters.includes(ask.peer!) &&
    voters.length + 2 > sizeOf(campaign) / 2;
  // The lesson has the refusals too, so they must not seem to be the cause.
  const opening = missesVote && !campaign.late.some(isGranted) ? `Without ${ask.peer}'s vote, ` : "";
  if (lasts)
    return [
      ...describeCampaign(run, campaign, opening),
      ...describeCampaign(run, later[next]!, afterTimeout),
    ];
  if (!missesVote) return result;
  const sentence = `Without ${ask.peer}'s vote, ${ask.node} never leads term ${numberIn(ask, "term")} or adds its no-op.`;
  return [...result, ...statingOfWhole(sentence)];
}
