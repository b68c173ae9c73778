/** Paths, as the methods of a canvas build them and as SVG and PDF files hold them. */
import type { Shape } from "../drawing/shapes.ts";

export const short = (value: number): number => Math.round(value * 100) / 100;

export type Rect = [x: number, y: number, width: number, height: number];

export const rectData = (...[x, y, width, height]: Rect): string =>
  `M${short(x)} ${short(y)}h${short(width)}v${short(height)}h${short(-width)}Z`;

/** The methods of a canvas context that build a path. `take` returns its SVG data. */
export function pathRecorder() {
  let data = "";
  const add = (command: string, ...values: number[]) => void (data += command + values.map(short).join(" "));
  const lineTo = (x: number, y: number) => add(data === "" ? "M" : "L", x, y);
  const methods = {
    beginPath: () => void (data = ""),
    closePath: () => add(data === "" ? "" : "Z"),
    moveTo: (x: number, y: number) => add("M", x, y),
    lineTo,
    bezierCurveTo: (...points: number[]) => add("C", ...points),
    quadraticCurveTo: (...points: number[]) => add("Q", ...points),
    rect: (...rect: Rect) => add(rectData(...rect)),
    /** In two halves, because one SVG arc cannot be a whole circle. */
    arc(x: number, y: number, r: number, from: number, to: number) {
      const at = (angle: number) => [x + r * Math.cos(angle), y + r * Math.sin(angle)] as const;
      lineTo(...at(from));
      for (const angle of [(from + to) / 2, to]) add("A", r, r, 0, 0, 1, ...at(angle));
    },
    roundRect(x: number, y: number, width: number, height: number, radius: number) {
      const r = Math.min(radius, width / 2, height / 2);
      if (r < 0.01) return methods.rect(x, y, width, height);
      const [left, top, right, bottom] = [x + r, y + r, x + width - r, y + height - r];
      add("M", x + width, bottom);
      for (const [turn, [cx, cy]] of (
        [
          [right, bottom],
          [left, bottom],
          [left, top],
          [right, top],
        ] as const
      ).entries())
        methods.arc(cx, cy, r, (turn * Math.PI) / 2, ((turn + 1) * Math.PI) / 2);
      add("Z");
    },
  };
  return { methods, take: () => data };
}

type Outline = Exclude<Shape, { kind: "text" }>;

export function pathOf(shape: Outline): string {
  const { methods: pen, take } = pathRecorder();
  if (shape.kind === "circle") pen.arc(...shape.centre, shape.radius, 0, 2 * Math.PI);
  else if (shape.kind === "box") {
    const { left, top, right, bottom } = shape.box;
    pen.roundRect(left, top, Math.max(0, right - left), bottom - top, shape.radius ?? 0);
  } else {
    for (const [index, point] of shape.points.entries()) pen[index === 0 ? "moveTo" : "lineTo"](...point);
    if (shape.isClosed === true) pen.closePath();
  }
  return take();
}
