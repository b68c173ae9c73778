/** The topics of Raft: who leads, what is committed, and what each node has applied. */
import { sides } from "../../../../trace/compare/comparison.ts";
import { inTurn } from "../../../../pictures/slides/what-if/words.ts";
import { isSameJson } from "../../../../text/canonical.ts";
import { hasStoppedTimers } from "../../replication/strong-settings.ts";
import type { Key, NodeId, RequestId, TimeMs } from "../../../../ids.ts";
import { oncePer } from "../../../../memoise.ts";
import { eventsOfCall, writtenBy } from "../../../../pictures/slides/what-if/call-events.ts";
import { copyTopics } from "../../../../pictures/slides/what-if/copies.ts";
import {
  inEither,
  localsOf,
  type Result,
  type Runs,
  type SettledRun,
  topic,
  type Topic,
} from "../../../../pictures/slides/what-if/topic.ts";
import { stepOf } from "../../../../trace/steps.ts";
import { canonicalText } from "../../../../text/canonical.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, isLocal } from "../../../../events/typed.ts";
import { isStrong } from "../../scenario/strong.ts";
import { countedAnswers } from "../../story/counted-answers.ts";
import { strongValues } from "../../story/raft.ts";
import { knownStrongVersions } from "../../trace/raft/versions.ts";
import { exitOf } from "../../../../trace/faults/processes.ts";

/** Longer than two heartbeats, which would carry any news. */
const quietMs = 700;

const roleIn = (event: RecordedEvent) => detailOf(event, "raft-role");

