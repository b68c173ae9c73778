/**
 * The two ways in which a running node winds down: it leaves the cluster, or it stops and stays a member.
 *
 * A node that stays must fail no request, neither of its own clients nor of other nodes' clients. So each step takes
 * away only what the steps after it no longer need. Each wait has a limit, so that an orchestrator need not kill it.
 *
 * A stop that stays is not announced in membership. The node half-closes the connections on which its peers send. They
 * then know which messages never left, and it still answers the others. Peers of earlier releases understand that too,
 * so it needs no new message.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { tellNotice } from "../terminal/notices.ts";
import type { RunningNode } from "./adapter.ts";
import type { NodeOptions } from "./options.ts";

const pollMs = 10;
/** Time for the requests in flight, slow uploads included, and then again for the core's own work. */
const finishingMs = 10_000;
/** Time for what needs only one round trip. */
const closingMs = 1_000;

/** Load balancers need some seconds to see that a node is not ready. */
export const shutdownDelayOf = ({
  shutdownDelay,
  onTerminate,
}: Pick<NodeOptions, "onTerminate"> & Partial<NodeOptions>): number =>
  shutdownDelay ?? (onTerminate === "stay" ? 5_000 : 0);

/** Resolves when `isDone`, or after `limitMs`. */
export async function until(isDone: () => boolean, limitMs = Infinity): Promise<void> {
  const latest = performance.now() + limitMs;
  while (!isDone() && performance.now() < latest) await sleep(pollMs);
}

/** Makes the node not ready, serves on for `delayMs`, and waits for the requests that are in flight then. */
export async function drainClients({ drain }: RunningNode, reason: string, delayMs: number): Promise<void> {
  drain.begin(reason);
  await sleep(delayMs);
  const { busy } = drain;
  await until(() => [...drain.busy].every((socket) => !busy.has(socket)), finishingMs);
}

/** Waits until the core has ended its leave, however long that takes. */
export async function leaveCluster({ host, core }: RunningNode): Promise<void> {
  host.input({ kind: "leave" });
  await until(() => core.phase === "ended" || host.failure !== null);
}

export async function drainAndLeave(running: RunningNode, options: NodeOptions): Promise<void> {
  const delayMs = shutdownDelayOf(options);
  if (delayMs > 0) await drainClients(running, "This node is leaving the cluster.", delayMs);
  await leaveCluster(running);
}

/** Finishes what the node does for clients and for other nodes, and tells these that it is gone. */
export async function stopAndStay(running: RunningNode, options: NodeOptions): Promise<void> {
  const { node, extension, server, peers, drain } = running;
  tellNotice(`${node} is stopping, and stays a member. Keep its data directory.`, {
    level: "info",
    event: "stopping",
  });
  await drainClients(running, "This node is stopping.", shutdownDelayOf(options));
  const isDrained = extension.drainCore?.() ?? (() => true);
  await until(isDrained, Math.min(2 * options.requestTimeout, finishingMs));
  server.close();
  peers.hangUp();
  await until(() => !peers.isListening && drain.busy.size === 0, closingMs);
}
