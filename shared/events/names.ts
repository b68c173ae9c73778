/**
 * The events that general code reads, with the fields of their `detail`. A kind declares further ones in the same way
 * (../kinds/events.ts). Other events may be emitted too, and are shown as they are. Times are in milliseconds.
 */
import {
  boolean,
  json,
  jsonObject,
  list,
  mark,
  nullable,
  number,
  object,
  oneOf,
  optional,
  pair,
  record,
  text,
  texts,
  type Written,
  type WrittenDetails,
} from "./schema.ts";
import { checkResult } from "./checked.ts";
import { finding } from "./finding.ts";
import { whole } from "./variants.ts";

const memberStatuses = ["alive", "suspect", "dead", "left"] as const;
export type MemberStatus = (typeof memberStatuses)[number];
export const memberStatus = oneOf(...memberStatuses);

const storeReasons = [
  "read repair",
  "hinted handoff",
  "anti-entropy",
  "catch-up",
  "rename",
  "quarantine",
] as const;
export type StoreReason = (typeof storeReasons)[number];

/** How a node of the store has changed its copy of one key. */
export const copyChange = {
  /** Absent for a client's write. */
  reason: optional(oneOf(...storeReasons)),
  /** The node keeps no tombstones, and has forgotten the key at once. */
  purged: mark,
};

export const holdings = {
  /** Everything that the node holds now: each key, followed by the dots of its versions. */
  held: optional(list(texts)),
  /** Each version as key, dot and value. A tombstone has no value. Some may be left out. */
  heldValues: optional(list(texts)),
  /** The same for long values, which are cut. */
  longValues: optional(list(texts)),
  /** Each key, followed by the entries of its context that are not dots of its versions. */
  seen: optional(list(texts)),
  /** The keys among them that are in conflict. */
  conflicts: optional(texts),
  /** Number of keys that `held` leaves out. */
  more: optional(number),
};

/**
 * For each Raft group: its keys and their values, after the entry `index`. It is 0 when the log is lost. A node that has
 * lost its charter too has one list for all groups, with an empty `charter` and `member`.
 */
const strongKeys = optional(
  list(
    object({
      group: number,
      charter: text,
      member: text,
      index: number,
      values: list(texts),
      isWhole: boolean,
    }),
  ),
);

/** What a start has read and repaired. A simulated disk has no log, so its node records only `damage`. */
const recoveryFacts = {
  replay: optional(
    object({
      log: oneOf("sqlite", "file", "memory"),
      transactions: number,
      first: optional(number),
      last: optional(number),
      snapshot: optional(object({ position: number, rows: number })),
      tornBytes: optional(number),
      damagedSnapshots: optional(number),
      isDatabaseDamaged: mark,
    }),
  ),
  damage: optional(
    object({
      mode: oneOf("rebuild", "truncate", "salvage"),
      lost: optional(list(object({ first: number, last: nullable(number) }))),
      discarded: optional(number),
      values: optional(number),
    }),
  ),
  loadedClock: optional(record(number)),
  clockRepair: optional(oneOf("damaged", "outdated", "moved")),
};
export type RecoveryFacts = Written<typeof recoveryFacts>;

const treeReport = {
  number,
  all: mark,
  tooMany: mark,
  ring: optional(object({ nodes: texts, virtualNodes: number, n: number, zones: optional(record(text)) })),
  keys: optional(list(pair(text, nullable(pair(text, number))))),
};
export type TreeReport = Written<typeof treeReport>;
const merkle = optional(object(treeReport));

export const waits = {
  disk: optional(number),
  left: optional(number),
  link: optional(number),
  zone: optional(number),
  slowMotion: optional(number),
};
/** What a host has measured around an event. See "send" and "receive". */
export type Waits = Written<typeof waits>;
const waited = optional(object(waits));

