/**
 * The format in which a node's trace lies in its database, and a way to read it from outside.
 *
 * One row holds all events of one commit, packed without field names, because the trace is on the path of every
 * request. After a SIGKILL the lab reads here the events that the node had kept but not yet streamed.
 */
import type Database from "better-sqlite3";
import { Packr } from "msgpackr";
import type { VectorClock } from "../../shared/clock/vector-clock.ts";
import type { Key, MessageId, NodeId, RequestId, TimeMs } from "../../shared/ids.ts";
import type { Detail, TraceEvent } from "../../shared/events/event.ts";
import { disposable } from "../files/with-file.ts";
import { openNodeDatabaseForReading } from "./node-database.ts";
import { hasTable } from "./has-table.ts";
import { NodeMeta } from "./node-meta.ts";

const packr = new Packr({ useRecords: false, mapsAsObjects: true });

/**
 * An event without field names, and without what its row (life, seq) and the file (node) already say. Missing optional
 * fields are null; at the end of the list they are left out.
 */
type Packed = readonly [
  at: TimeMs,
  type: TraceEvent["type"],
  op: TraceEvent["op"],
  name: string,
  clock: VectorClock | null,
  message?: MessageId | null,
  peer?: NodeId | null,
  key?: Key | null,
  request?: RequestId | null,
  detail?: Detail,
];

function pack({ at, type, op, name, clock, message, peer, key, request, detail }: TraceEvent): Packed {
  if (detail !== undefined) {
    return [at, type, op, name, clock, message ?? null, peer ?? null, key ?? null, request ?? null, detail];
  }
  if (key === undefined) {
    return message === undefined
      ? [at, type, op, name, clock]
      : [at, type, op, name, clock, message, peer ?? null];
  }
  return [at, type, op, name, clock, message ?? null, peer ?? null, key, request ?? null];
}

function unpack(packed: Packed, node: NodeId, life: number, seq: number): TraceEvent {
  const [at, type, op, name, clock, message, peer, key, request, detail] = packed;
  return {
    node,
    life,
    seq,
    at,
    type,
    op,
    name,
    clock,
    ...(message == null ? {} : { message }),
    ...(peer == null ? {} : { peer }),
    ...(key == null ? {} : { key }),
    ...(request == null ? {} : { request }),
    ...(detail == null ? {} : { detail }),
  };
}

export const packEvents = (events: readonly TraceEvent[]): Buffer => packr.pack(events.map(pack));
export const packOperations = (list: readonly unknown[]): Buffer => packr.pack(list);

/** A blob has no checksum. A damaged one is skipped: the rest is still a trace. */
export function unpackList(blob: Buffer): readonly unknown[] {
  try {
    const items = packr.unpack(blob) as unknown;
    return Array.isArray(items) ? (items as unknown[]) : [];
  } catch {
    return [];
  }
}

export type TraceReader = (life: number, seq: number, limit: number) => TraceEvent[];

/** Reads events of one life with a higher seq, in program order: whole commits, about `limit` events in total. */
export function traceReader(database: Database.Database, node: NodeId): TraceReader {
  const rows = database.prepare<[number, number], { events: Buffer; first: number }>(
    "SELECT events, first_seq AS first FROM trace WHERE life = ? AND last_seq > ? ORDER BY id",
  );
  return (life, seq, limit) => {
    const found: TraceEvent[] = [];
    for (const { events, first } of rows.iterate(life, seq)) {
      for (const [index, event] of (unpackList(events) as readonly Packed[]).entries()) {
        if (first + index > seq) found.push(unpack(event, node, life, first + index));
      }
      if (found.length >= limit) break;
    }
    return found;
  };
}

/**
 * Reads all events of one life after `seq` that the node in this directory kept, whether it runs or not. Returns an
 * empty list when the node never made its database. Throws NodeStoreError when the file is not a node's.
 */
export function readTraceAfter(dataDir: string, life: number, seq: number): TraceEvent[] {
  const opened = openNodeDatabaseForReading(dataDir);
  if (opened === null) return [];
  using database = disposable(opened);
  if (!hasTable(database, "meta")) return [];
  const node = new NodeMeta(database).get("node") as NodeId;
  return traceReader(database, node)(life, seq, Number.POSITIVE_INFINITY);
}
