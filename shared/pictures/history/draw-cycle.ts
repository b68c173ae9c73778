/** Draws transactions of which each must come before the next as a ring, with the reason beside each arrow. */
import { type Block, blockOf, flowed, type Panel, placed } from "../drawing/blocks.ts";
import { keyName } from "../../checks/describe.ts";
import { isLongFork } from "../../checks/transactions/cycles.ts";
import type { Dependency } from "../../checks/types.ts";
import { arrowAlong, arrowheadLength, type Measure, type Point, type Shape } from "../drawing/shapes.ts";
import { fonts, page } from "./page.ts";
import { clipped, short } from "./words.ts";

export interface Cast {
  /** "T1". */
  nameOf(id: number): string;
  readonly isOfLists: boolean;
  readonly suspects: ReadonlySet<number>;
}

const classes: Readonly<Record<string, string>> = {
  G0: "write cycle",
  G1a: "aborted read",
  G1b: "intermediate read",
  G1c: "circular information flow",
  "G-single": "cycle with one missed write",
  "G-nonadjacent": "cycle of missed writes",
  "G2-item": "cycle of missed writes",
};

/** What people call the anomaly, with its class in the literature: "write skew (G2-item)". */
export function usualName(name: string, cycle: readonly Dependency[] = []): string {
  const pattern = cycle
    .map(({ why }) => why)
    .toSorted()
    .join();
  const isOfOneKey = new Set(cycle.map(({ key }) => key)).size === 1;
  const patterns: Readonly<Record<string, string>> = {
    "missed,missed": "write skew",
    "missed,read": isOfOneKey ? "non-repeatable read" : "read skew",
    ...(isOfOneKey && { "missed,overwrote": "lost update" }),
    "missed,time": "stale read",
    "missed,session": "stale read",
    "read,time": "read from the future",
  };
  const usual = isLongFork(cycle)
    ? "long fork"
    : (patterns[pattern] ?? classes[name.replace(/-(realtime|process)$/, "")]);
  return usual === undefined || !name.startsWith("G") ? name : `${usual} (${name})`;
}

function reasonOf({ from, to, why, key = "", value = null }: Dependency, cast: Cast): string {
  const [first, second, what] = [cast.nameOf(from), cast.nameOf(to), short(value)];
  const write = cast.isOfLists
    ? `append of ${what} to ${keyName(clipped(key))}`
    : `write ${clipped(key)} = ${what}`;
  switch (why) {
    case "read":
      return `${second} saw ${first}'s ${write}`;
    case "missed":
      return `${first} did not see ${second}'s ${write}`;
    case "overwrote":
      return `${second}'s ${write} came after ${first}'s`;
    case "time":
      return `${first} returned before ${second} began`;
    case "session":
      return `one client made ${first}, and then ${second}`;
  }
}

function labelOf(edge: Dependency, colour: string, cast: Cast, measure: Measure): readonly Block[] {
  const claim = `${cast.nameOf(edge.from)} before ${cast.nameOf(edge.to)}:`;
  const reason = reasonOf(edge, cast);
  const look = { font: fonts.plain, fill: colour };
  // A line that ends within "write x = 1" is hard to read.
  const parts = reason.split(/(?<=^T\d+ (?:saw|did not see)) | (?=came after T\d+'s$)/u);
  const isOneLine = measure(reason, fonts.plain) <= labelWidth;
  return [
    blockOf(claim, { ...look, font: fonts.strong }, labelWidth, measure),
    ...(isOneLine ? [reason] : parts).map((part) => blockOf(part, look, labelWidth, measure)),
  ];
}

const nodeRadius = 33;
const ringRadius = 76;
const middle = page.width / 2;
const labelWidth = middle - page.left - ringRadius - nodeRadius - 10;
/** Of a longer cycle, the last arrow stands for all the others. */
export const edgesMax = 20;

/** The ring runs down on the right and up on the left, so every arrow has room for its words at its side. */
export function drawCycle(cycle: readonly Dependency[], cast: Cast, measure: Measure): Panel {
  const edges = cycle.slice(0, edgesMax).map((edge, at) => {
    const isRest = at === edgesMax - 1 && cycle.length > edgesMax;
    const isHighlighted =
      edge.key !== undefined && cast.suspects.has(edge.why === "missed" ? edge.from : edge.to);
    const colour = isHighlighted ? "danger" : "text";
    const rest = `${cycle.length - at} more dependencies lead back`;
    const lines = isRest
      ? [blockOf(rest, { font: fonts.plain, fill: colour }, labelWidth, measure)]
      : labelOf(edge, colour, cast, measure);
    return { from: edge.from, colour, label: flowed(lines, 0, [1, 0]) };
  });
  const down = Math.ceil(edges.length / 2);
  const pitch = Math.max(down === 1 ? 150 : 112, ...edges.map(({ label }) => label.height + 24));
  const height = down * pitch;
  /** A place on the ring: whole numbers are transactions, and an arrow lies between two. */
  const pointAt = (place: number): Point => {
    const share = place <= down ? place / down : (edges.length - place) / (edges.length - down);
    const beyond = Math.max(0, Math.abs(share - 0.5) * height - Math.max(0, height / 2 - 130));
    const bulge = Math.sqrt(Math.max(0, 1 - (beyond / Math.min(130, height / 2)) ** 2));
    return [middle + (place <= down ? 1 : -1) * ringRadius * bulge, nodeRadius + share * height];
  };
  const shapes = edges.flatMap(({ from, colour, label }, at): Shape[] => {
    const [start, end] = [pointAt(at), pointAt(at + 1)];
    const isClear = ([x, y]: Point) =>
      [start, end].every((node) => Math.hypot(x - node[0], y - node[1]) > nodeRadius + 5);
    // The ring is flat at its top and bottom, so its points are closer together at the ends of an arrow.
    const arc = Array.from({ length: 41 }, (_, step) =>
      pointAt(at + (1 - Math.cos((Math.PI * step) / 40)) / 2),
    );
    const reach = ringRadius + (down === 1 ? 20 : nodeRadius + 10);
    const left = at < down ? middle + reach : middle - reach - label.width;
    return [
      ...curvedArrow(arc.filter(isClear), colour, colour === "danger" ? 6 : 4),
      ...placed(label, [left, (start[1] + end[1] - label.height) / 2]),
      ...drawNode(cast.nameOf(from), start, cast.suspects.has(from), measure),
    ];
  });
  return { height: height + 2 * nodeRadius, shapes };
}

/** Leaves out the points that lie under the head. */
function curvedArrow(arc: readonly Point[], colour: string, width: number): Shape[] {
  const tip = arc.at(-1)!;
  const shaft = arc.filter(
    ([x, y], at) => at === 0 || Math.hypot(x - tip[0], y - tip[1]) > arrowheadLength(width),
  );
  return arrowAlong([...shaft, tip], colour, width);
}

const drawNode = (text: string, centre: Point, isSuspect: boolean, measure: Measure): Shape[] => [
  { kind: "circle", centre, radius: nodeRadius, fill: isSuspect ? "danger" : "text-2" },
  {
    kind: "text",
    at: [centre[0] - measure(text, fonts.strong) / 2, centre[1]],
    text,
    font: fonts.strong,
    fill: "surface",
  },
];
