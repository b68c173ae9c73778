/** A button over each event. They are one stop for the Tab key, and the arrow keys lead from one to the next. */
import { type KeyboardEvent, useEffect, useMemo, useRef, useState } from "react";
import { stampsOf, stampText } from "../../../shared/pictures/sketch/clocks.ts";
import { nameOf } from "../../../shared/pictures/sketch/names.ts";
import type { Item, Sketch } from "../../../shared/pictures/sketch/types.ts";
import { useCursor } from "../editor/editor.ts";
import { select, useParsed } from "../parsed.ts";
import type { Layout } from "./layout.ts";
import styles from "./picture.module.css";

/** The event to which a key leads: along the order of the sketch, or to the nearest one on another lane. */
function neighbourOf(key: string, item: Item, events: readonly Item[], { points }: Layout): Item | undefined {
  const [x, y] = points.get(item)!;
  const nearest = (way: number) => {
    const distances = (other: Item) => {
      const [otherX, otherY] = points.get(other)!;
      return [(otherY - y) * way, Math.abs(otherX - x)] as const;
    };
    return events
      .filter((other) => distances(other)[0] > 0)
      .sort((a, b) => distances(a)[0] - distances(b)[0] || distances(a)[1] - distances(b)[1])[0];
  };
  if (key === "ArrowLeft" || key === "ArrowRight")
    return events[events.indexOf(item) + (key === "ArrowLeft" ? -1 : 1)] ?? item;
  if (key === "ArrowUp" || key === "ArrowDown") return nearest(key === "ArrowUp" ? -1 : 1) ?? item;
  return key === "Home" ? events[0] : key === "End" ? events.at(-1) : undefined;
}

/** "send(m1) at P" */
export function eventLabel(item: Item): string {
  const name = nameOf(item);
  return name.endsWith(` ${item.lane.name}`) ? name : `${name} at ${item.lane.name}`;
}

export function EventButtons({ sketch, layout }: { readonly sketch: Sketch; readonly layout: Layout }) {
  const stamps = useMemo(() => stampsOf(sketch), [sketch]);
  const events = useMemo(() => [...stamps.keys()], [stamps]);
  const selected = useParsed((state) => state.selected);
  const cursor = useCursor((state) => state.line);
  // The lines of the last good picture may have moved.
  const line = useParsed(({ shows }) => (shows === "last good" ? null : cursor));
  const [focused, setFocused] = useState(0);
  const group = useRef<HTMLFieldSetElement>(null);
  useEffect(() => {
    const marked = group.current!.children[events.findLastIndex((item) => item.line === line)];
    marked?.scrollIntoView({ block: "nearest", inline: "nearest" });
  }, [line, events]);
  const onKeyDown = (event: KeyboardEvent, item: Item) => {
    const next = neighbourOf(event.key, item, events, layout);
    if (next !== undefined) (group.current!.children[events.indexOf(next)] as HTMLElement).focus();
    // Not every browser tells of the Shift key in the click that a key makes.
    else if (event.key === "Enter" || event.key === " ") select(item, event.shiftKey);
    else return;
    event.preventDefault();
  };
  return (
    <fieldset ref={group} className={styles["events"]} aria-label="Events">
      {events.map((item, index) => {
        const [left, top] = layout.points.get(item)!;
        const clock =
          sketch.clocks === "none" ? "" : `, ${stampText(sketch, stamps.get(item)!, sketch.clocks)}`;
        return (
          <button
            key={index}
            type="button"
            style={{ left, top, fontSize: layout.type }}
            tabIndex={index === Math.min(focused, events.length - 1) ? 0 : -1}
            aria-label={eventLabel(item) + clock}
            aria-pressed={selected.includes(item)}
            data-cursor={item.line === line || undefined}
            onFocus={() => setFocused(index)}
            onKeyDown={(event) => onKeyDown(event, item)}
            onClick={({ shiftKey }) => select(item, shiftKey)}
          />
        );
      })}
    </fieldset>
  );
}
