/** The rows of a story's picture from top to bottom: the clients' bars, and below them the lanes. */
import type { NodeId, RequestId } from "../../../ids.ts";
import type { Bar, Story, Interval } from "../types.ts";
import type { Box, Measure } from "../../drawing/shapes.ts";

/** One lane of the picture. Several nodes share a lane when somebody has collapsed them, or when they do nothing. */
export interface Lane {
  readonly name: string;
  /** The lines of its name on a slide, if its author has broken it. */
  readonly lines?: readonly string[] | undefined;
  readonly nodes: readonly NodeId[];
  readonly zone?: string | undefined;
}

/** The lane of one node. */
export const laneOf = ({ zones }: Story, node: NodeId, name: string = node): Lane => ({
  name,
  nodes: [node],
  ...(zones?.has(node) === true && { zone: zones.get(node) }),
});

export interface Row extends Lane {
  readonly y: number;
  /** In the window, and with several keys: half the height of its bands. */
  readonly reach?: number;
}

export interface LaidBar {
  readonly row: number;
  readonly left: number;
  readonly right: number;
  /** Where its words begin, if they stand beside it. A bar is never longer than its request took. */
  readonly beside: number | null;
}

/** What a sheet knows before it has rows. */
export interface BlankSheet {
  readonly story: Story;
  readonly frame: {
    readonly lanes: readonly Lane[];
    readonly height: number;
    readonly measure: Measure;
    readonly air?: number;
    readonly headroom?: ReadonlyMap<NodeId, number>;
  };
  readonly focus: { readonly request: RequestId | null };
  readonly em: number;
  readonly plot: Box;
  readonly isSqueezed: boolean;
  px(x: number): number;
  placeAt(px: number): number;
  sees(x: number): boolean;
  spanOf(part: Interval): readonly [left: number, right: number] | null;
}

export interface Rows {
  readonly rows: readonly Row[];
  readonly rowOf: ReadonlyMap<string, Row>;
  /** The distance between two lanes. */
  readonly pitch: number;
  /** Where the lanes' part of the picture begins. */
  readonly top: number;
  readonly barHeight: number;
  /** The middle of each bar that has a row. */
  readonly barY: ReadonlyMap<Bar, number>;
  /** True when each bar lies beside the lane of its client, and not above all lanes. */
  readonly hasBarsAtLanes?: true;
  /** The distance between the rows of spans within a lane, and the deepest row that has room. */
  readonly spans?: { readonly step: number; readonly depthMax: number };
  /** In the window: the bars in sight, the height that all rows need, and the nodes that have no row. */
  readonly bars?: ReadonlyMap<Bar, LaidBar>;
  readonly height?: number;
  readonly idle?: readonly NodeId[];
  /** The names at the left of the rows of bars. */
  readonly clients?: readonly { readonly name: string; readonly y: number }[];
}

interface Sighted {
  readonly from: number;
  readonly to: number;
}

/** On a slide, the lanes take all the room below the clients. */
export function slideRowsOf(
  { bars }: Story,
  { lanes, height, em }: { readonly lanes: readonly Lane[]; readonly height: number; readonly em: number },
  {
    clients: names,
    isCompact = false,
  }: { readonly clients: readonly string[]; readonly isCompact?: boolean },
): Rows {
  const barHeight = isCompact ? em * 1.45 : Math.min(em * 2, height / 9);
  const step = barHeight + Math.min(em * 0.7, height / 40);
  const clients = names.map((name, index) => ({ name, y: em * 0.5 + index * step + barHeight / 2 }));
  const top = names.length === 0 ? 0 : em * 0.6 + names.length * step;
  // Labels of two lines need room above the first lane and below the last one.
  const share = (height - top) / (lanes.length + (isCompact ? 2.5 : 1.2));
  const margin = Math.min(em * 4.2, Math.max(em * (isCompact ? 2.7 : 2.3), share));
  const depth = lanes.length - 1;
  const pitch = Math.min(
    em * (isCompact ? 11 : 8),
    lanes.length < 2 ? height - top : (height - top - margin * 2) / depth,
  );
  const first = (top + height - pitch * depth) / 2;
  const rows = lanes.map((lane, index) => ({ ...lane, y: first + index * pitch }));
  const rowOf = new Map(rows.flatMap((row) => row.nodes.map((node) => [node, row] as const)));
  const barY = new Map(
    bars.flatMap((bar) =>
      clients.filter(({ name }) => name === bar.client).map(({ y }) => [bar, y] as const),
    ),
  );
  return { rows, rowOf, pitch, top, barHeight, barY, clients };
}

