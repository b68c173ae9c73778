/** The transactions among the shown rows of a list of steps. The page and the terminal give them the same labels. */
import type { Step } from "./types.ts";

export interface Placed {
  readonly row: number;
  readonly step: Step;
}

interface Bar {
  readonly members: readonly Placed[];
  /** The bar of an unfinished transaction runs on past its last member. */
  readonly lastRow: number;
  readonly slot: number;
  isOverlapped: boolean;
}

/** Each bar takes the first slot of its lane that is free. */
export function barsOf(placed: readonly Placed[]): Bar[] {
  const groups = Map.groupBy(
    placed.filter(({ step }) => step.transaction !== undefined),
    ({ step }) => JSON.stringify([step.lane, step.transaction]),
  );
  const bars: Bar[] = [];
  for (const members of groups.values()) {
    const { row, step } = members[0]!;
    const { openUntil = -Infinity } = step;
    const runsTo = placed.findLast((other) => other.step.at <= openUntil)?.row ?? row;
    const lastRow = Math.max(members.at(-1)!.row, runsTo);
    if (lastRow === row) continue;
    const open = bars.filter((bar) => bar.members[0]!.step.lane === step.lane && bar.lastRow > row);
    const taken = new Set(open.map((bar) => bar.slot));
    let slot = 0;
    while (taken.has(slot)) slot += 1;
    for (const bar of open) bar.isOverlapped = true;
    // A statement of another connection has its dot on the bar, and must not pass for a part of it.
    const coversOthers = placed.some(
      (other) =>
        row < other.row &&
        other.row <= lastRow &&
        other.step.lane === step.lane &&
        other.step.kind === "statement" &&
        other.step.transaction !== step.transaction,
    );
    bars.push({ members, lastRow, slot, isOverlapped: open.length > 0 || coversOthers });
  }
  return bars;
}

/** The statements that stand beside a bar, and are known to have used another connection. */
function otherConnections({ members, lastRow }: Bar, placed: readonly Placed[]): Placed[] {
  const { row: firstRow, step: first } = members[0]!;
  if (first.connection === undefined) return [];
  return placed.filter(
    ({ row, step }) =>
      firstRow < row &&
      row <= lastRow &&
      step.lane === first.lane &&
      step.connection !== undefined &&
      step.connection !== first.connection,
  );
}

/** By row, the labels that tell a transaction from the other statements of its lane. */
export function transactionLabels(bars: readonly Bar[], placed: readonly Placed[]): Map<number, string> {
  const overlapped = bars.filter(({ isOverlapped }) => isOverlapped);
  const labels = new Map<number, string>();
  for (const bar of overlapped)
    for (const { row } of otherConnections(bar, placed)) labels.set(row, "another connection");
  for (const [index, { members }] of overlapped.entries())
    for (const { row } of members) labels.set(row, `transaction ${index + 1}`);
  return labels;
}
