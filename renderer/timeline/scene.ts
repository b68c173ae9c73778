/** Collects everything that one frame shows, in px, before it is painted: marks, columns, arrows and flags. */
import type { NodeId } from "../../shared/ids.ts";
import { waitsByHand } from "../../shared/trace/hand.ts";
import type { Causality } from "../../shared/trace/order/causality.ts";
import { labLane, type EventOperation, type RecordedEvent } from "../../shared/events/event.ts";
import { programOrder } from "../../shared/trace/event-log.ts";
import { detailOf } from "../../shared/events/typed.ts";
import { type Cluster, type Column, columnPx, foldChains, leadingOp, lodOf } from "./clusters.ts";
import { fanMaxMs, fanOut } from "./fan.ts";
import { type Flag, flagsOf, type Stretch } from "./flags.ts";
import { cutBetween, partitionIn, type Row } from "./lanes/layout.ts";
import type { Track } from "./lanes/tracks.ts";
import type { TimelineSelection } from "./types.ts";
import { pxAt, pxOf, spanOf } from "./navigation/view.ts";
import { isHeld } from "../../shared/trace/outside.ts";

/** The relation of a mark to the selected event; "none" when no event is selected. */
export type ConeSide = "past" | "self" | "future" | "concurrent" | "none";

export interface Dot extends Cluster {
  readonly row: Row;
  readonly track: Track;
  readonly x: number;
  readonly op: EventOperation;
  readonly standing: ConeSide;
  readonly isWarned: boolean;
  readonly isConflict: boolean;
  readonly isMatch: boolean;
  readonly isKey: boolean;
}

export interface Arrow {
  readonly kind: "arrived" | "again" | "lost" | "open";
  readonly op: EventOperation;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  readonly standing: ConeSide;
  /** The event at the arrow's end: the receive, the loss, or the send when the end of the message is not known. */
  readonly event: RecordedEvent;
  readonly isSelected: boolean;
  /** True when both ends are marked, as on a causal path. */
  readonly isMarked: boolean;
}

interface LaneColumns {
  readonly row: Row;
  readonly track: Track;
  readonly columns: readonly Column[];
}

export interface Scene {
  readonly marks: readonly Dot[];
  readonly columns: readonly LaneColumns[];
  /** Width of a column. */
  readonly columnPx: number;
  /** True when the marks are few enough to get texts. */
  readonly hasLabels: boolean;
  readonly arrows: readonly Arrow[];
  readonly flags: readonly Flag[];
  /** True when there are too many messages to draw them all. */
  readonly isDense: boolean;
  readonly cone: ReadonlyMap<NodeId, ConeBounds> | null;
}

/**
 * The light cone of the selected event in one lane, in px. Its past ends at `past`, and its future begins at `future`.
 */
interface ConeBounds {
  readonly past: number | null;
  readonly future: number | null;
  readonly lastPast: RecordedEvent | null;
  readonly firstFuture: RecordedEvent | null;
}

export interface SceneInput extends Stretch {
  readonly causality: Causality;
  readonly selection: TimelineSelection | null;
  readonly matches: ReadonlySet<number>;
  readonly isWarned: (event: RecordedEvent) => boolean;
  /** In the perspective of one node: its latest event, or null before its first. Only that event's past is drawn. */
  readonly viewpoint?: RecordedEvent | null | undefined;
  readonly foldsChains?: boolean;
  /** The factor by which the picture is thinned out (thinning.ts). */
  readonly thinning?: number;
}

/** With more events in sight than this, all lanes are drawn as columns, with the arrows of the selected event only. */
const eventsMax = 1_800;
/** With more marks in sight than this, they get no text. */
const labelsMax = 160;
/** Columns become wider when there would be more than this. */
const columnsMax = 6_000;
/** The arrows between more marked events than this are not stressed. */
const markedMax = 500;
/** Marks with more events than this are not searched for special events. */
const searchedMax = 32;

