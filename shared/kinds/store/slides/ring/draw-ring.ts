/** Draws the ring itself: an arc for each token, the keys as dots inside it, and what the newcomer takes. */
import { type Arc, arcsOf, movesBetween, turnOf } from "../../ring/arcs.ts";
import { onCircle, type Point } from "../../../../pictures/drawing/shapes.ts";
import { aimedAt, type ShapeBuilder, fonts } from "../../../../pictures/drawing/shape-builder.ts";
import type { TextRun } from "../../../../pictures/drawing/text.ts";
import { type Join, describeMoved } from "./join.ts";
import { placeKeys, spreadOnRing, type Warp } from "../../layout/ring.ts";

/** With more tokens, their discs would cover the arcs. */
const discsMax = 16;
const discRadius = 25;
/** A dot is drawn this far from the one before it, if need be nearer to the centre. */
const dotPitch = 17;

/** The point at a share of a full turn, at this distance outside the ring. */
type PointAt = (turn: number, outside?: number) => Point;

const hasDiscs = ({ after }: Join): boolean => after.points.length <= discsMax;

/** The newcomer has got nothing, and a node is down. */
const isStalled = (join: Join): boolean =>
  join.newcomer !== null && join.down.length > 0 && describeMoved(join) === null;

export function drawRing(builder: ShapeBuilder, join: Join, centre: Point, radius: number): void {
  const warp: Warp = hasDiscs(join)
    ? spreadOnRing(join.after.points, radius, discRadius * 2.1)
    : (turn) => turn;
  const place: PointAt = (turn, outside = 0) => onCircle(centre, radius + outside, warp(turn));
  for (const arc of arcsOf((isStalled(join) ? join.before : join.after).points)) {
    const isNew = arc.node === join.newcomer?.node;
    const half = isNew ? 16 : 11;
    const points = [...along(arc, place, half), ...along(arc, place, -half).toReversed()];
    const fill = `${join.toneOf(arc.node)}${isNew ? "" : "-soft"}`;
    builder.back.push({ kind: "path", points, isClosed: true, fill });
  }
  drawKeys(builder, join, centre, radius, warp);
  if (hasDiscs(join)) drawTokens(builder, join, place);
  builder.write(centreLabel(join, radius), centre, {
    align: "centre",
    width: radius * (radius < 190 ? 1 : 1.2),
  });
}

function along(
  { from, to }: Pick<Arc, "from" | "to">,
  place: PointAt,
  outside: number,
  perTurn = 120,
): Point[] {
  const count = Math.max(1, Math.ceil((to - from) * perTurn));
  return Array.from({ length: count + 1 }, (_, index) =>
    place(from + ((to - from) * index) / count, outside),
  );
}

function drawKeys(
  builder: ShapeBuilder,
  { keys, newcomer, toneOf }: Join,
  centre: Point,
  radius: number,
  warp: Warp,
): void {
  const scale = Math.min(1, radius / 222);
  const pitch = dotPitch * scale;
  const turns = keys.map(({ turn }) => warp(turn));
  const places = placeKeys(turns, centre, radius - 18 - pitch, pitch);
  for (const [index, { owner, hasMoved, event }] of keys.entries()) {
    const fill = newcomer === null ? toneOf(owner) : hasMoved ? toneOf(newcomer.node) : "faint";
    builder.marks.push({
      kind: "circle",
      centre: places[index]!,
      radius: (hasMoved ? 9 : 6.5) * scale,
      fill,
      ...aimedAt(event),
    });
  }
}

function drawTokens(builder: ShapeBuilder, join: Join, place: PointAt): void {
  const { before, after, newcomer, down, toneOf } = join;
  for (const { node, position } of after.points) {
    const centre = place(turnOf(position));
    const fill = down.includes(node) ? "faint" : toneOf(node);
    if (down.includes(node)) {
      const label = { text: "down", font: fonts.strong, fill: "danger" };
      const reach = Math.abs(Math.sin(turnOf(position) * 2 * Math.PI)) * (builder.widthOf(label) / 2);
      builder.write(label, place(turnOf(position), discRadius + 12 + reach), { align: "centre" });
    }
    const event = node === newcomer?.node ? newcomer.added : undefined;
    const look = { fill, stroke: "surface", width: 3, ...aimedAt(event) };
    builder.marks.push({ kind: "circle", centre, radius: discRadius, ...look });
    const text = node
      .replace(/^node-/, "")
      .slice(0, 2)
      .toWellFormed();
    builder.write({ text, font: fonts.loud, fill: "on-node" }, centre, { align: "centre", event });
  }
  if (newcomer === null || after.virtualNodes > 1) return;
  const [move] = movesBetween(before.points, after.points);
  if (move === undefined) return;
  const fill = toneOf(newcomer.node);
  const outside = (text: string, turn: number, distance: number) => {
    const label = { text, font: builder.isNarrow ? fonts.strong : fonts.loud, fill };
    const reach = Math.abs(Math.sin(turn * 2 * Math.PI)) * (builder.widthOf(label) / 2 - 12);
    builder.write(label, place(turn, distance + reach), { align: "centre", event: newcomer.added });
  };
  if (!down.includes(newcomer.node)) outside("new", move.to, discRadius + 22);
  if (move.to - move.from < 0.15) return;
  if (builder.width >= 600)
    outside(`${isStalled(join) ? "still" : "was"} ${move.node}’s`, (move.from + move.to) / 2, 42);
  if (isStalled(join)) return;
  const way = along({ from: move.from + 0.04, to: move.to - 0.035 }, place, 0, 60);
  builder.arrow(way, "on-node", 3.5);
}

function centreLabel(join: Join, radius: number): TextRun[] {
  const [moved, isSmall] = [describeMoved(join), radius < 190];
  const fill = moved === null ? "text-3" : join.toneOf(join.newcomer!.node);
  const [count, way] = moved ?? [`${join.keys.length} keys`, isStalled(join) ? "none has moved" : ""];
  return [
    { text: count, font: isSmall ? fonts.strong : fonts.loudest, fill },
    { text: way, font: isSmall ? fonts.small : fonts.note, fill },
  ];
}
