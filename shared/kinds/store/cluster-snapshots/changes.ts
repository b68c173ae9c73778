/**
 * The changes that bring a cluster from its present content to that of a snapshot.
 *
 * A restore writes the old values as new versions, like a client. Putting the old versions back would not work: every
 * replica has seen them overwritten. New writes also find their owners on any ring, and keep sessions valid.
 */
import { absentKey, type KeyState } from "../../../clock/dotted.ts";
import { emptyClock, type VectorClock } from "../../../clock/vector-clock.ts";
import { asNodeId, type Key } from "../../../ids.ts";
import type { ConflictStrategy } from "../replication/settings.ts";
import { behaviourOf } from "../replication/strategies/behaviours.ts";
import { groupOfKey } from "../strong/charter.ts";
import {
  inBatches,
  type RaiseVersions,
  type StoredRow,
  type TransactionStep,
  type Transaction,
} from "../strong/operations.ts";
import { type ReplaceRows, replacementsOf } from "../strong/replace-rows.ts";
import { canonicalText } from "../../../text/canonical.ts";
import type { Content } from "./content.ts";

export interface KeyChange {
  readonly key: Key;
  /** Several for siblings, none for a key that is deleted. */
  readonly values: readonly string[];
  /** The present versions on all nodes, including those that a read quorum may miss. */
  readonly context: VectorClock;
  /** True for a maximum, which only a delete can lower. */
  readonly isDeletedFirst: boolean;
}

export interface StrongChange {
  readonly write: Transaction | ReplaceRows | RaiseVersions;
  /** Number of keys or rows that are restored when it is done. */
  readonly count: number;
}

/** Most characters of strong keys in one entry of a Raft log. A large entry delays heartbeats and clients. */
const keysBatchSize = 256 * 1024;
/** Tables get larger entries, because those that fit into one are replaced at one moment. */
const rowsBatchSize = 2 * 2 ** 20;
/** The cluster of a snapshot went on after it, and clients may have its later versions. It has not written this many. */
const versionGap = 1_000_000_000;

/** The keys of both maps, each once. */
export function* keysOfBoth<Name>(
  a: ReadonlyMap<Name, unknown>,
  b: ReadonlyMap<Name, unknown>,
): Generator<Name> {
  yield* a.keys();
  for (const key of b.keys()) if (!a.has(key)) yield key;
}

/**
 * Null when the key already has its values on `copiesMin` nodes. With fewer copies it is written again, because they
 * may come from a failed write of an interrupted restore.
 */
export function keyChange(key: Key, wanted: Content, present: Content, copiesMin: number): KeyChange | null {
  const values = wanted.values(key);
  const { state, copies } = present.keys.get(key) ?? { state: absentKey, copies: Infinity };
  const isSame = canonicalText(values.toSorted()) === canonicalText(present.values(key).toSorted());
  if (isSame && copies >= copiesMin) return null;
  return { key, values, context: state.context, isDeletedFirst: present.strategies.of(key) === "max" };
}

/** Tries the writes on an empty key. Returns why the strategy cannot hold these values, or null when it can. */
export function problemOfValues(values: readonly string[], strategy: ConflictStrategy): string | null {
  const behaviour = behaviourOf(strategy);
  let state: KeyState = absentKey;
  for (const [index, value] of values.entries()) {
    const dot = { node: asNodeId("restore"), counter: index + 1 };
    const written = behaviour.write(state, { dot, value, at: index }, emptyClock);
    if ("code" in written) return written.message;
    state = written;
  }
  return behaviour.values(state).length === values.length ? null : `It has ${values.length} siblings.`;
}

/** One write for each group whose versions are behind those that its keys had in the snapshot's cluster. */
export function versionRaises({ groups: wanted }: Content, { groups: present }: Content): StrongChange[] {
  return present.flatMap(({ from, index }, group): StrongChange[] => {
    const end = present[group + 1]?.from;
    const sources = wanted
      .slice(groupOfKey({ groups: wanted }, from))
      .filter((source) => end === undefined || source.from < end);
    const highest = Math.max(...sources.map((source) => source.index));
    if (highest <= index) return [];
    return [{ write: { kind: "raise-versions", from, above: highest + versionGap }, count: 0 }];
  });
}

/** A key that has its value, but under a lower version than in the snapshot, is written too. */
export function strongChanges(wanted: Content, present: Content): StrongChange[] {
  const steps = keysOfBoth(wanted.strongKeys, present.strongKeys).flatMap((key): TransactionStep[] => {
    const [then, now] = [wanted.strongKeys.get(key), present.strongKeys.get(key)];
    if (then === undefined) return [{ kind: "delete", key }];
    if (now?.value === then.value && now.version >= then.version) return [];
    return [{ kind: "put", key, value: then.value! }];
  });
  const transactions = Map.groupBy(steps, ({ key }) => groupOfKey(present, key))
    .values()
    .flatMap((ofGroup) => inBatches(ofGroup, keysBatchSize))
    .map((success): StrongChange => ({
      write: { kind: "transaction", compare: [], success, failure: [] },
      count: success.length,
    }));
  return [...transactions, ...tableChanges(wanted.rows, present.rows)];
}

/**
 * All rows are replaced if one differs. Otherwise a transfer during the restore could be taken back by half. `others`
 * counts further differences that the same writes remove.
 */
export function tableChanges(
  wanted: ReadonlyMap<string, StoredRow>,
  present: ReadonlyMap<string, StoredRow>,
  others = 0,
): { readonly write: ReplaceRows; readonly count: number }[] {
  const { length } = keysOfBoth(wanted, present)
    .filter((name) => canonicalText(wanted.get(name)) !== canonicalText(present.get(name)))
    .toArray();
  const count = length + others;
  if (count === 0) return [];
  return replacementsOf(wanted, rowsBatchSize).map((write) => ({
    write,
    count: write.upTo === null ? count : 0,
  }));
}
