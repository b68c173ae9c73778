/** Shows the shapes of a story as SVG in the window. */
import { memo, type ReactNode } from "react";
import type { Picture } from "../../../shared/pictures/story/picture/picture.ts";
import {
  baselineOf,
  type Font,
  haloOf,
  type Measure,
  type Shape,
} from "../../../shared/pictures/drawing/shapes.ts";
import { pathOf } from "../../../shared/pictures/drawing/path.ts";
import type { TimelineTokens } from "../paint/tokens.ts";

const colourOf = (token: string | undefined) => (token === undefined ? "none" : `var(--lc-${token})`);
const round = (value: number) => Math.round(value * 10) / 10;

const lookOf = ({ fill, stroke, width, dash, opacity, target }: Shape) => ({
  fill: colourOf(fill),
  stroke: stroke && colourOf(stroke),
  strokeWidth: width,
  strokeDasharray: dash?.join(" "),
  opacity,
  "data-target": target && JSON.stringify(target),
});

type Outline = Extract<Shape, { kind: "path" | "circle" }>;

function elementOf(shapes: readonly Shape[], key: string): ReactNode {
  const shape = shapes[0]!;
  if (shape.kind === "box") {
    const { left, top, right, bottom } = shape.box;
    const [width, height] = [Math.max(0, round(right - left)), round(bottom - top)];
    return (
      <rect
        key={key}
        {...lookOf(shape)}
        x={round(left)}
        y={round(top)}
        width={width}
        height={height}
        rx={shape.radius && Math.min(shape.radius, width / 2, height / 2)}
      />
    );
  }
  if (shape.kind !== "text")
    return <path key={key} {...lookOf(shape)} d={(shapes as readonly Outline[]).map(pathOf).join("")} />;
  const { at, font, halo, text } = shape;
  return (
    <text
      key={key}
      {...lookOf(shape)}
      x={round(at[0])}
      y={round(baselineOf(shape))}
      fontSize={font.size}
      fontWeight={font.weight}
      fontFamily={font.isMono === true ? "var(--lc-mono)" : undefined}
      stroke={halo && colourOf(halo)}
      strokeWidth={haloOf(font)}
    >
      {text}
    </text>
  );
}

/**
 * Lines and signs with the same look are one element, and each element is named by what it shows. So a move of the
 * picture changes few attributes, which is what takes the browser's time.
 */
function elementsOf(layer: readonly Shape[]): ReactNode[] {
  const counts = new Map<string, number>();
  const groups = Map.groupBy(layer, (shape) => {
    const { fill, stroke, width, dash, opacity, target } = shape;
    const look = `${fill} ${stroke} ${width} ${dash?.join()} ${opacity} ${target && Object.values(target).join()}`;
    if (shape.kind === "path" || shape.kind === "circle") return look;
    const name = `${look} ${shape.kind === "text" ? shape.text : ""}`;
    counts.set(name, (counts.get(name) ?? 0) + 1);
    return `${name} ${counts.get(name)}`;
  });
  return [...groups].map(([key, shapes]) => elementOf(shapes, key));
}

export const Shapes = memo(function Shapes({ layers }: Pick<Picture, "layers">) {
  return layers.map((layer, index) => <g key={index}>{elementsOf(layer)}</g>);
});

const fontOf = ({ size, weight, isMono }: Font, { font, mono }: TimelineTokens) =>
  `${weight} ${size}px ${isMono === true ? mono : font}`;

/** Measures text in the fonts of these tokens, and remembers the results. */
export function measureIn(tokens: TimelineTokens): Measure {
  const ctx = document.createElement("canvas").getContext("2d")!;
  const widths = new Map<string, number>();
  return (text, font) => {
    const name = `${font.size} ${font.weight} ${font.isMono} ${text}`;
    if (widths.size > 5_000) widths.clear();
    if (!widths.has(name)) {
      ctx.font = fontOf(font, tokens);
      widths.set(name, ctx.measureText(text).width);
    }
    return widths.get(name)!;
  };
}