/** Emitted by nodes. */
export const nodeEvents = {
  /** First event of every life. */
  start: {
    address: text,
    /** Where the clock came from: "new" (none stored), "restored", or "lost" (data found but no clock: timestamps repeat). */
    clock: oneOf("new", "restored", "lost"),
    keys: optional(number),
    clockStore: optional(text),
    /**
     * The store's `ring`, and its `keys` with digest and size. One event of each later step that changes them has the
     * changes.
     */
    merkle,
  },
  /**
   * The node has loaded its data from the disk: what it read, and how it handled damage, one sentence each. `held`
   * has up to 5,000 keys, each followed by its dots, and `more` counts the rest. `heldValues` has versions as key, dot and
   * value, with no value for a tombstone. `longValues` has the beginnings of long ones. Both may leave some out. `seen`
   * has the rest of each key's context.
   *
   * `replay` has the number of `transactions` that were replayed, the positions of the `first` and the `last`, the
   * `snapshot` before them, and the `tornBytes` of an unfinished last write. `isDatabaseDamaged`: node.db was replaced by
   * what could be read of it. `damage` has the recovery `mode` that was applied, the ranges of `lost` transactions (`last`
   * is null for the end of the log), and the number of intact ones that were `discarded`. A simulated node has no log,
   * and counts its damaged `values`. `loadedClock` is the vector clock from which the node continues. With `clockRepair`,
   * the clock store did not have it: its clock was "damaged", "outdated", or "moved" from another store.
   */
  recovered: {
    lines: texts,
    /** Duration in milliseconds. */
    ms: number,
    ...recoveryFacts,
    ...holdings,
    strongKeys,
    /** Each hint as its target, its key and its dots. `moreHints` counts those that are left out. */
    heldHints: optional(list(texts)),
    moreHints: optional(number),
  },
  /**
   * The node's state, for a lab that has missed events (../trace/state/present.ts). `onRing` are the nodes of the store that own
   * keys, and `offRing` those that do not yet or any more.
   */
  present: {
    ...holdings,
    strongKeys,
    address: text,
    clockStore: text,
    keys: optional(number),
    epoch: optional(number),
    onRing: optional(texts),
    offRing: optional(texts),
    merkle,
  },
  /** The last lab that had joined the node has gone. */
  "trace-ended": {},
  /**
   * Last event of a graceful life. The sentences say that the leave has failed, and that Raft needs the node's vote.
   * After a failure, `waitingFor` lists the nodes that still had to take keys or to respond.
   */
  stop: { failure: optional(text), waitingFor: optional(texts), voteWarning: optional(text) },
  /** op membership: this node's belief about `about` changed. `previous` is null at the first sight of it. */
  member: {
    about: text,
    status: memberStatus,
    previous: nullable(memberStatus),
    incarnation: number,
    address: text,
    /** Any event that only repeats a fact after "present" has this (../trace/state/present.ts). */
    restated: mark,
  },
  /** op put, get, delete: a client's request reached its first node. `key` and `request` are set. */
  request: {
    /** The value of a put, unless it is long. */
    value: optional(text),
    /** For a long value: its beginning, its length and its SHA-256. */
    digest: optional(text),
    /** The name that the client gave, if any. */
    client: optional(text),
    /** It belongs to a lab's background load, or to a load with a configured client. */
    load: mark,
    /** Of a configured client: the `id` of its "client-request", a dot, and the number of the attempt. */
    attempt: optional(text),
    /** Only in an exported part of a session, on one event of a step: the step's diagram clock in the whole session. */
    diagramClock: optional(record(number)),
    /** How long it waited in the node's request queue, if it did. */
    queuedMs: optional(number),
    /** As in "receive". */
    waited,
  },
  /**
   * op internal, on a node with a capacity: the `longest` length of its request queue in the last second, and the number
   * of requests that it `rejected`. It is recorded only if a request had to wait or was rejected.
   */
  queue: { longest: number, rejected: number },
  /** op put, get, delete: the reply left. */
  reply: {
    ok: boolean,
    error: optional(text),
    /** True for a failed write that certainly had no effect. */
    definite: optional(boolean),
    siblings: optional(number),
    /** Live values of a get, unless one of them is long. */
    values: optional(texts),
    /** The same when a value is long: in its place is a text like `digest` of a request. */
    digests: optional(texts),
    /** For a request of the store that has failed: how long after its timeout the node noticed that, if it was late. */
    overdueMs: optional(number),
    /** As in "send". */
    waited,
  },
  /**
   * op put or delete: a replica made a version durable. `dots` are all versions that a node of the store has of the key
   * now. Other kinds name a `version`, as "counter:writer", and so do their messages that carry one.
   * `reason` is absent for a client's write, and otherwise one of "read repair", "hinted handoff", "anti-entropy",
   * "catch-up", "rename" and "quarantine". `purged`: the node keeps no tombstones, and has forgotten the key at once.
   */
  stored: {
    dot: optional(text),
    siblings: optional(number),
    dots: optional(texts),
    ...copyChange,
    /** In a lab: the dots of the versions that the node had before. */
    had: optional(texts),
    /** In a lab, at the node that has made the version: what its write had seen, as "node:counter". */
    context: optional(texts),
    /** In a lab, under last-write-wins: the version's stamp. `at` is a wall clock in ms, and `tick` orders equal ones. */
    stamp: optional(object({ at: number, tick: number })),
    /** The same beside `context`, also in a simulated scenario. */
    writeStamp: optional(object({ at: number, tick: number })),
    version: optional(text),
    value: optional(text),
  },
  /** op internal: a connection was refused because the other side did not prove the cluster's secret, or differs in version. */
  stranger: { from: text, reason: text },
  /**
   * A message has left. It has `version` and `value` if the kind names its versions, as in "stored". In the store,
   * `waited` has its delays, unless they are negligible: it `left` so long after the event, of which it waited for the
   * `disk`. Then it travels for the latency of its `link`, between `zone`s, and in `slowMotion`.
   */
  send: { version: optional(text), value: optional(text), waited },
  /**
   * A message has arrived. In the store, `waited` says for how long the node had been blocked by its `disk` just before.
   * In the simulator, the time on the `link` is here, and not in "send".
   */
  receive: { waited },
  /** A message did not arrive. `reason` is "blocked", "loss", "rule", "hand" or "unreachable". `rule` names the rule. */
  lost: { reason: text, rule: optional(text) },
};
export type NodeEventDetails = WrittenDetails<typeof nodeEvents>;

