/** The logs of a shot as a table: a column for each index that matters, and in it a cell for each node that has it. */
import type { LogsOptions } from "../../scenario/schema/figures.ts";
import { isRequest } from "../../../../trace/requests.ts";
import { tonesInTurn, type ValueTone } from "../../../../pictures/story/tones.ts";
import { timeOrder } from "../../../../trace/history.ts";
import type { Shot } from "../../../../pictures/slides/shot.ts";
import { type Actor, isOfFirstGroup } from "./cast.ts";
import { type Entries, entriesIn, entriesOf, type Entry } from "./entries.ts";

export interface Column {
  readonly first: number;
  readonly last: number;
  /** "lost": entries that nodes had at this index before. "folded": indexes whose entries are not drawn. */
  readonly kind: "entry" | "lost" | "folded";
  /** Stands below it: how many nodes have its entry, and whether that is committed. */
  readonly verdict: readonly string[];
}

export interface Cell {
  readonly kind: Column["kind"] | "snapshot";
  /** The places of its first and last column. Only a snapshot covers several. */
  readonly from: number;
  readonly to: number;
  readonly text: string;
  /** Null when the table shows no terms. */
  readonly term: number | null;
  readonly tone: ValueTone;
  readonly isCommitted: boolean;
  readonly event: number;
}

export interface LogTable {
  readonly columns: readonly Column[];
  /** In the order of the cast. */
  readonly rows: readonly (readonly Cell[])[];
}

type Span = Omit<Column, "verdict">;

/** More columns than these leave no room for their values. */
const writesMax = 4;

export function logTableOf(options: LogsOptions, shot: Shot, cast: readonly Actor[]): LogTable {
  const entries = entriesIn(shot.history);
  const all = shot.whole.size > shot.history.size ? entriesIn(shot.whole).all : entries.all;
  const indexes = options.indexes ?? writesOf(options, shot, all).map(({ index }) => index);
  const spans = spansOf(indexes, entries, cast);
  const shown = all.filter(({ index }) => indexes.includes(index));
  const isNew = ({ event }: Entry) => timeOrder(shot.start, shot.history.event(event) ?? shot.start) <= 0;
  const toneOf = tonesInTurn(shown.filter(isNew).map(({ id }) => id));
  const found = cast.map((actor) => spans.map((span) => entryAt(span, actor, entries)));
  const hasTerms =
    options.terms ?? shown.some((a) => shown.some((b) => a.index === b.index && a.term !== b.term));
  const cellOf = (entry: Entry, place: number): Cell => ({
    kind: spans[place]!.kind,
    from: place,
    to: place,
    text: shortened(entry),
    term: hasTerms ? entry.term : null,
    tone: toneOf(entry.id),
    isCommitted: entries.committed.has(entry.id),
    event: entry.event,
  });
  return {
    columns: spans.map((span, place) => {
      const own = found.flatMap((row) => row[place] ?? []);
      const isPartlyCompacted = cast.some(({ member }) => member.base >= span.first);
      return { ...span, verdict: isPartlyCompacted ? [] : verdictOf(span, own, entries, cast.length) };
    }),
    rows: cast.map((actor, row) => [
      ...blocksOf(spans, actor, shot),
      ...found[row]!.flatMap((entry, place) => (entry === undefined ? [] : [cellOf(entry, place)])),
    ]),
  };
}

const shortened = ({ text }: Entry): string => text.replace(/^put /, "");

function writesOf({ keys }: LogsOptions, { whole, start }: Shot, all: readonly Entry[]): readonly Entry[] {
  const wanted = keys ?? [whole.all.find((event) => isRequest(event) && timeOrder(start, event) <= 0)?.key];
  const writes = all.filter(({ text }) =>
    wanted.some((key) => text.startsWith(`put ${key} = `) || text === `delete ${key}`),
  );
  return (writes.length > 0 ? writes : all).slice(-writesMax);
}

/** A column ends at each index that matters, before it, and wherever a snapshot ends. */
function spansOf(indexes: readonly number[], { lost }: Entries, cast: readonly Actor[]): Span[] {
  const bases = cast.map(({ member }) => member.base);
  const [from, to] = [Math.min(...indexes), Math.max(...indexes)];
  const inLogs = indexes.filter((index) => index > Math.min(...bases));
  const ends = [...new Set([...inLogs.flatMap((index) => [index - 1, index]), ...bases, to])]
    .filter((end) => end >= from && end <= to)
    .sort((a, b) => a - b);
  return ends.flatMap((last, place): Span[] => {
    const first = (ends[place - 1] ?? from - 1) + 1;
    if (!inLogs.includes(last)) return [{ kind: "folded", first, last }];
    const isLost = [...lost.values()].flat().some(({ index }) => index === last);
    return (isLost ? (["lost", "entry"] as const) : (["entry"] as const)).map((kind) => ({
      kind,
      first,
      last,
    }));
  });
}

function entryAt({ kind, first }: Span, { node, member }: Actor, { lost }: Entries): Entry | undefined {
  const among = kind === "entry" ? entriesOf(member) : kind === "lost" ? lost.get(node) : [];
  return among?.findLast(({ index }) => index === first);
}

function verdictOf({ kind }: Span, own: readonly Entry[], { committed }: Entries, nodes: number): string[] {
  const ids = [...new Set(own.map(({ id }) => id))];
  const sure = ids.filter((id) => committed.has(id));
  if (ids.length === 0 || (kind === "lost" && sure.length > 0)) return [];
  if (sure.length > 1)
    return [`${sure.length === ids.length && ids.length === 2 ? "both" : sure.length} committed`];
  if (ids.length > 1) {
    const winner = own.find(({ id }) => id === sure[0]);
    return winner === undefined ? ["not committed"] : [`${shortened(winner)} is`, "committed"];
  }
  if (kind === "lost") return [`was on ${own.length} of ${nodes},`, "not committed"];
  const verdict = sure.length > 0 ? "committed" : "not committed";
  return own.length === nodes ? [verdict] : [`on ${own.length} of ${nodes},`, verdict];
}

/** The node's snapshot, and the entries that it has in folded columns. */
function blocksOf(spans: readonly Span[], { node, member }: Actor, { history }: Shot): Cell[] {
  const plain = { term: null, tone: "value-old" } as const;
  const covered = spans.findLastIndex(({ last }) => last <= member.base);
  const opened = history
    .lane(node)
    .findLast((event) => event.name === "raft-log" && isOfFirstGroup(event))!.id;
  const folded = spans.flatMap(({ kind, first, last }, place): Cell[] => {
    const end = Math.min(last, member.last);
    if (kind !== "folded" || place <= covered || end < first) return [];
    const text = end === first ? "1 entry" : `${end - first + 1} entries`;
    const event = member.newest.find(({ index }) => index === end)?.event ?? opened;
    return [{ ...plain, kind, from: place, to: place, text, isCommitted: true, event }];
  });
  const snapshot = { ...plain, from: 0, to: covered, text: "snapshot", isCommitted: true, event: opened };
  return covered < 0 ? folded : [{ ...snapshot, kind: "snapshot" }, ...folded];
}

export function describeCell({ kind, text, term, isCommitted }: Cell): string {
  const entry = term === null ? text : `${text} of term ${term}`;
  if (kind === "lost") return `${entry} (lost)`;
  return kind === "entry" ? `${entry} (${isCommitted ? "committed" : "not committed"})` : text;
}
