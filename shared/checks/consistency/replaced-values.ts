/**
 * Finds a value that comes back to a client after the client has seen it replaced, as in reads of 1, 2, 1.
 *
 * Concurrent writes may be seen in either order, but a client keeps to the order that it has seen. A read that has a
 * write in its causal past and does not return it shows that the write was replaced. That holds in a store that applies
 * writes as they arrive, in one that orders them by stamps, and in one that keeps concurrent versions. Other clients may
 * still see the opposite order.
 *
 * Source: Bouajjani, Enea, Guerraoui, Hamza 2017, "On Verifying Causal Consistency": both causal memory and causal
 * convergence forbid this, and their weakest criterion (CC) allows it.
 */
import type { Access, Accesses } from "./accesses.ts";
import type { CausalOrder } from "./causal-order.ts";
import type { Tick } from "../in-time.ts";

/** What one client has read of one key. */
interface Reads {
  readonly last: Access;
  /** For each write that the last read returned: the latest read without it. */
  readonly without: ReadonlyMap<Access, Access | null>;
}

export class ReplacedValues {
  readonly #order: CausalOrder;
  readonly #without = new Map<Access, Reads["without"]>();

  constructor({ all }: Accesses, order: CausalOrder, tick: Tick) {
    this.#order = order;
    const byClientAndKey = new Map<string, Reads>();
    for (const read of all) {
      tick();
      if (!read.isAbsent && read.sources.length === 0) continue;
      const name = `${read.lane} ${read.key}`;
      const before = byClientAndKey.get(name);
      const lastWithout = (write: Access) =>
        before?.without.has(write) ? before.without.get(write)! : (before?.last ?? null);
      const without = new Map(read.sources.map((write) => [write, lastWithout(write)]));
      byClientAndKey.set(name, { last: read, without });
      this.#without.set(read, without);
    }
  }

  /** The earlier read of the same client that showed `source` replaced. `read` must have returned `source`. */
  shownBy(read: Access, source: Access): Access | null {
    const earlier = this.#without.get(read)!.get(source)!;
    return earlier !== null && this.#order.isBefore(source, earlier) ? earlier : null;
  }
}
