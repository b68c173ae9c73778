/** The metrics of a node, for `/metrics`. */
import type { OperationOutcome } from "../../../../shared/kinds/store/replication/types.ts";
import type { Group } from "../../../../shared/kinds/store/strong/group.ts";
import { texts } from "../../../../shared/events/detail.ts";
import {
  byLabel,
  counter,
  gauge,
  histogram,
  LatencyHistogram,
  type Metric,
  type Sample,
} from "../../../worker/http/metrics.ts";
import type { DataOperation, Emitted, IsSeen } from "../../../../shared/node/types.ts";
import type { NodeParts } from "../../../worker/adapter.ts";
import type { ConnectionLimit } from "../../../worker/limits/connections.ts";
import { heapBytesMax } from "../../../worker/limits/heap.ts";
import { inFlight } from "../../../worker/limits/in-flight.ts";
import { uploads } from "../../../worker/limits/uploads.ts";
import type { NodeStorage } from "../../../worker/node-storage.ts";
import type { MemoryUse } from "./memory-use.ts";
import { statusesOf, type Subject } from "./views.ts";

/** Client operations by kind and outcome, and how long they took. */
export class OperationMetrics {
  readonly #counts = new Map<string, number>();
  readonly #latencies: Readonly<Record<DataOperation, LatencyHistogram>> = {
    put: new LatencyHistogram(),
    get: new LatencyHistogram(),
    delete: new LatencyHistogram(),
  };

  observe(op: DataOperation, outcome: OperationOutcome, milliseconds: number): void {
    const name = `${op} ${outcome.ok ? "ok" : outcome.error.code}`;
    this.#counts.set(name, (this.#counts.get(name) ?? 0) + 1);
    this.#latencies[op].observe(milliseconds / 1000);
  }

  metrics(): Metric[] {
    return [
      counter(
        "lightcone_requests_total",
        "Client operations by kind and outcome.",
        [...this.#counts].map(([name, value]): Sample => {
          const [op = "", outcome = ""] = name.split(" ");
          return { labels: { op, outcome }, value };
        }),
      ),
      histogram(
        "lightcone_request_duration_seconds",
        "Request latency, from arrival to response.",
        Object.entries(this.#latencies).flatMap(([op, latency]) => latency.samples({ op })),
      ),
    ];
  }
}

/** The metric that counts each event: its name and its help. */
const countedEvents = new Map<string, readonly [string, string]>([
  ["hints-delivered", ["lightcone_hints_delivered_total", "Hints made durable by their owner."]],
  ["hints-dropped", ["lightcone_hints_dropped_total", "Hints that were dropped."]],
  [
    "discarded",
    ["lightcone_versions_discarded_total", "Versions that lost to a concurrent one under last-write-wins."],
  ],
  [
    "repeated",
    [
      "lightcone_requests_repeated_total",
      "Retried requests that were recognised by their token and not carried out again.",
    ],
  ],
  ["REPLICATE", ["lightcone_read_repairs_total", "Read repairs sent to stale replicas."]],
]);

/** Whether an event is needed for the metrics, whoever else sees it. */
export const isCounted: IsSeen = (name, op) =>
  name === "REPLICATE" ? op === "get" : countedEvents.has(name);

/** Metrics of replication, counted from the events that `isCounted` names. */
export class ReplicationMetrics {
  readonly #counts = new Map<string, number>();

  observe({ name, type, op, detail }: Emitted): void {
    if (!isCounted(name, op) || (name === "REPLICATE" && type !== "send")) return;
    const amount = name.startsWith("hints-") ? texts(detail?.["keys"]).length : 1;
    this.#counts.set(name, (this.#counts.get(name) ?? 0) + amount);
  }

