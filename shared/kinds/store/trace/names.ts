/** The events of the store, with the fields of their `detail`. Those of Raft are in ./raft-names.ts. */
import { copyChange, holdings, memberStatus } from "../../../events/names.ts";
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
  type WrittenDetails,
} from "../../../events/schema.ts";

/** The clocks of the application. */
const stamp = { vector: record(number), lamport: number, wall: number };
const broadcast = { text, order: text, origin: text, number };
const deliveryOrder = { needs: optional(record(number)), deliveredBefore: optional(record(number)) };
const quorum = optional(
  object({
    needed: number,
    silent: optional(texts),
    unavailable: optional(texts),
    standIns: optional(texts),
    holdersNeeded: optional(number),
    isRingChanging: mark,
    isBeforeWrite: mark,
  }),
);
const stale = optional(object({ needs: texts, has: texts, dots: texts }));
/** In a lab, on a receive: the keys whose versions the message has not changed, with the dots of both sides. */
const ignored = optional(list(object({ key: text, had: texts, got: texts })));
/** In a lab, the send of a batch of few keys has each of them, followed by the dots of its versions. */
const batch = { carries: optional(list(texts)), ignored };
/** In a lab, on a send: the dots of the versions in the message. */
const versions = optional(texts);

export const storeEvents = {
  /** op put, get, delete: what the store adds to the common fields. `if` is the condition of a strong request. */
  request: {
    coordinator: text,
    replicas: texts,
    consistency: optional(oneOf("strong")),
    /** The idempotency token of a strong write, and in a lab of any write. */
    token: optional(text),
    if: optional(record(json)),
    /** What the client said it had read, as "node:counter"; absent when it left that to the coordinator. */
    context: optional(texts),
    /** For a delete, or a put under a merging strategy, without `context`: whether it reads the replicas for one. */
    readsFirst: optional(boolean),
    /**
     * On a lab's real nodes, what the client named itself: n, r, w, sloppy, consistency, token, if, forward and wait.
     * `session` is true when it continued a causal session.
     */
    options: optional(jsonObject),
    /** In a lab: what the client's causal session had seen of the key, like `context`. */
    sessionContext: optional(texts),
    /**
     * In a lab, once in each step in which a coordinator refuses a stale state: the context that the session `needs`, and
     * the context and the `dots` that the coordinator `has`.
     */
    stale,
    /** In a lab: no client has sent it. It is a part of restoring the cluster snapshot with this id. */
    restore: optional(text),
  },
  /** What the store adds to a reply. `hash` is its causal hash. A strong one names its entry, and the key's version. */
  reply: {
    hash: optional(text),
    /** Nodes whose responses the coordinator had counted by then, itself included. */
    answered: optional(texts),
    /**
     * In a lab, at the coordinator. `needed` is R or W. `silent` replicas have not responded so far, and `unavailable`
     * ones cannot. `standIns` are among `answered`. Blocking read repair waits for `holdersNeeded` replicas.
     * `isBeforeWrite`: the quorum is that of the read before a write.
     */
    quorum,
    /** In a lab, and for each read of a run: the context that the client got, and the dots of the versions in the response. */
    context: optional(texts),
    versions: optional(texts),
    /** In a lab, for a causal request: whether the client's session has seen anything by now. */
    session: optional(boolean),
    stale,
    group: optional(number),
    term: optional(number),
    index: optional(number),
    version: optional(number),
  },
  /** op internal: once a second while a leave progresses. `unsent` of the node's `keys` are not transferred yet. */
  "leave-progress": { unsent: number, keys: number, hints: number, waitingFor: texts },
  /** op membership: this node learned that it was suspected or declared dead, and raised its incarnation. */
  refute: { incarnation: number, was: memberStatus },
  /** op consensus, on a lab's real nodes: an operator told the node to start an election, or to recover the groups. */
  ordered: { action: oneOf("campaign", "recover"), options: object({ group: optional(number) }) },
  /**
   * op put: versions were dropped without a new one, because the replica had already seen and replaced what arrived.
   */
  overtaken: {
    /** The dots of the remaining versions. */
    dots: texts,
    /** In a lab: the dots of the versions before. */
    had: optional(texts),
    ...copyChange,
  },
  /**
   * op put or delete: storing made two or more concurrent versions stand side by side. `dots` as "node:counter". Readers
   * do not get the `hidden` ones, which repeat a retried write.
   */
  conflict: { dots: texts, hidden: optional(texts) },
  /** op put or delete: last write wins, and this version lost to a concurrent one. */
  discarded: { dot: text, by: text, value: optional(text) },
  /** op put or delete: a retry of a write that was carried out before under its token. Nothing was written. */
  repeated: { token: text, dot: text },
  /** op put or delete: this node keeps a write for `target`, an owner that cannot be reached. */
  "hint-kept": { target: text, dots: texts },
  /** op internal: `target` has made the kept writes durable. */
  "hints-delivered": { target: text, keys: texts },
  /** op internal: this node leaves the cluster, and `to` keeps the hints from now on. */
  "hints-passed": { target: text, keys: texts, to: text },
  /** op internal: the hints were dropped, because their lifetime was over, `target` left for good, or they are outdated. */
  "hints-dropped": { target: text, keys: texts, reason: oneOf("expired", "left", "outdated") },
  /** op internal: a comparison with `peer` began, over the key ranges both own. Its messages carry the same number. */
  exchange: { exchange: text, peer: text, ranges: texts, reason: oneOf("interval", "command") },
  /** op internal: a comparison has ended. `bytes` counts both directions; `everything` is the size of all keys. */
  "exchange-ended": {
    exchange: text,
    peer: text,
    outcome: oneOf("equal", "repaired", "given up"),
    hashes: number,
    /** Keys that were transferred. If there are more than a thousand, `more` counts the rest. */
    keys: texts,
    more: optional(number),
    bytes: number,
    everything: number,
  },
  /** op internal: the tree's hashes of these keys did not match the stored data, so the trees are built again. */
  "tree-mismatch": { keys: texts },
  /**
   * op internal: the ring is rebalanced for `about`. `waitingFor` lists nodes that must respond before that goes on.
   */
  move: {
    about: text,
    kind: oneOf("join", "leave", "rebuild"),
    phase: oneOf("waiting", "receiving", "switching", "done", "given up"),
    epoch: number,
    keys: optional(number),
    waitingFor: optional(texts),
    /** Whether `about` owns keys now, as far as this node knows. */
    isOnRing: optional(boolean),
    /** The resync has found no other replica for some of the node's ranges. */
    isPartial: optional(boolean),
    /** The zone of each node that is on the ring, joins it or leaves it, if keys are placed by zones. */
    zones: optional(record(text)),
  },
  /** op internal: tombstones that every member has agreed to forget. */
  reaped: { keys: texts },
  /** op internal: this node has dropped keys that it does not own. All `owners` have confirmed that they store them. */
  "cleaned-up": { keys: texts, owners: texts },
  /**
   * op internal: this node writes the keys that it may have cleaned up under a new actor name, so that it hides no
   * write.
   */
  "new-actor": { name: text },
  /** op internal: entries of nodes that left for good were taken out of clocks and contexts. */
  pruned: {
    nodes: texts,
    /** The keys whose contexts changed. When empty, the entries were removed from this node's stamps. */
    keys: texts,
  },
  /**
   * op internal: this node was away while deletions were forgotten. `became` says what happened to this many old keys:
   * they were set aside, dropped, or taken back. Then it lists those that it has not stored again meanwhile.
   */
  "old-data": { keys: number, became: text, ...holdings },
  /**
   * op internal: the node's data directory does not match its actor name or its ring position. The `reasons` are
   * rebuild, truncate, salvage, restore, old copy, lost clock, unflushed and changed ring. `oldKeys` are held back
   * until it has asked its peers about purges. Further events say whether they are kept or set aside. `isPurgeAssumed`, only in
   * recordings up to 0.10.7: no peer was able to report purges. `mayLackWrites`: some keys had no other replica to
   * resync from. `hasLostAll`: the node had no intact key either. `isResynced`: the resync is over.
   */
  "start-decision": {
    reasons: texts,
    needsNewName: boolean,
    needsRefill: boolean,
    oldKeys: optional(text),
    isPurgeAssumed: optional(boolean),
    mayLackWrites: optional(boolean),
    hasLostAll: optional(boolean),
    isResynced: optional(boolean),
  },
  /** op internal: these nodes were removed or lost their data. Writes that only they had acknowledged are gone. */
  "may-be-lost": { nodes: texts },
  /** op internal: the write of a node that had lost its memory got a new dot, under the node's new actor name. */
  renamed: { dot: text, was: text },
  /** op internal: a client's call of a reducer was carried out or refused here. `changed` is the number of rows. */
  reducer: { module: text, reducer: text, ok: boolean, changed: optional(number), error: optional(text) },
  /**
   * op internal: this node has got keys from `from`. `held` has each of them, followed by the dots that it has now. In a
   * lab, `heldBefore` has the dots that it had before.
   */
  handover: { from: text, keys: texts, held: holdings.held, heldBefore: holdings.held },
  /**
   * The node set its data apart for the snapshot with this epoch. `from` sent the message that it handles next, or is
   * null when the epoch came from the node's Raft log. `keys` is the number of its eventual keys.
   */
  "snapshot-cut": { epoch: number, from: nullable(text), keys: number },
  /** A local event of the lessons' application (../broadcast/types.ts). */
  event: { text, ...stamp },
  /** The application has made an id from the node's clock. */
  minted: { id: text, ...stamp },
  /** The application has begun a broadcast. */
  broadcast: { ...broadcast, ...stamp },
  /**
   * A broadcast is received, but not delivered yet. In a lab, a FIFO or causal one says how many broadcasts of each origin
   * it `needs`, and how many were `deliveredBefore`.
   */
  held: { text, origin: text, number, waitsFor: text, ...deliveryOrder },
  /** A broadcast is delivered to the application. `needs` and `deliveredBefore` are as in "held". */
  delivered: { ...broadcast, ...stamp, sentWall: number, sentVector: record(number), ...deliveryOrder },
};
export type StoreEventDetails = WrittenDetails<typeof storeEvents>;

