/** Paints the names of the lanes with their pins, groups and states, and the scroll bar. */
import { isOrderly } from "../../../shared/trace/faults/processes.ts";
import { endLabel } from "../../../shared/pictures/story/down-faults.ts";
import { nodeTone } from "../../../shared/pictures/story/tones.ts";
import { abbreviate } from "../../../shared/text/abbreviate.ts";
import { partitionIn, type Row, scrollBarPx } from "../lanes/layout.ts";
import { sideOf } from "../../../shared/trace/faults/sides.ts";
import { laneName } from "../../../shared/trace/imported/sketched.ts";
import { fillRect, setFont } from "./canvas.ts";
import { statusLabel } from "../../../shared/trace/faults/labels.ts";
import { cutToFit } from "./paint-notes.ts";
import type { Picture } from "./picture.ts";

export function paintGutter(picture: Picture): void {
  const { bands, ctx, layout, now, tokens, tracks, view } = picture;
  fillRect(ctx, tokens.surface, [0, layout.axisBottom, layout.gutter, layout.height]);
  fillRect(ctx, tokens.surface2, [0, 0, layout.gutter, layout.axisBottom - 1]);
  fillRect(ctx, tokens.line, [layout.gutter - 1, 0, 1, layout.height]);
  const partition = partitionIn(bands, tracks.timeAt(view.from), Math.min(now, tracks.timeAt(view.to)));
  // Lanes may be thinner than the smallest readable text. Then only some of them are named.
  const namedEvery = Math.ceil((tokens.size * 0.8) / layout.lane);
  for (const [index, row] of layout.rows.entries()) {
    const above = layout.rows[index - 1];
    if (above?.index === row.index) continue;
    const isBelowPins = above?.isPinned === true && !row.isPinned;
    const left = above?.zone === row.zone && !isBelowPins ? layout.zones : 0;
    ctx.fillStyle = isBelowPins ? tokens.text3 : tokens.line;
    if (isBelowPins || (index > 0 && layout.lane > tokens.size * 2))
      ctx.fillRect(left, Math.round(row.top), (isBelowPins ? layout.width : layout.gutter) - left, 1);
    const side = partition === null ? -1 : sideOf(partition.groups, row.node);
    if (side >= 0)
      fillRect(ctx, tokens.cut, [0, row.top, tokens.stroke * 2, layout.lane], side % 2 === 0 ? 1 : 0.45);
    if (row.zone !== above?.zone) paintZone(picture, layout.rows.slice(index));
    if (row.group !== null) paintBracket(picture, row, above?.group !== row.group);
    ctx.translate(layout.zones, 0);
    if (row.isPinned) paintPin(picture, row);
    if (row.index % namedEvery === 0) paintName(picture, row);
    ctx.translate(-layout.zones, 0);
  }
  paintScrollBar(picture);
}

function paintName(picture: Picture, row: Row): void {
  const { ctx, eventLog, layout, selection, tokens } = picture;
  const em = tokens.size;
  const mates =
    row.group?.collapsed === true ? layout.rows.filter(({ index }) => index === row.index) : [row];
  const isSelected = selection?.kind === "node" && mates.some(({ node }) => node === selection.node);
  ctx.fillStyle = isSelected ? tokens.accent : tokens.text;
  setFont(ctx, `600 ${Math.max(em * 0.75, Math.min(em, layout.lane * 0.7))}px ${tokens.font}`);
  const room = layout.names - layout.zones - em * 2.5;
  ctx.fillText(
    mates.length > 1 ? `${mates.length} nodes` : fittedName(picture, row, room),
    em * 1.9,
    row.y,
    room,
  );
  if (mates.length > 1) return;
  ctx.fillStyle = tokens.nodes[nodeTone(row.node, eventLog.lanes)];
  ctx.beginPath();
  ctx.arc(em * 1.2, row.y, Math.min(em * 0.36, layout.lane * 0.35), 0, Math.PI * 2);
  ctx.fill();
  paintStatus(picture, row.node, row.y + em * 1.25, row.stripeTop);
  if (layout.lane > em * 2.7) paintOpinion(picture, row);
}

/** A name that is a little too long is set narrower. */
function fittedName({ ctx, eventLog }: Picture, { node }: Row, room: number): string {
  const name = laneName(eventLog, node);
  const share = (room * 1.1) / ctx.measureText(name).width;
  if (share >= 1) return name;
  const names = eventLog.lanes.map((lane) => laneName(eventLog, lane));
  return abbreviate(name, names, Math.floor(Array.from(name).length * share));
}

function paintPin({ ctx, tokens }: Picture, { y }: Row): void {
  const r = tokens.size * 0.2;
  ctx.fillStyle = tokens.accent;
  ctx.beginPath();
  ctx.arc(r * 2.5, y - r, r, 0, Math.PI * 2);
  ctx.fill();
  ctx.fillRect(r * 2.5 - 0.5, y - r, 1, r * 3.2);
}

