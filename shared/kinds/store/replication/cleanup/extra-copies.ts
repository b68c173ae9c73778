/**
 * The keys of which a client has asked for more than N copies, with `?n=`. The further replicas are not owners, but a
 * cleanup must leave their copies.
 *
 * The provenance of a row lists the replicas of its write, so nothing else is stored. Repairs, hints and handovers know
 * only N, so their entries keep the longer list. Only a client's next write shortens it. A read with `?n=` asks for no
 * copies, so the entry of its repair lists only the owners.
 */
import type { Key, NodeId } from "../../../../ids.ts";
import type { Provenance } from "../../../../node/tables/types.ts";

export class ExtraCopies {
  readonly #n: number;
  readonly #replicas = new Map<Key, readonly NodeId[]>();

  constructor(n: number) {
    this.#n = n;
  }

  /** The replicas of the key, if they are more than N. */
  of(key: Key): readonly NodeId[] | undefined {
    return this.#replicas.size === 0 ? undefined : this.#replicas.get(key);
  }

  /** Takes in the replicas that an entry of an earlier life lists. */
  restored(key: Key, replicas: readonly NodeId[]): void {
    if (replicas.length > this.#n) this.#replicas.set(key, replicas);
  }

  /** Takes in a new log entry of the key. Returns the replicas that the entry must list. */
  logged(key: Key, { op, replicas }: Pick<Provenance, "op" | "replicas">): readonly NodeId[] {
    if (op === "repair") return this.of(key) ?? replicas.slice(0, this.#n);
    if (replicas.length > this.#n) this.#replicas.set(key, replicas);
    else if (op === "put" || op === "delete") this.forget(key);
    return this.of(key) ?? replicas;
  }

  forget(key: Key): void {
    if (this.#replicas.size > 0) this.#replicas.delete(key);
  }
}
