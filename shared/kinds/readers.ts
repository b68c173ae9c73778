/** The reader of each kind's events. */
import { type Cluster, clusterIn, defaultCluster, entryFor } from "../trace/cluster.ts";
import type { EventLog } from "../trace/event-log.ts";
import { plainReader, type TraceReader } from "../trace/reader.ts";
import { algorithmReader } from "./algorithm/trace/reader.ts";
import { programReader } from "./program/trace/reader.ts";
import { storeReader } from "./store/trace/reader.ts";
import { systemReader } from "./system/trace/reader.ts";
import { registerReader } from "./register/trace/reader.ts";

const readers = {
  store: storeReader,
  algorithm: algorithmReader,
  program: programReader,
  system: systemReader,
};

/** An import or a sketch has no cluster. */
export const readerFor = (cluster: Cluster | null): TraceReader =>
  entryFor(readers, cluster ?? defaultCluster) ??
  (cluster?.kind === "register" ? registerReader : plainReader);

export const readerOf = (eventLog: EventLog): TraceReader => readerFor(clusterIn(eventLog));