const diskFault = {
  /** Additional time for each flush, in milliseconds. */
  slow: optional(number),
  full: optional(boolean),
  /** The next crash loses what was not flushed. */
  tear: optional(boolean),
  /** Number of stored values or records that have lost a bit. */
  rot: optional(number),
  fail: optional(object({ operation: text, nth: number, lasts: text })),
  "power-cut": mark,
};

/**
 * - `write`: the "request" or "reply" of the client's operation whose effect the proof follows.
 * - `hop`: the "send" of a message that arrived and that matters, mostly because it carried the value.
 * - `dropped`: the "send" of a message that never arrived. It has a "lost" if the network dropped it.
 * - `fault`: an event of the lab, such as "partition", "kill" or "exited".
 * - `wrong`: the event that shows the failure, such as the "reply" of the read that missed the value.
 * - `context`: any other event that the sentences mention, such as a "log" or a "heal".
 */
export const proofRoles = ["write", "hop", "dropped", "fault", "wrong", "context"] as const;

/** A put, get or delete that the lab has sent to `node`. The other fields are as in a node's "request". */
const sentRequest = {
  node: text,
  op: text,
  key: text,
  value: optional(text),
  consistency: optional(text),
  options: optional(jsonObject),
  client: optional(text),
  load: mark,
  /** In a run: the number of the client's call. */
  call: optional(number),
};

