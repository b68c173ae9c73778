/** The places of the tree nodes and of the box of values, for any depth of the tree and any size of the view. */
import type { Level } from "../../../../shared/kinds/store/trace/divergence/levels.ts";
import type { Size } from "../../../base/ui/use-size.ts";
import { type Compared, type ValueBox, valueBox } from "./value-box.ts";

export interface Room {
  readonly width: number;
  readonly height: number;
  /** The size of the type in pixels. */
  readonly em: number;
  /** Kept free at the left for the words of each level. */
  readonly margin: number;
  readonly box: ValueBox | null;
}

export interface Row {
  readonly y: number;
  readonly xs: readonly number[];
  /** The distance between two tree nodes. */
  readonly pitch: number;
  /** The tree node above, from which all of these hang; null for the root. */
  readonly parent: { readonly x: number; readonly y: number } | null;
}

export interface Layout {
  readonly rows: readonly Row[];
  /** The distance between two rows. */
  readonly step: number;
  readonly box: { readonly left: number; readonly top: number; readonly width: number };
}

/** In em. A tree of few levels is not stretched further. */
const stepMax = 6.2;
const pitchMax: Readonly<Record<Level["kind"], number>> = { root: 0, ranges: 8, branches: 2.6, keys: 1.9 };
/** Each level of branches is narrower than the one above, so that it looks like a part of it. */
const narrowing = 0.78;

const within = (value: number, least: number, most: number) => Math.max(least, Math.min(most, value));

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
  const stem = within(height / 16, 0.7 * em, 2 * em);
  const free = height - (room.box?.height ?? 1) * em - stem - em;
  const step = within(free / Math.max(1, levels.length - 1), 0, stepMax * em);
  const top = em + Math.max(0, free - step * (levels.length - 1)) / 2;
  const rows: Row[] = [];
  let parent: Row["parent"] = null;
  let share = 1;
  for (const [depth, { kind, treeNodes, way }] of levels.entries()) {
    const pitch = Math.min(pitchMax[kind] * em * share, ((right - left) * share) / treeNodes.length);
    const half = (pitch * treeNodes.length) / 2;
    const middle = within(parent?.x ?? (left + right) / 2, left + half, right - half);
    const xs = treeNodes.map((_treeNode, index) => middle - half + pitch * (index + 0.5));
    const y = top + depth * step;
    rows.push({ y, xs, pitch, parent });
    parent = { x: xs[way] ?? middle, y };
    if (kind === "branches") share *= narrowing;
  }
  const boxWidth = Math.min((room.box?.width ?? 0) * em, width - 2);
  const end = parent?.x ?? 0;
  const centred = within((left + right - boxWidth) / 2, end - boxWidth + 3 * em, end - 3 * em);
  const boxLeft = within(centred, 1, width - boxWidth - 1);
  return { rows, step, box: { left: boxLeft, top: (parent?.y ?? top) + stem - 1, width: boxWidth } };
}
