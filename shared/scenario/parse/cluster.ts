/** Checks whether the cluster, the load and the storm are possible. */
import { withoutAbsent } from "../../fields.ts";
import { problemOfSettings, replicationDefaults } from "../../store/replication/settings.ts";
import { labLane } from "../../trace/event.ts";
import { quorumOf } from "../store/quorum.ts";
import type { FaultKind, Scenario } from "../schema.ts";
import { isStrong } from "../store/strong.ts";
import { formatDuration } from "../describe.ts";
import { latencyProblems } from "./actions.ts";
import { type Path, type Problem } from "../../text/settings/problem.ts";

/** Most operations of a load and most faults of a storm. More are usually a mistake in a unit. */
const operationsMax = 1_000_000;
const faultsMax = 100_000;

/**
 * Most nodes of a cluster with gossip. Each event has a clock with an entry for every node, and the number of events
 * before the cluster is at rest grows with the square of its size. 100 nodes need 1.6 GB, and 200 would need 12 GB.
 */
const membersMax = 100;

const onOneNode: ReadonlySet<FaultKind> = new Set<FaultKind>([
  "kill",
  "join",
  "pause",
  "clock",
  "lose-clock",
  "slow-disk",
  "tear",
  "disk-error",
  "kill-leader",
  "pause-leader",
]);

export function* clusterProblems(scenario: Scenario): Generator<Problem> {
  const { cluster, network, calm, storm, planned } = scenario;
  const { nodes } = cluster;
  const path = ["cluster", "nodes"];
  const seen = new Set<string>();
  for (const [index, node] of nodes.entries()) {
    const problem = seen.has(node)
      ? `the node "${node}" stands twice in the cluster`
      : node === labLane
        ? `"${labLane}" is where the lab writes down its own acts: give the node another name`
        : null;
    if (problem !== null) yield { path: [...path, index], message: problem };
    seen.add(node);
  }
  if (cluster.gossip && nodes.length > membersMax) {
    yield {
      path,
      message: `a cluster of ${nodes.length} nodes does not fit into memory: take at most ${membersMax}, or "gossip: false", with which nodes do not look for each other`,
    };
  }
  yield* quorumProblems(cluster, nodes.length, ["cluster"]);
  yield* replicationProblems(cluster);
  yield* storageProblems(cluster);
  yield* latencyProblems(network?.latency, ["network", "latency"]);
  yield* loadProblems(scenario);
  yield* stormProblems(scenario);
  if (calm !== undefined && storm === undefined && planned?.until === undefined) {
    yield { path: ["calm"], message: `"calm" follows a storm, and there is none: use "end"` };
  }
}

function* replicationProblems({ replication = {}, requestTimeout }: Scenario["cluster"]): Generator<Problem> {
  const settings = { ...replicationDefaults, ...withoutAbsent(replication) };
  const message = problemOfSettings(settings, requestTimeout);
  if (message !== null) yield { path: ["cluster", "replication"], message: message.replace(/\.$/, "") };
}

function* storageProblems({ clocks, storage }: Scenario["cluster"]): Generator<Problem> {
  if (clocks !== "memory" || storage?.clocks === undefined) return;
  yield {
    path: ["cluster", "storage", "clocks"],
    message: `clocks are lost in every crash here ("clocks: memory"), so no store of them can be chosen`,
  };
}

interface PartOfQuorum {
  readonly n?: number | undefined;
  readonly r?: number | undefined;
  readonly w?: number | undefined;
}

/** `usual`: the values for absent fields. Without it, majorities of `n`. */
export function* quorumProblems(
  { n, r, w }: PartOfQuorum,
  nodes: number,
  path: Path,
  usual: PartOfQuorum = {},
): Generator<Problem> {
  if (n !== undefined && n > nodes) {
    yield { path: [...path, "n"], message: `n = ${n} copies need ${n} nodes, and there are ${nodes}` };
    return;
  }
  const copies = n ?? usual.n ?? Math.min(3, nodes);
  for (const [name, wanted] of [
    ["r", r ?? (n === undefined ? undefined : usual.r)],
    ["w", w ?? (n === undefined ? undefined : usual.w)],
  ] as const) {
    if (wanted === undefined || wanted <= copies) continue;
    const at = (name === "r" ? r : w) === undefined ? "n" : name;
    yield {
      path: [...path, at],
      message: `${name} = ${wanted} can never be met: a key has n = ${copies} ${copies === 1 ? "copy" : "copies"}`,
    };
  }
}

function* loadProblems({ load, cluster }: Scenario): Generator<Problem> {
  if (load === undefined) return;
  if (load.for === 0) yield { path: ["load", "for"], message: `a load "for" no time does nothing` };
  const total = Math.round((load.rate * load.for) / 1_000);
  if (total > operationsMax) {
    yield {
      path: ["load"],
      message: `${load.rate} operations a second for ${formatDuration(load.for)} are ${total}, more than ${operationsMax}: lower "rate" or "for"`,
    };
  }
  if (Object.values(load.mix).every((share) => share === 0)) {
    yield {
      path: ["load", "mix"],
      message: "the mix of the load has no operation: give one a share above 0",
    };
  }
  const consistency = load.consistency === "any" ? undefined : load.consistency;
  if (load.mix.cas && !load.prefixes.some((prefix) => isStrong({ key: `${prefix}1`, consistency }, cluster)))
    yield { path: ["load", "mix", "cas"], message: `"cas" needs strong keys: add "consistency: strong"` };
  const { n, r, w } = load;
  const fixed = { n, r: r === "any" ? undefined : r, w: w === "any" ? undefined : w };
  yield* quorumProblems(fixed, cluster.nodes.length, ["load"], cluster);
}

function* stormProblems({ storm, cluster }: Scenario): Generator<Problem> {
  if (storm === undefined) return;
  if (storm.for === 0) yield { path: ["storm", "for"], message: `a storm "for" no time does nothing` };
  if (storm.every === 0) {
    yield { path: ["storm", "every"], message: "a storm with a fault every 0 ms would never get on" };
  } else if (storm.for / storm.every > faultsMax) {
    yield {
      path: ["storm"],
      message: `a fault every ${formatDuration(storm.every)} for ${formatDuration(storm.for)} makes more than ${faultsMax} faults: raise "every" or lower "for"`,
    };
  }
  if (storm.kinds !== undefined && storm.kinds > storm.faults.length) {
    yield {
      path: ["storm", "kinds"],
      message: `each run is to have ${storm.kinds} kinds of faults, and "faults" has ${storm.faults.length}`,
    };
  }
  const { n } = quorumOf(cluster);
  const forGood = storm.faults.indexOf("lose-node");
  if (forGood >= 0 && cluster.nodes.length <= n) {
    yield {
      path: ["storm", "faults", forGood],
      message: `"lose-node" leaves as many nodes as a key has copies, and the cluster has no more than these ${n}`,
    };
  }
  if (cluster.nodes.length > 1) return;
  const [between] = storm.faults.filter((kind) => !onOneNode.has(kind));
  if (between === undefined) return;
  yield {
    path: ["storm", "faults", storm.faults.indexOf(between)],
    message: `"${between}" happens between two nodes, and the cluster has one`,
  };
}
