/** The figure "ring": consistent hashing, with the keys that a new node takes. */
import { sideFigure } from "../../../pictures/slides/side-figure.ts";
import type { RingOptions } from "../scenario/schema/figures.ts";
import { listed } from "../../../text/listed.ts";
import type { Shot } from "../../../pictures/slides/shot.ts";
import type { Figure } from "../../../pictures/slides/types.ts";
import { fonts, type ShapeBuilder } from "../../../pictures/drawing/shape-builder.ts";
import { heightOfLines } from "../../../pictures/drawing/text.ts";
import { barsHeight, drawMoved, drawShares } from "./ring/draw-bars.ts";
import { drawModulo, describeModulo } from "./ring/draw-modulo.ts";
import { drawJoin } from "./ring/draw-join.ts";
import { type Join, joinOf, describeMoved } from "./ring/join.ts";
import { percent } from "../../../text/phrases.ts";

const rule = "A key belongs to the next node clockwise.";

export function ringOf({ bars = "none", placing = "ring" }: RingOptions, shot: Shot): Figure {
  const join = joinOf(shot);
  const description =
    placing === "ring" ? describeRing(join, bars) : `With the hash modulo n, ${describeModulo(join)}.`;
  return sideFigure(description, (builder) => {
    if (placing === "modulo") drawModulo(builder, join);
    else if (builder.isNarrow) drawAbove(builder, join, bars);
    else drawBeside(builder, join, bars);
  });
}

type Bars = NonNullable<RingOptions["bars"]>;
const barDrawers = { moved: drawMoved, shares: drawShares, none: () => {} };

function drawBeside(builder: ShapeBuilder, join: Join, bars: Bars): void {
  const { width, height } = builder;
  const radius = Math.min(222, height / 2 - 44);
  const [edge, middle] = [(width - 1024) / 2, height / 2];
  const [left, right] = [Math.min(660 + edge, width - 364), Math.min(984 + edge, width - builder.margin)];
  drawJoin(builder, join, [Math.max(radius + 40, left - 378), middle], radius);
  const top = middle - radius;
  builder.write({ text: rule, font: fonts.loud, fill: "text" }, [left, top], {
    valign: "top",
    width: right - left,
  });
  barDrawers[bars](builder, join, { left, right, top: middle + radius - 186, bottom: height });
}

function drawAbove(builder: ShapeBuilder, join: Join, bars: Bars): void {
  const { width, height, margin } = builder;
  const lines =
    height > 640 ? builder.wrapped([{ text: rule, font: fonts.loud, fill: "text" }], width - 2 * margin) : [];
  const [top, bottom] = [heightOfLines(lines) + 8, height - barsHeight[bars]];
  const radius = Math.min(width / 2 - (width < 600 ? 64 : 130), (bottom - top) / 2 - 36);
  builder.write(lines, [margin, 8], { valign: "top" });
  drawJoin(builder, join, [width / 2, (top + bottom) / 2], radius);
  barDrawers[bars](builder, join, { left: margin, right: width - margin, top: bottom, bottom: height });
}

function describeRing(join: Join, bars: Bars): string {
  const { after, keys, newcomer } = join;
  const moved = describeMoved(join);
  const shares = after.nodes.map((node) => `${node} has ${percent(after.share(node))}`);
  return [
    `A ring with ${listed(after.nodes)}, and ${keys.length} keys. ${rule}`,
    ...(newcomer === null ? [] : [`${newcomer.node} is new.`]),
    ...join.down.map((node) => `${node} is down.`),
    ...(moved === null ? [] : [`${moved.join(" ")}.`]),
    ...(bars === "moved" ? [`With the hash modulo n, ${describeModulo(join)}.`] : []),
    ...(bars === "shares" ? [`Of the ring, ${listed(shares)}.`] : []),
  ].join(" ");
}
