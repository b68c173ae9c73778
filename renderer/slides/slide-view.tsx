/** One slide, scaled to its room. */
import { type MouseEvent, useEffect, useMemo, useState } from "react";
import type { NodeId } from "../../shared/ids.ts";
import { dotAt, drawSlide, sizeFor } from "../../shared/pictures/slides/draw-slide.ts";
import { handleAt } from "../../shared/pictures/slides/handles.ts";
import type { Deck, Handle } from "../../shared/pictures/slides/types.ts";
import type { Box, Point, Shape, Target } from "../../shared/pictures/drawing/shapes.ts";
import { useSize } from "../base/ui/use-size.ts";
import { Shapes } from "../timeline/story/shapes.tsx";
import { jumpToDot } from "./jump.ts";
import { choose, select } from "./moves.ts";
import { shownSlide } from "./shown.ts";
import styles from "./slide-view.module.css";
import { useMeasure } from "./use-measure.ts";
import { openView } from "./what-if/trying.ts";

interface SlideProps {
  readonly deck: Deck;
  readonly slide: number;
  readonly chosen: number | null;
  readonly selected: number | null;
  /** Gets the ids of the events that can be clicked, from left to right, and the handles. Only the stage has it. */
  readonly onDrawn?: (events: readonly number[], handles: readonly Handle[]) => void;
  /** The nodes whose names are handles. */
  readonly nodes?: readonly NodeId[];
  /** Gets a click on a handle, with its place in the window. */
  readonly onHandle?: (x: number, y: number, handle: Handle) => void;
}

/** Each event that has a cone lies under a circle that catches the pointer. */
function eventsIn(shapes: readonly Shape[]): number[] {
  const signs = shapes.flatMap((shape) =>
    shape.kind === "circle" && shape.target?.kind === "event"
      ? [{ id: shape.target.id, x: shape.centre[0] }]
      : [],
  );
  return [...new Set(signs.sort((a, b) => a.x - b.x).map(({ id }) => id))];
}

function eventUnder({ target }: MouseEvent): number | null {
  const named = (target as Element).closest("[data-target]")?.getAttribute("data-target");
  const clicked = named == null ? null : (JSON.parse(named) as Target);
  return clicked?.kind === "event" ? clicked.id : null;
}

/** How far from a handle a click may be, in pixels of the slide. A finger is less exact. */
const reach = () => (matchMedia("(pointer: coarse)").matches ? 28 : 14);

const scaled = ({ left, top, right, bottom }: Box, scale: number) => ({
  left: left * scale,
  top: top * scale,
  width: (right - left) * scale,
  height: (bottom - top) * scale,
});

/** The place of the pointer, in pixels of the slide. */
function pointOf({ currentTarget, clientX, clientY }: MouseEvent, scale: number): Point {
  const { left, top } = currentTarget.getBoundingClientRect();
  return [(clientX - left) / scale, (clientY - top) / scale];
}

export function SlideView({ deck, slide, chosen, selected, onDrawn, nodes, onHandle }: SlideProps) {
  const [element, room] = useSize<HTMLDivElement>();
  const measure = useMeasure();
  const hasRoom = room !== null && room.width > 0 && room.height > 0;
  const { width, height } = hasRoom ? sizeFor(room.width, room.height) : { width: 0, height: 0 };
  const drawn = useMemo(
    () =>
      measure === null || width === 0
        ? null
        : drawSlide(deck, slide, { width, height, measure }, { chosen, selected, nodes }),
    [deck, slide, width, height, measure, chosen, selected, nodes],
  );
  const events = useMemo(() => eventsIn(drawn?.layers.flat() ?? []), [drawn]);
  // The second run of "Change one thing" is another scenario, which has no what-if.
  const handles = useMemo(
    () =>
      (drawn?.handles ?? []).filter(
        ({ isChanged }) => isChanged !== true || deck.slides[slide]!.kind === "what-if",
      ),
    [drawn, deck, slide],
  );
  const [pointed, setPointed] = useState<Handle>();
  const [isOnDot, setOnDot] = useState(false);
  useEffect(() => onDrawn?.(events, handles), [events, handles, onDrawn]);
  useEffect(() => {
    if (onDrawn === undefined || drawn === null) return undefined;
    shownSlide.current = { ...drawn, caption: deck.slides[slide]!.caption, width, height };
    return () => void (shownSlide.current = null);
  }, [onDrawn, drawn, deck, slide, width, height]);
  const scale = hasRoom ? Math.min(room.width / width, room.height / height) : 0;
  /** An event's cone goes first. While one is drawn, a click elsewhere removes it. */
  const handleUnder = (mouse: MouseEvent): Handle | undefined => {
    if (onHandle === undefined || selected !== null || events.includes(eventUnder(mouse) ?? 0))
      return undefined;
    return handleAt(handles, pointOf(mouse, scale), reach());
  };
  const click = (mouse: MouseEvent) => {
    const handle = handleUnder(mouse);
    const dot = dotAt(deck, width, pointOf(mouse, scale));
    if (dot !== null) jumpToDot(dot);
    else if (handle === undefined) select(eventUnder(mouse));
    else onHandle!(mouse.clientX, mouse.clientY, handle);
  };
  const point = (mouse: MouseEvent) => {
    setPointed(handleUnder(mouse));
    setOnDot(dotAt(deck, width, pointOf(mouse, scale)) !== null);
  };
  const isPointed = pointed !== undefined && handles.includes(pointed);
  return (
    <div ref={element} className={styles["room"]} data-idle={drawn !== null}>
      {drawn !== null && (
        <div
          className={styles["slide"]}
          style={{ width: width * scale, height: height * scale }}
          data-slide={slide}
          data-kind={deck.slides[slide]!.kind}
          data-top={drawn.top}
          data-missing={JSON.stringify(drawn.missing)}
        >
          <svg
            viewBox={`0 0 ${width} ${height}`}
            aria-hidden
            data-pointed={isPointed || isOnDot}
            onClick={click}
            onMouseMove={point}
            onMouseLeave={() => setPointed(undefined)}
          >
            <Shapes layers={drawn.layers} />
            {isPointed && <polyline className={styles["pointed"]} points={pointed.points.join(" ")} />}
          </svg>
          {drawn.links?.map((link, index) => (
            <button
              key={`${link.text} ${index}`}
              type="button"
              style={{ ...scaled(link.box, scale), borderRadius: 6 * scale }}
              aria-label={link.text}
              onClick={() => openView(link.deck())}
            />
          ))}
          {drawn.choices.length > 0 && (
            <fieldset aria-label="Your prediction">
              {drawn.choices.map((box, index) => (
                <button
                  key={index}
                  type="button"
                  style={{ ...scaled(box, scale), borderRadius: 12 * scale }}
                  aria-label={deck.choices[index]}
                  aria-keyshortcuts={String(index + 1)}
                  aria-pressed={index === chosen}
                  onClick={() => choose(index)}
                />
              ))}
            </fieldset>
          )}
        </div>
      )}
    </div>
  );
}
