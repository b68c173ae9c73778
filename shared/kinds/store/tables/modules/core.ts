/**
 * The tables that the node's own core keeps. Their rows follow from what the replicas agree on, so this module has no
 * reducers to call. shared/kinds/store/replica/durable lists the records that they come from.
 */
import type { Module } from "../../../../node/tables/module.ts";
import { kvDeltas } from "./kv-deltas.ts";

export const kv: Module = {
  name: "kv",
  version: 1,
  /** `keys`: keys with their states. `hints`: writes kept for other nodes, by "target key". */
  tables: ["keys", "hints", "forgotten"],
  reducers: {},
  queries: {},
  migrations: [],
  deltas: kvDeltas,
  downgradeMark: { module: "kv", table: "marks", key: "cleaned-up" },
  closed:
    "The rows of kv change by replication only: write with PUT or DELETE /api/v1/data/{key}, on any node of the cluster.",
};

export const node: Module = {
  name: "node",
  version: 1,
  /** Rows: incarnation, members, topology, broadcast. */
  tables: ["self"],
  reducers: {},
  queries: {},
  migrations: [],
  closed: "The rows of node are what the node knows of itself and the cluster: it alone changes them.",
};
