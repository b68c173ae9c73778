/** Draws the figures of a slide beside or above each other, each under its heading. */
import type { NodeId } from "../../ids.ts";
import { type Box, type Measure, moved, type Shape } from "../drawing/shapes.ts";
import { movedHandle, nameHandles } from "./handles.ts";
import { type Canvas, type Drawn, margin, type Panel, sizeMin } from "./types.ts";
import { paragraph, wrap } from "../drawing/text.ts";

const [nameFont, reasonFont] = [
  { size: 22, weight: 700 },
  { size: sizeMin, weight: 500 },
];
const [padding, firstLine, nextLine] = [12, 34, 25];

export function drawPanels(
  panels: readonly Panel[],
  body: Box,
  slide: Canvas,
  selected: number | null,
  nodes: readonly NodeId[] = [],
): Drawn {
  const { measure } = slide;
  const isUpright = slide.height > slide.width;
  const [width, height] = [body.right - body.left, body.bottom - body.top];
  const isStacked = panels.some(({ figure }) => figure.isWide) || height > width;
  const size = isStacked
    ? { width, height: height / panels.length }
    : { width: width / panels.length, height };
  const room = size.width - margin * (isStacked || panels.length === 1 ? 2 : 1.25);
  const headings = panels.map((panel) => headingOf(panel, room - 2 * padding, measure));
  // All headings have one height, so that the figures can be compared.
  const used = Math.max(0, ...headings.map((heading) => heading?.height ?? 0));
  const drawn = panels.map(({ figure, isChanged }, index): Drawn => {
    const [left, top] = isStacked ? [0, body.top + index * size.height] : [index * size.width, body.top];
    const {
      layers,
      missing,
      handles: own = [],
    } = figure.draw({ ...size, height: size.height - used, measure, isUpright }, isChanged ? null : selected);
    const placed = layers.map((layer) =>
      layer.map((shape) => moved(isChanged ? withoutTarget(shape) : shape, [left, top + used])),
    );
    const handles = [...own, ...nameHandles(layers.flat(), nodes, measure)].map((handle) => ({
      ...movedHandle(handle, [left, top + used]),
      isChanged,
    }));
    const heading = headings[index];
    if (heading == null) return { layers: placed, missing, handles };
    const start = left + (isStacked || index === 0 ? margin : margin / 4);
    const box = { left: start, right: start + room, top: top + 2, bottom: top + used };
    const ground: Shape = { kind: "box", box, radius: 6, fill: isChanged ? "accent-soft" : "surface-2" };
    const text = heading.shapes.map((shape) => moved(shape, [start + padding, box.top]));
    return { layers: [...placed, [ground], text], missing, handles };
  });
  return {
    layers: drawn.flatMap(({ layers }) => layers),
    missing: drawn.flatMap(({ missing }) => missing),
    handles: drawn.flatMap(({ handles = [] }) => handles),
  };
}

/** The reason stands behind the name if it fits there, and otherwise below it. */
function headingOf(
  { heading, isChanged }: Panel,
  room: number,
  measure: Measure,
): { shapes: Shape[]; height: number } | null {
  if (heading === null) return null;
  const [name = "", ...rest] = heading.split(": ");
  const [reason, fill] = [rest.join(": "), isChanged ? "accent" : "text-2"];
  const names = wrap(name, nameFont, room, measure);
  const behind = measure(name, nameFont) + padding;
  const isBehind = behind + measure(reason, reasonFont) <= room;
  const reasons = wrap(reason, reasonFont, room, measure);
  const below = firstLine + (names.length - 1) * nextLine;
  return {
    shapes: [
      ...paragraph(names, 0, 3, nameFont, fill),
      ...paragraph(reasons, isBehind ? behind : 0, isBehind ? 5 : below - 3, reasonFont, fill),
    ],
    height: 2 + below + (isBehind ? 0 : reasons.length * nextLine),
  };
}

function withoutTarget(shape: Shape): Shape {
  const { target: _, ...rest } = shape;
  return rest;
}
