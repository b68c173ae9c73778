/**
 * Everything that a host offers to a window: a map of commands and a map of events, each with a schema.
 *
 * Transports only carry them and know no command. Parameters are validated once, in the lab, when they arrive. Results
 * and events come from our own code, so they are typed but not validated.
 */
import { z } from "zod";
import { capacitySchema } from "../overload/capacity.ts";
import { loadRate } from "../overload/load-rate.ts";
import { clientInMsSchema } from "../overload/client-settings.ts";
import { answerLossSchema } from "../faults/connections.ts";
import { zoneLatencyMsMax, zoneLayoutSchema } from "../faults/zone-layout.ts";
import { zoneName } from "../text/settings/terms.ts";
import type { SystemInfo } from "../node/system-file.ts";
import type { AlgorithmInfo } from "../node/algorithm-info.ts";
import type { Feature } from "../node/features.ts";
import { consistency, requestToken } from "../scenario/schema/terms.ts";
import type { LabAct, RecordedEvent } from "../events/event.ts";
import { type AlgorithmResults, algorithmSchemas, sourceSchema } from "./algorithm.ts";
import { type CheckProgress, type CheckResults, checkSchemas } from "./check.ts";
import type { SentError } from "./errors.ts";
import { type AnnotationResults, annotationSchemas } from "./annotations.ts";
import { type Continuing, type HandResults, handSchemas, type HandState } from "./hand.ts";
import type { Source } from "./source.ts";
import { allowCodeSchema, type StudioResults, studioSchemas, type StudioState } from "./studio.ts";
import { type TransferResults, transferSchemas } from "./transfer.ts";
import {
  diskLabelSchema,
  fileDamageSchema,
  liveDiskFaultSchema,
  type NodeStorage,
  type RecordView,
  storageSettingsSchema,
} from "./storage.ts";
import type { FoundRecord, LogIndexing, ReplayedLog } from "./log-contents.ts";
import {
  clockStoreSchema,
  type ClusterInfo,
  type KindInfo,
  linkSettingsSchema,
  linkStateSchema,
  loadTargets,
  nodeIdSchema,
  nodeStatuses,
  paces,
  partitionKinds,
  partitionStateSchema,
  presets,
  type ProgramState,
  type SessionInfo,
  sessionInfoSchema,
  type SystemDescription,
  type SystemState,
} from "./state.ts";
import { type SqlResults, sqlSchemas } from "./sql.ts";
import { type SnapshotResults, snapshotSchemas } from "./snapshots.ts";
import { type RaftResults, raftSchemas } from "./raft.ts";
import { clientPattern, clientRule } from "../node/key-problems.ts";

/** How many nodes a lab starts, or their names. */
export const clusterNodes = z.union([
  z.number().int().min(1).max(32),
  z
    .array(nodeIdSchema)
    .min(1)
    .max(32)
    .refine((names) => new Set(names).size === names.length, "Each node needs a name of its own."),
]);

const empty = z.object({});
const rowName = z.object({ key: z.string(), scope: z.string() });
const node = z.object({ node: nodeIdSchema });
const zone = z.object({ zone: zoneName });
const zoneLatencyMs = z.number().min(0).max(zoneLatencyMsMax);
const textSchema = z
  .string()
  .refine((text) => text.isWellFormed(), "It holds half a character (a lone surrogate): send whole text.");
const keySchema = textSchema.min(1);
const quorum = {
  n: z.number().int().optional(),
  r: z.number().int().optional(),
  w: z.number().int().optional(),
};
/** A text that a node sealed. Clients must send it back unchanged. */
const sealed = (what: string, chars: number) =>
  z
    .string()
    .regex(/^[\w.-]+$/, `${what} must be sent back exactly as a response returned it.`)
    .max(chars);
