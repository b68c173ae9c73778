/**
 * Records what the timeline paints on a canvas, as shapes. It takes the place of the drawing methods of a real canvas
 * context. That context still keeps the styles and measures text.
 */
import { clipped, intersection } from "../../../shared/pictures/drawing/clip.ts";
import {
  baselineOf,
  between,
  type Box,
  type Point,
  type Shape,
} from "../../../shared/pictures/drawing/shapes.ts";
import style from "../../base/tokens.css?raw";
import { fontOf, opacityOf, paintOf } from "./paint.ts";

type Rect = [x: number, y: number, width: number, height: number];
type Curve = [x1: number, y1: number, x2: number, y2: number, x: number, y: number];

const curveSteps = 16;

const boxOf = (...[x, y, width, height]: Rect): Box => ({
  left: Math.min(x, x + width),
  top: Math.min(y, y + height),
  right: Math.max(x, x + width),
  bottom: Math.max(y, y + height),
});

/** De Casteljau's algorithm. */
const onCurve = (points: readonly Point[], share: number): Point =>
  points.length === 1
    ? points[0]!
    : onCurve(
        points.slice(1).map((point, index) => between(points[index]!, point, share)),
        share,
      );

/** The methods that build a path. The timeline's arcs are all whole circles. */
function outlineRecorder() {
  let outlines: Shape[] = [];
  let line = { kind: "path" as const, points: [] as Point[], isClosed: false };
  const moveTo = (x: number, y: number) => {
    line = { kind: "path", points: [[x, y]], isClosed: false };
    outlines.push(line);
  };
  const methods = {
    beginPath: () => void (outlines = []),
    closePath: () => void (line.isClosed = true),
    moveTo,
    lineTo: (x: number, y: number) => (outlines.at(-1) === line ? line.points.push([x, y]) : moveTo(x, y)),
    bezierCurveTo(...[x1, y1, x2, y2, x, y]: Curve) {
      const controls: Point[] = [line.points.at(-1)!, [x1, y1], [x2, y2], [x, y]];
      for (let step = 1; step <= curveSteps; step++) line.points.push(onCurve(controls, step / curveSteps));
    },
    arc: (x: number, y: number, radius: number) => outlines.push({ kind: "circle", centre: [x, y], radius }),
    rect: (...rect: Rect) => outlines.push({ kind: "box", box: boxOf(...rect) }),
    roundRect: (...[x, y, width, height, radius]: [...Rect, number]) =>
      outlines.push({ kind: "box", box: boxOf(x, y, width, height), radius }),
  };
  return {
    methods,
    take: () => outlines.filter((shape) => shape.kind !== "path" || shape.points.length > 1),
  };
}

/** Finds the token that has a colour in the present theme. A file shows it in the light one. */
function tokenFinder(): (css: unknown) => string {
  const theme = getComputedStyle(document.body);
  const names = new Set(style.match(/(?<=--lc-)[\w-]+(?=: #)/g));
  const tokens = Map.groupBy(names, (name) => paintOf(theme.getPropertyValue(`--lc-${name}`)).colour);
  return (css) => {
    const { colour } = paintOf(css as string);
    return tokens.get(colour)?.[0] ?? colour;
  };
}

const alignments = { start: 0, left: 0, center: 0.5, right: 1, end: 1 };

function textOf(ctx: CanvasRenderingContext2D, text: string, x: number, y: number): Shape {
  const declared = document.createElement("span").style;
  declared.font = ctx.font;
  const font = fontOf(declared);
  const { alphabeticBaseline, width } = ctx.measureText(text);
  const middle = y - alphabeticBaseline - baselineOf({ at: [0, 0], font });
  return { kind: "text", text, font, at: [x - width * alignments[ctx.textAlign], middle] };
}

export function canvasShapes(bounds: Box, paint: (ctx: CanvasRenderingContext2D) => void): Shape[] {
  const ctx = document.createElement("canvas").getContext("2d")!;
  const real = { save: ctx.save.bind(ctx), restore: ctx.restore.bind(ctx) };
  const tokenOf = tokenFinder();
  const path = outlineRecorder();
  const shapes: Shape[] = [];
  /** For each saved state, the box in which it paints. */
  const clips = [bounds];
  /** A text is first stroked with its halo, and then filled at the same place. */
  const halos = new Map<string, { readonly halo: string }>();
  const add = (outlines: readonly Shape[], look: Pick<Shape, "fill" | "stroke">) => {
    for (const outline of outlines)
      shapes.push(...clipped({ ...outline, ...look, ...opacityOf(ctx.globalAlpha) }, clips.at(-1)!));
  };
  const filled = () => ({ fill: tokenOf(ctx.fillStyle) });
  const stroked = () => ({
    stroke: tokenOf(ctx.strokeStyle),
    width: ctx.lineWidth,
    dash: ctx.getLineDash(),
    isBlunt: true,
  });
  paint(
    Object.assign(ctx, path.methods, {
      fill: () => add(path.take(), filled()),
      stroke: () => add(path.take(), stroked()),
      fillRect: (...rect: Rect) => add([{ kind: "box", box: boxOf(...rect) }], filled()),
      strokeRect: (...rect: Rect) => add([{ kind: "box", box: boxOf(...rect) }], stroked()),
      strokeText: (text: string, x: number, y: number) =>
        halos.set(`${x} ${y} ${text}`, { halo: tokenOf(ctx.strokeStyle) }),
      fillText: (text: string, x: number, y: number) =>
        add([textOf(ctx, text, x, y)], { ...filled(), ...halos.get(`${x} ${y} ${text}`) }),
      clip() {
        for (const shape of path.take())
          if (shape.kind === "box") clips.push(intersection(clips.pop()!, shape.box));
      },
      save() {
        real.save();
        clips.push(clips.at(-1)!);
      },
      restore() {
        real.restore();
        clips.pop();
      },
    }),
  );
  return shapes;
}
