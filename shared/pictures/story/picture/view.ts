/** Decides which part of a story is in sight, and how large it is drawn. */
import type { TimeMs } from "../../../ids.ts";
import { lowerBound } from "../../../trace/event-log.ts";
import { isRequest } from "../../../trace/clients/requests.ts";
import { placeOf } from "../axis.ts";
import type { Column, Story } from "../types.ts";
import { margins, plainUnitOf, readableZoom, stretchOf } from "./stretch.ts";
import { clamp } from "../../drawing/shapes.ts";

export type View =
  /** The end of the story, and as much before it as can be read. */
  | { readonly kind: "latest" }
  /** The end of a story that grows step by step, and as much before it as can be told apart. */
  | { readonly kind: "growing" }
  /** All of the story if that can be read, or else what is around one event. */
  | { readonly kind: "around"; readonly id: number; readonly at: TimeMs }
  /** The time between two moments, in the middle. Of one that is too long to be read at once, a part. */
  | { readonly kind: "span"; readonly from: TimeMs; readonly to: TimeMs }
  /** Everything between two moments, however small that makes it. */
  | { readonly kind: "overview"; readonly from: TimeMs; readonly to: TimeMs }
  /** Where somebody has moved it. A column holds it, because places change when the story is built again. */
  | { readonly kind: "held"; readonly column: Column; readonly offset: number; readonly zoom: number };

export const latest: View = { kind: "latest" };
export const growing: View = { kind: "growing" };

/** The place of the stretched axis at the left edge, and the pixels for one of its units. */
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
  cause: 0.85,
  bars: 1.1,
  steps: 1.25,
  readable: 1.75,
  usual: 2.4,
  roomy: 4.4,
  spread: 9,
  most: 12,
};

/** The largest unit at which the places from `from` to `to` fit between the margins. */
const fitting = (from: number, to: number, { width, em }: Room): number =>
  Math.max(width / 2, width - (margins.before + margins.behind) * em) / Math.max(to - from, 1e-9);

const wholeUnit = (story: Story, room: Room): number =>
  fitting(stretchOf(story).first, stretchOf(story).last, room);

