/**
 * Converts the data that the core wants to keep to mutations of tables, and back.
 *
 * The core uses log entries, hints, members and incarnations; a host stores rows. Only this module knows both. So each
 * kind of log and snapshot, in a process or in the simulator, stores the same rows, and none of them knows the core.
 * Rows are the core's own objects, never copies.
 *
 * Tables: `kv.keys`: key to KeyState, with its provenance; `kv.hints`: "target key" to Hint; `node.self`: incarnation,
 * members, topology, broadcast, ring, purges, and the marks `aside`, `rebuild` and `refill`; `node.held`: id to HeldRow.
 * Reducers, their idempotency records (`node.calls`) and Raft make mutations themselves.
 */
import type { BroadcastState } from "../broadcast/types.ts";
import type { KeyState } from "../../../clock/dotted.ts";
import type { Key, NodeId } from "../../../ids.ts";
import type { Claim } from "../membership/types.ts";
import type { TopologyRecord } from "../replication/rebalance/records.ts";
import type { HeldRow, Hint, MissedState, OperationLogItem, PurgedKey } from "../replication/types.ts";
import { belongsToRaft } from "../tables/modules/strong.ts";
import type { Tables } from "../../../node/tables/tables.ts";
import type { LossCause, Mutation, Row } from "../../../node/tables/types.ts";
import { isMemberName } from "../strong/rows.ts";
import type { Disk } from "../../../node/types.ts";
import type { DurableRecord, Restored } from "./types.ts";

export function mutationOf(record: DurableRecord): Mutation {
  switch (record.kind) {
    case "entry": {
      const { index, term, op, key, state, origin, replicas } = record.entry;
      const from = { index, term, op, origin, replicas };
      return { module: "kv", table: "keys", key, row: op === "cleanup" ? undefined : asRow(state), from };
    }
    case "dropped":
      return { module: "kv", table: "keys", key: record.key, row: undefined };
    case "hint":
      return { module: "kv", table: "hints", key: hintName(record.hint), row: asRow(record.hint) };
    case "hint-done":
      return { module: "kv", table: "hints", key: hintName(record), row: undefined };
    case "hints-outdated":
      return { module: "node", table: "self", key: "outdated-hints", row: undefined };
    case "incarnation":
      return self("incarnation", record.incarnation);
    case "members":
      return self("members", asRow(record.members));
    case "topology":
      return self("topology", asRow(record.records));
    case "broadcast":
      return self("broadcast", asRow(record.state));
    case "forgotten":
      return {
        module: "kv",
        table: "forgotten",
        key: record.key,
        row: record.row ? asRow(record.row) : undefined,
      };
    case "writer":
      return self("writer", record.name);
    case "actors":
      return {
        module: "node",
        table: "self",
        key: "actors",
        row: record.names ? asRow(record.names) : undefined,
      };
    case "ages":
      return self("ages", asRow(record.ages));
    case "missed":
      return self("missed", asRow(record.state));
    case "purges":
      return self("purges", asRow(record.purges));
    case "ring":
      return self("ring", asRow(record.settings));
    case "refill":
      return { module: "node", table: "self", key: "refill", row: record.mark && asRow(record.mark) };
    case "quarantine":
      return { module: "node", table: "self", key: "aside", row: record.upTo ?? undefined };
    case "released":
      return { module: "node", table: "held", key: record.id, row: undefined };
    case "rebuild-begun":
      return { ...rebuildMark, row: undefined };
  }
}

/** The state with which the core starts. `broadcast` is lost together with the clock. */
export function restoredFrom({ tables, clock, operations, isUnflushed }: Disk): Restored {
  const own = <Value>(key: string, otherwise: Value) =>
    (tables.row("node", "self", key) ?? otherwise) as unknown as Value;
  const quarantinedUpTo = own<number | null>("aside", null);
  return {
    clock,
    incarnation: own<number>("incarnation", 0),
    members: own<readonly Claim[]>("members", []),
    topology: own<readonly TopologyRecord[]>("topology", []),
    forgotten: purgedIn(tables),
    writer: own<NodeId | null>("writer", null),
    actors: own<Restored["actors"]>("actors", undefined),
    ages: own<Restored["ages"]>("ages", undefined),
    provenanceOf: (key) => tables.mutation("kv", "keys", key)?.from,
    missed: own<MissedState | undefined>("missed", undefined),
    purges: own<Restored["purges"]>("purges", undefined),
    ring: own<Restored["ring"]>("ring", undefined),
    refill: own<Restored["refill"]>("refill", undefined),
    keys: keysOf(tables, (index) => quarantinedUpTo === null || index > quarantinedUpTo),
    ...(quarantinedUpTo === null ? {} : { quarantined: keysOf(tables, (index) => index <= quarantinedUpTo) }),
    hints: Array.from(tables.rows("kv", "hints"), ({ row }) => row as unknown as Hint),
    logIndex: tables.index,
    operations: operations as readonly OperationLogItem[],
    broadcast: clock === null ? null : own<BroadcastState | null>("broadcast", null),
    tables: tables.rowsBeside(["kv", "node"]),
    ...(tables.size("node", "calls") > 0 && { calls: tables.rows("node", "calls") }),
    rebuild: own("rebuild", false),
    ...(tables.size("node", "held") > 0 && { held: heldIn(tables) }),
    ...(isUnflushed && { isUnflushed }),
  };
}

