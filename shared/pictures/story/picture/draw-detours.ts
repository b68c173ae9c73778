/** The ways of messages that do not go straight: one that a node sends to itself, and one that waits at a cut. */
import type { Arrow } from "../types.ts";
import { cornersPastCuts, stopOf } from "./cuts.ts";
import { beside, either, level, type Places } from "./labels.ts";
import { around, type Point, type Target } from "../../drawing/shapes.ts";
import type { Sheet } from "./sheet.ts";

interface Detour {
  /** From the start, without the end. */
  readonly corners: readonly Point[];
  /** Where its name may stand. */
  readonly places: Places;
}

/** Null for a message that goes straight. For a held one, the sign of its wait is drawn too. */
export function detourOf(sheet: Sheet, arrow: Arrow, start: Point, end: Point): Detour | null {
  if (arrow.from.node === arrow.to.node) return loopOf(sheet, start, end);
  const wait = arrow.wasHeld === true ? waitOf(sheet, arrow, start, end) : null;
  const corners = wait === null ? cornersPastCuts(sheet, arrow, start, end) : null;
  if (corners === null) return wait;
  return { corners, places: beside(corners[1]!, sheet.em * 0.4) };
}

const loopCorners = 16;

/** An arc on the outer side of the first or last lane, where no other arrows are. */
function loopOf({ em, half, rows }: Sheet, start: Point, end: Point): Detour {
  const side = rows.rows.length > 1 && start[1] === rows.rows.at(-1)!.y ? 1 : -1;
  const rise = side * Math.min(half + em * 0.75, rows.pitch * 0.45);
  const pointAt = (share: number): Point => [
    start[0] + ((end[0] - start[0]) * (1 - Math.cos(share * Math.PI))) / 2,
    start[1] + rise * Math.sin(share * Math.PI),
  ];
  const top = pointAt(0.5);
  return {
    corners: Array.from({ length: loopCorners - 2 }, (_, index) => pointAt(index / loopCorners)),
    places: either(
      beside(top, em * 0.15, side === 1),
      level([[top[0], top[1] + side * em * 0.6]], (end[0] - start[0]) / 2),
    ),
  };
}

/** To the cut, along it until it heals, and on to the receiver. */
function waitOf(sheet: Sheet, { from, to }: Arrow, start: Point, end: Point): Detour | null {
  const { em, frame, story } = sheet;
  const cut = story.faults.findLast(
    (fault) =>
      (fault.kind === "partition" || (fault.kind === "link" && fault.isBlocked)) &&
      fault.from <= from.x &&
      from.x < (fault.to ?? Infinity),
  );
  if (cut === undefined) return null;
  const side = Math.sign(end[1] - start[1]);
  const y = stopOf(sheet, cut, start[1], end[1]) - side * em * 0.55;
  const healed = sheet.px(Math.min(cut.to ?? Infinity, to.x - 0.4));
  const stop: Point = [Math.min(healed, start[0] + Math.min(em * 2, frame.unit * 0.8)), y];
  drawHeld(sheet, stop, { kind: "event", id: to.events[0]!.id });
  const points = [0.5, 0.25, 0.75].map((share): Point => [stop[0] + (healed - stop[0]) * share, y]);
  return {
    corners: [start, stop, [healed, y]],
    places: either(
      ...points.map((point) => beside(point, em * 0.2, side < 0)),
      beside(stop, em * 1.1, side > 0),
    ),
  };
}

/** The sign of a message that waits is that of a pause. */
export function drawHeld({ em, layers, rows, taken, thin }: Sheet, centre: Point, target: Target): void {
  const radius = Math.min(em * 0.5, rows.pitch * 0.2);
  layers.rings.push({ kind: "circle", centre, radius, fill: "surface", stroke: "cut", width: thin, target });
  for (const side of [-1, 1]) {
    const points = [-1, 1].map((end): Point => [
      centre[0] + side * radius * 0.3,
      centre[1] + end * radius * 0.4,
    ]);
    layers.marks.push({ kind: "path", points, stroke: "cut", width: thin * 1.1 });
  }
  taken.push(around(centre, radius + 1));
}
