/** Decides which part of a story is in sight, and how large it is drawn. */
import type { TimeMs } from "../../../ids.ts";
import { lowerBound } from "../../../trace/history.ts";
import { isRequest } from "../../../trace/requests.ts";
import { placeOf } from "../axis.ts";
import type { Column, Story } from "../types.ts";

export type View =
  /** The end of the story, and as much before it as can be read. */
  | { readonly kind: "latest" }
  /** The end of a story that grows step by step, and as much before it as can be told apart. */
  | { readonly kind: "growing" }
  /** All of the story if that can be read, or else what is around one event. */
  | { readonly kind: "around"; readonly id: number; readonly at: TimeMs }
  /** Everything between two moments. */
  | { readonly kind: "span"; readonly from: TimeMs; readonly to: TimeMs }
  /** Where somebody has moved it. A column holds it, because places change when the story is built again. */
  | { readonly kind: "held"; readonly column: Column; readonly offset: number; readonly zoom: number };

export const latest: View = { kind: "latest" };
export const growing: View = { kind: "growing" };

/** The place at the left edge, and the pixels for one unit of the axis. */
export interface Sight {
  readonly left: number;
  readonly unit: number;
}

/** The width that the story has, and the font size, in pixels. */
export interface Room {
  readonly width: number;
  readonly em: number;
  /** A story that is complete is spread over the width. One that still grows leaves room for what comes. */
  readonly isComplete?: boolean;
}

/** One unit of the axis in multiples of the font size. */
const zooms = {
  least: 0.3,
  tight: 0.8,
  cause: 0.85,
  bars: 1.1,
  steps: 1.25,
  readable: 1.75,
  usual: 2.4,
  roomy: 4.4,
  spread: 9,
  most: 12,
};
/** In multiples of the font size: room for a label before the first mark, and for the values behind the last one. */
const margins = { before: 4.5, behind: 6 };

const clamp = (value: number, low: number, high: number) => Math.max(low, Math.min(high, value));

/** The largest unit at which the places from `from` to `to` fit between the margins. */
const fitting = (from: number, to: number, { width, em }: Room): number =>
  Math.max(width / 2, width - (margins.before + margins.behind) * em) / Math.max(to - from, 1e-9);

/** `kept`: the place of a selected mark. It stays in sight as long as its marks can be told apart. */
function latestSight(story: Story, room: Room, kept = Infinity): Sight {
  const [{ columns, marks, faults, look }, { em, width }] = [story, room];
  const [first, last] = [columns[0]?.x ?? 0, columns.at(-1)?.x ?? 0];
  const openings = [
    ...marks.filter(({ lead, kind }) => isRequest(lead) || kind === "action").map(({ x }) => x),
    ...faults.map(({ from }) => from),
  ];
  // The picture begins with a request or a fault if it can, and not in the middle of one.
  const least = look.isStepwise ? zooms.steps : zooms.readable;
  const readable = [first, ...openings.sort((a, b) => a - b)].find(
    (x) => fitting(x, last, room) >= least * em,
  );
  const wanted = Math.min(
    kept,
    ...faults.filter(({ from, to }) => from > kept - 6 && kept < (to ?? Infinity)).map(({ from }) => from),
  );
  const isKept = wanted < (readable ?? last) && fitting(wanted, last, room) >= zooms.tight * em;
  const start = isKept ? wanted : look.bands === "roles" ? withCause(story, room, readable) : readable;
  if (start === undefined || (start > first && fitting(start, last, room) > zooms.roomy * em)) {
    const unit = (look.isStepwise ? zooms.readable : zooms.usual) * em;
    return { unit, left: last - (width - margins.behind * em) / unit };
  }
  const unit = Math.min(
    (room.isComplete === true ? zooms.spread : zooms.roomy) * em,
    fitting(start, last, room),
  );
  return { unit, left: start - (margins.before * em) / unit };
}

