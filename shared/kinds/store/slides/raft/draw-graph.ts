/** Draws the nodes of a Raft group with the links that work, the messages on them, and the words around them. */
import { type Label, placeLabels, type Places } from "../../../../pictures/story/picture/labels.ts";
import type { TextRun } from "../../../../pictures/drawing/text.ts";
import {
  between,
  type Box,
  clamp,
  distance,
  grown,
  middleOf,
  type Point,
  type Segment,
  targetOf,
  towards,
} from "../../../../pictures/drawing/shapes.ts";
import type { Actor } from "./cast.ts";
import type { Link } from "./network.ts";
import type { RaftBuilder } from "./builder.ts";
import type { Remark } from "./remarks.ts";

export interface Graph {
  readonly cast: readonly Actor[];
  readonly links: readonly Link[];
  /** For each node, its role and what is to be said about that. */
  readonly roles: readonly Remark[];
  readonly remarks: readonly Remark[];
}

/** `centres` are in the order of the cast. All words stay within `bounds`, in lines of at most `width`. */
export function drawGraph(
  builder: RaftBuilder,
  graph: Graph,
  centres: readonly Point[],
  bounds: Box,
  width: number,
): void {
  const { cast, links, remarks } = graph;
  const radius = builder.width < 700 ? 28 : 38;
  const discs = new Map<string, Box>(
    cast.map((actor, place) => [actor.node, builder.discOf(actor, centres[place]!, radius)]),
  );
  const lines = links.map((link): Segment => [
    middleOf(discs.get(link[0].node)!),
    middleOf(discs.get(link[1].node)!),
  ]);
  const labels: Label[] = [];
  for (const [place, link] of links.entries()) {
    const isUsed = remarks.some(({ message }) =>
      link.every(({ node }) => node === message?.from || node === message?.to),
    );
    if (!isUsed) builder.back.push({ kind: "path", points: lines[place]!, stroke: "faint", width: 5 });
  }
  for (const actor of cast) {
    const disc = discs.get(actor.node)!;
    builder.node(actor, disc);
    const own = [...graph.roles, ...remarks].filter(
      ({ node, message }) => node === actor.node && message === null,
    );
    labels.push(
      ...labelOf(
        own,
        own.flatMap((remark) => builder.linesOf(remark, width)),
        aroundDisc(grown(disc, 12), bounds),
      ),
    );
  }
  for (const remark of remarks) {
    const { message, colour, isHighlighted, event } = remark;
    const [from, to] = [discs.get(message?.from ?? ""), discs.get(message?.to ?? "")];
    if (message === null || from === undefined || to === undefined) continue;
    const isCrossed = remarks.some(
      (other) => other.message?.from === message.to && other.message.to === message.from,
    );
    const way = wayBetween(from, to, isCrossed ? 13 : 0);
    builder.message(way, colour, isHighlighted, event.id, message.isLost);
    lines.push(way);
    labels.push(
      ...labelOf([remark], builder.linesOf(remark, width), besideLine(way, isCrossed ? [1] : [1, -1])),
    );
  }
  for (const remark of remarks.filter(({ node }) => node === null))
    labels.push(...labelOf([remark], builder.linesOf(remark, width), inCorner(bounds, builder.margin / 2)));
  const taken = [...discs.values()].map((disc) => grown(disc, 6));
  const onLeftOut = (label: Label) => builder.missing.push(label.lines[0]!.text);
  builder.texts.push(
    ...placeLabels(labels, { bounds, taken, lines, groundAt: () => "surface", onLeftOut }, builder.measure),
  );
}

function labelOf(remarks: readonly Remark[], lines: readonly TextRun[], places: Places): Label[] {
  if (lines.length === 0) return [];
  // Words along a message have the fewest places, so they choose first.
  const priority =
    lines.length +
    (remarks[0]!.message === null ? 0 : 20) +
    (remarks.some(({ isHighlighted }) => isHighlighted) ? 10 : 0);
  return [{ lines, places, priority, target: targetOf(remarks.at(-1)!.event.id) }];
}

/** How far from the middle of a disc an arrow ends. */
const reach = ({ left, right }: Box) => (right - left) / 2 + 10;

/** From the edge of one disc to that of the other, moved to the left by `aside`. */
function wayBetween(from: Box, to: Box, aside: number): Segment {
  const [a, b] = [middleOf(from), middleOf(to)];
  const length = distance(a, b) || 1;
  const shifted = ([x, y]: Point): Point => [
    x + ((b[1] - a[1]) / length) * aside,
    y - ((b[0] - a[0]) / length) * aside,
  ];

  return [shifted(towards(a, b, reach(from))), shifted(towards(b, a, reach(to)))];
}

/** Above, below and beside a node, the side that faces outwards first. */
const aroundDisc =
  (disc: Box, bounds: Box): Places =>
  (width, height) => {
    const [[x, y], middle] = [middleOf(disc), middleOf(bounds)];
    const tops = y <= middle[1] ? [disc.top - height, disc.bottom] : [disc.bottom, disc.top - height];
    const lefts = [4, 24, 44].flatMap((gap) => {
      const sides = [disc.left - width - gap, disc.right + gap];
      return x < middle[0] ? sides : sides.toReversed();
    });
    const within = (left: number) => clamp(left, bounds.left, bounds.right - width);
    return [
      ...tops.map((top): Point => [within(x - width / 2), top]),
      ...[0.8, 0.2].flatMap((share) => tops.map((top): Point => [within(x - width * share), top])),
      ...lefts.map((left): Point => [left, y - height / 2]),
      ...[0.9, 0.1].flatMap((share) => lefts.slice(0, 2).map((left): Point => [left, y - height * share])),
    ];
  };

/** On the left (1) or right (-1) of a line, so that the nearest corner of the words keeps its distance from it. */
const besideLine =
  ([a, b]: Segment, sides: readonly number[]): Places =>
  (width, height) => {
    const length = distance(a, b) || 1;
    const [nx, ny] = [(b[1] - a[1]) / length, (a[0] - b[0]) / length];
    const away = 14 + (Math.abs(nx) * width + Math.abs(ny) * height) / 2;
    return [0, 24, 48].flatMap((further) =>
      [0.5, 0.35, 0.65].flatMap((share) =>
        sides.map((sign): Point => {
          const side = sign * (away + further);
          const [x, y] = between(a, b, share);
          return [x + nx * side - width / 2, y + ny * side - height / 2];
        }),
      ),
    );
  };

const inCorner =
  ({ left, top, right, bottom }: Box, inset: number): Places =>
  (width, height) =>
    [bottom - height - 4, top].flatMap((y) =>
      [left + inset, right - inset - width].map((x): Point => [x, y]),
    );