export function sceneOf(input: SceneInput): Scene {
  const { layout, matches, selection, thinning = 1, tracks, view } = input;
  const plot = layout.width - layout.gutter;
  const cone = coneOf(input);
  const marks: Dot[] = [];
  const columns: LaneColumns[] = [];
  const arrows: Arrow[] = [];
  const fanned = new Map<number, number>();
  const reach = tracks.axis === 1 ? (fanMaxMs / spanOf(view)) * plot : 0;
  const inSight = layout.rows.reduce((sum, { node }) => {
    const track = tracks.of(node);
    return track === undefined ? sum : sum + track.indexAt(view.to) - track.indexAt(view.from);
  }, 0);
  const isCrowded = inSight > eventsMax / thinning;
  const columnWidth =
    Math.max(columnPx, Math.ceil((Math.min(layout.rows.length, 32) * plot) / columnsMax)) * thinning;
  const standsOut = (event: RecordedEvent) =>
    matches.has(event.id) ||
    (selection?.kind === "event" && selection.id === event.id) ||
    input.isWarned(event);
  for (const row of layout.rows) {
    const track = tracks.of(row.node);
    if (track === undefined) continue;
    const lod = lodOf(track, view, plot, input.radius * 1.9, columnWidth, isCrowded);
    if (lod.columns.length > 0) {
      columns.push({
        row,
        track,
        columns: lod.columns.map((column) => ({ ...column, x: column.x + layout.gutter })),
      });
    }
    const pxOfEvent = (event: RecordedEvent) => pxOf(view, plot, tracks.xOf(event));
    const clusters = input.foldsChains === true ? foldChains(lod.clusters, track, standsOut) : lod.clusters;
    for (const cluster of fanOut(clusters, track, { ...input, reach }, pxOfEvent)) {
      if (cluster.isFanned) fanned.set(track.events[cluster.start]!.id, cluster.x1);
      marks.push(markOf(input, row, track, cluster, cone));
    }
  }
  const isDense = isCrowded || columns.length > 1;
  const context = { ...input, plot, cone, fanned, arrows };
  if (!isDense) gatherArrows(context);
  else if (matches.size <= markedMax) gatherMarked(context);
  gatherSelected(context);
  const hasLabels = marks.length <= labelsMax / Math.min(2, thinning);
  const flags = flagsOf(input);
  const drawnCone = cone && besideFanned(cone, fanned, layout.gutter);
  return { marks, columns, columnPx: columnWidth, hasLabels, arrows, flags, isDense, cone: drawnCone };
}

/** The cone ends at the sign of an event, also where that stands beside its true place. */
function besideFanned(
  cone: NonNullable<Scene["cone"]>,
  fanned: ReadonlyMap<number, number>,
  gutter: number,
): Scene["cone"] {
  const pxOfSign = (event: RecordedEvent | null, usual: number | null) =>
    event !== null && fanned.has(event.id) ? gutter + fanned.get(event.id)! : usual;
  return new Map(
    [...cone].map(([node, bounds]) => [
      node,
      {
        ...bounds,
        past: pxOfSign(bounds.lastPast, bounds.past),
        future: pxOfSign(bounds.firstFuture, bounds.future),
      },
    ]),
  );
}

function markOf(input: SceneInput, row: Row, track: Track, cluster: Cluster, cone: Scene["cone"]): Dot {
  const { gutter } = input.layout;
  const [x1, x2] = [cluster.x1 + gutter, cluster.x2 + gutter];
  let [isWarned, isConflict, isMatch, isKey] = [false, false, false, false];
  const wanted = input.selection?.kind === "key" ? input.selection.key : null;
  if (cluster.end - cluster.start <= searchedMax) {
    for (let index = cluster.start; index < cluster.end; index++) {
      const event = track.events[index]!;
      isWarned ||= input.isWarned(event);
      isConflict ||= event.name === "conflict";
      isMatch ||= input.matches.has(event.id);
      isKey ||= wanted !== null && event.key === wanted;
    }
  }
  const [first, last] = [track.events[cluster.start]!, track.events[cluster.end - 1]!];
  const standing = clusterStanding(first, last, cone, input.selection);
  const op = leadingOp(track, cluster.start, cluster.end);
  return {
    ...cluster,
    row,
    track,
    x1,
    x2,
    x: (x1 + x2) / 2,
    op,
    standing,
    isWarned,
    isConflict,
    isMatch,
    isKey,
  };
}

