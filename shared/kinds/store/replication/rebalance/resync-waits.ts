/**
 * The peers that each stalled resync waits for. A read fails at its coordinator, but only the resyncing node knows the
 * cause: it may be a link that the coordinator does not use. So that node sends the names with its records.
 */
import type { NodeId, TimeMs } from "../../../../ids.ts";

/** A short resync ends within this time, and causes no further messages. */
const stallTime: TimeMs = 1_000;

export class ResyncWaits {
  readonly #node: NodeId;
  readonly #awaited = new Map<NodeId, readonly NodeId[]>();
  #announced: readonly NodeId[] = [];
  #stalledAt: TimeMs = Infinity;

  constructor(node: NodeId) {
    this.#node = node;
  }

  get wireFields(): { readonly awaits?: readonly NodeId[] } {
    return this.#announced.length === 0 ? {} : { awaits: this.#announced };
  }

  /** Empty when that is not known. */
  of(node: NodeId): readonly NodeId[] {
    return this.#awaited.get(node) ?? [];
  }

  heard(from: NodeId, awaits: readonly NodeId[] | undefined): void {
    if (Array.isArray(awaits)) this.#awaited.set(from, awaits);
    else this.#awaited.delete(from);
  }

  /** `awaited` is null unless this node is resyncing. Returns true when the peers must be told. */
  update(now: TimeMs, awaited: readonly NodeId[] | null): boolean {
    if (awaited === null) {
      this.#stalledAt = Infinity;
      if (this.#awaited.delete(this.#node)) this.#announced = [];
      return false;
    }
    this.#awaited.set(this.#node, awaited);
    this.#stalledAt = Math.min(this.#stalledAt, now + stallTime);
    if (now < this.#stalledAt || awaited.join() === this.#announced.join()) return false;
    this.#announced = awaited;
    return true;
  }
}
