/**
 * Chooses the labels of a story's time axis, for the window and for paper. The axis keeps the order of time and not its
 * scale, so each tick stands at a column and names that column's time.
 */
import { isRequest } from "../../../trace/clients/requests.ts";
import { clamp } from "../../drawing/shapes.ts";
import type { Column, Story } from "../types.ts";

/** A label that the axis should have. Lengths are in pixels. */
export interface AxisLabel {
  readonly text: string;
  /** The place that it names. */
  readonly x: number;
  readonly width: number;
  /** Its least distance from the labels that were chosen before it. */
  readonly margin: number;
  /** How far it may stand off centre. */
  readonly shiftMax?: number;
  /** True for the length of a gap, which may repeat. A time is named only once. */
  readonly isBreak?: boolean;
}

/** Of these columns, the ones that deserve a tick, the most important first: both ends, then requests and faults. */
export function tickColumns({ marks }: Story, columns: readonly Column[]): Column[] {
  const steps = new Set(marks.filter(({ lead }) => !isRequest(lead)).map(({ x }) => x));
  return [...columns.slice(0, 1), ...columns.slice(-1), ...columns.filter(({ x }) => !steps.has(x))];
}

/** Takes each label that still finds room between `from` and `to`, and gives it its left edge. */
export function fittingLabels(
  wanted: readonly AxisLabel[],
  from = -Infinity,
  to = Infinity,
): (AxisLabel & { readonly left: number })[] {
  const taken: (AxisLabel & { readonly left: number })[] = [];
  for (const label of wanted) {
    const { text, x, width, margin, shiftMax = 0, isBreak = false } = label;
    let [least, most] = [from, to - width];
    for (const other of taken)
      if (other.x <= x) least = Math.max(least, other.left + other.width + margin);
      else most = Math.min(most, other.left - margin - width);
    const centred = x - width / 2;
    const left = clamp(centred, least, most);
    const isRepeated = !isBreak && taken.some((other) => other.text === text);
    if (least <= most && Math.abs(left - centred) <= shiftMax && !isRepeated) taken.push({ ...label, left });
  }
  return taken;
}
