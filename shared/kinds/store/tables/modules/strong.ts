/** The tables of strong consistency. Only Raft changes them (shared/kinds/store/strong), so these modules have no reducers. */
import type { Module } from "../../../../node/tables/module.ts";

/** What this node must remember as a member of the groups. */
export const raft: Module = {
  name: "raft",
  version: 1,
  tables: ["state", "log", "chunks"],
  reducers: {},
  queries: {},
  migrations: [],
  closed: "The rows of raft are this node's terms, votes and log entries: only the node changes them.",
};

/** The replicated state: strong keys, the results of named requests, and `facts` about the cluster. */
export const strong: Module = {
  name: "strong",
  version: 1,
  tables: ["keys", "requests", "facts"],
  reducers: {},
  queries: {},
  migrations: [],
  closed:
    "The rows of strong change by consensus only: write with PUT /api/v1/data/{key}?consistency=strong.",
};

const prefix = "strong-";

/** The name under which the replicated tables of a module are stored, beside the node's own tables of that module. */
export const replicatedName = (module: string): string => (module === strong.name ? module : prefix + module);

/** The inverse of {@link replicatedName}. */
export const plainName = (module: string): string =>
  module.startsWith(prefix) ? module.slice(prefix.length) : module;

/** True for every module whose rows belong to Raft. */
export const belongsToRaft = (module: string): boolean =>
  module === raft.name || module === strong.name || module.startsWith(prefix);

/** The replicated tables of a module, as stores and subscribers know them. */
export const replicatedTablesOf = (module: Module): Module => ({
  ...module,
  name: replicatedName(module.name),
  closed: `These are the replicated tables of ${module.name}: call ${module.name} with ?consistency=strong.`,
});
