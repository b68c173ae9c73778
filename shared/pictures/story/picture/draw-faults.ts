/** Draws faults where they act: a cut between its sides, a death on its lane. */
import type { Fault } from "../types.ts";
import { beside, either, level, type Places } from "./labels.ts";
import type { Row } from "./rows.ts";
import { around, cross, type Point, zigzag } from "./shapes.ts";
import type { Sheet } from "./sheet.ts";

type Partition = Extract<Fault, { kind: "partition" }>;

export function drawFaults(sheet: Sheet): void {
  // A chip covers what is under it, so it needs an author who has looked at the slide.
  const hasChips = sheet.frame.slide !== undefined && sheet.frame.paper === undefined;
  for (const fault of sheet.story.faults) {
    const span = sheet.spanOf(fault);
    if (span === null || fault.kind === "gap") continue;
    if (fault.kind === "partition") drawPartition(sheet, fault, span);
    else if (fault.kind === "traitor") drawTraitor(sheet, fault, span);
    else if (fault.kind === "node" && hasChips) drawChip(sheet, fault, span[0]);
    else drawOnLane(sheet, fault, span);
  }
}

/** The heights at which a partition runs between two lanes that it separates. */
export function bordersOf({ rows }: Sheet, { cut }: Partition): number[] {
  const isCut = (a: Row, b: Row) =>
    cut.includes(`${a.nodes[0]}>${b.nodes[0]}`) || cut.includes(`${b.nodes[0]}>${a.nodes[0]}`);
  return rows.rows.flatMap((row, index) => {
    const next = rows.rows[index + 1];
    return next !== undefined && isCut(row, next) ? [(row.y + next.y) / 2] : [];
  });
}

/** Along a line, from its left end on: above it, or else below. */
const along =
  ([left, right]: readonly [number, number], y: number, em: number): Places =>
  (width, height) =>
    [0, 1, 2, 3, 4, 6, 8, 11, 14]
      .map((step) => left + em * (0.5 + step * 1.5))
      .filter((x, index) => index === 0 || x + width < right)
      .flatMap((x): Point[] => [
        [x, y - em * 0.3 - height],
        [x, y + em * 0.3],
      ]);

function drawPartition(sheet: Sheet, fault: Partition, span: readonly [number, number]): void {
  const { em, layers, rows, plot } = sheet;
  const [left, right] = span;
  const target = { kind: "event", id: fault.event } as const;
  const reach = sheet.frame.slide === undefined ? Infinity : em * 3.8;
  const [top, bottom] = [
    Math.max(rows.top, (rows.rows[0]?.y ?? 0) - reach),
    Math.min(plot.bottom, (rows.rows.at(-1)?.y ?? 0) + reach),
  ];
  layers.ground.push({
    kind: "box",
    box: { left, right, top, bottom },
    fill: "cut-soft",
  });
  const borders = bordersOf(sheet, fault);
  for (const y of borders) {
    layers.bands.push({
      kind: "path",
      points: zigzag(left, right, y, em * 0.7),
      stroke: "cut",
      width: sheet.thin * 1.35,
      target,
    });
    sheet.taken.push({ left, right, top: y - em * 0.22, bottom: y + em * 0.22 });
  }
  const atStart: Places = (width, height) =>
    borders.flatMap((y) =>
      [y - em * 0.3 - height, y + em * 0.3].map((top): Point => [left + em * 2.5 - width, top]),
    );
  const places = either(
    ...borders.map((y) => along(span, y, em)),
    // The lanes of real servers are bands, so between close ones there is room only before the cut.
    level(sheet.story.look.bands === "roles" ? borders.map((y): Point => [left, y]) : [], em * 0.4),
    atStart,
    along(span, top + em * 1.8, em),
    along(span, bottom, em),
  );
  sheet.labels.push({
    lines: [{ text: fault.text, fill: "cut", font: sheet.font(1.05, 650) }],
    importance: 85,
    places,
    target,
  });
  if (fault.to === null || !sheet.sees(fault.to)) return;
  const ends = [...borders, top + em].map((y): Point => [right, y]);
  sheet.labels.push({
    lines: [{ text: "healed", fill: "cut", font: sheet.font(1, 550) }],
    importance: 60,
    isOptional: true,
    places: either(level(ends, em * 0.4), beside(ends[0]!, em * 0.5)),
  });
}

