/** Facts about Raft: who is elected, what is committed, and who waits for votes. They are those of the first group. */
import type { NodeId, TimeMs } from "../../../../ids.ts";
import { isUpAt } from "../../../../pictures/slides/what-if/aims.ts";
import {
  type Fact,
  localsOf,
  type SettledRun,
  type Statement,
  stating,
  withVerb,
} from "../../../../pictures/slides/what-if/facts.ts";
import { listed } from "../../../../text/listed.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { detailOf, fieldOf, isLab, isLocal } from "../../../../trace/typed.ts";
import { triggerOf } from "../../../../pictures/slides/what-if/coping.ts";
import { isStrong } from "../../scenario/strong.ts";
import { numberIn } from "../../trace/raft/state.ts";
import { electionsBefore, failedPreVote } from "./campaigns.ts";

/** Longer than two heartbeats, which would carry any news. */
const quietMs = 700;
/** Longer than the time between two campaigns of one node. */
const campaignMs = 2_500;

const roleIn = (event: RecordedEvent) => detailOf(event, "raft-role");

/** Keeps the term of each node that leads. True when the event changes who does. */
function follow(leaders: Map<string, number>, event: RecordedEvent): boolean {
  const { role, term, group } = roleIn(event);
  if (group !== 0) return leaders.delete(detailOf(event, "exited").node ?? "");
  if (role !== "leader") return leaders.delete(event.node);
  const isNew = leaders.get(event.node) !== term;
  leaders.set(event.node, term!);
  return isNew;
}

/**
 * The start of the first quiet time that lasts as long as its leader does. A leader whose timers the lesson has stopped
 * may be quiet, and send again later. If no such time comes, the first campaign that fails.
 */
export function raftSettledAt(events: readonly RecordedEvent[], from: TimeMs): TimeMs {
  const leaders = new Map<string, number>();
  let last = from;
  for (const event of events) {
    const isQuiet = leaders.size > 0 && event.at > last + quietMs;
    const changesLeader = follow(leaders, event);
    if (isQuiet && (changesLeader || event === events.at(-1))) return last;
    if (changesLeader || isLocal(event, "raft-append", "raft-commit")) last = Math.max(last, event.at);
  }
  return events.find((event) => event.at > last && roleIn(event).role?.endsWith("candidate"))?.at ?? last;
}

/** Among three nodes, the one answer that has made a majority. */
function deciderOf({ eventLog, record }: SettledRun, { node, id }: RecordedEvent): NodeId | undefined {
  if (record.nodes.length !== 3) return undefined;
  return eventLog.lane(node).findLast((event) => event.id < id && event.type === "receive")?.peer;
}

/** The first answer of each follower that a leader has counted for a commit. None if the node only follows. */
export function confirmationsOf(run: SettledRun, commit: RecordedEvent): RecordedEvent[] {
  const last = triggerOf(run, commit);
  if (last?.name !== "APPEND_ACK") return [];
  const answers = run.eventLog
    .lane(commit.node)
    .filter(({ type, name, id }) => type === "receive" && name === last.name && id < commit.id)
    .filter((answer) => numberIn(answer, "term") === numberIn(last, "term"))
    .filter((answer) => numberIn(answer, "match") >= numberIn(commit, "index"));
  return [...Map.groupBy(answers, ({ peer }) => peer).values()].map(([first]) => first!);
}

const inTerm = (win: RecordedEvent) => `in term ${roleIn(win).term}`;

function electionsText(run: SettledRun, wins: readonly RecordedEvent[]): string {
  const last = wins.at(-1)!;
  if (wins.length > 3) return `After ${wins.length} elections, ${last.node} leads ${inTerm(last)}.`;
  const voter = wins.length === 1 ? deciderOf(run, last) : undefined;
  const clauses = wins.map((win, index) => `${win.node} ${index === 0 ? "is elected " : ""}${inTerm(win)}`);
  return `${clauses.join(", then ")}${voter === undefined ? "" : `, with the vote of ${voter}`}.`;
}