/** In multiples of the font size. */
const spanRoom = { step: 1.75, stepLeast: 1.1, gap: 4.6, gapLeast: 1.7, margin: 2.2 };

/** Gives each lane as much room as its spans need. Where all are too many, the deepest ones have only their marks. */
export function withSpanRoom(rows: Rows, { spans }: Story, height: number, em: number): Rows {
  if (spans.length === 0) return rows;
  const depths = rows.rows.map(({ nodes }) =>
    spans.reduce((most, { node, depth }) => (nodes.includes(node) ? Math.max(most, depth) : most), 0),
  );
  const [room, gaps] = [height - rows.top - spanRoom.margin * 2 * em, depths.length - 1];
  const stepsTo = (most: number) => depths.reduce((sum, depth) => sum + Math.min(depth, most), 0);
  let depthMax = Math.max(...depths);
  while (depthMax > 0 && (stepsTo(depthMax) * spanRoom.stepLeast + gaps * spanRoom.gapLeast) * em > room)
    depthMax -= 1;
  const steps = stepsTo(depthMax);
  // Between two lanes there should be room for a line of text besides their bars.
  const step = Math.max(
    spanRoom.stepLeast * em,
    Math.min(spanRoom.step * em, room / Math.max(1, steps + gaps * 1.9)),
  );
  const pitch =
    gaps === 0 ? spanRoom.gap * em : Math.min(spanRoom.gap * em * 1.5, (room - steps * step) / gaps);
  let y = (rows.top + height - steps * step - gaps * pitch) / 2 - pitch;
  const placed = rows.rows.map((row, index) => {
    y += pitch + Math.min(depths[index - 1] ?? 0, depthMax) * step;
    return { ...row, y };
  });
  const rowOf = new Map(placed.flatMap((row) => row.nodes.map((node) => [node, row] as const)));
  return { ...rows, rows: placed, rowOf, pitch, spans: { step: Math.min(step, pitch), depthMax } };
}

/** The nodes that have a part in what is in sight. */
export function busyNodes(story: Story, { from, to }: Sighted): Set<string> {
  const reaches = (part: Interval) => part.from <= to && (part.to ?? Infinity) >= from;
  const marks = [
    ...story.marks.filter(({ x }) => from <= x && x <= to),
    ...story.arrows
      .filter((arrow) => reaches({ from: arrow.from.x, to: arrow.to.x }))
      .flatMap((arrow) => [arrow.from, arrow.to]),
  ];
  const [bands, faults, stubs] = [
    story.bands.filter(reaches),
    story.faults.filter(reaches),
    story.stubs.filter((stub) => marks.includes(stub.from) || stub.waiting !== undefined),
  ];
  return new Set<string>([
    ...[...marks, ...bands].map(({ node }) => node),
    ...stubs.flatMap((stub) => [stub.from.node, ...stub.receivers]),
    ...faults.flatMap((fault) =>
      !("node" in fault) ? [] : fault.kind === "link" ? [fault.node, fault.peer] : fault.node,
    ),
  ]);
}

const foldedMin = 3;

/** On paper, the idle nodes share one lane on each side of the latest partition. */
export function withIdleFolded(story: Story, lanes: readonly Lane[], sighted: Sighted): readonly Lane[] {
  const busy = busyNodes(story, sighted);
  if (busy.size === 0) return lanes;
  const groups = story.faults.findLast((fault) => fault.kind === "partition")?.groups ?? [];
  const idle = lanes.filter(({ nodes }) => !nodes.some((node) => busy.has(node)));
  const sides = Map.groupBy(idle, ({ nodes }) => groups.findIndex((group) => group.includes(nodes[0]!)));
  return [...sides.values()]
    .filter((side) => side.length >= foldedMin)
    .reduce((rest, side) => {
      const nodes = side.flatMap((lane) => lane.nodes);
      const folded = { name: `${nodes.length} others`, nodes };
      return rest.flatMap((lane) => (lane === side.at(-1) ? [folded] : side.includes(lane) ? [] : [lane]));
    }, lanes);
}
