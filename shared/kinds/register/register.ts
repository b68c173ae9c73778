/**
 * The ABD register: one linearizable register for each key, replicated on all nodes, without a leader.
 *
 * Every request takes two rounds, and each round waits for a majority. Any two majorities share a node.
 * 1. Read: find the version with the highest timestamp.
 * 2. Write: a put or delete writes its value under a higher timestamp. A get writes back the version that it found.
 *
 * Without the write-back, a get can return a value that only a minority has, and a later get can miss it. A node saves
 * a version before it acknowledges it, so crashes lose nothing. A lost disk can lose acknowledged writes.
 *
 * Source: Attiya, Bar-Noy and Dolev 1995, "Sharing Memory Robustly in Message-Passing Systems"; with several writers
 * as in Lynch and Shvartsman 1997, "Robust Emulation of Shared Memory Using Dynamic Quorum-Acknowledged Broadcasts".
 */
import { z } from "zod";
import { asRequestId, type Key, type NodeId, type RequestId } from "../../ids.ts";
import type { Detail } from "../../events/event.ts";
import { tracedValue } from "../../events/traced-value.ts";
import { defineNode, type Node } from "../../node/define-node.ts";
import type { About, KeyRequest, KeyResult, Outcome } from "../../node/types.ts";
import { type Decided, holdersOfDecided } from "./trace/names.ts";

const settings = z.strictObject({
  writeBack: z
    .boolean()
    .default(true)
    .describe("A get writes back the value that it returns. Without that, the register is not linearizable."),
  requestTimeout: z
    .int()
    .min(1)
    .max(60_000)
    .default(5_000)
    .describe("Milliseconds that a request waits for majorities."),
});

/** Asks one node for its own version of a key. */
const stateRequest = z.strictObject({ kind: z.literal("state"), key: z.string().min(1) });

/** A value with its timestamp: the counter, and the writer to break ties. The value of an absent key is null. */
export type Version = { readonly counter: number; readonly writer: string; readonly value: string | null };

/** Every message names the client's request that it serves. */
export type Message = { readonly about: Required<About> } & (
  | { readonly kind: "READ" | "WRITE_ACK" }
  | { readonly kind: "READ_REPLY" | "WRITE"; readonly version: Version }
);

/** A request that this node coordinates. */
interface Operation {
  readonly about: Required<About>;
  /** What a put or delete writes. */
  readonly value: string | null;
  round: "read" | "write";
  /** The nodes that have answered in this round. A set, because messages can arrive twice. */
  answered: Set<NodeId>;
  /** The newest version that each node has reported in the first round, for the trace. */
  readonly reported: Map<NodeId, Version>;
  /** The newest version that was read, and then the version that is written. */
  version: Version;
}

interface Types {
  readonly settings: z.infer<typeof settings>;
  readonly message: Message;
  readonly request: KeyRequest | z.infer<typeof stateRequest>;
  readonly memory: Map<RequestId, Operation>;
  readonly row: Version;
}

/** Begins the name of the timer that repeats a round. The time-out of a request has only its id as its name. */
const resend = "resend ";

/** On slow links, a request gets time for its two rounds, and for repeating one. */
const timeoutOf = ({ settings, roundTrip }: Node<Types>): number =>
  Math.max(settings.requestTimeout, 3 * roundTrip);

export const register = defineNode<Types>({
  name: "register",
  about: "The ABD register: linearizable puts and gets through majorities, without a leader.",
  features: ["keys", "storage"],
  settings,
  requests: stateRequest,
  memory: () => new Map(),
  describe: ({ about }) => about,
  detail: (message) => ("version" in message ? detailOf(message.version) : undefined),
  versionOf: (row) => nameOf(row),

  onRequest(node, id, request) {
    const version = ownVersion(node, request.key as Key);
    if (request.kind === "state") return node.reply(id, { ok: true, result: version });
    const about = { op: request.op, key: request.key, request: id };
    const operation: Operation = {
      about,
      value: request.value ?? null,
      round: "read",
      answered: new Set(),
      reported: new Map([[node.id, version]]),
      version,
    };
    node.memory.set(id, operation);
    node.setTimer(id, timeoutOf(node));
    sendRound(node, operation);
    countAnswer(node, operation, node.id);
  },

  onMessage(node, from, message) {
    const { about } = message;
    const operation = node.memory.get(about.request);
    switch (message.kind) {
      case "READ":
        return node.send(from, { kind: "READ_REPLY", about, version: ownVersion(node, about.key) });
      case "WRITE":
        if (!adopt(node, about, message.version))
          note(node, "value-ignored", () => ({
            had: traced(ownVersion(node, about.key)),
            got: traced(message.version),
          }));
        return node.send(from, { kind: "WRITE_ACK", about });
      case "READ_REPLY":
        if (operation?.round !== "read") return;
        if (isNewer(message.version, operation.version)) operation.version = message.version;
        report(operation, from, message.version);
        return countAnswer(node, operation, from);
      case "WRITE_ACK":
        if (operation?.round === "write") countAnswer(node, operation, from);
    }
  },

  onTimer(node, name) {
    const operation = node.memory.get(asRequestId(name.replace(resend, "")))!;
    const { about, round, answered } = operation;
    if (name.startsWith(resend)) {
      sendRound(node, operation);
      return note(node, "round-repeated", () => ({
        silent: node.peers.filter((peer) => !answered.has(peer)),
        round,
      }));
    }
    const message = `Only ${answered.size} of ${node.peers.length + 1} nodes answered in time, which is not a majority.`;
    // A write that has reached its second round is on some nodes, and a later get may find it.
    const definite = round === "read" || about.op === "get";
    const shortfall = { kind: "replicas" } as const;
    finish(node, about.request, { ok: false, error: { code: "timed_out", message, definite, shortfall } });
    note(node, "majority-missed", () => ({ answered: [...answered], round }));
  },
});

