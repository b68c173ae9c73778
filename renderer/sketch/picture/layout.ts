/** Finds the size in which a sketch's diagram has room for all its words, and where its items then stand. */
import type { Spot } from "../../../shared/pictures/sketch/edit.ts";
import type { Item } from "../../../shared/pictures/sketch/types.ts";
import type { Diagram, DrawnDiagram } from "../../../shared/pictures/slides/diagram/diagram.ts";
import { heightForBreaks, type SketchRun } from "../../../shared/pictures/slides/sketch/diagram.ts";
import type { Canvas } from "../../../shared/pictures/slides/types.ts";
import type { Row } from "../../../shared/pictures/story/picture/rows.ts";
import type { Point } from "../../../shared/pictures/drawing/shapes.ts";

export interface Layout {
  /** It is larger than the room when the sketch must be scrolled. */
  readonly canvas: Canvas;
  /** The font size in pixels. */
  readonly type: number;
  readonly drawn: DrawnDiagram;
  /** From left to right. */
  readonly points: ReadonlyMap<Item, Point>;
}

/** In multiples of the font size: the least height for a lane, and the width around the axis. */
const least = { lane: 4.6, around: 12 };
/** A diagram in which words are missing is made wider by these factors, one after the other. */
const widenings = [1.25, 1.6, 2.2, 3];

interface Sizes {
  /** The font sizes to try, largest first. The sketch scrolls if it does not fit in the last of them. */
  readonly types: readonly number[];
  /** The least distance between two events of a lane, in pixels. That is one unit of the axis. */
  readonly spacing: number;
}

export function layoutOf(run: SketchRun, diagram: Diagram, room: Canvas, { types, spacing }: Sizes): Layout {
  const span = diagram.story.columns.at(-1)?.x ?? 0;
  const canvasFor = (type: number): Canvas => ({
    ...room,
    width: Math.max(room.width, Math.ceil(span * spacing + type * least.around)),
    height: Math.max(
      room.height,
      Math.ceil((run.sketch.lanes.length + 0.3) * type * (least.lane + heightForBreaks(run.sketch))),
    ),
  });
  const smallest = types.at(-1)!;
  const last = canvasFor(smallest);
  const fitting = types
    .map((type) => ({ type, canvas: canvasFor(type) }))
    .filter(({ canvas }) => canvas.width <= last.width && canvas.height <= last.height);
  const wider = widenings.map((by) => ({
    type: smallest,
    canvas: { ...last, width: Math.ceil(last.width * by) },
  }));
  // A sketch that must be scrolled far gains nothing from being tight, and each try takes long.
  const tries = last.width > room.width * 2 ? wider.slice(1) : [...fitting, ...wider];
  let best: Omit<Layout, "points"> | undefined;
  for (const { canvas, type } of tries) {
    const drawn = diagram.draw(canvas, null, type);
    if (best === undefined || drawn.missing.length < best.drawn.missing.length)
      best = { canvas, type, drawn };
    if (drawn.missing.length === 0) break;
  }
  return { ...best!, points: pointsOf(run, diagram, best!.drawn) };
}

function pointsOf({ sketch, ofItem }: SketchRun, { story }: Diagram, drawn: DrawnDiagram): Map<Item, Point> {
  return new Map(
    sketch.items.map((item) => {
      const { id } = ofItem.get(item)![0]!;
      const x = story.markOf.get(id)?.x ?? story.faults.find(({ event }) => event === id)?.from ?? 0;
      return [item, [drawn.px(x), drawn.rows[sketch.lanes.indexOf(item.lane)]!.y]];
    }),
  );
}

export const spotAt = ({ points }: Layout, { nodes }: Row, x: number): Spot => ({
  lane: nodes[0]!,
  index: [...points.values()].filter(([left]) => left <= x).length,
});
