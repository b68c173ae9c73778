/** Maelstrom's flags, with its defaults, that `maelstrom test` shares with `lab`. */
import { Option } from "commander";
import { latencyDistributions, topologyNames } from "../../../../shared/kinds/program/settings.ts";
import { parsed, wholeNumber } from "../../../cli/typed-values.ts";
import { workloadNames } from "../../../../shared/workloads/all.ts";

/** Parses a number that may have a fraction. */
export const decimal = (low: number, high: number, wanted: string): ((text: string) => number) =>
  parsed((text) => {
    const value = /^(\d+\.?\d*|\.\d+)(e\d+)?$/i.test(text.trim()) ? Number(text) : NaN;
    return value >= low && value <= high ? value : null;
  }, wanted);

/** Unless the workload needs more. */
export const usualClientsPerNode = 1;

/** Maelstrom's nodes where none are named. Its `--node-count` begins with n0. */
export const usualNames: readonly string[] = ["n1", "n2", "n3", "n4", "n5"];

export const nodesMax = 32;

export const binOption = (): Option =>
  new Option("--bin <program>", "your program: a file, or a command in quotes such as 'node echo.js'");

export const workloadOption = (): Option =>
  new Option("-w, --workload <name>", "the workload: the requests that clients send to the nodes")
    .choices(workloadNames)
    .default("lin-kv");

export const nodeCountOption = (): Option =>
  new Option("--node-count <count>", "the number of nodes, named n0, n1 and so on").argParser(
    wholeNumber(1, nodesMax),
  );

export const topologyOption = (): Option =>
  new Option("--topology <name>", "the topology that the broadcast workload sends to the nodes")
    .choices(topologyNames)
    .default("grid");

export const latencyOption = (): Option =>
  new Option("--latency <ms>", "the mean latency between nodes, in milliseconds")
    .argParser(decimal(0, 60_000, "a number of milliseconds from 0 to 60000"))
    .default(0);

export const latencyDistOption = (): Option =>
  new Option("--latency-dist <name>", "the distribution of the latency")
    .choices(latencyDistributions)
    .default("constant");

export const rateOption = (): Option =>
  new Option("--rate <number>", "requests per second over all clients; 0 for none")
    .argParser(decimal(0, 100_000, "a number of requests a second from 0 to 100000"))
    .default(5);