/** Why a voter that has elected both `rivals` of a term in the lesson does not do so in this run. */
function missingVote(run: SettledRun, voter: NodeId, rivals: readonly RecordedEvent[]): Statement[] {
  const { eventLog, up } = run;
  const term = inTerm(rivals[0]!);
  const number = roleIn(rivals[0]!).term!;
  const answers = eventLog
    .lane(voter)
    .filter((event) => event.type === "send" && event.name === "VOTE_REPLY")
    .filter((vote) => numberIn(vote, "term") === number);
  const votes = answers.filter((answer) => fieldOf(answer, "granted") === true);
  const second = votes.find(({ peer }) => peer !== votes[0]!.peer);
  if (second === undefined) {
    const { node: rival } = rivals[1]!;
    const stands = eventLog
      .lane(rival)
      .filter(({ type, name }) => type === "send" && name === "VOTE")
      .map((ask) => numberIn(ask, "term"))
      .find((each) => each >= number);
    if (stands !== undefined && stands > number)
      return stating(
        `In the end, ${rival} has heard of term ${stands - 1}, so it stands in term ${stands}, not ${number}.`,
      );
    const unheard = rivals.find(({ node }) => !answers.some(({ peer }) => peer === node))?.node;
    const isLost = eventLog.all.some(
      ({ type, name, node, peer, id }) =>
        type === "lost" && name === "VOTE" && node === unheard && peer === voter && id > run.lastShared,
    );
    const down = [unheard, voter].find((node) => node !== undefined && !up.includes(node));
    const cause =
      down !== undefined ? `${down} is down, so` : isLost ? `${unheard}'s request is lost, so` : "Here";
    return stating(`${cause} ${voter} casts no second vote ${term}.`);
  }
  const isWasted = ({ peer }: RecordedEvent) =>
    !eventLog.lane(peer!).some((event) => roleIn(event).role === "leader" && inTerm(event) === term);
  const loss = eventLog.lost(second.message!);
  const fate =
    loss !== undefined && !isUpAt(eventLog, second.peer!, loss.at)
      ? `${second.peer} crashes before the second vote arrives`
      : `its vote for ${(votes.find(isWasted) ?? second).peer} elects nobody`;
  return stating(`${voter} still votes twice ${term}, but ${fate}.`, second);
}

/** "Term 3 has two leaders", if a term has. */
function rivalFacts(run: SettledRun, wins: readonly RecordedEvent[]): Fact[] {
  const rivals = [...Map.groupBy(wins, (win) => roleIn(win).term).values()].find(({ length }) => length > 1);
  const [first, second] = rivals ?? [];
  if (first === undefined || second === undefined) return [];
  const votersOf = (win: RecordedEvent) => [win.node, deciderOf(run, win)];
  const twice = votersOf(first).find((voter) => votersOf(second).includes(voter));
  // A voter that still had an entry of this term would refuse the second candidate.
  const hadEntries = localsOf(run, "raft-append").some(
    ({ node, id }) => node === twice && first.id < id && id < second.id,
  );
  const reason =
    twice === undefined ? "" : `, because ${twice} forgets its vote${hadEntries ? " and entries" : ""}`;
  const sentence = `Term ${roleIn(first).term} has two leaders, ${first.node} and then ${second.node}${reason}.`;
  return [
    {
      topic: "election safety",
      sentence,
      otherwise: "No term has two leaders.",
      preventedIn: (other) => (twice === undefined ? [] : missingVote(other, twice, [first, second])),
      role: "violation",
      events: [first, second],
    },
  ];
}

function withdrawalIn({ record, eventLog, up }: SettledRun): Fact | null {
  const withdrawal = record.events.findLast(
    (event) => isLocal(event, "raft-amnesia", "raft-violation") && up.includes(event.node),
  );
  if (withdrawal === undefined) return null;
  // It must not seem to decide a request that is over, or that finds its node down.
  const isLater = record.calls.every(
    ({ call, returnedAt }) =>
      !up.includes(call.node) || record.span!.from + (returnedAt ?? Infinity) < withdrawal.at,
  );
  const sentence = `${isLater ? "Later, " : ""}${withdrawal.node} detects the damage and withdraws (not part of Raft). Then nobody leads.`;
  return {
    topic: "votes",
    sentence,
    role: "wait",
    events: eventLog.all.filter(({ id }) => id === withdrawal.id),
  };
}

