/**
 * Places labels by their priority. Each label takes the best of its places that is still free, so it never covers
 * another one, a mark or an arrowhead. It crosses lines only where it must. Except on paper, a label with an anchor that
 * finds no place takes the nearest free room, with a leader line. The caller hears of each label that is left out.
 */
import type { Way } from "../types.ts";
import { nearestRoom } from "./leaders.ts";
import { withLongestBroken } from "./shorter-labels.ts";
import {
  around,
  between,
  type Box,
  clamp,
  contains,
  crosses,
  distance,
  horizontalLine,
  type Measure,
  middleOf,
  overlaps,
  type Point,
  type Segment,
  type Shape,
  type Target,
} from "../../drawing/shapes.ts";
import { heightOfLines, textAt, textBlock, type TextRun } from "../../drawing/text.ts";

export interface Line extends TextRun {
  readonly isStruck?: boolean;
  /** Follows the text in another font. A label that finds no place with it goes without. */
  readonly suffix?: TextRun | undefined;
}

/** The room before a suffix, in multiples of its font size. */
const suffixGap = 0.45;

export const widthOf = (lines: readonly Line[], measure: Measure): number =>
  Math.max(
    0,
    ...lines.map(
      ({ text, font, suffix }) =>
        measure(text, font) + (suffix ? suffix.font.size * suffixGap + measure(suffix.text, suffix.font) : 0),
    ),
  );

const withoutSuffix = (label: Label): Label =>
  label.lines.some(({ suffix }) => suffix !== undefined)
    ? { ...label, lines: label.lines.map((line) => ({ ...line, suffix: undefined })) }
    : label;

/** The top left corners at which a label of this size may stand, the best one first. */
export type Places = (width: number, height: number) => readonly Point[];

export interface Label {
  readonly lines: readonly Line[];
  /** A larger number is placed earlier. */
  readonly priority: number;
  readonly places: Places;
  readonly target?: Target;
  /** The point that it speaks of. It never stands nearer to such a point of another label. */
  readonly about?: Point;
  /** A label that finds none of its places stands elsewhere, with a leader line to this point. */
  readonly anchor?: Point | undefined;
  /** With a leader line it stays between these pixels, as far as its width allows. */
  readonly span?: readonly [left: number, right: number];
  /** Its leader line crosses none of these. */
  readonly fences?: readonly Box[];
  /** The start of the arrow that it names. It keeps away from other arrows, so that it is not taken for theirs. */
  readonly along?: Point;
  /** The message that it names. */
  readonly way?: Way;
  /** True when it is left out rather than put on a line, or near an arrow other than that of `along`. */
  readonly needsClearRoom?: boolean;
  /** The height of the bar that it is written on. The bar hides the lines there. */
  readonly onBar?: number;
  /** The room that stays free at its sides. By default that grows with its height. */
  readonly margin?: number;
  /** True for the words of a band. */
  readonly isOnBand?: boolean;
  /** Null draws no halo. When absent, the halo has the colour of the ground. */
  readonly halo?: string | null;
  /** Stands for `lines` when those find no clear room. */
  readonly shorter?: readonly Line[];
  /** True when `shorter` is used only if `lines` find no room at all. */
  readonly prefersWhole?: boolean;
  /** Of the labels with the same group, one is enough: the arrows of a broadcast share their name. */
  readonly group?: string;
  /** True when the picture is complete without it. */
  readonly isOptional?: boolean;
}

export interface Room {
  readonly bounds: Box;
  /** Marks and arrowheads. */
  readonly taken: readonly Box[];
  readonly bands?: readonly Box[];
  /** How many labels may stand away from their places, with a leader line. */
  readonly leadersMax?: number;
  /** True when a label is left out rather than have a leader line run through words. */
  readonly needsClearLeaders?: boolean;
  /** Labels avoid these if they can. */
  readonly lines: readonly Segment[];
  readonly groundAt: (point: Point) => string;
  readonly crossingCost?: number;
  /** On a slide: see ambiguity.ts. */
  readonly slide?: { ambiguityOf(label: Label, box: Box): number; covers(): readonly Box[] };
  readonly onPlaced?: (placed: PlacedLabel) => void;
  /** Called for each label that had to cross a line. */
  readonly onCrossing?: () => void;
  /** Gets the labels for which there is no room. */
  readonly onLeftOut?: (label: Label) => void;
}