/** Emitted by the lab on its own lane (op "lab", type "local", clock null). */
export const labEvents = {
  /** First event of a session. */
  cluster: {
    name: text,
    nodes: texts,
    /** `kind`, `features` and `settings` are absent for the store, which has every feature. */
    kind: optional(text),
    features: optional(texts),
    settings: optional(jsonObject),
    /** For an algorithm: its `AlgorithmInfo`. */
    algorithm: optional(jsonObject),
    /** For real servers: their `SystemInfo`. */
    system: optional(jsonObject),
    /** Only for the store, like `n`, `r`, `w` and `virtualNodes`. */
    preset: optional(text),
    n: optional(number),
    r: optional(number),
    w: optional(number),
    virtualNodes: optional(number),
    /** Settings of replication that differ from the usual ones. */
    replication: optional(jsonObject),
    /** With zones: their names, whether the nodes place replicas by them, and the one-way latency between them. */
    zones: optional(texts),
    zoneAware: optional(boolean),
    zoneLatencyMs: optional(number),
    /** Present in labs since version 0.4.0, whose requests have `load` and `options`, and in runs that record them too. */
    clockStore: optional(text),
    /** Present when the lab's nodes are simulated. */
    simulated: mark,
    /** Present when the nodes are older than the session, so that they may hold data. */
    resumed: mark,
    /** Present when the lab did not start the nodes: the addresses at which it has joined them. */
    joined: optional(texts),
    /** Settings of storage that were chosen. */
    storage: optional(jsonObject),
  },
  /** The lab has added a node to the cluster. On a session's first nodes, `outcomes` says whose outcomes it records: those of "all" clients, or only of the lab's "own". It is "part" on a page that leaves events out. */
  "node-added": {
    node: text,
    address: text,
    zone: optional(text),
    // It is not in "cluster", because earlier releases cannot save a scenario from one that has an unknown field.
    outcomes: optional(oneOf("all", "own", "part")),
    /** The node records `waited` in its events. */
    timed: mark,
    /** The session is an exported part of another one. */
    isPart: mark,
    /** On the first node of a run: its scenario's `load` or number of planned `requests`, and the unusual `settings` that "cluster" lacks. */
    scenario: optional(jsonObject),
  },
  /** The lab has removed a node. `endedProcess`: the same command has stopped or killed it first. */
  "node-removed": { node: text, endedProcess: optional(boolean) },
  /** A node's process has started. `ports`: of a real server, those on 127.0.0.1 that lead to it. `isTorn`: a simulated node has dropped a torn last commit. */
  "node-started": {
    node: text,
    pid: number,
    life: number,
    clockStore: text,
    ports: optional(list(number)),
    isTorn: mark,
  },
  /**
   * In a joined cluster, in place of "node-started": the lab hears the node from now on, for the first time or again.
   * Another `life` than before means that the node has restarted. Its host's clock is `offsetMs` ahead of the lab's.
   */
  connected: { node: text, address: text, life: number, offsetMs: number, zone: optional(text) },
  /** In a joined cluster: the lab does not hear the node from now on. It may still run. `reason` is a sentence. */
  disconnected: {
    node: text,
    reason: text,
    /** The node has said that its process ends. */
    ended: mark,
  },
  /**
   * In a joined cluster: the lane lacks what the node did between the times `from` and `to`. It is recorded when the gap
   * ends. `events` is the number of missing events; null when it is not known, as at the end of a life.
   */
  gap: { node: text, from: number, to: number, events: nullable(number) },
  /**
   * In a joined cluster: the node has ended its faults by itself, because it did not hear the lab. The events "resume",
   * "link" and "heal" that follow say which.
   */
  "lease-ended": { node: text },
  /**
   * The lab itself stood still for `ms`, from the time `from` until `to`: its machine slept, or its process was frozen. The
   * two times are equal where the clock of the events stood still too, as on Linux during a sleep.
   */
  "stood-still": { from: number, to: number, ms: number },
  /** In these `spans`, the lab's timers were at least 50 ms late, and so were its clients. Recorded during a load or a run, about once a second. */
  "ran-late": { spans: list(object({ from: number, to: number })) },
  /** The lab kills a node. Its acts are recorded before they are carried out. */
  kill: { node: text, pid: number },
  /** A node is frozen. `expected` is false when somebody else did that. A node of a joined cluster has no `pid`. */
  pause: { node: text, pid: optional(number), expected: optional(boolean) },
  /** A paused node goes on. The fields are those of "pause". */
  resume: { node: text, pid: optional(number), expected: optional(boolean) },
  /** The lab ends a node gracefully. */
  stop: { node: text, pid: number },
  /**
   * The lab starts a node again. `endedProcess`: the same command has killed it first. `storage` has its settings of
   * storage from now on, if they change.
   */
  restart: {
    node: text,
    clock: oneOf("keep", "lose"),
    endedProcess: optional(boolean),
    storage: optional(jsonObject),
  },
  /**
   * The lab acts on these `nodes` of a zone at once. The usual event of each node follows. A restart first kills those
   * that are `running`.
   */
  "zone-fault": {
    act: oneOf("kill", "pause", "resume", "restart"),
    zone: text,
    nodes: texts,
    running: optional(texts),
  },
  /** The lab ends all faults at once. The usual events follow, for the network and for these `nodes`. */
  "end-faults": { nodes: texts },
  /** From now on, each message between nodes of different zones takes `ms` longer. */
  "zone-latency": { ms: number },
  /** Settings that apply from the next start of the node on. Without `node`, they apply to all nodes. */
  settings: {
    node: optional(text),
    n: optional(number),
    r: optional(number),
    w: optional(number),
    virtualNodes: optional(number),
    zoneAware: optional(boolean),
  },
  /** The data directory of a node that was not running was deleted. */
  wipe: { node: text },
  /** A fault of a running node's disk. The fields are those of a scenario's act "disk". */
  disk: {
    node: text,
    ...diskFault,
    /** In a scenario: `slow` and `full` end with the process. In the lab, they always do. */
    untilDown: optional(boolean),
    heal: mark,
    /** For a heal: the single fault that it ended; absent when it ended all. */
    only: optional(object(diskFault)),
  },
  /** Bytes of a node's files were changed. `kind` and the other fields describe the damage. */
  damage: {
    node: text,
    kind: text,
    file: text,
    offset: optional(number),
    bit: optional(number),
    bytes: optional(number),
    other: optional(number),
  },
  /** A copy of the data directory was taken. */
  "disk-copy": { node: text, label: text },
  /** The data directory of a stopped node was replaced by the copy. */
  "old-disk": { node: text, of: text },
  /** A node's process has ended. `expected` is false when the lab did not ask for it, as in a crash. `startFailure` says why a start has failed. */
  exited: {
    node: text,
    code: nullable(number),
    signal: nullable(text),
    expected: boolean,
    startFailure: optional(text),
  },
  /** The settings of one ordered link changed. Missing settings mean no fault. `flapping`: it is a turn of a "flap". */
  link: { from: text, to: text, settings: jsonObject, flapping: mark },
  /** The lab has reset the connections of real servers on a link. A missing end means every node. */
  reset: { from: optional(text), to: optional(text), connections: number },
  /** Real servers lose responses from now on: `times` of them, or until "end-answer-loss" has this `id`. */
  "lose-answers": {
    id: number,
    from: optional(text),
    to: optional(text),
    callers: optional(text),
    after: optional(text),
    writes: optional(texts),
    share: optional(number),
    times: optional(number),
    as: optional(text),
  },
  /** The faults "lose-answers" with these ids have ended. */
  "end-answer-loss": { ids: list(number) },
  /** The network is split. `groups` lists the sides, and `cut` each blocked pair "a>b". Its heal repeats `id`. With `zone`, the first side is that zone. */
  partition: { id: number, kind: text, groups: list(texts), cut: texts, zone: optional(text) },
  /** Blocked links work again. */
  heal: {
    id: nullable(number),
    /** Present when message rules ended too. */
    rules: mark,
    /** Only in some recordings of real servers: the traffic that the partition had held back. */
    held: optional(object({ bytes: number, connections: number })),
  },
  /** Proof that faults work, recorded at most once a second: totals since each fault began, by ordered pair "a>b". */
  effect: { blocked: record(number), lost: record(number), delayed: record(number) },
  /**
   * A message rule is in force from now on, until "end-rule" with its name, or a "heal" of everything.
   */
  rule: {
    do: text,
    message: optional(text),
    from: optional(text),
    to: optional(text),
    key: optional(text),
    nth: optional(number),
    times: optional(number),
    by: optional(number),
    name: optional(text),
  },
  /** The message rule of this name has ended. */
  "end-rule": { name: text },
  /** The node's wall clock is wrong by `offset` ms from now on, and by `drift` millionths more. */
  clock: { node: text, offset: number, drift: number },
  /** The background load was started, stopped or changed. With `to`, paused and dead nodes get requests too. `clientSettings` are those of a configured client. `planned`: a scenario repeats it, and its requests may lack the mark `load`. `diskFree`: the lab stopped it, because only so many bytes were free on its disk. */
  load: {
    running: boolean,
    opsPerSecond: number,
    to: optional(oneOf("all")),
    clientSettings: optional(jsonObject),
    planned: mark,
    diskFree: optional(number),
  },
  /** From now on each node admits `rate` client requests a second, and at most `queue` wait. Without them, there is no limit. */
  capacity: { rate: optional(number), queue: optional(number) },
  /**
   * A load to all nodes or with a configured client skipped `count` requests, because too many were in flight or the
   * lab was late. Recorded at most once a second, and when the load ends.
   */
  "load-skipped": { count: number },
  /**
   * Messages travel slowly from now on ("slow"), or as fast as they can ("real"). A session begins at real speed.
   * `restored`: nobody switched. The lab has carried the pace over from an earlier session.
   */
  pace: { pace: text, restored: optional(boolean) },
  /** The nodes' timers stand still from now on, and messages wait. Without `on`, they go by themselves again. */
  "hand-mode": { on: boolean },
  /**
   * A waiting message was chosen. `message` is its type, and `messageId` the field `message` of its "send". It was the
   * `nth` oldest of that type and key on its link. `restored`: nobody chose it. In the session that is being repeated,
   * it had gone by itself.
   */
  "hand-choice": {
    choice: oneOf("deliver", "drop", "duplicate"),
    messageId: text,
    message: text,
    words: text,
    from: text,
    to: text,
    nth: number,
    key: optional(text),
    request: optional(text),
    restored: mark,
  },
  /** A message waits to be chosen from now on. The fields are those of `byHand.waiting` in the lab's state. A second event with its `id` changes its `label`. */
  waiting: {
    id: number,
    label: text,
    messageId: text,
    message: text,
    words: text,
    from: text,
    to: text,
    key: optional(text),
    request: optional(text),
    values: optional(texts),
  },
  /** The message with this `id` no longer waits: it was delivered or lost. */
  "waiting-ended": { id: number },
  /** The lab ends a cluster whose messages wait. What its nodes do from now on is not a part of the demonstration. */
  closing: {},
  /** A step of a demonstration is repeated, with the nodes' wall clocks set back by `ms`. After the last step, `ms` is 0. */
  "wall-lag": { ms: number },
  /** The lab delivers messages until none waits. */
  "hand-all": {},
  /** The nodes' time begins to pass, for at most `ms`. */
  "hand-pass": { ms: number },
  /** The nodes' time stands again, after `ms`. `until` is "message", "request", "limit" or "cancel". */
  "hand-passed": { ms: number, until: oneOf("message", "request", "limit", "cancel") },
  /** A step of a scenario begins. `namedRequests` has the node and the key, function or kind of each request that `words` names. `show` is what its file wants the window to show. */
  step: { number, of: number, words: text, namedRequests: optional(texts), show: optional(json) },
  /** The node was told to compare its keys with those of another. */
  compare: { node: text, with: text },
  /** The lab has sent a request by hand. It is recorded only if the node is paused, or the cluster is joined. */
  "request-sent": sentRequest,
  /**
   * No response came for a request that was sent `ms` before. Without `ms`, one that has a "request-sent" was refused.
   */
  "request-failed": { ...sentRequest, ms: optional(number), error: text, definite: optional(boolean) },
  /** A request that was sent `ms` before has ended for its client, with `error` if it failed. It is recorded where the node's events may lack the request, or a part of its time. */
  "request-ended": {
    ...sentRequest,
    key: optional(text),
    /** "transaction", a module's function, or the operation of a program or a real server. */
    type: optional(text),
    /** The id that the request gets if it still reaches its program. */
    request: optional(text),
    ms: number,
    error: optional(text),
    /** It certainly had no effect. */
    definite: optional(boolean),
  },
  /**
   * A request of a configured client has ended, `ms` after it began. Each of its `attempts` went to a `node` `afterMs`
   * after that beginning, and took `ms`. A failed one has an `error`. It is `abandoned` if the client's timeout ended it,
   * and `unknown` if it is a write that may still take effect. The request has succeeded if its last attempt has.
   * `stoppedBy`: the client gave up because its retry budget was exhausted, or because of its deadline.
   */
  "client-request": {
    id: text,
    op: text,
    key: text,
    value: optional(text),
    consistency: optional(text),
    ms: number,
    stoppedBy: optional(oneOf("budget", "deadline")),
    attempts: list(
      object({
        node: text,
        afterMs: number,
        ms: number,
        error: optional(text),
        abandoned: mark,
        unknown: mark,
        /** The lab sent it so much later than its backoff ended. */
        lateMs: optional(number),
      }),
    ),
  },
  /** The successful requests to real nodes since the last such event: when each was sent, and how long its client waited. */
  "client-times": { answers: list(object({ request: text, sentAt: number, ms: number })) },
  /** The lab is about to write these keys itself. `text` says what for. */
  demonstration: { text, keys: texts },
  /** The node was sent a request that its kind defines. */
  call: { node: text, request: jsonObject },
  /**
   * A property under an algorithm's `always` has become false. It is recorded once, a moment later. `text` has one or two
   * sentences. `proof` has the ids of the steps without which it would hold, the latest first. `finding` has the facts
   * of `text`: `isFalse` unless the property has thrown, `isFalseAtEnd`, `blamesNoStep`, and the `reason`. At the end
   * of a run's recording, `result` is the index of its result in the verdict.
   */
  "property-broken": {
    name: text,
    text,
    proof: list(number),
    finding,
    result: optional(number),
    explanation: optional(json),
  },
  /** At the end of a run's recording: this property of its algorithm was judged, and has held. */
  "property-held": { name: text },
  /** At the end of a run's recording: the run has failed, and this is the proof (../trace/proof.ts). */
  "workload-failed": {
    headline: text,
    text,
    sentences: optional(list(object({ text, events: list(number) }))),
    claims: optional(object({ tested: number, failed: texts })),
    value: nullable(text),
    steps: list(
      object({
        event: number,
        role: oneOf(...proofRoles),
        label: text,
        note: optional(text),
        holds: optional(text),
      }),
    ),
    nodes: texts,
    /** The index of its result in the run's verdict, and the checker that refuted the history. */
    result: optional(number),
    checker: optional(text),
    /** See ../explain/stored.ts. */
    explanation: optional(json),
  },
  /** The lab has checked its live session. `result` is the same that `check.run` returns. */
  checked: { result: checkResult },
  /** A note of a person or a scenario. */
  note: { text },
};
/** The lab's events about its own requests and the messages that it keeps. They do not act on the cluster. */
export const labNotes = [
  "request-sent",
  "request-failed",
  "request-ended",
  "client-request",
  "client-times",
  "ran-late",
  "demonstration",
  "end-faults",
  "checked",
  "load-skipped",
  "waiting",
  "waiting-ended",
  "closing",
  "wall-lag",
] as const;
export type LabEventDetails = WrittenDetails<typeof labEvents>;

