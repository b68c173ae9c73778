/** The logs of a shot as a table: a column for each index that matters, and in it a cell for each node that has it. */
import type { LogsOptions } from "../../scenario/schema/figures.ts";
import { isRequest } from "../../../../trace/clients/requests.ts";
import { tonesInTurn, type ValueTone } from "../../../../pictures/story/tones.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import type { Shot } from "../../../../pictures/slides/shot.ts";
import { type Actor, isOfFirstGroup } from "./cast.ts";
import { type Entries, entriesIn, entriesOf, type Entry } from "./entries.ts";
import { eventsOfRequest } from "../../../../trace/search/subjects.ts";
import type { RequestId } from "../../../../ids.ts";
import { detailOf } from "../../../../events/typed.ts";

export interface Column {
  readonly first: number;
  readonly last: number;
  /** "folded": indexes whose entries are not drawn. */
  readonly kind: "entry" | "folded";
  readonly verdict: Verdict | null;
}

/** Stands below a column: how many nodes have its entry, and whether that is committed. */
interface Verdict {
  /** The entry that is meant, where the column shows more than one. */
  readonly subject: { readonly text: string; readonly tone: ValueTone | "danger" } | null;
  readonly count: string | null;
  /** Like "committed", or "was on 3 of 5" for an entry that is gone. */
  readonly state: string;
}

export interface Cell {
  /** The node had an entry here, and now has none: a leader has "removed" it, or it was "lost" in a crash. */
  readonly kind: Column["kind"] | "snapshot" | "lost" | "removed";
  /** The places of its first and last column. Only a snapshot covers several. */
  readonly from: number;
  readonly to: number;
  readonly text: string;
  /** Null when the table shows no terms. */
  readonly term: number | null;
  readonly tone: ValueTone;
  readonly isCommitted: boolean;
  readonly event: number;
  /** The entry that the node had here before this one. */
  readonly replaced?: Cell;
}

export interface LogTable {
  readonly columns: readonly Column[];
  /** In the order of the cast. */
  readonly rows: readonly (readonly Cell[])[];
}

type LogShot = Pick<Shot, "eventLog" | "whole" | "other" | "start">;
type Span = Omit<Column, "verdict">;

/** More columns than these leave no room for their values. */
const writesMax = 4;

export function logTableOf(options: LogsOptions, shot: LogShot, cast: readonly Actor[]): LogTable {
  const entries = entriesIn(shot.eventLog);
  const all = shot.whole.size > shot.eventLog.size ? entriesIn(shot.whole).all : entries.all;
  const chosen = options.indexes ?? writesOf(options, shot, shot.whole, all).map(({ index }) => index);
  // Where two runs are compared, the logs are drawn to their ends: a later entry may be the one that commits the others.
  const later = shot.other === undefined ? [] : all.filter(({ index }) => index > Math.max(...chosen));
  const indexes = [...chosen, ...[...new Set(later.map(({ index }) => index))].slice(-writesMax)];
  const spans = spansOf(indexes, cast);
  const shown = all.filter(({ index }) => indexes.includes(index));
  const isNew = ({ event }: Entry) => timeOrder(shot.start, shot.eventLog.event(event) ?? shot.start) <= 0;
  const toneOf =
    shot.other === undefined
      ? tonesInTurn(shown.filter(isNew).map(({ id }) => id))
      : commonTones(options, shot, shot.other);
  const held = cast.map(({ member }) => spans.map((span) => entryAt(span, entriesOf(member))));
  const lost = cast.map(({ node }) => spans.map((span) => entryAt(span, entries.lost.get(node))));
  const hasTerms =
    options.terms ??
    (shot.other !== undefined ||
      shown.some((a) => shown.some((b) => a.index === b.index && a.term !== b.term)));
  const cellOf = (kind: Cell["kind"], entry: Entry, place: number): Cell => ({
    kind,
    from: place,
    to: place,
    text: shortened(entry),
    term: hasTerms ? entry.term : null,
    tone: toneOf(entry.id),
    isCommitted: entries.committed.has(entry.id),
    event: entry.event,
  });
  const cellAt = (row: number, place: number): Cell | undefined => {
    const [now, before] = [held[row]![place], lost[row]![place]];
    if (
      now === undefined &&
      before !== undefined &&
      shot.eventLog.event(before.event)?.name === "raft-append"
    )
      return cellOf("removed", before, place);
    const replaced = before && cellOf("lost", before, place);
    return now === undefined ? replaced : { ...cellOf("entry", now, place), ...(replaced && { replaced }) };
  };
  return {
    columns: spans.map((span, place) => {
      const [own, gone] = [held, lost].map((rows) => rows.flatMap((row) => row[place] ?? []));
      const isPartlyCompacted = cast.some(({ member }) => member.base >= span.first);
      const missed = gone!.filter(({ text }) => shot.other === undefined || text !== "no-op");
      const verdict =
        lossOf(missed, own!, entries, cast.length) ?? verdictOf(own!, entries, cast.length, toneOf);
      return { ...span, verdict: isPartlyCompacted ? null : verdict };
    }),
    rows: cast.map((actor, row) => [
      ...blocksOf(spans, actor, shot),
      ...spans.flatMap((_, place) => cellAt(row, place) ?? []),
    ]),
  };
}

const shortened = ({ text }: Entry): string => text.replace(/^put /, "");