/** Keeps the term of each node that leads. True when the event changes who does. */
function follow(leaders: Map<string, number>, event: RecordedEvent, followed = 0): boolean {
  const { role, term, group } = roleIn(event);
  if (group !== followed) return leaders.delete(exitOf(event)?.node ?? "");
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

/** The node itself, and those whose answers it has got up to this event. */
const supportOf = (
  { eventLog }: SettledRun,
  { node, id }: RecordedEvent,
  counts: (answer: RecordedEvent) => boolean,
): string[] => {
  const answers = eventLog
    .lane(node)
    .filter((event) => event.type === "receive" && event.id < id && counts(event));
  return [...new Set([node, ...answers.map(({ peer }) => peer!)])].sort();
};

interface Leaders {
  /** From the one at the lesson's beginning on. */
  readonly terms: readonly { readonly node: NodeId; readonly term: number }[];
  readonly isLedInEnd: boolean;
}

/** The elections, from the last one before the lesson begins. */
function winsIn(run: SettledRun, group: number): { wins: RecordedEvent[]; value: Leaders } {
  const leaders = new Map<string, number>();
  const all = run.eventLog.all.filter(
    (event) => follow(leaders, event, group) && roleIn(event).role === "leader",
  );
  const wins = all.slice(
    Math.max(
      0,
      all.findLastIndex(({ id }) => id < run.start.id),
    ),
  );
  return {
    wins,
    value: {
      terms: wins.map((win) => ({ node: win.node, term: roleIn(win).term! })),
      isLedInEnd: leaders.size > 0,
    },
  };
}

/** `shown`: the index of the election that a diagram shows, or -1 for how the run ends. */
function leadersIn(run: SettledRun, group: number, shown: number): Result<Leaders> {
  const { wins, value } = winsIn(run, group);
  const last = wins.findLast(({ id }) => id > run.start.id);
  const isVote = (answer: RecordedEvent) => {
    const vote = detailOf(answer, "VOTE_REPLY");
    return vote.granted === true && vote.group === group && vote.term === roleIn(last!).term;
  };
  const campaign = localsOf(run, "raft-role").findLast((event) => roleIn(event).role!.endsWith("candidate"));
  const isEnd = shown === -1 && !value.isLedInEnd && campaign !== undefined && campaign.id > (last?.id ?? 0);
  return {
    value,
    quorum: last && value.isLedInEnd ? supportOf(run, last, isVote) : undefined,
    events: isEnd ? stepOf(run.eventLog, campaign) : [wins.at(shown)],
  };
}

function leadersSentence({ terms, isLedInEnd }: Leaders, group: string): string {
  const where = group && ` of${group}`;
  if (!isLedInEnd) return `In the end, there is no leader${where}`;
  if (terms.length === 1) return `${terms[0]!.node} leads${group} in term ${terms[0]!.term}`;
  return inTurn(
    terms
      .slice(1)
      .map(
        ({ node, term }, index) =>
          `${node}${index === 0 ? ` becomes the leader${where}` : ""} in term ${term}`,
      ),
  );
}

/** Without it, the change alone would seem to end a leadership, or to prevent an election. */
function leadersCaveat({ record, eventLog }: SettledRun, { isLedInEnd }: Leaders): string | undefined {
  const { length } = record.nodes;
  const damaged = eventLog.all.find((event) => isLocal(event, "raft-amnesia", "raft-violation"));
  const sentences = [
    ...(damaged === undefined ? [] : [`${damaged.node} notices damage, and stops voting.`]),
    ...(isLedInEnd ? [] : [`A leader needs ${Math.floor(length / 2) + 1} of the ${length} nodes.`]),
  ];
  return sentences.join(" ") || undefined;
}

export function leaderTopics(runs: Runs): Topic[] {
  const groups = inEither(runs, (run) => localsOf(run, "raft-role").map((event) => roleIn(event).group!));
  return groups.map((group) => {
    const named = groups.length === 1 ? "" : ` group ${group}`;
    const where = named && ` of${named}`;
    const [left, right] = [winsIn(runs.left, group).value, winsIn(runs.right, group).value];
    const other = right.terms.findIndex((term, index) => !isSameJson(term, left.terms[index]));
    const shown = right.isLedInEnd ? other : -1;
    return topic({
      about: { kind: "leaders", key: String(group) },
      name: `the leader${where}`,
      read: (run) => leadersIn(run, group, shown),
      cell: ({ terms, isLedInEnd }) =>
        [...terms.map(({ node, term }) => `${node} (term ${term})`), ...(isLedInEnd ? [] : ["none"])].join(
          " → ",
        ),
      sentence: (leaders) => leadersSentence(leaders, named),
      instead: (leaders) => (leaders.isLedInEnd ? leadersSentence(leaders, "") : "there is none in the end"),
      sentenceAt: (event) =>
        `${event.node} ${roleIn(event).role === "leader" ? `becomes the leader${where} in term ${roleIn(event).term}` : "starts an election"}`,
      isBad: ({ isLedInEnd }) => !isLedInEnd,
      quorumWords: "elected by",
      caveat: isSameJson(left, right) ? undefined : leadersCaveat(runs.right, right),
      label: (event) =>
        isLocal(event, "raft-role") ? (roleIn(event).role === "leader" ? "elected" : "timeout") : undefined,
      answers: ({ name }) => name === "raft-role" || name.includes("VOTE"),
    });
  });
}

const strongPuts = ({ record, scenario }: SettledRun) =>
  record.calls.flatMap((call) => {
    const { request } = call.call;
    return request.kind === "data" && request.op === "put" && isStrong(request, scenario.cluster)
      ? { call, ...request }
      : [];
  });

/** The node that first applies a write has committed it. */
function commitIn(run: SettledRun, key: string, value: string | undefined): Result<NodeId | null> {
  const requests = strongPuts(run)
    .filter((put) => put.key === key && put.value === value)
    .map(({ call }) => String(eventsOfCall(run, call)[0]?.request));
  const applied = localsOf(run, "raft-apply").find((event) =>
    requests.includes(detailOf(event, "raft-apply").request!),
  );
  if (applied === undefined) {
    const holds = (append: RecordedEvent) =>
      detailOf(append, "raft-append").entries!.some(({ request }) => requests.includes(request!));
    return { value: null, events: localsOf(run, "raft-append").filter(holds) };
  }
  const [last] = stepOf(run.eventLog, applied);
  const acks = last!.name === "APPEND_ACK" ? [last!, ...(countedAnswers(run.eventLog, last!) ?? [])] : [];
  const quorum = acks.length === 0 ? undefined : supportOf(run, applied, (answer) => acks.includes(answer));
  return { value: applied.node, quorum, events: [applied] };
}

function isOfEarlierTerm({ eventLog }: SettledRun, applied: RecordedEvent | undefined): boolean {
  if (applied?.name !== "raft-apply") return false;
  const { request, group } = detailOf(applied, "raft-apply");
  const earlier = eventLog.lane(applied.node).filter(({ id }) => id < applied.id);
  const entry = earlier
    .flatMap((event) => detailOf(event, "raft-append").entries ?? [])
    .findLast((each) => each.request === request);
  return (
    entry !== undefined && entry.term !== earlier.map(roleIn).findLast((role) => role.group === group)?.term
  );
}

/** For the writes that the lesson makes one by one. */
export function commitTopics(runs: Runs): Topic[] {
  const { steps, cluster } = runs.left.scenario;
  const puts = steps
    .flatMap((step) => step.do)
    .flatMap(({ name, value }) => (name === "put" && isStrong(value, cluster) ? value : []));
  return [...new Map(puts.map((put) => [canonicalText([put.key, put.value]), put])).values()].map(
    ({ key, value }) => {
      const entry = `${runs.short(key)} = ${runs.quoted(value)}`;
      return topic({
        about: { kind: "commit", key, value },
        name: `the entry ${entry}`,
        read: (run) => commitIn(run, key, value),
        cell: (leader) => (leader === null ? "not applied by any node" : `committed by ${leader}`),
        sentence: (leader) =>
          leader === null ? `No node applies the entry ${entry}` : `${leader} commits ${entry}`,
        instead: (leader) => (leader === null ? "no node applies it" : `${leader} commits it`),
        quorumWords: "with the majority",
        caveat: sides.some((side) =>
          isOfEarlierTerm(runs[side], commitIn(runs[side], key, value).events?.[0]),
        )
          ? "A leader commits an entry of an earlier term only together with one of its own."
          : undefined,
        label: ({ name }) => (name === "raft-apply" ? "commits" : undefined),
        answers: (event) =>
          isLocal(event, "raft-append")
            ? commitIn(runs.left, key, value).value === null
            : isLocal(event, "raft-apply") &&
              writtenBy(runs.left, detailOf(event, "raft-apply").request as RequestId)[0] === value,
      });
    },
  );
}

function appliedCopies(runs: Runs, key: Key): Topic[] {
  const valuesIn = oncePer(({ eventLog }: SettledRun) => strongValues(eventLog, key, null, null));
  const versionsIn = oncePer(({ eventLog }: SettledRun) => knownStrongVersions(eventLog, key, null));
  const topics = copyTopics(runs, key, (run, node) => {
    const { changes, written } = valuesIn(run);
    const last = changes.get(node)?.at(-1);
    const version = versionsIn(run).findLast(({ request }) => written.get(request) === last?.values[0]);
    // Only the call of a put has the whole value. That of a transaction is known from its events.
    const value = version?.value == null ? [] : [writtenBy(run, version.request)[0] ?? version.value];
    return { value, events: [last?.event] };
  });
  const caveat = "Only applied entries count. A node's log may have more entries, even committed ones.";
  return topics.map((held) => ({ ...held, caveat }));
}

const strongKeysIn = (run: SettledRun): Key[] => [
  ...strongPuts(run).map(({ key }) => key),
  ...localsOf(run, "raft-apply").flatMap((event) => detailOf(event, "raft-apply").keys as readonly Key[]),
];

/** With stopped timers, followers lag only because the lesson has no heartbeats, which a changed run gets back. */
export const appliedTopics = (runs: Runs): Topic[] =>
  hasStoppedTimers(runs.left.scenario.cluster.replication?.raft)
    ? []
    : inEither(runs, strongKeysIn).flatMap((key) => appliedCopies(runs, key));
