/**
 * A user's program on the command line: its starter file, and flags of `lightcone lab`. These are a short way to give
 * --kind, --settings, --nodes and --load.
 */
import { type Command, Option } from "commander";
import { programKind, type ProgramSettings } from "../../../shared/kinds/program/settings.ts";
import { calmRate } from "../../../shared/lab/load.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import { type KindCommands, loadRate, ofOtherKinds } from "../../cli/kind-commands.ts";
import { commandOf } from "./lab/command.ts";
import {
  binOption,
  latencyDistOption,
  latencyOption,
  nodeCountOption,
  topologyOption,
  workloadOption,
} from "./cli/program-options.ts";
import { newProgramCommand } from "./cli/new.ts";

interface ProgramFlags extends Pick<ProgramSettings, "workload" | "topology" | "latency" | "latencyDist"> {
  readonly bin?: string;
  readonly nodeCount?: number;
  readonly rate?: number;
  readonly load?: number;
  readonly pace?: string;
}

const settingOptions = () => [workloadOption(), topologyOption(), latencyOption(), latencyDistOption()];

function addProgramFlags(command: Command): void {
  const options = [
    binOption().conflicts([...ofOtherKinds, "settings"]),
    ...settingOptions(),
    nodeCountOption().conflicts("nodes"),
    new Option("--rate <number>", `requests a second, like --load (default: ${calmRate})`)
      .argParser(loadRate)
      .conflicts("load"),
  ];
  for (const option of options) command.addOption(option.helpGroup("Your own program:"));
  command.addHelpText("after", `\nWith --bin, the arguments after "--" go to the program.`);
}

/** Gives the lab's own flags the values that --bin stands for. With --bin, `named` are the program's arguments. */
function takeProgram(command: Command, named: readonly string[]): void {
  const refuse = (text: string): never => command.error(`error: ${text}`, { exitCode: 2 });
  const { bin, workload, topology, latency, latencyDist, nodeCount, rate, load, pace } =
    command.opts<ProgramFlags>();
  if (bin === undefined) {
    const stray = [...settingOptions(), nodeCountOption(), new Option("--rate")].find(
      (option) => command.getOptionValueSource(option.attributeName()) === "cli",
    );
    if (stray !== undefined) refuse(`${stray.long} is for your own program: name it with --bin`);
    return;
  }
  if (pace === "slow")
    refuse("a program runs at real speed, because its timers are real: use --latency instead of --pace");
  const set = (name: string, value: unknown) => command.setOptionValueWithSource(name, value, "implied");
  try {
    set("settings", { command: commandOf(bin, named), workload, topology, latency, latencyDist });
  } catch (error) {
    refuse(messageOf(error));
  }
  set("kind", programKind);
  set("load", rate ?? load ?? calmRate);
  if (nodeCount !== undefined) set("nodes", nodeCount);
}

export const programCommands: KindCommands = {
  starter: newProgramCommand,
  addLabFlags: addProgramFlags,
  takeLabFlags: takeProgram,
  takesArguments: (lab) => lab.opts<ProgramFlags>().bin !== undefined,
};