export interface PlacedLabel {
  readonly label: Label;
  readonly box: Box;
  readonly hasLeader: boolean;
}

/** Crossing one line is as bad as going this far down the list of places. */
const usualCrossingCost = 7;

interface Placed {
  readonly label: Label;
  readonly box: Box;
  readonly cost: number;
  readonly isClear: boolean;
}

/** A line end in a text begins another line of its label. */
function withLineBreaks(label: Label): Label {
  const lines = label.lines.flatMap((line) => line.text.split(/\n+(?=.)/).map((text) => ({ ...line, text })));
  return lines.length === label.lines.length ? label : { ...label, lines };
}

export function placeLabels(labels: readonly Label[], room: Room, measure: Measure): Shape[] {
  const taken = [...room.taken];
  const subjects = labels.flatMap(({ about }) => (about === undefined ? [] : [about]));
  const sorted = labels.map(withLineBreaks).toSorted((a, b) => b.priority - a.priority);
  const [texts, strays]: [Box[], Label[]] = [[], []];
  const take = ({ label, box }: Pick<Placed, "label" | "box">, hasLeader = false): Shape[] => {
    room.onPlaced?.({ label, box, hasLeader });
    // Two labels side by side must not read as one.
    const gap =
      label.margin ??
      Math.max(heightOfLines(label.lines) * 0.4, room.slide ? label.lines[0]!.font.size * 0.8 : 0);
    taken.push({ ...box, left: box.left - gap, right: box.right + gap });
    texts.push(box);
    return shapesOf(label, box, room, measure);
  };
  const shapes = [...Map.groupBy(sorted, (label) => label.group ?? label).values()].flatMap((group) => {
    const bestOf = (choices: readonly Label[]) => bestOfGroup(choices, { ...room, taken }, subjects, measure);
    const plain = withoutSuffix(group[0]!);
    const best = bestOf(group) ?? (plain === group[0] ? undefined : bestOf([plain]));
    if (
      best === undefined ||
      (best.label.isOptional === true && best.cost >= (room.crossingCost ?? Infinity) * 2)
    ) {
      const isNeeded = room.slide === undefined || group[0]!.isOptional !== true;
      if (isNeeded && isAnchoredIn(room.bounds, group[0]!) && strays.length < (room.leadersMax ?? 0))
        strays.push(plain);
      else room.onLeftOut?.(group[0]!);
      return [];
    }
    const { label } = best;
    const box = best.isClear
      ? best.box
      : (slidClear(best, { ...room, taken }, subjects, measure) ?? best).box;
    if (avoidedBy(label, room).some((line) => crosses(line, box)) && label.isOptional !== true)
      room.onCrossing?.();
    return take({ label, box });
  });
  const leaders: Segment[] = [];
  const withLeader = (label: Label) => {
    const size = [widthOf(label.lines, measure), heightOfLines(label.lines)] as const;
    const { font } = label.lines[0]!;
    const roomAt = (anchor: Point) =>
      nearestRoom(anchor, size, font.size, {
        ...room,
        bounds: boundsOf(label, size[0] + font.size * 2, room.bounds),
        taken: [...taken, ...(room.slide?.covers() ?? room.bands ?? [])],
        fences: label.fences ?? [],
        texts,
        leaders,
      });
    const [found] = [label.anchor!, ...(room.needsClearLeaders === true ? pointsOnWay(label) : [])]
      .flatMap((anchor) => roomAt(anchor) ?? [])
      .sort((a, b) => distance(...a.leader) - distance(...b.leader));
    return found && { ...found, label };
  };
  for (const { halo: _, ...whole } of strays) {
    const found =
      withLeader(whole) ?? (room.slide && withLeader({ ...whole, lines: withLongestBroken(whole.lines) }));
    if (found === undefined) {
      room.onLeftOut?.(whole);
      continue;
    }
    const { label } = found;
    const { fill } = label.lines[0]!;
    leaders.push(found.leader);
    shapes.unshift({ kind: "path", points: found.leader, stroke: fill, width: 1, opacity: 0.7 });
    shapes.push(...take({ label, box: found.box }, true));
  }
  return shapes;
}

