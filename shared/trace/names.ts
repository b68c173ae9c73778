/**
 * The events that readers interpret, with the fields of their `detail`. Other events may be emitted too, and are shown
 * as they are. Times are in milliseconds.
 */
import type { Proof } from "./proof.ts";

/**
 * Emitted by nodes.
 * @public
 */
export interface NodeEventDetails {
  /** First event of every life. */
  start: {
    address: string;
    /** Where the clock came from: "new" (none stored), "restored", or "lost" (data found but no clock: timestamps repeat). */
    clock: "new" | "restored" | "lost";
    keys: number;
    clockStore: string;
  };
  /** The node has loaded its data from the disk: what was read, and what was done about damage, one sentence each. */
  recovered: {
    lines: string[];
    /** Duration in milliseconds. */
    ms: number;
    /** Everything that the node holds now: each key, followed by the dots of its versions. */
    held?: string[][];
    /** The keys among them that are in conflict. */
    conflicts?: string[];
    /** Number of keys that `held` leaves out. */
    more?: number;
  };
  /**
   * The node's state, for a lab that has missed events (./present.ts). `held`, `conflicts` and `more` are as in
   * "recovered". The other optional fields are the store's: the nodes that own keys, and those that do not yet or any more.
   */
  present: Omit<NodeEventDetails["recovered"], "lines" | "ms"> & {
    address: string;
    clockStore: string;
    keys?: number;
    /** Versions of `held` with short values, each as key, dot and value. A tombstone has no value. Some may be left out. */
    heldValues?: string[][];
    epoch?: number;
    onRing?: string[];
    offRing?: string[];
  };
  /** The last lab that had joined the node has gone. */
  "trace-ended": Record<string, never>;
  /** Last event of a graceful life. The sentences say that the leave has failed, and that Raft needs the node's vote. */
  stop: { failure?: string; voteWarning?: string };
  /** op internal: once a second while a leave progresses. `unsent` of the node's `keys` are not handed over yet. */
  "leave-progress": { unsent: number; keys: number; hints: number; waitingFor: string[] };
  /** op membership: this node's belief about `about` changed. `previous` is null at the first sight of it. */
  member: {
    about: string;
    status: MemberStatus;
    previous: MemberStatus | null;
    incarnation: number;
    address: string;
  };
  /** op membership: this node heard itself called suspect or dead and raised its incarnation. */
  refute: { incarnation: number; was: MemberStatus };
  /** op put, get, delete: a client's request reached its first node. `key` and `request` are set. */
  request: {
    coordinator: string;
    replicas: string[];
    /** The value of a put, unless it is long. */ value?: string;
    /** For a long value: its beginning, its length and its SHA-256. */ digest?: string;
    /** What the client said it had read, as "node:counter"; absent when it left that to the coordinator. */
    context?: string[];
    /** On a lab's real nodes: the request belongs to the background load. */
    load?: true;
    /**
     * On a lab's real nodes, what the client named itself: n, r, w, sloppy, consistency, token, if, forward and wait.
     * `session` is true when it continued a causal session.
     */
    options?: Record<string, unknown>;
  };
  /** op consensus, on a lab's real nodes: an operator told the node to start an election, or to recover the groups. */
  ordered: { action: "campaign" | "recover"; options: { group?: number } };
  /** op put, get, delete: the reply left. `hash` is the causal hash of the operation. */
  reply: {
    ok: boolean;
    error?: string;
    siblings?: number;
    hash?: string;
    /** Nodes whose answers the coordinator had counted by then, itself included. */
    answered?: string[];
    /** Live values of a get, unless one of them is long. */
    values?: string[];
    /** The same when a value is long: in its place is a text like `digest` of a request. */
    digests?: string[];
  };
  /**
   * op put or delete: a replica made a version durable. `dots` are all versions that a node of the store has of the key
   * now. Other kinds name a `version`, as "counter:writer", and so do their messages that carry one.
   */
  stored: { dot: string; siblings: number; dots?: string[] } | { version: string; value?: string };
  /**
   * op put: versions were dropped without a new one, because the replica had already seen and replaced what arrived.
   */
  overtaken: { /** The dots of the remaining versions. */ dots: string[] };
  /** op put or delete: storing made two or more concurrent versions stand side by side. `dots` as "node:counter". */
  conflict: { dots: string[] };
  /** op put or delete: last write wins, and this version lost to a concurrent one. */
  discarded: { dot: string; by: string; value?: string };
  /** op put or delete: a retry of a write that was carried out before under its token. Nothing was written. */
  repeated: { token: string; dot: string };
  /** op put or delete: this node keeps a write for `target`, an owner that cannot be reached. */
  "hint-kept": { target: string; dots: string[] };
  /** op internal: `target` has made the kept writes durable. */
  "hints-delivered": { target: string; keys: string[] };
  /** op internal: this node leaves the cluster, and `to` keeps the hints from now on. */
  "hints-passed": { target: string; keys: string[]; to: string };
  /** op internal: the hints were dropped, because their lifetime was over or `target` left for good. */
  "hints-dropped": { target: string; keys: string[]; reason: "expired" | "left" };
  /** op internal: a comparison with `peer` began, over the key ranges both own. Its messages carry the same number. */
  exchange: { exchange: string; peer: string; ranges: string[]; reason: "interval" | "command" };
  /** op internal. `bytes` counts both directions; `everything` is what sending every key would have taken. */
  "exchange-ended": {
    exchange: string;
    peer: string;
    outcome: "equal" | "repaired" | "given up";
    hashes: number;
    /** Keys that were transferred. If there are more than a thousand, `more` counts the rest. */
    keys: string[];
    more?: number;
    bytes: number;
    everything: number;
  };
  /** op internal: the tree's hashes of these keys did not match the stored data, so the trees are built again. */
  "tree-mismatch": { keys: string[] };
  /** op internal: the ring moves for `about`. `waitingFor` lists nodes that must answer before the move goes on. */
  move: {
    about: string;
    kind: "join" | "leave" | "rebuild";
    phase: "waiting" | "receiving" | "switching" | "done" | "given up";
    epoch: number;
    keys?: number;
    waitingFor?: string[];
  };
  /** op internal: tombstones that every member has agreed to forget. */
  reaped: { keys: string[] };
  /** op internal: entries of nodes that left for good were taken out of clocks and contexts. */
  pruned: {
    nodes: string[];
    /** The keys whose contexts changed. When empty, the entries were removed from this node's stamps. */ keys: string[];
  };
  /**
   * op internal: this node was away while deletions were forgotten. `became` says what happened to this many old keys:
   * they were set aside, dropped, or taken back.
   */
  "old-data": { keys: number; became: string };
  /** op internal: these nodes were removed or lost their data. Writes that only they had acknowledged are gone. */
  "may-be-lost": { nodes: string[] };
  /** op internal: the write of a node that had lost its memory got a new dot, under the node's new name. */
  renamed: { dot: string; was: string };
  /** op internal: a client's call of a reducer was carried out or refused here. `changed` is the number of rows. */
  reducer: { module: string; reducer: string; ok: boolean; changed?: number; error?: string };
  /** op internal: a connection was refused because the other side did not prove the cluster's secret, or differs in version. */
  stranger: { from: string; reason: string };
}

