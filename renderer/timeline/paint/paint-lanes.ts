/** Paints the layers under the events: partitions, beliefs, and the lanes with the states of their nodes. */
import { type Gap, gapLabels } from "../../../shared/trace/gaps.ts";
import { isOrderly } from "../../../shared/trace/faults/processes.ts";
import { endLabel } from "../../../shared/pictures/story/down-faults.ts";
import type { NodeId } from "../../../shared/ids.ts";
import type { Band } from "../../../shared/trace/faults/bands.ts";
import type { MemberStatus } from "../../../shared/events/names.ts";
import { traceCross } from "../../base/ui/glyphs.ts";
import type { PartitionBand, Row } from "../lanes/layout.ts";
import { areApart, sideOf } from "../../../shared/trace/faults/sides.ts";
import { fillRect, hatch, type Pen, prepareHalo, setFont, setStroke, strokeLine } from "./canvas.ts";
import { pxAt } from "../navigation/view.ts";
import type { Picture } from "./picture.ts";

type DownBand = Extract<Band, { kind: "down" }>;
type RestartBand = Extract<Band, { kind: "restart" }>;
type Span = readonly [left: number, right: number];

export type Axis = Pick<Picture, "layout" | "view" | "tracks" | "now">;

/** Position in px of a moment in a lane. Null means now. */
export function pxOfTime({ layout, view, tracks, now }: Axis, node: NodeId, at: number | null): number {
  return pxAt({ layout, view }, tracks.xOfTime(node, at ?? now));
}

function stretch(picture: Picture, band: Band, node: NodeId): Span | null {
  const { layout } = picture;
  const left = pxOfTime(picture, node, band.from);
  const right = band.to === null ? endOfLane(picture, node) : pxOfTime(picture, node, band.to);
  if (right < layout.gutter || left > layout.width) return null;
  return [Math.max(left, layout.gutter - 20), Math.min(Math.max(right, left + 2), layout.width + 20)];
}

/** Position in px where a lane ends now. On axes 2 and 3 that is after its last event. */
export function endOfLane(picture: Axis, node: NodeId): number {
  return pxOfTime(picture, node, null);
}

export function paintBands(picture: Picture): void {
  for (const band of picture.bands) if (band.kind === "partition") paintPartition(picture, band);
}

function paintPartition(picture: Picture, band: PartitionBand): void {
  const { ctx, layout, tokens } = picture;
  const borders: [left: number, right: number, y: number][] = [];
  let previous: { row: Row; span: Span } | null = null;
  for (const row of layout.rows) {
    if (previous?.row.index === row.index) continue;
    const span = stretch(picture, band, row.node);
    const side = sideOf(band.groups, row.node);
    if (side === -1 && band.groups.length > 0) continue;
    if (span !== null) {
      const [[from, to], height] = [span, row.bottom - row.top];
      fillRect(ctx, tokens.cutSoft, [from, row.top, to - from, height + 0.5]);
      // Without this line, a partition and the one that takes its place would look like one.
      fillRect(ctx, tokens.cut, [from, row.top, 1, height], 0.4);
      if (previous !== null && areApart(band.groups, previous.row.node, row.node)) {
        const left = Math.min(span[0], previous.span[0]);
        borders.push([left, Math.max(span[1], previous.span[1]), row.top]);
      }
      previous = { row, span };
    }
  }
  for (const border of borders) paintCut(picture, ...border);
}

/** Paints the partition itself: a torn line between the sides. */
function paintCut({ ctx, radius, tokens }: Picture, left: number, right: number, y: number): void {
  const tooth = radius * 0.95;
  setStroke(ctx, tokens.cut, Math.min(tokens.stroke * 1.2, radius * 0.45));
  ctx.lineJoin = "miter";
  ctx.beginPath();
  ctx.moveTo(left, y);
  let up = true;
  for (let x = left; x < right; x += tooth) {
    ctx.lineTo(Math.min(x + tooth, right), y + (up ? -tooth : tooth) * 0.42);
    up = !up;
  }
  ctx.stroke();
}

