/** Handles the pointer on the timeline: wheel, drag and click. Returns a function that removes the listeners. */
import { noteGesture } from "../../base/gesture-rest.ts";
import type { Note } from "../../../shared/contract/annotations.ts";
import type { TimeMs } from "../../../shared/ids.ts";
import { listenOn } from "../../base/listen.ts";
import { selectedId } from "../../base/store.ts";
import type { Engine, Sheets } from "../engine.ts";
import { eventUnder, type Hit } from "./hit.ts";
import { rowAt } from "../lanes/layout.ts";
import { stepFrom } from "./navigate.ts";
import type { TimelineSelection, TimelineTarget } from "../types.ts";

/** What the pointer can do where lanes and notes can be changed. */
export interface Edits {
  moveLane(node: string, past: string): void;
  toggleGroup(node: string): void;
  openNote(note: Note): void;
  /** Measures from the selected event to this one. */
  measureTo(id: number): void;
}

export interface Hands {
  edits(): Edits | undefined;
  onSelect(selection: TimelineSelection | null): void;
  onCursor(at: TimeMs | null): void;
  onContextMenu(target: TimelineTarget): void;
  /** Called with the thing under the resting pointer. Positions are in px of a picture with this width. */
  onHover(hit: Hit, x: number, y: number, width: number): void;
}

/** If the pointer moves less than this between press and release, it is a click. */
const clickPx = 4;

type Drag =
  | { readonly kind: "pan"; x: number; y: number; moved: number }
  | { readonly kind: "span"; readonly from: number; readonly x: number }
  | { readonly kind: "lane"; readonly node: string; past: string | null }
  | { readonly kind: "scroll" }
  | { readonly kind: "scrub" };

export function attachGestures(sheets: Sheets, engine: Engine, hands: Hands): () => void {
  const { overlay, minimap } = sheets;
  const abort = new AbortController();
  const [on, onMinimap] = [listenOn(overlay, abort.signal), listenOn(minimap, abort.signal)];
  let drag: Drag | null = null;
  const pointOf = (event: MouseEvent) => {
    const box = overlay.getBoundingClientRect();
    return { x: event.clientX - box.left, y: event.clientY - box.top };
  };

  on("wheel", (event) => {
    event.preventDefault();
    noteGesture();
    const lines = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? 24 : 1;
    if (event.ctrlKey || event.metaKey)
      engine.camera.zoomAt(Math.exp(-event.deltaY * lines * 0.0022), pointOf(event).x);
    else if (event.altKey || pointOf(event).x < engine.layout.gutter) engine.panPx(0, event.deltaY * lines);
    else engine.panPx((event.deltaX + event.deltaY) * lines, 0);
  });

  on("pointerdown", (event) => {
    if (event.button !== 0) return;
    const { x, y } = pointOf(event);
    overlay.setPointerCapture(event.pointerId);
    hands.onHover(null, x, y, overlay.clientWidth);
    const hit = engine.hitAt(x, y);
    if (event.shiftKey) drag = { kind: "span", from: engine.valueAtPx(x), x };
    else if (hit?.kind === "name" && hands.edits() !== undefined)
      drag = { kind: "lane", node: hit.node, past: null };
    else if (hit?.kind === "scroll-bar") {
      drag = { kind: "scroll" };
      scrollTo(engine, y);
    } else if (hit?.kind === "axis") {
      drag = { kind: "scrub" };
      hands.onCursor(engine.tracks.timeAt(engine.valueAtPx(x)));
    } else drag = { kind: "pan", x: event.clientX, y: event.clientY, moved: 0 };
  });

  on("pointermove", (event) => {
    const { x, y } = pointOf(event);
    if (drag === null) {
      const hit = engine.hitAt(x, y);
      engine.hover(hit);
      overlay.style.cursor = hit === null ? "grab" : hit.kind === "axis" ? "col-resize" : "pointer";
      overlay.title =
        hit?.kind === "note" ? hit.note.text : hit?.kind === "name" ? engine.nameOf(hit.node) : "";
      hands.onHover(hit, x, y, overlay.clientWidth);
    } else if (drag.kind === "span") engine.choose([drag.from, engine.valueAtPx(x)]);
    else if (drag.kind === "scroll") scrollTo(engine, y);
    else if (drag.kind === "lane") drag.past = dragLane(engine, drag.node, y);
    else if (drag.kind === "scrub") hands.onCursor(engine.tracks.timeAt(engine.valueAtPx(x)));
    else {
      const [dx, dy] = [drag.x - event.clientX, drag.y - event.clientY];
      noteGesture();
      drag.moved += Math.abs(dx) + Math.abs(dy);
      [drag.x, drag.y] = [event.clientX, event.clientY];
      if (drag.moved < clickPx) return;
      overlay.style.cursor = "grabbing";
      engine.panPx(dx, dy);
    }
  });

  const release = (event: PointerEvent) => {
    const ended = drag;
    drag = null;
    engine.showDrop(null);
    if (ended === null || event.type === "pointercancel") return;
    const { x, y } = pointOf(event);
    if (ended.kind === "span" && Math.abs(x - ended.x) < clickPx) {
      engine.choose(null);
      const id = idOf(engine, engine.hitAt(x, y), x);
      if (id !== null) hands.edits()?.measureTo(id);
    }
    if (ended.kind === "lane") {
      if (ended.past === null) hands.onSelect({ kind: "node", node: ended.node });
      else hands.edits()?.moveLane(ended.node, ended.past);
    }
    if (ended.kind === "pan" && ended.moved < clickPx) click(engine, hands, x, y);
  };
  on("pointerup", release);
  on("pointercancel", release);

  on("pointerleave", () => {
    engine.hover(null);
    hands.onHover(null, 0, 0, 0);
  });

  on("dblclick", (event) => doubleClick(engine, hands, pointOf(event)));

  // The event is not prevented here. The menu around the diagram opens only for events that nobody has prevented.
  on("contextmenu", (event) => hands.onContextMenu(targetAt(engine, pointOf(event))));

  const toShare = (event: PointerEvent) => {
    const box = minimap.getBoundingClientRect();
    engine.camera.showAtShare(Math.min(1, Math.max(0, (event.clientX - box.left) / box.width)));
  };
  onMinimap("pointerdown", (event) => {
    minimap.setPointerCapture(event.pointerId);
    toShare(event);
  });
  onMinimap("pointermove", (event) => {
    if (minimap.hasPointerCapture(event.pointerId)) toShare(event);
  });
  return () => abort.abort();
}

