/**
 * Finds reads that return something older than a given write. Session guarantees and causal consistency both depend on
 * this question.
 */
import { lowerBound } from "../../trace/event-log.ts";
import type { Access, Accesses } from "./accesses.ts";
import type { CausalOrder } from "./causal-order.ts";
import type { Tick } from "../in-time.ts";

const byLane = (writes: readonly Access[]) => Map.groupBy(writes, ({ lane }) => lane);

export class StaleReads {
  readonly #order: CausalOrder;
  readonly #deletes: Accesses["deletes"];
  readonly #accessOf: ReadonlyMap<number, Access>;
  /** By key and lane: the writes in their order. */
  readonly #writes = new Map<string, Map<number, Access[]>>();
  readonly #whole: StaleReads | null;

  /** `whole`: the same for the whole history, when these accesses are only a part of it. Its deletes still count. */
  constructor(accesses: Accesses, order: CausalOrder, whole: StaleReads | null) {
    this.#order = order;
    this.#whole = whole;
    this.#deletes = accesses.deletes;
    this.#accessOf = new Map(accesses.all.map((access) => [access.operation.id, access]));
    const writes = accesses.all.filter(({ kind }) => kind === "write");
    for (const [key, ofKey] of Map.groupBy(writes, ({ key }) => key)) this.#writes.set(key, byLane(ofKey));
  }

  /** True when everything that `read` returned is older than `write`. Both must have the same key. */
  isOlder(read: Access, write: Access, tick: Tick): boolean {
    if (read.isAbsent) {
      if (this.#whole === null) return !this.#mayBeDeleted(read, write, tick);
      return this.#whole.isOlder(this.#whole.#same(read), this.#whole.#same(write), tick);
    }
    if (read.sources.length === 0) return false;
    return read.sources.every((source) => this.#order.isBefore(source, write));
  }

  /** The last write of `key` in each lane, at or before the position that `reach` returns. */
  *lastWrites(key: string, reach: (lane: number) => number): Generator<Access> {
    for (const [lane, writes] of this.#writes.get(key) ?? []) {
      const limit = reach(lane);
      const count = lowerBound(writes, (write) => write.at <= limit);
      if (count > 0) yield writes[count - 1]!;
    }
  }

  /**
   * The first write of `key` in each lane for which `isNewer` is true, at or before the position that `reach` returns.
   * If `isNewer` is true for a write, it must be true for all later writes of the lane.
   */
  *firstWrites(
    key: string,
    reach: (lane: number) => number,
    isNewer: (write: Access) => boolean,
  ): Generator<Access> {
    for (const [lane, writes] of this.#writes.get(key) ?? []) {
      const first = writes[lowerBound(writes, (write) => !isNewer(write))];
      if (first !== undefined && first.at <= reach(lane)) yield first;
    }
  }

  #same(access: Access): Access {
    return this.#accessOf.get(access.operation.id)!;
  }

  /** True when the read may have found a delete: one that is not older than `write` and was not caused by the read. */
  #mayBeDeleted(read: Access, write: Access, tick: Tick): boolean {
    return (this.#deletes.get(read.key) ?? []).some((operation) => {
      tick();
      const access = this.#accessOf.get(operation.id);
      if (access === undefined) return true;
      return !this.#order.isBefore(access, write) && !this.#order.isBefore(read, access);
    });
  }
}
