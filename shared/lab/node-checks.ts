/** When an act on a node is possible. Each function throws LabError with the sentence that refuses it. */
import { LabError } from "../contract/errors.ts";
import type { LabCluster } from "./cluster.ts";
import type { LabNode } from "./types.ts";

export function nodeIn<Node>(nodes: ReadonlyMap<string, Node>, id: string): Node {
  const node = nodes.get(id);
  if (node !== undefined) return node;
  const names = [...nodes.keys()].join(", ");
  throw new LabError("unknown_node", `There is no node "${id}" here: the nodes are ${names}.`);
}

/** A node of a joined cluster runs without a process that the lab knows. */
const isUp = ({ pid, status }: LabNode) => pid !== null || status === "running" || status === "paused";

const notRunning = ({ id, status }: LabNode, advice: string) =>
  new LabError("wrong_state", `${id} is not running (${status}): ${advice}.`);

/** The node to which a request is sent. */
export function runningNode({ supervisor }: LabCluster, id: string): string {
  const node = supervisor.get(id);
  if (isUp(node)) return node.id;
  throw notRunning(node, "choose another node");
}

export function checkUp(node: LabNode): void {
  if (!isUp(node)) throw notRunning(node, "restart it first");
}

export function pidOf(node: LabNode): number {
  if (node.pid === null) throw notRunning(node, "restart it first");
  return node.pid;
}

export function checkPause(node: LabNode): void {
  checkUp(node);
  if (node.status !== "running")
    throw new LabError("wrong_state", `${node.id} is ${node.status}, not running.`);
}

export function checkResume(node: LabNode): void {
  checkUp(node);
  if (node.status !== "paused") throw new LabError("wrong_state", `${node.id} is not paused.`);
}

export function pidToStop(node: LabNode): number {
  if (node.status !== "paused") return pidOf(node);
  throw new LabError(
    "wrong_state",
    `${node.id} is paused and cannot stop by itself: resume it first, or kill it.`,
  );
}

export function checkRemove({ id }: LabNode, all: readonly LabNode[]): void {
  if (all.length === 1)
    throw new LabError("wrong_state", `${id} is the last node: start a new cluster instead of removing it.`);
}

/** A node whose leave has failed stays in the cluster, because it may have the only copies of some keys. */
export function notRemoved(error: unknown): never {
  if (!(error instanceof LabError && error.code === "node_failed")) throw error;
  throw new LabError(
    "node_failed",
    `${error.message} The node was not removed: repeat the command to remove it.`,
  );
}

export function checkWipe({ id, pid, status }: LabNode): void {
  if (pid !== null)
    throw new LabError("wrong_state", `${id} is ${status}: stop or kill it before its data is deleted.`);
}
