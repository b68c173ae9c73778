/** `lightcone cluster status`: the cluster as one node sees it, and what each member says about its readiness and memory. */
import { describeBlockedJoin } from "../../../../../shared/kinds/store/replication/rebalance/progress.ts";
import { parseJson } from "../../../../../shared/text/json.ts";
import { listed } from "../../../../../shared/text/listed.ts";
import { plural } from "../../../../../shared/text/phrases.ts";
import { CallError, type NodeClient } from "../../../../http/node-client.ts";
import { aligned } from "../../../../../shared/text/layout.ts";
import type { raftStatus } from "../../worker/raft-view.ts";
import type { gossipMembers, status as nodeStatus, topology } from "../../worker/views.ts";
import { ask, type Progress, type Report } from "./asking.ts";
import { awaitedCleanup, fullNodes, memoryText, nearlyFullNodes, type Room } from "./room.ts";
import { zoneLines, zonesOf, zoneWarnings } from "./zones.ts";

export type Topology = ReturnType<typeof topology>;
export type Members = ReturnType<typeof gossipMembers>;
type NodeStatus = ReturnType<typeof nodeStatus>;

type Start = Pick<NodeStatus, "start">;

interface Member extends Room, Start {
  readonly address: string;
  readonly zone?: string;
  readonly status: string;
  /** Its phase on the ring; null when it has none yet. */
  readonly phase: string | null;
  /** Null when it cannot be asked from here. */
  readonly ready: boolean | null;
  readonly reasons: readonly string[];
  /** What it waits for, each with the way out. */
  readonly waits_for: readonly string[];
  /** Why the connection between it and the asked node is refused. */
  readonly refusal?: string;
}

const probeMs = 2_000;

export const status = (client: NodeClient, progress: Progress): Promise<Report> =>
  progress.follow(async () => {
    const result = await look(client);
    // A full node needs an operator, so waiting does not help.
    const isSettled = result.problems.length === fullNodes(result.members).length;
    if (!isSettled && !progress.isOver) return result.problems[0]!;
    return { result, lines: linesOf(result), isGood: result.healthy };
  });

async function look(client: NodeClient) {
  const [{ cluster_members: known }, ring, raft, { quorum }] = await Promise.all([
    ask<Members>(client, "GET", "/gossip/members"),
    ask<Topology>(client, "GET", "/api/v1/topology"),
    ask<ReturnType<typeof raftStatus>>(client, "GET", "/api/v1/raft"),
    ask<NodeStatus>(client, "GET", "/api/v1/status"),
  ]);
  const members = await Promise.all(
    Object.values(known)
      .map((member) => ({ ...member, phase: ring.nodes[member.node_id]?.phase ?? null }))
      .filter(({ status, phase }) => status !== "left" || (phase ?? "left") !== "left")
      .map(async ({ node_id, address, status, phase, refusal }): Promise<Member> => {
        const own = node_id === ring.node_id ? client : client.at(address);
        const [readiness, room] = await Promise.all([readinessOf(own), statusOf(own, node_id)]);
        const zone = ring.nodes[node_id]?.zone;
        return {
          node_id,
          address,
          ...(zone !== undefined && { zone }),
          status,
          phase,
          ...(refusal !== undefined && { refusal }),
          ...readiness,
          ...room,
        };
      }),
  );
  const groups = raft.groups.map(({ group, leader, voters }) => ({
    group,
    leader,
    voters,
    left_voters: voters.filter((voter) => ring.nodes[voter]?.phase === "left"),
  }));
  // From behind a port forward, no other member can be asked, and that says nothing about them.
  const reachesOthers = members.some(({ node_id, ready }) => node_id !== ring.node_id && ready !== null);
  // No keys move among nodes that all wait.
  const hasRing = members.some(
    ({ phase }) => phase !== null && phase !== "joining" && phase !== "rebuilding",
  );
  const zones = zonesOf(members);
  const problems = [
    ...members.flatMap((member) => problemsOf(member, reachesOthers, hasRing)),
    ...members.flatMap(({ start }) => (start?.lost_all ? start.message : [])),
    ...(ring.blocked_joins ?? []).map(describeBlockedJoin),
    ...unmetQuorums(members.length, quorum),
    ...groups
      .filter(({ leader }) => leader === null)
      .map(({ group }) => `Raft group ${group} has no leader.`),
    ...(raft.rival === undefined
      ? []
      : [`Strong requests are refused: ${raft.rival} has other Raft groups.`]),
  ];
  if (problems.length === 0 && !ring.settled) problems.push("Not all nodes know the newest ring yet.");
  problems.push(...fullNodes(members));
  const { node_id, epoch, may_be_lost = [] } = ring;
  return {
    node_id,
    healthy: problems.length === 0,
    epoch,
    members,
    ...(zones && { zones }),
    raft_groups: groups,
    problems,
    warnings: [
      ...missingReplicas(members.length, quorum),
      ...members.flatMap(({ start }) => (isWarning(start) && !start!.lost_all ? start!.message : [])),
      ...(zones && members.every(({ zone }) => zone !== undefined)
        ? zoneWarnings(zones, quorum, groups)
        : []),
      ...nearlyFullNodes(members),
      ...awaitedCleanup(members),
      ...groups.flatMap(({ group, voters, left_voters }) =>
        left_voters.map(
          (voter) =>
            `${voter} has left, but still counts among the ${voters.length} voters of Raft group ${group}: add a node to take over its vote.`,
        ),
      ),
    ],
    may_be_lost,
  };
}