function* purgedIn(tables: Tables): Generator<readonly [Key, PurgedKey]> {
  for (const { key, row } of tables.rows("kv", "forgotten")) yield [key as Key, row as unknown as PurgedKey];
}

const rebuildMark: Mutation = { module: "node", table: "self", key: "rebuild", row: true };

const heldIn = (tables: Tables): HeldRow[] =>
  Array.from(tables.rows("node", "held"), ({ row }) => row as unknown as HeldRow);

/**
 * The data with which a node continues after `rebuild`: everything about itself, its intact keys and hints as held rows,
 * and a mark that stays until its core has told the others. It must be the first transaction of the new log, so that a
 * crash after it changes nothing. Strong keys stay until a leader replaces them, but the node is a new member of Raft.
 */
export function* keptOnRebuild(tables: Tables, lastPurge = lastPurgeIn(tables)): Generator<Mutation> {
  const quarantinedUpTo = (tables.row("node", "self", "aside") ?? -1) as number;
  let count = 0;
  const hold = (row: Omit<HeldRow, "id">): Mutation => {
    const id = String(count++);
    return { module: "node", table: "held", key: id, row: asRow({ ...row, id }) };
  };
  yield* tables.rows("node", "self");
  yield* tables.rows("node", "calls");
  yield* tables.rows("kv", "forgotten");
  yield* tables.rowsBeside(["kv"]).filter((row) => belongsToRaft(row.module) && !isMemberName(row));
  yield* heldIn(tables).map(hold);
  for (const stored of tables.rows("kv", "keys")) {
    const isQuarantined = (stored.from?.index ?? 0) <= quarantinedUpTo;
    const state = stored.row as unknown as KeyState;
    yield isQuarantined ? stored : hold({ key: stored.key as Key, state, lastPurge });
  }
  for (const { row } of tables.rows("kv", "hints")) {
    const { key, state, ...hint } = row as unknown as Hint;
    yield hold({ key, state, hint, lastPurge });
  }
  yield rebuildMark;
}

const refillIn = (tables: Tables): Restored["refill"] =>
  tables.row("node", "self", "refill") as Restored["refill"];

/**
 * The number of the last purge that the keys reflect. `sound` is the node's last state without a gap. Later purges count
 * as missed, because a gap may have had the record that removed a key.
 */
export function lastPurgeIn(sound: Tables): number {
  const purges = sound.row("node", "self", "purges") as unknown as Restored["purges"];
  return refillIn(sound)?.lastPurge ?? purges?.last ?? 0;
}

/** The mark of a node that goes on with a part of its data, or an older state. */
export const markOfLoss = (cause: LossCause, sound: Tables): Mutation =>
  mutationOf({ kind: "refill", mark: { ...refillIn(sound), cause, lastPurge: lastPurgeIn(sound) } });

/** True while the node has rows about which it must still ask its peers. */
export const mustAskPeers = (tables: Tables): boolean =>
  refillIn(tables)?.lastPurge !== undefined || tables.size("node", "held") > 0;

/** A generator, because the keys are read only once, when the core starts. */
function* keysOf(tables: Tables, counts: (index: number) => boolean): Generator<readonly [Key, KeyState]> {
  for (const { key, row, from } of tables.rows("kv", "keys"))
    if (counts(from?.index ?? 0)) yield [key as Key, row as unknown as KeyState];
}

const self = (key: string, row: Row): Mutation => ({ module: "node", table: "self", key, row });
const hintName = ({ target, key }: Pick<Hint, "target" | "key">) => `${target} ${key}`;

/** States, hints and records are JSON values, because they are sent between nodes and stored in SQLite. */
const asRow = (value: object): Row => value as unknown as Row;
