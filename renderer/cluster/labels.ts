/** Places labels beside discs so that they cover neither each other nor anything else that matters. */
import { abbreviate } from "../../shared/text/abbreviate.ts";
import { isInside, type Point } from "./geometry.ts";

export interface Extent {
  readonly width: number;
  readonly height: number;
}

/** A rectangle by its centre. */
export type Box = Point & Extent;

export interface Disc extends Point {
  readonly radius: number;
}

export interface Wish<Form extends Extent> {
  readonly beside: Disc;
  /** Other discs beside which it may stand, such as further points of its link. */
  readonly elsewhere?: readonly Disc[];
  /** True when it gives way: no number of such labels is worth the loss of another. */
  readonly isMinor?: boolean;
  /** The direction in which the label should stand. */
  readonly towards: Point;
  /** The label, then shorter forms of it for when there is no room. */
  readonly forms: readonly Form[];
  /** The distances to try, in gaps. Among many discs only the nearest says which one is meant. */
  readonly reaches?: readonly number[];
  /** A convex polygon, clockwise, in which the label must not stand. */
  readonly outside?: readonly Point[];
  /** Its own bounds, within those of all labels. */
  readonly within?: Box | undefined;
}

const directions: readonly Point[] = [
  { x: 0, y: 1 },
  { x: 0, y: -1 },
  { x: 1, y: 0 },
  { x: -1, y: 0 },
  ...[1, -1].flatMap((x) => [1, -1].map((y) => ({ x: x * Math.SQRT1_2, y: y * Math.SQRT1_2 }))),
];

/** A form at its place. `anchor` is the middle of the disc beside which it stands. */
export type Placed<Form> = Form & Point & { readonly anchor: Point };

interface Wording extends Extent {
  readonly isPartial?: boolean;
}

/** Earlier wishes choose first. The answer has one entry for each wish: null when no form of it fits. */
export function placeLabels<Form extends Extent>(
  wishes: readonly Wish<Form>[],
  avoided: readonly Disc[],
  bounds: Box,
  gap: number,
  standing: readonly Box[] = [],
): (Placed<Form> | null)[] {
  const taken = [...standing];
  return wishes.map((wish) => {
    const { towards, forms, reaches = [1], outside = [], within = bounds } = wish;
    const along = ({ x, y }: Point) => x * towards.x + y * towards.y;
    const ordered = directions.toSorted((a, b) => along(b) - along(a));
    const isFree = (box: Box, beside: Disc) =>
      taken.every((other) => !overlap(box, other, gap)) &&
      !isInside(box, outside) &&
      distanceTo(box, beside) >= beside.radius &&
      avoided.every((disc) => distanceTo(box, disc) >= disc.radius + gap / 2);
    for (const form of forms) {
      if (form.width > within.width || form.height > within.height) continue;
      for (const beside of [wish.beside, ...(wish.elsewhere ?? [])]) {
        const box = ordered
          .flatMap((way) =>
            reaches.map((reach) => inside(inside(boxAt(beside, way, form, gap * reach), within), bounds)),
          )
          .find((each) => isFree(each, beside));
        if (box === undefined) continue;
        taken.push(box);
        return { ...form, x: box.x, y: box.y, anchor: { x: beside.x, y: beside.y } };
      }
    }
    return null;
  });
}

const furtherReaches = [2.5, 4.5, 7, 10];
const triesMax = 4;

/**
 * Places as many whole labels as it can. A large form of one label may take the room that a small form of another
 * needs. So if labels are still missing or partial, all start with their smallest whole forms, and then grow.
 */
export function placeAll<Form extends Wording>(
  wishes: readonly Wish<Form>[],
  avoided: readonly Disc[],
  bounds: Box,
  gap: number,
): (Placed<Form> | null)[] {
  const usual = placeInTurns(wishes, avoided, bounds, gap);
  if (lossOf(wishes, usual) === 0) return usual;
  const modest = wishes.map((wish) => ({ ...wish, forms: wish.forms.toSorted(smallestWholeFirst) }));
  const placed = placeInTurns(modest, avoided, bounds, gap);
  if (lossOf(wishes, placed) >= lossOf(wishes, usual)) return usual;
  for (const [index, wish] of wishes.entries()) {
    const others = placed.flatMap((label, at) => (at === index ? [] : (label ?? [])));
    const forms = wish.forms.filter(({ isPartial }) => isPartial !== true);
    const [grown] = placeLabels([{ ...wish, forms }], avoided, bounds, gap, others);
    placed[index] = grown ?? placed[index]!;
  }
  return placed;
}

