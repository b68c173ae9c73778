/** The command line of `lightcone maelstrom test`: Maelstrom's flags with its defaults, and Lightcone's own. */
import { Command, Option, type ParseOptionsResult } from "commander";
import type { ProgramSettings } from "../../../../shared/kinds/program/settings.ts";
import { type NemesisFault, nemesisFaults } from "../../../../shared/kinds/program/scenario/format.ts";
import { parseDuration } from "../../../../shared/text/parse-duration.ts";
import { consistencyModelsOption, maelstromRulesOption } from "../../../cli/check/model-options.ts";
import { tell } from "../../../terminal/print.ts";
import { choiceOf } from "../../../cli/arguments.ts";
import { junitOption } from "../../../cli/run/junit.ts";
import { listOf, parsed, parseSeed, wholeNumber } from "../../../cli/typed-values.ts";
import { keyDefaults } from "../../../../shared/workloads/key-pool.ts";
import { usualRunFolder } from "../../../cli/run/scenario-run.ts";
import { workloads } from "../../../../shared/workloads/all.ts";
import {
  binOption,
  decimal,
  latencyDistOption,
  latencyOption,
  nodeCountOption,
  rateOption,
  topologyOption,
  workloadOption,
  usualClientsPerNode,
  usualNames,
} from "./program-options.ts";

export interface TestFlags extends Omit<ProgramSettings, "command"> {
  readonly bin?: string;
  readonly nodeCount?: number;
  readonly nodes?: readonly string[];
  readonly node?: readonly string[];
  readonly nodesFile?: string;
  /** This and the two other times are in seconds. */
  readonly timeLimit: number;
  readonly minOperations?: number;
  readonly nemesisInterval: number;
  readonly finalWait: number;
  readonly rate: number;
  readonly concurrency?: { readonly count: number; readonly isPerNode: boolean };
  readonly nemesis?: readonly NemesisFault[];
  readonly availability?: "total" | number;
  readonly consistencyModels?: readonly string[];
  readonly maelstromRules?: boolean;
  readonly maxMsgsPerOp?: number;
  readonly maxStableMedian?: number;
  readonly maxStableLatency?: number;
  readonly testCount: number;
  readonly seed?: number;
  readonly logStderr?: boolean;
  readonly logNetSend?: boolean;
  readonly logNetRecv?: boolean;
  readonly out?: string;
  readonly force?: boolean;
  readonly json?: boolean;
  readonly junit?: string;
  readonly printScenario?: boolean;
}

const daySeconds = 86_400;

/** A plain number is seconds, as for Maelstrom. */
const seconds = (least: number, wanted: string) =>
  parsed((text) => {
    const ms = parseDuration(/^[\d.]+$/.test(text.trim()) ? `${text}s` : text);
    return ms !== null && ms >= least * 1_000 && ms <= daySeconds * 1_000 ? ms / 1_000 : null;
  }, `a number of seconds ${wanted}, a day at most`);

const parseConcurrency = parsed((text) => {
  const [, count, unit] = /^([1-9]\d{0,3})(n?)$/i.exec(text.trim()) ?? [];
  return count === undefined ? null : { count: Number(count), isPerNode: unit !== "" };
}, "a number of clients such as 10, or a number per node such as 2n");

const parseAvailability = (text: string): "total" | number =>
  text.toLowerCase() === "total" ? "total" : decimal(0, 1, "total, or a share from 0 to 1")(text);

const parseMs = decimal(0, daySeconds * 1_000, "a number of milliseconds");

/** Jepsen's flags for machines that it reaches by SSH, and for its own log. They change nothing here. */
const idleFlags = [
  "--username <name>",
  "--password <text>",
  "--ssh-private-key <text>",
  "--strict-host-key-checking",
  "--no-ssh",
  "--leave-db-running",
  "--logging-json",
];

/** Keeps the words as they were typed, for the command that repeats a run. */
export class TestCommand extends Command {
  typed: readonly string[] = [];

