/** One slide, scaled to its room. */
import { type MouseEvent, useEffect, useMemo } from "react";
import { drawSlide, sizeFor } from "../../shared/pictures/slides/draw-slide.ts";
import type { Deck } from "../../shared/pictures/slides/types.ts";
import type { Box, Shape, Target } from "../../shared/pictures/story/picture/shapes.ts";
import { useSize } from "../base/ui/use-size.ts";
import { Shapes } from "../timeline/story/shapes.tsx";
import { choose, select } from "./moves.ts";
import styles from "./slide-view.module.css";
import { useMeasure } from "./use-measure.ts";

interface SlideProps {
  readonly deck: Deck;
  readonly slide: number;
  readonly chosen: number | null;
  readonly selected: number | null;
  /** Gets the ids of the events that can be clicked, from left to right. */
  readonly onDrawn?: (events: readonly number[]) => void;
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

function selectClicked({ target }: MouseEvent): void {
  const named = (target as Element).closest("[data-target]")?.getAttribute("data-target");
  const clicked = named == null ? null : (JSON.parse(named) as Target);
  select(clicked?.kind === "event" ? clicked.id : null);
}

const scaled = ({ left, top, right, bottom }: Box, scale: number) => ({
  left: left * scale,
  top: top * scale,
  width: (right - left) * scale,
  height: (bottom - top) * scale,
});

export function SlideView({ deck, slide, chosen, selected, onDrawn }: SlideProps) {
  const [element, room] = useSize<HTMLDivElement>();
  const measure = useMeasure();
  const hasRoom = room !== null && room.width > 0 && room.height > 0;
  const { width, height } = hasRoom ? sizeFor(room.width, room.height) : { width: 0, height: 0 };
  const drawn = useMemo(
    () =>
      measure === null || width === 0
        ? null
        : drawSlide(deck, slide, { width, height, measure }, { chosen, selected }),
    [deck, slide, width, height, measure, chosen, selected],
  );
  useEffect(() => onDrawn?.(eventsIn(drawn?.layers.flat() ?? [])), [drawn, onDrawn]);
  const scale = hasRoom ? Math.min(room.width / width, room.height / height) : 0;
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
          <svg viewBox={`0 0 ${width} ${height}`} aria-hidden onClick={selectClicked}>
            <Shapes layers={drawn.layers} />
          </svg>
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