/**
 * The messages of an exchange. Their send and receive events have the same detail. `exchange` connects them to the
 * events "exchange" and "exchange-ended"; an answer has the `step` of its question. Hashes are cut to eight digits, and
 * "" means that there is no key. Long lists are cut off, and `more` counts the rest.
 * @public
 */
export interface ExchangeMessageDetails {
  /**
   * Hashes of the asking side. Level 0: one hash over all shared ranges, named "". Level 1: the root of each range.
   * From level 2 on: nodes of one range's tree, by prefix (one hexadecimal digit less than `level`), below the nodes
   * that differ.
   */
  COMPARE: ExchangeStep & { level: number; range: string; asked: Record<string, string>; more?: number };
  /** The hashes that differ, as the answering side has them. An empty list means that all are equal. */
  COMPARED: ExchangeStep & {
    level: number;
    range: string;
    differ: Record<string, string>;
    /** Entries of `differ` that are leaves on the answering side. */
    leaves: string[];
    more?: number;
  };
  /**
   * The digests of the keys under these leaves. `again`: asked once more after a wait, only about keys that differed,
   * because writes may have been under way.
   */
  COMPARE_KEYS: ExchangeStep & {
    range: string;
    prefixes: string[];
    keys: Record<string, string>;
    again: boolean;
    more?: number;
  };
  /** For each key that differs: the digest in the question, and that of the answering side. */
  COMPARED_KEYS: ExchangeStep & { range: string; differ: Record<string, [string, string]>; more?: number };
  /** The states of keys: first those of the asking side; the answer has the ones of which the other side knew more. */
  REPAIR: ExchangeStep & { keys: string[] };
  REPAIRED: ExchangeStep & { keys: string[] };
  DECLINE: ExchangeStep & { reason: "ring" };
  /**
   * Offers keys that the sender holds but does not own to an owner. They are sent with REPAIR if the owner lacks a
   * write.
   */
  OFFER: ExchangeStep & { keys: string[] };
  WANTED: ExchangeStep & { keys: string[] };
}

