/**
 * The Raft part of a session's state: each node's role, term, vote, timer and log in each group.
 *
 * It is plain data that is replaced and never changed, so keyframes carry it as it is. A log is kept as runs of terms,
 * with the texts of only its newest entries, so the state stays small however long the log gets.
 */
import type { NodeId, TimeMs } from "../../../../ids.ts";
import { isRecord, number, text, texts } from "../../../../trace/detail.ts";
import type { Detail, Json, RecordedEvent } from "../../../../trace/event.ts";

const roles = ["follower", "pre-candidate", "candidate", "leader"] as const;
export type RaftRole = (typeof roles)[number];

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
}

export const noRaft: RaftState = { splits: [], members: [] };

const newestMax = 48;
const fromLeader = new Set(["APPEND", "HEARTBEAT", "COMMIT", "SNAPSHOT"]);

export const nodeOf = (member: string): NodeId => member.split("/")[0] as NodeId;
export const nodeIn = (member: Json | undefined): NodeId | null =>
  typeof member === "string" ? nodeOf(member) : null;
/** A number in the detail of an event; 0 when it is missing. */
export const numberIn = ({ detail }: RecordedEvent, field: string): number => number(detail?.[field]) ?? 0;
/** After a recovery, an index has 16 digits. The last ones tell it from its neighbours. */
export const formatIndex = (index: number): string =>
  index < 1e9 ? String(index) : `…${String(index).slice(-6)}`;
/** An index in the detail of an event, for a sentence. */
export const indexIn = (event: RecordedEvent, field = "index"): string => formatIndex(numberIn(event, field));
export const roleIn = ({ detail }: RecordedEvent): RaftRole =>
  roles.find((role) => role === detail?.["role"]) ?? "follower";
const listIn = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : []);
export const entriesIn = ({ detail }: RecordedEvent): Detail[] =>
  listIn(detail?.["entries"]).filter(isRecord);

export function foldRaft(state: RaftState, event: RecordedEvent): RaftState {
  const { node, name, op, type, detail = {} } = event;
  const { members } = state;
  if (op === "lab" && (name === "wipe" || name === "node-removed"))
    return { ...state, members: members.filter((member) => member.node !== detail["node"]) };
  if (name === "raft-charter") return { ...state, splits: texts(detail["splits"]) };
  const group = number(detail["group"]);
  if (group === null || type === "send" || type === "lost") return state;
  const place = members.findIndex((member) => member.node === node && member.group === group);
  const before = members[place];
  if (before === undefined)
    return name === "raft-log" ? { ...state, members: [...members, withLog(before, event)] } : state;
  const change = type === "receive" ? received(before, event) : changed(before, event);
  return change === null ? state : { ...state, members: members.with(place, { ...before, ...change }) };
}

function changed(member: RaftMember, event: RecordedEvent): Partial<RaftMember> | null {
  const { name, at, detail = {} } = event;
  switch (name) {
    case "raft-log":
      return withLog(member, event);
    case "raft-role": {
      const [role, term] = [roleIn(event), numberIn(event, "term")];
      // A change of pace reports the role again. A pre-candidate begins a new round in the same term.
      const goesOn = role === member.role && term === member.term && role !== "pre-candidate";
      return {
        role,
        term,
        vote: nodeIn(detail["vote"]),
        leader: nodeIn(detail["leader"]),
        timeout: numberIn(event, "timeout"),
        dueAt: at + numberIn(event, "due"),
        ...(!goesOn && { granted: [member.node], matches: [] }),
        ...(detail["matches"] !== undefined && { matches: matchesIn(detail["matches"]) }),
      };
    }
    case "raft-append":
      return appended(member, event);
    case "raft-commit":
      return { commit: numberIn(event, "index") };
    case "raft-violation":
      return { violation: text(detail["why"]) ?? "An invariant is broken." };
    default:
      return null;
  }
}

function received(member: RaftMember, event: RecordedEvent): Partial<RaftMember> | null {
  const { name, peer, at, detail } = event;
  const { role, granted, matches } = member;
  if (peer === undefined || (numberIn(event, "term") !== member.term && name !== "PRE_VOTE_REPLY"))
    return null;
  if (fromLeader.has(name)) return { dueAt: at + member.timeout };
  if (name === "APPEND_ACK" && role === "leader") {
    const match = Math.max(matchOf(member, peer), numberIn(event, "match"));
    return { matches: [...matches.filter(([node]) => node !== peer), [peer, match]] };
  }
  const isAwaited = name === (role === "pre-candidate" ? "PRE_VOTE_REPLY" : "VOTE_REPLY");
  return isAwaited && detail?.["granted"] === true ? { granted: [...new Set([...granted, peer])] } : null;
}

const matchesIn = (value: Json): RaftMember["matches"] =>
  listIn(value)
    .map(listIn)
    .map(([node, index]) => [(text(node) ?? "") as NodeId, number(index) ?? 0]);

function configurationIn(value: Json | undefined): RaftConfiguration {
  const { voters, outgoing, learners } = isRecord(value) ? value : {};
  return { voters: texts(voters), outgoing: texts(outgoing), learners: texts(learners) };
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
  const { node, detail = {} } = event;
  const log = {
    base: numberIn(event, "base"),
    last: numberIn(event, "last"),
    terms: listIn(detail["terms"])
      .map(listIn)
      .map(([index, term]) => [number(index) ?? 0, number(term) ?? 0] as const),
  };
  return {
    ...(before === undefined || detail["reason"] === "start" || detail["reason"] === "present"
      ? atStart
      : before),
    ...log,
    node,
    group: numberIn(event, "group"),
    name: text(detail["member"]) ?? node,
    charter: text(detail["charter"]) ?? "",
    commit: numberIn(event, "commit"),
    newest: before?.newest.filter(({ index }) => termAt(log, index) === termAt(before, index)) ?? [],
    configuration: configurationIn(detail["members"]),
  };
}

function appended(member: RaftMember, event: RecordedEvent): Partial<RaftMember> {
  const { id, at, detail } = event;
  const first = numberIn(event, "index");
  const entries = entriesIn(event);
  const terms = member.terms.filter(([index]) => index < first);
  const newest = member.newest.filter(({ index }) => index < first);
  for (const [offset, entry] of entries.entries()) {
    const [index, term] = [first + offset, number(entry["term"]) ?? 0];
    if (terms.at(-1)?.[1] !== term) terms.push([index, term]);
    newest.push({
      index,
      text: text(entry["text"]) ?? "",
      isConfiguration: "members" in entry,
      event: id,
      at,
    });
  }
  return {
    terms,
    newest: newest.slice(-newestMax),
    last: first + entries.length - 1,
    ...(detail?.["members"] !== undefined && { configuration: configurationIn(detail["members"]) }),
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