interface Stripe {
  readonly status: MemberStatus;
  readonly left: number;
  right: number;
}

/**
 * Paints one thin line per observer. Alive is a hair line, suspect is dashed and dead is thick, so that colour is not
 * the only sign.
 */
export function paintStripes(picture: Picture): void {
  const { layout, lanes } = picture;
  const shown = lanes.filter((node) => layout.byNode.has(node));
  for (const row of layout.rows) {
    const observers = shown.filter((node) => node !== row.node);
    if (!layout.hasAllStripes) paintWorst(picture, row, observers);
    else
      for (const [index, observer] of observers.entries())
        for (const stripe of stripesOf(picture, row, observer)) paintStripe(picture, row, stripe, index);
  }
  picture.ctx.setLineDash([]);
  picture.ctx.globalAlpha = 1;
}

/** The beliefs of one observer that are in view. */
function stripesOf(picture: Picture, row: Row, observer: NodeId): Stripe[] {
  const { beliefs, isWhole, layout, now } = picture;
  const changes = beliefs.of(row.node, observer);
  const stripes: Stripe[] = [];
  for (let index = 0; index < changes.length; index++) {
    const { at, status } = changes[index]!;
    if (at > now) break;
    const isDoubt = status === "suspect" || status === "dead";
    if (status === null || !(isDoubt || (isWhole && layout.hasAllStripes))) continue;
    const left = Math.max(layout.gutter - 10, pxOfTime(picture, row.node, at));
    const right = Math.min(
      layout.width + 10,
      pxOfTime(picture, row.node, Math.min(now, changes[index + 1]?.at ?? now)),
    );
    if (right > left) stripes.push({ status, left, right });
  }
  return stripes;
}

function paintStripe(
  { ctx, tokens }: Picture,
  row: Row,
  { status, left, right }: Stripe,
  index: number,
): void {
  const y = row.stripeTop + (index + 0.5) * row.stripeStep;
  ctx.strokeStyle = tokens[status];
  ctx.globalAlpha = status === "alive" ? 0.4 : 1;
  ctx.lineWidth = status === "alive" ? 1 : Math.max(1, row.stripeStep * 0.72);
  ctx.setLineDash(status === "suspect" ? [4, 2.5] : status === "left" ? [1, 2] : []);
  strokeLine(ctx, left, y, right, y);
}

/** Overlapping stripes are joined, or the dashes of many observers would add up to a solid line. */
function paintWorst(picture: Picture, row: Row, observers: readonly NodeId[]): void {
  const all = observers
    .flatMap((observer) => stripesOf(picture, row, observer))
    .sort((a, b) => a.left - b.left);
  for (const status of ["suspect", "dead"]) {
    const joined: Stripe[] = [];
    for (const stripe of all.filter((each) => each.status === status)) {
      const last = joined.at(-1);
      if (last === undefined || last.right < stripe.left) joined.push(stripe);
      else last.right = Math.max(last.right, stripe.right);
    }
    for (const stripe of joined) paintStripe(picture, row, stripe, 0);
  }
}

export function paintLanes(picture: Picture): void {
  const { ctx, layout, tokens, tracks, selection } = picture;
  for (const row of layout.rows) {
    const isSelected = selection?.kind === "node" && selection.node === row.node;
    if (isSelected)
      fillRect(ctx, tokens.accent, [layout.gutter, row.top, layout.width, row.bottom - row.top], 0.09);
    const first = tracks.of(row.node)?.events[0];
    const begin = first === undefined ? layout.width : pxOfTime(picture, row.node, first.at);
    const shown = picture.ends?.find((end) => end.row === row)?.x ?? endOfLane(picture, row.node);
    const end = first === undefined ? layout.width : shown;
    // Lines that stand close together would outweigh the events on them.
    const isClose = layout.lane < tokens.size * 2;
    [ctx.lineWidth, ctx.globalAlpha] = isClose ? [1, 0.8] : [tokens.stroke, 1];
    ctx.strokeStyle = tokens.faint;
    strokeLane(picture, row, begin, end);
    ctx.globalAlpha = 1;
  }
}