/** The context as answers give it in `context` or in `sealed`. Another cluster refuses a sealed one. */
const contextSchema = z.union([
  z.record(z.string(), z.number().int().positive()),
  sealed("A context", 8_000),
]);
/** Fields of every data command. */
const asked = {
  /**
   * The client's name. It is recorded, and does not affect the response: a client sends back its own context and
   * session.
   */
  client: z
    .string()
    .refine((name) => clientPattern.test(name), clientRule)
    .optional(),
  ...quorum,
  sloppy: z.boolean().optional(),
  consistency: consistency.optional(),
  /** For a strong request. False: a node that is not the leader refuses it with "not_leader". */
  forward: z.boolean().optional(),
  /** The session from the previous response, unchanged. A causal request never returns older data. */
  session: sealed("A session", 12_000).optional(),
};
/** Fields of every write. */
const written = {
  ...asked,
  context: contextSchema.optional(),
  token: requestToken.optional(),
  /** For a strong write: it fails with "compare_failed" unless the key has this value or version. */
  if: z
    .union([
      z.strictObject({ value: textSchema.nullable() }),
      z.strictObject({ version: z.number().int().min(0) }),
    ])
    .optional(),
};
const session = z.object({ session: z.string() });
/**
 * Answers before the check of a long file. Its events can be read at once, and each is checked as it is read. All other
 * commands about the session, such as `transfer.open`, check the whole file first.
 */
const checkLater = z.boolean().optional();
const cluster = z.object({ cluster: z.string() });
const linkPair = { from: nodeIdSchema, to: nodeIdSchema };

