/**
 * Makes two replicas differ in one key, so that a Merkle comparison has something to find and repair.
 *
 * A write that is lost on its way leaves a hint, and the hint would be faster than any comparison. So the new value is
 * written with an N that is one less: the last owner is not asked, and nobody knows that it lacks the write. Message
 * rules then keep the nodes' own comparisons away from that owner until somebody asks for one.
 */
import { badInput, LabError } from "../../../contract/errors.ts";
import { keepingApart } from "../trace/divergence/kept-apart.ts";
import { asKey, asNodeId } from "../../../ids.ts";
import { sendRequest } from "../../../lab/requests.ts";
import { leafMax } from "../merkle/tree.ts";
import { Ring } from "../ring/ring.ts";
import type { StoreCluster } from "./types.ts";
import { keptApartName } from "../../../text/shown-words.ts";

/** Enough for the range of the key to have branches. */
const keysInRange = leafMax + 8;
const keysElsewhere = 8;
/** In the largest cluster, one key in some thousand has the right owners. */
const triedMax = 100_000;

interface Candidate {
  readonly key: string;
  /** In the order of the ring. */
  readonly owners: readonly string[];
  readonly range: string;
}

const busy = new WeakSet<StoreCluster>();

/** Resolves when `from` holds a newer value of the key than `to`; rejects with LabError. */
export async function makeDiffer(cluster: StoreCluster, from: string, to: string): Promise<{ key: string }> {
  checkPair(cluster, from, to);
  if (busy.has(cluster))
    throw new LabError("wrong_state", "Two nodes are being made to differ: wait until that is done.");
  busy.add(cluster);
  try {
    const candidates = candidatesOf(cluster, from, to);
    const chosen = candidates.find(({ owners }) => owners.at(-1) === to);
    if (chosen === undefined) {
      const message = `${from} and ${to} own no key whose other owners they can all reach: restart those owners, heal the network, or choose two other nodes.`;
      throw new LabError("wrong_state", message);
    }
    await release(cluster);
    await fill(cluster, from, chosen, candidates);
    await leaveOut(cluster, from, to, chosen);
    return { key: chosen.key };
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

/** Keys that both nodes own and that `from` can write to all their owners: enough of them to fill one range. */
function candidatesOf(cluster: StoreCluster, from: string, to: string): Candidate[] {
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
  const found: Candidate[] = [];
  let first: Candidate | undefined;
  for (let number = 1, inRange = 0; number <= triedMax && inRange < keysInRange; number++) {
    const key = `demo-${number}`;
    const owners: readonly string[] = ring.owners(asKey(key), n);
    if (!owners.includes(from) || !owners.includes(to) || !owners.every(isInReach)) continue;
    const candidate = { key, owners, range: owners.toSorted().join(",") };
    found.push(candidate);
    if (owners.at(-1) === to) first ??= candidate;
    if (candidate.range === first?.range) inRange += 1;
  }
  return found;
}

/** Writes the old value of the chosen key to all its owners, and other keys where the trees have too few. */
async function fill(
  cluster: StoreCluster,
  node: string,
  chosen: Candidate,
  candidates: readonly Candidate[],
): Promise<void> {
  // A node whose trees are being built does not list them. Writing the keys again does no harm.
  const counts = await cluster.backend.keysByRange(node);
  const countIn = (name: string) => counts.get(name) ?? 0;
  const others = candidates.filter((each) => each !== chosen);
  const beside = others.filter(({ range }) => range === chosen.range).slice(0, keysInRange - 1);
  const elsewhere = others.filter(({ range }) => range !== chosen.range).slice(0, keysElsewhere);
  const missing = [
    ...(countIn(chosen.range) > leafMax ? [] : beside),
    ...elsewhere.filter(({ range }) => countIn(range) === 0),
  ];
  cluster.recorder.lab("demonstration", {
    text: `Make ${node} and ${chosen.owners.at(-1)} differ`,
    keys: [chosen, ...missing, chosen].map(({ key }) => key),
  });
  const [answer] = await Promise.all(
    [chosen, ...missing].map(({ key, owners }) => put(cluster, node, key, "bread", owners.length)),
  );
  if (answer!.replicas.join() !== chosen.owners.join())
    throw new LabError("wrong_state", "A node is joining or leaving: try again when the keys have moved.");
}

async function leaveOut(
  cluster: StoreCluster,
  from: string,
  to: string,
  { key, owners }: Candidate,
): Promise<void> {
  const { network, supervisor, undo } = cluster;
  const rules = keepingApart(asNodeId(to), key);
  for (const rule of rules) network.addRule(rule);
  try {
    await supervisor.fence();
    await put(cluster, from, key, "milk", owners.length - 1);
  } catch (error) {
    await release(cluster);
    throw error;
  }
  undo.push({
    label: `Let ${to} compare again`,
    now: `${to} compares its keys with other nodes again`,
    stands: () => network.rulesNamed(keptApartName).includes(rules[0]),
    undo: () => release(cluster),
  });
}

/** Writes to the first `n` owners, and waits for all of them. */
const put = (cluster: StoreCluster, node: string, key: string, value: string, n: number) =>
  sendRequest(cluster, node, {
    op: "put",
    key,
    value,
    n,
    r: 1,
    w: n,
    sloppy: false,
    consistency: "eventual",
  });
