/** The values of the lab's flags and options that belong to one kind of node. */
export { parseMergeFile } from "../../shared/kinds/store/replication/settings.ts";
export { clusterConsistencies } from "../../shared/kinds/store/replication/strong-settings.ts";
export type { ReplicationParams } from "./store/lab/flags.ts";
