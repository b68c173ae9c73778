/**
 * The graph beside a list of steps: its dots, arrows and transaction bars. Positions are counted in rows and lanes, and
 * the browser's grid turns them into pixels. So they stay right however the text wraps, also in print.
 */
import { barsOf, type Placed, transactionLabels } from "../../shared/explain/steps/transactions.ts";
import { isShown, type Row } from "./rows.ts";

export interface Segment {
  readonly fromRow: number;
  readonly toRow: number;
  readonly fromX: number;
  readonly toX: number;
  /** The lane whose colour it has. Null is grey. */
  readonly lane: string | null;
  readonly kind: "arrow" | "lost message" | "lost response" | "transaction";
  /** It runs down here, between two lanes, because a straight line would touch a dot or lie on a lane. */
  readonly viaX?: number;
  readonly endsAtDot?: boolean;
  /** It is the bar of a transaction that is never finished. */
  readonly runsOn?: boolean;
}

export interface Graph {
  readonly segments: readonly Segment[];
  /** By row. */
  readonly dots: ReadonlyMap<number, number>;
  /** By row, the labels that tell a transaction from the other statements of its lane. */
  readonly transactions: ReadonlyMap<number, string>;
}

/** In lanes: the positions of transactions that are open on one lane at the same time. */
const barOffsets = [0, 0.2, -0.2, 0.4, -0.4];
/** In lanes: what is lost ends so far before its goal. */
const lossGap = 0.45;
/** In lanes: the least distance of a straight arrow from the dots that it passes, if all rows were equally high. */
const dotClearance = 0.3;
/** In lanes: bent arrows take these offsets in turn, so that they do not merge between the same two lanes. */
const tracks = [0, 0.1, -0.1, 0.2, -0.2];

export function graphOf(rows: readonly Row[], lanes: readonly string[], opened: ReadonlySet<string>): Graph {
  const shown = rows.flatMap((each, row) =>
    "step" in each && isShown(each, opened) ? [{ row, step: each.step }] : [],
  );
  const onLanes = shown.filter(({ step }) => step.lane !== null && lanes.includes(step.lane));
  const dots = new Map(onLanes.map(({ row, step }) => [row, lanes.indexOf(step.lane!)]));
  const segments: Segment[] = [];
  const bars = barsOf(lanes.length === 0 ? [] : shown);
  for (const { members, lastRow: toRow, slot } of bars) {
    const { row: fromRow, step } = members[0]!;
    const x = dots.get(fromRow)! + barOffsets[slot % barOffsets.length]!;
    const runsOn = step.openUntil !== undefined;
    segments.push({ kind: "transaction", fromRow, toRow, fromX: x, toX: x, lane: step.lane, runsOn });
    for (const { row } of members) dots.set(row, x);
  }
  const transactions = transactionLabels(bars, shown);
  return { segments: [...segments, ...arrowsOf(shown, lanes, dots)], dots, transactions };
}

function arrowsOf(shown: readonly Placed[], lanes: readonly string[], dots: Graph["dots"]): Segment[] {
  // Of several rows that name an event, the first one counts.
  const byEvent = new Map(shown.toReversed().flatMap((each) => each.step.events.map((id) => [id, each])));
  const xOf = ({ row, step }: Placed, lane: string) =>
    step.lane === lane ? dots.get(row)! : lanes.indexOf(lane);
  let bends = 0;
  return shown.flatMap((end): Segment[] => {
    const { arrow, kind } = end.step;
    if (arrow === undefined || !lanes.includes(arrow.from) || !lanes.includes(arrow.to)) return [];
    const sender = arrow.send === undefined ? undefined : byEvent.get(arrow.send);
    const start = sender !== undefined && sender.row < end.row ? sender : end;
    if (start === end && arrow.from === arrow.to) return [];
    const fromX = xOf(start, arrow.from);
    const toX = xOf(end, arrow.to);
    const gap = Math.sign(toX - fromX) * lossGap;
    const lane = kind === "statement" ? arrow.from : null;
    const endsAtDot = end.step.lane === arrow.to;
    const whole: Segment = { kind: "arrow", fromRow: start.row, toRow: end.row, fromX, toX, lane, endsAtDot };
    const between = start === end ? [] : shown.slice(shown.indexOf(start) + 1, shown.indexOf(end));
    const touchesDot = between.some(({ row }, index) => {
      const x = fromX + ((toX - fromX) * (index + 1)) / (between.length + 1);
      return Math.abs((dots.get(row) ?? Infinity) - x) < dotClearance;
    });
    const isBent = touchesDot || arrow.from === arrow.to;
    const track = isBent ? tracks[bends++ % tracks.length]! : 0;
    const arriving = isBent ? { ...whole, viaX: toX + (fromX < toX ? -0.5 : 0.5) + track } : whole;
    if (arrow.lost === undefined) return [arriving];
    if (arrow.lost === "message") return [{ ...whole, kind: "lost message", toX: toX - gap }];
    return [arriving, { ...whole, kind: "lost response", fromRow: end.row, fromX: toX, toX: fromX + gap }];
  });
}
