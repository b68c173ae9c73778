/** Turns the flags of `maelstrom test` into an ordinary scenario, which `lightcone run` can play again. */
import { basename } from "node:path";
import { badInput } from "../../../../shared/contract/errors.ts";
import { withoutAbsent } from "../../../../shared/fields.ts";
import { programKind, programNodes } from "../../../../shared/kinds/program/settings.ts";
import { parseScenario, ScenarioError } from "../../../../shared/scenario/parse.ts";
import type { Scenario } from "../../../../shared/scenario/schema.ts";
import { scenarioToYaml } from "../../../../shared/scenario/write.ts";
import { readText } from "../../../files/text.ts";
import { commandOf } from "../lab/command.ts";
import type { TestFlags } from "./flags.ts";
import { nodesMax, usualClientsPerNode, usualNames } from "./program-options.ts";
import { workloads } from "../../../../shared/workloads/all.ts";

const clientsMax = 1_000;

/** `args` are for the program. Throws LabError when the flags do not fit together, or the program cannot run. */
export function scenarioOfFlags(
  flags: TestFlags,
  args: readonly string[],
): { scenario: Scenario; text: string } {
  if (flags.bin === undefined)
    throw badInput(
      "--bin is missing: name your program, as in --bin ./node.py. To get one: lightcone new program node.py",
    );
  const nodes = nodesOf(flags);
  const clients = clientsOf(flags, nodes.length);
  const expect = expectationsOf(flags);
  const command = commandOf(flags.bin, args);
  const { workload, topology, latencyDist, keyCount, maxTxnLength, maxWritesPerKey, nemesis = [] } = flags;
  const latency = `${flags.latency}ms`;
  const settings = {
    command,
    workload,
    topology,
    latency,
    latencyDist,
    keyCount,
    maxTxnLength,
    maxWritesPerKey,
  };
  const time = `${flags.timeLimit}s`;
  const source = {
    name: `${workload} with ${programName(command)}`.slice(0, 100),
    cluster: { kind: programKind, nodes, settings: withoutAbsent(settings) },
    load: { for: time, minOperations: flags.minOperations, rate: flags.rate, clients },
    storm:
      nemesis.length === 0
        ? undefined
        : { for: time, every: `${flags.nemesisInterval}s`, faults: [...new Set(nemesis)] },
    calm: workloads[workload].isEventual ? `${flags.finalWait}s` : undefined,
    expect,
  };
  try {
    const scenario = parseScenario(JSON.stringify(source), "");
    return { scenario, text: scenarioToYaml(scenario) };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    // The user has not seen the scenario, so its line would mislead.
    throw badInput(`These flags cannot be used: ${error.problem}`);
  }
}

/** "node.py" for `python3 -u /home/ann/node.py`. */
const programName = (command: readonly string[]): string =>
  basename(command.find((word) => /[/\\]/.test(word)) ?? command[0]!);

/** As in Maelstrom, `--node-count` comes before the flags with names, and these add up. */
function nodesOf({ nodeCount, nodesFile, nodes = [], node = [] }: TestFlags): string[] {
  if (nodeCount !== undefined) return programNodes(nodeCount);
  const inFile =
    nodesFile === undefined ? [] : (readText(nodesFile, { bytesMax: 2 ** 16 }).match(/\S+/g) ?? []);
  if (nodesFile !== undefined && inFile.length === 0)
    throw badInput(`${nodesFile} names no node: write one name on each line.`);
  const names = [...inFile, ...nodes, ...node];
  if (names.length === 1 && /^\d+$/.test(names[0]!))
    throw badInput(
      `"${names[0]}" would be the name of one node: for that many nodes, write --node-count ${names[0]}.`,
    );
  if (names.length > nodesMax)
    throw badInput(`${names.length} nodes are too many: name ${nodesMax} at most.`);
  return names.length === 0 ? [...usualNames] : names;
}

function clientsOf({ workload, concurrency }: TestFlags, nodes: number): number {
  const clientsPerNode = workloads[workload].clientsPerNode ?? usualClientsPerNode;
  const step = clientsPerNode * nodes;
  if (concurrency === undefined) return step;
  const clients = concurrency.count * (concurrency.isPerNode ? nodes : 1);
  if (clients > clientsMax)
    throw badInput(`--concurrency asks for ${clients} clients: take ${clientsMax} at most.`);
  if (clientsPerNode > 1 && clients % step !== 0)
    throw badInput(
      `${workload} needs ${clientsPerNode} clients on each node for each key: write --concurrency ${Math.ceil(clients / step) * clientsPerNode}n.`,
    );
  return clients;
}

/** Each limit is an expectation of its own, so that a grader can give points for each. */
function expectationsOf(flags: TestFlags): object[] {
  const { workload, availability, consistencyModels, maelstromRules } = flags;
  const limits = [
    flags.maxMsgsPerOp === undefined ? [] : { msgsPerOp: flags.maxMsgsPerOp },
    flags.maxStableMedian === undefined ? [] : { stableMedian: `${flags.maxStableMedian}ms` },
    flags.maxStableLatency === undefined ? [] : { stableLatency: `${flags.maxStableLatency}ms` },
  ].flat();
  // Maelstrom ignores the models for other workloads, and scripts pass them to all.
  const consistency = workload.startsWith("txn-") ? consistencyModels : undefined;
  return [
    { workload: { availability, consistency, maelstromRules } },
    ...limits.map((figures) => ({ figures })),
  ];
}
