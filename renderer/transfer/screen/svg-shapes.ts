/** Reads an element of an SVG drawing as shapes, in pixels of the window. */
import type { Point, Shape } from "../../../shared/pictures/drawing/shapes.ts";
import { fontOf, opacityOf, paintOf } from "./paint.ts";

/** A curve becomes straight pieces of this many pixels. */
const piecePx = 1;

function scaleOf(element: SVGGraphicsElement): number {
  const { a, b } = element.getScreenCTM()!;
  return Math.hypot(a, b);
}

/** One line for each time that the pen is put down. Points in the middle of a straight piece are left out. */
function linesOf(element: SVGGeometryElement, matrix: DOMMatrix): Point[][] {
  const parts = element
    .getAttribute("d")
    ?.match(/[Mm][^M]*/g)
    ?.map((data) => {
      const part = document.createElementNS("http://www.w3.org/2000/svg", "path");
      part.setAttribute("d", data);
      return part;
    });
  return (parts ?? [element]).flatMap((part) => {
    const length = part.getTotalLength();
    if (length === 0) return [];
    const count = Math.ceil((length * scaleOf(element)) / piecePx);
    const points = Array.from({ length: count + 1 }, (_, step): Point => {
      const { x, y } = part.getPointAtLength((length * step) / count).matrixTransform(matrix);
      return [x, y];
    });
    return [corners(points)];
  });
}

function corners(points: readonly Point[]): Point[] {
  const kept = points.slice(0, 1);
  for (let index = 1; index < points.length - 1; index++) {
    const [fromX, fromY] = kept.at(-1)!;
    const [x, y] = points[index]!;
    const [toX, toY] = points[index + 1]!;
    const area = Math.abs((x - fromX) * (toY - fromY) - (y - fromY) * (toX - fromX));
    if (area > 0.02 * Math.hypot(toX - fromX, toY - fromY)) kept.push([x, y]);
  }
  return [...kept, points.at(-1)!];
}

function outlinesOf(element: SVGGeometryElement, matrix: DOMMatrix): Shape[] {
  if (!(element instanceof SVGCircleElement))
    return linesOf(element, matrix).map((points) => ({ kind: "path", points }));
  const { cx, cy, r } = element;
  const { x, y } = new DOMPoint(cx.baseVal.value, cy.baseVal.value).matrixTransform(matrix);
  return [{ kind: "circle", centre: [x, y], radius: r.baseVal.value * scaleOf(element) }];
}

/** A length of a computed style may still stand inside `calc()`. */
const numbersIn = (css: string): number[] => (css.match(/[\d.]+/g) ?? []).map(Number);

/** The marker at the end of a line, such as an arrowhead. It must have the line's units, and its tip at 0, 0. */
function markerShapes(
  line: SVGGeometryElement,
  { markerEnd }: CSSStyleDeclaration,
  opacity: number,
): Shape[] {
  const [, id] = /#(.*)"/.exec(markerEnd) ?? [];
  if (id === undefined) return [];
  const length = line.getTotalLength();
  const before = line.getPointAtLength(Math.max(0, length - 1));
  const { x, y } = line.getPointAtLength(length);
  const degrees = (Math.atan2(y - before.y, x - before.x) * 180) / Math.PI;
  const place = line.getScreenCTM()!.translate(x, y).rotate(degrees);
  return [...document.querySelectorAll<SVGElement>(`#${CSS.escape(id)} > *`)].flatMap((part) =>
    svgShapes(part, getComputedStyle(part), opacity, place),
  );
}

/** `place`: where a part of a marker is drawn. */
export function svgShapes(
  element: SVGElement,
  style: CSSStyleDeclaration,
  opacity: number,
  place?: DOMMatrix,
): Shape[] {
  const fill = paintOf(style.fill);
  const stroke = paintOf(style.stroke);
  const look = {
    ...(fill.opacity > 0 && { fill: fill.colour }),
    ...opacityOf(opacity * (fill.opacity || 1)),
  };
  if (element instanceof SVGTextElement && element.textContent !== "") {
    const { x, y, width, height } = element.getBBox();
    const at = new DOMPoint(x, y + height / 2).matrixTransform(element.getScreenCTM()!);
    const text = {
      text: element.textContent,
      font: fontOf(style, scaleOf(element)),
      room: width * scaleOf(element),
    };
    return [
      {
        kind: "text",
        at: [at.x, at.y],
        ...text,
        ...look,
        ...(stroke.opacity > 0 && { halo: stroke.colour }),
      },
    ];
  }
  if (!(element instanceof SVGGeometryElement)) return [];
  const scale = scaleOf(element);
  const line = stroke.opacity > 0 && {
    stroke: stroke.colour,
    width: numbersIn(style.strokeWidth)[0]! * scale,
    // Dashes that count in lengths of the path only animate it.
    dash: element.hasAttribute("pathLength")
      ? []
      : numbersIn(style.strokeDasharray).map((length) => length * scale),
    isBlunt: style.strokeLinecap === "butt",
  };
  const outlines = outlinesOf(element, place ?? element.getScreenCTM()!);
  return [
    ...outlines.map((outline) => ({ ...outline, ...look, ...line })),
    ...markerShapes(element, style, opacity),
  ];
}