/** Further points of its message at which a label's leader line may end. */
const pointsOnWay = ({ way }: Label): Point[] =>
  way === undefined ? [] : [0.5, 0.65, 0.8].map((share) => between(way.points[0]!, way.points[1]!, share));

/** The best place of any of these labels. Their shorter forms count only if the whole ones find no clear room. */
function bestOfGroup(
  group: readonly Label[],
  room: Room,
  subjects: readonly Point[],
  measure: Measure,
): Placed | undefined {
  const bestOf = (choices: readonly Label[]) =>
    choices
      .flatMap((label) => bestPlace(label, room, subjects, measure) ?? [])
      .sort((a, b) => a.cost - b.cost)[0];
  const whole = bestOf(group);
  if (whole !== undefined && (whole.isClear || group[0]!.prefersWhole === true)) return whole;
  const short = bestOf(group.flatMap((label) => (label.shorter ? { ...label, lines: label.shorter } : [])));
  return short !== undefined && short.cost < (whole?.cost ?? Infinity) ? short : whole;
}

/** In multiples of the font size. */
const shifts = [0, 0.4, -0.4, 0.8, -0.8];

/** In the window, a label on a line takes any of its places that is clear, or that a small move sideways makes clear. */
function slidClear(
  { label }: Placed,
  room: Room,
  subjects: readonly Point[],
  measure: Measure,
): Placed | null {
  if (
    (room.leadersMax ?? 0) === 0 ||
    room.slide !== undefined ||
    label.anchor === undefined ||
    label.isOnBand === true ||
    label.span !== undefined
  )
    return null;
  const { size } = label.lines[0]!.font;
  const places: Places = (width, height) =>
    label.places(width, height).flatMap(([x, y]) => shifts.map((shift): Point => [x + shift * size, y]));
  return bestPlace({ ...label, places, needsClearRoom: true }, room, subjects, measure);
}

function boundsOf({ span }: Label, width: number, bounds: Box): Box {
  if (span === undefined) return bounds;
  const left = Math.max(bounds.left, Math.min(span[0], bounds.right - width));
  return { ...bounds, left, right: Math.min(bounds.right, Math.max(span[1], left + width)) };
}

export const isAnchoredIn = (bounds: Box, { anchor }: Label): boolean =>
  anchor !== undefined && overlaps(around(anchor, 1), bounds);

function avoidedBy({ onBar }: Label, { lines }: Room): Room["lines"] {
  return onBar === undefined ? lines : lines.filter((line) => line.some(([, y]) => y !== onBar));
}

/** `subjects`: the points that labels speak of. */
function bestPlace(label: Label, room: Room, subjects: readonly Point[], measure: Measure): Placed | null {
  const { bounds, taken, crossingCost = usualCrossingCost } = room;
  const { places, about } = label;
  const [width, height] = [widthOf(label.lines, measure), heightOfLines(label.lines)];
  const avoided = avoidedBy(label, room);
  let best: Placed | null = null;
  for (const [rank, [left, top]] of places(width, height).entries()) {
    if (best !== null && best.cost <= rank) break;
    const box = { left, top, right: left + width, bottom: top + height };
    if (!contains(bounds, box) || taken.some((other) => overlaps(box, other))) continue;
    if (label.isOnBand !== true && room.bands?.some((band) => overlaps(box, band)) === true) continue;
    const middle: Point = [left + width / 2, top + height / 2];
    if (about !== undefined && subjects.some((other) => distance(other, middle) < distance(about, middle)))
      continue;
    const crossings = avoided.filter((line) => crosses(line, box)).length;
    const flaws = crossings + (room.slide?.ambiguityOf(label, box) ?? rivalsOf(label, box, room) / 3);
    if (flaws === Infinity || (flaws > 0 && label.needsClearRoom === true)) continue;
    const cost = rank + crossingCost * flaws;
    if (best === null || cost < best.cost) best = { label, box, cost, isClear: crossings === 0 };
  }
  return best;
}

