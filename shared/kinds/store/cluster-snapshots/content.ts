/**
 * The content of a cluster snapshot: the rows of all its parts, combined. The copies of an eventual key are merged as
 * replicas merge them. Each Raft group comes from the one part that had applied most of its log. Node-local tables
 * stay apart, by node. Parts of format 1 say nothing about them.
 */
import { absentKey, type KeyState } from "../../../clock/dotted.ts";
import { descends } from "../../../clock/vector-clock.ts";
import { asKey, type Key, type NodeId } from "../../../ids.ts";
import { behaviourOf, type Strategies } from "../replication/strategies/behaviours.ts";
import type { Hint, Quorum } from "../replication/types.ts";
import type { Ring } from "../ring/ring.ts";
import { belongsToRaft, plainName } from "../tables/modules/strong.ts";
import type { Mutation } from "../../../node/tables/types.ts";
import { groupOfKey } from "../strong/charter.ts";
import { groupKeyOf, storedRowOf } from "../strong/machine.ts";
import type { Outcome, StoredRow, Versioned } from "../strong/operations.ts";
import { rowName } from "../strong/replace-rows.ts";
import { type OwnTables, takeOverPrefix } from "../strong/rows.ts";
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

export interface LocalTables {
  /** By {@link rowName}. */
  readonly rows: ReadonlyMap<string, StoredRow>;
  /** True when a take-over has made the replicated tables the node's default. */
  readonly wereTaken: boolean;
}

export class Content {
  /** `copies`: how many nodes had stored all of the state. */
  readonly keys = new Map<Key, { readonly state: KeyState; readonly copies: number }>();
  readonly strongKeys = new Map<string, Versioned>();
  /** The rows of the replicated tables, by {@link rowName}. */
  readonly rows = new Map<string, StoredRow>();
  readonly strategies: Strategies;
  readonly groups: readonly GroupSource[];
  /** The state of each node's take-over. */
  readonly ownTables = new Map<NodeId, OwnTables>();
  readonly #localRows = new Map<NodeId, Map<string, StoredRow>>();
  /** The ids of the take-overs whose rows are in the replicated tables. */
  readonly #takeOvers = new Set<string>();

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
    if (module === "raft") return void this.ownTables.set(node, row as OwnTables);
    if (!belongsToRaft(module))
      return void this.#localRows
        .getOrInsertComputed(node, () => new Map())
        .set(rowName(mutation), storedRowOf(mutation));
    if (this.groups[groupOfKey(this, groupKeyOf(mutation))]?.node !== node) return;
    const plain = { ...mutation, module: plainName(module) };
    if (module !== "strong") this.rows.set(rowName(plain), storedRowOf(plain));
    else if (table === "keys") this.strongKeys.set(key, row as Versioned);
    else if ((row as unknown as { outcome: Outcome }).outcome.ok)
      this.#takeOvers.add(key.slice(takeOverPrefix.length));
  }

  /** A node deletes its rows only some time after its take-over is committed. They must not count twice. */
  localTables(): Map<NodeId, LocalTables> {
    return new Map(
      this.ownTables.entries().map(([node, { wereTaken, taking }]) => {
        const isTaken = taking !== null && this.#takeOvers.has(taking);
        const rows = isTaken ? undefined : this.#localRows.get(node);
        return [node, { rows: rows ?? new Map(), wereTaken: wereTaken || isTaken }];
      }),
    );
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
