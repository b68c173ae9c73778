/**
 * Assembles a whole node: store, core, host, network, HTTP, and the connection to the lab. `startNode` either returns a
 * node that serves, or throws with everything undone. It listens first, and answers that it is replaying until its data
 * is loaded.
 */
import { randomInt } from "node:crypto";
import type { Server } from "node:http";
import { type NodeId, asNodeId } from "../../shared/ids.ts";
import { agreementOf } from "../../shared/store/replication/agreement.ts";
import { recoveredEvent } from "../../shared/store/replica/recovered-event.ts";
import { Replica } from "../../shared/store/replica/replica.ts";
import { Strategies } from "../../shared/store/replication/strategies/behaviours.ts";
import { builtInModules } from "../../shared/store/tables/modules.ts";
import { Schema } from "../../shared/node/tables/schema.ts";
import { isPartMessage } from "../../shared/store/cluster-snapshots/cutter.ts";
import { now } from "../time.ts";
import type { FaultyDisk } from "../storage/disk/faulty-disk.ts";
import type { NodeStore } from "../storage/node-store.ts";
import { lostEvent } from "../../shared/node/lost-event.ts";
import { kindNamed } from "../../shared/kinds.ts";
import type { Envelope } from "../../shared/node/types.ts";
import type { MessageBody } from "../../shared/store/replica/types.ts";
import { formatAddress, parseAddress } from "./peers/address.ts";
import { addFastPath } from "./store/fast-path/fast-path.ts";
import { Host } from "./host.ts";
import { Guard } from "./http/http.ts";
import { ConnectionLimit } from "./limits/connections.ts";
import { DataLimit } from "./store/data-limit.ts";
import { heapBytesMax } from "./limits/heap.ts";
import { LiveFeed } from "./http/live-feed.ts";
import { isCounted, ReplicationMetrics } from "./store/node-metrics.ts";
import type { Identity } from "./peers/handshake.ts";
import { assertAlone, newInstance } from "./peers/namesake.ts";
import { type NodeStorage, openNodeStorage } from "./node-storage.ts";
import { membershipOf, type NodeOptions, replicationOf } from "./options.ts";
import { Merges } from "./store/merges/merges.ts";
import { showing } from "./store/merges/shown.ts";
import { hasLine } from "./store/notices/event-lines.ts";
import { Notices } from "./store/notices/notices.ts";
import { OneWay } from "./store/notices/one-way.ts";
import { Peers } from "./peers/peers.ts";
import { Replaying } from "./http/replaying.ts";
import { Seeds } from "./peers/seeds.ts";
import { listen, serve } from "./http/server.ts";
import { serviceOf } from "./store/service.ts";
import { ClusterSnapshots } from "./store/snapshots/service.ts";
import { SubscriptionFeed } from "./store/subscription-feed.ts";
import { wallCorrection } from "./wall-time.ts";
import { restoredFrom } from "../../shared/store/replica/durable.ts";

export interface NodeCallbacks {
  /** POST /gossip/leave. */
  leave(): void;
  /** The node cannot go on. */
  failed(error: Error): void;
  /** How many messages of this node have matched each counting rule, by the rule's id. */
  counted(seen: Readonly<Record<number, number>>): void;
  /** Receives a sentence for people who watch this node. */
  notice(text: string): void;
}

export interface RunningNode {
  readonly node: NodeId;
  readonly address: string;
  readonly life: number;
  readonly host: Host;
  readonly peers: Peers;
  readonly store: NodeStore;
  readonly disk: FaultyDisk;
  readonly replica: Replica;
  /** Stops serving and closes every file; what was flushed stays. */
  close(): Promise<void>;
}

/** How long a commit waits for others under the policy "group". */
const groupMs = 3;

/** How often the files of an idle node are checked. */
const fileCheckIntervalMs = 1_000;

/** How often the node is asked what it waits for. */
const noticeIntervalMs = 250;

export async function startNode(options: NodeOptions, callbacks: NodeCallbacks): Promise<RunningNode> {
  const node = asNodeId(options.nodeId);
  const schema = new Schema(builtInModules);
  const merges = await Merges.open(options.merges);
  let storage: NodeStorage | undefined;
  let server: Server | undefined;
  try {
    server = await listen(options.host, options.port);
    const connections = new ConnectionLimit((line) => callbacks.notice(line));
    connections.guard(server);
    const bound = server.address() as { port: number };
    const address = options.advertise ?? formatAddress(options.host, bound.port);
    const guard = new Guard(options.httpPublic, [options.host, parseAddress(address)?.host ?? options.host]);
    const replaying = new Replaying(server, node, guard, options.requestTimeout);
    const report = (line: string) => callbacks.notice(line);
    storage = await openNodeStorage(options, node, schema, now, report, (done) => replaying.at(done));
    const identity = {
      node,
      address,
      cluster: options.cluster,
      instance: newInstance(now()),
      agreement: agreementOf(options),
    };
    if (options.gossip) await assertAlone(identity, options.secret, storage.store.address);
    storage.store.address = address;
    const parts = { node, identity, storage, schema, merges, server, guard, connections };
    const running = assemble(options, callbacks, parts);
    replaying.end();
    return running;
  } catch (error) {
    server?.close();
    server?.closeAllConnections();
    merges.close();
    await storage?.close();
    throw error;
  }
}

interface Parts {
  readonly node: NodeId;
  readonly storage: NodeStorage;
  readonly schema: Schema;
  readonly merges: Merges;
  readonly server: Server;
  readonly identity: Identity;
  readonly guard: Guard;
  readonly connections: ConnectionLimit;
}

