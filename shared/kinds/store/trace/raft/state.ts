/**
 * The Raft part of a session's state: each node's role, term, vote, timer and log in each group.
 *
 * It is plain data that is replaced and never changed, so keyframes carry it as it is. A log is kept as runs of terms,
 * with the texts of only its newest entries, so the state stays small however long the log gets.
 */
import type { NodeId, TimeMs } from "../../../../ids.ts";
import { number } from "../../../../events/detail.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { type DetailOf, detailOf, type FieldName, fieldOf, typed } from "../../../../events/typed.ts";
import { isTurnOfTime } from "../../../../trace/hand.ts";
import { holderOf, listingOf } from "../../../../trace/keys/holdings.ts";

export type RaftRole = NonNullable<DetailOf<"raft-role">["role"]>;

/** Names of members, like `node-1/k3x9a2`. `outgoing` is empty except during a change of voters. */
export type RaftConfiguration = Readonly<Record<"voters" | "outgoing" | "learners", readonly string[]>>;

interface KnownEntry {
  readonly index: number;
  readonly text: string;
  readonly isConfiguration: boolean;
  /** The event that appended it, and its time. */
  readonly event: number;
  readonly at: TimeMs;
}

export interface RaftMember {
  readonly node: NodeId;
  readonly group: number;
  readonly name: string;
  readonly charter: string;
  readonly role: RaftRole;
  readonly term: number;
  readonly vote: NodeId | null;
  readonly leader: NodeId | null;
  /** The election timer has this length, and fires at `dueAt`. */
  readonly timeout: number;
  readonly dueAt: TimeMs;
  /** For a candidate or pre-candidate: the nodes that have said yes, itself included. */
  readonly granted: readonly NodeId[];
  /** For a leader: how far each node has acknowledged its log. */
  readonly matches: readonly (readonly [node: NodeId, index: number])[];
  /** Entries up to here are compacted. */
  readonly base: number;
  readonly commit: number;
  readonly last: number;
  /** The first index and the term of each run of entries. */
  readonly terms: readonly (readonly [index: number, term: number])[];
  readonly newest: readonly KnownEntry[];
  readonly configuration: RaftConfiguration;
  readonly violation: string | null;
}

export interface RaftState {
  /** The first keys of the groups after group 0. */
  readonly splits: readonly string[];
  readonly members: readonly RaftMember[];
  /** Present when the members have no election timer. */
  readonly isManual?: true;
  /** While the timers stand in delivery by hand: since when. Each `dueAt` then counts from this time. */
  readonly stoppedAt?: TimeMs;
  /** While time passes by hand: the places of the members whose timers were set meanwhile. */
  readonly restarted?: readonly number[];
}

export const noRaft: RaftState = { splits: [], members: [] };

const newestMax = 48;
const fromLeader = new Set(["APPEND", "HEARTBEAT", "COMMIT", "SNAPSHOT"]);

export const nodeOf = (member: string): NodeId => member.split("/")[0] as NodeId;
export const nodeIn = (member: string | null | undefined): NodeId | null =>
  typeof member === "string" ? nodeOf(member) : null;
/** A number in the detail of an event; 0 when it is missing. */
export const numberIn = (event: RecordedEvent, field: FieldName): number =>
  number(fieldOf(event, field)) ?? 0;
/** After a recovery, an index has 16 digits. The last ones tell it from its neighbours. */
export const formatIndex = (index: number): string =>
  index < 1e9 ? String(index) : `…${String(index).slice(-6)}`;
export const describeEntries = (first: number, last: number): string =>
  first === last ? `entry ${formatIndex(first)}` : `entries ${formatIndex(first)} to ${formatIndex(last)}`;
/** The index and the term of an entry, for a chip: "(#5, term 3)". */
export const entryNumbers = (index: number, term: number): string => `(#${formatIndex(index)}, term ${term})`;
/** An index in the detail of an event, for a sentence. */
export const indexIn = (event: RecordedEvent, field: FieldName = "index"): string =>
  formatIndex(numberIn(event, field));
export const roleIn = (event: RecordedEvent): RaftRole => detailOf(event, "raft-role").role ?? "follower";

export function foldRaft(state: RaftState, event: RecordedEvent): RaftState {
  const { node, name, op, type } = event;
  const { members, stoppedAt: now = event.at } = state;
  if (isTurnOfTime(event)) return afterTurn(state, event);
  if (op === "lab" && listingOf(event)?.logs === "none")
    return { ...state, members: members.filter((member) => member.node !== holderOf(event)) };
  if (name === "raft-charter") return { ...state, splits: detailOf(event, name).splits ?? [] };
  const group = type === "send" || type === "lost" ? undefined : fieldOf(event, "group");
  if (group === undefined) return state;
  const place = members.findIndex((member) => member.node === node && member.group === group);
  const before = members[place];
  if (before === undefined)
    return name === "raft-log" ? { ...state, members: [...members, withLog(before, event)] } : state;
  const change = type === "receive" ? received(before, event, now) : changed(before, event, now);
  if (change === null) return state;
  const restarted = change.dueAt !== undefined &&
    state.restarted && [...new Set([...state.restarted, place])];
  return {
    ...state,
    ...(restarted && { restarted }),
    ...(detailOf(event, "raft-role").timeout === 0 && { isManual: true }),
    members: members.with(place, { ...before, ...change }),
  };
}

