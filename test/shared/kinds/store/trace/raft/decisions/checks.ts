/**
 * Compares what the lab says about Raft's steps with the members' own state and messages. It reads the sentences, tables
 * and chips as a person does, and never the recorded values behind them.
 */
import { readerOf } from "../../../../../../../shared/kinds/readers.ts";
import type { Decision } from "../../../../../../../shared/trace/decisions/decision.ts";
import {
  countInto,
  type ToldStep,
  toldSteps,
  type WatchedRun,
} from "../../../../../trace/decisions/watched-steps.ts";
import { holdersOf, isMajority, type Member, nodeOf, termAt } from "./members.ts";

type Step = ToldStep<Member[]>;

/** The fields of all messages of a group. */
interface Message {
  readonly kind: string;
  readonly group: number;
  readonly from: string;
  readonly to: string;
  readonly term: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly granted: boolean;
  readonly round: number;
  readonly previousIndex: number;
  readonly previousTerm: number;
  readonly entries: readonly { readonly term: number }[];
  readonly match: number;
  readonly commit: number;
  readonly base: { readonly index: number };
}

/** One member in one step. */
interface Turn {
  readonly step: Step;
  readonly before: Member;
  readonly after: Member;
  readonly got: Message | undefined;
  readonly sent: readonly Message[];
  /** The nodes that have said yes in its latest round of votes, itself included. */
  readonly supporters: readonly string[];
}

