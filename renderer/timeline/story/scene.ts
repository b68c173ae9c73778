/** Puts together what the story level shows: the story, the lanes as the reader has arranged them, and the selection. */
import type { Annotations } from "../../../shared/contract/annotations.ts";
import type { NodeId, RequestId, TimeMs } from "../../../shared/ids.ts";
import { timeAt } from "../../../shared/pictures/story/axis.ts";
import { type Beyond, beyondOf } from "../../../shared/pictures/story/picture/beyond.ts";
import { type Picture, pictureOf } from "../../../shared/pictures/story/picture/picture.ts";
import { type Lane, laneOf } from "../../../shared/pictures/story/picture/rows.ts";
import type { Measure } from "../../../shared/pictures/drawing/shapes.ts";
import { type Focus, plotOf } from "../../../shared/pictures/story/picture/sheet.ts";
import {
  cutsSpan,
  type Room,
  type Sight,
  sightOf,
  type View,
} from "../../../shared/pictures/story/picture/view.ts";
import type { Story } from "../../../shared/pictures/story/types.ts";
import { lettersWide } from "../../../shared/text/abbreviate.ts";
import { listed } from "../../../shared/text/listed.ts";
import type { Decision } from "../../../shared/trace/decisions/decision.ts";
import { naturalOrder } from "../../../shared/trace/event-log.ts";
import { isRequest } from "../../../shared/trace/clients/requests.ts";
import type { Size } from "../../base/ui/use-size.ts";
import { arranged, groupOf } from "../lanes/lanes.ts";

export interface Scene {
  readonly story: Story;
  readonly size: Size;
  readonly room: Room;
  readonly sight: Sight;
  readonly picture: Picture;
  readonly beyond: Beyond;
  /** All lanes from top to bottom, hidden ones included. */
  readonly order: readonly NodeId[];
  readonly measure: Measure;
  /** The moment from which the time axis counts. Null when there is no axis. */
  readonly origin: TimeMs | null;
}

export interface Given {
  readonly story: Story;
  readonly view: View;
  readonly size: Size;
  /** The type shrinks as far as this, if that brings all of a span into sight. */
  readonly emMin?: number;
  /** The type shrinks as far as this, if that brings all lanes into sight. */
  readonly emMinForLanes?: number | undefined;
  readonly measure: Measure;
  readonly annotations: Pick<Annotations, "lanes" | "notes">;
  /** Ids of the selected events, and of those that are marked. */
  readonly selected: readonly number[];
  readonly marked: ReadonlySet<number>;
  /** The request of the subject. */
  readonly request?: RequestId | null;
  readonly hasCones: boolean;
  readonly isOrdered?: boolean;
  readonly guessedCones?: Focus["guessedCones"];
  readonly next?: Focus["next"];
  readonly past?: Focus["past"];
  /** That of the step by hand that is shown. */
  readonly decision?: Decision | null;
  readonly isComplete: boolean;
  /** The time cursor, if the story goes on behind it. */
  readonly cursor: TimeMs | null;
  /** The moment that is looked at, unless that is the end of the session. */
  readonly until?: TimeMs | null;
  /** See `Scene`. */
  readonly origin?: TimeMs | null;
}

/** The type grows with the room that the picture has. In a lecture it is as large as the lanes allow. */
export function typeSizeOf(
  { width, height }: Size,
  lanes: number,
  least: number,
  isLecture: boolean,
): number {
  const fitting = isLecture
    ? Math.min(height / (lanes * 3.3 + 9), width / 46)
    : Math.min(height / (Math.max(5, lanes) * 3.8 + 10), width / 70);
  return Math.max(least, Math.floor(Math.min(fitting, least * 1.7)));
}

/** An import is complete, so a small one is drawn as large as its lanes, spans and words allow. */
export function importTypeSizeOf({ width, height }: Size, story: Story, least: number): number {
  const depths = [...Map.groupBy(story.spans, ({ node }) => node).values()].map((spans) =>
    spans.reduce((most, { depth }) => Math.max(most, depth), 0),
  );
  const tall = story.nodes.length * 4.6 + depths.reduce((sum, depth) => sum + depth * 1.75, 4);
  const names = Math.max(0, ...story.nodes.map((node) => lettersWide(story.nameOf(node))));
  const wide = ((story.columns.at(-1)?.x ?? 0) - (story.columns[0]?.x ?? 0)) * 2.6 + names * 0.65 + 17;
  return Math.max(least, Math.floor(Math.min(height / tall, width / wide, width / 46)));
}

/** The height of the line under the picture, in multiples of the font size. */
export const footHeight = 1.5;

function roomOf({ size, measure, isComplete }: Given, lanes: readonly Lane[], em: number): Room {
  const { left, right } = plotOf({ ...size, em, measure, lanes });
  return { width: right - left, em, isComplete };
}

function fittingRoom(given: Given, lanes: readonly Lane[]): Room {
  const { story, view, size, emMin = size.em } = given;
  for (let { em } = size; em >= emMin; em--) {
    const room = roomOf(given, lanes, em);
    if (!cutsSpan(story, view, room)) return room;
  }
  return roomOf(given, lanes, size.em);
}