/** If no node hears a majority, it speaks of the candidate that hears the most others. */
function voteWaits({ record: { events, nodes, span }, eventLog, up, lastShared }: SettledRun): Fact[] {
  const arrivals = events.filter(
    ({ type, op, name, at }) =>
      type === "receive" &&
      (op === "consensus" || name.startsWith("HEARTBEAT")) &&
      at > span!.to - campaignMs,
  );
  const unheardBy = (node: NodeId) =>
    nodes.filter(
      (other) => other !== node && !arrivals.some((event) => event.node === node && event.peer === other),
    );
  if (up.some((node) => unheardBy(node).length < nodes.length / 2)) return [];
  const [campaign] = up
    .toSorted((a, b) => unheardBy(a).length - unheardBy(b).length)
    .flatMap((node) => eventLog.lane(node).findLast((event) => isLocal(event, "raft-role")) ?? [])
    .filter((event) => roleIn(event).role!.endsWith("candidate"));
  if (campaign === undefined) return [];
  const roles = eventLog.lane(campaign.node).filter((event) => isLocal(event, "raft-role"));
  const stepsDown = roles.some(
    (event, index) =>
      event.id > lastShared &&
      roles[index - 1]?.life === event.life &&
      roleIn(roles[index - 1]!).role === "leader",
  );
  const votes = roleIn(campaign).role === "candidate" ? "votes" : "pre-votes";
  // The first of its vain tries is drawn, so that it does not seem to follow from a client's timeout.
  const since = Math.max(
    lastShared,
    ...eventLog.lab
      .filter((act) => isLab(act, "kill", "restart", "partition", "heal", "link"))
      .map(({ id }) => id),
    ...roles.filter((event) => roleIn(event).role !== roleIn(campaign).role).map(({ id }) => id),
  );
  const first = roles.find(({ id }) => id > since) ?? campaign;
  const sentence = `No majority is left: ${campaign.node} ${stepsDown ? "steps down as the leader, then " : ""}keeps asking for ${votes}, and cannot reach ${listed(unheardBy(campaign.node))}.`;
  return [{ topic: "votes", sentence, role: "wait", events: [first] }];
}

/** `leaders`: those in the end, with their terms. */
function leadersText(
  run: SettledRun,
  wins: readonly RecordedEvent[],
  leaders: ReadonlyMap<string, number>,
): string {
  if (wins.length > 0) return electionsText(run, wins);
  const [leader] = leaders;
  if (leader === undefined) return "No new leader is elected.";
  const [node, term] = leader;
  const rises = localsOf(run, "raft-role").some((event) => roleIn(event).term! > term);
  return `${rises ? "" : "The term never rises: "}${node} stays the leader of term ${term}.`;
}

function leaderFacts(run: SettledRun): Fact[] {
  const leaders = new Map<string, number>();
  const wins = run.eventLog.all.filter(
    (event) => follow(leaders, event) && roleIn(event).role === "leader" && event.id > run.start.id,
  );
  const subjects = run.eventLog.all.filter(({ name }) => name === "raft-role" || name.includes("VOTE"));
  const withdrawal = withdrawalIn(run);
  const waits = withdrawal === null ? voteWaits(run) : leaders.size === 0 ? [withdrawal] : [];
  const told = (events: readonly RecordedEvent[]) => ({
    sentence: leadersText(run, events, leaders),
    events,
    reasons: () =>
      events.length > 0 ? electionsBefore(run, events.at(-1)!) : leaders.size > 0 ? failedPreVote(run) : [],
  });
  const later = wins.filter(({ id }) => id > run.lastShared);
  const hasCrash = run.scenario.whatIf?.some((whatIf) => "crash" in whatIf) === true;
  const change = { topic: "change of leader", partOf: "leaders", role: "alarm", subjects: [] } as const;
  return [
    ...rivalFacts(run, wins),
    { topic: "leaders", role: "untold", subjects, ...told(wins) },
    ...(hasCrash && later.length > 0 ? [{ ...change, ...told(later) }] : []),
    ...waits,
  ];
}

