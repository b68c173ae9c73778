/**
 * The figures of a set that only grows, as Maelstrom prints them for its workloads broadcast and g-set.
 *
 * An element is lost if the last read or the final read of any node lacks it, and began after it was known. It is stable
 * if it is not lost and the last read has it. Otherwise it was never read. The stable latency runs from becoming known
 * to the start of the last read that lacked the element. The verdict comes from ./set-full.ts.
 *
 * Source: Kingsbury, Jepsen's `set-full`.
 */
import { untimed } from "../in-time.ts";
import { type Element, SetElements } from "./elements.ts";
import type { History, Operation } from "../types.ts";

const quantiles = [0, 0.5, 0.95, 0.99, 1] as const;

interface SetStatistics {
  /** The elements that clients tried to add. Each is stable, lost or never read. */
  readonly attempts: number;
  readonly stable: number;
  readonly lost: number;
  readonly neverRead: number;
  /** Stable elements that a read lacked after they were known. */
  readonly stale: number;
  /** Elements that some read held more than once. */
  readonly duplicated: number;
  /** Whole milliseconds at the quantiles 0, 0.5, 0.95, 0.99 and 1. Empty without stable elements. */
  readonly stableLatencies: readonly { readonly quantile: number; readonly ms: number }[];
}

const isMissedBy = ({ known }: Element, read: Operation | null): boolean =>
  known !== null && read !== null && known.returned < read.invoked;

/** Throws an Error with one sentence when a read does not answer a list. */
export function setStatistics(history: History): SetStatistics {
  const byKey = Map.groupBy(history, ({ key }) => key);
  const sets = Array.from(byKey.values(), (operations) => new SetElements(operations, [], untimed));
  const elements = sets.flatMap(({ all }) => all);
  const lost = new Set(sets.flatMap(lostIn));
  const stable = sets.flatMap(({ all, reads }) =>
    all.filter((element) => element.lastPresent === reads.at(-1) && !lost.has(element)),
  );
  const latencies = stable.map(stableLatencyMs).sort((a, b) => a - b);
  const at = (quantile: number) =>
    latencies[Math.min(stable.length - 1, Math.floor(stable.length * quantile))]!;
  return {
    attempts: elements.length,
    stable: stable.length,
    lost: lost.size,
    neverRead: elements.length - stable.length - lost.size,
    stale: stable.filter((element) => isMissedBy(element, element.lastAbsent)).length,
    duplicated: elements.filter(({ doubledIn }) => doubledIn !== null).length,
    stableLatencies: stable.length === 0 ? [] : quantiles.map((quantile) => ({ quantile, ms: at(quantile) })),
  };
}

const lostIn = (set: SetElements): Element[] =>
  [...set.lastFinalReads, ...set.reads.slice(-1)].flatMap((read) => {
    const holds = set.holdsIn(read);
    return set.all.filter((element) => !holds(element) && isMissedBy(element, read));
  });

function stableLatencyMs({ known, lastAbsent }: Element): number {
  if (known === null || known.returnedNs === null || lastAbsent === null) return 0;
  return Math.max(0, Math.floor((lastAbsent.invokedNs - known.returnedNs) / 1e6));
}
