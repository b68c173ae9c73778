/** The actions of `lightcone cluster` that change its members. Each returns when the change is complete. */
import { listed } from "../../../../../shared/text/listed.ts";
import type { NodeClient } from "../../../../http/node-client.ts";
import { decommissionPath, type DecommissionView } from "../../../../worker/decommission.ts";
import { ask, Failure, type Progress, type Report } from "./asking.ts";
import { lossesIn, type Members, type Topology } from "./status.ts";

const done = (result: object, ...lines: string[]): Report => ({ result, lines, isGood: true });

const waiting = (nodes: readonly string[]): string =>
  nodes.length === 0 ? "" : `, and it waits for ${listed(nodes)}`;

/** Rejects with Failure when `id` is given and another node answers. */
async function viewOf(client: NodeClient, id: string | undefined): Promise<DecommissionView> {
  const view = await ask<DecommissionView>(client, "GET", decommissionPath);
  if (id === undefined || view.node_id === id) return view;
  throw new Failure(
    `The node at ${client.url} is ${view.node_id}, not ${id}: give the address of ${id} with --url.`,
  );
}

export async function decommission(
  client: NodeClient,
  id: string | undefined,
  force: boolean,
  progress: Progress,
): Promise<Report> {
  const { node_id: node } = await viewOf(client, id);
  // The request can be repeated, and an earlier one may be ending just now, which takes the node away for a moment.
  await progress.follow(() => ask<DecommissionView>(client, "POST", decommissionPath, { force }));
  return progress.follow(async () => {
    const view = await viewOf(client, node);
    if (view.status === "decommissioned")
      return done(
        view,
        `${node} is decommissioned: the others have its keys. You can remove it and delete its data.`,
      );
    if (view.status === "member")
      throw new Failure(view.failure ?? `${node} is a member again: somebody has let it rejoin.`);
    if (view.progress === undefined) return `${node} is not ready any more, and its keys will move soon.`;
    const { keys, keys_to_send: unsent, waiting_for: awaited } = view.progress;
    return `${node} is leaving: ${unsent} of its ${keys} keys are still to be handed over${waiting(awaited)}.`;
  });
}

export async function rejoin(
  client: NodeClient,
  id: string | undefined,
  progress: Progress,
): Promise<Report> {
  const { node_id: node } = await viewOf(client, id);
  const view = await ask<DecommissionView>(client, "DELETE", decommissionPath);
  return progress.follow(async () => {
    const { status } = await client.request({ path: "/readyz" });
    return status === 200
      ? done(view, `${node} is a member, and is ready.`)
      : `${node} is joining, and is not ready yet.`;
  });
}

/** Evictions that are started together have all arrived within this time. */
const otherEvictionsMs = 3_000;

export async function evict(
  client: NodeClient,
  id: string,
  isForced: boolean,
  progress: Progress,
): Promise<Report> {
  const ringOf = () => ask<Topology>(client, "GET", "/api/v1/topology");
  const { node_id: asked } = await ringOf();
  if (asked === id) throw new Failure(`${id} cannot evict itself: ask another node, or decommission it.`);
  const membersOf = async () => {
    const { cluster_members: members } = await ask<Members>(client, "GET", "/gossip/members");
    if (Object.hasOwn(members, id)) return members;
    throw new Failure(`${asked} knows no member ${id}. Its members are ${listed(Object.keys(members))}.`);
  };
  const before = (await membersOf())[id]!.status;
  if (before !== "dead" && before !== "left" && !isForced) {
    throw new Failure(
      `${id} is ${before}, not dead. If the node is running, decommission it instead. If it has just failed, wait until it is dead, or use --force.`,
    );
  }
  await ask(client, "POST", "/gossip/leave", { node_id: id });
  const begun = performance.now();
  return progress.follow(async () => {
    const [ring, members] = [await ringOf(), await membersOf()];
    if (members[id]!.status === "alive")
      throw new Failure(`${id} runs, and has joined again: stop it first, or decommission it.`);
    const result = { node_id: id, status: "evicted", may_be_lost: ring.may_be_lost ?? [] };
    const others = Object.keys(members).filter((node) => node !== asked && members[node]!.status !== "left");
    if ((ring.nodes[id]?.phase ?? "left") === "left") {
      const keys =
        others.length === 0
          ? `only ${asked} is left`
          : result.may_be_lost.some(({ held_only_by: gone }) => gone.some((node) => node === id))
            ? "the others have taken its ranges over"
            : "the others have re-replicated its keys";
      return done(result, `${id} is evicted: ${keys}.`, ...lossesIn(ring));
    }
    const isStranded =
      ring.nodes[asked]?.phase === "rebuilding" &&
      others.length > 0 &&
      others.every((node) => members[node]!.status !== "alive");
    // Only the operator's next command can end this wait.
    if (isStranded && performance.now() - begun > otherEvictionsMs) {
      const pending = { ...result, status: "evicting", waiting_for: others };
      return done(
        pending,
        `The eviction of ${id} has begun, and continues in the background.${adviceOn(others)}`,
      );
    }
    const awaited = ring.moves.find(({ about }) => about === id)?.waiting_for ?? [];
    const dead = awaited.filter((node) => members[node]?.status === "dead");
    return `The cluster is re-replicating the keys of ${id}${waiting(awaited)}.${adviceOn(dead)}`;
  });
}

const adviceOn = (down: readonly string[]): string =>
  down.length === 0 ? "" : ` To finish it, start ${listed(down)}, or evict ${listed(down)} too.`;