function shapesOf(label: Label, box: Box, room: Room, measure: Measure): Shape[] {
  const { lines, target, about, halo } = label;
  const middle = about?.[0] ?? middleOf(box)[0];
  const leftOf = (line: Line) => {
    const width = widthOf([line], measure);
    return clamp(middle - width / 2, box.left, box.right - width);
  };
  return textBlock(lines, box.top, leftOf).flatMap(({ at }, index): Shape[] => {
    const { suffix, ...line } = lines[index]!;
    const { text, font, fill, isStruck } = line;
    const [x, y] = at;
    const end = x + measure(text, font);
    const look = { ...(halo !== null && { halo: halo ?? room.groundAt(at) }), ...(target && { target }) };
    return [
      { ...textAt(at, line), ...look },
      ...(suffix ? [{ ...textAt([end + suffix.font.size * suffixGap, y], suffix), ...look }] : []),
      ...(isStruck === true ? [horizontalLine(x, end, y, { stroke: fill, width: font.size / 9 })] : []),
    ];
  });
}

/** The number of other arrows near a label. Lanes are level, and nobody takes a label for theirs. */
function rivalsOf({ along }: Label, { left, top, right, bottom }: Box, { lines }: Room): number {
  if (along === undefined) return 0;
  const reach = (bottom - top) * 0.6;
  const near = { left: left - reach, top: top - reach, right: right + reach, bottom: bottom + reach };
  return lines.filter((line) => line[0] !== along && line[0][1] !== line[1][1] && crosses(line, near)).length;
}

/** Above and below a point, with a gap: centred first, then moved to either side. */
export const beside =
  ([x, y]: Point, gap: number, isBelowFirst = false): Places =>
  (width, height) => {
    const tops = isBelowFirst ? [y + gap, y - gap - height] : [y - gap - height, y + gap];
    return [0.5, 0.75, 0.25, 1 + gap / width / 4, -gap / width / 4].flatMap((share) =>
      tops.map((top): Point => [x - width * share, top]),
    );
  };

/** Right or left of each of these points, on its height. */
export const level =
  (points: readonly Point[], gap: number): Places =>
  (width, height) =>
    points.flatMap(([x, y]): Point[] => [
      [x + gap, y - height / 2],
      [x - gap - width, y - height / 2],
    ]);

/** On either side of a line and clear of it, from its middle outwards. */
export const alongside =
  (start: Point, end: Point, gap: number): Places =>
  (width, height) => {
    const length = distance(start, end);
    const [across, down] = [
      Math.abs(end[1] - start[1]) / length,
      (Math.sign(start[1] - end[1]) * (end[0] - start[0])) / length,
    ];
    const away = gap + (width / 2) * across + (height / 2) * Math.abs(down);
    return [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78, 0.15, 0.85].flatMap((share) => {
      const [x, y] = between(start, end, share);
      // A label beside a steep line stays on the height of its point.
      const shift: Point = across > 0.45 ? [away / across, 0] : [across * away, down * away];
      return [1, -1].map((side): Point => [
        x + side * shift[0] - width / 2,
        y + side * shift[1] - height / 2,
      ]);
    });
  };

/** On a line, which the label's halo interrupts. */
export const astride =
  (start: Point, end: Point): Places =>
  (width, height) =>
    [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8].flatMap((share) => {
      const [x, y] = between(start, end, share);
      return [0.5, 0.25, 0.75].map((part): Point => [x - width * part, y - height / 2]);
    });

export const either =
  (...all: readonly Places[]): Places =>
  (width, height) =>
    all.flatMap((places) => places(width, height));