/** The parameters of every command. */
export const commandSchemas = {
  /** Returns the lab's state: its cluster, nodes, links, load and session. */
  "lab.state": empty,
  /** Lists the kinds of node that a new cluster can have. The first is the default. */
  "kind.list": empty,
  /** Reads a system file, or that of a shipped system, and runs nothing. The commands have the values of `settings`. */
  "system.describe": z.object({
    kind: z.string().min(1).max(10_000),
    settings: z.record(z.string(), z.unknown()).optional(),
  }),
  /** Ends this cluster and its session, and starts a new cluster. */
  "cluster.new": z.object({
    /** When absent, five, or those of the algorithm's or system's file. The store and the register take no names. */
    nodes: clusterNodes.optional(),
    /** A name from `kind.list`, or the full path of an algorithm's file or a system file; "store" when absent. */
    kind: z.string().optional(),
    /** In place of `kind`: an algorithm as text, which the lab runs. `file` is its name, such as "paxos.ts". */
    source: sourceSchema.optional(),
    allowCode: allowCodeSchema,
    /** The settings of a kind other than the store. Those of "program" name a command, which the lab then runs. */
    settings: z.record(z.string(), z.unknown()).optional(),
    /** Operations a second of the load that starts with the cluster, 0 for none. When absent, as the lab was started. */
    load: z.literal(0).or(loadRate).optional(),
    /** The nodes to which this load sends requests, like `to` of `load.set`. */
    loadTo: z.enum(loadTargets).optional(),
    /** Only for real servers: the location of your own clients, as `clients.locate` sets it. */
    clientsAt: nodeIdSchema.optional(),
    /** Only for the store, like `n`, `r`, `w` and `replication`; "lab" when absent. */
    preset: z.enum(presets).optional(),
    n: z.number().int().min(1).optional(),
    r: z.number().int().min(1).optional(),
    w: z.number().int().min(1).optional(),
    /** Settings of replication that differ from the defaults. Times are in milliseconds. */
    replication: z.record(z.string(), z.unknown()).optional(),
    /** Only for the store: the names of its zones, which get the nodes in turn, or the nodes of each zone. */
    zones: zoneLayoutSchema.optional(),
    /** False: the lab knows the zones, but the nodes place replicas without them. */
    zoneAware: z.boolean().optional(),
    /** The one-way latency between nodes of different zones. */
    zoneLatencyMs: zoneLatencyMs.optional(),
    clockStore: clockStoreSchema.optional(),
    /** How every node stores its data. For absent fields, the settings with which the lab was started are used. */
    storage: storageSettingsSchema.partial().optional(),
  }),
  /**
   * Ends this cluster and its session, and watches nodes that something else has started. The lab finds the other
   * members by itself. If no address responds as a node, this cluster goes on.
   */
  "cluster.join": z.object({
    /** Each is HOST:PORT, http://HOST:PORT or https://HOST:PORT. All belong to one cluster. */
    addresses: z.array(z.string().min(1).max(300)).min(1).max(64),
    /** For nodes with a tokens file. The lab keeps it only in memory. */
    token: z.string().min(1).max(4_096).optional(),
    /** The certificates of the authority that signed those of the nodes, as PEM text. */
    ca: z.string().min(1).max(1_000_000).optional(),
  }),
  /** Makes a `cluster.join` fail that still waits for its addresses. This cluster goes on. */
  "cluster.cancelJoin": empty,
  /** Lists the clusters whose data is kept, newest first, including the running one. */
  "cluster.list": empty,
  /** Ends this cluster and its session, and starts an earlier cluster again with its data, in a new session. */
  "cluster.resume": cluster.extend({ allowCode: allowCodeSchema }),
  /** Deletes the data of a cluster that does not run. Its recordings stay. This cannot be undone. */
  "cluster.delete": cluster,
  /** Ends a node at once, as SIGKILL does. Its data stays. */
  "node.kill": node,
  /** Freezes a node until `node.resume`. */
  "node.pause": node,
  /** Lets a paused node go on. */
  "node.resume": node,
  /** Ends a node gracefully. A node of the store first transfers its keys to their new owners. */
  "node.stop": node,
  /** Starts a node. If it is running, it is killed first. `clock: "lose"` starts it without its clock. */
  "node.restart": z.object({
    node: nodeIdSchema,
    clock: z.enum(["keep", "lose"]).optional(),
    clockStore: clockStoreSchema.optional(),
    /** Absent fields stay as they were. */
    storage: storageSettingsSchema.partial().optional(),
  }),
  /**
   * Sends a request that the node's kind defines, such as `{ kind: "state", key: "x" }` to a register. A program
   * gets it as the body of a message. If it has nothing but a `kind` of the workload, the lab adds the next value.
   * For real servers it is `{ kind, key, value }`: an operation of the driver, from a client at that node.
   */
  "node.call": node.extend({ request: z.looseObject({ kind: z.string().min(1) }) }),
  /**
   * For real servers: programs outside the lab that dial an advertised address share the faults of this node's links.
   * With null, no fault reaches them.
   */
  "clients.locate": z.object({ node: nodeIdSchema.nullable() }),
  /** Starts one more node, and returns its name. Without `zone`, it goes to the zone with the fewest nodes. */
  "node.add": zone.partial(),
  /** Removes a node from the cluster and from the lab. If it is running, it leaves gracefully first, and is refused while it has node-local rows. */
  "node.remove": node,
  /** Deletes the data directory of a node that is not running. This cannot be undone. */
  "node.wipe": node,
  /** Sets a node's wall clock wrong, also for its later processes. `offset: 0` sets it right. Timers do not use it. */
  "node.clock": node.extend({
    /** In milliseconds, up to a day. A positive one is ahead. */
    offset: z.number().min(-86_400_000).max(86_400_000),
    /** In parts per million. */
    drift: z.number().min(-1e6).max(1e6).optional(),
  }),
  /** Describes a node's storage. If the node does not run, its files are read and not changed. */
  "node.storage": z.object({
    node: nodeIdSchema,
    /** Returns before a long log is checked to its beginning. Ask again while `log.isChecking` is true. */
    early: z.boolean().optional(),
  }),
  /** Lists the records of one file or table of the log in their order. `StorageView.log.segments` has the names. */
  "node.records": z.object({
    node: nodeIdSchema,
    file: z.string(),
    /** Returns only records after this offset and ordinal: pass `next` of the previous page. */
    after: z.object({ offset: z.number().int(), ordinal: z.number().int() }).optional(),
    limit: z.number().int().min(1).max(1_000),
  }),
  /**
   * Returns a node's data after a position of its log, and at its end. A long log is indexed first: call again while
   * the result is "indexing".
   */
  "node.replay": z.object({
    node: nodeIdSchema,
    /** By default, the end of the log. */
    position: z.number().int().min(0).optional(),
    /** The rows to return, as `meaning` of a record names them. */
    rows: z.array(rowName).max(1_000).optional(),
    /** Records whose rows are also returned as they were just before. */
    changes: z
      .array(rowName.extend({ position: z.number().int(), ordinal: z.number().int() }))
      .max(1_000)
      .optional(),
    /** Also returns a page of the other rows, after this one. An empty key begins with the first. */
    othersAfter: rowName.optional(),
  }),
  /** Finds the newest record of a key in a node's log. Like `node.replay`, it may return "indexing". */
  "node.findRecord": z.object({
    node: nodeIdSchema,
    key: z.string(),
    /** As in `meaning` of a record. By default, a plain key. */
    scope: z.string().optional(),
    /** Finds the record of one step instead, in any scope: by its time, the range of the node's own clock entry, and perhaps the version that it stores. */
    step: z
      .object({
        at: z.number(),
        from: z.number().int(),
        to: z.number().int(),
        version: z.string().optional(),
      })
      .optional(),
    /** Finds the newest record of any key at a past moment instead: by its time, and the node's own clock entry then. */
    until: z.object({ at: z.number(), counter: z.number().int() }).optional(),
    /** Also lists the key's newest records, at most so many, and counts them all. Hints count too. */
    limit: z.number().int().min(1).max(1_000).optional(),
  }),
  /** Causes a fault of a running node's disk. "heal" ends all faults. A power cut cannot be undone. */
  "disk.fault": z.object({ node: nodeIdSchema, fault: liveDiskFaultSchema }),
  /** Damages a file. Undo restores the bytes, unless something has been written there since. */
  "disk.damage": z.object({ node: nodeIdSchema, damage: fileDamageSchema }),
  /** Copies the data directory as it is now. A running process is paused meanwhile. */
  "disk.copy": z.object({ node: nodeIdSchema, label: diskLabelSchema.optional() }),
  /** Replaces the data directory of a node that is not running with a copy. The replaced directory is set aside. */
  "disk.putBack": z.object({ node: nodeIdSchema, label: diskLabelSchema }),
  /** Changes one direction of a link, for example its latency or loss. */
  "link.set": z.object({ ...linkPair, settings: linkSettingsSchema.partial() }),
  /** Changes several links in the same way. Undo takes this back in one step. */
  "links.set": z.object({
    links: z.array(z.object(linkPair)).min(1).max(1_000),
    settings: linkSettingsSchema.partial(),
  }),
  /** Real servers only: resets the TCP connections that carry bytes on a link. A missing end means every node. */
  "link.reset": z.object({ from: nodeIdSchema.optional(), to: nodeIdSchema.optional() }),
  /** Real servers only: requests arrive, and their responses are lost. It ends with `share: 0`, or a heal of all. */
  "answers.lose": answerLossSchema.extend({ from: nodeIdSchema.optional(), to: nodeIdSchema.optional() }),
  /**
   * Blocks links and replaces the present partition. `groups` is required for custom partitions, where each group is a
   * side, and optional for the others. `node` is the node to isolate, the node that bridges the sides, or the node
   * whose outgoing links are blocked.
   */
  "partition.make": z.object({
    kind: z.enum(partitionKinds),
    node: nodeIdSchema.optional(),
    groups: z.array(z.array(nodeIdSchema)).optional(),
  }),
  /** Unblocks every link. With `all`, latency, loss, duplication and reordering end too. */
  "partition.heal": z.object({ all: z.boolean().optional() }),
  /**
   * Ends all faults of links, disks and clocks, resumes paused nodes, and starts those that are down. The load and the
   * capacity stay. Resolves when the nodes serve; `failures` lists those whose faults could not be ended.
   */
  "faults.end": z.strictObject({}),
  /** Kills all nodes of a zone. Undo restarts them in one step. */
  "zone.kill": zone,
  /** Pauses all running nodes of a zone. */
  "zone.pause": zone,
  /** Resumes the paused nodes of a zone. */
  "zone.resume": zone,
  /** Starts all nodes of a zone. Those that are running are killed first. */
  "zone.restart": zone,
  /** Isolates a zone from all other nodes, and replaces the current partition. */
  "zone.isolate": zone,
  /** Sets the one-way latency between nodes of different zones. It is not a fault, so a heal leaves it. */
  "zone.latency": z.object({ ms: zoneLatencyMs }),
  /** Ends the message rules with this name, such as those of `merkle.differ`. */
  "rule.end": z.object({ name: z.string() }),
  /** Takes back the last action that can be undone. */
  undo: empty,
  /** Writes a value through a node. */
  "data.put": z.object({
    node: nodeIdSchema,
    key: keySchema,
    value: textSchema,
    ...written,
  }),
  /** Reads a key through a node, and returns its `values` and their `context`. */
  "data.get": z.object({ node: nodeIdSchema, key: keySchema, ...asked }),
  /** Deletes a key through a node. */
  "data.delete": z.object({ node: nodeIdSchema, key: keySchema, ...written }),
  /** `from` now compares the keys that both nodes own, and repairs differences. */
  "merkle.compare": z.object(linkPair),
  /**
   * Leaves `to` with an older value of one key than `from`, until `merkle.compare` names `to`. It first adds "demo-" keys.
   */
  "merkle.differ": z.object({
    ...linkPair,
    /** Their total, 50 to 1,000, for three tree levels. */
    keys: z.number().int().min(50).max(1_000).optional(),
  }),
  /** Starts or stops the background load. */
  "load.set": z.object({
    running: z.boolean(),
    opsPerSecond: loadRate.optional(),
    /** The nodes that get requests; "running" when absent. "all" includes paused and dead nodes. */
    to: z.enum(loadTargets).optional(),
    /**
     * Only for the store: a client with a timeout and retries, whose requests keep their rate however slow the cluster is.
     * Times are in milliseconds. Null chooses the simple client again. When absent, the client stays as it is.
     */
    client: clientInMsSchema.partial().nullable().optional(),
  }),
  /** Limits the client requests that each node of the store admits a second. Null removes the limit, and rejects the queued requests. */
  "capacity.set": z.object({ capacity: capacitySchema.partial({ queue: true }).nullable() }),
  /**
   * Sets slow motion or real speed for the running cluster and all later ones. Resolves when every node has changed its
   * pace.
   */
  "pace.set": z.object({ pace: z.enum(paces) }),
  /** Writes a note into the recording. */
  note: z.object({ text: z.string().min(1).max(1000) }),
  /** Lists the recordings. */
  "session.list": empty,
  /** Saves the recording so far under a name. Recording continues. */
  "session.save": z.object({ name: z.string().min(1).max(100) }),
  /** Opens a recording, and returns its description. */
  "session.open": session.extend({ checkLater }),
  /** Returns the scenario or sketch that a session was made from, or null. */
  "session.source": session,
  /** Deletes a session. If no other recording of its cluster is kept, the data of the cluster is deleted too. */
  "session.delete": session,
  /**
   * Checks a session file from elsewhere on this machine and copies it into the lab's data directory. With `reuse`, a
   * file that was imported before is not copied again: the result is the earlier copy, with its notes.
   */
  "session.import": z.object({ path: z.string(), reuse: z.boolean().optional(), checkLater }),
  /**
   * Copies a session to a path outside the lab's data directory. An exported session at that path is replaced. Any
   * other file is replaced only with `force`.
   */
  "session.export": z.object({ session: z.string(), path: z.string(), force: z.boolean().optional() }),
  /** Returns at most `limit` events with id > after, in the order of their ids. */
  "events.page": z.object({
    session: z.string(),
    after: z.number().int().min(0),
    limit: z.number().int().min(1).max(20_000),
  }),
  /**
   * Returns a piece of a session: its newest events, those before the event `before`, or those around the moment `at`.
   * It contains as many events as belong together.
   */
  "events.piece": z.object({
    session: z.string(),
    before: z.number().int().min(1).optional(),
    at: z.number().optional(),
  }),
  /**
   * Returns events with id < before that tell which versions of a key the nodes hold: at most some thousand, the newest.
   */
  "events.ofKey": z.object({ session: z.string(), key: z.string(), before: z.number().int().min(1) }),
  /**
   * Returns the position of the next event that contains all these words, after the event `from`, or before it with
   * `backward`. At the end of the session, the search goes on from the other end.
   */
  "events.find": z.object({
    session: z.string(),
    text: z.string(),
    from: z.number().int().min(0),
    backward: z.boolean().optional(),
    /** Reads `text` as a query, with terms like `node:n2`. */
    query: z.boolean().optional(),
  }),
  /** Returns the number of events over time. */
  "events.density": z.object({ session: z.string() }),
  /** Returns the requests of a whole session, aggregated for the request chart. */
  "events.requests": z.object({ session: z.string() }),
  /** Returns what happened: requests, faults and what followed. With `since`, only the changes after that revision. */
  "events.outline": z.object({ session: z.string(), since: z.number().int().min(0).optional() }),
  ...algorithmSchemas,
  ...annotationSchemas,
  ...checkSchemas,
  ...handSchemas,
  ...raftSchemas,
  ...snapshotSchemas,
  ...sqlSchemas,
  ...studioSchemas,
  ...transferSchemas,
} as const;

