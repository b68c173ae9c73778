/** Puts the marks of a part's story, the ends of its messages and the acts of the lab into one list of rows. */
import type { NodeId, TimeMs } from "../../../ids.ts";
import { readerOf } from "../../../kinds/readers.ts";
import type { Mark } from "../../../pictures/story/types.ts";
import { shortened } from "../../../pictures/story/labels.ts";
import { labLane, type RecordedEvent } from "../../../events/event.ts";
import { nodesLabel } from "../../../trace/faults/labels.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { gapLabels, gapsDuring } from "../../../trace/gaps.ts";
import { endName, isSketched, laneLines } from "../../../trace/imported/sketched.ts";
import { captionsOf } from "../../../pictures/part/captions.ts";
import { isWholePart } from "../part.ts";
import type { Source } from "../source.ts";
import { type PartStory, storyOfPart } from "../../../pictures/part/story.ts";
import { lineLettersMax } from "../labels.ts";
import { Acts } from "./acts.ts";
import { Steps, type Unarrived } from "./steps.ts";
import { type Diagram, type FaultRow, isOfLab, type Lane, type Row, type StubRow } from "./types.ts";

/** A row stands for about two events. */
const eventsPerRow = 4;
/** In a larger cluster, a node that has no part in the story gets no lane. */
const idleLanesUpTo = 5;
const linesMax = 12;

export function diagramOf(source: Source, rowsMax: number): Diagram {
  const partStory = storyOfPart(source, { eventsMax: rowsMax * eventsPerRow });
  const rows = rowsOf(source, partStory);
  const { lanes, idle } = lanesOf(source, partStory, rows);
  const remarks = [
    ...(source.remarks ?? []),
    ...(rows.some(({ kind }) => kind === "step") ? [] : ["No node does anything in this part."]),
    ...partStory.leftOut.filter((sentence) => sentence !== partStory.cut),
    ...(idle.length === 0 ? [] : [`Lanes without a step here are not drawn: ${nodesLabel(idle)}.`]),
    ...(partStory.story.marks.some(({ lead }) => endName(source.eventLog, lead) !== null)
      ? ["The names of sends and receives are not drawn."]
      : []),
    ...(partStory.story.marks.some(({ guess }) => guess !== undefined)
      ? ["The import has guessed the order of some steps within a lane."]
      : []),
  ];
  return beginningOf(
    {
      keepsBreaks: isSketched(source.eventLog),
      title: source.name,
      lanes,
      rows,
      remarks,
      beyond: partStory.beyond,
    },
    rowsMax,
  );
}

/** The diagram up to this many rows. A message that would end further down is under way. */
export function beginningOf(diagram: Diagram, count: number): Diagram {
  if (count >= diagram.rows.length) return diagram;
  const kept = diagram.rows.slice(0, count);
  const ended = new Set(
    kept.map((row) => (row.kind === "step" ? row.received : row.kind === "stub" ? row.message : null)),
  );
  const rows = kept.flatMap((row): Row[] => [
    row,
    ...(row.kind === "step" ? row.sent : [])
      .filter((message) => !ended.has(message))
      .map((message): StubRow => ({ kind: "stub", message, fate: "under way", reason: null })),
  ]);
  const dropped = diagram.rows.slice(count).reduce((sum, row) => sum + ("events" in row ? row.events : 1), 0);
  return { ...diagram, rows, beyond: diagram.beyond + dropped };
}

/** A row, and the event at which it stands. */
interface Placed {
  readonly row: Row;
  readonly event: RecordedEvent;
  readonly unarrived?: readonly Unarrived[];
}

/** The rows at which the gaps of a recording begin and end. A gap is reported afterwards, so they stand at no event. */
class GapEdges {
  /** In the order of time. */
  readonly #waiting: { readonly at: TimeMs; readonly row: FaultRow }[];

  constructor(eventLog: EventLog, { from, to }: PartStory) {
    // A gap that is still open begins with the last event of a recording.
    const edges = gapsDuring(eventLog, from, to + 0.001).flatMap((gap) => {
      const edge = (at: TimeMs, line: string, which: "begins" | "ends") => ({
        at,
        row: { kind: "fault", node: gap.node, lines: [line], down: [], gap: which } as const,
      });
      const end = gap.to === null ? [] : [edge(gap.to, "recorded again", "ends")];
      return [edge(gap.from, gapLabels(gap)[0]!, "begins"), ...end];
    });
    this.#waiting = edges.sort((a, b) => a.at - b.at);
  }

  /** Takes the events in their order. An event at the very beginning of a gap is the last one that was recorded. */
  rowsBefore({ at, op }: RecordedEvent): FaultRow[] {
    const later = this.#waiting.findIndex(
      (edge) => edge.at > at || (edge.at === at && edge.row.gap === "begins" && op !== "lab"),
    );
    return this.#waiting.splice(0, later === -1 ? Infinity : later).map(({ row }) => row);
  }
}

