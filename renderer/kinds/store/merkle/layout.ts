/** The places of the tree nodes and of the box of values, for any depth of the tree and any size of the view. */
import type { Level } from "../../../../shared/kinds/store/trace/divergence/levels.ts";
import type { Size } from "../../../base/ui/use-size.ts";
import { type Compared, type ValueBox, valueBox } from "./value-box.ts";
import { clamp } from "../../../../shared/pictures/drawing/shapes.ts";
import { layOutTree, type TreeRow } from "../../../../shared/kinds/store/layout/tree.ts";

export interface Room {
  readonly width: number;
  readonly height: number;
  /** The size of the type in pixels. */
  readonly em: number;
  /** Kept free at the left for the words of each level. */
  readonly margin: number;
  readonly box: ValueBox | null;
}

export interface Layout {
  readonly rows: readonly TreeRow[];
  /** The distance between two rows. */
  readonly step: number;
  readonly box: { readonly left: number; readonly top: number; readonly width: number };
}

/** In em. A tree of few levels is not stretched further. */
const stepMax = 6.2;
const pitchMax: Readonly<Record<Level["kind"], number>> = { root: 0, ranges: 8, branches: 2.6, keys: 1.9 };
/** Each level of branches is narrower than the one above, so that it looks like a part of it. */
const narrowing = 0.78;

/** The large view grows its type with its size, for the last row of a lecture room. */
export function roomIn(
  { width, height, em: usual }: Size,
  isLarge: boolean,
  compared: Compared | null,
): Room {
  const em = isLarge ? Math.max(usual, Math.min(width / 42, height / 22, 30)) : Math.min(usual, height / 9);
  const hasRoom = isLarge && width > 32 * em;
  const box = compared && valueBox(compared, (width - 2) / em, hasRoom && height > 18 * em);
  return { width, height, em, margin: hasRoom ? 10 * em : 0, box };
}

export function layoutOf(levels: readonly Level[], room: Room): Layout {
  const { width, height, em, margin } = room;
  const [left, right] = [margin + 0.3 * em, width - 0.3 * em];
  // In the margin, the hashes of the last level hang below it. The label on the box's border must stay clear of them.
  const stem = margin > 0 ? 2.1 * em : clamp(height / 16, 0.7 * em, 2 * em);
  const free = height - (room.box?.height ?? 1) * em - stem - em;
  const step = clamp(free / Math.max(1, levels.length - 1), 0, stepMax * em);
  const top = em + Math.max(0, free - step * (levels.length - 1)) / 2;
  const fans = levels.map(({ kind, treeNodes }, depth) => {
    const share = narrowing ** levels.slice(0, depth).filter((above) => above.kind === "branches").length;
    return {
      parents: treeNodes.map(() => levels[depth - 1]?.way ?? 0),
      pitchMax: share * Math.min(pitchMax[kind] * em, (right - left) / treeNodes.length),
    };
  });
  const rows = layOutTree(fans, { left, right, top }, step);
  const last = rows.at(-1)!;
  const boxWidth = Math.min((room.box?.width ?? 0) * em, width - 2);
  const end = last.xs[levels.at(-1)!.way] ?? (left + right) / 2;
  const centred = clamp((left + right - boxWidth) / 2, end - boxWidth + 3 * em, end - 3 * em);
  const boxLeft = clamp(centred, 1, width - boxWidth - 1);
  return { rows, step, box: { left: boxLeft, top: last.y + stem - 1, width: boxWidth } };
}