function clusterStanding(
  first: RecordedEvent,
  last: RecordedEvent,
  cone: Scene["cone"],
  selection: TimelineSelection | null,
): ConeSide {
  const start = standingOf(first, cone, selection);
  if (first === last) return start;
  const end = standingOf(last, cone, selection);
  if (start === "none" || start === end) return start;
  const holdsSelf = start === "self" || end === "self" || (start === "past" && end === "future");
  if (holdsSelf) return "self";
  return start === "past" ? "past" : "future";
}

/** Compares the event only with the edges of the cone, so that it costs two comparisons. */
export function standingOf(
  event: RecordedEvent,
  cone: Scene["cone"],
  selection: TimelineSelection | null,
): ConeSide {
  if (cone === null) return "none";
  if (selection?.kind === "event" && event.id === selection.id) return "self";
  const bounds = cone.get(event.node);
  if (bounds === undefined) return "concurrent";
  if (bounds.lastPast !== null && programOrder(event, bounds.lastPast) <= 0) return "past";
  if (bounds.firstFuture !== null && programOrder(event, bounds.firstFuture) >= 0) return "future";
  return "concurrent";
}

function coneOf(input: SceneInput): Scene["cone"] {
  const { causality, eventLog, selection, tracks, viewpoint } = input;
  if (viewpoint === null) return new Map();
  const event = viewpoint ?? (selection?.kind === "event" ? eventLog.event(selection.id) : undefined);
  // No message leads to or from the lab's own actions, so they have no light cone.
  if (event === undefined || event.node === labLane) return null;
  const px = (event: RecordedEvent | null) => (event === null ? null : pxAt(input, tracks.xOf(event)));
  const cone = new Map<NodeId, ConeBounds>();
  for (const [node, edge] of causality.cone(event.id)) {
    const [lastPast, firstFuture] = [edge.lastPast, viewpoint === undefined ? edge.firstFuture : null];
    cone.set(node, { lastPast, firstFuture, past: px(lastPast), future: px(firstFuture) });
  }
  return cone;
}

type ArrowContext = SceneInput & {
  readonly plot: number;
  readonly cone: Scene["cone"];
  /** Position in px of each event that stands beside its true place. */
  readonly fanned: ReadonlyMap<number, number>;
  /** The arrows so far. */
  readonly arrows: Arrow[];
};

function gatherArrows(context: ArrowContext): void {
  const { tracks, view, layout } = context;
  for (const row of layout.rows) {
    const track = tracks.of(row.node);
    if (track === undefined) continue;
    const end = track.indexAt(view.to);
    for (let index = track.indexAt(view.from); index < end; index++) {
      const event = track.events[index]!;
      if (event.type === "receive") pushArrival(context, event, false);
      else if (isHeld(event)) push(context, event, event, "open", false);
      else if (event.type === "send") pushSend(context, event, false);
    }
  }
}

function gatherMarked(context: ArrowContext): void {
  const { eventLog, matches } = context;
  for (const id of matches) {
    const event = eventLog.event(id);
    if (event?.type !== "receive" || event.message === undefined) continue;
    if (matches.has(eventLog.send(event.message)?.id ?? 0)) pushArrival(context, event, false);
  }
}

/** Adds the messages of the selected event, even if there are too many to draw all. */
function gatherSelected(context: ArrowContext): void {
  const { selection, eventLog } = context;
  const event = selection?.kind === "event" ? eventLog.event(selection.id) : undefined;
  if (event?.message === undefined) return;
  for (const receive of eventLog.receives(event.message)) pushArrival(context, receive, true);
  const send = eventLog.send(event.message);
  if (send !== undefined) pushSend(context, send, true);
}

function pushArrival(context: ArrowContext, receive: RecordedEvent, isSelected: boolean): void {
  const send = receive.message === undefined ? undefined : context.eventLog.send(receive.message);
  if (send === undefined) return;
  const isAgain = context.eventLog.receives(receive.message!)[0] !== receive;
  push(context, send, receive, isAgain ? "again" : "arrived", isSelected);
}