const smallestWholeFirst = (a: Wording, b: Wording): number =>
  a.isPartial === true || b.isPartial === true
    ? Number(a.isPartial === true) - Number(b.isPartial === true)
    : a.width * a.height - b.width * b.height;

const isLacking = ({ forms }: Wish<Wording>, label: Wording | null): boolean =>
  forms.length > 0 && (label === null || label.isPartial === true);

const lossOf = (wishes: readonly Wish<Wording>[], placed: readonly (Wording | null)[]): number =>
  wishes
    .filter((wish, index) => isLacking(wish, placed[index]!))
    .reduce((sum, { isMinor }) => sum + (isMinor === true ? 1 : wishes.length), 0);

/** Tries again while labels are missing or partial: those then choose first, and may stand further away. */
function placeInTurns<Form extends Wording>(
  wishes: readonly Wish<Form>[],
  avoided: readonly Disc[],
  bounds: Box,
  gap: number,
): (Placed<Form> | null)[] {
  const numbered = wishes.map((wish, index) => ({ ...wish, index }));
  const lacking = (placed: readonly (Form | null)[]) =>
    numbered.filter((wish) => isLacking(wish, placed[wish.index]!));
  let best = placeLabels(wishes, avoided, bounds, gap);
  let [order, left] = [numbered, lacking(best)];
  for (let tries = 1; tries < triesMax && left.length > 0; tries++) {
    for (const wish of left) wish.reaches = [1, ...furtherReaches];
    order = [...new Set([...left, ...order])];
    const placed: typeof best = [];
    for (const [turn, label] of placeLabels(order, avoided, bounds, gap).entries())
      placed[order[turn]!.index] = label;
    left = lacking(placed);
    if (lossOf(wishes, placed) < lossOf(wishes, best)) best = placed;
  }
  return best;
}

function boxAt({ x, y, radius }: Disc, way: Point, { width, height }: Extent, gap: number): Box {
  return {
    x: x + way.x * (radius + gap) + (Math.sign(way.x) * width) / 2,
    y: y + way.y * (radius + gap) + (Math.sign(way.y) * height) / 2,
    width,
    height,
  };
}

const held = (at: number, middle: number, play: number) =>
  Math.min(Math.max(at, middle - play / 2), middle + play / 2);

function inside(box: Box, bounds: Box): Box {
  return {
    ...box,
    x: held(box.x, bounds.x, bounds.width - box.width),
    y: held(box.y, bounds.y, bounds.height - box.height),
  };
}

export const distanceTo = (box: Box, { x, y }: Point): number =>
  Math.hypot(
    Math.max(0, Math.abs(x - box.x) - box.width / 2),
    Math.max(0, Math.abs(y - box.y) - box.height / 2),
  );

export const overlap = (a: Box, b: Box, gap = 0): boolean =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 + gap &&
  Math.abs(a.y - b.y) < (a.height + b.height) / 2 + gap;

/** The width of a text in the window's semibold type. It is estimated, so that a layout needs no browser. */
export function textWidth(text: string, size: number): number {
  let ems = 0;
  for (const letter of text) {
    if (/[ .,:;'’ijl|]/.test(letter)) ems += 0.3;
    else if (/[frt-]/.test(letter)) ems += 0.42;
    else if (/[mwMW%…]/.test(letter) || letter > "\u2e7f") ems += 1;
    else ems += /[A-Z]/.test(letter) ? 0.72 : 0.62;
  }
  return ems * size;
}

/** As much of the text as fits into a width. It keeps the places where it differs from `others`. */
export function fitted(text: string, width: number, size: number, others: readonly string[] = []): string {
  for (let most = Math.min(text.length, Math.ceil(width / size / 0.4)); ; most--) {
    const short = abbreviate(text, others, most);
    if (most <= 5 || textWidth(short, size) <= width) return short;
  }
}
