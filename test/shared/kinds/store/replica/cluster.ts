/**
 * Several replicas in one process, with virtual time: each message takes 1 ms, disks are objects, links can be cut.
 * It keeps the duties of a host and asserts, at every step, what must hold of every output.
 */
import assert from "node:assert";
import { expect } from "vitest";
import { noRarePaths, type RarePaths } from "../../../../../shared/buggify.ts";
import type { Call, CallOutcome } from "../../../../../shared/kinds/store/tables/runtime.ts";
import { builtInModules } from "../../../../../shared/kinds/store/tables/modules.ts";
import type { Module } from "../../../../../shared/node/tables/module.ts";
import type { Mutation } from "../../../../../shared/node/tables/types.ts";
import type { Act, ActAnswer } from "../../../../../shared/kinds/store/broadcast/types.ts";
import type { VectorClock } from "../../../../../shared/clock/vector-clock.ts";
import { asNodeId, asRequestId, type Key, type NodeId, type RequestId } from "../../../../../shared/ids.ts";
import { membershipPresets } from "../../../../../shared/kinds/store/membership/presets.ts";
import type { Preset } from "../../../../../shared/kinds/store/membership/types.ts";
import { Replica } from "../../../../../shared/kinds/store/replica/replica.ts";
import {
  type Input,
  type MessageBody,
  type Output,
  type Restored,
  type StoreRequest,
  type StoreSettings,
} from "../../../../../shared/kinds/store/replica/types.ts";
import type { ReplicationSettings } from "../../../../../shared/kinds/store/replication/settings.ts";
import type {
  ClientRequest,
  LogDurability,
  OperationLogItem,
  OperationOutcome,
  Quorum,
} from "../../../../../shared/kinds/store/replication/types.ts";
import type { Emitted, Envelope, Outcome, OutgoingMessage } from "../../../../../shared/node/types.ts";
import { DeliveryQueue } from "../delivery-queue.ts";
import { nothingRestored } from "./nothing-restored.ts";

const latency = 1;
const epoch = 1_000_000;

interface Machine {
  readonly address: string;
  disk: Restored;
  /** Null while it is down. */
  replica: Replica | null;
}

export interface Happening {
  readonly at: number;
  readonly node: NodeId;
  readonly event: Emitted | { readonly type: "lost"; readonly name: string; readonly peer: NodeId };
}

export class Cluster {
  readonly happenings: Happening[] = [];
  readonly outcomes = new Map<string, OperationOutcome>();
  readonly called = new Map<string, CallOutcome>();
  readonly machines = new Map<NodeId, Machine>();
  /** For the nodes that start from now on. */
  modules: readonly Module[] = builtInModules;
  durability: LogDurability = "synced";
  virtualNodes = 150;
  zones: Record<string, string | undefined> = {};
  /** Changes each message on its way, for the same purpose. */
  rewrite = (body: MessageBody): MessageBody => body;
  readonly #quorum: Quorum;
  readonly #preset: Preset;
  readonly #rare: RarePaths;
  readonly #settings: Partial<ReplicationSettings>;
  /** Ordered pairs "a>b" on which messages die. */
  readonly #cut = new Set<string>();
  /** "kind node" of messages that die, too. */
  #lost: string | null = null;
  readonly #queue = new DeliveryQueue<{ from: NodeId; message: OutgoingMessage }>(
    epoch,
    ({ from, message }) => this.#deliver(from, message),
    { deadlines: () => this.up.map((node) => this.replica(node).deadline), tick: () => this.#tick() },
  );
  #requests = 0;
  /** The requests that are not a put, get or delete. */
  readonly #calls = new Set<string>();
  readonly #messageIds = new Set<string>();

  constructor(
    quorum: Quorum = { n: 3, r: 2, w: 2 },
    preset: Preset = "lab",
    rare = noRarePaths,
    settings: Partial<ReplicationSettings> = {},
  ) {
    this.#settings = settings;
    this.#quorum = quorum;
    this.#preset = preset;
    this.#rare = rare;
  }

  get now(): number {
    return this.#queue.now;
  }

  get up(): NodeId[] {
    return [...this.machines].filter(([, machine]) => machine.replica).map(([node]) => node);
  }

  replica(node: string): Replica {
    const replica = this.machines.get(asNodeId(node))?.replica;
    if (!replica) throw new Error(`${node} is down`);
    return replica;
  }