/** The axis has no place for a time before its first column, or after the moment that is looked at. */
function notesOf({ annotations, story: { columns, markOf }, until }: Given): Annotations["notes"] {
  const from = columns[0]?.at ?? until ?? -Infinity;
  const to = Math.max(until ?? Infinity, columns.at(-1)?.at ?? from);
  return annotations.notes.filter(({ at, event }) => markOf.has(event ?? 0) || (from <= at && at <= to));
}

const hasAllLanes = ({ picture, size }: Scene): boolean =>
  picture.plot.bottom <= size.height - footHeight * size.em + 1;

/** In multiples of the font size: no lane takes less, with the line of text beside it. */
const laneHeightMin = 2.6;

export function sceneOf(given: Given): Scene {
  const usual = laidOut(given);
  if (hasAllLanes(usual)) return usual;
  const { size, emMinForLanes = Infinity } = given;
  const largest = Math.floor(size.height / (usual.picture.rows.length * laneHeightMin + footHeight));
  for (let em = Math.min(usual.size.em - 1, largest); em >= emMinForLanes; em--) {
    const smaller = laidOut({ ...given, size: { ...size, em }, emMin: em });
    if (hasAllLanes(smaller)) return smaller;
  }
  return usual;
}

function laidOut(given: Given): Scene {
  const { story, view, measure, annotations, cursor, origin = null } = given;
  const order = arranged(story.order, annotations.lanes);
  const lanes = lanesOf(story, order, annotations.lanes);
  const room = fittingRoom(given, lanes);
  const size = { ...given.size, em: room.em };
  const frame = { ...size, height: size.height - footHeight * size.em, measure, lanes };
  const focus = focusOf(given);
  const asked = story.marks.find(({ lead, request }) => isRequest(lead) && request === given.request);
  const [marked = 0] = given.marked;
  const senders = story.stubs.filter(({ waiting }) => waiting !== undefined).map(({ from }) => from);
  const kept = Math.min(...(focus.selected.length > 0 ? focus.selected : senders).map(({ x }) => x));
  const sight = sightOf(
    story,
    view,
    room,
    view.kind === "span" ? (asked ?? focus.selected[0] ?? story.markOf.get(marked))?.x : kept,
  );
  const picture = pictureOf(story, { ...frame, ...sight, notes: notesOf(given), cursor }, focus);
  return { story, size, room, sight, picture, order, measure, origin, beyond: beyondOf(story, picture) };
}

function lanesOf(story: Story, order: readonly NodeId[], lanes: Annotations["lanes"]): Lane[] {
  const shown = order.filter((node) => !lanes.hidden.includes(node));
  const rows = Map.groupBy(shown, (node) =>
    groupOf(lanes, node)?.collapsed === true ? groupOf(lanes, node)! : node,
  );
  return [...rows].map(([row, nodes]) =>
    typeof row === "string" ? laneOf(story, row, story.nameOf(row)) : { name: row.name, nodes },
  );
}

function focusOf({
  story,
  selected: ids,
  marked,
  request,
  hasCones,
  isOrdered,
  guessedCones,
  next,
  past,
  decision,
}: Given): Focus {
  const selected = [...new Set(ids.flatMap((id) => story.markOf.get(id) ?? []))];
  const latest = selected.length === 1 ? selected[0] : story.marks.findLast(({ lead }) => isRequest(lead));
  const deciding = story.markOf.get(decision?.event.id ?? 0);
  return {
    selected,
    marked: new Set([
      ...(marked.size === 0
        ? []
        : story.marks.filter(({ events }) => events.some(({ id }) => marked.has(id)))),
      ...[deciding, past?.mark].filter((mark) => mark !== undefined),
    ]),
    decided: deciding && { mark: deciding, action: decision!.action },
    request: (selected.length === 1 ? null : request) ?? latest?.request ?? null,
    // A light cone would cover the picture of a broken property.
    hasCones:
      hasCones || (selected.length === 1 && !story.breaches.some(({ marks }) => marks[0] === selected[0])),
    isOrdered,
    guessedCones,
    next,
    past,
  };
}

/** The height of the lane that took a request, if one must scroll to see it. */
export function hiddenLaneOf({ story, picture, size }: Scene, request: RequestId | null): number | undefined {
  const asked = story.marks.find((mark) => isRequest(mark.lead) && mark.request === request);
  const row = asked && picture.rows.find(({ nodes }) => nodes.includes(asked.node));
  return row !== undefined && row.y + (row.reach ?? 0) > size.height - footHeight * size.em
    ? row.y
    : undefined;
}

export function idleSentence({ story, picture }: Scene): string {
  const names = picture.idle.map((node) => story.nameOf(node)).sort(naturalOrder);
  const numbers = names.flatMap((name) => /^node-(\d+)$/.exec(name)?.[1] ?? []);
  const isNumbered = names.length > 1 && numbers.length === names.length;
  return `${isNumbered ? `Nodes ${listed(numbers)}` : names.length > 3 ? `${names.length} nodes` : listed(names)} took no part`;
}

/** The moment at so many pixels from the left edge of the picture. */
export const momentAt = ({ story, picture }: Scene, px: number): TimeMs | null =>
  timeAt(story.columns, picture.placeAt(px));

export function spanOf(scene: Scene): { readonly from: TimeMs; readonly to: TimeMs } | null {
  const [from, to] = [momentAt(scene, scene.picture.plot.left), momentAt(scene, scene.picture.plot.right)];
  return from === null || to === null ? null : { from, to };
}