export type CommandName = keyof typeof commandSchemas;
export type CommandParams<Name extends CommandName> = z.infer<(typeof commandSchemas)[Name]>;

/** The answer to a data command, whatever the HTTP layer in between called it. */
export interface DataAnswer {
  readonly key: string;
  /** The live versions: none when the key is absent or deleted, several when there are siblings. */
  readonly values: readonly { readonly value: string; readonly dot: string }[];
  /** The values that a reader sees, when the key's conflict strategy changes them. */
  readonly shown?: readonly string[];
  /** Why the user's own merge function could not merge the versions. */
  readonly mergeError?: string;
  /** The context of the versions that were read. Send it back with the next write. */
  readonly context: Readonly<Record<string, number>>;
  /**
   * The context together with the cluster's name, to be sent back instead of `context`. Absent when it would be very
   * long.
   */
  readonly sealed?: string;
  readonly coordinator: string;
  readonly replicas: readonly string[];
  readonly successful: readonly string[];
  readonly failed: readonly string[];
  /** For a causal request. Send it back with the next request, to any node. */
  readonly session?: string;
  /** True when an earlier attempt with the same token had already been carried out, so that this one was not. */
  readonly repeated?: true;
  /** For a strong request: its place in the log, and the version of the key, which is 0 without a value. */
  readonly raft?: {
    readonly group: number;
    readonly term: number;
    readonly index: number;
    readonly version: number;
  };
  readonly latencyMs: number;
}