/** Paints what happened to the processes over their lanes: killed, paused, started again. */
export function paintStates(picture: Picture): void {
  for (const row of picture.layout.rows)
    for (const band of picture.bands)
      if ("node" in band && band.node === row.node) paintState(picture, row, band);
}

/** Draws a stretch of a lane with the current pen. It is interrupted wherever its node was down or paused. */
function strokeLane(picture: Picture, row: Row, begin: number, end: number): void {
  const { ctx, layout } = picture;
  const holes = picture.bands
    .filter((band) => (band.kind === "down" || band.kind === "paused") && band.node === row.node)
    .map((band) => stretch(picture, band, row.node))
    .filter((span) => span !== null)
    .sort((a, b) => a[0] - b[0]);
  let x = Math.max(begin, layout.gutter - 10);
  ctx.beginPath();
  for (const [left, right] of [...holes, [end, end] as const]) {
    const stop = Math.min(left, end, layout.width + 10);
    if (stop > x) {
      ctx.moveTo(x, row.y);
      ctx.lineTo(stop, row.y);
    }
    x = Math.max(x, right);
  }
  ctx.stroke();
}

function paintState(picture: Picture, row: Row, band: Band): void {
  const span = stretch(picture, band, row.node);
  if (span === null) return;
  if (band.kind === "paused") paintPause(picture, row, span);
  else if (band.kind === "down") paintDown(picture, row, band, span);
  else if (band.kind === "gap") paintGap(picture, row, band, span);
  else if (band.kind === "restart") paintNotch(picture, row, span[0], band);
}

function paintPause(picture: Picture, row: Row, [left, right]: Span): void {
  const { ctx, layout, radius, tokens } = picture;
  const half = radius * 1.55;
  setStroke(ctx, tokens.warning, tokens.stroke);
  ctx.setLineDash([tokens.size * 0.35, tokens.size * 0.25]);
  ctx.strokeRect(left, row.y - half, right - left, half * 2);
  ctx.setLineDash([]);
  const start = freeFrom(picture, row, Math.max(left, layout.gutter)) + half;
  if (row.bottom - row.top >= tokens.size) caption(picture, row, "paused", [start, right], tokens.warning);
}

/** The first place from `x` on that no mark of the lane covers. */
function freeFrom({ radius, scene }: Picture, row: Row, x: number): number {
  let free = x;
  for (const mark of scene.marks) {
    const isInTheWay = mark.row.node === row.node && mark.x - radius < free + radius * 3;
    if (isInTheWay && mark.x2 + radius > free) free = mark.x2 + radius;
  }
  return free;
}

/** As in the story: a cross, and faint dots across the gap in the lane. */
function paintDown(picture: Picture, row: Row, band: DownBand, [left, right]: Span): void {
  const { ctx, layout, radius, tokens } = picture;
  const colour = isOrderly(band.how) ? tokens.text3 : tokens.danger;
  // In lanes that are too thin for a cross, only a tint can be seen.
  if (layout.lane < tokens.size && band.how !== "removed")
    fillRect(ctx, colour, [left, row.top, right - left, row.bottom - row.top], 0.3);
  if (band.how !== "removed") {
    setStroke(ctx, tokens.faint, tokens.stroke);
    ctx.setLineDash([tokens.stroke, tokens.size * 0.5]);
    strokeLine(ctx, left, row.y, right, row.y);
    ctx.setLineDash([]);
  }
  setStroke(ctx, colour, tokens.stroke * 1.6);
  ctx.beginPath();
  traceCross(ctx, left, row.y, radius);
  ctx.stroke();
  if (layout.lane < tokens.size || row.group?.collapsed === true) return;
  const start = freeFrom(picture, row, Math.max(left + radius, layout.gutter)) + radius;
  // The next event stands at the end.
  caption(picture, row, endLabel(picture.eventLog, band), [start, right - radius], colour);
}

