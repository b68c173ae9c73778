/** Draws the card below a tree: the key that differs with both its values, or the names of several keys. */
import type { Box } from "../../../../pictures/story/picture/shapes.ts";
import { aimedAt, type Easel, fonts, withCommas } from "../../../../pictures/slides/figures/easel.ts";
import type { Comparison, Difference } from "./comparison.ts";

export const cardHeight = 108;

/** `isFound`: the comparison has come down to these keys. */
export function drawCard(easel: Easel, { differences, pair }: Comparison, box: Box, isFound: boolean): void {
  const [only, ...others] = differences;
  const [middle, room] = [(box.left + box.right) / 2, box.right - box.left - 24];
  const look = { stroke: isFound ? "danger" : "line-strong", width: isFound ? 3 : 1.5 };
  easel.back.push({ kind: "box", box, radius: 10, fill: "surface", ...look, ...aimedAt(only!.event) });
  const font = easel.isNarrow ? fonts.strong : fonts.loud;
  const names = { text: differences.map(({ key }) => key).join(", "), font, fill: "text" };
  const lines = easel.wrapped([names], room);
  const count = {
    ...names,
    text: `${withCommas(differences.length)} ${others.length > 0 ? "keys differ" : "key differs"}`,
  };
  if (others.length > 0)
    return easel.writeAll(lines.length > 2 ? [count] : lines, [middle, box.top + cardHeight / 2], 0.5, {
      align: "centre",
    });
  // The values are those from before the repair, so the title says where the newer one has gone.
  const receiver = only!.isRepaired && only!.newer !== null ? pair[1 - only!.newer] : undefined;
  const titles =
    receiver === undefined ? [names] : [{ ...names, text: `${names.text} is sent to ${receiver}` }, names];
  easel.write(titles.find((title) => easel.widthOf(title) <= room) ?? count, [middle, box.top + 27], {
    align: "centre",
    event: only!.event,
  });
  drawValues(easel, only!, pair, { ...box, top: box.top + 52, bottom: box.bottom - 12 });
}

function drawValues(easel: Easel, difference: Difference, pair: Comparison["pair"], box: Box): void {
  const { values, newer, isRepaired, event } = difference;
  const [middle, y, gap] = [(box.left + box.right) / 2, (box.top + box.bottom) / 2, easel.isNarrow ? 28 : 44];
  const sides = [
    { ...box, left: box.left + 14, right: middle - gap },
    { ...box, left: middle + gap, right: box.right - 14 },
  ];
  for (const [side, place] of sides.entries()) {
    const fill = side === newer ? "value-1" : "value-old";
    const text = {
      text: `${pair[side]}: ${values[side]}`,
      font: easel.isNarrow ? fonts.strong : fonts.loud,
      fill,
    };
    easel.lines.push({ kind: "box", box: place, radius: 6, fill: `${fill}-soft` });
    if (easel.widthOf(text) > place.right - place.left) easel.missing.push(text.text);
    else easel.write(text, [(place.left + place.right) / 2, y], { align: "centre", event });
  }
  const reach = (gap - 8) * (newer === 1 ? -1 : 1);
  if (isRepaired && newer !== null)
    easel.arrow(
      [
        [middle - reach, y],
        [middle + reach, y],
      ],
      "value-1",
      4,
    );
  else easel.write({ text: "≠", font: fonts.loud, fill: "text-3" }, [middle, y], { align: "centre" });
}
