/**
 * Assembles a whole node: storage, core, host, network and HTTP. `startNode` either returns a node that serves, or
 * throws with everything undone. It listens first, and answers that it is replaying until its data is loaded.
 */
import { randomUUID } from "node:crypto";
import { randomInt } from "node:crypto";
import type { Server } from "node:http";
import { asNodeId } from "../../shared/ids.ts";
import { lostEvent } from "../../shared/node/lost-event.ts";
import type { IsSeen } from "../../shared/node/types.ts";
import { now } from "../time.ts";
import { AccessTokens } from "./access/access-tokens.ts";
import { accessWarnings } from "./access/warnings.ts";
import type { Adapter, NodeCallbacks, NodeParts, NodeSetup, RunningNode } from "./adapter.ts";
import { stayOut } from "./decommission.ts";
import { Host } from "./host.ts";
import { Drain } from "./http/drain.ts";
import { Guard } from "./access/guard.ts";
import { LiveFeed } from "./http/live-feed.ts";
import { hasPipeline, pipelineCount } from "./http/pipeline.ts";
import { Replaying } from "./http/replaying.ts";
import { listen, serve } from "./http/server.ts";
import { storageRoutes } from "./http/storage-routes.ts";
import { LabFeed } from "./labs/feed.ts";
import { labPath } from "./labs/terms.ts";
import { ConnectionLimit } from "./limits/connections.ts";
import { inFlight } from "./limits/in-flight.ts";
import { type NodeStorage, openNodeStorage } from "./node-storage.ts";
import { nodeTime } from "./node-time.ts";
import { hasTokensWithoutSecret, type NodeOptions } from "./options.ts";
import { formatAddress, parseAddress } from "./peers/address.ts";
import type { Identity } from "./peers/handshake.ts";
import { assertAlone, newInstance } from "./peers/namesake.ts";
import { Peers, type PeersOwner } from "./peers/peers.ts";
import { clockMetrics, flushMetric, metricsRoute, readyMetric } from "./process-metrics.ts";
import { noticeTlsCallers } from "./tls/mixed.ts";
import { openTls, type Tls } from "./tls/tls.ts";
import { wallCorrection } from "./wall-time.ts";

/** The labs that join a node work on it, so they are not a part of it. */
export interface StartedNode extends RunningNode {
  readonly labs: LabFeed;
}

/** What exists before the core does. */
interface Start extends Pick<NodeParts, "storage" | "server" | "guard" | "connections" | "tls"> {
  readonly options: NodeOptions;
  readonly adapter: Adapter;
  readonly callbacks: NodeCallbacks;
  readonly identity: Identity;
}

/** How long a commit waits for others under the policy "group". */
const groupMs = 3;

/** How often the files of an idle node are checked. */
const fileCheckIntervalMs = 1_000;

const livePath = "/ws";

export async function startNode(setup: NodeSetup, callbacks: NodeCallbacks): Promise<StartedNode> {
  const { options } = setup;
  const node = asNodeId(options.nodeId);
  const guard = guardOf(options, callbacks.notice);
  const adapter = await setup.open(callbacks);
  let storage: NodeStorage | undefined;
  let server: Server | undefined;
  let tls: Tls | undefined;
  try {
    tls = await openTls(options, callbacks.notice);
    server = await listen(options.host, options.port);
    const connections = new ConnectionLimit(callbacks.notice, tls?.accept.bind(tls));
    if (tls === undefined) noticeTlsCallers(server, callbacks.notice);
    connections.guard(server);
    const bound = server.address() as { port: number };
    const address = options.advertise ?? formatAddress(options.host, bound.port);
    for (const warning of accessWarnings(options)) callbacks.notice(warning);
    const feedPaths = [livePath, labPath, ...(adapter.feedPaths ?? [])];
    const replaying = new Replaying(server, node, guard, options.requestTimeout, feedPaths);
    storage = await openNodeStorage(options, node, adapter.layout, now, callbacks.notice, (done) =>
      replaying.at(done),
    );
    const { cluster } = options;
    const instance = newInstance(now());
    const identity = { node, address, cluster, instance, ...adapter.handshake };
    if (!adapter.isSolitary)
      await assertAlone({ identity, secret: options.secret, tls }, storage.store.address);
    storage.store.address = address;
    if (storage.store.decommission?.phase === "done") {
      const { store } = storage;
      const localModules = adapter.layout.refill?.unreplicatedModules(store.tables) ?? [];
      const rejoined = stayOut({ node, store, server, guard, notice: callbacks.notice, localModules });
      replaying.end();
      await rejoined;
    }
    const running = assemble({
      options,
      adapter,
      callbacks,
      identity,
      storage,
      server,
      guard,
      connections,
      tls,
    });
    replaying.end();
    return running;
  } catch (error) {
    guard.close();
    server?.close();
    server?.closeAllConnections();
    tls?.close();
    adapter.close?.();
    await storage?.close();
    throw error;
  }
}

/** Throws OptionsError. */
function guardOf(
  { httpPublic, host, advertise, tokensFile }: NodeOptions,
  notice: NodeCallbacks["notice"],
): Guard {
  const tokens = tokensFile === undefined ? null : new AccessTokens(tokensFile, notice);
  return new Guard(httpPublic, [host, parseAddress(advertise ?? "")?.host ?? host], tokens, notice);
}

