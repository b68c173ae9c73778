/**
 * Records what the timeline paints, as SVG with real paths and text. It takes the place of the drawing methods of a real
 * canvas context. That context still keeps the styles, resolves colours and measures text.
 */
import { markupOf } from "../../shared/text/escape.ts";

const short = (value: number) => Math.round(value * 100) / 100;

type Attributes = Readonly<Record<string, string | number | false>>;

function element(name: string, attributes: Attributes, content?: string): string {
  const pairs = Object.entries(attributes).map(([key, value]) =>
    value === false ? "" : ` ${key}="${typeof value === "number" ? short(value) : markupOf(value)}"`,
  );
  return `<${name}${pairs.join("")}${content === undefined ? "/>" : `>${content}</${name}>`}`;
}

/** The methods of a context that build a path. `take` returns its SVG data. */
function pathRecorder() {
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
    rect: (...box: Box) => add(boxData(...box)),
    /** In two halves, because one SVG arc cannot be a whole circle. */
    arc(x: number, y: number, r: number, from: number, to: number) {
      const at = (angle: number) => [x + r * Math.cos(angle), y + r * Math.sin(angle)] as const;
      lineTo(...at(from));
      for (const angle of [(from + to) / 2, to]) add("A", r, r, 0, 0, 1, ...at(angle));
    },
    roundRect(x: number, y: number, width: number, height: number, radius: number) {
      const r = Math.min(radius, width / 2, height / 2);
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

type Box = [x: number, y: number, width: number, height: number];
const boxData = (...[x, y, width, height]: Box) =>
  `M${short(x)} ${short(y)}h${short(width)}v${short(height)}h${short(-width)}Z`;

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
function textElement(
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
  // With its length given, a text keeps its room where the reader has another font.
  const place = {
    x,
    y: y - alphabeticBaseline,
    textLength: width,
    lengthAdjust: "spacingAndGlyphs",
    "text-anchor": anchors[ctx.textAlign],
  };
  return element("text", { ...place, ...font, ...paint }, markupOf(text));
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
      fillRect: (...box: Box) => draw(boxData(...box), fillOf(ctx)),
      strokeRect: (...box: Box) => draw(boxData(...box), strokeOf(ctx)),
      fillText: (text: string, x: number, y: number) => lines.push(textElement(ctx, fillOf(ctx), text, x, y)),
      strokeText: (text: string, x: number, y: number) =>
        lines.push(textElement(ctx, strokeOf(ctx), text, x, y)),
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
  const root = { xmlns: "http://www.w3.org/2000/svg", width, height, viewBox: `0 0 ${width} ${height}` };
  return `${element("svg", root, `\n${[...lines, ...ends].filter(Boolean).join("\n")}\n`)}\n`;
}
