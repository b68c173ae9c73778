/**
 * Records what the timeline paints, as SVG with real paths and text. It takes the place of the drawing methods of a real
 * canvas context. That context still keeps the styles, resolves colours and measures text.
 */
import { pathRecorder, type Rect, rectData, short } from "../../shared/pictures/handouts/path.ts";
import { type Attributes, element, svgFile, textElement } from "../../shared/pictures/handouts/svg.ts";

function fillOf({ fillStyle, globalAlpha }: CanvasRenderingContext2D): Attributes {
  return { fill: fillStyle as string, "fill-opacity": globalAlpha < 1 && globalAlpha };
}

function strokeOf(ctx: CanvasRenderingContext2D): Attributes {
  const { strokeStyle, globalAlpha, lineWidth, lineJoin, lineCap } = ctx;
  return {
    fill: "none",
    stroke: strokeStyle as string,
    "stroke-width": lineWidth,
    "stroke-opacity": globalAlpha < 1 && globalAlpha,
    "stroke-linejoin": lineJoin !== "miter" && lineJoin,
    "stroke-linecap": lineCap !== "butt" && lineCap,
    "stroke-dasharray": ctx.getLineDash().map(short).join(" ") || false,
  };
}

const anchors = { start: false, left: false, center: "middle", right: "end", end: "end" } as const;

/** Many SVG readers know only the alphabetic baseline, so the text is moved to it. */
function textOf(
  ctx: CanvasRenderingContext2D,
  paint: Attributes,
  text: string,
  x: number,
  y: number,
): string {
  const { style } = document.createElement("span");
  style.font = ctx.font;
  const font = {
    "font-family": style.fontFamily.replaceAll('"', "'"),
    "font-size": style.fontSize,
    "font-weight": style.fontWeight,
  };
  const { alphabeticBaseline, width } = ctx.measureText(text);
  const place = { x, y: y - alphabeticBaseline, "text-anchor": anchors[ctx.textAlign] };
  return textElement(text, width, { ...place, ...font, ...paint });
}

export function svgOf(width: number, height: number, paint: (ctx: CanvasRenderingContext2D) => void): string {
  const ctx = document.createElement("canvas").getContext("2d")!;
  const [save, restore] = [ctx.save.bind(ctx), ctx.restore.bind(ctx)];
  const path = pathRecorder();
  const lines: string[] = [];
  /** For each saved state: the tags that end its clips. */
  const ends = [""];
  const draw = (d: string, style: Attributes) => d !== "" && lines.push(element("path", { d, ...style }));
  paint(
    Object.assign(ctx, path.methods, {
      fill: () => draw(path.take(), fillOf(ctx)),
      stroke: () => draw(path.take(), strokeOf(ctx)),
      fillRect: (...rect: Rect) => draw(rectData(...rect), fillOf(ctx)),
      strokeRect: (...rect: Rect) => draw(rectData(...rect), strokeOf(ctx)),
      fillText: (text: string, x: number, y: number) => lines.push(textOf(ctx, fillOf(ctx), text, x, y)),
      strokeText: (text: string, x: number, y: number) => lines.push(textOf(ctx, strokeOf(ctx), text, x, y)),
      clip(rule?: CanvasFillRule) {
        const id = `clip-${lines.length}`;
        lines.push(
          element("clipPath", { id }, element("path", { d: path.take(), "clip-rule": rule ?? false })),
          `<g clip-path="url(#${id})">`,
        );
        ends.push(`${ends.pop()!}</g>`);
      },
      save() {
        save();
        ends.push("");
      },
      restore() {
        restore();
        lines.push(ends.pop()!);
      },
    }),
  );
  return svgFile(width, height, [...lines, ...ends]);
}