type NodeCommand =
  | "node.kill"
  | "node.pause"
  | "node.resume"
  | "node.stop"
  | "node.restart"
  | "node.remove"
  | "node.wipe"
  | "node.clock"
  | `zone.${"kill" | "pause" | "resume" | "restart" | "isolate" | "latency"}`
  | "disk.fault"
  | "disk.damage"
  | "disk.putBack";

export interface CommandResults
  extends
    Record<NodeCommand, Record<string, never>>,
    AlgorithmResults,
    AnnotationResults,
    CheckResults,
    HandResults,
    SnapshotResults,
    SqlResults,
    RaftResults,
    StudioResults,
    TransferResults {
  "lab.state": LabState;
  "kind.list": { kinds: KindInfo[] };
  "system.describe": SystemDescription;
  "clients.locate": Record<string, never>;
  "cluster.new": Record<string, never>;
  "cluster.join": Record<string, never>;
  "cluster.cancelJoin": Record<string, never>;
  "cluster.list": { clusters: ClusterInfo[] };
  "cluster.resume": Record<string, never>;
  "cluster.delete": Record<string, never>;
  /** `sent` is present when the lab has added to the request. */
  "node.call": { result: unknown; sent?: unknown };
  "node.add": { node: string };
  "node.storage": NodeStorage;
  /** `next` is null after the last record. */
  "node.records": { records: RecordView[]; next: { offset: number; ordinal: number } | null };
  "node.replay": ReplayedLog | LogIndexing;
  "node.findRecord": FoundRecord | LogIndexing;
  "disk.copy": { label: string };
  "link.set": Record<string, never>;
  "links.set": Record<string, never>;
  "link.reset": { connections: number };
  "answers.lose": Record<string, never>;
  "partition.make": Record<string, never>;
  "partition.heal": Record<string, never>;
  "rule.end": Record<string, never>;
  /** `failures` has the nodes that did not start, or kept a fault for another reason. */
  "faults.end": { hadFaults: boolean; failures: { node: string; message: string }[] };
  /** The action that was undone, and how things stand now; null when there was nothing to undo. */
  undo: { undone: string | null; now: string | null };
  "data.put": DataAnswer;
  "data.get": DataAnswer;
  "data.delete": DataAnswer;
  "hand.answer": DataAnswer;
  /** Id of the exchange that began, by which its events are found. Null when the node did not name it. */
  "merkle.compare": { exchange: string | null };
  /** The key that differs now. */
  "merkle.differ": { key: string };
  "load.set": Record<string, never>;
  "capacity.set": Record<string, never>;
  "pace.set": Record<string, never>;
  note: Record<string, never>;
  "session.list": { sessions: SessionInfo[] };
  "session.save": SessionInfo;
  "session.open": SessionInfo;
  "session.source": { source: Source | null };
  "session.delete": Record<string, never>;
  "session.import": SessionInfo;
  "session.export": { path: string };
  "events.page": { events: RecordedEvent[]; /** Highest id in the session now. */ last: number };
  "events.piece": {
    events: RecordedEvent[];
    /** Highest id in the session now. */
    last: number;
    /** The state before these events, in the window's own form; null when it was not stored. */
    start: unknown;
  };
  "events.ofKey": { events: RecordedEvent[] };
  "events.density": {
    /** In the window's own form; null for a session without events. */
    density: unknown;
  };
  "events.requests": {
    /** In the window's own form; null for a session without events. */
    chart: unknown;
  };
  "events.outline": {
    /** In the window's own form. */
    update: unknown;
  };
  "events.find": { /** Null when no event matches. */ found: { id: number; at: number } | null };
}

