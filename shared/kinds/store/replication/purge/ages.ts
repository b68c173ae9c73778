/**
 * The age of tombstones, kept across restarts. Without it, a cluster in which some node restarts once in a lifetime would
 * never purge one.
 *
 * A tombstone is as old as its log entry, and entries are numbered in order. So a short list is enough for all of them:
 * "the entries up to this index have this age". It is saved regularly while there is something to purge.
 *
 * An age is never too high. It counts only the time for which the node has run, by its timers, because the wall clock may
 * be wrong after a restart. It may be too low: by an eighth, and by the time since the list was last saved.
 */
import type { TimeMs } from "../../../../ids.ts";
import type { ReplicationEffects } from "../effects.ts";
import type { LogAge } from "../types.ts";

const savesPerLifetime = 10;
const saveIntervalMax: TimeMs = 60_000;
/** The share of its age that an entry may lose when the list is thinned out. */
const lossMax = 1 / 8;

export class TombstoneAges {
  readonly #interval: TimeMs;
  /** The ages at the time `#at`, oldest first. */
  #ages: readonly LogAge[];
  #at: TimeMs;
  /** True when the saved list names entries that the log has lost. Their numbers will be used again. */
  readonly #isOutdated: boolean;

  constructor(restored: readonly LogAge[], logIndex: number, lifetime: TimeMs, now: TimeMs) {
    this.#interval = Math.min(lifetime / savesPerLifetime, saveIntervalMax);
    this.#isOutdated = restored.some(([index]) => index > logIndex);
    this.#ages = withNewest(this.#isOutdated ? [] : restored, logIndex);
    this.#at = now;
  }

  /** When the list should be saved again. */
  get deadline(): TimeMs {
    return this.#at + this.#interval;
  }

  /** The age of a log entry when the list was last saved. */
  of(index: number): TimeMs {
    return this.#ages.find(([upTo]) => index <= upTo)?.[1] ?? 0;
  }

  /** Must be called in the first step of a life. */
  begin(fx: ReplicationEffects): void {
    if (this.#isOutdated) this.#save(fx);
  }

  tick(fx: ReplicationEffects): void {
    if (this.deadline <= fx.now) this.#save(fx);
  }

  #save(fx: ReplicationEffects): void {
    const passed = Math.floor(fx.now - this.#at);
    this.#ages = thinned(
      withNewest(
        this.#ages.map(([index, age]) => [index, age + passed]),
        fx.logIndex,
      ),
    );
    this.#at = fx.now;
    fx.record({ kind: "ages", ages: this.#ages });
  }
}

const withNewest = (ages: readonly LogAge[], index: number): readonly LogAge[] =>
  ages.at(-1)?.[0] === index ? ages : [...ages, [index, 0]];

/** Leaves out each item whose neighbours are nearly equally old. So the list grows with the logarithm of the time. */
function thinned(ages: readonly LogAge[]): LogAge[] {
  const kept: LogAge[] = [];
  for (const [place, item] of ages.entries()) {
    const [older, younger] = [kept.at(-1), ages[place + 1]];
    if (older === undefined || younger === undefined || younger[1] < older[1] * (1 - lossMax))
      kept.push(item);
  }
  return kept;
}
