/** The reader of each kind's recorded calls. */
import { type CallReader, plainCallReader } from "../checks/recorded/calls.ts";
import { type Cluster, entryFor } from "../trace/cluster.ts";
import { systemCallReader } from "./system/recorded-calls.ts";

export const callReaderFor = (cluster: Cluster): CallReader =>
  entryFor({ system: systemCallReader }, cluster) ?? plainCallReader;
