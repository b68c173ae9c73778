/** The sentences about entries: how they reach a log, and when they are committed. */
import { comparedInOrder } from "../../../../../trace/decisions/compared.ts";
import type { Compared } from "../../../../../trace/decisions/decision.ts";
import { naturalOrder } from "../../../../../trace/event-log.ts";
import type { Matches } from "../../../raft/decisions.ts";
import type { Decided } from "../../raft-decided.ts";
import { formatIndex, nodeOf } from "../state.ts";
import { describeSpan, itOrThem, nodesHave, type Wording } from "./wording.ts";

interface Held {
  /** Null when the log has no such entry. */
  readonly term: number | null;
  readonly value?: string;
}

/** Logs are compared by the terms of their entries at one index. Where those differ, the leader's counts. */
function comparedEntry(index: number, own: Held, leader: Held): Compared {
  const row = (role: string, { term, value }: Held, isDecisive: boolean) => ({
    role,
    ...(value !== undefined && { value }),
    cells: [{ text: String(term ?? "–"), isDecisive }],
  });
  return {
    title: `entry ${formatIndex(index)} in each log`,
    columns: [{ name: "term" }],
    rows: [row("own", own, false), row("leader", leader, own.term !== leader.term)],
  };
}

export function refusedWording({ entries, previousTerm, ownTerm }: Decided<"entries-refused">): Wording {
  const previous = formatIndex(entries.first - 1);
  return {
    kind: "entries-refused",
    action: `refuses ${describeSpan(entries)}`,
    reason:
      ownTerm === null
        ? `its log lacks entry ${previous}`
        : `its entry ${previous} is from term ${ownTerm}, and the leader's from term ${previousTerm}`,
    compared: comparedEntry(entries.first - 1, { term: ownTerm }, { term: previousTerm }),
  };
}

export const knownWording = ({ entries }: Decided<"entries-known">): Wording => ({
  kind: "entries-known",
  action: `only acknowledges ${describeSpan(entries)}`,
  reason: `it has ${itOrThem(entries)} already`,
});

export function acceptedWording({ entries, previousTerm: term }: Decided<"entries-accepted">): Wording {
  const [previous, action] = [entries.first - 1, `accepts ${describeSpan(entries)}`];
  if (previous === 0) return { kind: "entries-accepted", action, reason: "the leader's log begins there" };
  return {
    kind: "entries-accepted",
    action,
    reason: `its log matches the leader's up to entry ${formatIndex(previous)}`,
    compared: comparedEntry(previous, { term }, { term }),
  };
}

export function overwrittenWording({ entries, replaced }: Decided<"entries-overwritten">): Wording {
  const index = formatIndex(entries.first);
  return {
    kind: "entries-overwritten",
    isMain: true,
    action: `overwrites ${describeSpan(replaced)}`,
    reason: `its entry ${index} is from term ${replaced.term}, and the leader's from term ${entries.term}`,
    compared: comparedEntry(entries.first, replaced, entries),
  };
}

export const snapshotWording = ({ index }: Decided<"snapshot-installed">): Wording => ({
  kind: "snapshot-installed",
  action: "installs a snapshot",
  reason: `the leader's snapshot reaches entry ${formatIndex(index)}, which its own log lacks`,
});

export function resentWording({ to, entries, refused }: Decided<"entries-resent">): Wording {
  const follower = nodeOf(to);
  if (refused !== undefined)
    return {
      kind: "entries-sent-from-earlier",
      action: `goes back to entry ${formatIndex(entries.first)} for ${follower}`,
      reason: `${follower} has refused entry ${formatIndex(refused)}`,
    };
  return {
    kind: "entries-resent",
    action: `sends ${describeSpan(entries)} to ${follower} again`,
    reason: `${follower} has responded to a later heartbeat, but no acknowledgement has come`,
  };
}

export const holdersOf = (matches: Matches, index: number): string[] =>
  matches.flatMap(([member, match]) => (match >= index ? member : []));

function comparedMatches(matches: Matches, index: number): Compared {
  const inOrder = matches.toSorted(([a], [b]) => naturalOrder(nodeOf(a), nodeOf(b)));
  return {
    title: "acknowledged log, by node",
    columns: inOrder.map(([member]) => ({ node: nodeOf(member) })),
    rows: [
      {
        role: "up to",
        cells: inOrder.map(([, match]) => ({ text: formatIndex(match), isDecisive: match >= index })),
      },
    ],
  };
}

/** `term` is the leader's, if its step tells it. */
export function committedWording(
  { entries, matches, hasCommands }: Decided<"committed">,
  term?: number,
): Wording {
  const holders = nodesHave(holdersOf(matches, entries.last));
  const [first, last] = [entries.first, entries.last].map(formatIndex);
  return {
    kind: "committed",
    action: `commits ${describeSpan(entries)}`,
    reason:
      term !== undefined && entries.term < term
        ? `${holders} entry ${last}, which is a majority; entry ${first} is from term ${entries.term}, so it commits only through an entry of the current term ${term}`
        : `${holders} ${itOrThem(entries)}, which is a majority`,
    ...(hasCommands && { ends: "request" }),
    compared: comparedMatches(matches, entries.last),
  };
}

/** Figure 8 of the paper. */
export const withheldWording = ({ entries, term, isOnMajority }: Decided<"commit-withheld">): Wording => ({
  kind: "commit-withheld",
  action: `does not commit ${describeSpan(entries)}`,
  reason: isOnMajority
    ? `a majority has it, but it is from term ${entries.term}, not from the current term ${term}`
    : `even a majority would not be enough, because it is from term ${entries.term}, not from the current term ${term}`,
  compared: comparedInOrder(
    "terms",
    ["term"],
    [
      { role: "entry", value: entries.value, cells: [entries.term] },
      { role: "leader", cells: [term] },
    ],
  ),
});

export const followedWording = ({ entries }: Decided<"commit-followed">): Wording => ({
  kind: "commit-followed",
  action: `commits ${describeSpan(entries)}`,
  reason: `the leader has committed ${itOrThem(entries)}`,
});