/** Puts the middle of the scroll bar's thumb at this height. */
function scrollTo(engine: Engine, y: number): void {
  const { height, scrollMax, top } = engine.layout;
  const room = height - top;
  engine.panPx(0, ((y - top) / room) * (room + scrollMax) - room / 2 - engine.stack.scroll);
}

/** Shows where a dragged lane would be dropped. Returns the last lane that it would pass. */
function dragLane(engine: Engine, node: string, y: number): string | null {
  const { layout } = engine;
  const from = layout.byNode.get(node);
  const to = rowAt(layout, y) ?? layout.rows.at(y < layout.top ? 0 : -1);
  if (y < layout.top || y > layout.height) engine.panPx(0, (Math.sign(y - layout.top) * layout.lane) / 2);
  const isAway = from !== undefined && to !== undefined && from.index !== to.index;
  engine.showDrop(isAway ? (to.index < from.index ? to.top : to.bottom) : null);
  return isAway ? to.node : null;
}

function click(engine: Engine, hands: Hands, x: number, y: number): void {
  const hit = engine.hitAt(x, y);
  engine.choose(null);
  if (hit?.kind === "note") return hands.edits()?.openNote(hit.note);
  if (hit?.kind === "name") return hands.onSelect({ kind: "node", node: hit.node });
  const id = idOf(engine, hit, x);
  hands.onSelect(id === null ? null : { kind: "event", id });
}

const idOf = (engine: Engine, hit: Hit, x: number): number | null =>
  eventUnder(hit, x, selectedId(engine.input))?.id ?? null;

/** A double click on the axis goes back to the present. On an event it goes to its cause. */
function doubleClick(engine: Engine, hands: Hands, { x, y }: { x: number; y: number }): void {
  const hit = engine.hitAt(x, y);
  if (hit?.kind === "axis") return hands.onCursor(null);
  if (hit?.kind === "name") return hands.edits()?.toggleGroup(hit.node);
  const chosen = engine.chosen;
  if (chosen !== null) return engine.camera.show({ from: Math.min(...chosen), to: Math.max(...chosen) });
  const id = selectedId(engine.input) ?? idOf(engine, hit, x);
  const cause =
    hit === null || id === null ? null : stepFrom({ ...engine.input, tracks: engine.tracks }, id, "cause");
  if (cause === null) return;
  hands.onSelect({ kind: "event", id: cause });
  engine.camera.reveal(cause);
}

function targetAt(engine: Engine, { x, y }: { x: number; y: number }): TimelineTarget {
  const hit = engine.hitAt(x, y);
  if (hit?.kind === "name") return { kind: "node", node: hit.node };
  const id = idOf(engine, hit, x);
  return id === null
    ? { kind: "time", at: engine.tracks.timeAt(engine.valueAtPx(x)) }
    : { kind: "event", id };
}
