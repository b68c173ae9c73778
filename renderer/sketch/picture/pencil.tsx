/** Drawing with the pointer: a click on a lane adds an event, and a drag adds a message. It shows beforehand what it will add. */
import { type PointerEvent, type ReactNode, useEffect, useState } from "react";
import { cross, type Point, type Shape } from "../../../shared/pictures/drawing/shapes.ts";
import { Shapes } from "../../timeline/story/shapes.tsx";
import { clearSelection } from "../parsed.ts";
import type { Layout } from "./layout.ts";
import styles from "./picture.module.css";
import { applyStroke, reachOf, type Stroke, strokeOf } from "./strokes.ts";

function previewOf(stroke: Stroke, em: number): Shape[] {
  const dot = (centre: Point): Shape => ({ kind: "circle", centre, radius: em * 0.36, fill: "accent" });
  if (!("to" in stroke)) return [{ ...dot(stroke.from), opacity: 0.5 }];
  const { from, to, kind } = stroke;
  return [
    { kind: "path", points: [from, to], stroke: "accent", width: 2, dash: [6, 6] },
    dot(from),
    ...(kind === "lost" ? cross(to, em * 0.4, { stroke: "danger", width: 3 }) : [dot(to)]),
  ];
}

function pointOf({ currentTarget, clientX, clientY }: PointerEvent): Point {
  const { left, top } = currentTarget.getBoundingClientRect();
  return [clientX - left, clientY - top];
}

const isOnEvent = ({ target }: PointerEvent) => (target as Element).closest("button") !== null;

/** Escape gives up a drag. */
function useEscape(isDragging: boolean, setStart: (start: null) => void): void {
  useEffect(() => {
    const ending = new AbortController();
    const onKey = ({ key }: KeyboardEvent) => key === "Escape" && setStart(null);
    if (isDragging) addEventListener("keydown", onKey, { signal: ending.signal });
    return () => ending.abort();
  }, [isDragging, setStart]);
}

/** `children` lie over the lanes. A click on one of their buttons draws nothing, but a drag may begin there. */
export function Pencil({ layout, children }: { readonly layout: Layout; readonly children: ReactNode }) {
  const [start, setStart] = useState<Point | null>(null);
  const [pointer, setPointer] = useState<Point | null>(null);
  useEscape(start !== null, setStart);
  const stroke = pointer && strokeOf(layout, start ?? pointer, pointer);
  const { rows, plot } = layout.drawn;
  const reach = reachOf(layout);

  const onPointerDown = (event: PointerEvent) => {
    const point = pointOf(event);
    if (event.button !== 0) return;
    if (strokeOf(layout, point, point) !== null) setStart(point);
    else if (!isOnEvent(event)) clearSelection();
  };
  const onPointerMove = (event: PointerEvent) => {
    const point = pointOf(event);
    const isDrag = start !== null && event.buttons !== 0 && strokeOf(layout, start, point)?.kind !== "event";
    // A pointer that is captured from the beginning would take the click from the button below it.
    if (isDrag) event.currentTarget.setPointerCapture(event.pointerId);
    if (event.buttons === 0) setStart(null);
    setPointer(isDrag || !isOnEvent(event) ? point : null);
  };
  const end = () => {
    setStart(null);
    setPointer(null);
  };
  const onPointerUp = (event: PointerEvent) => {
    const made = start && strokeOf(layout, start, pointOf(event));
    // Shift+click is meant for a second event, even when it misses.
    const isSelecting = made?.kind === "event" && (isOnEvent(event) || event.shiftKey);
    if (made !== null && !isSelecting) applyStroke(layout, made);
    end();
  };
  return (
    <div
      className={styles["pencil"]}
      {...{ onPointerDown, onPointerMove, onPointerUp }}
      onPointerCancel={end}
      onPointerLeave={end}
    >
      {rows.map(({ name, y }) => (
        <div
          key={name}
          className={styles["lane"]}
          style={{ left: plot.left, top: y - reach, height: reach * 2 }}
          data-lane={name}
        />
      ))}
      {children}
      {stroke !== null && (
        <svg className={styles["drawing"]} aria-hidden>
          <Shapes layers={[previewOf(stroke, layout.type)]} />
        </svg>
      )}
    </div>
  );
}