/** Only in the session of a sketch (../pictures/sketch/events.ts). Each item has its `line`, also on the lanes of nodes. */
export const sketchedEvents = {
  /** The first event, on the lab's lane: the ids of the lanes, and the names that were written for them. `brokenNames`: the same with their line breaks, if one has any. */
  sketch: { nodes: texts, names: texts, brokenNames: texts },
  /** On the lab's lane: a node of the sketch crashes. */
  crash: { node: text, line: number },
  /** `eventName`: the name of the send itself, if one was written. A receive has this field too. `textLines`: the lines of `text`, if it was written with line breaks, also of a receive or a local event. */
  send: { eventName: text, textLines: texts },
};

/**
 * The local events of an algorithm's node, with their details. The events of a message have its body as their detail.
 *
 * One step has these events in this order: its cause ("start", "action", "timer", "traitor" or a receive), any
 * "print", any "decided", any "output", "label" if that has changed, "state" if anything has changed, and the sends. A
 * step that fails has only its cause, any "print", and "error".
 */
export const algorithmEvents = {
  /** One of the file's actions begins. */
  action: { action: text, value: optional(json) },
  /** A timer has fired. */
  timer: { timer: text },
  /** The node is a traitor from now on. */
  traitor: {},
  /** One call of `console.log` in the handler. */
  print: { text, line: number },
  /** One call of `explain` in the handler: what the node does, and why. */
  decided: { action: text, reason: text },
  /** The node has output a value, such as its decision. */
  output: { value: json, text },
  /** The node's label has changed. */
  label: { text },
  /** The whole state. `handler` is the part of the file that has run, such as "on.ASK". */
  state: { state: record(json), disk: record(json), handler: text, traitor: mark },
  /** The node crashes between two sends, as it was told to. `unsent` has the receivers that get nothing. */
  crash: { unsent: texts },
  /** A mistake in the file has crashed the node. `text` is one sentence with the file and the line, and `mistake` has its parts. */
  error: { text, handler: text, mistake: optional(whole({ line: nullable(number), text })) },
};
export type AlgorithmEvents = WrittenDetails<typeof algorithmEvents>;