/** The events that a host sends without a request. */
export interface LabEvents {
  state: LabState;
  /**
   * New events of the session that is being recorded, in the order of their ids. A script that stays connected gets
   * them without gaps.
   */
  events: { session: string; events: RecordedEvent[] };
  /** A message for a person that is not the answer to a command. */
  notice: { level: "info" | "warning" | "error"; text: string };
}
export type LabEventName = keyof LabEvents;

/** The connection to the lab. Every transport implements this interface. */
export interface LabConnection {
  /** Rejects with a LabError. Every call ends: without an answer, the error is "timed_out". */
  call<Name extends CommandName>(name: Name, params: CommandParams<Name>): Promise<CommandResults[Name]>;
  /** Subscribes to an event. Returns the function that ends the subscription. */
  on<Name extends LabEventName>(name: Name, listener: (payload: LabEvents[Name]) => unknown): () => void;
  /** Calls the listener with false when the connection is lost and with true when it is back. */
  onConnected(listener: (connected: boolean) => void): () => void;
  close(): void;
}

/** The frames that every message-passing transport carries. They can be cloned and written as MessagePack. */
export type CallFrame = { readonly id: number; readonly command: CommandName; readonly params: unknown };
export type ClientFrame =
  | CallFrame
  /** Acknowledges the frames of this event up to the `seq` `processed`. */
  | { readonly event: LabEventName; readonly processed: number };