function rowsOf({ eventLog, isWanted, origin = null, part = {} }: Source, partStory: PartStory): Row[] {
  const [steps, acts] = [new Steps(eventLog, partStory), new Acts(eventLog)];
  const captions = captionsOf(origin, eventLog);
  const placed: Placed[] = [];
  const add = (event: RecordedEvent, rows: readonly Row[]) =>
    placed.push(...rows.map((row) => ({ row, event })));
  const items = interleaved(partStory.story.marks, partStory.acts);
  const gaps = new GapEdges(eventLog, partStory);
  for (const [index, item] of items.entries()) {
    const event = "lead" in item ? item.events[0]! : item;
    add(event, gaps.rowsBefore(event));
    if (index === 0) add(event, acts.faultsAt({ at: event.at, id: event.id - 0.5 }));
    const caption = captions.get(event);
    if (caption !== undefined && event.name !== "step") add(event, [{ kind: "caption", text: caption }]);
    if ("lead" in item) {
      placed.push({ row: steps.rowOf(item), event, unarrived: steps.unarrivedOf(item) });
      continue;
    }
    // One act may change all links, each with an event of its own.
    if (!isLink(item) || !isLink(items[index + 1])) add(event, acts.faultsAt(event));
    // The actions of a step, and a note, may be about keys and nodes that were not chosen.
    const isWritten =
      event.name === "step" || (event.name === "note" && !isWholePart({ ...part, membership: true }));
    if (!isWritten || caption !== undefined || isWanted(event)) add(event, acts.captionOf(event, caption));
  }
  return withJoinedFaults(withStubs(eventLog, placed)).map(withinLimits);
}

/** No row may be higher than a page: a repair may store a thousand keys in one step, and an act may change all links. */
function withinLimits(row: Row): Row {
  if (row.kind === "caption") return { ...row, text: shortened(row.text, lineLettersMax) };
  if (row.kind === "stub" || row.lines.length <= linesMax) return row;
  const [first, last] = [row.lines.slice(0, linesMax - 3), row.lines.slice(-2)];
  return { ...row, lines: [...first, `… ${row.lines.length - linesMax + 1} more lines …`, ...last] };
}

/** Changes of the network that follow each other are one row. */
function withJoinedFaults(rows: readonly Row[]): Row[] {
  const joined: Row[] = [];
  for (const row of rows) {
    const last = joined.at(-1);
    if (
      row.kind === "fault" &&
      last?.kind === "fault" &&
      row.node === null &&
      last.node === null &&
      last.lines.length + row.lines.length <= linesMax
    )
      joined[joined.length - 1] = {
        ...row,
        lines: [...last.lines, ...row.lines],
        down: [...last.down, ...row.down],
      };
    else joined.push(row);
  }
  return joined;
}

const isLink = (item: Mark | RecordedEvent | undefined): boolean =>
  item !== undefined && item.node === labLane && "name" in item && item.name === "link";

/** The marks keep their order, also where a wrong clock has put an effect before its cause. */
function interleaved(marks: readonly Mark[], acts: readonly RecordedEvent[]): (Mark | RecordedEvent)[] {
  const items: (Mark | RecordedEvent)[] = [];
  let next = 0;
  for (const mark of marks) {
    while (next < acts.length && timeOrder(acts[next]!, mark.events[0]!) < 0) items.push(acts[next++]!);
    items.push(mark);
  }
  return [...items, ...acts.slice(next)];
}

/** A message that does not arrive ends at its sender, unless the lab acts before it is lost: that may be the reason. */
function withStubs(eventLog: EventLog, placed: readonly Placed[]): Row[] {
  const behind = placed.map((): StubRow[] => []);
  for (const [index, { unarrived = [] }] of placed.entries())
    for (const { message, end, isHidden } of unarrived) {
      const act =
        end === null
          ? -1
          : placed.findLastIndex(({ row, event }) => isOfLab(row) && timeOrder(event, end) < 0);
      behind[Math.max(index, act)]!.push({
        kind: "stub",
        message,
        fate: isHidden ? "arrival not recorded" : end === null ? "under way" : "lost",
        reason: end === null || isSketched(eventLog) ? null : readerOf(eventLog).lossReason(end),
      });
    }
  return placed.flatMap(({ row }, index) => [row, ...behind[index]!]);
}

function lanesOf({ eventLog }: Source, { story }: PartStory, rows: readonly Row[]) {
  const busy = new Set(
    rows.flatMap((row) => (row.kind === "stub" ? row.message.to : "node" in row ? (row.node ?? []) : [])),
  );
  const all = [...new Set([...story.order, ...busy])];
  const keepsAll = all.length <= idleLanesUpTo || isSketched(eventLog) || busy.size === 0;
  const drawn: readonly NodeId[] = keepsAll ? all : all.filter((node) => busy.has(node));
  return {
    lanes: (drawn.length === 0 ? [labLane] : drawn).map((node): Lane => ({
      node,
      name: story.nameOf(node),
      lines: laneLines(eventLog, node),
    })),
    idle: all.filter((node) => !drawn.includes(node)),
  };
}