interface ExchangeStep {
  exchange: string;
  step: number;
  bytes: number;
}

export type MemberStatus = "alive" | "suspect" | "dead" | "left";

interface DiskFaultDetail {
  node: string;
  /** Additional time for each write and flush, in milliseconds. */
  slow?: number;
  full?: boolean;
  /** The next crash loses what was not flushed. */
  tear?: boolean;
  /** Number of stored values or records that have lost a bit. */
  rot?: number;
  fail?: { operation: string; nth: number; lasts: string };
  heal?: true;
  /** For a heal: the single fault that it ended; absent when it ended all. */
  only?: Omit<DiskFaultDetail, "node">;
  "power-cut"?: true;
}

/** Emitted by the lab on its own lane (op "lab", type "local", clock null). */
export interface LabEventDetails {
  /** First event of a session. */
  cluster: {
    name: string;
    nodes: string[];
    /** These three are absent for the store, which has every feature. */
    kind?: string;
    features?: readonly string[];
    settings?: Record<string, unknown>;
    /** For an algorithm: its `AlgorithmInfo`. */
    algorithm?: Record<string, unknown>;
    /** For real servers: their `SystemInfo`. */
    system?: Record<string, unknown>;
    /** These five are present only for the store. */
    preset?: string;
    n?: number;
    r?: number;
    w?: number;
    virtualNodes?: number;
    /** Settings of replication that differ from the usual ones. */
    replication?: Record<string, unknown>;
    /** Present in labs since version 0.2.0, whose requests have `load` and `options`. */
    clockStore?: string;
    /** Present when the lab's nodes are simulated. */
    simulated?: true;
    /** Present when the lab did not start the nodes: the addresses at which it has joined them. */
    joined?: readonly string[];
    /** Settings of storage that were chosen. */
    storage?: Record<string, unknown>;
  };
  "node-added": { node: string; address: string };
  "node-removed": { node: string };
  "node-started": { node: string; pid: number; life: number; clockStore: string };
  /**
   * In a joined cluster, in place of "node-started": the lab hears the node from now on, for the first time or again.
   * Another `life` than before means that the node has restarted. Its host's clock is `offsetMs` ahead of the lab's.
   */
  connected: { node: string; address: string; life: number; offsetMs: number };
  /** In a joined cluster: the lab does not hear the node from now on. It may still run. `reason` is a sentence. */
  disconnected: {
    node: string;
    reason: string;
    /** The node has said that its process ends. */ ended?: true;
  };
  /**
   * In a joined cluster: the lane lacks what the node did between the times `from` and `to`. It is recorded when the gap
   * ends. `events` is the number of missing events; null when it is not known, as at the end of a life.
   */
  gap: { node: string; from: number; to: number; events: number | null };
  /**
   * In a joined cluster: the node has ended its faults by itself, because it did not hear the lab. The events "resume",
   * "link" and "heal" that follow say which.
   */
  "lease-ended": { node: string };
  /** These are acts of the lab, recorded before they are carried out. A node of a joined cluster has no `pid`. */
  kill: { node: string; pid: number };
  /** `expected` is false when somebody else stopped or continued the process and the lab noticed it. */
  pause: { node: string; pid?: number; expected?: boolean };
  resume: { node: string; pid?: number; expected?: boolean };
  stop: { node: string; pid: number };
  /** `storage`: the node's settings of storage from now on, if they change. */
  restart: { node: string; clock: "keep" | "lose"; storage?: Record<string, unknown> };
  /** Settings that apply from the next start of the node on. Without `node`, they apply to all nodes. */
  settings: { node?: string; n?: number; r?: number; w?: number; virtualNodes?: number };
  /** The data directory of a node that was not running was deleted. */
  wipe: { node: string };
  /** A fault of a running node's disk. The fields are those of a scenario's act "disk". */
  disk: DiskFaultDetail;
  /** Bytes of a node's files were changed. `kind` and the other fields describe the damage. */
  damage: { node: string; kind: string; file: string; [place: string]: string | number };
  /** A copy of the data directory was taken. */
  "disk-copy": { node: string; label: string };
  /** The data directory of a stopped node was replaced by the copy. */
  "old-disk": { node: string; of: string };
  /** What the operating system reported. `expected` is false when nobody asked for it (killed from another terminal, crashed). */
  exited: { node: string; code: number | null; signal: string | null; expected: boolean };
  /** The settings of one ordered link changed. Missing settings mean no fault. */
  link: { from: string; to: string; settings: Record<string, unknown> };
  /** The lab has reset the connections of real servers on a link. A missing end means every node. */
  reset: { from?: string; to?: string; connections: number };
  /** `groups` lists the sides; `cut` every ordered pair "a>b" that is blocked. `id` is repeated by its heal. */
  partition: { id: number; kind: string; groups: string[][]; cut: string[] };
  heal: { id: number | null; /** Present when message rules ended too. */ rules?: true };
  /** Proof that faults work, recorded at most once a second: totals since each fault began, by ordered pair "a>b". */
  effect: { blocked: Record<string, number>; lost: Record<string, number>; delayed: Record<string, number> };
  /**
   * A message rule is in force from now on, until "end-rule" with its name, or a "heal" of everything.
   */
  rule: {
    do: string;
    message?: string;
    from?: string;
    to?: string;
    key?: string;
    nth?: number;
    times?: number;
    by?: number;
    name?: string;
  };
  "end-rule": { name: string };
  /** The node's wall clock is wrong by `offset` ms from now on, and by `drift` millionths more. */
  clock: { node: string; offset: number; drift: number };
  load: { running: boolean; opsPerSecond: number };
  /** Messages travel slowly from now on ("slow"), or as fast as they can ("real"). A session begins at real speed. */
  pace: { pace: string };
  /** A step of a scenario begins. */
  step: { number: number; of: number; words: string };
  /** The node was told to compare its keys with those of another. */
  compare: { node: string; with: string };
  /** The node was sent a request of its kind's own. */
  call: { node: string; request: Record<string, unknown> };
  /**
   * A property under an algorithm's `always` has become false. It is recorded once, a moment later. `text` has one or two
   * sentences. `proof` has the ids of the steps without which it would hold, the latest first.
   */
  "property-broken": { name: string; text: string; proof: number[] };
  /** At the end of a run's recording: this property of its algorithm was judged, and has held. */
  "property-held": { name: string };
  /** At the end of a run's recording: its programs have failed, and this is the proof. */
  "workload-failed": Proof;
  note: { text: string };
}