/** Draws the arrow of a sent message if no receive in sight draws it. */
function pushSend(context: ArrowContext, send: RecordedEvent, isSelected: boolean): void {
  const { eventLog, tracks, view, now, layout } = context;
  if (send.message === undefined) return;
  const receives = eventLog.receives(send.message);
  const lost = eventLog.lost(send.message);
  if (lost !== undefined) push(context, send, lost, "lost", isSelected);
  if (isSelected) return;
  for (const receive of receives)
    if (
      tracks.xOf(receive) >= view.to ||
      receive.at > now ||
      layout.byNode.get(receive.node)?.isInSight === false
    )
      pushArrival(context, receive, false);
  const isKnown = send.peer !== undefined && layout.byNode.has(send.peer);
  if (receives.length > 0 || lost !== undefined || !isKnown) return;
  if (now - send.at > openMs || waitsByHand(eventLog, send, now))
    push(context, send, send, "open", isSelected);
}

/**
 * If nothing was heard of a message for this long, its end may not be known. In slow motion a message takes up to 650
 * ms.
 */
const openMs = 900;

function push(
  context: ArrowContext,
  send: RecordedEvent,
  event: RecordedEvent,
  kind: Arrow["kind"],
  isSelected: boolean,
): void {
  const { arrows, layout, view, plot, tracks, cone, selection, radius, fanned, matches } = context;
  const row = layout.byNode.get(send.node);
  const target = kind === "lost" || kind === "open" ? send.peer : event.node;
  const peer = layout.byNode.get(target ?? "");
  // Messages within a collapsed group are left out.
  if (row === undefined || (peer !== row && peer?.index === row.index && !isSelected)) return;
  const px = (of: RecordedEvent) => layout.gutter + (fanned.get(of.id) ?? pxOf(view, plot, tracks.xOf(of)));
  const x1 = px(send);
  const standing =
    kind === "arrived" || kind === "again"
      ? arrowStanding(standingOf(send, cone, selection), standingOf(event, cone, selection))
      : standingOf(send, cone, selection);
  const isMarked = matches.size <= markedMax && matches.has(send.id) && matches.has(event.id);
  const shared = { kind, isMarked, op: send.op, x1, y1: row.y, standing, event, isSelected };
  if (kind === "lost" || kind === "open") {
    const y2 = peer === undefined ? row.top + (row.y - row.top) * 0.4 : deathOf(context, event, row, peer);
    arrows.push({ ...shared, x2: Math.max(px(event), x1 + radius * 1.6), y2 });
  } else if (peer !== undefined && isHeld(send) && !isSelected && !isMarked) {
    // Whole arrows of all that a fault has held would cover the picture. So only their ends are drawn.
    const [x2, y1] = [px(event), deathOf(context, send, peer, row)];
    arrows.push({ ...shared, x1: x2 - radius * 1.6, y1, x2, y2: peer.y });
  } else if (peer !== undefined) arrows.push({ ...shared, x2: px(event), y2: peer.y });
}

/** A message belongs to the past when its receive does, and to the future when its send does. */
function arrowStanding(send: ConeSide, receive: ConeSide): ConeSide {
  if (receive === "past" || receive === "self") return "past";
  return send === "self" || send === "future" ? "future" : send === "none" ? "none" : "concurrent";
}

/**
 * The height at which the arrow of a lost message ends: at the partition, or else at the edge of its sender's row.
 * Anywhere further it could end on the lane of a third node, which would seem to have dropped it.
 */
function deathOf(context: ArrowContext, event: RecordedEvent, row: Row, peer: Row): number {
  const reason = isHeld(event) ? "blocked" : detailOf(event, "lost").reason;
  const band = reason === "blocked" ? partitionIn(context.bands, event.at, event.at + 1) : null;
  const cut = band === null ? null : cutBetween(context.layout, band.groups, row.node, peer.node);
  return cut ?? (peer.y > row.y ? row.bottom : row.top);
}
