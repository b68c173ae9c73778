/**
 * Finds the vector clock with which a node begins: the one it saved, merged with the clocks in its log and trace. When
 * the saved clock is damaged, it makes one that is certainly ahead of it.
 *
 * A damaged clock does not mean starting again at zero. The node's timestamps are in its log and its trace, up to the
 * last one that was kept, and any that it may have used after that are skipped.
 *
 * When the configured store has no clock because another store was configured before, the clock is taken over from
 * there. Otherwise the node's own counter would begin anew, and every number would be used a second time.
 *
 * When no store has a clock, none is made: nothing shows any damage, and the lab removes clocks on purpose.
 */
import { merge, type VectorClock } from "../../shared/clock/vector-clock.ts";
import type { RecoveryMode } from "../../shared/contract/storage.ts";
import type { RecoveryFacts } from "../../shared/events/names.ts";
import type { NodeId } from "../../shared/ids.ts";
import { raised } from "../storage/clocks/raised.ts";
import { type VectorClockStore, VectorClockStoreError } from "../storage/clocks/vector-clock-store.ts";

export interface ClockAtStart {
  readonly clock: VectorClock | null;
  readonly lines: readonly string[];
  /** Why the clock is not the one that the configured store returned. */
  readonly repair?: NonNullable<RecoveryFacts["clockRepair"]>;
  /** The one of these lines that blames a user's store. */
  readonly warning?: string;
}

/** Places where a clock of the node may be. */
export interface ClockPlaces {
  /** The configured store. */
  readonly store: VectorClockStore;
  /** The durable store that was configured in an earlier life; null when it holds nothing. */
  readonly former: VectorClockStore | null;
  /** Saves a clock in the configured store, durable on return. */
  readonly keep: (clock: VectorClock) => void | Promise<void>;
  /** The clocks found in the log and in the trace. */
  readonly known: () => readonly VectorClock[];
}

/** Throws VectorClockStoreError. */
export async function clockAtStart(
  node: NodeId,
  recovery: RecoveryMode,
  { store, former, keep, known }: ClockPlaces,
): Promise<ClockAtStart> {
  const own = await loadFrom(store, node, recovery);
  const left: Found = former === null ? { clock: null } : await loadFrom(former, node, recovery);
  const found = [own.clock, left.clock].filter((clock) => clock !== null);
  const problems = [own.problem, left.problem].filter((problem) => problem !== undefined);
  if (problems.length > 0) {
    const clock = raised({ [node]: 0, ...[...found, ...known()].reduce(merge, {}) }, node);
    await keep(clock);
    await former?.delete(node);
    const line = `The vector clock was damaged (${problems.join(" ")}) The node goes on from the clock of its log with its own counter raised to ${clock[node]}.`;
    return { clock, lines: [line], repair: "damaged" };
  }
  if (left.clock !== null) {
    const clock = [...found, ...known()].reduce(merge);
    await keep(clock);
    // Deleted only after the new store certainly has the clock. If a power cut brings it back, it is taken over once
    // more.
    await former?.delete(node);
    const line = `The vector clock lay in another store: it was taken over from there, with the node's own counter at ${clock[node] ?? 0}.`;
    return { clock, lines: [line], repair: "moved" };
  }
  return own.clock === null ? { clock: null, lines: [] } : notBehind(node, own.clock, known());
}

interface Found {
  readonly clock: VectorClock | null;
  readonly problem?: string;
}

export async function loadFrom(
  store: VectorClockStore,
  node: NodeId,
  recovery: RecoveryMode,
): Promise<Found> {
  try {
    return { clock: await store.load(node) };
  } catch (error) {
    const isCorrupt = error instanceof VectorClockStoreError && error.kind === "corrupt";
    if (!isCorrupt || recovery === "strict") throw error;
    return { clock: null, problem: error.message };
  }
}

/** A store that was not in use for a while returns an old clock; the log shows that it is old. */
function notBehind(node: NodeId, saved: VectorClock, known: readonly VectorClock[]): ClockAtStart {
  const clock = known.reduce(merge, saved);
  if (clock === saved) return { clock, lines: [] };
  const line = `The vector clock was older than the log: the node goes on from the newest of both, with its own counter at ${clock[node] ?? 0}.`;
  return { clock, lines: [line], repair: "outdated" };
}