  /** Starts a node, for the first time or again with what its disk holds. */
  start(name: string, seeds: readonly string[] = [], clusterAge?: StoreSettings["clusterAge"]): void {
    const node = asNodeId(name);
    const machine = this.machines.get(node) ?? { address: `${name}:1`, disk: nothingRestored, replica: null };
    this.machines.set(node, machine);
    const config = {
      node,
      address: machine.address,
      life: this.now,
      seeds: seeds.map((seed) => `${seed}:1`),
      clusterAge,
      gossip: true,
      virtualNodes: this.virtualNodes,
      zone: this.zones[name],
      membership: membershipPresets[this.#preset],
      replication: { ...this.#quorum, ...this.#settings, requestTimeout: 1_000 },
      seed: this.machines.size,
      rare: this.#rare,
      modules: this.modules,
      durability: this.durability,
    };
    machine.replica = new Replica(config, machine.disk, this.now);
    this.#step(node, { kind: "tick" });
  }

  /** Starts nodes and waits until each sees all of them alive. */
  startAll(count: number): void {
    for (let i = 1; i <= count; i++) this.start(`node-${i}`, i > 1 ? ["node-1"] : []);
    this.settle(count);
  }

  /** Until everybody sees so many alive, and the ring is at rest. */
  settle(alive: number): void {
    const seesAll = (node: NodeId) => {
      const replica = this.replica(node);
      return (
        replica.isSettled && replica.members().filter(({ status }) => status === "alive").length === alive
      );
    };
    this.runUntil(() => this.up.every(seesAll), 10_000);
  }

  kill(name: string): void {
    const machine = this.machines.get(asNodeId(name))!;
    machine.replica = null;
    this.#queue.remove(({ from }) => from === name);
  }

  /** The disk of a node that is down is gone. */
  wipe(name: string): void {
    this.machines.get(asNodeId(name))!.disk = nothingRestored;
  }

  /** What a host leaves of a damaged disk: all that the node knew of itself. */
  damage(name: string): void {
    const machine = this.machines.get(asNodeId(name))!;
    machine.disk = { ...machine.disk, keys: [], hints: [], logIndex: 0, tables: [], rebuild: true };
  }

  loseClock(name: string): void {
    const machine = this.machines.get(asNodeId(name))!;
    machine.disk = { ...machine.disk, clock: null, broadcast: null };
  }

  cut(from: string, to: string): void {
    this.#cut.add(`${from}>${to}`);
  }

  heal(): void {
    this.#cut.clear();
  }

  /** Messages of this kind to this node die; without arguments, none do any more. */
  lose(kind?: string, to?: string): void {
    this.#lost = kind === undefined ? null : `${kind} ${to}`;
  }

  leave(name: string): void {
    this.#step(asNodeId(name), { kind: "leave" });
  }

  input(name: string, input: Input): Output {
    return this.#step(asNodeId(name), input);
  }

  /** Hands a request to a node and returns its id; the outcome is in `outcomes` when it has arrived. */
  request(name: string, request: Omit<ClientRequest, "id">): string {
    const id = `request-${++this.#requests}`;
    this.#step(asNodeId(name), {
      kind: "request",
      id: asRequestId(id),
      request: { kind: "data", ...request },
    });
    return id;
  }

  /** Carries out an act of the application on a node. */
  act(name: string, act: Act): ActAnswer {
    const request = asRequestId(`request-${++this.#requests}`);
    const outcome = this.#answeredAtOnce(name, request, { kind: "act", act });
    return (outcome.ok ? outcome.result : outcome.error) as ActAnswer;
  }

  /** The outcome of a request, after all messages about data have arrived. */
  ask(name: string, request: Omit<ClientRequest, "id">): OperationOutcome {
    const id = this.request(name, request);
    this.runUntil(() => this.outcomes.has(id) && !this.hasDataTravelling, 5_000);
    return this.outcomes.get(id)!;
  }

  /** Tells a node that another will not return. */
  evict(by: string, node: string): void {
    this.#step(asNodeId(by), { kind: "evict", node: asNodeId(node) });
  }

  /** Calls a reducer and gives what became of it. */
  call(node: string, call: Call): CallOutcome {
    this.#requests += 1;
    const request = asRequestId(`call-${this.#requests}`);
    return this.#answeredAtOnce(node, request, { kind: "call", ...call }) as CallOutcome;
  }