/** What real servers do makes sense only with the latest fault. So that stays in sight longer, or else the new leader. */
function withCause({ faults, marks, columns }: Story, room: Room, readable: number | undefined) {
  if (faults.length === 0) return readable;
  const cause = Math.max(...faults.map(({ from }) => from));
  const leads = marks.filter(({ isLeading, x }) => isLeading === true && x > cause).map(({ x }) => x);
  const fits = (x: number) => fitting(x, columns.at(-1)?.x ?? 0, room) >= zooms.cause * room.em;
  return [cause, ...leads].find((x) => x < (readable ?? Infinity) && fits(x)) ?? readable;
}

function growingSight(story: Story, room: Room): Sight {
  const whole = fitting(story.columns[0]?.x ?? 0, story.columns.at(-1)?.x ?? 0, room);
  return within(
    story,
    { unit: clamp(whole, zooms.bars * room.em, zooms.roomy * room.em), left: Infinity },
    room,
  );
}

function sightAround(story: Story, x: number, room: Room): Sight {
  const { em, width } = room;
  const whole = fitting(story.columns[0]?.x ?? 0, story.columns.at(-1)?.x ?? 0, room);
  const least = (story.spans.length > 0 ? zooms.bars : zooms.readable) * em;
  const unit = whole >= least ? Math.min(whole, zooms.spread * em) : zooms.usual * em;
  return within(story, { unit, left: x - width / 2 / unit }, room);
}

/** The first and last place of the columns between two moments. */
function placesOf({ columns }: Story, from: TimeMs, to: TimeMs): readonly [number, number] {
  const first = columns[lowerBound(columns, ({ at }) => at < from)];
  const end = columns[lowerBound(columns, ({ at }) => at <= to) - 1];
  return first === undefined || end === undefined || first.x > end.x
    ? [placeOf(columns, to), placeOf(columns, to)]
    : [first.x, end.x];
}

export function sightOf(story: Story, view: View, room: Room, kept = Infinity): Sight {
  const { em, width } = room;
  if (view.kind === "held") {
    const x =
      story.columns.find(({ id }) => id === view.column.id)?.x ?? placeOf(story.columns, view.column.at);
    return within(story, { left: x + view.offset, unit: view.zoom * em }, room);
  }
  if (view.kind === "around") return sightAround(story, story.markOf.get(view.id)?.x ?? 0, room);
  if (view.kind === "growing") return growingSight(story, room);
  const usual = latestSight(story, room, kept);
  if (view.kind === "latest") return usual;
  const [from, to] = placesOf(story, view.from, view.to);
  if (from >= usual.left + em / usual.unit && !story.hasLater) return usual;
  const unit = clamp(fitting(from, to, room), zooms.least * em, zooms.usual * em);
  const left = Math.max((from + to) / 2 - width / 2 / unit, to - (width - margins.behind * em) / unit);
  return within(story, { left, unit }, room);
}

/** Keeps the story in sight. */
function within({ columns }: Story, { left, unit }: Sight, { width, em }: Room): Sight {
  const least = (columns[0]?.x ?? 0) - (margins.before * em) / unit;
  const most = (columns.at(-1)?.x ?? 0) - (width - margins.behind * em) / unit;
  return { unit, left: clamp(left, least, Math.max(least, most)) };
}

/** The view that keeps a sight, after it was moved by so many pixels and zoomed around the pixel `pivot`. */
export function moved(
  story: Story,
  sight: Sight,
  room: Room,
  { by = 0, factor = 1, pivot = room.width / 2 },
): View {
  const unit = clamp(sight.unit * factor, zooms.least * room.em, zooms.most * room.em);
  const { left } = within(story, { unit, left: sight.left + (pivot + by) / sight.unit - pivot / unit }, room);
  const middle = left + room.width / 2 / unit;
  const column = story.columns[lowerBound(story.columns, ({ x }) => x < middle)] ?? story.columns.at(-1);
  return column === undefined
    ? latest
    : { kind: "held", column, offset: left - column.x, zoom: unit / room.em };
}

/** The moment around which the story must be built for this view; null for its end. */
export function momentOf(view: View): TimeMs | null {
  if (view.kind === "latest" || view.kind === "growing") return null;
  return view.kind === "around" ? view.at : view.kind === "span" ? view.to : view.column.at;
}