/** Paints a line along the lanes of a group, with the group's name beside the first one. */
function paintBracket({ ctx, layout, tokens }: Picture, row: Row, isFirst: boolean): void {
  const left = layout.names - tokens.size * 0.5;
  const gap = isFirst ? 3 : 0;
  fillRect(ctx, tokens.text2, [left, row.top + gap, tokens.stroke, layout.lane - gap]);
  if (!isFirst) return;
  setFont(ctx, `550 ${tokens.size * 0.82}px ${tokens.font}`);
  ctx.fillText(cutToFit(ctx, row.group!.name, layout.gutter - layout.names - 2), layout.names, row.y);
}

/** Paints the name of the first row's zone, and a bracket around the rows that follow in that zone. */
function paintZone({ ctx, layout, tokens }: Picture, rows: readonly Row[]): void {
  const { zone, top } = rows[0]!;
  if (zone === undefined) return;
  const { bottom } = rows.find((_, index) => rows[index + 1]?.zone !== zone)!;
  const [em, inset] = [tokens.size, Math.min(tokens.size * 0.4, layout.lane * 0.15)];
  const [x, height] = [layout.zones - em * 0.2, bottom - top - 2 * inset];
  fillRect(ctx, tokens.text3, [x, top + inset, 1, height]);
  for (const y of [top + inset, bottom - inset]) fillRect(ctx, tokens.text3, [x, y, em * 0.35, 1]);
  setFont(ctx, `600 ${em * 0.9}px ${tokens.font}`);
  ctx.fillStyle = tokens.text3;
  ctx.fillText(cutToFit(ctx, zone, x - em), em * 0.7, (top + bottom) / 2);
}

function paintScrollBar({ ctx, layout, tokens }: Picture): void {
  const { byNode, height, rows, scroll, scrollMax, top, width } = layout;
  if (scrollMax === 0) return;
  const room = height - top;
  const thumb = (room * room) / (room + scrollMax);
  fillRect(ctx, tokens.surface2, [width - scrollBarPx, top, scrollBarPx, room]);
  ctx.fillStyle = tokens.text3;
  ctx.beginPath();
  ctx.roundRect(
    width - scrollBarPx + 2,
    top + (scroll / scrollMax) * (room - thumb),
    scrollBarPx - 4,
    thumb,
    3,
  );
  ctx.fill();
  setFont(ctx, `500 ${tokens.size * 0.78}px ${tokens.font}`);
  ctx.fillText(`${rows.length} of ${byNode.size}`, tokens.size * 0.9, top - tokens.size * 0.8);
}

/** Writes the worst belief at the right end of the view beside the thin lines under a lane. */
function paintOpinion(picture: Picture, row: Row): void {
  const { beliefs, ctx, isWhole, lanes, layout, now, tokens, tracks, view } = picture;
  const at = Math.min(now, tracks.timeAt(view.to));
  const counts = { alive: 0, suspect: 0, dead: 0, left: 0 };
  for (const observer of lanes) {
    if (observer === row.node) continue;
    const status = beliefs.of(row.node, observer).findLast((change) => change.at <= at)?.status ?? null;
    if (status !== null) counts[status] += 1;
  }
  // A count alone would read as the name of a node.
  const of = `of ${counts.alive + counts.suspect + counts.dead}`;
  const text =
    counts.dead > 0
      ? `${counts.dead} ${of} say dead`
      : counts.suspect > 0
        ? `${counts.suspect} ${of} suspect`
        : counts.alive > 0 && isWhole
          ? "seen alive"
          : "";
  const isBad = counts.dead + counts.suspect > 0;
  ctx.font = `500 ${tokens.size * 0.72}px ${tokens.font}`;
  ctx.fillStyle = counts.dead > 0 ? tokens.dead : isBad ? tokens.suspect : tokens.text3;
  const y = Math.min((row.stripeTop + row.bottom) / 2, row.bottom - tokens.size * 0.5);
  ctx.fillText(text, tokens.size * 0.9, y, layout.names - layout.zones - tokens.size * 1.2);
}

/** Writes the state of a node below its name, at the right end of the view, unless it is simply running. */
function paintStatus(
  { bands, ctx, eventLog, halts, now, tokens, tracks, view }: Picture,
  node: string,
  y: number,
  limit: number,
): void {
  if (y + tokens.size * 0.4 > limit) return;
  const at = Math.min(now, tracks.timeAt(view.to));
  const state = bands.findLast(
    (band) =>
      (band.kind === "down" || band.kind === "paused" || band.kind === "gap") &&
      band.node === node &&
      band.from <= at &&
      (band.to === null || band.to > at),
  );
  const halt = halts?.get(node);
  const word =
    halt ?? (state && (state.kind === "down" ? state.how : state.kind === "gap" ? "not recorded" : "paused"));
  if (word === undefined) return;
  ctx.font = `600 ${tokens.size * 0.8}px ${tokens.font}`;
  ctx.fillStyle =
    word === "paused"
      ? tokens.warning
      : word === "not recorded" || isOrderly(word)
        ? tokens.text3
        : tokens.danger;
  ctx.fillText(
    halt === undefined && state?.kind === "down" ? endLabel(eventLog, state) : statusLabel(word),
    tokens.size * 1.9,
    y,
  );
}
