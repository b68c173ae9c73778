/**
 * The content of a cluster snapshot: the rows of all its parts, combined. The copies of an eventual key are merged as
 * replicas merge them. Each Raft group comes from the one part that had applied most of its log.
 */
import { absentKey, type KeyState } from "../../../clock/dotted.ts";
import { descends } from "../../../clock/vector-clock.ts";
import { asKey, type Key, type NodeId } from "../../../ids.ts";
import { behaviourOf, type Strategies } from "../replication/strategies/behaviours.ts";
import type { Hint, Quorum } from "../replication/types.ts";
import type { Ring } from "../ring/ring.ts";
import { plainName } from "../tables/modules/strong.ts";
import type { Mutation } from "../../../node/tables/types.ts";
import { groupOfKey } from "../strong/charter.ts";
import { groupKeyOf, storedRowOf } from "../strong/machine.ts";
import type { StoredRow, Versioned } from "../strong/operations.ts";
import { rowName } from "../strong/replace-rows.ts";
import type { CutFacts } from "./cut.ts";

/** The part from which a Raft group is taken. */
export interface GroupSource {
  readonly from: string;
  readonly index: number;
  readonly node: NodeId;
}

/** `own` are the facts of the coordinator, which is among the parts. Indexes of other charters cannot be compared. */
export function groupSources(own: CutFacts, parts: ReadonlyMap<NodeId, CutFacts>): GroupSource[] {
  const members = [...parts].filter(([, { charter }]) => charter === own.charter);
  return own.groups.map((_, group) =>
    members
      .map(([node, { groups }]) => ({ node, ...groups[group]! }))
      .reduce((best, next) => (next.index > best.index ? next : best)),
  );
}

/** The absent owners of a range of keys for which the parts may know less than a read; null when there is none. */
export function uncoveredOwners(
  ring: Ring,
  { n, r, w }: Quorum,
  parts: ReadonlyMap<NodeId, CutFacts>,
): NodeId[] | null {
  for (const { position } of ring.points) {
    const owners = ring.ownersAt(position, n);
    const absent = owners.filter((owner) => parts.get(owner)?.hasItsKeys !== true);
    const present = owners.length - absent.length;
    if (present === 0 || (present < r && absent.length >= w)) return absent;
  }
  return null;
}

export class Content {
  /** `copies`: how many nodes had stored all of the state. */
  readonly keys = new Map<Key, { readonly state: KeyState; readonly copies: number }>();
  readonly strongKeys = new Map<string, Versioned>();
  /** The rows of the replicated tables, by {@link rowName}. */
  readonly rows = new Map<string, StoredRow>();
  readonly strategies: Strategies;
  readonly groups: readonly GroupSource[];

  constructor(strategies: Strategies, groups: readonly GroupSource[]) {
    this.strategies = strategies;
    this.groups = groups;
  }

  /** Adds a row of this node's part. */
  add(node: NodeId, mutation: Mutation): void {
    const { module, table, key, row } = mutation;
    if (module === "kv") {
      if (table === "keys") return this.#merge(asKey(key), row as unknown as KeyState, 1);
      const hint = row as unknown as Hint;
      return this.#merge(hint.key, hint.state, 0);
    }
    if (this.groups[groupOfKey(this, groupKeyOf(mutation))]?.node !== node) return;
    const plain = { ...mutation, module: plainName(module) };
    if (module === "strong") this.strongKeys.set(key, row as Versioned);
    else this.rows.set(rowName(plain), storedRowOf(plain));
  }

  /** The values that a reader of this eventual key sees. */
  values(key: Key): readonly string[] {
    return behaviourOf(this.strategies.of(key)).values(this.keys.get(key)?.state ?? absentKey);
  }

  #merge(key: Key, added: KeyState, count: number): void {
    const { state, copies } = this.keys.get(key) ?? { state: added, copies: 0 };
    this.keys.set(key, {
      state: behaviourOf(this.strategies.of(key)).merge(state, added),
      copies:
        (descends(state.context, added.context) ? copies : 0) +
        (descends(added.context, state.context) ? count : 0),
    });
  }
}
