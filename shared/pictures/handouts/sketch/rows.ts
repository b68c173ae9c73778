/**
 * Fits the diagram of a sketch to the width of a page. A long one is drawn in one piece and then cut into rows, so that
 * its cones and its cut run through all of them, and no text is smaller than 7 points.
 */
import { clipped } from "../../drawing/clip.ts";
import { moved, type Shape } from "../../drawing/shapes.ts";
import type { Item } from "../../sketch/types.ts";
import type { Diagram, DrawnDiagram } from "../../slides/diagram/diagram.ts";
import type { Script } from "../../slides/diagram/script.ts";
import { heightForBreaks, isLaneName, sketchDiagram, type SketchRun } from "../../slides/sketch/diagram.ts";
import type { Canvas } from "../../slides/types.ts";

/** Shapes as wide as the page. */
export interface Block {
  readonly shapes: readonly Shape[];
  readonly height: number;
}

type Page = Pick<Canvas, "width" | "measure">;

/** The font size in pixels. */
const em = 15;
/** In pixels: the height of a lane, the least length of a unit of the axis, and the room beside a row for its labels. */
const room = { lane: em * 7, unit: em, overhang: em * 3, height: 960 };
/** While words are missing, the number of rows grows by these factors. */
const growths = [1, 1.4, 2.1, 3.1, 4.5];

export function rowsOf(
  run: SketchRun,
  script: Script,
  selected: readonly Item[],
  page: Page,
): { rows: Block[]; missing: readonly string[] } {
  const { lanes } = run.sketch;
  const diagram = sketchDiagram(run, script);
  // An exam has the height of its solution, which leaves room to write the clocks in.
  const height = Math.min(room.height, (lanes.length + 0.3) * (room.lane + heightForBreaks(run.sketch) * em));
  const { drawn, count, length } = fitted(diagram, { ...page, height });
  const xOf = (id: number) => {
    const mark = diagram.story.markOf.get(id);
    return mark && drawn.px(mark.x);
  };
  const rings = selected.map((item): Shape => ({
    kind: "circle",
    centre: [xOf(run.ofItem.get(item)![0]!.id)!, drawn.rows[lanes.indexOf(item.lane)]!.y],
    radius: em * 0.58,
    stroke: "accent",
    width: 2,
  }));
  const shapes = [...drawn.layers.flat(), ...rings];
  if (count === 1) return { rows: [{ shapes, height }], missing: drawn.missing };
  const rowAt = (x: number) => Math.max(0, Math.min(count - 1, Math.floor((x - drawn.plot.left) / length)));
  const partIn = (row: number, shape: Shape): readonly Shape[] => {
    if (isLaneName(drawn, shape)) return [shape];
    const left = drawn.plot.left + row * length;
    const shift = room.overhang / 2 - row * length;
    if (shape.kind === "circle") return rowAt(shape.centre[0]) === row ? [moved(shape, [shift, 0])] : [];
    if (shape.kind !== "text")
      return clipped(shape, { left, right: left + length, top: 0, bottom: height }).map((part) =>
        moved(part, [shift, 0]),
      );
    // A label stays whole, in the row of the event that it stands at.
    const [x] = shape.at;
    const width = page.measure(shape.text, shape.font);
    const eventX = shape.target?.kind === "event" ? xOf(shape.target.id) : undefined;
    const isAtEvent = eventX !== undefined && x - em < eventX && eventX < x + width + em;
    if (rowAt(isAtEvent ? eventX : x + width / 2) !== row) return [];
    return [moved(shape, [Math.max(-x, Math.min(shift, page.width - width - x)), 0])];
  };
  const rows = Array.from({ length: count }, (_, row) => ({
    shapes: shapes.flatMap((shape) => partIn(row, shape)),
    height,
  }));
  const tooWide = shapes.flatMap((shape) =>
    shape.kind === "text" && page.measure(shape.text, shape.font) > page.width ? shape.text : [],
  );
  return { rows, missing: [...drawn.missing, ...tooWide] };
}

/** A diagram that fills `count` rows of `length` pixels. */
interface Fitted {
  readonly drawn: DrawnDiagram;
  readonly count: number;
  readonly length: number;
}

/** Takes the fewest rows in which all words have room. */
function fitted(diagram: Diagram, canvas: Canvas): Fitted {
  const single = diagram.draw(canvas, null, em);
  const length = Math.max(room.overhang, canvas.width - single.plot.left - room.overhang * 1.5);
  const least = Math.ceil((Math.max(1, diagram.story.columns.at(-1)?.x ?? 0) * room.unit) / length);
  let best: Fitted | undefined;
  for (const count of growths.map((growth) => Math.ceil(least * growth))) {
    const drawn =
      count === 1 ? single : diagram.draw({ ...canvas, width: single.plot.left + count * length }, null, em);
    if (best === undefined || drawn.missing.length < best.drawn.missing.length)
      best = { drawn, count, length };
    if (drawn.missing.length === 0) break;
  }
  return best!;
}