function assemble(start: Start): StartedNode {
  const { options, adapter, callbacks, identity, storage, server, guard, connections, tls } = start;
  const { node, address } = identity;
  const { store, clocks } = storage;
  const life = store.beginLife(Math.floor(now()));
  const live = new LiveFeed();
  const labs = new LabFeed(options, callbacks.notice, () => running);
  // Only a lab that started the node reads events from its file.
  const isTraceKept = options.trace && options.controlFd !== null;
  const isTraceStreamed = () => options.trace && (live.hasReaders || labs.isTracing);
  const tracesOptions = () => isTraceKept || labs.isTracing;
  const isSeen: IsSeen = (name, op) =>
    isTraceKept || isTraceStreamed() || adapter.isSeen?.(name, op) === true;
  const context = { node, address, life, peers: adapter.peers, settings: adapter.settings, isSeen };
  const core = adapter.kind.create(
    {
      ...context,
      seed: randomInt(2 ** 47),
      clockStore: options.clockStore,
      tracesOptions,
      tracesDecisions: tracesOptions,
    },
    store.found(storage.clock),
    nodeTime.now(),
  );
  const peers = new Peers(
    peersOwner(start, () => running),
    Math.random,
  );
  const host = new Host({
    node,
    life,
    core,
    store,
    clocks,
    outbox: peers,
    groupMs: options.sync === "group" ? groupMs : 0,
    isTraceKept,
    isTraceStreamed,
    isTimed: adapter.isTimed,
    time: nodeTime,
    wallCorrection,
    failed: callbacks.failed,
  });
  inFlight.intake = peers.intake;
  inFlight.connections = { all: () => connections.count, served: pipelineCount, isServed: hasPipeline };
  const drain = new Drain(server);
  const parts: NodeParts = {
    drain,
    node,
    address,
    life,
    core,
    host,
    peers,
    storage,
    server,
    guard,
    connections,
    tls,
  };
  const extension = adapter.extend(parts);
  const feeds = { [livePath]: live, [labPath]: labs, ...extension.api.feeds };
  const readiness = drain.over(extension.api.readiness);
  const metrics = metricsRoute(() => [
    ...(extension.metrics?.() ?? []),
    readyMetric(host.failure === null && readiness.obstacles.length === 0),
    flushMetric(parts),
    ...clockMetrics(storage),
    ...guard.metrics(),
    ...labs.metrics(),
    ...(tls?.metrics() ?? []),
  ]);
  const routes = { ...extension.api.routes, ...metrics, ...storageRoutes(parts, options) };
  const fileCheck = setInterval(() => host.checkFiles(), fileCheckIntervalMs);
  const close = async () => {
    clearInterval(fileCheck);
    host.stop();
    await labs.end(null);
    extension.close?.();
    for (const feed of Object.values(feeds)) feed.close();
    peers.close();
    guard.close();
    server.close();
    server.closeAllConnections();
    tls?.close();
    adapter.close?.();
    await storage.close();
  };
  const running: StartedNode = { ...parts, kind: adapter.kind, extension, labs, close };
  host.hooks = extension;
  host.onEvents((events) => live.push(events));
  serve(server, { ...extension.api, readiness, host, routes, feeds }, guard, peers);
  // Once more, because an extension may have replaced the server's listeners.
  connections.guard(server);
  const begin = () => {
    if (storage.isUnusual) for (const line of storage.lines) callbacks.notice(line);
    host.input({ kind: "tick" });
    extension.started?.();
  };
  if (adapter.isHeld) {
    host.freeze();
    void host.awake()!.then(begin);
  } else begin();
  return running;
}

/** Passes on what the network reports. `running` can be called from the first message on. */
function peersOwner(start: Start, running: () => StartedNode): PeersOwner {
  const {
    identity,
    options,
    adapter: { kind, channels },
    callbacks,
  } = start;
  return {
    identity,
    // Anybody could join with the default secret, and so bypass the tokens.
    secret: hasTokensWithoutSecret(options) ? randomUUID() : options.secret,
    tls: start.tls,
    kind,
    channels,
    received(envelope) {
      const { host, extension } = running();
      host.input({ kind: "message", envelope });
      extension.received?.(envelope);
    },
    endTurn: () => running().host.endTurn(),
    unreachable(to, undelivered) {
      const { host, extension } = running();
      host.input({ kind: "unreachable", to, undelivered });
      extension.unreachable?.(to);
    },
    lost: (envelope, to, reason, rule) =>
      running().host.emit(lostEvent(kind, envelope, to.node, reason, now(), rule)),
    counted(seen) {
      callbacks.counted(seen);
      running().labs.counted(seen);
    },
    stranger(from, reason) {
      running().host.input({ kind: "stranger", from, reason });
      callbacks.notice(`A connection with ${from} was refused: ${reason}.`);
    },
    refused(to, reason) {
      // A process that ends in favour of its namesake has said so already.
      if (running().host.failure === null) callbacks.notice(`${to} refused this node: ${reason}.`);
    },
    skewed: (sentence) => callbacks.notice(sentence, { event: "clock-skew" }),
    namesake: (address, isOlder) => running().extension.namesake?.(address, isOlder),
    silent: (to, why, wasRefused) => running().extension.silent(to, why, wasRefused),
    answered: (address, node) => running().extension.answered(address, node),
  };
}
