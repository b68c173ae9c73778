/** Draws the ring of a lesson, and what the newcomer takes. */
import { aimedAt, fonts, type ShapeBuilder } from "../../../../pictures/drawing/shape-builder.ts";
import type { Point } from "../../../../pictures/drawing/shapes.ts";
import { arcsOf, movesBetween } from "../../ring/arcs.ts";
import { RingPainter } from "./draw-ring.ts";
import { describeMoved, type Join } from "./join.ts";

export function drawJoin(builder: ShapeBuilder, join: Join, centre: Point, radius: number): void {
  const { before, after, newcomer, keys, down, toneOf } = join;
  const moved = describeMoved(join);
  const isStalled = newcomer !== null && down.length > 0 && moved === null;
  const fill = newcomer === null ? "text-3" : toneOf(newcomer.node);
  const font = builder.isNarrow ? fonts.strong : fonts.loud;
  const painter = new RingPainter(builder, after, centre, radius);

  const arcs = arcsOf((isStalled ? before : after).points);
  painter.drawBands(
    arcs.map((arc) => ({ ...arc, isHighlighted: arc.node === newcomer?.node })),
    toneOf,
  );
  painter.drawKeys(
    keys.map(({ turn, owner, hasMoved, event }) => {
      const tone = newcomer === null ? toneOf(owner) : hasMoved ? fill : "faint";
      return { turn, dot: [{ radius: hasMoved ? 9 : 6.5, fill: tone, ...aimedAt(event) }] };
    }),
  );
  painter.drawTokens((node) => {
    const event = node === newcomer?.node ? newcomer.added : undefined;
    if (down.includes(node))
      return { fill: "faint", event, note: { text: "down", font: fonts.strong, fill: "danger" } };
    const isNoted = event !== undefined && after.virtualNodes === 1;
    return { fill: toneOf(node), event, note: isNoted ? { text: "new", font, fill } : undefined };
  });
  if (moved !== null) painter.writeInside(moved, fill);
  else painter.writeInside([`${keys.length} keys`, isStalled ? "none has moved" : ""], "text-3");

  const [move] = after.virtualNodes === 1 ? movesBetween(before.points, after.points) : [];
  if (move === undefined || move.to - move.from < 0.15) return;
  const text = `${isStalled ? "still" : "was"} ${move.node}’s`;
  if (builder.width >= 600)
    painter.writeOutside({ text, font, fill }, (move.from + move.to) / 2, 42, newcomer?.added);
  if (!isStalled)
    builder.arrow(painter.along({ from: move.from + 0.04, to: move.to - 0.035 }, 0, 60), "on-node", 3.5);
}