/** A member that cannot be asked gives no status and no fields. */
async function probe<Body>(
  client: NodeClient,
  path: string,
): Promise<{ status?: number; body: Partial<Body> }> {
  try {
    const { status, body } = await client.request({ path, timeoutMs: probeMs });
    return { status, body: parseJson(body.toString()) ?? {} };
  } catch (error) {
    if (error instanceof CallError) return { body: {} };
    throw error;
  }
}

async function readinessOf(client: NodeClient): Promise<Pick<Member, "ready" | "reasons" | "waits_for">> {
  const { status, body } = await probe<Pick<Member, "reasons" | "waits_for">>(client, "/readyz");
  const { reasons = [], waits_for = [] } = body;
  return { ready: status === 200 || (status === 503 ? false : null), reasons, waits_for };
}

async function statusOf(client: NodeClient, node: string): Promise<Omit<Room, "node_id"> & Start> {
  const { body } = await probe<NodeStatus>(client, "/api/v1/status");
  const { memory = null, keys_awaiting_cleanup = null, start } = body.node_id === node ? body : {};
  return { memory, keys_awaiting_cleanup, ...(start && { start }) };
}

const isWarning = (start: Start["start"]): boolean => start?.may_lack_writes === true;

function problemsOf(
  { node_id: node, address, status, phase, ready, reasons, refusal, memory }: Member,
  reachesOthers: boolean,
  hasRing: boolean,
): string[] {
  if (status === "dead" || status === "suspected") {
    const counts = `${node} counts as ${status}, but`;
    if (refusal !== undefined)
      return [`${counts} a node runs at ${address}, and the connection is refused: ${refusal}.`];
    // Only the member itself reports its memory.
    if (memory !== null)
      return [`${counts} runs at ${address}. Check its log, and the network between it and the other nodes.`];
  }
  if (status === "dead")
    return [
      `${node} is dead: start it again, or run "lightcone cluster evict ${node}" if it will not come back.`,
    ];
  if (status === "suspected") return [`${node} is suspected: it does not respond.`];
  if (phase !== "serving" && !hasRing && ready === false)
    return [`${node} is not ready. ${reasons.join(" ")}`];
  if (phase !== "serving") return [`${node} is ${phase ?? "joining"}: its keys are moving.`];
  if (ready === null && reachesOthers)
    return [`${node} does not respond at its address ${address}: check its --advertise, and the firewall.`];
  return ready === false ? [`${node} is not ready. ${reasons.join(" ")}`] : [];
}

/** Members that do not serve are problems of their own, so only the size of the ring counts here. */
function unmetQuorums(size: number, { r, w }: NodeStatus["quorum"]): string[] {
  const unmet = [...(size < r ? [`R = ${r}`] : []), ...(size < w ? [`W = ${w}`] : [])];
  if (unmet.length === 0) return [];
  return [
    `The ring has ${plural(size, "node")}, too few for ${listed(unmet)}. Such requests fail until more nodes join: start them with --seed-node.`,
  ];
}

const missingReplicas = (size: number, { n }: NodeStatus["quorum"]): string[] =>
  size < n ? [`Each key has only ${size} of its ${n} replicas: add ${plural(n - size, "node")}.`] : [];

/** A member that is cut off would blame the others. */
const nextSteps = (members: readonly Member[]): string[] =>
  members.flatMap(({ status, waits_for }) => (status === "alive" ? waits_for : []));

function linesOf(result: Awaited<ReturnType<typeof look>>): string[] {
  const { node_id: node, members, raft_groups: groups, problems } = result;
  const rows = members.map(({ address, status, phase, ready, ...room }) => [
    room.node_id,
    address,
    status,
    phase ?? "none",
    ready === null ? "unknown" : ready ? "yes" : "no",
    memoryText(room),
  ]);
  return [
    `${node} knows ${plural(members.length, "member")}:`,
    ...aligned([["NODE", "ADDRESS", "STATUS", "RING", "READY", "MEMORY"], ...rows]),
    ...zoneLines(result.zones ?? {}),
    ...groups.flatMap(({ group, leader, voters, left_voters: left }) => {
      const present = voters.filter((voter) => !left.includes(voter));
      return leader === null
        ? []
        : [`${leader} leads Raft group ${group}, in which ${listed(present)} can vote.`];
    }),
    ...members.flatMap(({ start }) => (isWarning(start) ? [] : (start?.message ?? []))),
    ...lossesIn(result),
    ...result.warnings,
    ...(problems.length === 0 ? ["The cluster is healthy."] : new Set([...problems, ...nextSteps(members)])),
  ];
}

export const lossesIn = ({ may_be_lost: losses = [] }: Pick<Topology, "may_be_lost">): string[] =>
  losses.map(({ held_only_by: nodes }) => `Writes that only ${listed(nodes)} had acknowledged may be lost.`);