/** Asks the nodes that have not answered in this round. It is repeated, because messages can be lost. */
function sendRound(node: Node<Types>, { about, round, answered, version }: Operation): void {
  const message: Message = round === "read" ? { kind: "READ", about } : { kind: "WRITE", about, version };
  for (const peer of node.peers) if (!answered.has(peer)) node.send(peer, message);
  node.setTimer(resend + about.request, Math.ceil(timeoutOf(node) / 3));
}

/** Ends the round when a majority has answered. */
function countAnswer(node: Node<Types>, operation: Operation, from: NodeId): void {
  const { about, round, answered, version } = operation;
  answered.add(from);
  if (2 * answered.size <= node.peers.length + 1) return;
  if (round === "read" && (about.op !== "get" || node.settings.writeBack)) return beginWrite(node, operation);
  finish(node, about.request, {
    ok: true,
    result: { values: version.value === null ? [] : [version.value] },
  });
  if (round === "read") return note(node, "read-returned", () => readValues(operation));
  note(node, "majority-reached", () => ({
    answered: [...answered],

    version: traced(version),
  }));
}

function finish(node: Node<Types>, request: RequestId, outcome: Outcome<KeyResult>): void {
  const { answered } = node.memory.get(request)!;
  node.memory.delete(request);
  node.clearTimer(request);
  node.clearTimer(resend + request);
  node.reply(request, outcome, [...answered]);
}

function beginWrite(node: Node<Types>, operation: Operation): void {
  const { about, value } = operation;
  if (about.op !== "get") {
    // This node saves each of its own writes first. So it never uses a timestamp twice, even after a crash.
    const counter = Math.max(operation.version.counter, ownVersion(node, about.key).counter) + 1;
    operation.version = { counter, writer: node.id, value };
    report(operation, node.id, ownVersion(node, about.key));
    note(node, "tag-chosen", () => ({ answers: answersOf(operation), chosen: traced(operation.version) }));
  } else note(node, "written-back", () => readValues(operation));
  operation.round = "write";
  operation.answered = new Set();
  adopt(node, about, operation.version);
  sendRound(node, operation);
  countAnswer(node, operation, node.id);
}

/** Saves the version, unless this node has the same or a newer one. Returns whether it did. */
function adopt(node: Node<Types>, about: Required<About>, version: Version): boolean {
  const own = ownVersion(node, about.key);
  if (!isNewer(version, own)) return false;
  node.save(about.key, version);
  node.trace("stored", { ...about, op: version.value === null ? "delete" : "put" }, detailOf(version));
  note(node, "value-kept", () => ({ had: traced(own), got: traced(version) }));
  return true;
}

function report({ reported }: Operation, from: NodeId, version: Version): void {
  const earlier = reported.get(from);
  if (earlier === undefined || isNewer(version, earlier)) reported.set(from, version);
}

/** Records a decision, after the event that shows it. */
function note<Kind extends Decided["kind"]>(
  node: Node<Types>,
  kind: Kind,
  values: () => Omit<Extract<Decided, { kind: Kind }>, "kind">,
): void {
  node.addDetail(holdersOfDecided[kind], () => ({ decided: { kind, ...values() } }));
}

const traced = (version: Version): Version =>
  version.value === null ? version : { ...version, value: tracedValue(version.value) };

const answersOf = ({ reported }: Operation) =>
  Array.from(reported, ([node, version]) => ({ node, ...traced(version) }));

const readValues = (operation: Operation) => ({
  answers: answersOf(operation),
  highest: traced(operation.version),
});

const ownVersion = (node: Node<Types>, key: Key): Version =>
  node.disk.get(key) ?? { counter: 0, writer: "", value: null };

const isNewer = (a: Version, b: Version): boolean =>
  a.counter === b.counter ? a.writer > b.writer : a.counter > b.counter;

export const nameOf = ({ counter, writer }: Version): string => `${counter}:${writer}`;

const detailOf = (version: Version): Detail =>
  version.counter === 0
    ? {}
    : { version: nameOf(version), ...(version.value !== null && { value: tracedValue(version.value) }) };
