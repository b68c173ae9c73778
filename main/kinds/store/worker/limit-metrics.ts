/** Metrics of memory, uploads and connections, each beside its limit, for `/metrics`. */
import { counter, gauge, type Metric } from "../../../worker/http/metrics.ts";
import type { ConnectionLimit } from "../../../worker/limits/connections.ts";
import type { DataLimit } from "./data-limit.ts";
import { heapBytesMax } from "../../../worker/limits/heap.ts";
import { uploads } from "../../../worker/limits/uploads.ts";

export function limitMetrics(data: DataLimit, connections: ConnectionLimit): Metric[] {
  const { heapUsed, rss } = process.memoryUsage();
  return [
    gauge("lightcone_data_bytes", "Estimated memory that the node's data takes.", data.bytes),
    gauge("lightcone_data_limit_bytes", "Size of the data at which writes are refused.", data.bytesMax),
    gauge("lightcone_heap_used_bytes", "Used part of the heap, garbage included.", heapUsed),
    gauge("lightcone_heap_limit_bytes", "Size to which the heap may grow.", heapBytesMax()),
    gauge("lightcone_resident_memory_bytes", "Resident memory of the process.", rss),
    gauge("lightcone_upload_bytes", "Large bodies of requests that are not answered yet.", uploads.bytes),
    gauge("lightcone_upload_limit_bytes", "Budget of all large bodies together.", uploads.bytesMax),
    gauge("lightcone_connections", "Open connections to the node's port.", connections.count),
    gauge("lightcone_connections_limit", "Connections above which clients are refused.", connections.max),
    counter("lightcone_connections_refused_total", "Connections that were refused.", connections.refused),
  ];
}
