/** The hands on the story level: click, Shift+click, drag, wheel and keys. */
import type { Target } from "../../../shared/pictures/drawing/shapes.ts";
import { compared } from "../../base/compared.ts";
import { listenOn } from "../../base/listen.ts";
import { useAnnotations } from "../../base/session/annotations.ts";
import { labStore, selectedId } from "../../base/store.ts";
import type { Edits } from "../navigation/gestures.ts";
import type { TimelineTarget } from "../types.ts";
import { move, onKey, openSelected, type Stage } from "./controls.ts";
import { momentAt } from "./scene.ts";

/** A press that moves further than this many pixels is a drag. */
const dragPx = 4;

export interface Hands {
  readonly edits: Edits;
  onContextMenu(target: TimelineTarget): void;
  /** A waiting message was clicked, at this place of the window. */
  onWaiting(id: string, x: number, y: number): void;
  onHover(event: number | null, x: number, y: number): void;
}

function targetOf(event: Event): Target | null {
  const text = (event.target as Element).closest("[data-target]")?.getAttribute("data-target");
  return text == null ? null : (JSON.parse(text) as Target);
}

function click(target: Target | null, event: MouseEvent, hands: Hands): void {
  if (target?.kind === "waiting") hands.onWaiting(target.id, event.clientX, event.clientY);
  else if (target?.kind === "note")
    hands.edits.openNote(useAnnotations.getState().notes.find(({ id }) => id === target.id)!);
  else if (target?.kind === "event" && event.shiftKey)
    labStore.setState((state) =>
      compared(state.eventLog, state.anchor ?? selectedId(state) ?? target.id, target.id),
    );
  else {
    // While a path is being chosen, its first event stays. Otherwise a plain click ends a comparison.
    const { anchor, selection, select } = labStore.getState();
    if (selection?.kind !== "event" || anchor !== selection.id) labStore.setState({ anchor: null });
    select(target);
  }
}

/** Returns the function that detaches them. */
export function attachGestures(element: HTMLElement, stage: Stage, hands: Hands): () => void {
  const end = new AbortController();
  const on = listenOn(element, end.signal);
  const pointOf = ({ clientX, clientY }: MouseEvent) => {
    const { left, top } = element.getBoundingClientRect();
    return [clientX - left, clientY - top + element.scrollTop] as const;
  };
  const rowAt = (y: number) =>
    stage.scene()?.picture.rows.toSorted((a, b) => Math.abs(a.y - y) - Math.abs(b.y - y))[0];
  let press: { target: Target | null; x: number; y: number; isDrag: boolean } | null = null;

  on("keydown", (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
    element.removeAttribute("data-pointed");
    if (onKey(stage, event.key)) event.preventDefault();
  });
  on("blur", () => element.removeAttribute("data-pointed"));
  on("pointerdown", (event) => {
    // Shift+click must not look as if the keyboard had moved the focus here.
    element.toggleAttribute("data-pointed", true);
    hands.onHover(null, 0, 0);
    const isOnScrollbar = pointOf(event)[0] >= element.clientWidth;
    if (event.button === 0 && !isOnScrollbar)
      press = { target: targetOf(event), x: event.clientX, y: event.clientY, isDrag: false };
  });
  on("pointermove", (event) => {
    if (press === null || event.buttons === 0) {
      const target = targetOf(event);
      const [x, y] = pointOf(event);
      return hands.onHover(target?.kind === "event" ? target.id : null, x, y - element.scrollTop);
    }
    if (!press.isDrag && Math.hypot(event.clientX - press.x, event.clientY - press.y) < dragPx) return;
    element.setPointerCapture(event.pointerId);
    if (press.target?.kind !== "node") {
      move(stage, { by: press.x - event.clientX });
      element.scrollBy(0, press.y - event.clientY);
    }
    press = { ...press, x: event.clientX, y: event.clientY, isDrag: true };
  });
  on("pointerup", (event) => {
    if (press === null) return;
    const { target, isDrag } = press;
    const past = rowAt(pointOf(event)[1])?.nodes[0];
    press = null;
    if (!isDrag) click(target, event, hands);
    else if (target?.kind === "node" && past !== undefined && past !== target.node)
      hands.edits.moveLane(target.node, past);
  });
  on("pointerleave", () => hands.onHover(null, 0, 0));
  on("dblclick", (event) => {
    const [x, y] = pointOf(event);
    const node = rowAt(y)?.nodes[0];
    if (targetOf(event)?.kind === "event") openSelected();
    else if (node !== undefined && x < (stage.scene()?.picture.plot.left ?? 0)) hands.edits.toggleGroup(node);
  });
  on("wheel", (event) => {
    event.preventDefault();
    const scale = event.deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : 30;
    const pivot = () => pointOf(event)[0] - (stage.scene()?.picture.plot.left ?? 0);
    if (event.ctrlKey || event.metaKey)
      move(stage, { factor: Math.exp(-event.deltaY * scale * 0.003), pivot: pivot() });
    else if (pivot() < 0 && element.scrollHeight > element.clientHeight)
      element.scrollBy(0, event.deltaY * scale);
    else move(stage, { by: (event.deltaX + event.deltaY) * scale });
  });
  on("contextmenu", (event) => {
    const [target, scene] = [targetOf(event), stage.scene()];
    if (target?.kind === "waiting") {
      event.preventDefault();
      return click(target, event, hands);
    }
    const at = (scene && momentAt(scene, pointOf(event)[0])) ?? labStore.getState().eventLog.last;
    hands.onContextMenu(target?.kind === "event" || target?.kind === "node" ? target : { kind: "time", at });
  });
  return () => end.abort();
}
