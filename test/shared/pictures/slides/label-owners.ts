/** Checks that each label of a slide stands at the thing that it names. It measures by sampling, unlike the product. */
import type { Box, Point } from "../../../../shared/pictures/drawing/shapes.ts";
import { Diagram, type DrawnDiagram } from "../../../../shared/pictures/slides/diagram/diagram.ts";
import { drawSlide } from "../../../../shared/pictures/slides/draw-slide.ts";
import type { Canvas, Deck, Panel } from "../../../../shared/pictures/slides/types.ts";
import type { Picture } from "../../../../shared/pictures/story/picture/picture.ts";
import type { Way } from "../../../../shared/pictures/story/types.ts";
import { measure } from "../../improvised/labels/measure.ts";

export interface SeenDiagram {
  readonly slide: number;
  readonly isChanged: boolean;
  readonly figure: Diagram;
  readonly canvas: Canvas;
  readonly picture: DrawnDiagram;
}

/** Each diagram of a deck, in the room that its slide gives it. */
export function diagramsIn(deck: Deck, size: Pick<Canvas, "width" | "height">): SeenDiagram[] {
  let seen: SeenDiagram[] = [];
  const watched = (panel: Panel, slide: number): Panel => {
    const { figure, isChanged } = panel;
    const draw = (canvas: Canvas) => {
      if (!(figure instanceof Diagram)) return { layers: [], missing: [] };
      // A slide is drawn a second time when it leaves out an optional panel.
      if (seen.some((each) => each.slide === slide && each.figure === figure))
        seen = seen.filter((each) => each.slide !== slide);
      const picture = figure.draw(canvas, null);
      seen.push({ slide, isChanged, figure, canvas, picture });
      return { layers: [], missing: picture.missing };
    };
    return { ...panel, figure: { isWide: figure.isWide, description: "", draw } };
  };
  const slides = deck.slides.map((slide, index) => ({
    ...slide,
    panels: () => slide.panels().map((panel) => watched(panel, index + 1)),
  }));
  for (const index of slides.keys()) drawSlide({ ...deck, slides }, index, { ...size, measure });
  return seen;
}

const gapTo = ({ left, top, right, bottom }: Box, [x, y]: Point): number =>
  Math.hypot(x - Math.max(left, Math.min(right, x)), y - Math.max(top, Math.min(bottom, y)));

function gapToWay(box: Box, { points }: Way): number {
  let least = Infinity;
  for (const [index, [x2, y2]] of points.slice(1).entries()) {
    const [x1, y1] = points[index]!;
    const count = Math.ceil(Math.hypot(x2 - x1, y2 - y1) / 3) + 1;
    for (let step = 0; step <= count; step++)
      least = Math.min(least, gapTo(box, [x1 + ((x2 - x1) * step) / count, y1 + ((y2 - y1) * step) / count]));
  }
  return least;
}

export function* misplacedLabels({ labels, ways }: Pick<Picture, "labels" | "ways">): Generator<string> {
  for (const { label, box } of labels.filter(({ hasLeader }) => !hasLeader)) {
    const { way, about } = label;
    const { text, font } = label.lines[0]!;
    if (way !== undefined) {
      const own = gapToWay(box, way);
      const others = ways.filter(({ part }) => part.from !== way.part.from || part.label !== way.part.label);
      if (others.some((other) => gapToWay(box, other) <= own)) yield `label at another arrow: "${text}"`;
    }
    const ends = ways.flatMap(({ part, points }) => ("to" in part ? [] : [points.at(-1)!]));
    if (
      about !== undefined &&
      ends.some((end) => gapTo(box, end) < Math.min(font.size * 0.9, gapTo(box, about)))
    )
      yield `label at the tip of a message: "${text}"`;
  }
}
