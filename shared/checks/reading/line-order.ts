/**
 * Decides which line of a history came first when the order of the lines in the file does not say it.
 *
 * Operations of several clients with equal times may have overlapped. If they were treated as ordered, a correct system
 * could be accused. So an invocation is placed before the returns with the same time, unless its own process does not
 * allow that.
 */
import type { HistoryLine } from "./history-line.ts";

export const lineOrders = ["lines", "time", "index"] as const;
export type LineOrder = (typeof lineOrders)[number];

/** Every line must have the field by which the lines are ordered. */
export function inOrderOf(lines: readonly HistoryLine[], order: LineOrder): readonly HistoryLine[] {
  if (order === "lines") return lines;
  if (order === "index") return [...lines].sort((a, b) => a.index! - b.index!);
  const sorted = [...lines].sort((a, b) => a.time! - b.time!);
  const ordered: HistoryLine[] = [];
  for (let start = 0, end = 0; start < sorted.length; start = end) {
    while (end < sorted.length && sorted[end]!.time === sorted[start]!.time) end += 1;
    if (end - start === 1) ordered.push(sorted[start]!);
    else ordered.push(...overlapping(sorted.slice(start, end)));
  }
  return ordered;
}

/**
 * Orders lines with equal times: first the invocations that can come next, then the returns that other lines of their
 * process wait for.
 */
function overlapping(lines: readonly HistoryLine[]): HistoryLine[] {
  const waiting = [...Map.groupBy(lines, ({ process }) => process).values()];
  const ordered: HistoryLine[] = [];
  while (ordered.length < lines.length) {
    const next =
      waiting.find(([line]) => line?.type === "invoke") ??
      waiting.find((own) => own.length > 1) ??
      waiting.find((own) => own.length > 0)!;
    ordered.push(next.shift()!);
  }
  return ordered;
}