  override parseOptions(words: string[]): ParseOptionsResult {
    const end = words.includes("--") ? words.indexOf("--") : words.length;
    this.typed = words.map((word, index) => (index < end ? this.#withPlainDashes(word) : word));
    return super.parseOptions([...this.typed]);
  }

  /**
   * Web pages turn dashes into longer ones, and one line of the exercises has "–-nemesis". Taken as an argument of the
   * node, it would let a program pass without any partition.
   */
  #withPlainDashes(word: string): string {
    const [, name, value = ""] = /^(?:-?[\u2010-\u2015\u2212]+-?)([a-z-]+)(=.*)?$/s.exec(word) ?? [];
    const option = this.options.find(({ long, short }) => long === `--${name}` || short === `-${name}`);
    if (option === undefined) return word;
    tell(`note: "${word}" has a long dash, and is read as ${option.long}.`);
    return option.long! + value;
  }

  /** The typed words without these flags and their values. */
  typedWithout(flags: readonly string[]): string[] {
    const kept: string[] = [];
    for (let index = 0; index < this.typed.length; index++) {
      const word = this.typed[index]!;
      if (word === "--") return [...kept, ...this.typed.slice(index)];
      const option = this.options.find(({ long }) => long === word.split("=")[0]);
      if (option === undefined || !(option.hidden || flags.includes(option.long!))) kept.push(word);
      else if (option.required && !word.includes("=")) index += 1;
    }
    return kept;
  }

  /** The flags that were typed and have no effect. */
  idleFlags(): string[] {
    return this.options
      .filter((option) => option.hidden && this.getOptionValueSource(option.attributeName()) === "cli")
      .map(({ long }) => long!);
  }
}

export function commandWithFlags(): TestCommand {
  const command = new TestCommand("test");
  command.argument(
    "[arguments...]",
    'arguments for your program; write "--" before any that begin with a dash',
  );
  addClusterFlags(command.optionsGroup("Nodes:"));
  addLoadFlags(command.optionsGroup("Load and faults:"));
  addVerdictFlags(command.optionsGroup("Verdict:"));
  addOutputFlags(command.optionsGroup("Output:"));
  for (const flags of idleFlags) command.addOption(new Option(flags).hideHelp());
  return command;
}

function usualConcurrency(): string {
  const own = Object.entries(workloads).flatMap(([name, { clientsPerNode }]) =>
    clientsPerNode === undefined ? [] : `${clientsPerNode}n for ${name}`,
  );
  return [`${usualClientsPerNode}n`, ...own].join("; ");
}

function addClusterFlags(command: Command): void {
  command
    .addOption(binOption())
    .addOption(workloadOption())
    .addOption(nodeCountOption())
    .option("--nodes <names>", `their names, comma-separated (default: ${usualNames.join()})`, listOf(String))
    .option("-n, --node <name>", "one more name; may be repeated", listOf(String))
    .option("--nodes-file <file>", "a file with one name on each line")
    .addOption(topologyOption())
    .addOption(latencyOption())
    .addOption(latencyDistOption());
}

function addLoadFlags(command: Command): void {
  command
    .option("--time-limit <seconds>", "how long the load lasts", seconds(0.001, "above 0"), 60)
    .option(
      "--min-operations <count>",
      "go on past the time limit until this many operations were made",
      wholeNumber(1, 100_000),
    )
    .addOption(rateOption())
    .option(
      "--concurrency <count>",
      `the clients: 10, or 2n for two on each node (default: ${usualConcurrency()})`,
      parseConcurrency,
    )
    .option(
      "--key-count <count>",
      `how many keys are in use at once (default: ${keyDefaults.keyCount})`,
      wholeNumber(1, 100_000),
    )
    .option(
      "--max-txn-length <count>",
      "the maximum number of steps in a transaction",
      wholeNumber(1, 1_000),
      4,
    )
    .option(
      "--max-writes-per-key <count>",
      "replace a key with a new one after this many writes",
      wholeNumber(1),
      16,
    )
    .option(
      "--nemesis <faults>",
      `the faults, as a comma-separated list of ${nemesisFaults.join(", ")}`,
      listOf((word) => choiceOf(nemesisFaults)(word) as NemesisFault),
    )
    .option(
      "--nemesis-interval <seconds>",
      "the mean time between a fault and its end",
      seconds(0.01, "from 0.01"),
      10,
    )
    .option("--final-wait <seconds>", "the calm before the final reads", seconds(0, "from 0"), 10)
    .option("--seed <number>", "the seed of load and faults (default: a random one)", parseSeed)
    .option(
      "--test-count <count>",
      "the number of runs, each with a new seed; stops at the first that does not pass",
      wholeNumber(1),
      1,
    );
}

function addVerdictFlags(command: Command): void {
  command
    .option(
      "--availability <share>",
      "the share of operations that must succeed: total, or 0 to 1",
      parseAvailability,
    )
    .addOption(consistencyModelsOption())
    .addOption(maelstromRulesOption())
    .option(
      "--max-msgs-per-op <number>",
      "a limit on the servers' messages for each operation",
      decimal(0, 1e9, "a number such as 30"),
    )
    .option("--max-stable-median <ms>", "a limit on the median stable latency", parseMs)
    .option("--max-stable-latency <ms>", "a limit on the longest stable latency", parseMs);
}

function addOutputFlags(command: Command): void {
  command
    .option("--log-stderr", "show what the nodes write to stderr")
    .option("--log-net-send", "show each message when it is sent")
    .option("--log-net-recv", "show each message when it is delivered")
    .option(
      "--out <folder>",
      `the output folder of the run (default: ${usualRunFolder("<workload>", "<seed>")})`,
    )
    .option("--force", "use the folder even if it holds something else, which is set aside")
    .option("--json", "print the outcome as one JSON object")
    .addOption(junitOption())
    .option("--print-scenario", "print the scenario that these flags mean, and run nothing");
}