const clockLabels = {
  restored: "clock restored",
  lost: "clock lost",
  new: "without a clock",
} as const;

/** The state that a node kept over a restart: "clock lost, 12 keys kept". `other` is named when it kept no keys. */
export function notchText({ clock, keys }: RestartBand, other: string | null): string {
  const data = keys === 0 ? (other ?? "no data") : `${keys} ${keys === 1 ? "key" : "keys"} kept`;
  return `${clockLabels[clock]}, ${data}`;
}

function paintNotch({ ctx, radius, tokens }: Picture, row: Row, x: number, band: RestartBand): void {
  const isGood = band.clock === "restored";
  const r = radius * 1.25;
  ctx.strokeStyle = ctx.fillStyle = isGood ? tokens.text2 : tokens.danger;
  ctx.lineWidth = tokens.stroke * 1.3;
  strokeLine(ctx, x, row.y - r * 1.5, x, row.y + r * 1.5);
  ctx.beginPath();
  ctx.moveTo(x, row.y - r * 1.6);
  ctx.lineTo(x + r, row.y - r * 2.2);
  ctx.lineTo(x, row.y - r * 2.8);
  if (isGood) ctx.fill();
  else {
    ctx.closePath();
    ctx.stroke();
  }
}

/** Writes a word in its colour, if there is room for it. */
function caption({ ctx, tokens }: Pen, row: Row, word: string, [left, right]: Span, colour: string): void {
  const y = row.y + tokens.size * 0.3;
  ctx.font = `650 ${tokens.size * 0.9}px ${tokens.font}`;
  if (ctx.measureText(word).width > right - left) return;
  prepareHalo({ ctx, tokens }, "alphabetic");
  ctx.strokeText(word, left, y);
  ctx.fillStyle = colour;
  ctx.fillText(word, left, y);
}

const teeth = 6;

/** A gap of the recording is a grey, hatched piece that is torn out of a lane, with the reason in words. */
function paintGap(picture: Picture, row: Row, gap: Gap, [left, right]: readonly [number, number]): void {
  const { ctx, layout, tokens } = picture;
  const half = Math.max(2, Math.min(tokens.size * 1.2, (row.bottom - row.top) * 0.4));
  const rect = [left, row.y - half, right - left, half * 2] as const;
  const step = tokens.size * 0.6;
  fillRect(ctx, tokens.surface2, rect);
  setStroke(ctx, tokens.text3, tokens.stroke * 0.6);
  ctx.globalAlpha = 0.55;
  hatch(ctx, rect, left - Math.ceil((half * 2) / step) * step, step);
  ctx.globalAlpha = 1;
  const tooth = Math.min(tokens.size * 0.3, (right - left) / 3);
  const trace = (x: number, inwards: number, down: number) => {
    for (let index = 0; index <= teeth; index++)
      ctx.lineTo(x + (index % 2) * inwards, row.y + down * half * ((2 * index) / teeth - 1));
  };
  ctx.lineWidth = tokens.stroke * 0.8;
  ctx.beginPath();
  trace(left, tooth, 1);
  trace(right, gap.to === null ? 0 : -tooth, -1);
  ctx.closePath();
  ctx.stroke();

  if (half * 2 < tokens.size || row.group?.collapsed === true) return;
  const [from, to] = [Math.max(left, layout.gutter), Math.min(right, layout.width)];
  setFont(ctx, `650 ${tokens.size}px ${tokens.font}`);
  const label = [...gapLabels(gap), "not recorded", "?"].find(
    (text) => ctx.measureText(text).width + tokens.size * 1.6 < to - from,
  );
  if (label === undefined) return;
  const { width } = ctx.measureText(label);
  const x = (from + to - width) / 2;
  fillRect(ctx, tokens.surface, [x - 4, row.y - tokens.size * 0.65, width + 8, tokens.size * 1.3]);
  ctx.fillStyle = tokens.text;
  ctx.fillText(label, x, row.y);
}
