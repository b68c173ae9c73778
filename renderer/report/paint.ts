/** Paints the bars of a report's history over an axis of time. */
import { scaleLinear } from "d3-scale";
import type { Bar, Course } from "../../shared/report/types.ts";
import type { TimelineTokens } from "../timeline/paint/tokens.ts";
import type { Rows, Span } from "./span.ts";

/** The room around a plot, in pixels. */
export const edge = { left: 72, right: 8, top: 20, bottom: 22 };

export interface Plot {
  readonly ctx: CanvasRenderingContext2D;
  readonly width: number;
  readonly height: number;
  readonly tokens: TimelineTokens;
  readonly course: Course;
  readonly span: Span;
  /** The colour of the successful operations of each function. */
  readonly colours: ReadonlyMap<string, string>;
}

export const xOf = ({ span, width }: Pick<Plot, "span" | "width">) =>
  scaleLinear(span, [edge.left, width - edge.right]);

const colourOf = ({ tokens, colours }: Plot, [, , , outcome, f]: Bar): string =>
  outcome === "ok" ? (colours.get(f) ?? tokens.text3) : outcome === "fail" ? tokens.danger : tokens.warning;

function write(
  { ctx }: Plot,
  text: string,
  x: number,
  y: number,
  colour: string,
  align: CanvasTextAlign = "left",
) {
  [ctx.fillStyle, ctx.textAlign] = [colour, align];
  ctx.fillText(text, x, y);
}

/** Paints the axis and the faults, then calls `paint`, which cannot draw beside the plot. */
function framed(plot: Plot, marks: readonly (readonly [y: number, text: string])[], paint: () => void): void {
  const { ctx, width, height, tokens, course, span } = plot;
  const [x, bottom] = [xOf(plot), height - edge.bottom];
  [ctx.font, ctx.textBaseline] = [`12px ${tokens.font}`, "middle"];
  for (const [y, text] of marks) {
    ctx.fillStyle = tokens.line;
    ctx.fillRect(edge.left, Math.round(y), width - edge.left - edge.right, 1);
    write(plot, text, edge.left - 8, y, tokens.text2, "right");
  }
  const isSeconds = span[1] - span[0] > 2_000;
  for (const tick of x
    .ticks(width / 130)
    .filter((each) => course.unit !== "order" || Number.isInteger(each))) {
    const number = Number((isSeconds ? tick / 1_000 : tick).toFixed(6));
    const text = course.unit === "order" ? String(tick) : `${number} ${isSeconds ? "s" : "ms"}`;
    write(plot, text, Math.min(x(tick), width - 24), bottom + 13, tokens.text3, "center");
  }
  ctx.save();
  ctx.beginPath();
  ctx.rect(edge.left, 0, width - edge.left - edge.right, bottom + 3);
  ctx.clip();
  let free = edge.left;
  for (const { name, from, to } of course.faults) {
    const [left, right] = [Math.max(edge.left, x(from)), Math.min(width, x(to ?? span[1]))];
    if (right < left) continue;
    [ctx.fillStyle, ctx.globalAlpha] = [tokens.cut, 0.12];
    ctx.fillRect(left, edge.top - 4, Math.max(2, right - left), bottom - edge.top + 4);
    ctx.globalAlpha = 1;
    const wide = ctx.measureText(name).width;
    const start = Math.min(left, width - edge.right - wide);
    if (start < free) continue;
    write(plot, name, start, 8, tokens.cut);
    free = start + wide + 10;
  }
  paint();
  ctx.restore();
}

const inView = ({ course, span }: Plot): Bar[] =>
  course.bars.filter(([, from, to]) => from <= span[1] && (to ?? from) >= span[0]);

export const rowHeightOf = ({ names }: Rows): number => Math.max(2, Math.min(26, 700 / names.length));

/** An operation that never ended has a short bar. */
const openWidth = 24;

export function extentOf(x: (time: number) => number, [, from, to]: Bar): Span {
  return [x(from), to === null ? x(from) + openWidth : Math.max(x(to), x(from) + 2)];
}

/** A bar has its words when there is room for them. Those of the proof have a frame. */
export function paintBars(plot: Plot, rows: Rows, selected: Bar | undefined): void {
  const { ctx, tokens, course, width } = plot;
  const [x, pitch] = [xOf(plot), rowHeightOf(rows)];
  const topOf = (bar: Bar) => edge.top + rows.ofLane[bar[0]]! * pitch + pitch * 0.12;
  const high = pitch * 0.76;
  const every = Math.ceil(14 / pitch);
  const names = rows.names.flatMap((name, row) =>
    row % every === 0
      ? [[edge.top + (row + 0.5) * pitch, name.length > 9 ? `…${name.slice(-8)}` : name] as const]
      : [],
  );
  const frame = (bar: Bar, colour: string) => {
    const [start, end] = extentOf(x, bar);
    const [left, right] = [Math.max(start, 0), Math.min(end, width)];
    [ctx.strokeStyle, ctx.lineWidth] = [colour, 2];
    if (left < right) ctx.strokeRect(left - 2, topOf(bar) - 1, right - left + 4, high + 2);
  };
  framed(plot, names, () => {
    const reached = new Map<string, number>();
    for (const bar of inView(plot)) {
      const [start, end] = extentOf(x, bar);
      const [left, right] = [Math.max(start, edge.left), Math.min(end, width)];
      // Bars that would cover the same pixels are painted once.
      const line = `${rows.ofLane[bar[0]]}${bar[3]}`;
      if (right < (reached.get(line) ?? 0) + 1) continue;
      reached.set(line, right);
      const isWide = right - left > 28 && pitch > 16;
      [ctx.fillStyle, ctx.globalAlpha] = [colourOf(plot, bar), isWide ? 0.22 : 0.85];
      ctx.fillRect(left, topOf(bar), right - left, high);
      ctx.globalAlpha = 1;
      if (!isWide) continue;
      ctx.fillRect(start, topOf(bar), 2, high);
      const room = Math.floor((right - left - 8) / 6.6);
      write(
        plot,
        bar[5].length > room ? `${bar[5].slice(0, room - 1)}…` : bar[5],
        left + 6,
        topOf(bar) + high / 2,
        tokens.text,
      );
    }
    for (const place of course.proof) frame(course.bars[place]!, tokens.text);
    if (selected !== undefined) frame(selected, tokens.accent);
  });
}
