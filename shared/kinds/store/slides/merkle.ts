/** The figure "merkle": the way that a recorded comparison took through two nodes' trees, down to the keys. */
import { sideFigure } from "../../../pictures/slides/side-figure.ts";
import { plural, withCommas } from "../../../text/phrases.ts";
import type { MerkleOptions } from "../scenario/schema/figures.ts";
import { fanout } from "../merkle/tree.ts";
import type { Box, Point } from "../../../pictures/drawing/shapes.ts";
import type { Shot } from "../../../pictures/slides/shot.ts";
import type { Figure } from "../../../pictures/slides/types.ts";
import { fonts, type ShapeBuilder } from "../../../pictures/drawing/shape-builder.ts";
import type { TextRun } from "../../../pictures/drawing/text.ts";
import { type Comparison, comparisonOf, type TreeNode } from "./merkle/comparison.ts";
import { cardHeight, cardWidth, drawCard } from "./merkle/draw-card.ts";
import { drawOwners, hashBox } from "./merkle/draw-hashes.ts";
import {
  drawClosed,
  drawLevels,
  drawRoot,
  jointOf,
  rootWidth,
  type Row,
  rowsOf,
} from "./merkle/draw-tree.ts";

const nothing = "No two nodes compare their trees in this run.";

export function merkleOf({ nth = 1 }: MerkleOptions, shot: Shot): Figure {
  const comparison = comparisonOf(shot, nth);
  const description = comparison === null ? nothing : describeComparison(comparison);
  const figure = sideFigure(description, (builder) => {
    if (comparison === null) builder.note(nothing);
    else drawComparison(builder, comparison);
  });
  return {
    ...figure,
    extent: "as compared",
    counts: { hashes: comparison?.levels.flat().length ?? 0 },
  };
}

const labelWidth = 224;

/** Whether the hashes of a fan fit only without the column of labels. */
function needsWholeWidth({ width, margin }: ShapeBuilder, { levels }: Comparison): boolean {
  const spare = width - 2 * margin - (fanout + 0.25) * hashBox.pitch;
  return spare >= 0 && spare < labelWidth && levels.flat().every(({ hashes }) => hashes !== undefined);
}

export function drawComparison(builder: ShapeBuilder, comparison: Comparison): void {
  const { levels, depth, differences } = comparison;
  const { width, height, margin, isNarrow } = builder;
  const left = margin + (isNarrow ? 122 : needsWholeWidth(builder, comparison) ? 0 : labelWidth);
  const bottom = Math.min(height - cardHeight - 62, 44 + 150 * Math.max(3, depth - 1));
  const room = { left, right: width - margin, top: 44, bottom };
  const step = (bottom - room.top) / Math.max(3, depth - 1);
  const rows = rowsOf(levels, room, step);
  if (levels.length > 1) drawLevels(builder, levels, rows);
  else drawClosed(builder, { ...room, bottom: bottom - 30 }, step);
  drawRoot(builder, levels[0]?.[0], rows[0]!.places[0]!);
  drawExplanation(builder, comparison, room);
  for (let index = 1; index < levels.length; index++) drawLabel(builder, comparison, rows, index, room);
  if (differences.length === 0) return;
  const found = levels.flatMap((level, index) =>
    level.flatMap(({ key, verdict }, at) =>
      verdict === "differs" && differences.some((each) => each.key === key)
        ? [jointOf(rows[index]!, at, 1)]
        : [],
    ),
  );
  const box = cardBox(builder, found, room, cardWidth(builder, comparison) / 2);
  for (const from of found)
    builder.lines.push({ kind: "path", points: [from, [from[0], box.top]], stroke: "danger", width: 4 });
  drawCard(builder, comparison, box, found.length > 0);
}

/** The card lies below all keys that were found, and else below the middle of the tree. */
function cardBox({ margin }: ShapeBuilder, found: readonly Point[], room: Box, half: number): Box {
  const xs = found.map(([x]) => x);
  const middle = (room.left + room.right) / 2;
  const wanted = Math.min(
    Math.max(middle - half, ...xs.map((x) => x + 30 - 2 * half)),
    ...xs.map((x) => x - 30),
  );
  const left = Math.max(margin, Math.min(wanted, room.right - 2 * half));
  const right = Math.min(room.right, Math.max(left + 2 * half, ...xs.map((x) => x + 30)));
  return { left, right, top: room.bottom + 44, bottom: room.bottom + 44 + cardHeight };
}

