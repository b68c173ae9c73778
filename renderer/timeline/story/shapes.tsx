/** Shows the shapes of a story: as SVG in the window, and on a canvas for pictures. */
import { memo } from "react";
import type { Font, Measure, Shape } from "../../../shared/story/picture/shapes.ts";
import type { TimelineTokens } from "../tokens.ts";

const colourOf = (token: string | undefined) => (token === undefined ? "none" : `var(--lc-${token})`);
const round = (value: number) => Math.round(value * 10) / 10;

function ShapeElement({ shape }: { readonly shape: Shape }) {
  const { fill, stroke, width, dash, opacity, target } = shape;
  const look = {
    fill: colourOf(fill),
    stroke: stroke && colourOf(stroke),
    strokeWidth: width,
    strokeDasharray: dash?.join(" "),
    opacity,
    "data-target": target && JSON.stringify(target),
  };
  switch (shape.kind) {
    case "box": {
      const { left, top, right, bottom } = shape.box;
      return (
        <rect
          {...look}
          x={round(left)}
          y={round(top)}
          width={Math.max(0, round(right - left))}
          height={round(bottom - top)}
          rx={shape.radius}
        />
      );
    }
    case "circle":
      return <circle {...look} cx={round(shape.centre[0])} cy={round(shape.centre[1])} r={shape.radius} />;
    case "path":
      return (
        <path
          {...look}
          d={`M${shape.points.map(([x, y]) => `${round(x)} ${round(y)}`).join("L")}${shape.isClosed === true ? "Z" : ""}`}
        />
      );
    case "text": {
      const { at, font, halo, text } = shape;
      return (
        <text
          {...look}
          x={round(at[0])}
          y={round(at[1] + font.size * baseline)}
          fontSize={font.size}
          fontWeight={font.weight}
          fontFamily={font.isMono === true ? "var(--lc-mono)" : undefined}
          stroke={halo && colourOf(halo)}
          strokeWidth={font.size * haloWidth}
        >
          {text}
        </text>
      );
    }
    default:
      return shape satisfies never;
  }
}

/** In multiples of the font size: from the middle of a line to its baseline, and the halo around letters. */
const baseline = 0.35;
const haloWidth = 0.22;

export const Shapes = memo(function Shapes({ shapes }: { readonly shapes: readonly Shape[] }) {
  return shapes.map((shape, index) => <ShapeElement key={index} shape={shape} />);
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

export function paintShapes(
  ctx: CanvasRenderingContext2D,
  shapes: readonly Shape[],
  tokens: TimelineTokens,
): void {
  const style = getComputedStyle(document.body);
  const colour = (token: string) => style.getPropertyValue(`--lc-${token}`).trim();
  [ctx.lineCap, ctx.lineJoin] = ["round", "round"];
  for (const shape of shapes) {
    ctx.globalAlpha = shape.opacity ?? 1;
    ctx.setLineDash([...(shape.dash ?? [])]);
    if (shape.fill !== undefined) ctx.fillStyle = colour(shape.fill);
    if (shape.kind === "text") {
      const { at, font, halo, text } = shape;
      const y = at[1] + font.size * baseline;
      ctx.font = fontOf(font, tokens);
      if (halo !== undefined) {
        [ctx.strokeStyle, ctx.lineWidth] = [colour(halo), font.size * haloWidth];
        ctx.strokeText(text, at[0], y);
      }
      ctx.fillText(text, at[0], y);
      continue;
    }
    ctx.beginPath();
    if (shape.kind === "circle") ctx.arc(...shape.centre, shape.radius, 0, 2 * Math.PI);
    else if (shape.kind === "box") {
      const { left, top, right, bottom } = shape.box;
      ctx.roundRect(left, top, right - left, bottom - top, shape.radius ?? 0);
    } else {
      for (const [index, point] of shape.points.entries()) ctx[index === 0 ? "moveTo" : "lineTo"](...point);
      if (shape.isClosed === true) ctx.closePath();
    }
    if (shape.fill !== undefined) ctx.fill();
    if (shape.stroke === undefined) continue;
    [ctx.strokeStyle, ctx.lineWidth] = [colour(shape.stroke), shape.width ?? 1];
    ctx.stroke();
  }
}