export type HostFrame =
  | { readonly id: number; readonly result: unknown }
  | { readonly id: number; readonly error: SentError }
  | { readonly event: LabEventName; readonly payload: unknown; readonly seq?: number };

/** For each command that cannot work, the sentence with which the lab refuses it. */
export type Refusals = Readonly<Partial<Record<CommandName, string>>>;

const nodeStateSchema = z.object({
  id: nodeIdSchema,
  /** host:port for clients and other nodes. */
  address: z.string(),
  /** Absent in a cluster without zones. */
  zone: z.string().optional(),
  /** Null while the node does not run, and in a joined cluster. */
  pid: z.number().nullable(),
  life: z.number().nullable(),
  status: z.enum(nodeStatuses),
  clockStore: clockStoreSchema,
  /** How the node stores everything else. If it does not run: how it will store it after its next start. */
  storage: storageSettingsSchema,
  /** "" in a joined cluster. */
  dataDir: z.string(),
  error: z.string().nullable(),
  /** In a joined cluster: how far the clock of the node's host is ahead of the lab's. */
  clockOffsetMs: z.number().optional(),
  /** In a joined cluster: the commands that cannot work on this node, beside those that cannot work on any. */
  refusals: z.custom<Refusals>().optional(),
});

export type NodeState = z.infer<typeof nodeStateSchema>;

