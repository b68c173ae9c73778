/**
 * `defineNode`: makes a kind of node with fixed members from a few handlers.
 *
 * The handlers get a `Node`, with which they send, reply, save and set timers. Everything else is done here: vector
 * stamps, the events of messages and requests, and the interface to the host (./types). Whatever a handler saves is
 * durable before any message or reply that it makes leaves the node.
 */
import type { z } from "zod";
import { emptyClock, type VectorClock } from "../clock/vector-clock.ts";
import type { NodeId, RequestId, TimeMs } from "../ids.ts";
import type { Detail } from "../events/event.ts";
import { isTracedWhole, tracedValue } from "../events/traced-value.ts";
import type { Feature } from "./features.ts";
import { internal, Outbox, markedDefinite } from "./outbox.ts";
import type { Row } from "./tables/types.ts";
import type {
  About,
  Destination,
  Disk,
  KeyRequest,
  KeyResult,
  NodeContext,
  NodeCore,
  NodeInput,
  NodeKind,
  NodeOutput,
  Outcome,
  Tagged,
} from "./types.ts";

/** The types of one algorithm. */
export interface NodeTypes {
  readonly settings: unknown;
  readonly message: Tagged;
  readonly request: Tagged;
  /** What a node has in memory. A crash loses it. */
  readonly memory: unknown;
  /** One row on a node's disk. */
  readonly row: Row;
}

/** The command with which the lab begins and ends slow motion. */
export interface SlowLinks {
  readonly kind: "retime";
  readonly roundTrip: TimeMs;
}

export interface Node<Types extends NodeTypes> {
  readonly id: NodeId;
  /** All other members. */
  readonly peers: readonly NodeId[];
  readonly settings: Types["settings"];
  readonly memory: Types["memory"];
  /** How long a message and its answer travel at most in slow motion; 0 at real speed. Time-outs must allow for it. */
  readonly roundTrip: TimeMs;
  /** The rows that were saved in this life and in earlier ones. */
  readonly disk: ReadonlyMap<string, Types["row"]>;
  save(key: string, row: Types["row"]): void;
  /** The message may be lost, delayed, duplicated or overtaken. */
  send(to: NodeId, message: Types["message"]): void;
  /** `answered`: the nodes of its quorum, for the recording. */
  reply(request: RequestId, outcome: Outcome, answered?: readonly NodeId[]): void;
  /** Calls `onTimer` once, after this time. It replaces a timer of the same name. */
  setTimer(name: string, afterMs: TimeMs): void;
  clearTimer(name: string): void;
  /** Adds a local event to the trace. */
  trace(name: string, about: About, detail: Detail): void;
  /** Adds fields to the latest event of this step that has one of these names. `more` is called only if there is one. */
  addDetail(names: readonly string[], more: () => Detail): void;
}

export interface NodeDefinition<Types extends NodeTypes> {
  readonly name: string;
  readonly about: string;
  readonly features: readonly Feature[];
  readonly settings: z.ZodType<Types["settings"]>;
  readonly requests: z.ZodType<Types["request"]>;
  /** The memory with which each life begins. */
  memory(): Types["memory"];
  onRequest(node: Node<Types>, id: RequestId, request: Types["request"]): void;
  onMessage(node: Node<Types>, from: NodeId, message: Types["message"]): void;
  onTimer(node: Node<Types>, name: string): void;
  /** The subject of a message on the timeline. */
  describe(message: Types["message"]): About;
  /** The detail of a message's "send" and "receive" events. */
  detail(message: Types["message"]): Detail | undefined;
  /** With the feature "keys": the version of a row, as its "stored" event names it. */
  readonly versionOf?: (row: Types["row"]) => string;
}

/** The table of the saved rows, in the module that is named as the kind. */
export const rowsTable = "rows";

export function defineNode<Types extends NodeTypes>(
  definition: NodeDefinition<Types>,
): NodeKind<Types["settings"], Types["message"], Types["request"]> {
  const { name, about, features, settings, requests } = definition;
  return {
    name,
    about,
    features,
    settings,
    requests,
    create: (context, disk, now) => new DefinedNode(definition, context, disk, now),
    describe: (message) => definition.describe(message),
    agreement: () => ({ "--kind": name }),
  };
}

