/** Draws the messages that wait to be chosen: each is a dashed arrow to a badge in front of its receiver. */
import { around, type Box, crosses, overlaps, type Point, towards } from "../../drawing/shapes.ts";
import type { Stub, Waiting } from "../types.ts";
import { heightOf } from "./cuts.ts";
import { radiusOf } from "./draw-marks.ts";
import { drawHead, drawLine } from "./draw-messages.ts";
import { level } from "./labels.ts";
import { priorities } from "./priorities.ts";
import type { Sheet } from "./sheet.ts";

/** In multiples of the font size: half the side of a badge, and the distances from its send that are tried. */
const badgeRadius = 0.72;
const leads = [3, 4.7, 6.4, 1.3, 8.1, 9.8, 11.5];
const badgePitch = 1.7;

/** The heights between the lanes that a message passes, from its receiver back to its sender. */
function heightsOf(sheet: Sheet, { from, receivers }: Stub, start: number): number[] {
  const { em, rows, half } = sheet;
  const end = heightOf(sheet, receivers[0]!, from.node);
  const way = end > start ? 1 : -1;
  const gap = Math.max(half + em * badgeRadius, Math.min(rows.pitch / 2, em * 2));
  const passed = rows.rows
    .filter(({ y }) => (y - start) * way > 0 && (end - y) * way >= 0)
    .map(({ y, reach = half }) => y - way * Math.max(gap, reach + em * badgeRadius));
  // The receiver is the sender itself, or its lane is hidden.
  if (passed.length === 0 || !Number.isFinite(end)) return [start + way * gap];
  return way > 0 ? passed.toReversed() : passed;
}

/** The marks in sight. Between lanes that are close together, a badge reaches as far as they do. */
function markBoxes(sheet: Sheet): Box[] {
  return sheet.story.marks.flatMap((mark) => {
    const centre = sheet.sees(mark.x) ? sheet.pointOf(mark) : null;
    return centre === null ? [] : around(centre, radiusOf(sheet, mark));
  });
}

/** The badge stays in sight when its send has left the picture. */
function badgePlace(
  sheet: Sheet,
  stub: Stub,
  start: Point,
  badges: readonly Point[],
  marks: readonly Box[],
): Point {
  const { em, plot, lines } = sheet;
  const boxAt = (place: Point) => around(place, em * (badgeRadius + 0.1));
  const rows = heightsOf(sheet, stub, start[1]).map((y) =>
    leads.map((lead): Point => [Math.min(plot.right, Math.max(plot.left, start[0]) + lead * em), y]),
  );
  const isClear = (place: Point) =>
    !lines.some((line) => crosses(line, boxAt(place))) &&
    !badges.some((badge) => crosses([start, place], boxAt(badge)));
  // Where those are all taken, the badge goes on to the right, and then back to the left.
  const count = Math.floor((plot.right - plot.left) / (em * badgePitch));
  const columns = Array.from({ length: count }, (_, index) => plot.right - index * em * badgePitch);
  const further = [
    ...columns.filter((x) => x > start[0]).toReversed(),
    ...columns.filter((x) => x <= start[0]),
  ];
  const choices = [...rows, ...further.map((x) => rows.map(([first]): Point => [x, first![1]]))];
  for (const avoided of [marks, []]) {
    const isFree = (place: Point) =>
      !badges.some((badge) => overlaps(boxAt(badge), boxAt(place))) &&
      !avoided.some((mark) => overlaps(mark, around(place, em * badgeRadius)));
    for (const row of choices) {
      const free = row.filter(isFree);
      if (free.length > 0) return free.find(isClear) ?? free[0]!;
    }
  }
  return rows[0]![0]!;
}

function drawOne(sheet: Sheet, stub: Stub, { id, label, words }: Waiting, start: Point, end: Point): void {
  const { em, layers, story, frame } = sheet;
  const target = { kind: "waiting", id } as const;
  const tone = stub.value?.tone ?? "value-old";
  const pen = { colour: tone === "value-old" ? "text-3" : tone, isHighlighted: tone !== "value-old" };
  const radius = em * (label === "" ? badgeRadius / 2 : badgeRadius);
  const tip = towards(end, start, radius * 1.35);
  const points = [start, tip];
  // A thin line is hard to click.
  layers.faint.push({ kind: "path", points, stroke: pen.colour, width: em * 0.8, opacity: 0, target });
  drawLine(sheet, points, pen, [em * 0.35, em * 0.35]);
  drawHead(sheet, start, tip, pen);
  sheet.ways.push({ part: stub, points });

  const box = around(end, radius);
  const font = sheet.font(label.length > 1 ? 0.8 : 1, 650);
  const at: Point = [end[0] - frame.measure(label, font) / 2, end[1]];
  layers.marks.push(
    { kind: "box", box, radius: em * 0.3, fill: "accent", target },
    { kind: "text", at, text: label, font, fill: "on-accent", target },
  );
  sheet.taken.push(box);

  const linesOf = (text: string) => [{ text, fill: pen.colour, font: sheet.font(0.95, 500) }];
  sheet.labels.push({
    lines: linesOf(`${words} to ${story.nameOf(stub.receivers[0]!)}`),
    shorter: linesOf(words),
    priority: priorities.highlightedStub,
    places: level([end], radius + em * 0.45),
    isOptional: true,
    target,
  });
}

export function drawWaiting(sheet: Sheet): void {
  const rise = ({ from, receivers }: Stub) =>
    Math.abs(sheet.story.order.indexOf(from.node) - sheet.story.order.indexOf(receivers[0]!));
  // The longest arrow of a step comes first, so that the others fan out to its right.
  const stubs = sheet.story.stubs
    .filter(({ waiting }) => waiting !== undefined)
    .sort((a, b) => a.from.x - b.from.x || rise(b) - rise(a));
  const badges: Point[] = [];
  const marks = stubs.length === 0 ? [] : markBoxes(sheet);
  for (const stub of stubs) {
    const start = sheet.pointOf(stub.from);
    if (start === null || start[0] > sheet.plot.right) continue;
    const end = badgePlace(sheet, stub, start, badges, marks);
    badges.push(end);
    drawOne(sheet, stub, stub.waiting!, start, end);
  }
}