  metrics(): Metric[] {
    return Array.from(countedEvents, ([event, [name, help]]) =>
      counter(name, help, this.#counts.get(event) ?? 0),
    );
  }
}

/** Metrics of the node's commits, its network and its replica. */
export function nodeMetrics(
  subject: Subject,
  { host, peers, storage }: Pick<NodeParts, "host" | "peers" | "storage">,
): Metric[] {
  const { replica } = subject;
  const counts = { ...storage.store.counts, ...host.counts, ...peers.counts };
  const hints = replica.hints().map(({ target, keys }) => [target, keys] as const);
  return [
    gauge("lightcone_hints_waiting", "Hints held for unreachable owners, by owner.", byLabel("owner", hints)),
    counter("lightcone_commits_total", "Transactions on the node's file.", counts.commits),
    counter(
      "lightcone_fsyncs_total",
      "Transactions flushed to the disk before they were acknowledged.",
      counts.flushes,
    ),
    counter("lightcone_clock_saves_total", "Vector clocks saved.", counts.clockSaves),
    counter(
      "lightcone_clock_save_errors_total",
      "Vector clocks that could not be saved.",
      counts.clockErrors,
    ),
    counter("lightcone_peer_bytes_sent_total", "Bytes written to peers.", counts.bytesSent),
    counter("lightcone_messages_total", "Messages between nodes by kind and direction.", [
      ...withDirection("sent", counts.messagesSent),
      ...withDirection("received", counts.messagesReceived),
    ]),
    gauge(
      "lightcone_members",
      "Members by status, as this node sees them.",
      byLabel("status", statusesOf(subject)),
    ),
    counter(
      "lightcone_link_messages_total",
      "Messages on outgoing links by receiver and what a fault did to them.",
      Object.entries(peers.linkCounts()).flatMap(([to, counts]) =>
        Object.entries(counts).flatMap(([effect, value]): Sample[] =>
          typeof value === "number" ? [{ labels: { to, effect }, value }] : [],
        ),
      ),
    ),
    counter(
      "lightcone_keys_handed_over_total",
      "Keys sent to their new owners because a node joined, left or was resynced.",
      replica.keysHandedOver,
    ),
    counter(
      "lightcone_keys_cleaned_up_total",
      "Keys dropped because their owners have them.",
      replica.cleanup.dropped,
    ),
    gauge(
      "lightcone_keys_awaiting_cleanup",
      "Keys that this node holds but does not own.",
      replica.cleanup.unowned.keys,
    ),
    gauge("lightcone_keys", "Keys in the store, deleted ones included.", replica.keys.size),
    gauge("lightcone_conflicts", "Keys with more than one live version.", replica.conflicts().length),
    gauge("lightcone_active_rumours", "Rumours that are still being gossiped.", replica.rumours().length),
    gauge("lightcone_local_health", "Lifeguard's multiplier; 0 is healthy.", replica.localHealth),
    gauge("lightcone_incarnation", "This node's incarnation.", replica.incarnation),
  ];
}

const withDirection = (direction: string, counts: ReadonlyMap<string, number>): Sample[] =>
  [...counts].map(([kind, value]) => ({ labels: { direction, kind }, value }));

/** Metrics of the log, the snapshots and the last start. */
export function storageMetrics({ store, recoveryMs }: NodeStorage): Metric[] {
  const { log, snapshots } = store;
  const newest = snapshots.list()[0];
  const age = newest === undefined ? [] : [{ value: Math.max(0, Date.now() - newest.at) / 1000 }];
  return [
    gauge("lightcone_log_bytes", "Size of the transaction log.", log.bytes),
    gauge("lightcone_log_transactions", "Transactions that can be read.", log.count),
    gauge("lightcone_log_first_position", "First transaction that can be read.", log.first),
    gauge("lightcone_log_last_position", "Newest transaction.", log.last),
    gauge(
      "lightcone_log_durable_position",
      "Newest transaction that survives the loss of power.",
      log.durable,
    ),
    gauge("lightcone_snapshots", "Snapshots that are kept.", snapshots.list().length),
    gauge("lightcone_snapshot_age_seconds", "Time since the newest snapshot.", age),
    gauge("lightcone_recovery_seconds", "Time from the start until the data was loaded.", recoveryMs / 1000),
  ];
}

/** Metrics of each Raft group. There are none before the groups are founded. */
export function raftMetrics(groups: readonly Group[]): Metric[] {
  if (groups.length === 0) return [];
  const ofGroups = (name: string, help: string, valueOf: (group: Group) => number | boolean) => {
    const values = groups.map((group) => [String(group.number), Number(valueOf(group))] as const);
    return gauge(`lightcone_raft_${name}`, help, byLabel("group", values));
  };
  return [
    ofGroups("term", "The current term.", ({ raft }) => raft.term),
    ofGroups(
      "has_leader",
      "1 while this node is in contact with a leader.",
      ({ raft }) => raft.leader !== null,
    ),
    ofGroups("is_leader", "1 while this node is the leader.", ({ raft }) => raft.role === "leader"),
    ofGroups("commit_index", "Last entry that is committed and applied here.", ({ raft }) => raft.log.commit),
    ofGroups("last_index", "Last entry in this node's log.", ({ raft }) => raft.log.lastIndex),
    ofGroups("keys", "Strong keys.", ({ machine }) => machine.tables.size("strong", "keys")),
  ];
}

/** Metrics of memory, uploads and connections, each beside its limit. */
export function limitMetrics(data: MemoryUse, connections: ConnectionLimit): Metric[] {
  const { heapUsed, rss } = process.memoryUsage();
  return [
    gauge("lightcone_data_bytes", "Estimated memory that the node's data takes.", data.bytes),
    gauge(
      "lightcone_data_part_bytes",
      "The parts of that memory.",
      byLabel("part", Object.entries(data.parts)),
    ),
    gauge("lightcone_data_limit_bytes", "Size of the data at which writes are refused.", data.limit_bytes),
    gauge("lightcone_heap_used_bytes", "Used part of the heap, garbage included.", heapUsed),
    gauge("lightcone_heap_limit_bytes", "Size to which the heap may grow.", heapBytesMax()),
    gauge("lightcone_resident_memory_bytes", "Resident memory of the process.", rss),
    gauge("lightcone_upload_bytes", "Large bodies of requests in flight.", uploads.bytes),
    gauge("lightcone_upload_limit_bytes", "Budget of all large bodies together.", uploads.bytesMax),
    gauge(
      "lightcone_in_flight_bytes",
      "Estimated memory of requests and replication in flight.",
      inFlight.bytes,
    ),
    gauge(
      "lightcone_in_flight_limit_bytes",
      "Size at which requests are refused as busy.",
      inFlight.bytesMax,
    ),
    counter(
      "lightcone_in_flight_refused_total",
      "Requests that were refused at that size.",
      inFlight.refused,
    ),
    gauge("lightcone_connections", "Open connections to the node's port.", connections.count),
    gauge("lightcone_connections_limit", "Connections above which clients are refused.", connections.max),
    counter("lightcone_connections_refused_total", "Connections that were refused.", connections.refused),
  ];
}
