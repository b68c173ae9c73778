/** `lightcone cluster cleanup`: lets the members drop the keys that they no longer own, one member after the other. */
import type { CleanupObstacle } from "../../../../../shared/kinds/store/replication/cleanup.ts";
import { listed } from "../../../../../shared/text/listed.ts";
import { counted, withCommas } from "../../../../../shared/text/phrases.ts";
import type { NodeClient } from "../../../../http/node-client.ts";
import { cleanupPath, type CleanupView } from "../../worker/cleanup-routes.ts";
import { ask, Failure, isAbsence, type Progress, type Report } from "./asking.ts";
import type { Members, Topology } from "./status.ts";

interface Outcome {
  readonly node_id: string;
  /** While this command ran. */
  readonly keys_cleaned_up: number;
  /** Null when the node could not be asked. */
  readonly keys_awaiting_cleanup: number | null;
  /** Null when the node has not said it. */
  readonly extra_copies: number | null;
  readonly problems: readonly string[];
}

/** Runs that may end without an owner's answer, and drop nothing, before the command gives up. */
const triesMax = 3;

const obstacleWords: Readonly<Record<CleanupObstacle, string>> = {
  dead: "is dead: start it again, or evict it if it will not come back",
  no_answer:
    'does not confirm that it has the keys: see whether "lightcone cluster status" reports it as full, and check the network',
  other_ring: "has a different view of the ring: repeat this when the cluster is healthy",
  not_durable:
    "has no durable log, so it cannot replace a replica that is on disk: start it without --log memory and --sync off",
};

const describeObstacle = (node: string, obstacle: CleanupObstacle): string =>
  `${node} ${obstacleWords[obstacle]}.`;

/** With `id`, only that member cleans up. */
export async function cleanup(
  client: NodeClient,
  id: string | undefined,
  progress: Progress,
): Promise<Report> {
  const { node_id: asked } = await ask<Topology>(client, "GET", "/api/v1/topology");
  const { cluster_members: known } = await ask<Members>(client, "GET", "/gossip/members");
  const members = Object.values(known).filter(({ status }) => status !== "left");
  const chosen = members.filter(({ node_id }) => id === undefined || node_id === id);
  if (chosen.length === 0)
    throw new Failure(
      `${asked} knows no member ${id}. Its members are ${listed(members.map(({ node_id }) => node_id))}.`,
    );
  const outcomes: Outcome[] = [];
  /** A node goes on with its run when this command ends, but nobody begins those of the members after it. */
  const failWithRest = (error: unknown): never => {
    const rest = chosen.slice(outcomes.length + 1).map(({ node_id }) => node_id);
    if (!(error instanceof Failure) || !progress.isOver || rest.length === 0) throw error;
    throw new Failure(`${error.message} The cleanup of ${listed(rest)} has not begun: repeat the command.`);
  };
  for (const { node_id: node, address, status } of chosen) {
    const own = node === asked ? client : client.at(address);
    const first = status === "dead" ? describeObstacle(node, "dead") : await firstView(own, node);
    outcomes.push(
      typeof first === "string"
        ? {
            node_id: node,
            keys_cleaned_up: 0,
            keys_awaiting_cleanup: null,
            extra_copies: null,
            problems: [first],
          }
        : await cleanUpNode(own, first, progress).catch(failWithRest),
    );
  }
  const problems = new Set(outcomes.flatMap((outcome) => outcome.problems));
  const done = problems.size === 0;
  return {
    result: { done, members: outcomes },
    lines: [...outcomes.map((outcome) => lineOf(outcome) + extraCopiesOf(outcome)), ...problems],
    isGood: done,
  };
}

/** Resolves with a sentence when the member cannot be asked. */
async function firstView(client: NodeClient, node: string): Promise<CleanupView | string> {
  const absent = `${node} does not respond at ${client.address}. If it has another address from here, run "lightcone cluster cleanup ${node}" with that --url.`;
  try {
    const view = await ask<CleanupView>(client, "GET", cleanupPath);
    return view.node_id === node ? view : absent;
  } catch (error) {
    if (isAbsence(error)) return absent;
    throw error;
  }
}

/** A change of the ring or a restart ends a run, so another one is begun until nothing is left or an owner is missing. */
function cleanUpNode(client: NodeClient, first: CleanupView, progress: Progress): Promise<Outcome> {
  const { node_id: node } = first;
  let total = first.keys_cleaned_up;
  let cleaned = 0;
  /** The runs that were begun since a key was last dropped. */
  let tries = 0;
  return progress.follow<Outcome>(async () => {
    const view = await ask<CleanupView>(client, "GET", cleanupPath);
    const { status, keys_awaiting_cleanup: left, keys_cleaned_up: now, unconfirmed } = view;
    if (now !== total) tries = 0;
    // The node counts from 0 again after a restart.
    cleaned += now < total ? now : now - total;
    total = now;
    if (status === "ring_moving") return `${node} waits until no node is joining, leaving or resyncing.`;
    if (status === "counting") return `${node} looks for keys that it does not own.`;
    if (status === "idle") {
      const problems =
        left === 0 ? [] : unconfirmed.map(({ node_id, reason }) => describeObstacle(node_id, reason));
      if (left === 0 || (problems.length > 0 && tries >= triesMax))
        return {
          node_id: node,
          keys_cleaned_up: cleaned,
          keys_awaiting_cleanup: left,
          extra_copies: view.extra_copies ?? null,
          problems,
        };
      await ask(client, "POST", cleanupPath);
      tries += 1;
    }
    return `${node} has cleaned up ${withCommas(cleaned)} of ${counted(cleaned + left, "key")}.`;
  });
}

function lineOf({ node_id: node, keys_cleaned_up: cleaned, keys_awaiting_cleanup: left }: Outcome): string {
  if (left === null) return `${node} was left out.`;
  if (cleaned + left === 0) return `${node} has nothing to clean up.`;
  const kept = left === 0 ? "" : `, and keeps ${withCommas(left)} that not all owners have confirmed`;
  return `${node} has cleaned up ${counted(cleaned, "key")}${kept}.`;
}

function extraCopiesOf({ extra_copies: count }: Outcome): string {
  if (count === null || count === 0) return "";
  return ` It keeps ${counted(count, "key")} of other nodes, because a write asked for more than N replicas: the write had the parameter ?n=, or N was higher at that time.`;
}
