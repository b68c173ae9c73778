/**
 * The added slides of a filtered export. A part may lack the writes behind a Merkle tree, or the messages of a story,
 * and the slide would then show something that never happened. So each slide is drawn from both, and compared.
 */
import type { AddedSlide } from "../../contract/added-slides.ts";
import type { SessionPart } from "../../contract/transfer.ts";
import { withInnerRows } from "../../explain/episodes/groups.ts";
import { panelsOfAdded } from "../../pictures/slides/added/deck.ts";
import { addedPictures } from "../../pictures/slides/added/pictures.ts";
import type { Canvas } from "../../pictures/slides/types.ts";
import { isSameJson } from "../../text/canonical.ts";
import { escapeLine } from "../../text/escape.ts";
import { truncated } from "../../text/phrases.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { outlineOf } from "../../trace/outline/outline.ts";
import { isSelective } from "./part.ts";

interface Renumbering {
  /** The part, as it will be read from its own file. */
  readonly eventLog: EventLog;
  /** The new id of each of its events, by the old one. */
  readonly ids: ReadonlyMap<number | undefined, number>;
}

export interface RenumberedPart extends Renumbering {
  readonly part: SessionPart;
}

const namedLettersMax = 60;
const canvas: Canvas = { width: 1365, height: 600, measure: (text, { size }) => (text.length * size) / 2 };

export interface Drawing {
  /** Equal for slides that look the same. */
  readonly picture: string;
  /** Its description and its labels. */
  readonly texts: readonly string[];
  /** The ids of the events that it draws. */
  readonly events: readonly number[];
}

export function drawingOf(eventLog: EventLog, slide: AddedSlide): Drawing {
  const panels = panelsOfAdded(eventLog, slide);
  const shapes = panels.flatMap(({ figure }) => figure.draw(canvas, null).layers.flat());
  const texts = [
    ...panels.flatMap(({ heading, figure }) => [heading ?? "", figure.description]),
    ...shapes.flatMap((shape) => (shape.kind === "text" ? shape.text : [])),
  ];
  return {
    picture: JSON.stringify([texts, shapes], (field, value: unknown) =>
      field === "target" ? undefined : value,
    ),
    texts,
    events: shapes.flatMap(({ target }) => (target?.kind === "event" ? target.id : [])),
  };
}

const rowsIn = (eventLog: EventLog) => withInnerRows(outlineOf(eventLog).rows);

/** The id of a row has that of an event in it. */
function rowInPart(id: string, original: EventLog, { eventLog, ids }: Renumbering): string | undefined {
  const row = rowsIn(original).find((each) => each.id === id);
  const first = ids.get(row?.events[0]);
  const same = rowsIn(eventLog).filter(
    ({ kind, at, events }) => kind === row?.kind && at === row.at && events[0] === first,
  );
  // A row of many begins with the same event as the first row that it holds.
  return (same.find(({ rows }) => (rows === undefined) === (row!.rows === undefined)) ?? same[0])?.id;
}

/** The slide with the ids of a part that has its events. */
export function renumberedSlide(slide: AddedSlide, original: EventLog, into: Renumbering): AddedSlide {
  const { events, marked, row } = slide;
  const roles = Object.entries(events ?? {}).filter(([, id]) => into.ids.has(id));
  return {
    ...slide,
    ...(events && { events: Object.fromEntries(roles.map(([role, id]) => [role, into.ids.get(id)!])) }),
    ...(marked && { marked: marked.flatMap((id) => into.ids.get(id) ?? []) }),
    ...(row !== undefined && { row: rowInPart(row, original, into) }),
  };
}

/** The slide with the ids of the part. Null unless the part gives the same words as `original`. */
export function slideInPart(slide: AddedSlide, original: EventLog, into: RenumberedPart): AddedSlide | null {
  const { ids, part } = into;
  const { view, details, events, marked } = slide;
  const moment = slide.at - original.first;
  if (moment < (part.from ?? -Infinity) || moment > (part.to ?? Infinity)) return null;
  // Details, or a caption without a picture, may be about just the keys and nodes that the filter is meant to leave out.
  if (isSelective(part) && (view === "none" || (details !== undefined && view !== "timeline"))) return null;
  if (!Object.hasOwn(addedPictures, view)) return null;
  if (![...Object.values(events ?? {}), ...(marked ?? [])].every((id) => ids.has(id))) return null;
  const renumbered = renumberedSlide(slide, original, into);
  const [before, after] = [drawingOf(original, slide), drawingOf(into.eventLog, renumbered)];
  return isSameJson(before.texts, after.texts) ? renumbered : null;
}

export function nameOfSlide(slides: readonly AddedSlide[], slide: AddedSlide): string {
  const caption = escapeLine(truncated(slide.caption, namedLettersMax));
  return `slide ${slides.indexOf(slide) + 1}${caption === "" ? "" : ` “${caption}”`}`;
}

/** One sentence for all, because a window shows only a few messages at a time. `dropped` are among `slides`. */
export const droppedSlidesNote = (slides: readonly AddedSlide[], dropped: readonly AddedSlide[]): string =>
  `Slides left out, because they show more than this part has: ${dropped.map((slide) => nameOfSlide(slides, slide)).join(", ")}.`;
