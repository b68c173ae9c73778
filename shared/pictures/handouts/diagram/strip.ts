/**
 * Strips: a story that is wider than the page is broken like the lines of a text. A strip has a run of the story's
 * columns, and each strip goes on where the one above it ends.
 */
import type { TimeMs } from "../../../ids.ts";
import { isRequest } from "../../../trace/clients/requests.ts";
import type { Arrow, Column, Mark, Story, Interval } from "../../story/types.ts";

export interface Strip {
  /** The index of its first column in the whole story, and of the one behind its last. */
  readonly start: number;
  readonly end: number;
  readonly columns: readonly Column[];
  /** The part of the axis that it stands for, up to the middle between it and its neighbours. */
  readonly from: number;
  readonly to: number;
  /** What lies in this part. What reaches beyond it has no end there, and messages that do are listed apart. */
  readonly story: Story;
  readonly leaving: readonly Arrow[];
  readonly arriving: readonly Arrow[];
}

/** A log may have hundreds of lanes. A strip ends before its steps need more than these. */
const busyLanesMax = 24;
/** What speaks against a break, counted in messages that it cuts. `uneven` is for a strip without any length. */
const costs = { request: 1.5, withinStep: 1, uneven: 10 };

/** Faults that began before a moment come in from the left edge: the story does not know what the nodes held then. */
export function beginningAt(story: Story, from: TimeMs): Story {
  const columns = story.columns.filter(({ at }) => at >= from);
  const first = columns[0]?.x ?? Infinity;
  const faults = story.faults.map((fault) => (fault.from < first ? { ...fault, from: -Infinity } : fault));
  return { ...story, columns, faults };
}

/** The strip that begins with this column and is at most `length` units of the axis long. */
export function stripFrom(story: Story, start: number, length: number): Strip {
  const { columns } = story;
  const end = breakOf(story, start, length);
  const edgeAt = (index: number) =>
    index === 0
      ? -Infinity
      : index === columns.length
        ? Infinity
        : (columns[index - 1]!.x + columns[index]!.x) / 2;
  const [from, to] = [edgeAt(start), end === 0 ? Infinity : edgeAt(end)];
  const has = ({ x }: Mark) => from <= x && x < to;
  const cropped = <Part extends Interval>(parts: readonly Part[]): Part[] =>
    parts
      .filter((part) => part.from < to && (part.to ?? Infinity) > from)
      .map((part) => ({
        ...part,
        from: part.from < from ? -Infinity : part.from,
        to: (part.to ?? Infinity) < to ? part.to : null,
      }));
  // The lane of a node begins where it joins, so that mark stays, out of sight.
  const joins = story.marks.filter(({ kind, x }) => kind === "join" && x >= to);
  return {
    start,
    end,
    columns: columns.slice(start, end),
    from,
    to,
    story: {
      ...story,
      marks: [...story.marks.filter(has), ...joins.map((mark) => ({ ...mark, x: Infinity }))],
      arrows: story.arrows.filter((arrow) => has(arrow.from) && has(arrow.to)),
      stubs: story.stubs.filter((stub) => has(stub.from)),
      bars: cropped(story.bars),
      spans: cropped(story.spans).map((span) => ({
        ...span,
        ending: span.to === null ? null : span.ending,
        isCall: story.arrows.some((arrow) => arrow.role === "call" && arrow.from === span.marks[0]),
      })),
      bands: cropped(story.bands),
      roles: cropped(story.roles),
      faults: cropped(story.faults),
      breaches: story.breaches.filter(({ brokenBy }) => brokenBy !== null || end === columns.length),
    },
    leaving: story.arrows.filter((arrow) => has(arrow.from) && !has(arrow.to)),
    arriving: story.arrows.filter((arrow) => !has(arrow.from) && has(arrow.to)),
  };
}

/** The column before which the strip ends: one that cuts few messages and requests, and leaves strips of even length. */
function breakOf(story: Story, start: number, length: number): number {
  const { columns, marks, arrows, bars } = story;
  if (columns.length === 0) return 0;
  const first = columns[start]!.x;
  const markAt = new Map(marks.map((mark) => [mark.x, mark]));
  const busy = new Set<string>();
  const beyond = columns.findIndex(
    ({ x }, index) =>
      index >= start &&
      (x - first > length || (markAt.has(x) && busy.add(markAt.get(x)!.node).size > busyLanesMax)),
  );
  if (beyond === -1) return columns.length;
  const rest = columns.at(-1)!.x - first;
  const even = Math.min(rest / Math.ceil(rest / length), columns[beyond]!.x - first);
  const costOf = (end: number): number => {
    const [last, next] = [columns[end - 1]!.x, columns[end]!.x];
    const cuts = (from: number, to: number | null) => from < next && next <= (to ?? Infinity);
    const mark = markAt.get(next);
    return (
      arrows.filter(({ from, to }) => cuts(from.x, to.x)).length +
      costs.request * bars.filter(({ from, to }) => cuts(from, to)).length +
      (mark === undefined || isRequest(mark.lead) ? 0 : costs.withinStep) +
      (costs.uneven * Math.max(even - (last - first), (last - first - even) / 4)) / even
    );
  };
  const ends = Array.from({ length: beyond - start }, (_, index) => start + index + 1);
  return ends.map((end) => ({ end, cost: costOf(end) })).sort((a, b) => a.cost - b.cost)[0]!.end;
}