/** A timer that was set while time passed counts as set at the end of that time, because its moment is not recorded. */
function afterTurn(state: RaftState, turn: RecordedEvent): RaftState {
  const { members, stoppedAt = turn.at, restarted = [], ...lasting } = state;
  const shifted = (ms: (place: number) => number) =>
    members.map((member, place) => ({ ...member, dueAt: member.dueAt + ms(place) }));
  if (turn.name === "hand-pass") return { ...state, restarted: [] };
  if (fieldOf(turn, "on") === false) return { ...lasting, members: shifted(() => turn.at - stoppedAt) };
  return {
    ...lasting,
    stoppedAt,
    members: shifted((place) => (restarted.includes(place) ? 0 : -numberIn(turn, "ms"))),
  };
}

function changed(member: RaftMember, event: RecordedEvent, now: TimeMs): Partial<RaftMember> | null {
  const { name, detail } = typed(event);
  switch (name) {
    case "raft-log":
      return withLog(member, event);
    case "raft-role": {
      const { role = "follower", term = 0 } = detail;
      // A change of pace reports the role again. A pre-candidate begins a new round in the same term.
      const goesOn = role === member.role && term === member.term && role !== "pre-candidate";
      return {
        role,
        term,
        vote: nodeIn(detail.vote),
        leader: nodeIn(detail.leader),
        timeout: detail.timeout ?? 0,
        dueAt: now + (detail.due ?? 0),
        ...(!goesOn && { granted: [member.node], matches: [] }),
        ...(detail.matches !== undefined && { matches: detail.matches as RaftMember["matches"] }),
      };
    }
    case "raft-append":
      return appended(member, event);
    case "raft-commit":
      return { commit: detail.index ?? 0 };
    case "raft-violation":
      return { violation: detail.why ?? "An invariant is broken." };
    default:
      return null;
  }
}

function received(member: RaftMember, event: RecordedEvent, now: TimeMs): Partial<RaftMember> | null {
  const { name, peer } = event;
  const { role, granted, matches } = member;
  if (peer === undefined || (numberIn(event, "term") !== member.term && name !== "PRE_VOTE_REPLY"))
    return null;
  if (fromLeader.has(name)) return { dueAt: now + member.timeout };
  if (name === "APPEND_ACK" && role === "leader") {
    const match = Math.max(matchOf(member, peer), numberIn(event, "match"));
    return { matches: [...matches.filter(([node]) => node !== peer), [peer, match]] };
  }
  const isAwaited = name === (role === "pre-candidate" ? "PRE_VOTE_REPLY" : "VOTE_REPLY");
  return isAwaited && fieldOf(event, "granted") === true
    ? { granted: [...new Set([...granted, peer])] }
    : null;
}

function configurationIn({
  voters = [],
  outgoing = [],
  learners = [],
}: Partial<RaftConfiguration> = {}): RaftConfiguration {
  return { voters, outgoing, learners };
}

const atStart = {
  role: "follower",
  term: 0,
  vote: null,
  leader: null,
  timeout: 0,
  dueAt: 0,
  granted: [],
  matches: [],
  violation: null,
} as const;

function withLog(before: RaftMember | undefined, event: RecordedEvent): RaftMember {
  const [{ node }, detail] = [event, detailOf(event, "raft-log")];
  const log = { base: detail.base ?? 0, last: detail.last ?? 0, terms: detail.terms ?? [] };
  return {
    ...(before === undefined || detail.reason === "start" || detail.reason === "present" ? atStart : before),
    ...log,
    node,
    group: detail.group ?? 0,
    name: detail.member ?? node,
    charter: detail.charter ?? "",
    commit: detail.commit ?? 0,
    newest: before?.newest.filter(({ index }) => termAt(log, index) === termAt(before, index)) ?? [],
    configuration: configurationIn(detail.members),
  };
}

function appended(member: RaftMember, event: RecordedEvent): Partial<RaftMember> {
  const { id, at } = event;
  const { index: first = 0, entries = [], members } = detailOf(event, "raft-append");
  const terms = member.terms.filter(([index]) => index < first);
  const newest = member.newest.filter(({ index }) => index < first);
  for (const [offset, entry] of entries.entries()) {
    const [index, term] = [first + offset, entry.term ?? 0];
    if (terms.at(-1)?.[1] !== term) terms.push([index, term]);
    newest.push({
      index,
      text: entry.text ?? "",
      isConfiguration: entry.members !== undefined,
      event: id,
      at,
    });
  }
  return {
    terms,
    newest: newest.slice(-newestMax),
    last: first + entries.length - 1,
    ...(members !== undefined && { configuration: configurationIn(members) }),
  };
}

/** Null for an entry that is compacted, or that the log does not have. */
export function termAt(
  { base, last, terms }: Pick<RaftMember, "base" | "last" | "terms">,
  index: number,
): number | null {
  return index <= base || index > last ? null : (terms.findLast(([first]) => first <= index)?.[1] ?? null);
}

export const matchOf = (leader: RaftMember, node: NodeId): number =>
  leader.matches.find(([other]) => other === node)?.[1] ?? 0;