/** On a slide, a fault of a clock or a disk is a chip where it begins, or beside its lane's name if no mark is earlier. */
function drawChip(sheet: Sheet, fault: Exclude<Fault, Partition>, start: number): void {
  const { em, frame, rows, story, layers, thin } = sheet;
  const row = rows.rowOf.get(fault.node);
  if (row === undefined) return;
  const font = sheet.font(0.95, 700);
  const [width, height] = [frame.measure(fault.text, font) + em * 0.8, em * 1.5];
  const left = story.marks.some(({ x }) => x < fault.from) ? Math.min(start, sheet.plot.right - width) : em;
  const below = row.y + sheet.half + em * 0.3;
  const top = below + height < frame.height ? below : row.y * 2 - below - height;
  const [box, target] = [
    { left, top, right: left + width, bottom: top + height },
    { kind: "event", id: fault.event } as const,
  ];
  layers.rings.push({
    kind: "box",
    box,
    radius: em * 0.3,
    fill: "warning-soft",
    stroke: "warning",
    width: thin * 0.8,
    target,
  });
  layers.marks.push({
    kind: "text",
    at: [left + em * 0.4, top + height / 2],
    text: fault.text,
    font,
    fill: "warning",
    target,
  });
  sheet.taken.push(box);
}

/** A traitor's lane has a red frame. On a slide the word stands in it, so that it is clear whom it means. */
function drawTraitor(sheet: Sheet, fault: Exclude<Fault, Partition>, span: readonly [number, number]): void {
  const { em, half, layers, plot, story, thin } = sheet;
  const y = sheet.rows.rowOf.get(fault.node)?.y;
  if (y === undefined) return;
  const isFromStart = !story.marks.some(({ x }) => x < fault.from);
  const [left, reach] = [isFromStart ? plot.left : span[0], half + thin];
  const target = { kind: "event", id: fault.event } as const;
  const box = { left, right: span[1], top: y - reach, bottom: y + reach };
  layers.faint.push({ kind: "box", box, radius: em * 0.3, stroke: "danger", width: thin * 1.1, target });
  const onLane: Places = (_, height) =>
    sheet.frame.slide === undefined ? [] : [[left + em * 0.4, y - height / 2]];
  sheet.labels.push({
    lines: [{ text: fault.text, fill: "danger", font: sheet.font(1.1, 700) }],
    importance: 95,
    ...(sheet.frame.slide !== undefined && { onBar: y, halo: null }),
    places: either(
      onLane,
      along([left, span[1]], box.top + em * 0.2, em),
      along([left, span[1]], box.bottom, em),
    ),
    target,
  });
}

function drawOnLane(sheet: Sheet, fault: Exclude<Fault, Partition>, span: readonly [number, number]): void {
  const { em, layers, half, rows } = sheet;
  const row = rows.rowOf.get(fault.node);
  if (row === undefined) return;
  const target = { kind: "event", id: fault.event } as const;
  const start: Point = [span[0], row.y];
  const say = (fill: string, places: Places) =>
    sheet.labels.push({
      lines: [{ text: fault.text, fill, font: sheet.font(1.05, 650) }],
      importance: 84,
      places,
      target,
    });
  if (fault.kind === "down") {
    const colour = fault.text === "stopped" || fault.text === "removed" ? "text-3" : "danger";
    if (sheet.sees(fault.from)) {
      layers.marks.push(...cross(start, em * 0.45, { stroke: colour, width: sheet.thin * 1.8, target }));
      sheet.taken.push(around(start, em * 0.55));
    }
    const inGap: Places = (width, height) =>
      start[0] + em + width < span[1] + em ? [[start[0] + em, row.y - height / 2]] : [];
    say(colour, either(inGap, beside(start, half + em * 0.2), level([start], em)));
  } else if (fault.kind === "paused") {
    const box = { left: span[0], right: span[1], top: row.y - half - 2, bottom: row.y + half + 2 };
    // It lies above the band of its lane.
    layers.faint.push({
      kind: "box",
      box,
      radius: em * 0.25,
      stroke: "warning",
      width: sheet.thin,
      dash: [em * 0.35, em * 0.25],
      target,
    });
    say("warning", either(along(span, box.top + em * 0.2, em), along(span, box.bottom, em)));
  } else {
    // A link's fault lies on the side of its sender that the messages leave by.
    const isUp = fault.kind === "link" && (rows.rowOf.get(fault.peer)?.y ?? Infinity) < row.y;
    const y = row.y + (isUp ? -1 : 1) * (fault.kind === "link" ? rows.pitch * stubShare : half + em * 0.15);
    const isBlocked = fault.kind === "link" && fault.isBlocked;
    const stroke = isBlocked ? "cut" : "warning";
    const points = isBlocked ? zigzag(...span, y, em * 0.45) : span.map((x): Point => [x, y]);
    layers.bands.push({
      kind: "path",
      points,
      stroke,
      width: sheet.thin * 1.2,
      target,
      ...(!isBlocked && { dash: [1, em * 0.3] }),
    });
    sheet.lines.push([points[0]!, points.at(-1)!]);
    say(stroke, along(span, y, em));
  }
}

/** A message that is lost without a partition ends this far on its way to the next lane. */
export const stubShare = 0.55;