/** Where two runs are compared, a write has one colour in both, at whatever index. Other entries are grey. */
function commonTones(options: LogsOptions, shot: LogShot, other: EventLog): (id: string) => ValueTone {
  const writes = [shot.eventLog, other]
    .flatMap((run) =>
      writesOf(options, shot, run, entriesIn(run).all).map((entry) => ({
        ...entry,
        at: run.event(entry.event)!.at,
      })),
    )
    .filter(({ at }) => at >= shot.start.at)
    .sort((a, b) => a.index - b.index || a.at - b.at);
  const toneOf = tonesInTurn([...new Set(writes.map(({ text }) => text))]);
  return (id) => toneOf(writes.find((entry) => entry.id === id)?.text ?? "");
}

/** The key of a put or delete. The entry's text shortens it, so it is taken from the client's request. */
function keyOf(run: EventLog, { event, index }: Entry): string | undefined {
  const { index: first = 0, entries = [] } = detailOf(run.event(event), "raft-append");
  const request = entries[index - first]?.request as RequestId | undefined;
  return request && eventsOfRequest(run, request).find(isRequest)?.key;
}

function writesOf(
  { keys }: LogsOptions,
  { whole, start }: LogShot,
  run: EventLog,
  all: readonly Entry[],
): readonly Entry[] {
  const wanted = keys ?? [whole.all.find((event) => isRequest(event) && timeOrder(start, event) <= 0)?.key];
  const writes = all.filter((entry) => wanted.some((key) => key !== undefined && key === keyOf(run, entry)));
  return (writes.length > 0 ? writes : all).slice(-writesMax);
}

/** A column ends at each index that matters, before it, and wherever a snapshot ends. */
function spansOf(indexes: readonly number[], cast: readonly Actor[]): Span[] {
  const bases = cast.map(({ member }) => member.base);
  const [from, to] = [Math.min(...indexes), Math.max(...indexes)];
  const inLogs = indexes.filter((index) => index > Math.min(...bases));
  const ends = [...new Set([...inLogs.flatMap((index) => [index - 1, index]), ...bases, to])]
    .filter((end) => end >= from && end <= to)
    .sort((a, b) => a - b);
  return ends.map((last, place) => ({
    kind: inLogs.includes(last) ? "entry" : "folded",
    first: (ends[place - 1] ?? from - 1) + 1,
    last,
  }));
}

const entryAt = ({ kind, first }: Span, among: readonly Entry[] = []): Entry | undefined =>
  kind === "entry" ? among.findLast(({ index }) => index === first) : undefined;

/** The copies of each entry, those of the most widespread one first. */
const copiesOf = (entries: readonly Entry[]): Entry[][] =>
  [...Map.groupBy(entries, ({ id }) => id).values()].sort((a, b) => b.length - a.length);

/** The verdict on an entry that was never committed, and that no node has any more. */
function lossOf(
  gone: readonly Entry[],
  own: readonly Entry[],
  { committed }: Entries,
  nodes: number,
): Verdict | null {
  const [copies] = copiesOf(
    gone.filter(({ id }) => !committed.has(id) && !own.some((entry) => entry.id === id)),
  );
  if (copies === undefined) return null;
  const subject = { text: shortened(copies[0]!), tone: "danger" } as const;
  return { subject, count: null, state: `was on ${copies.length} of ${nodes}` };
}

/** Where the nodes disagree, it is about the committed entry, or else about the most widespread one. */
function verdictOf(
  own: readonly Entry[],
  { committed, indirect }: Entries,
  nodes: number,
  toneOf: (id: string) => ValueTone,
): Verdict | null {
  const rivals = copiesOf(own);
  const sure = rivals.filter(([entry]) => committed.has(entry!.id));
  if (sure.length > 1) {
    const state = `${sure.length === 2 && rivals.length === 2 ? "both" : sure.length} committed`;
    return { subject: null, count: null, state };
  }
  const copies = sure[0] ?? rivals[0];
  if (copies === undefined) return null;
  const namesakes = rivals.filter(([entry]) => shortened(entry!) === shortened(copies[0]!));
  const text = namesakes.length > 1 ? `term ${copies[0]!.term}` : shortened(copies[0]!);
  return {
    subject: rivals.length > 1 ? { text, tone: toneOf(copies[0]!.id) } : null,
    // Copies never commit an entry of an earlier term, so their number would mislead.
    count: copies.length === nodes || indirect.has(copies[0]!.id) ? null : `on ${copies.length} of ${nodes}`,
    state: sure.length > 0 ? "committed" : "not committed",
  };
}

/** The node's snapshot, and the entries that it has in folded columns. */
function blocksOf(spans: readonly Span[], { node, member }: Actor, { eventLog }: LogShot): Cell[] {
  const plain = { term: null, tone: "value-old" } as const;
  const covered = spans.findLastIndex(({ last }) => last <= member.base);
  const opened = eventLog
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

export function describeCell({ kind, text, term, isCommitted, replaced }: Cell): string {
  const entry = term === null ? text : `${text} of term ${term}`;
  if (kind === "lost" || kind === "removed") return `${entry} (${kind})`;
  if (kind !== "entry") return text;
  const before = replaced === undefined ? "" : `${describeCell(replaced)}, `;
  return `${before}${entry} (${isCommitted ? "committed" : "not committed"})`;
}