class DefinedNode<Types extends NodeTypes>
  implements Node<Types>, NodeCore<Types["message"], Types["request"]>
{
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  readonly settings: Types["settings"];
  readonly memory: Types["memory"];
  readonly disk = new Map<string, Types["row"]>();
  readonly failure = null;
  phase: NodeCore["phase"] = "starting";
  roundTrip: TimeMs = 0;
  readonly #definition: NodeDefinition<Types>;
  readonly #out: Outbox<Types["message"]>;
  readonly #destinations = new Map<NodeId, Destination>();
  readonly #timers = new Map<string, TimeMs>();
  /** The puts, gets and deletes that wait for their reply. */
  readonly #keyRequests = new Map<RequestId, About>();
  readonly #startDetail: Detail;

  constructor(
    definition: NodeDefinition<Types>,
    context: NodeContext<Types["settings"]>,
    { tables, clock }: Disk,
    now: TimeMs,
  ) {
    const { node, address, clockStore = "memory" } = context;
    this.#definition = definition;
    this.#out = new Outbox(context, clock ?? emptyClock, now, (message) => definition.detail(message));
    for (const peer of context.peers)
      if (peer.node !== null && peer.node !== node) this.#destinations.set(peer.node, peer);
    for (const { key, row } of tables.rows(definition.name, rowsTable)) this.disk.set(key, row!);
    this.id = node;
    this.peers = [...this.#destinations.keys()];
    this.settings = context.settings;
    this.memory = definition.memory();
    const keys = this.disk.size;
    this.#startDetail = {
      address,
      clock: clock !== null ? "restored" : keys === 0 ? "new" : "lost",
      keys,
      clockStore,
    };
  }

  get clock(): VectorClock {
    return this.#out.stamps.all;
  }

  get deadline(): TimeMs | null {
    if (this.phase === "starting") return this.#out.now;
    if (this.phase === "ended" || this.#timers.size === 0) return null;
    return this.#timers.values().reduce((earliest, at) => Math.min(earliest, at));
  }

  step(input: NodeInput<Types["message"], Types["request"]>, now: TimeMs): NodeOutput<Types["message"]> {
    this.#out.begin(now);
    if (this.phase === "starting") {
      this.phase = "ready";
      this.trace("start", internal, this.#startDetail);
    }
    if (this.phase === "ready") this.#handle(input, now);
    return this.#out.take();
  }

  view(): { readonly rows: Readonly<Record<string, Types["row"]>> } {
    return { rows: Object.fromEntries(this.disk) };
  }

  versions(): [key: string, version: string][] | undefined {
    const { versionOf } = this.#definition;
    return versionOf && [...this.disk].map(([key, row]) => [key, versionOf(row)]);
  }

  save(key: string, row: Types["row"]): void {
    this.disk.set(key, row);
    this.#out.save({ module: this.#definition.name, table: rowsTable, key, row });
  }

  send(to: NodeId, message: Types["message"]): void {
    const destination = this.#destinations.get(to);
    if (destination === undefined)
      throw new Error(`${this.id} cannot send to ${to}, which is not one of its peers.`);
    this.#out.send(destination, message, this.#definition.describe(message));
  }

  reply(request: RequestId, outcome: Outcome, answered?: readonly NodeId[]): void {
    const about = this.#keyRequests.get(request);
    this.#keyRequests.delete(request);
    if (about !== undefined)
      this.#out.local("reply", about, () => ({
        ...markedDefinite(replyDetail(about, outcome), about, outcome),
        ...(answered && { answered }),
      }));
    this.#out.answer(request, outcome);
  }

  setTimer(name: string, afterMs: TimeMs): void {
    this.#timers.set(name, this.#out.now + afterMs);
  }

  clearTimer(name: string): void {
    this.#timers.delete(name);
  }

  trace(name: string, about: About, detail: Detail): void {
    this.#out.local(name, about, detail);
  }

  addDetail(names: readonly string[], more: () => Detail): void {
    this.#out.addDetail(names, more);
  }

  #handle(input: NodeInput<Types["message"], Types["request"]>, now: TimeMs): void {
    const definition = this.#definition;
    switch (input.kind) {
      case "tick":
        return this.#fireTimers(now);
      case "message": {
        const { from, body } = input.envelope;
        if (!this.#destinations.has(from))
          return this.trace("stranger", internal, { from, reason: "it is not a member" });
        this.#out.received(input.envelope, definition.describe(body), () => definition.detail(body));
        return definition.onMessage(this, from, body);
      }
      case "request":
        if (isKeyRequest(input.request)) this.#traceRequest(input.id, input.request);
        return definition.onRequest(this, input.id, input.request);
      case "command":
        if (input.command.kind === "retime") this.roundTrip = (input.command as SlowLinks).roundTrip;
        return;
      case "stranger":
        return this.trace("stranger", internal, { from: input.from, reason: input.reason });
      case "leave":
        this.phase = "ended";
        return this.trace("stop", internal, {});
      default:
        // The members are fixed, handlers read no wall clock, and they find out about lost messages by timers.
        return;
    }
  }

  /** The earliest first. A timer that a handler sets waits for the next tick, so that a step always ends. */
  #fireTimers(now: TimeMs): void {
    const due = [...this.#timers].filter(([, at]) => at <= now).sort(([, a], [, b]) => a - b);
    for (const [name, at] of due) {
      if (this.#timers.get(name) !== at) continue;
      this.#timers.delete(name);
      this.#definition.onTimer(this, name);
    }
  }

  #traceRequest(request: RequestId, { op, key, value, isLoad, client }: KeyRequest): void {
    const about = { op, key, request };
    this.#keyRequests.set(request, about);
    this.#out.local("request", about, () => ({
      ...(value !== undefined && { [isTracedWhole(value) ? "value" : "digest"]: tracedValue(value) }),
      ...(isLoad && { load: true }),
      ...(client !== undefined && { client }),
    }));
  }
}

const isKeyRequest = (request: Tagged): request is KeyRequest => request.kind === "data";

function replyDetail({ op }: About, outcome: Outcome): Detail {
  if (!outcome.ok) return { ok: false, error: outcome.error.code };
  if (op !== "get") return { ok: true };
  const { values } = outcome.result as KeyResult;
  return { ok: true, [values.every(isTracedWhole) ? "values" : "digests"]: values.map(tracedValue) };
}
