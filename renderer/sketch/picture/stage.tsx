/** The scrolled room of a diagram. Sketch and exercise lay their controls over it. */
import { type ReactNode, useMemo, useState } from "react";
import type { Diagram } from "../../../shared/pictures/slides/diagram/diagram.ts";
import { isLaneName, type SketchRun } from "../../../shared/pictures/slides/sketch/diagram.ts";
import type { Shape } from "../../../shared/pictures/drawing/shapes.ts";
import { useSize } from "../../base/ui/use-size.ts";
import { useMeasure } from "../../slides/use-measure.ts";
import { Shapes } from "../../timeline/story/shapes.tsx";
import { type Layout, layoutOf } from "./layout.ts";
import styles from "./picture.module.css";

/** The room of a scroll bar stays free. Otherwise a bar that appears would change the room, and so the picture. */
const barPx = 12;

/** The type grows with the room and with the theme's font. */
function typesFor(width: number, em: number, smallest: number): number[] {
  const largest = Math.max(smallest, Math.round(Math.min(26, Math.max(em * 1.4, width / 50))));
  return [...new Set([largest, Math.round((largest + smallest) / 2), smallest])];
}

export function Stage(props: {
  readonly run: SketchRun;
  readonly diagram: Diagram;
  /** The smallest font size, in pixels. */
  readonly smallest: number;
  /** The least distance between two events of a lane, in pixels. */
  readonly spacing: number;
  readonly children: (layout: Layout) => ReactNode;
}) {
  const { run, diagram, smallest, spacing } = props;
  const [element, size] = useSize<HTMLDivElement>();
  const measure = useMeasure();
  const [isScrolled, setScrolled] = useState(false);
  const layout = useMemo(() => {
    if (size === null || measure === null) return null;
    const room = { width: size.width - barPx, height: size.height - barPx, measure };
    return layoutOf(run, diagram, room, { types: typesFor(size.width, size.em, smallest), spacing });
  }, [run, diagram, size, measure, smallest, spacing]);
  return (
    <div ref={element} className={styles["stage"]} data-idle={layout !== null}>
      {layout !== null && (
        <div
          className={styles["scrolled"]}
          style={{ scrollPaddingLeft: layout.drawn.plot.left }}
          data-scrolled={isScrolled}
          onScroll={({ currentTarget }) => setScrolled(currentTarget.scrollLeft > 0)}
        >
          <div
            className={styles["sheet"]}
            style={{ width: layout.canvas.width, height: layout.canvas.height }}
          >
            {props.children(layout)}
            <LaneNames layout={layout} />
          </div>
        </div>
      )}
    </div>
  );
}

/** The names stay in sight while the diagram scrolls. */
function LaneNames({ layout }: { readonly layout: Layout }) {
  const layers = useMemo(
    () => [layout.drawn.layers.flat().filter((shape) => isLaneName(layout.drawn, shape))],
    [layout],
  );
  return (
    <svg className={styles["names"]} width={layout.drawn.plot.left} height="100%" aria-hidden>
      <Shapes layers={layers} />
    </svg>
  );
}

/** The shapes of a diagram without the names of its lanes. The controls over it speak to screen readers. */
export function Drawing(props: { readonly layout: Layout; readonly layers: readonly (readonly Shape[])[] }) {
  const { layout, layers } = props;
  const shown = useMemo(
    () => layers.map((layer) => layer.filter((shape) => !isLaneName(layout.drawn, shape))),
    [layout, layers],
  );
  return (
    <svg className={styles["drawing"]} aria-hidden>
      <Shapes layers={shown} />
    </svg>
  );
}
