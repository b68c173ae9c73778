/**
 * Reads the shapes of a view from the page: its drawings, boxes and texts, where the browser has put them. So a view
 * that style sheets lay out needs no second layout to be saved. Controls are left out.
 */
import { clipped } from "../../../shared/pictures/drawing/clip.ts";
import {
  type Box,
  grown,
  horizontalLine,
  moved,
  type Shape,
  verticalLine,
} from "../../../shared/pictures/drawing/shapes.ts";
import buttons from "../../base/ui/button.module.css";
import type { Drawing } from "./captioned.ts";
import { fontOf, opacityOf, paintOf } from "./paint.ts";
import { svgShapes } from "./svg-shapes.ts";
import { isShown } from "./is-shown.ts";

const controls = `input, select, .${buttons["button"]!.split(" ")[0]!}, [data-control], [data-picture] details:not([open])`;

const boxOf = ({ left, top, right, bottom }: DOMRect): Box => ({ left, top, right, bottom });

function groundOf(box: Box, style: CSSStyleDeclaration, opacity: number): Shape[] {
  const ground = paintOf(style.backgroundColor);
  const radius = Number.parseFloat(style.borderTopLeftRadius);
  const area: Shape = {
    kind: "box",
    box,
    radius,
    fill: ground.colour,
    ...opacityOf(opacity * ground.opacity),
  };
  return [...(ground.opacity > 0 ? [area] : []), ...bordersOf(box, radius, style)];
}

function bordersOf(box: Box, radius: number, style: CSSStyleDeclaration): Shape[] {
  const lines = (["left", "top", "right", "bottom"] as const).flatMap((side): Shape[] => {
    const { colour, opacity } = paintOf(style.getPropertyValue(`border-${side}-color`));
    const width = Number.parseFloat(style.getPropertyValue(`border-${side}-width`));
    if (opacity === 0 || width === 0) return [];
    const place = grown(box, -width / 2)[side];
    const look = { stroke: colour, width, isBlunt: true };
    const isUpright = side === "left" || side === "right";
    return [
      isUpright
        ? verticalLine(place, box.top, box.bottom, look)
        : horizontalLine(box.left, box.right, place, look),
    ];
  });
  if (lines.length < 4) return lines;
  const { stroke = "line", width = 1 } = lines[0]!;
  return [{ kind: "box", box: grown(box, -width / 2), radius, stroke, width }];
}

/** The lines into which the browser has broken a text. */
function linesOf(node: Text): Range[] {
  const lines: Range[] = [];
  let middle = -Infinity;
  for (const { index, 0: letter } of node.data.matchAll(/\S/gu)) {
    const range = new Range();
    range.setStart(node, index);
    range.setEnd(node, index + letter.length);
    const { top, height } = range.getBoundingClientRect();
    if (height === 0) continue;
    if (top > middle) lines.push(range);
    else lines.at(-1)!.setEnd(node, range.endOffset);
    middle = top + height / 2;
  }
  return lines;
}

function textsOf(node: Text, style: CSSStyleDeclaration, opacity: number): Shape[] {
  const fill = paintOf(style.color).colour;
  const font = fontOf(style);
  return linesOf(node).flatMap((line): Shape[] => {
    const { left, right, top, height, width } = line.getBoundingClientRect();
    const y = top + height / 2;
    const strike = horizontalLine(left, right, y, { stroke: fill, width: font.size / 12 });
    return [
      { kind: "text", at: [left, y], text: line.toString(), font, room: width, fill, ...opacityOf(opacity) },
      ...(style.textDecorationLine.includes("line-through") ? [strike] : []),
    ];
  });
}

function shapesOf(element: Element, outerOpacity: number): Shape[] {
  const style = getComputedStyle(element);
  const isDrawn = style.display === "contents" || isShown(element);
  if (element.matches(controls) || element.matches("defs, marker") || !isDrawn) return [];
  const box = boxOf(element.getBoundingClientRect());
  const isClipping = style.overflowY !== "visible";
  // Words for screen readers stand in a box of one pixel.
  if (isClipping && box.right - box.left <= 1) return [];
  const opacity = outerOpacity * Number(style.opacity);
  const isSvg = element instanceof SVGElement;
  const inner = [...element.childNodes].flatMap((node) => {
    if (node instanceof Element) return shapesOf(node, opacity);
    return node instanceof Text && !isSvg ? textsOf(node, style, opacity) : [];
  });
  return [
    ...(isSvg ? svgShapes(element, style, opacity) : groundOf(box, style, opacity)),
    ...(isClipping ? inner.flatMap((shape) => clipped(shape, box)) : inner),
  ];
}

/** Paper is white. The browser paints no frame in between. */
function inLightTheme<T>(read: () => T): T {
  const { dataset } = document.documentElement;
  if (dataset["theme"] !== "dark") return read();
  const switchTo = (theme: string) => {
    dataset["theme"] = theme;
    for (const animation of document.getAnimations())
      if (animation instanceof CSSTransition) animation.finish();
  };
  switchTo("light");
  try {
    return read();
  } finally {
    switchTo("dark");
  }
}

const scrolls = (element: Element): boolean =>
  element.scrollHeight > element.clientHeight + 1 && getComputedStyle(element).overflowY === "auto";

export function elementDrawing(element: Element): Drawing {
  const { left, top, width, height } = element.getBoundingClientRect();
  const shapes = inLightTheme(() => shapesOf(element, 1)).map((shape) => moved(shape, [-left, -top]));
  const hasMore = [element, ...element.querySelectorAll("*")].some(scrolls);
  return { width, height, shapes, sentences: hasMore ? ["Left out: what is scrolled out of sight."] : [] };
}
