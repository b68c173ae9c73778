/** Writes beside the cross of a lost message whom it was meant for. */
import { prepareHalo } from "./canvas.ts";
import { lossColour } from "./colours.ts";
import type { Arrow } from "../scene.ts";
import type { Picture } from "./picture.ts";

/** The room of a text: its ends, and the height of its middle. */
export interface TextBox {
  readonly left: number;
  readonly right: number;
  readonly y: number;
}

/** `taken`: the texts that are written already. A name that finds no room is left to the tooltip. */
export function paintReceivers(picture: Picture, taken: TextBox[]): void {
  const { ctx, layout, radius, scene, tokens } = picture;
  const size = tokens.size * 0.8;
  const lost = scene.arrows.filter(
    ({ kind, isSelected, isMarked }) => kind === "lost" && (scene.hasLabels || isSelected || isMarked),
  );
  const crosses = lost.map(({ x2, y2 }) => ({ left: x2 - radius * 0.6, right: x2 + radius * 0.6, y: y2 }));
  const isFree = ({ left, right, y }: TextBox) =>
    left > layout.gutter &&
    right < layout.width &&
    [taken, crosses].every((boxes) =>
      boxes.every((box) => box.right < left || box.left > right || Math.abs(box.y - y) >= size),
    );
  ctx.font = `550 ${size}px ${tokens.font}`;
  prepareHalo({ ctx, tokens });
  for (const arrows of together(lost, size * 4)) {
    const [first, last] = [arrows[0]!, arrows.at(-1)!];
    const text = `to ${[...new Set(arrows.map(({ event }) => event.peer ?? "?"))].join(", ")}`;
    const { width } = ctx.measureText(text);
    // The cross may lie on the torn line of a partition, so the sides of that line come first.
    const beyond = Math.sign(first.y2 - first.y1) * size * 0.9;
    const box = [beyond, -beyond, 0]
      .flatMap((dy) =>
        [last.x2 + radius, first.x2 - radius - width].map((left) => ({
          left,
          right: left + width,
          y: first.y2 + dy,
        })),
      )
      .find(isFree);
    if (box === undefined) continue;
    taken.push(box);
    ctx.strokeText(text, box.left, box.y);
    ctx.fillStyle = lossColour(picture, first);
    ctx.fillText(text, box.left, box.y);
  }
}

/** Groups the arrows of one sender that end within `px` of each other, because there is room for only one text. */
function together(arrows: readonly Arrow[], px: number): Arrow[][] {
  const groups: Arrow[][] = [];
  for (const arrow of arrows.toSorted((a, b) => a.y1 - b.y1 || a.y2 - b.y2 || a.x2 - b.x2)) {
    const last = groups.at(-1)?.at(-1);
    if (last?.y1 === arrow.y1 && last.y2 === arrow.y2 && arrow.x2 - last.x2 < px) groups.at(-1)!.push(arrow);
    else groups.push([arrow]);
  }
  return groups;
}