/** A body as the JSON text that was sent. */
const tracedBody = {
  body: text,
  /** The length of the whole text, when `body` is only its beginning. */
  length: optional(number),
};
export type TracedBody = Written<typeof tracedBody>;

/**
 * The events of programs, with the fields of their `detail`. The host records them, so they have no clock.
 *
 * Nodes have lanes, and so has each service that is used. Clients have none: they are the events "request" and "reply".
 * The name of a message is its `type` in capitals. Its "send" is on the lane of the process that printed it, whatever
 * its `src` says. Its "receive" means that it was written to stdin, not that the program has read it.
 */
export const programEvents = {
  /** A program has printed a message. Its "receive" or "lost" has no body. `src`: it names another sender. */
  send: { ...tracedBody, src: optional(text) },
  /** The process was started. Each life of a node begins with it. */
  start: {},
  /** A client's message was delivered. The op is "get" for one that only reads, "internal" for set-up, otherwise "put". The client sent it `queuedMs` before. */
  request: { ...tracedBody, client: text, type: text, queuedMs: optional(number) },
  /**
   * The process printed the reply, which may be for a request that another node has got. When the client timed out,
   * this is on the lane of the request, with the error "timeout" and without a body.
   */
  reply: { body: optional(text), length: optional(number), client: text, ok: boolean, error: optional(text) },
  /** Lines of stderr. `more` counts lines that were not recorded. */
  log: { text, more: optional(number) },
  /** The program broke the protocol. `text` says how, and what to do. `isFatal`: this fails the run. */
  misbehaved: { kind: text, text, isFatal: mark },
  /**
   * From here on, the recording lacks something on all lanes, until an event with the same `what` and `isOver`. Without
   * "messages" it still has requests, replies and the messages that were lost at once; without "lost" it lacks the last.
   */
  limited: { what: oneOf("messages", "lost", "bodies", "log"), text, isOver: mark },
};
export type ProgramEventDetails = WrittenDetails<typeof programEvents>;