const numbersIn = (text: string): number[] =>
  (text.replaceAll(/\((?!#).*\)|node-\d+/g, "").match(/\d+/g) ?? []).map(Number);
const nodesIn = (text: string): string[] => text.match(/node-\d+/g) ?? [];
const tableOf = ({ compared }: Decision): number[][] =>
  compared?.rows.map(({ cells }) => cells.map(({ text }) => Number(text))) ?? [];
const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
const endOf = (member: Member): [number, number] => [termAt(member, member.last)!, member.last];
/** Section 5.4.1 of the paper. Positive when the first log is more up to date. */
const newer = ([termA, lastA]: readonly number[], [termB, lastB]: readonly number[]): number =>
  termA! - termB! || lastA! - lastB!;

/** The first and the last index that an action names. The value that it names must be that of the entry. */
function spanIn({ action }: Decision, ...holders: Member[]): [number, number] {
  const [first = NaN, last = first] = numbersIn(action.replace(/ in group \d+/, ""));
  const value = /\((.*)\)/.exec(action)?.[1];
  const entry = holders.map(({ log }) => log.get(first)).find((each) => each?.value !== undefined);
  return value === undefined || entry === undefined || entry.value!.startsWith(value.replace(/…$/, ""))
    ? [first, last]
    : [NaN, NaN];
}

function isVoteTrue(decision: Decision, { before, after, got, sent }: Turn): boolean {
  const { kind, action, reason } = decision;
  const [isGranted, isPreVote] = [kind.endsWith("granted"), kind.startsWith("pre-")];
  if (got?.kind !== (isPreVote ? "PRE_VOTE" : "VOTE") || !same(nodesIn(action), [nodeOf(got.from)]))
    return false;
  const answer = sent.find((each) => each.kind === `${got.kind}_REPLY`);
  if (kind === "vote-ignored" ? answer !== undefined : answer?.granted === !isGranted) return false;
  const ends = [endOf(before), [got.lastTerm, got.lastIndex]];
  const lead = newer(ends[1]!, ends[0]!);
  if (isGranted)
    return (
      same(tableOf(decision), ends) &&
      (reason.includes("newer than") ? lead > 0 : lead === 0) &&
      (isPreVote || after.vote === nodeOf(got.from))
    );
  if (reason === "its own log is newer") return lead < 0 && same(tableOf(decision), ends);
  if (reason.includes("later term"))
    return before.term > got.term && same(tableOf(decision), [[before.term], [got.term]]);
  if (reason.includes("has voted"))
    return before.vote === (nodesIn(reason)[0] ?? nodeOf(before.name)) && same(numbersIn(reason), [got.term]);
  return (reason === "it is the leader") === (after.role === "leader");
}

function isRetreatTrue({ reason }: Decision, { before, after, got }: Turn): boolean {
  const [other] = nodesIn(reason);
  if (after.role === before.role && after.term === before.term) return false;
  if (other !== undefined && other !== nodeOf(got?.from ?? "")) return false;
  if (reason.includes("later term")) return got!.term > before.term && same(numbersIn(reason), [got!.term]);
  if (reason.includes("leads")) return after.leader === other && same(numbersIn(reason), [after.term]);
  if (reason.includes("supports")) return before.role === "pre-candidate" && got!.kind.endsWith("VOTE");
  const isVoter = after.voters.flat().includes(after.name);
  return reason.includes("not a voter") ? !isVoter : before.role === "leader";
}

function isCampaignTrue(
  { kind, action, reason }: Decision,
  { step, before, after, got, supporters }: Turn,
): boolean {
  const wanted = kind === "pre-vote-begun" && after.role === "pre-candidate" ? after.term + 1 : after.term;
  if (after.role === "follower" || numbersIn(action)[0] !== wanted) return false;
  if (reason.includes("would vote"))
    return same(nodesIn(reason), supporters) && isMajority(after, supporters);
  if (reason.includes("transfers its leadership")) return got?.kind === "TIMEOUT_NOW";
  if (reason.includes("told to")) return step.input.kind === "request" || step.input.kind === "command";
  if (reason.includes("is new")) return before.term === 0;
  if (step.input.kind !== "tick") return false;
  return (
    before.role ===
    (reason.includes("not heard") ? "follower" : reason.includes("pre-vote") ? "pre-candidate" : "candidate")
  );
}

function isFailureTrue({ reason }: Decision, { step, after }: Turn): boolean {
  if (step.output.replies.every(({ outcome }) => outcome.ok)) return false;
  if (reason.includes("knows no leader")) return after.leader === null;
  if (reason.includes("from the leader"))
    return after.role !== "leader" && after.leader === nodesIn(reason)[0];
  if (reason.includes("it could not")) return after.role === "leader";
  if (!reason.includes("only")) return true;
  const failed = step.output.replies.map(({ request }) => request as string);
  const holders = [...after.log]
    .filter(([, { request = "" }]) => failed.includes(request))
    .map(([index]) => holdersOf(after, index));
  return holders.some((each) => same(each, nodesIn(reason))) && !isMajority(after, nodesIn(reason));
}

function isTrue(decision: Decision, turn: Turn): boolean {
  const { kind, action, reason } = decision;
  const { step, before, after, got, sent, supporters } = turn;
  const [first, last] = spanIn(decision, ...(kind === "entries-overwritten" ? [before] : [after, before]));
  const answer = sent.find((each) => each.kind.startsWith("APPEND_"));
  const gotLast = got?.kind === "APPEND" ? got.previousIndex + got.entries.length : NaN;
  switch (kind) {
    case "vote-granted":
    case "vote-refused":
    case "vote-ignored":
    case "pre-vote-granted":
    case "pre-vote-refused":
      return isVoteTrue(decision, turn);
    case "pre-vote-begun":
    case "election-begun":
      return isCampaignTrue(decision, turn);
    case "votes-asked-again":
      return same(nodesIn(reason), supporters) && sent.some((each) => each.kind === "VOTE");
    case "election-won":
      return (
        after.role === "leader" &&
        first === after.term &&
        same(nodesIn(reason), supporters) &&
        isMajority(after, supporters)
      );
    case "stepped-down":
    case "election-given-up":
      return (before.role === "leader") === (kind === "stepped-down") && isRetreatTrue(decision, turn);
    case "leader-refused":
    case "answer-ignored":
      return (
        got!.term < before.term &&
        same(tableOf(decision), [[before.term], [got!.term]]) &&
        after.commit === before.commit &&
        after.last === before.last
      );
    case "entries-refused": {
      const own = termAt(before, first - 1);
      const told = own === undefined ? [first - 1] : [first - 1, own, got!.previousTerm];
      return (
        answer?.kind === "APPEND_REJECT" &&
        first === got!.previousIndex + 1 &&
        last === gotLast &&
        own !== got!.previousTerm &&
        same(numbersIn(reason), told)
      );
    }
    case "entries-known":
      return (
        last === gotLast && after.last === before.last && termAt(before, last) === got!.entries.at(-1)!.term
      );
    case "entries-accepted":
      return (
        first === before.last + 1 &&
        last === after.last &&
        (first === 1 || same(tableOf(decision).flat(), [endOf(before)[0], endOf(before)[0]]))
      );
    case "entries-overwritten": {
      const terms = [termAt(before, first), got!.entries[first - got!.previousIndex - 1]?.term];
      return (
        last === before.last &&
        terms[0] !== terms[1] &&
        same(numbersIn(reason), [first, ...terms]) &&
        same(tableOf(decision).flat(), terms)
      );
    }
    case "snapshot-installed":
      return (
        got?.kind === "SNAPSHOT" &&
        same(numbersIn(reason), [after.base]) &&
        termAt(before, after.base) !== termAt(after, after.base)
      );
    case "entries-resent":
    case "entries-sent-from-earlier": {
      const isSent = sent.some(
        (each) => each.kind === "APPEND" && each.to === got?.from && each.previousIndex + 1 === first,
      );
      if (!isSent || nodesIn(reason)[0] !== nodeOf(got!.from)) return false;
      if (kind === "entries-resent")
        return got!.kind === "HEARTBEAT_ACK" && after.followers.get(got!.from)!.match < first;
      return got!.kind === "APPEND_REJECT" && same(numbersIn(reason), [got!.previousIndex + 1]);
    }
    case "committed": {
      // A commit that ends a change of voters appends the next configuration in the same step.
      const counting = { ...after, voters: got === undefined ? after.voters : before.voters };
      const followers = new Map([...before.followers, ...after.followers]);
      if (got?.kind === "APPEND_ACK")
        followers.set(got.from, { round: 0, match: Math.max(got.match, followers.get(got.from)!.match) });
      const holders = holdersOf({ ...counting, followers }, last);
      const marked = decision.compared!.columns.filter(
        (_, place) => decision.compared!.rows[0]!.cells[place]!.isDecisive,
      );
      return (
        first > before.commit &&
        last <= after.commit &&
        termAt(after, last) === after.term &&
        same(nodesIn(reason), holders) &&
        isMajority(counting, holders) &&
        same(nodesIn(JSON.stringify(marked)), holders)
      );
    }
    case "commit-withheld":
      return (
        after.commit < first &&
        isMajority(after, holdersOf(after, first)) === reason.startsWith("a majority has") &&
        termAt(after, first)! < after.term &&
        same(numbersIn(reason), [termAt(after, first), after.term])
      );
    case "commit-followed":
      return first === before.commit + 1 && last === after.commit && last <= (got!.commit ?? got!.base.index);
    case "read-confirmed": {
      const others = nodesIn(reason).filter((node) => node !== step.node);
      const hasAnswered = (node: string) =>
        [...after.followers].some(([name, { round }]) => nodeOf(name) === node && round > 0);
      return (
        before.role === "leader" &&
        (reason.includes("lease") || (isMajority(after, nodesIn(reason)) && others.every(hasAnswered)))
      );
    }
    case "read-locally":
      return sent.length === 0 && step.input.kind === "request" && step.output.replies.length === 1;
    case "proposed-again":
      return action.startsWith("appends")
        ? after.last > before.last
        : sent.some((each) => each.kind === "PROPOSE" && nodeOf(each.to) === nodesIn(action)[0]);
    case "request-failed":
      return isFailureTrue(decision, turn);
    default:
      throw new Error(`No check knows the decision ${kind}.`);
  }
}

/** For each thing that the member has done: the kinds of decision of which the step must have one. */
function* dueDecisions({ step, before, after, got, sent }: Turn): Iterable<RegExp> {
  if (sent.some(({ kind }) => kind.endsWith("VOTE_REPLY"))) yield /vote-(granted|refused)/;
  if (sent.some(({ kind }) => kind === "APPEND_REJECT")) yield /entries-refused/;
  if (after.commit > before.commit) yield /committed|commit-followed|snapshot-installed/;
  if ([...before.log].some(([index, { term }]) => index > after.base && termAt(after, index) !== term))
    yield /entries-overwritten|snapshot-installed/;
  else if (got?.kind === "APPEND" && after.last > before.last) yield /entries-accepted|entries-overwritten/;
  if (after.role === "leader" && before.role !== "leader") yield /election-won/;
  if (after.role === "candidate" && after.term > before.term) yield /election-begun/;
  if (after.role === "follower" && before.role !== "follower") yield /stepped-down|election-given-up/;
  const isCounted =
    after.role === "leader" &&
    got?.kind === "APPEND_ACK" &&
    got.term === after.term &&
    after.followers.has(got.from);
  if (isCounted && after.last > after.commit && isMajority(after, holdersOf(after, after.commit + 1)))
    yield /commit-withheld/;
  const codes = step.output.replies.map(({ outcome }) => (outcome.ok ? "" : outcome.error.code));
  if (codes.some((code) => ["timed_out", "quorum_not_met", "compare_failed"].includes(code)))
    yield /request-failed/;
}

/** Applies figure 2 of the paper to the chips of the message that has arrived. Null when there is nothing to apply. */
function followsFromChips({ step, before, after, got, sent }: Turn): boolean | null {
  const { eventLog, events } = step;
  const receive = events.find(({ type }) => type === "receive");
  if (got === undefined || receive === undefined) return null;
  const chips = readerOf(eventLog).carriedBy(eventLog, eventLog.send(receive.message!)!);
  const shown = (start: RegExp) =>
    numbersIn(chips.find(({ numbers }) => start.test(numbers!))?.numbers ?? "");
  const entries = chips.filter(({ numbers }) => /^(?!after).*\(#\d+, term/.test(numbers!));
  const [lastListed, listedTerm] = numbersIn(/#.*/.exec(entries.at(-1)?.numbers ?? "")?.[0] ?? "");
  const [term = listedTerm ?? NaN] = shown(/^(sent in )?term/);
  const [index = 0, termThere = 0] = shown(/^after|up to/);
  const answer = sent.find(({ kind }) => /VOTE_REPLY|APPEND_|STALE_TERM/.test(kind));
  if (got.kind === "APPEND_ACK") {
    const [was, is] = [before, after].map(({ followers }) => followers.get(got.from)?.match);
    return is === undefined || was === undefined
      ? null
      : is === (term === before.term ? Math.max(was, index) : was);
  }
  if (answer === undefined) return null;
  if (got.kind === "VOTE") {
    const isFree =
      term > before.term || (term === before.term && [null, nodeOf(got.from)].includes(before.vote));
    return answer.granted === (isFree && newer([termThere, index], endOf(before)) >= 0);
  }
  if (got.kind !== "APPEND" || index < before.base) return null;
  if (term < before.term) return answer.kind === "STALE_TERM";
  if (termAt(before, index) !== termThere) return answer.kind === "APPEND_REJECT";
  const areKept = entries.every(({ numbers, content }) => {
    const [own, ownTerm] = numbersIn(/#.*/.exec(numbers!)![0]);
    const entry = after.log.get(own!);
    return own! <= after.base || (entry?.term === ownTerm && entry?.value === (content?.value ?? undefined));
  });
  const lastShown = shown(/^and/).at(-1) ?? lastListed;
  return areKept && answer.kind === "APPEND_ACK" && answer.match === lastShown;
}

/** A replica's chip has the index and the term of the entry that the member has applied. */
function* wrongVersionChips({ step, before, after }: Turn, group: number): Iterable<string> {
  const { eventLog, events } = step;
  for (const { name, detail, id } of events) {
    if (name !== "raft-apply" || detail!["group"] !== group) continue;
    const index = detail!["index"] as number;
    const [key] = detail!["keys"] as never[];
    const shown = readerOf(eventLog).numbersOf(eventLog, { key: key!, dot: String(id), at: null });
    const term = termAt(after, index) ?? termAt(before, index);
    if (shown !== null && term !== undefined && !same(numbersIn(shown), [index, term])) yield shown;
  }
}

/** Follows the votes that each member has got, because the core keeps its own count private. */
class Tally {
  readonly #rounds = new Map<string, { readonly answer: string; readonly nodes: Set<string> }>();

  /** Returns the supporters of the round that was under way when the step began, or else of the one that it begins. */
  take(
    { name, voters }: Member,
    group: number,
    got: Message | undefined,
    sent: readonly Message[],
  ): string[] {
    const answerOf = ({ kind, term, round }: Message) =>
      kind.startsWith("PRE") ? `pre-vote ${round}` : `vote ${term}`;
    const [key, self] = [`${name} ${group}`, nodeOf(name)];
    const round = this.#rounds.get(key);
    if (got?.granted === true && round?.answer === answerOf(got) && voters.flat().includes(got.from))
      round.nodes.add(nodeOf(got.from));
    const asked = sent.find(({ kind }) => kind === "VOTE" || kind === "PRE_VOTE");
    if (asked !== undefined && (asked.kind === "PRE_VOTE" || answerOf(asked) !== round?.answer))
      this.#rounds.set(key, {
        answer: answerOf(asked),
        nodes: new Set(voters.flat().includes(name) ? [self] : []),
      });
    return [...(round?.nodes ?? [self])].sort();
  }
}

/** A member that has just begun has no earlier state. A reply does not name its group, so any of them may bear it out. */
export function raftFindings(run: WatchedRun<Member[]>, counts = new Map<string, number>()): string[] {
  const findings: string[] = [];
  const tally = new Tally();
  for (const step of toldSteps(run)) {
    const { input, output, node } = step;
    const arrived = input.kind === "message" ? (input.envelope.body as Message) : undefined;
    const turns = step.after.map((after, group): Turn => {
      const earlier = step.before[group];
      const before =
        earlier?.name === after.name
          ? earlier
          : { ...after, role: "follower", term: after.role === "follower" ? after.term : 0 };
      const got = arrived?.group === group && arrived.to === before.name ? arrived : undefined;
      const sent = output.messages
        .map(({ envelope }) => envelope.body as Message)
        .filter((each) => each.group === group);
      return {
        step,
        before,
        after,
        got,
        sent,
        supporters: tally.take(before.voters.length > 0 ? before : after, group, got, sent),
      };
    });
    const groupsOf = ({ event, action }: Decision) =>
      event.name.endsWith("reply") ? turns : [turns[Number(/in group (\d+)/.exec(action)?.[1] ?? 0)]!];
    for (const decision of step.decisions) {
      const { kind, action, reason, event } = decision;
      countInto(counts, kind);
      const isBorneOut = reason.includes("not formed")
        ? turns.length === 0
        : groupsOf(decision).some((turn) => isTrue(decision, turn));
      if (!isBorneOut) findings.push(`false at event ${event.id}: ${node} ${action}: ${reason}`);
    }
    for (const [group, turn] of turns.entries()) {
      const [own, where] = [
        step.decisions.filter((each) => groupsOf(each).includes(turn)),
        `event ${step.events[0]!.id}`,
      ];
      for (const due of dueDecisions(turn))
        if (!own.some(({ kind }) => due.test(kind))) findings.push(`missing at ${where}: ${due.source}`);
      const follows = followsFromChips(turn);
      if (follows !== null) countInto(counts, `chips of ${turn.got!.kind}`);
      if (follows === false) findings.push(`misleading chips at ${where}: ${turn.got!.kind}`);
      for (const shown of wrongVersionChips(turn, group))
        findings.push(`wrong version at ${where}: ${shown}`);
    }
  }
  return findings;
}