/** A leader commits an entry of an earlier term only through one of its own (Ongaro and Ousterhout 2014, §5.4.2). */
function howCommitted(run: SettledRun, applied: RecordedEvent): string {
  const earlier = run.eventLog.lane(applied.node).filter(({ id }) => id < applied.id);
  const { term } = roleIn(earlier.findLast((event) => isLocal(event, "raft-role"))!);
  const entry = earlier
    .flatMap((event) => detailOf(event, "raft-append").entries ?? [])
    .findLast(({ request }) => request === detailOf(applied, "raft-apply").request);
  if (entry !== undefined && entry.term !== term) {
    const copy = triggerOf(
      run,
      earlier.findLast((event) => detailOf(event, "raft-append").entries?.includes(entry))!,
    );
    const source =
      copy?.name === "APPEND"
        ? `. It has got the write from ${copy.node} in term ${numberIn(copy, "term")}`
        : "";
    return `, together with an entry of its own term ${term}${source}`;
  }
  const follower = deciderOf(run, applied);
  return follower === undefined ? ", an entry of its own term" : ` when ${follower} has confirmed it`;
}

/** What becomes of the entry of a write. Null for one that was committed before the lesson begins. */
function entryFact(run: SettledRun, key: string, value: string): Fact | null {
  const topic = `${key} = ${value}`;
  const requests = localsOf(run, "request")
    .filter((event) => event.key === key && fieldOf(event, "value") === value)
    .map(({ request }) => String(request));
  const applied = localsOf(run, "raft-apply").filter((event) =>
    requests.includes(detailOf(event, "raft-apply").request!),
  );
  const [commit] = applied;
  if (commit !== undefined) {
    if (commit.id < run.start.id) return null;
    return {
      topic,
      sentence: `${commit.node} commits ${topic}${howCommitted(run, commit)}.`,
      role: "untold",
      subjects: applied,
      events: [...confirmationsOf(run, commit), commit],
      reasons: () => electionsBefore(run, commit),
    };
  }
  return unappliedFact(run, topic, requests);
}

/** What becomes of the entry of these requests, which no node applies. */
function unappliedFact(run: SettledRun, topic: string, requests: readonly string[]): Fact {
  const isOwn = (event: RecordedEvent) =>
    fieldOf(event, "requests")?.some((request) => requests.includes(request)) === true;
  const places = new Map<NodeId, number>();
  const overwrites: RecordedEvent[] = [];
  for (const event of localsOf(run, "raft-append")) {
    const { index = 0, entries = [] } = detailOf(event, "raft-append");
    const offset = entries.findIndex(({ request }) => requests.includes(request!));
    if (offset >= 0) places.set(event.node, index + offset);
    else if (index <= (places.get(event.node) ?? -1) && places.delete(event.node)) overwrites.push(event);
  }
  const where = listed(overwrites.map(({ node }) => node).sort());
  // A write whose condition is false is committed too.
  if (localsOf(run, "raft-commit").some(isOwn))
    return { topic, sentence: `${topic} does not take effect.`, role: "untold" };
  const [overwrite] = overwrites;
  if (overwrite !== undefined) {
    const leader = triggerOf(run, overwrite)?.node ?? "another leader";
    const sentence = `${topic} is never committed: ${leader} overwrites it on ${where}.`;
    return {
      topic,
      sentence,
      role: "untold",
      events: overwrites,
      reasons: () => electionsBefore(run, overwrite),
    };
  }
  return places.size > 0 && places.size <= run.record.nodes.length / 2
    ? {
        topic,
        sentence: `${topic} is not committed: only ${withVerb([...places.keys()].sort(), "stores")} it, which is not a majority.`,
        role: "wait",
        events: localsOf(run, "raft-append").filter(isOwn),
      }
    : { topic, sentence: `${topic} is not committed.`, role: "untold" };
}

/** Why the snapshots of the nodes end at different indexes. */
export function remarkOnSnapshot({ all }: EventLog): string | null {
  const arrival = all.findLast(({ type, name }) => type === "receive" && name === "SNAPSHOT");
  return arrival === undefined
    ? null
    : `${arrival.node} catches up from a snapshot that ${arrival.peer} makes just for it, of the state at index ${numberIn(arrival, "index")}. Any later entries follow as usual.`;
}

export function raftFacts(run: SettledRun): Fact[] {
  if (localsOf(run, "raft-role").length === 0) return [];
  const { steps, cluster } = run.scenario;
  const entries = steps
    .flatMap((step) => step.do)
    .flatMap(({ name, value }) =>
      name === "put" && isStrong(value, cluster) ? (entryFact(run, value.key, value.value) ?? []) : [],
    );
  return [...leaderFacts(run), ...entries];
}