/**
 * In each message of an exchange. `exchange` connects it to the events "exchange" and "exchange-ended"; an answer has the
 * `step` of its question. Hashes are cut to eight digits, and "" means that there is no key. Long lists are cut off, and
 * `more` counts the rest.
 */
const exchangeStep = { exchange: text, step: number, bytes: number };
/** Each rumour is "node status incarnation", and so is each of the `members` of a join. */
const gossip = { rumours: optional(texts) };

/** The send and the receive of a message have the same detail, apart from what only a lab records. */
export const storeMessages = {
  /**
   * Hashes of the initiator. Level 0: one hash over all shared ranges, named "". Level 1: the root of each range. From
   * level 2 on: nodes of one range's tree, by prefix (one hexadecimal digit less than `level`), below the nodes that
   * differ.
   */
  COMPARE: { ...exchangeStep, level: number, range: text, asked: record(text), more: optional(number) },
  /** The hashes that differ, as the responder has them. An empty list means that all are equal. */
  COMPARED: {
    ...exchangeStep,
    level: number,
    range: text,
    differ: record(text),
    /** Entries of `differ` that are leaves on the responder. */
    leaves: texts,
    more: optional(number),
  },
  /**
   * The digests of the keys under these leaves. `again`: asked once more after a wait, only about keys that differed,
   * because writes may have been in flight.
   */
  COMPARE_KEYS: {
    ...exchangeStep,
    range: text,
    prefixes: texts,
    keys: record(text),
    again: boolean,
    more: optional(number),
  },
  /** For each key that differs: the digest in the request, and the responder's digest. */
  COMPARED_KEYS: { ...exchangeStep, range: text, differ: record(pair(text, text)), more: optional(number) },
  /** Carries the initiator's states of keys that differ. */
  REPAIR: { ...exchangeStep, keys: texts, ...batch },
  /** The response to REPAIR, with the states that have versions which the initiator lacks. */
  REPAIRED: { ...exchangeStep, keys: texts, ...batch },
  /** Refuses a comparison or a cleanup: the two nodes see different rings, or the owner's log is less durable. */
  DECLINE: { ...exchangeStep, reason: oneOf("ring", "durability") },
  /**
   * Offers keys that the sender holds but does not own to an owner. They are sent with REPAIR if the owner lacks a
   * write.
   */
  OFFER: { ...exchangeStep, keys: texts },
  /** The response to OFFER, with the keys that the owner needs. */
  WANTED: { ...exchangeStep, keys: texts },
  /** Probes whether a node is alive. */
  PING: gossip,
  /** The response to a probe. */
  ACK: gossip,
  /** Asks a node to probe a third one. */
  PING_REQ: gossip,
  /** The response to PING_REQ: the third node was silent. */
  NACK: gossip,
  /** Spreads rumours about members. */
  GOSSIP: gossip,
  /** Carries all members that the sender knows, and asks for the receiver's. */
  JOIN: { members: texts },
  /** The response to JOIN. */
  JOIN_REPLY: { members: texts },
  /** Spreads the nodes' phases on the ring. */
  TOPOLOGY: { epoch: number, records: texts },
  /**
   * Sends a write to a replica, or to a fallback node for the owner `hintFor`. In a lab, its send has the dots of its
   * `versions`. If it changes no version, its receive has `ignored`, with the dots that the node `had` and `got`.
   */
  REPLICATE: { hintFor: optional(text), versions, ignored },
  /** The replica has stored the write. */
  REPLICATE_ACK: { hintFor: optional(text) },
  /** Asks a replica for its versions of a key. */
  READ: { insteadOf: optional(text), stale },
  /** The response to READ. */
  READ_REPLY: { insteadOf: optional(text), versions, stale },
  /** Asks whether these tombstones may be forgotten. */
  REAP_ASK: { keys: texts },
  /** The response to REAP_ASK. */
  REAP_ANSWER: { keys: texts },
  /** All members have agreed to forget these tombstones. */
  REAP: { keys: texts },
  /** Asks whether the clock entries of nodes that left may be forgotten. */
  PRUNE_ASK: { keys: texts },
  /** The response to PRUNE_ASK. */
  PRUNE_ANSWER: { keys: texts },
  /** All members have agreed to forget those entries. */
  PRUNE: { keys: texts },
  /** Updates a node that could not agree to forget, because it holds other states of these keys. */
  CATCH_UP: { keys: texts, ...batch },
  /** A direct message of the lessons' application. */
  TELL: { text, ...stamp },
  /** A broadcast of the application. Its receive has the order and the number; its send has the stamp. */
  BROADCAST: {
    text,
    order: optional(text),
    origin: optional(text),
    number: optional(number),
    vector: optional(record(number)),
    lamport: optional(number),
    wall: optional(number),
  },
  /** Gives a broadcast its position in the total order. */
  ORDER: { origin: text, number, position: number },
  /** Passes a client's request to an owner of its key. */
  FORWARD: { stale },
  /** The response to FORWARD. In a lab, its send has fields of a "reply". */
  FORWARD_REPLY: {
    error: optional(text),
    answered: optional(texts),
    values: optional(texts),
    quorum,
    versions,
    stale,
  },
  /** Refuses a request whose sender has missed a change of the ring. */
  STALE: {},
  /** Carries keys to a new owner. */
  HANDOVER: batch,
  /** The response to HANDOVER. */
  HANDOVER_ACK: {},
  /** The sender has sent all its keys for a change of the ring. */
  HANDOVER_DONE: {},
  /** The response to HANDOVER_DONE. */
  HANDOVER_DONE_ACK: {},
  /** Carries writes that a fallback node has kept. */
  HINTS: batch,
  /** The response to HINTS. */
  HINTS_ACK: {},
  /** Asks a node about its part of a cluster snapshot. */
  PART_ASK: {},
  /** The response to PART_ASK. */
  PART_REPLY: {},
};
