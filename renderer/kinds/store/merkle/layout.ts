/**
 * The boxes of the tree and the box of values, for any depth of the tree and any size of the view.
 *
 * The path to the key runs down the middle. Its siblings stand on both sides, and those without room share one box.
 */
import type { Level, TreeNode } from "../../../../shared/kinds/store/trace/divergence/levels.ts";
import { clamp } from "../../../../shared/pictures/drawing/shapes.ts";
import type { Size } from "../../../base/ui/use-size.ts";
import { type Box, textWidth } from "../../../cluster/labels.ts";
import { groupLabel, treeNodeLabel } from "./describe.ts";
import type { Scene } from "./scene.ts";
import { type Compared, type ValueBox, valueBox } from "./value-box.ts";

export interface TreeBox extends Box {
  /** Several, if they have no room for a box each. */
  readonly treeNodes: readonly TreeNode[];
  readonly text: string;
  readonly isHash: boolean;
  readonly isOnPath: boolean;
  /** A box of several differs if one of them does. */
  readonly verdict: TreeNode["verdict"];
}

export interface Row {
  readonly level: Level;
  readonly y: number;
  readonly boxes: readonly TreeBox[];
}

export interface Layout {
  /** The size of the type in pixels. */
  readonly em: number;
  /** Kept free at the left for the words of each level. */
  readonly margin: number;
  /** The x of the path. */
  readonly middle: number;
  readonly rows: readonly Row[];
  readonly values: { readonly box: ValueBox; readonly place: Box } | null;
}

/** In em, as the style sheet sets the type of a box. */
const typeSize = 0.92;
const boxHeight = 1.65;
const boxPadding = 1.1;
const pathWidthMin = 7.2;
const gap = 0.45;
/** The distance between two rows. */
const stepMin = 2.1;
const stepMax = 4.6;

/** The large view grows its type with its size, for the last row of a lecture room. */
export function layoutOf(scene: Scene, compared: Compared | null, size: Size, isLarge: boolean): Layout {
  const { width, height } = size;
  const wanted = isLarge ? Math.max(size.em, Math.min(width / 46, height / 22, 30)) : size.em;
  const hasMargin = isLarge && width > 36 * wanted;
  const boxIn = (em: number) =>
    compared && scene.values !== null
      ? valueBox(compared, (width - 2) / em, hasMargin && height > 18 * em)
      : null;
  const levels = drawnOf(scene.levels, boxIn(wanted), height / wanted);
  const em = Math.min(wanted, height / heightOf(levels, boxIn(wanted)));
  const box = boxIn(em);
  const margin = hasMargin ? 10 * em : 0;
  const middle = (margin + width) / 2;
  const steps = levels.length - (box === null ? 1 : 0);
  const free = height - (box?.height ?? boxHeight) * em - 2;
  const step = Math.min(free / Math.max(1, steps), stepMax * em);
  const top = 1 + (free - step * steps) / 2;
  const rows = levels.map((level, depth): Row => {
    const y = top + depth * step + (boxHeight * em) / 2;
    const boxes = boxesOf(level, (width - margin - 2) / em, scene.isPast).map((each) => ({
      ...each,
      x: middle + each.x * em,
      y,
      width: each.width * em,
      height: boxHeight * em,
    }));
    return { level, y, boxes };
  });
  if (box === null) return { em, margin, middle, rows, values: null };
  const half = Math.min(box.width * em, width - 2) / 2;
  const place = {
    x: clamp(middle, half + 1, width - half - 1),
    y: top + steps * step + (box.height * em) / 2,
    width: 2 * half,
    height: box.height * em,
  };
  return { em, margin, middle, rows, values: { box, place } };
}

/** The least height, in em. */
const heightOf = (levels: readonly Level[], box: ValueBox | null): number =>
  levels.length * stepMin + (box?.height ?? 0) + 0.3;

/** Where height is short, a leaf with a single key leads straight to the values of that key. */
function drawnOf(levels: readonly Level[], box: ValueBox | null, height: number): readonly Level[] {
  const { kind, treeNodes } = levels.at(-1)!;
  const isSpare = kind === "keys" && treeNodes.length === 1 && box !== null;
  return isSpare && heightOf(levels, box) > height ? levels.slice(0, -1) : levels;
}

type Unplaced = Omit<TreeBox, "x" | "y" | "height">;

const verdictsByWeight = ["differs", "unknown", "open", "equal"] as const;

function boxOf(treeNodes: readonly TreeNode[], isPast: boolean, isOnPath = false): Unplaced {
  const only = treeNodes.length === 1 ? treeNodes[0] : undefined;
  const text = only === undefined ? groupLabel(treeNodes, isPast) : treeNodeLabel(only, isPast, isOnPath);
  const isHash = only?.hashes !== undefined && !only.isEmpty;
  const width = (isHash ? text.length * 0.62 * typeSize : textWidth(text, typeSize)) + boxPadding;
  const verdict = verdictsByWeight.find((each) => treeNodes.some((treeNode) => treeNode.verdict === each))!;
  return { treeNodes, text, isHash, isOnPath, verdict, width: Math.max(width, isOnPath ? pathWidthMin : 0) };
}

/** In em, with x from the middle. */
function boxesOf({ treeNodes, way }: Level, width: number, isPast: boolean): (Unplaced & { x: number })[] {
  const onPath = way < 0 ? null : boxOf([treeNodes[way]!], isPast, true);
  const split = way < 0 ? treeNodes.length >> 1 : way;
  const inner = (onPath?.width ?? -gap) / 2;
  const room = width / 2 - inner;
  const sideOf = (siblings: readonly TreeNode[], sign: number) => {
    const boxes = sideBoxes(siblings, room, isPast);
    const space = Math.min(3, (room - widthOf(boxes)) / boxes.length);
    let edge = inner;
    return boxes.map((box) => {
      edge += gap + space + box.width;
      return { ...box, x: sign * (edge - box.width / 2) };
    });
  };
  return [
    ...sideOf(treeNodes.slice(0, split).toReversed(), -1).toReversed(),
    ...(onPath === null ? [] : [{ ...onPath, x: 0 }]),
    ...sideOf(treeNodes.slice(way < 0 ? split : way + 1), 1),
  ];
}

const widthOf = (boxes: readonly Unplaced[]): number =>
  boxes.reduce((sum, { width }) => sum + width + gap, 0);

/** More boxes on one side could not be read at a glance. */
const sideBoxesMax = 4;

const rank = ({ verdict, isEmpty }: TreeNode) => (verdict === "differs" ? 0 : isEmpty ? 2 : 1);

/** From the path outwards. Siblings that differ are the first to get a box of their own, and empty ones the last. */
function sideBoxes(siblings: readonly TreeNode[], room: number, isPast: boolean): Unplaced[] {
  const ranked = siblings.toSorted((a, b) => rank(a) - rank(b));
  for (let count = Math.min(siblings.length, sideBoxesMax); count >= 0; count--) {
    const own = siblings.filter((each) => ranked.indexOf(each) < count).map((each) => boxOf([each], isPast));
    const boxes = count === siblings.length ? own : [...own, boxOf(ranked.slice(count), isPast)];
    if (boxes.length <= sideBoxesMax && widthOf(boxes) <= room) return boxes;
  }
  const text = `${siblings.length} more`;
  const width = textWidth(text, typeSize) + boxPadding;
  return siblings.length === 0 ? [] : [{ ...boxOf(siblings, isPast), text, width, isHash: false }];
}