function assemble(options: NodeOptions, callbacks: NodeCallbacks, parts: Parts): RunningNode {
  const { node, identity, storage, schema, merges, server, guard } = parts;
  const { address } = identity;
  const { store, clocks, clock } = storage;
  const life = store.beginLife(Math.floor(now()));
  const dataLimit = new DataLimit(heapBytesMax(), (line) => callbacks.notice(line));
  const live = new LiveFeed();
  // Only a lab reads events from a node's file.
  const isTraceKept = options.trace && options.controlFd !== null;
  const isTraceHeard = () => options.trace && live.isHeard;
  const replica = new Replica(
    {
      node,
      address,
      life,
      seeds: options.seeds,
      isClusterExisting: options.existingCluster,
      gossip: options.gossip,
      virtualNodes: options.virtualNodes,
      membership: membershipOf(options),
      replication: replicationOf(options),
      clockStore: options.clockStore,
      modules: [...schema.modules.values()],
      dataBytesMax: dataLimit.bytesMax,
      tracesOptions: isTraceKept,
      seed: randomInt(2 ** 47),
      isSeen: (name, op) => isTraceKept || isTraceHeard() || isCounted(name, op) || hasLine(name),
    },
    restoredFrom(store.found(clock)),
    now(),
  );
  const say = (line: string) => callbacks.notice(line);
  const seeds = new Seeds(node, options.seeds, say);
  const oneWay = new OneWay(node, address, say);
  const notices = new Notices(node, say);
  /** The first step restores the members of the last life, which are not news. */
  let hasBegun = false;
  const peers = new Peers(
    {
      identity,
      secret: options.secret,
      received: (envelope) => {
        oneWay.heard(envelope.from, now);
        const known = envelope as Envelope<MessageBody>;
        host.input({ kind: "message", envelope: known });
        if (isPartMessage(known.body)) void snapshots.messenger.received(known.from, known.body);
      },
      unreachable: (to, undelivered) => {
        host.input({ kind: "unreachable", to, undelivered });
        snapshots.messenger.unreachable(to.node);
      },
      lost: (envelope, to, reason, rule) =>
        host.emit(lostEvent(kindNamed(), envelope, to.node, reason, now(), rule)),
      counted: (seen) => callbacks.counted(seen),
      stranger: (from, reason) => {
        host.input({ kind: "stranger", from, reason });
        callbacks.notice(`A connection with ${from} was refused: ${reason}.`);
      },
      namesake: (at, isOlder) =>
        host.input({ kind: "command", command: { kind: "namesake", address: at, isOlder } }),
      refused: (to, reason) => {
        // This process ends in favour of the other one, and has said so already.
        if (replica.namesakeAt === null) callbacks.notice(`${to} refused this node: ${reason}.`);
      },
      silent: (to, why) => {
        if (to.node === null) seeds.failed(to.address, why, performance.now());
        else oneWay.failed(to.node, to.address, why, now());
      },
      answered: (at, peer) => {
        seeds.answered(at);
        oneWay.reached(peer, at, now());
        host.input({ kind: "command", command: { kind: "answered", address: at, node: peer } });
      },
    },
    Math.random,
  );
  const replication = new ReplicationMetrics();
  const host = new Host({
    node,
    life,
    replica,
    store,
    clocks,
    outbox: peers,
    dataLimit,
    groupMs: options.sync === "group" ? groupMs : 0,
    isTraceKept,
    isTraceHeard,
    now,
    wallCorrection,
    emitted: (event) => {
      replication.observe(event);
      if (hasBegun || event.name !== "member") notices.observe(event, event.at);
      if (event.name === "member" && event.detail?.["status"] === "dead")
        peers.dropConnectionsTo(event.detail["about"] as NodeId);
    },
    failed: (error) => callbacks.failed(error),
  });
  const feeds = { live, subscriptions: new SubscriptionFeed(store, schema.modules) };
  host.onEvents((events) => feeds.live.push(events));
  store.onCommitted(() => feeds.subscriptions.committed());
  const subject = { options, node, address, life, replica };
  const show = showing(new Strategies(options.replication.conflicts ?? {}), merges);
  const leave = () => callbacks.leave();
  const snapshots = new ClusterSnapshots(subject, host, schema);
  const service = serviceOf({
    subject,
    host,
    snapshots,
    peers,
    seeds,
    storage,
    schema,
    replication,
    show,
    limits: { data: dataLimit, connections: parts.connections },
    leave,
  });
  serve(server, service, guard, peers, feeds);
  const closeFastPath = addFastPath(server, service, guard);
  parts.connections.guard(server);
  host.input({ kind: "tick" });
  hasBegun = true;
  tell(storage, host, replica, options, callbacks);
  const looking = setInterval(() => host.checkFiles(), fileCheckIntervalMs);
  const noticing = setInterval(() => {
    notices.look(replica, now());
    oneWay.look(now());
  }, noticeIntervalMs);

  const close = async () => {
    clearInterval(looking);
    clearInterval(noticing);
    notices.endWindows(Infinity);
    host.stop();
    feeds.live.close();
    feeds.subscriptions.close();
    peers.close();
    server.close();
    server.closeAllConnections();
    closeFastPath();
    merges.close();
    await storage.close();
  };
  return { node, address, life, host, peers, store, disk: storage.disk, replica, close };
}

/** Reports what the start did: in the trace, and to people when it was unusual. */
function tell(
  { lines, isUnusual, recoveryMs }: NodeStorage,
  host: Host,
  { keys }: Replica,
  { replication }: NodeOptions,
  callbacks: NodeCallbacks,
): void {
  if (isUnusual) for (const line of lines) callbacks.notice(line);
  const strategies = replication.conflicts ?? {};
  host.emit(recoveredEvent({ lines, ms: Math.round(recoveryMs), keys, strategies }, now()));
}