const statementParts = optional(list(object({ number, text, unpaired: mark })));

/**
 * `messages`: how many it has, when more than one. `held`: a cut or a pause kept it waiting from the start.
 * `chunks`: under load, it stands for this many transfers, of which it was the last.
 * `statements` and `answers`: those of a database that end in it. An answer has the `connection` and the number of its
 * statement. The answer to an `unpaired` statement is not decoded, because too many were waiting.
 * `write`: one of its statements is known to ask for a change.
 * `undecoded`: the number of its connection, if the decoder has given up on that here.
 */
const transfer = {
  port: text,
  bytes: number,
  chunks: optional(number),
  text: optional(text),
  messages: optional(number),
  heartbeat: mark,
  held: mark,
  write: mark,
  connection: optional(number),
  statements: statementParts,
  answers: statementParts,
  undecoded: optional(number),
};

/**
 * The events of real servers, with the fields of their `detail`. The lab sees them from outside, so they have no clock.
 *
 * A "send" means that the lab has read bytes from a node, and a "receive" that it has delivered them. Their name is that
 * of the first message in them that is neither a heartbeat nor a preamble, or "DATA" without a decoder. Bytes that a cut
 * holds have their "receive" after the heal. They are "lost" only when their connection ends first, as a datagram, or as a
 * lost answer.
 */