function drawExplanation(builder: ShapeBuilder, comparison: Comparison, room: Box): void {
  const { levels, ended, pair, keys } = comparison;
  const { margin, isNarrow } = builder;
  const [strong, plain] = isNarrow ? [fonts.strong, fonts.small] : [fonts.loud, fonts.note];
  const middle = (room.left + room.right) / 2;
  const verdict = levels[0]?.[0]?.verdict ?? "open";
  const fill = { open: "text-3", equal: "ok", differs: "danger" }[verdict];
  const top: TextRun = { text: describeRoots(comparison), font: strong, fill };
  const hasHashes = levels[0]?.[0]?.hashes !== undefined;
  const owners = hasHashes ? drawOwners(builder, pair, [middle - rootWidth / 2, room.top], 90) : 0;
  builder.write(top, [margin, room.top], { width: Math.min(middle - margin - 44 - owners, 270) });
  if (levels.length < 2) {
    const text = `${withCommas(keys)} keys each on ${pair[0]} and ${pair[1]}`;
    builder.write({ text, font: plain, fill: "text-2" }, [middle, room.bottom - 22], {
      align: "centre",
      valign: "top",
      width: room.right - room.left,
    });
  }
  if (ended === null) return;
  const [hashes, ...parts] = describeCost(comparison, ended.hashes, !isNarrow);
  const cost = [
    { text: isNarrow ? hashes : `${hashes} compared`, font: strong, fill: "text" },
    ...parts.map((text) => ({ text, font: plain, fill: "text-2" })),
  ];
  builder.write(cost, [room.right, room.top - 30], {
    align: "right",
    event: ended.event,
    valign: "top",
    width: room.right - middle - (hasHashes ? 44 : 30),
  });
}

/** Beside its level if there is room. Otherwise above it, on the side that the way down leaves free. */
function drawLabel(
  builder: ShapeBuilder,
  { levels, pair }: Comparison,
  rows: readonly Row[],
  index: number,
  room: Box,
): void {
  const { margin, isNarrow } = builder;
  const [level, row] = [levels[index]!, rows[index]!];
  const [x, y] = row.places[0]!;
  const run = (text: string): TextRun => ({
    text,
    font: isNarrow ? fonts.small : fonts.note,
    fill: "text-2",
  });
  const lines = describeLevel(level).map(run);
  const edge = x - hashBox.width / 2;
  const isBeside = room.left > margin || edge > margin + labelWidth;
  if (row.hasHashes.every(Boolean))
    drawOwners(builder, pair, [edge, y], edge - (isBeside ? Math.max(room.left, margin + labelWidth) : 4));
  if (isBeside) {
    const width = room.left > margin ? room.left - margin : labelWidth;
    return builder.write(builder.wrapped(isNarrow ? lines.slice(0, 1) : lines, width), [margin, y]);
  }
  const label = { ...run(describeLevel(level).join(", ")), font: fonts.plain, halo: "surface" };
  const way = level.flatMap(({ verdict }, at) => (verdict === "differs" ? row.places[at]![0] : []));
  const isLeft =
    Math.min(...way) - room.left >= Math.min(builder.widthOf(label), room.right - Math.max(...way));
  builder.write(label, [isLeft ? room.left : room.right, y - hashBox.height / 2 - 2], {
    align: isLeft ? "left" : "right",
    valign: "bottom",
  });
}

/** The number of hashes, its sum by levels, and the repeats by which the nodes' own count is higher. */
function describeCost(
  { levels, repeats }: Comparison,
  counted: number,
  hasSum: boolean,
): [string, ...string[]] {
  const [hashes, sizes] = [counted - repeats, levels.map(({ length }) => length)];
  const addsUp = hasSum && sizes.length > 1 && sizes.reduce((sum, size) => sum + size) === hashes;
  return [
    plural(hashes, "hash", "hashes"),
    ...(addsUp ? [sizes.join(" + ")] : []),
    ...(repeats > 0 ? [`${repeats} of them twice`] : []),
  ];
}

function describeRoots({ levels, pair: [a, b] }: Comparison): string {
  const verdict = levels[0]?.[0]?.verdict ?? "open";
  if (verdict === "open") return "the root: one hash over all keys";
  return `the root hashes of ${a}\u00a0and\u00a0${b} ${verdict === "equal" ? "are equal" : "differ"}`;
}

function describeLevel(level: readonly TreeNode[]): string[] {
  const areKeys = level.every(({ key }) => key !== null);
  if (level.every(({ verdict }) => verdict === "open"))
    return [`${level.length} ${areKeys ? "keys" : "branches"}`];
  const count = level.filter(({ verdict }) => verdict === "equal").length;
  const equal = `${count} of ${level.length}`;
  return areKeys ? [`${equal} keys equal`] : [`${equal} equal`, ...(count > 0 ? ["so not opened"] : [])];
}

function describeComparison(comparison: Comparison): string {
  const { pair, keys, levels, differences, ended } = comparison;
  return [
    `The Merkle trees of ${pair.join(" and ")} over ${withCommas(keys)} keys`,
    `At the top, ${describeRoots(comparison)}`,
    ...levels.slice(1).map((level, index) => `Level ${index + 1}: ${describeLevel(level).join(" ")}`),
    ...differences
      .slice(0, 3)
      .map(
        ({ key, values, isRepaired }) =>
          `Key ${key}: ${values[0]} on ${pair[0]}, ${values[1]} on ${pair[1]}${isRepaired ? ", now repaired" : ""}`,
      ),
    ...(ended === null ? [] : [`Compared: ${describeCost(comparison, ended.hashes, true).join(", ")}`]),
  ]
    .map((sentence) => `${sentence}.`)
    .join(" ");
}