  #answeredAtOnce(node: string, id: RequestId, request: StoreRequest): Outcome {
    const { replies } = this.#step(asNodeId(node), { kind: "request", id, request });
    expect(replies.map((each) => each.request)).toEqual([id]);
    return replies[0]!.outcome;
  }

  get hasDataTravelling(): boolean {
    return this.#queue.has(({ message }) => !isMembership(message.envelope));
  }

  run(ms: number): void {
    this.#queue.run(ms);
  }

  runUntil(reached: () => boolean, limit: number): void {
    const end = this.now + limit;
    while (!reached())
      if (!this.#queue.round(end)) throw new Error(`not reached within ${limit} ms of virtual time`);
  }

  /** The versions of a key on every node that is up. */
  values(key: Key): Record<string, (string | null)[]> {
    const versions = (node: NodeId) => this.replica(node).keys.get(key)?.versions ?? [];
    return Object.fromEntries(this.up.map((node) => [node, versions(node).map((version) => version.value)]));
  }

  #tick(): void {
    for (const node of this.up) {
      if ((this.replica(node).deadline ?? Infinity) <= this.now) this.#step(node, { kind: "tick" });
    }
  }

  #deliver(from: NodeId, { to, envelope }: OutgoingMessage): void {
    const [target, machine] = [...this.machines].find(([, each]) => each.address === to.address) ?? [];
    const lost = (peer: NodeId) =>
      this.happenings.push({
        at: this.now,
        node: from,
        event: { type: "lost", name: envelope.body.kind, peer },
      });
    const isCut = this.#cut.has(`${from}>${target}`) || this.#lost === `${envelope.body.kind} ${target}`;
    if (target && isCut) lost(target);
    else if (machine?.replica) {
      // Over the wire nothing keeps its identity.
      this.#step(target!, {
        kind: "message",
        envelope: JSON.parse(
          JSON.stringify({ ...envelope, body: this.rewrite(envelope.body as MessageBody) }),
        ) as Envelope<MessageBody>,
      });
    } else {
      if (target) lost(target);
      this.#step(from, { kind: "unreachable", to, undelivered: [envelope.id] });
    }
  }

  #step(node: NodeId, input: Input): Output {
    const machine = this.machines.get(node)!;
    const { replica } = machine;
    if (!replica)
      return { mutations: [], isClaimed: false, messages: [], replies: [], events: [], operations: [] };
    const before = replica.clock;
    const output = replica.step(input, this.now);
    this.#check(node, before, output);
    machine.disk = stored(machine.disk, output, replica.clock);
    for (const event of output.events) this.happenings.push({ at: this.now, node, event });
    if (input.kind === "request" && input.request.kind !== "data") this.#calls.add(input.id);
    for (const { request, outcome } of output.replies) {
      if (this.#calls.has(request)) this.called.set(request, outcome as CallOutcome);
      else this.outcomes.set(request, outcome as OperationOutcome);
    }
    for (const message of output.messages) {
      this.#queue.add(latency, { from: node, message });
    }
    if (replica.hasLeft) machine.replica = null;
    return output;
  }

  /** What holds of every output: own counters grow by event, dots are the counters of their events, ids are unique. */
  #check(node: NodeId, before: VectorClock, output: Output): void {
    let counter = before[node] ?? 0;
    for (const event of output.events) {
      const own = event.clock![node]!;
      assert(own > counter, `${node}: ${event.name} has the counter ${own} after ${counter}`);
      counter = own;
      const dot = event.name === "stored" ? (event.detail!["dot"] as string) : "";
      if (dot === `${node}:${own}` || !dot.startsWith(`${node}:`)) continue;
      // A write of its own can come back to a node only when it had lost it.
      expect(Number(dot.split(":")[1]), "a dot is the counter of its event").toBeLessThan(own);
    }
    for (const { envelope } of output.messages) {
      assert(!this.#messageIds.has(envelope.id), `message id ${envelope.id} used twice`);
      this.#messageIds.add(envelope.id);
    }
  }
}

const write = <Value>(table: Map<string, Value>, { key, row }: Mutation) =>
  row === undefined ? table.delete(key) : table.set(key, row as Value);

const rowName = ({ module, table, key }: Mutation) => JSON.stringify([module, table, key]);

const isMembership = ({ body }: Envelope) =>
  "rumours" in body || "members" in body || body.kind === "TOPOLOGY" || body.kind === "TOPOLOGY_ACK";

/** The disk after an output has been committed: written out field by field, whatever any store makes of it. */
function stored(disk: Restored, { mutations, operations }: Output, clock: VectorClock): Restored {
  if (mutations.length + operations.length === 0) return { ...disk, clock };
  const keys = new Map(disk.keys);
  const hints = new Map(disk.hints.map((hint) => [`${hint.target} ${hint.key}`, hint]));
  const rows = new Map(Array.from(disk.tables ?? [], (row) => [rowName(row), row]));
  const calls = new Map(Array.from(disk.calls ?? [], (row) => [row.key, row]));
  const forgotten = new Map(disk.forgotten);
  const own: Record<string, unknown> = {};
  let aside = disk.quarantined === undefined ? null : new Map(disk.quarantined);
  let { logIndex } = disk;
  for (const mutation of mutations) {
    const { module, table, key, row, from } = mutation;
    if (from !== undefined) expect(from.index).toBe((logIndex += 1));
    if (module === "kv") {
      write<unknown>({ keys, hints, forgotten }[table]!, mutation);
      if (table === "keys") aside?.delete(key as Key);
    } else if (module !== "node") rows.set(rowName(mutation), mutation);
    else if (table === "calls") calls.set(key, mutation);
    else if (key !== "aside") own[key] = row;
    else if (row !== undefined) {
      expect(row).toBe(logIndex);
      aside = new Map([...(aside ?? []), ...keys]);
      keys.clear();
    } else {
      for (const [each, state] of aside ?? []) keys.set(each, state);
      aside = null;
    }
  }
  const { quarantined: _, ...before } = disk;
  return {
    ...before,
    ...own,
    clock,
    keys,
    hints: [...hints.values()],
    logIndex,
    operations:
      operations.length > 0 ? [...disk.operations, ...(operations as OperationLogItem[])] : disk.operations,
    tables: [...rows.values()].filter(({ row }) => row !== undefined),
    ...(calls.size > 0 && { calls: [...calls.values()].filter(({ row }) => row !== undefined) }),
    forgotten,
    ...(aside === null ? {} : { quarantined: aside }),
  };
}