/** `kept`: the place of a selected mark. It stays in sight as long as the story can be read. */
function latestSight(story: Story, room: Room, kept = Infinity): Sight {
  const [{ marks, faults, look }, { em, width }] = [story, room];
  const { at, first, last } = stretchOf(story);
  const openings = [
    ...marks.filter(({ lead, kind }) => isRequest(lead) || kind === "action").map(({ x }) => x),
    ...faults.map(({ from }) => from),
  ].map(at);
  // The picture begins with a request or a fault if it can, and not in the middle of one.
  const least = look.isStepwise ? zooms.steps : look.clientsAtNodes ? zooms.readable : readableZoom;
  const readable = [first, ...openings.sort((a, b) => a - b)].find(
    (x) => fitting(x, last, room) >= least * em,
  );
  const wanted = at(
    Math.min(
      kept,
      ...faults.filter(({ from, to }) => from > kept - 6 && kept < (to ?? Infinity)).map(({ from }) => from),
    ),
  );
  const isKept = wanted < (readable ?? last) && fitting(wanted, last, room) >= zooms.bars * em;
  const start = isKept ? wanted : look.bands === "roles" ? withCause(story, room, readable) : readable;
  if (start === undefined || (start > first && fitting(start, last, room) > zooms.roomy * em)) {
    const unit = (look.clientsAtNodes ? zooms.usual : zooms.readable) * em;
    return { unit, left: last - (width - margins.behind * em) / unit };
  }
  const unit = Math.min(
    ((room.isComplete === true ? zooms.spread : zooms.roomy) * em) / plainUnitOf(story),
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
  const whole = wholeUnit(story, room);
  return within(
    story,
    { unit: clamp(whole, zooms.bars * room.em, zooms.roomy * room.em), left: Infinity },
    room,
  );
}

function sightAround(story: Story, x: number, room: Room): Sight {
  const { em, width } = room;
  const whole = wholeUnit(story, room);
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

/** The same on the stretched axis, with the room that the story needs at its ends. */
function stretchedSpan(
  story: Story,
  span: { readonly from: TimeMs; readonly to: TimeMs },
): readonly [number, number] {
  const [{ at, first, last }, [begin, end]] = [stretchOf(story), placesOf(story, span.from, span.to)];
  return [
    begin === story.columns[0]?.x ? first : at(begin),
    end === story.columns.at(-1)?.x ? last : at(end),
  ];
}

/** Whether the view asks for a span that is too long to be read at once. Of a demonstration, all is wanted. */
export function cutsSpan(story: Story, view: View, room: Room): boolean {
  const least = readableZoom * room.em;
  if (view.kind === "latest") return story.isDemonstration === true && wholeUnit(story, room) < least;
  return view.kind === "span" && view.from < view.to && fitting(...stretchedSpan(story, view), room) < least;
}

/** A span takes this share of the width, which leaves room for the values before it. */
const spanShare = 0.68;

/** Of a span that does not fit, the part from `kept` on is shown, or else its beginning. */
function spanSight(from: number, to: number, room: Room, kept: number): Sight {
  const { em, width } = room;
  const unit = clamp((width * spanShare) / (to - from), readableZoom * em, zooms.roomy * em);
  const [before, reach] = [
    (margins.before * em) / unit,
    (width - (margins.before + margins.behind) * em) / unit,
  ];
  const start =
    to - from <= reach ? (from + to - reach) / 2 : clamp(kept <= to ? kept - before : from, from, to - reach);
  return { unit, left: start - before };
}

/** `kept`: the place in the story that should stay in sight. */
export function sightOf(story: Story, view: View, room: Room, kept = Infinity): Sight {
  const [{ em, width }, { at }] = [room, stretchOf(story)];
  if (view.kind === "held") {
    const x =
      story.columns.find(({ id }) => id === view.column.id)?.x ?? placeOf(story.columns, view.column.at);
    return { left: at(x) + view.offset, unit: view.zoom * em };
  }
  if (view.kind === "around") return sightAround(story, at(story.markOf.get(view.id)?.x ?? 0), room);
  if (view.kind === "growing") return growingSight(story, room);
  if (view.kind === "latest") return latestSight(story, room, kept);
  const [start, to] = stretchedSpan(story, view);
  if (view.kind === "span" && view.from < view.to) return spanSight(start, to, room, at(kept));
  const from = at(placesOf(story, view.from, view.to)[0]);
  const usual = latestSight(story, room, kept);
  if (from >= usual.left + em / usual.unit && !story.hasLater) return usual;
  const least = view.kind === "span" ? readableZoom : zooms.least;
  const unit = clamp(fitting(from, to, room), least * em, zooms.usual * em);
  const left = Math.max((from + to) / 2 - width / 2 / unit, to - (width - margins.behind * em) / unit);
  return within(story, { left, unit }, room);
}

/** Keeps the story in sight. */
function within(story: Story, { left, unit }: Sight, { width, em }: Room): Sight {
  const least = stretchOf(story).first - (margins.before * em) / unit;
  const most = stretchOf(story).last - (width - margins.behind * em) / unit;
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
  const wanted = sight.left + (pivot + by) / sight.unit - pivot / unit;
  const inside = within(story, { unit, left: wanted }, room).left;
  // A span in the middle may show room beyond the story's end. A move does not add to that room, and does not jump.
  const left =
    factor === 1 ? clamp(wanted, Math.min(inside, sight.left), Math.max(inside, sight.left)) : inside;
  const middle = stretchOf(story).placeAt(left + room.width / 2 / unit);
  const column = story.columns[lowerBound(story.columns, ({ x }) => x < middle)] ?? story.columns.at(-1);
  return column === undefined
    ? latest
    : { kind: "held", column, offset: left - stretchOf(story).at(column.x), zoom: unit / room.em };
}

/** The moment around which the story must be built for this view; null for its end. */
export function momentOf(view: View): TimeMs | null {
  if (view.kind === "latest" || view.kind === "growing") return null;
  return view.kind === "around" ? view.at : view.kind === "held" ? view.column.at : view.to;
}
