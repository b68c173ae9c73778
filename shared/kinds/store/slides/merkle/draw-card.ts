/** Draws the card below a tree: the key that differs with both its values, or the names of several keys. */
import { withCommas } from "../../../../text/phrases.ts";
import type { Box } from "../../../../pictures/drawing/shapes.ts";
import { aimedAt, fonts, type ShapeBuilder } from "../../../../pictures/drawing/shape-builder.ts";
import type { Comparison, Difference } from "./comparison.ts";

export const cardHeight = 108;

/** Where there is room, the card of a single key grows with its name and its values. */
export function cardWidth(builder: ShapeBuilder, { differences, pair }: Comparison): number {
  if (builder.isNarrow) return 380;
  const widthOf = (text: string) => builder.widthOf({ text, font: fonts.loud });
  const needed = (differences.length === 1 ? differences : []).flatMap(({ key, values }) => [
    widthOf(key) + 32,
    ...values.map((value, side) => 2 * (widthOf(`${pair[side]}: ${value}`) + 74)),
  ]);
  return Math.min(Math.max(500, ...needed), builder.width - 2 * builder.margin);
}

/** `isFound`: the comparison has come down to these keys. */
export function drawCard(
  builder: ShapeBuilder,
  { differences, pair }: Comparison,
  box: Box,
  isFound: boolean,
): void {
  const [only, ...others] = differences;
  const [middle, room] = [(box.left + box.right) / 2, box.right - box.left - 24];
  const look = { stroke: isFound ? "danger" : "line-strong", width: isFound ? 3 : 1.5 };
  builder.back.push({ kind: "box", box, radius: 10, fill: "surface", ...look, ...aimedAt(only!.event) });
  const font = builder.isNarrow ? fonts.strong : fonts.loud;
  const names = { text: differences.map(({ key }) => key).join(", "), font, fill: "text" };
  const lines = builder.wrapped([names], room);
  const count = {
    ...names,
    text: `${withCommas(differences.length)} ${others.length > 0 ? "keys differ" : "key differs"}`,
  };
  if (others.length > 0)
    return builder.write(lines.length > 2 ? [count] : lines, [middle, box.top + cardHeight / 2], {
      align: "centre",
    });
  // The values are those from before the repair, so the title says where the newer one has gone.
  const receiver = only!.isRepaired && only!.newer !== null ? pair[1 - only!.newer] : undefined;
  const titles =
    receiver === undefined ? [names] : [{ ...names, text: `${names.text} is sent to ${receiver}` }, names];
  builder.write(titles.find((title) => builder.widthOf(title) <= room) ?? count, [middle, box.top + 27], {
    align: "centre",
    event: only!.event,
  });
  drawValues(builder, only!, pair, { ...box, top: box.top + 52, bottom: box.bottom - 12 });
}

function drawValues(builder: ShapeBuilder, difference: Difference, pair: Comparison["pair"], box: Box): void {
  const { values, newer, isRepaired, event } = difference;
  const [middle, y, gap] = [
    (box.left + box.right) / 2,
    (box.top + box.bottom) / 2,
    builder.isNarrow ? 28 : 44,
  ];
  const sides = [
    { ...box, left: box.left + 14, right: middle - gap },
    { ...box, left: middle + gap, right: box.right - 14 },
  ];
  for (const [side, place] of sides.entries()) {
    const fill = side === newer ? "value-1" : "value-old";
    const text = {
      text: `${pair[side]}: ${values[side]}`,
      font: builder.isNarrow ? fonts.strong : fonts.loud,
      fill,
    };
    builder.lines.push({ kind: "box", box: place, radius: 6, fill: `${fill}-soft` });
    if (builder.widthOf(text) > place.right - place.left) builder.missing.push(text.text);
    else builder.write(text, [(place.left + place.right) / 2, y], { align: "centre", event });
  }
  const reach = (gap - 8) * (newer === 1 ? -1 : 1);
  if (isRepaired && newer !== null)
    builder.arrow(
      [
        [middle - reach, y],
        [middle + reach, y],
      ],
      "value-1",
      4,
    );
  else builder.write({ text: "≠", font: fonts.loud, fill: "text-3" }, [middle, y], { align: "centre" });
}
