/**
 * Steady reductions: those whose failure depends neither on chance nor on the machine.
 *
 * A random delay, or the load on a busy machine, may be what holds a race open. A plan without a delay then fails each
 * time in the hunt, and passes on a quiet machine. So a constant delay takes the place of random ones, and is added
 * wherever operations overlap. A random loss of answers becomes a certain one, and the operations get margins.
 */
import type { TimeMs } from "../../ids.ts";
import { haveOverlapped, isCloseToFault, withMargins } from "./margins.ts";
import { fewOperations, focusOf, type Seen } from "./operations.ts";
import type { FaultSpan, Overlaps, Reduction } from "./reduction.ts";

export interface Searched {
  readonly faults: readonly FaultSpan[];
  readonly canBeginLater: boolean;
  /** The constant delay to try, if any. */
  readonly delayMs?: TimeMs | undefined;
}

/** The load runs this long before and after what matters. No load is shorter. */
export const marginMs = 1_000;
/** More operations keep their times. Together they would be a burst, which is another load. */
const arrangedMax = 3 * fewOperations;
/** Twenty round trips fit into a time-out. A mended system may need more than the wrong one, as when it waits for a lock. */
const delaysPerTimeout = 40;
const delayMaxMs = 100;

export const delayFor = (timeoutMs: TimeMs): TimeMs =>
  Math.min(delayMaxMs, Math.ceil(timeoutMs / delaysPerTimeout));

/** The reduction with a constant delay in place of its random ones. */
export function delayed({ faults, delayMs }: Searched, reduction: Reduction): Reduction {
  if (delayMs === undefined) return reduction;
  const others = reduction.faults.filter((index) => faults[index]!.random !== "delay");
  return { ...reduction, faults: others, delayMs: reduction.delayMs ?? delayMs };
}

export const hasRandomDelay = ({ faults }: Searched, reduction: Reduction): boolean =>
  reduction.faults.some((index) => faults[index]!.random === "delay");

/** The reduction with these operations of its failed run, made steady. */
export function steadied(
  searched: Searched,
  reduction: Reduction,
  part: readonly Seen[],
  overlaps: Overlaps = reduction.overlaps ?? "together",
): Reduction {
  const faultsOf = ({ faults }: Reduction) => faults.map((index) => searched.faults[index]!);
  const needsDelay =
    hasRandomDelay(searched, reduction) ||
    (overlaps === "together" && haveOverlapped(part)) ||
    isCloseToFault(part, faultsOf(reduction));
  const base = needsDelay ? delayed(searched, reduction) : reduction;
  if (part.length > arrangedMax) return asSeen(searched, base, part);
  const { from, delayMs = 0 } = base;
  const addedMs = delayMs - (reduction.delayMs ?? 0);
  const faults = faultsOf(base);
  const losesFirstTo = faults.some(({ random }) => random === "answers")
    ? (base.losesFirstTo ?? part.findLast(({ lostTo }) => lostTo)?.lostTo)
    : undefined;
  const operations = withMargins(part, { faults, overlaps, from, delayMs, addedMs });
  return fitted(searched, { ...base, operations, overlaps, losesFirstTo });
}

/**
 * After a reset of all connections, the nodes race to reconnect. If a write must win that race, it always does when
 * only the other node is reset. Returns that reduction, if there is a write soon after such a reset.
 */
export function narrowed({ faults }: Searched, reduction: Reduction, part: readonly Seen[]): Reduction[] {
  const write = focusOf(part).findLast(({ isWrite }) => isWrite);
  if (write === undefined || reduction.resetsOnly !== undefined) return [];
  const isRacing = reduction.faults.some((index) => {
    const { from, resetsAll } = faults[index]!;
    return resetsAll && from <= write.from && write.from - from <= marginMs;
  });
  const other = part.findLast((each) => each.hasCitedKey && each.node !== write.node && each.to < write.from);
  return isRacing && other !== undefined ? [{ ...reduction, resetsOnly: other.node }] : [];
}

/** The reduction with these operations of its failed run, at the times at which they ran. */
export const asSeen = (searched: Searched, reduction: Reduction, part: readonly Seen[]): Reduction =>
  fitted(searched, { ...reduction, operations: part.map(({ operation }) => operation) });

/** A replayed load begins shortly before its first operation or fault, and ends with its last operation. */
export function fitted({ faults, canBeginLater }: Searched, reduction: Reduction): Reduction {
  const times = reduction.operations?.map(({ at }) => at) ?? [];
  if (times.length === 0) return reduction;
  const first = Math.min(...times, ...reduction.faults.map((index) => faults[index]!.from));
  const from = Math.max(reduction.from, canBeginLater ? tenths(first - marginMs, Math.floor) : 0);
  return { ...reduction, from, to: tenths(Math.max(...times) + 1, Math.ceil) };
}

/** Round times are easier to read in the saved scenario. */
export const tenths = (ms: TimeMs, round: (value: number) => number): TimeMs => 100 * round(ms / 100);
