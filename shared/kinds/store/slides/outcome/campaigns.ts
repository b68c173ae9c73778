/** Campaigns: each round in which a node of Raft asks for votes or pre-votes, who grants them, and why others refuse. */
import { isCounted, triggerOf } from "../../../../pictures/slides/what-if/coping.ts";
import {
  localsOf,
  type SettledRun,
  type Statement,
  stating,
  withVerb,
} from "../../../../pictures/slides/what-if/facts.ts";
import { stepOf } from "../../../../pictures/story/steps.ts";
import { listed } from "../../../../text/listed.ts";
import { plural } from "../../../../text/phrases.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import { fieldOf } from "../../../../trace/typed.ts";
import { foldRaft, noRaft, numberIn, roleIn, termAt } from "../../trace/raft/state.ts";

interface Campaign {
  /** The sends of one round. */
  readonly asks: readonly RecordedEvent[];
  /** The arrivals of answers, up to the end of the round. */
  readonly answers: readonly RecordedEvent[];
  /** The change of role by which it succeeds. */
  readonly win: RecordedEvent | undefined;
}

/** A follower whose timer was reset this recently still hears its leader. */
const hearsMs = 500;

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
    const answers = eventLog
      .lane(first.node)
      .filter(
        (event) =>
          event.type === "receive" && event.name === `${name}_REPLY` && event.id < (end?.id ?? Infinity),
      )
      .filter(({ message }) => asks.includes(triggerOf(run, eventLog.send(message!)!)!));
    const isWon = end !== undefined && roleIn(end) === (name === "VOTE" ? "leader" : "candidate");
    return { asks, answers, win: isWon ? end : undefined };
  });
}

/** The rounds of real votes that are not over before the change. */
export const electionsIn = (run: SettledRun): Campaign[] =>
  campaignsIn(run, "VOTE").filter(
    ({ asks, answers, win }) => (win ?? answers.at(-1) ?? asks[0]!).id > run.lastShared,
  );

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
  if (ask.name === "PRE_VOTE" && (isHearing || lead <= 0)) return "still follows the leader";
  return lead > 0 ? "holds a newer log" : "backs a rival";
}

/** ": B holds a newer log and refuses", or nothing. */
function refusalsText(run: SettledRun, ask: RecordedEvent, answers: readonly RecordedEvent[]): string {
  const refusals = answers.filter((answer) => !isGranted(answer));
  const clauses = [...Map.groupBy(refusals, (refusal) => objectionOf(run, ask, refusal))].map(
    ([objection, alike]) => {
      const nodes = [...new Set(alike.map(({ peer }) => peer!))].sort();
      return `${withVerb(nodes, objection)} and ${nodes.length === 1 ? "refuses" : "refuse"}`;
    },
  );
  return clauses.length === 0 ? "" : `: ${clauses.join("; ")}`;
}

/** The change of role of a leader that steps down when it is asked for its vote. */
function deposedBy(run: SettledRun, asks: readonly RecordedEvent[]): RecordedEvent | undefined {
  return [...Map.groupBy(localsOf(run, "raft-role"), ({ node }) => node).values()]
    .flatMap((roles) => roles.slice(1).filter((_, index) => roleIn(roles[index]!) === "leader"))
    .find((role) => asks.includes(triggerOf(run, role)!));
}

/** `opening`: words before the name of a winner. */
function describeCampaign(run: SettledRun, { asks, answers, win }: Campaign, opening = ""): Statement[] {
  const ask = asks[0]!;
  const votes = answers.filter(isGranted);
  const voters = [...new Set(votes.map(({ peer }) => peer!))].sort();
  const count = `${voters.length + 1} of ${new Set(asks.map(({ peer }) => peer)).size + 1}`;
  const term = `term ${numberIn(ask, "term")}`;
  if (win !== undefined) {
    const result =
      ask.name === "VOTE" ? `wins ${term} once it has ${count} votes` : `gets ${count} pre-votes`;
    return stating(
      `${opening}${ask.node} ${result}: ${listed(["its own", ...voters.map((voter) => `${voter}'s`)])}.`,
      ...votes,
      win,
    );
  }
  const noun = ask.name === "VOTE" ? "vote" : "pre-vote";
  const share = voters.length === 0 ? `its own ${noun}` : `${count} ${noun}s`;
  const result = ask.name === "VOTE" ? `${share} in ${term}` : share;
  const deposed = deposedBy(run, asks);
  const subject = deposed === undefined ? ask.node : `${ask.node} deposes ${deposed.node}, but`;
  const candidacy = stepOf(run.eventLog, ask).find(({ name }) => name === "raft-role") ?? ask;
  return stating(
    `${subject} gets only ${result}${refusalsText(run, ask, answers)}.`,
    candidacy,
    ...answers,
    deposed,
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

/** Without this, the elections that a lesson starts by hand would seem to be the price of the change. */
function forcedAfter({ eventLog, scenario }: SettledRun, send: RecordedEvent): Statement[] {
  const forced = eventLog.lab
    .filter(({ id, name }) => id > send.id && name === "step")
    .flatMap((event) => scenario.steps[numberIn(event, "number") - 1]!.do)
    .filter(({ name }) => name === "campaign");
  return forced.length === 0 ? [] : stating(`The lesson forces ${plural(forced.length, "more election")}.`);
}

/** What becomes of the round of a lost or late message. */
export function campaignAround(run: SettledRun, send: RecordedEvent, lesson: SettledRun): Statement[] {
  const ask = send.name.endsWith("REPLY") ? triggerOf(run, send) : send;
  if (ask === undefined) return [];
  const roundIn = (each: SettledRun) => campaignsIn(each, ask.name).find(({ asks }) => asks.includes(ask));
  const campaign = roundIn(run);
  if (campaign === undefined) return [];
  if (campaign.win !== undefined) {
    const waits = isCounted(run, send, campaign.answers.filter(isGranted));
    return describeCampaign(run, campaign, waits ? "After the delay, " : `Without ${ask.peer}'s answer, `);
  }
  const result = describeCampaign(run, campaign);
  const former = roundIn(lesson);
  if (former !== undefined && former.win === undefined) {
    const why = campaign.answers.every(isGranted) ? refusalsText(lesson, ask, former.answers) : "";
    return [...result, ...stating(`That round fails in the lesson too${why}.`)];
  }
  // The next winner is worth naming only if no later round fails.
  const later = electionsIn(run).filter(({ asks }) => asks[0]!.id > send.id && !asks.includes(ask));
  const next = later.findIndex(({ win }) => win !== undefined);
  const lasts = next >= 0 && later.slice(next).every(({ win }) => win !== undefined);
  return [...result, ...(lasts ? describeCampaign(run, later[next]!, afterTimeout) : forcedAfter(run, send))];
}