/** The state of the lab: one small value, sent as a whole whenever it changes. */
const labStateSchema = z.object({
  version: z.string(),
  pace: z.enum(paces),
  cluster: z.object({
    name: z.string(),
    /** The kind of its nodes. Absent means the store. */
    kind: z.string().optional(),
    /** What that kind has. Absent means everything. */
    features: z.custom<readonly Feature[]>().optional(),
    /** Present when the kind is an algorithm. */
    algorithm: z.custom<AlgorithmInfo>().optional(),
    /** Present when the nodes are real servers. `kind` is then a shipped system, or the path of a system file. */
    system: z.custom<SystemInfo>().optional(),
    /** For a user's algorithm that the lab has started: the name of its file, and the SHA-256 of the text that runs. */
    source: z.object({ file: z.string(), sha256: z.string() }).optional(),
    /** Present for every kind but the store. The fields below are the store's; for other kinds, `n` is 0. */
    settings: z.record(z.string(), z.unknown()).optional(),
    preset: z.enum(presets),
    n: z.number(),
    r: z.number(),
    w: z.number(),
    virtualNodes: z.number(),
    /** The settings of replication that were chosen. */
    replication: z.record(z.string(), z.unknown()).optional(),
    /** The zones that have a node. These three fields are absent without zones. */
    zones: z.array(z.string()).optional(),
    zoneAware: z.boolean().optional(),
    zoneLatencyMs: z.number().optional(),
  }),
  nodes: z.array(nodeStateSchema),
  /** The name that `node.add` gives next. Absent in a joined cluster. */
  nextNode: z.string().optional(),
  /** The links between all nodes, one for each ordered pair. */
  links: z.array(linkStateSchema),
  partition: partitionStateSchema.nullable(),
  load: z.object({
    running: z.boolean(),
    opsPerSecond: z.number(),
    ok: z.number(),
    failed: z.number(),
    /** The nodes that it asks. Absent means "running". */
    to: z.enum(loadTargets).optional(),
    /** The requests that were due and not sent, because too many were open, no node could be asked, or the lab was late. Absent means 0. */
    skipped: z.number().optional(),
    /** Absent for the simple client. */
    client: clientInMsSchema.strip().optional(),
  }),
  /** Absent while the nodes have no limit. */
  capacity: capacitySchema.strip().optional(),
  /** Operations a second of the load that a new cluster gets, unless it names its own. Absent means none. */
  startLoad: z.number().optional(),
  session: sessionInfoSchema,
  /** The action that Ctrl+Z would undo, in words; null when there is nothing to undo. */
  undo: z.string().nullable(),
  /** The node whose process or disk that undo would change. */
  undoNode: z.string().optional(),
});

export type LabState = z.infer<typeof labStateSchema> & {
  /** Scenarios and hunts that run beside the cluster. */
  readonly studio: StudioState;
  /** The acts that began the faults of disks, clocks and messages which are in force. Absent without a cluster. */
  readonly standingActs?: readonly LabAct[];
  /** Present when the nodes are not processes. They have no ports and no files, and `pid` only says whether they run. */
  readonly isSimulated?: true;
  /** Present when `hand.set` can work on this cluster. It is null while messages and timers go by themselves. */
  readonly byHand?: HandState | null;
  /** Present while `hand.continue` repeats steps on a new cluster. */
  readonly continuing?: Continuing;
  /** Present while `check.run` is in progress. */
  readonly checking?: CheckProgress;
  /** Present when the nodes are a user's program. */
  readonly program?: ProgramState;
  /** Present when the nodes are real servers. */
  readonly system?: SystemState;
  /** Present when the lab did not start the nodes, but has joined them. */
  readonly joined?: {
    /** As they were given to `cluster.join`. */
    readonly addresses: readonly string[];
    readonly refusals: Refusals;
  };
};

/** The state of a lab in which no cluster has been started yet. In an installed lab, its session has the id "". */
export const withoutCluster: Omit<LabState, "version" | "session"> = {
  pace: "real",
  cluster: { name: "", preset: "lan", n: 0, r: 0, w: 0, virtualNodes: 1 },
  nodes: [],
  links: [],
  partition: null,
  load: { running: false, opsPerSecond: 0, ok: 0, failed: 0 },
  undo: null,
  studio: { run: null, hunt: null },
};