export const systemEvents = {
  /** The lab has read bytes that a node sends to another. */
  send: transfer,
  /** On the receiver's lane: the lab has read bytes whose sender it could not find. `first` is the name of a send. */
  "unknown-sender": { ...transfer, first: text },
  /**
   * On the lane of the node that has responded to `request`: the lab has dropped the response. `loss` is the id of the
   * lab's "lose-answers". `caller` is the node that had dialled, or with `ofClient` the client's location. `effect`:
   * whether the request has changed something for good. `actualEffect`: only for a "write" whose reply proves that it
   * changed nothing, such as a DEL of 0 keys. It is "unknown" if a possible write came with it. `writes`: its writes,
   * as "lose-answers" names them. `isLater`: it was lost only because an earlier response on its connection was.
   */
  "answer-lost": {
    loss: number,
    port: text,
    request: text,
    /** The lab could not read the request, so `request` is only a placeholder. */
    isUnnamed: mark,
    effect: optional(oneOf("write", "none", "refused", "unknown")),
    actualEffect: optional(oneOf("none", "unknown")),
    writes: optional(list(text)),
    isLater: mark,
    as: text,
    caller: optional(text),
    ofClient: mark,
  },
  /** Each life of a node begins with it. */
  start: {},
  /** A sample of what the node believes. Recorded when it differs from the last one. Null: it does not respond. */
  role: { role: nullable(text) },
  /**
   * A client begins an operation, on the lane of its location. The op is "get" for "get" and "read", "delete" for
   * "delete", otherwise "put".
   */
  request: { client: text, f: text, value: optional(json), size: optional(number) },
  /**
   * An operation has ended. `servedBy`: the node that the client has dialled, when that is not its location. `size`: of
   * a value that was shortened.
   */
  reply: {
    client: text,
    ok: boolean,
    value: optional(json),
    size: optional(number),
    error: optional(text),
    definite: optional(boolean),
    servedBy: optional(text),
  },
  /** A line of a process's output. It arrives late, so it is never a cause. `note`: the part that `log.show` chose. */
  log: { process: text, text, note: optional(text), more: optional(number) },
  /**
   * `text` is a sentence that says what to do. Kinds include "bypass", "unknown-sender", "ended", "restarted" and
   * "driver-hangs". `crashed`: the process that has ended, if that is a finding about the system under test. `text`
   * then begins with `headline`, which leaves out the process's output.
   */
  misbehaved: { kind: text, text, isFatal: mark, crashed: optional(text), headline: optional(text) },
  /**
   * From here on, the recording lacks something, until an event with the same `what` and `isOver`. "excerpt": the page
   * of a long run leaves out messages, operations and log lines.
   */
  limited: { what: oneOf("messages", "log", "excerpt"), text, isOver: mark },
};
export type SystemEventDetails = WrittenDetails<typeof systemEvents>;
