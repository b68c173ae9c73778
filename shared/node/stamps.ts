/**
 * A node's vector clock in two parts: the entries that its stamps contain, and the entries of nodes that left for good.
 *
 * Every event and every message has a stamp. So in a cluster whose nodes come and go, stamps would grow for ever. The
 * entry of a node that has left may be removed from the stamps, because the order of two events of other nodes follows
 * from their own entries. But it must not be forgotten. If that node comes back under its name without its clock, it
 * uses a counter twice unless the others remember its entry, which then returns to the stamps. So `all` is saved, and
 * `stamp` is sent.
 *
 * Nobody reads most events of a busy node, and no stamps are made for them: `pass` counts them, and the next stamp that
 * is needed includes them all.
 *
 * A shortened stamp does not cover the events of the node that left. Compared entry by entry with an older stamp, it
 * looks concurrent. So a comparison must ignore the entries that the event "pruned" names (see shared/trace/causality).
 */
import { copyOf, emptyClock, merge, type VectorClock } from "../clock/vector-clock.ts";
import type { NodeId } from "../ids.ts";

export class Stamps {
  readonly #node: NodeId;
  /** The entries of the next stamp. It is changed in place, and copied only when somebody needs a stamp. */
  #entries: Record<string, number>;
  /** The node's own entry. It changes with every event, so it is written to `#entries` only when a stamp is made. */
  #counter: number;
  /** The stamp of the latest event; null when none was made for it. */
  #stamp: VectorClock | null;
  #retired: VectorClock = emptyClock;
  #all: VectorClock;

  constructor(node: NodeId, clock: VectorClock) {
    this.#node = node;
    this.#entries = copyOf(clock);
    this.#stamp = clock;
    this.#all = clock;
    this.#counter = clock[node] ?? 0;
  }

  /** The stamp of the latest event. */
  get stamp(): VectorClock {
    if (this.#stamp !== null) return this.#stamp;
    if (this.#counter > 0) this.#entries[this.#node] = this.#counter;
    return (this.#stamp = copyOf(this.#entries));
  }

  /** The number of this node's latest event. */
  get counter(): number {
    return this.#counter;
  }

  /** The entries that are left out of the stamps. */
  get retired(): VectorClock {
    return this.#retired;
  }

  /** The whole clock. Returns the same object until something changes. */
  get all(): VectorClock {
    if (this.#retired === emptyClock) return this.stamp;
    return (this.#all = merge(this.#all, this.stamp));
  }

  /** Counts one more event and returns its stamp. */
  tick(): VectorClock {
    this.pass();
    return this.stamp;
  }

  /** Counts one more event that needs no stamp. */
  pass(): void {
    this.raise(this.#counter + 1);
  }

  /** Merges the stamp of another node. */
  meet(clock: VectorClock): void {
    if (this.#retired === emptyClock) return this.#merge(clock);
    const [met, late] = split(clock, this.#retired);
    this.#merge(met);
    this.#retire(late);
  }

  /** Raises the node's own counter to at least `floor`. */
  raise(floor: number): void {
    if (floor <= this.#counter) return;
    this.#counter = floor;
    this.#stamp = null;
  }

  /** Leaves the entries of these nodes out of the stamps from now on. */
  retire(nodes: readonly NodeId[]): void {
    const [kept, retired] = split(this.stamp, Object.fromEntries(nodes.map((node) => [node, 0])));
    this.#all = this.all;
    this.#entries = copyOf(kept);
    this.#stamp = kept;
    this.#retire(retired);
  }

  /** Puts the entries of these nodes back into the stamps, because they have returned. */
  restore(nodes: readonly NodeId[]): void {
    const [kept, restored] = split(this.#retired, Object.fromEntries(nodes.map((node) => [node, 0])));
    this.#merge(restored);
    this.#retired = Object.keys(kept).length === 0 ? emptyClock : kept;
  }

  #merge(clock: VectorClock): void {
    for (const node in clock) {
      const counter = clock[node]!;
      if (node === this.#node) this.raise(counter);
      else if (counter > (this.#entries[node] ?? 0)) {
        this.#entries[node] = counter;
        this.#stamp = null;
      }
    }
  }

  #retire(entries: VectorClock): void {
    this.#retired = merge(this.#retired, entries);
    this.#all = merge(this.#all, entries);
  }
}

/**
 * Splits `clock` into the entries whose nodes are not in `names`, and the others. The first part is `clock` itself when
 * there are no others.
 */
function split(clock: VectorClock, names: VectorClock): [VectorClock, VectorClock] {
  if (!Object.keys(names).some((node) => node in clock)) return [clock, emptyClock];
  const entries = Object.entries(clock);
  return [
    Object.fromEntries(entries.filter(([node]) => !(node in names))),
    Object.fromEntries(entries.filter(([node]) => node in names)),
  ];
}
