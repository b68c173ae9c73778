/**
 * Makes two replicas differ in one key, so that a Merkle comparison has something to find and repair.
 *
 * A write that is lost on its way leaves a hint, and the hint would be faster than any comparison. So the new value is
 * written with a smaller N: the owner that is to stay behind is not asked, and nobody knows that it lacks the write.
 * Message rules then keep the nodes' own comparisons away from that owner until somebody asks for one.
 */
import type { CommandParams, CommandResults } from "../../../contract/contract.ts";
import { badInput, LabError } from "../../../contract/errors.ts";
import { keepingApart } from "../trace/divergence/kept-apart.ts";
import { asNodeId } from "../../../ids.ts";
import { Ring } from "../ring/ring.ts";
import { fewKeysFor, missingOf } from "./differ/few-keys.ts";
import { manyKeysFor } from "./differ/many-keys.ts";
import type { Candidate, Situation } from "./differ/types.ts";
import { checkCapacity, fill, put } from "./differ/writes.ts";
import type { StoreCluster } from "./types.ts";
import { keptApartName } from "../../../text/shown-words.ts";

const busy = new WeakSet<StoreCluster>();

/** Resolves when `from` holds a newer value of the key than `to`; rejects with LabError. */
export async function makeDiffer(
  cluster: StoreCluster,
  { from, to, keys }: CommandParams<"merkle.differ">,
): Promise<CommandResults["merkle.differ"]> {
  checkPair(cluster, from, to);
  if (busy.has(cluster))
    throw new LabError("wrong_state", "Two nodes are being made to differ: wait until that is done.");
  busy.add(cluster);
  try {
    const situation = situationOf(cluster, from, to);
    const { key } = await (keys === undefined
      ? differAmongFew(cluster, situation)
      : differAmongMany(cluster, situation, keys));
    return { key };
  } finally {
    busy.delete(cluster);
  }
}

/** Ends the rules of `makeDiffer` if they keep comparisons away from one of these nodes. */
export async function allowComparison(cluster: StoreCluster, nodes: readonly string[]): Promise<void> {
  const rules = cluster.network.rulesNamed(keptApartName);
  if (rules.some(({ to }) => to !== undefined && nodes.includes(to))) await release(cluster);
}

async function release({ network, supervisor }: StoreCluster): Promise<void> {
  if (network.rulesNamed(keptApartName).length === 0) return;
  network.endRule(keptApartName);
  await supervisor.fence();
}

function checkPair(cluster: StoreCluster, from: string, to: string): void {
  if (from === to) throw badInput("A node cannot differ from itself: choose two.");
  for (const { id, status } of [from, to].map((node) => cluster.supervisor.get(node))) {
    if (status === "running") continue;
    const help = status === "paused" ? "resume it" : "restart it";
    throw new LabError("wrong_state", `${id} is ${status}: ${help}, or choose another node.`);
  }
  if (cluster.backend.kind.state.n < 2) {
    const message =
      "With N = 1 each key has one replica, so no two can differ: start a cluster with a larger N.";
    throw new LabError("wrong_state", message);
  }
  if (!canTalk(cluster, from, to))
    throw new LabError("wrong_state", `The link between ${from} and ${to} is blocked: heal it first.`);
}

const canTalk = ({ network }: StoreCluster, a: string, b: string) =>
  a === b || (!network.settings(a, b).blocked && !network.settings(b, a).blocked);

function situationOf(cluster: StoreCluster, from: string, to: string): Situation {
  const { supervisor, zones } = cluster;
  const { n, virtualNodes } = cluster.backend.kind.state;
  // A node that was stopped has left the ring.
  const members = supervisor.all().filter(({ status }) => status !== "stopped");
  const ring = Ring.of(
    members.map(({ id }) => asNodeId(id)),
    virtualNodes,
    zones.shown.zoneAware === true
      ? Object.fromEntries(members.map(({ id }) => [id, zones.of(id)!]))
      : undefined,
  );
  const isInReach = (node: string) => supervisor.statusOf(node) === "running" && canTalk(cluster, from, node);
  return { from, to, ring, n, isInReach };
}

async function differAmongFew(cluster: StoreCluster, situation: Situation): Promise<Candidate> {
  const few = fewKeysFor(situation);
  await release(cluster);
  // A node whose trees are being built does not list them. Writing the keys again does no harm.
  const missing = missingOf(few, await cluster.backend.keysByRange(situation.from));
  announce(cluster, situation, few.chosen, missing);
  await writeOldValue(cluster, situation, [few.chosen, ...missing]);
  await leaveOut(cluster, situation, few.chosen, []);
  return few.chosen;
}

async function differAmongMany(
  cluster: StoreCluster,
  situation: Situation,
  keys: number,
): Promise<Candidate> {
  const { chosen, missing } = await manyKeysFor(cluster.backend, situation, keys);
  checkCapacity(cluster, missing.length + 1);
  await release(cluster);
  announce(cluster, situation, chosen, missing);
  await writeOldValue(cluster, situation, [chosen]);
  await leaveOut(cluster, situation, chosen, missing);
  return chosen;
}

function announce(
  { recorder }: StoreCluster,
  { from, to }: Situation,
  chosen: Candidate,
  others: readonly Candidate[],
): void {
  recorder.lab("demonstration", {
    text: `Make ${from} and ${to} differ`,
    keys: [chosen, ...others, chosen].map(({ key }) => key),
  });
}

/** Writes to all owners. The first key is the chosen one. */
async function writeOldValue(
  cluster: StoreCluster,
  { from }: Situation,
  keys: readonly Candidate[],
): Promise<void> {
  const [answer] = await Promise.all(
    keys.map(({ key, owners }) => put(cluster, from, key, "bread", owners.length)),
  );
  if (answer!.replicas.join() !== keys[0]!.owners.join())
    throw new LabError("wrong_state", "A node is joining or leaving: try again when the keys have moved.");
}

/**
 * Writes `others` to all owners, and then the new value to the owners before `to`. The rules come first: a comparison
 * that began among so many writes in flight would still be going on afterwards, and could repair the key.
 */
async function leaveOut(
  cluster: StoreCluster,
  { from, to }: Situation,
  { key, owners }: Candidate,
  others: readonly Candidate[],
): Promise<void> {
  const { network, supervisor, undo } = cluster;
  const rules = keepingApart(asNodeId(to), key);
  const stands = () => network.rulesNamed(keptApartName).includes(rules[0]);
  const keepApart = () => {
    for (const rule of rules) network.addRule(rule);
    return supervisor.fence();
  };
  try {
    await keepApart();
    if (others.length > 0) {
      await fill(cluster, from, others);
      // Somebody may have ended the rules meanwhile.
      if (!stands()) await keepApart();
    }
    await put(cluster, from, key, "milk", owners.indexOf(to));
  } catch (error) {
    await release(cluster);
    throw error;
  }
  undo.push({
    label: `Let ${to} compare again`,
    now: `${to} compares its keys with other nodes again`,
    stands,
    undo: () => release(cluster),
  });
}
