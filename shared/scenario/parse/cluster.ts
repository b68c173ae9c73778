/** Checks whether the cluster, the load and the storm are possible. */
import { workloadFileOf } from "../workload/named.ts";
import { labLane } from "../../events/event.ts";
import { isOnlyReal } from "../only-real.ts";
import { formatDuration } from "../../text/settings/phrases.ts";
import type { FaultKind, Scenario } from "../schema.ts";
import { settingWithoutFiles } from "../schema/storage.ts";
import { latencyProblems } from "../../faults/network.ts";
import { isStormChoice, stormChoices } from "../../faults/table.ts";
import type { Problem } from "../../text/settings/problem.ts";
import { formatOf } from "../../kinds/formats.ts";

/** Most operations of a load and most faults of a storm. More are usually a mistake in a unit. */
const operationsMax = 1_000_000;
const faultsMax = 100_000;
const rateMin = 0.1;

const worksOnOneNode = (kind: FaultKind): boolean =>
  isStormChoice(kind)
    ? stormChoices[kind].worksOnOneNode
    : ["join", "kill-leader", "pause-leader"].includes(kind);

export function* clusterProblems(scenario: Scenario): Generator<Problem> {
  const { cluster, network, calm, storm, planned } = scenario;
  const { nodes } = cluster;
  const path = ["cluster", "nodes"];
  const seen = new Set<string>();
  for (const [index, node] of nodes.entries()) {
    const problem = seen.has(node)
      ? `the node "${node}" appears twice in the cluster`
      : node === labLane
        ? `"${labLane}" is reserved for the lab's own events: give the node another name`
        : null;
    if (problem !== null) yield { path: [...path, index], message: problem };
    seen.add(node);
  }
  yield* storageProblems(cluster);
  yield* latencyProblems(network?.latency, ["network", "latency"]);
  yield* loadProblems(scenario);
  yield* stormProblems(scenario);
  if (calm !== undefined && storm === undefined && planned?.until === undefined && !isOnlyReal(cluster)) {
    yield {
      path: ["calm"],
      message: `"calm" is the time after a storm, but the scenario has no "storm": use "end"`,
    };
  }
}

function* storageProblems({ clocks, storage }: Scenario["cluster"]): Generator<Problem> {
  const idle = settingWithoutFiles(storage ?? {});
  if (idle !== undefined)
    yield { path: ["cluster", "storage", idle], message: `"${idle}" is for a log in files: add "log: file"` };
  if (clocks !== "memory" || storage?.clocks === undefined) return;
  yield {
    path: ["cluster", "storage", "clocks"],
    message: `clocks are lost in every crash here ("clocks: memory"), so no clock store can be chosen`,
  };
}

function* loadProblems({ load, cluster }: Scenario): Generator<Problem> {
  if (load === undefined) return;
  // Such a load names the workload whose operations the steps make.
  if (load.for === 0 && workloadFileOf({ load }) === undefined)
    yield { path: ["load", "for"], message: `"for" of the load must be longer than 0` };
  if (load.rate < rateMin && !formatOf(cluster).hasOwnWorkload)
    yield {
      path: ["load", "rate"],
      message: `"rate" of the load must be at least ${rateMin}, not ${load.rate}`,
    };
  if (load.minOperations !== undefined && load.rate === 0)
    yield {
      path: ["load", "minOperations"],
      message: "a load with the rate 0 never reaches a count of operations: raise the rate",
    };
  if (load.minOperations !== undefined && load.actions !== undefined)
    yield {
      path: ["load", "minOperations"],
      message: `"minOperations" does not count actions: set "times" of each action instead`,
    };
  const total = Math.round((load.rate * load.for) / 1_000);
  if (total > operationsMax) {
    yield {
      path: ["load"],
      message: `${load.rate} operations a second for ${formatDuration(load.for)} are ${total}, more than ${operationsMax}: lower "rate" or "for"`,
    };
  }
  if (Object.values(load.mix).every((share = 0) => share === 0)) {
    yield {
      path: ["load", "mix"],
      message: "the mix of the load has no operation: give one a share above 0",
    };
  }
}

function* stormProblems({ storm, cluster }: Scenario): Generator<Problem> {
  if (storm === undefined) return;
  if (storm.for === 0) yield { path: ["storm", "for"], message: `"for" of the storm must be longer than 0` };
  if (storm.every === 0) {
    yield { path: ["storm", "every"], message: `"every" of the storm must be longer than 0` };
  } else if (storm.for / storm.every > faultsMax) {
    yield {
      path: ["storm"],
      message: `a fault every ${formatDuration(storm.every)} for ${formatDuration(storm.for)} makes more than ${faultsMax} faults: raise "every" or lower "for"`,
    };
  }
  if (storm.kinds !== undefined && storm.kinds > storm.faults.length) {
    yield {
      path: ["storm", "kinds"],
      message: `"kinds" asks for ${storm.kinds} kinds of faults in each run, but "faults" lists only ${storm.faults.length}`,
    };
  }
  if (cluster.nodes.length > 1) return;
  // A real server needs no other node to stop gracefully.
  const stopsAlone = (kind: FaultKind) => kind === "stop" && isOnlyReal(cluster);
  const [between] = storm.faults.filter((kind) => !worksOnOneNode(kind) && !stopsAlone(kind));
  if (between === undefined) return;
  yield {
    path: ["storm", "faults", storm.faults.indexOf(between)],
    message: `"${between}" happens between two nodes, and the cluster has one`,
  };
}
