/** Real servers on the command line. The flag --system of `lightcone lab` is a short way to give --kind. */
import { type Command, Option } from "commander";
import type { CommandParams } from "../../../shared/contract/contract.ts";
import { isSystemKind, shippedSystems } from "../../../shared/kinds/system/kind.ts";
import { calmRate } from "../../../shared/lab/load.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import { type KindCommands, ofOtherKinds } from "../../cli/kind-commands.ts";
import { systemNamed } from "./lab/named.ts";
import { typedPath } from "../../cli/arguments.ts";
import { tell } from "../../terminal/print.ts";
import { newApplicationCommand, newSystemCommand, newWorkloadCommand } from "./cli/new.ts";
import { namesSystem, validateSystem } from "./cli/validate.ts";

interface SystemFlags extends Pick<
  CommandParams<"cluster.new">,
  "nodes" | "settings" | "clientsAt" | "load"
> {
  readonly system?: string;
  readonly pace?: string;
}

function addSystemFlags(command: Command): void {
  const options = [
    new Option("--system <name or file>", `run ${shippedSystems.join(", ")}, or the servers of a system file`)
      .argParser(typedPath)
      .conflicts([...ofOtherKinds, "bin"]),
    new Option(
      "--clients-at <node>",
      "place your own clients at this node, so that faults on its links affect them too (default: none reach them)",
    ),
  ];
  for (const option of options) command.addOption(option.helpGroup("Real servers:"));
}

/** Gives the lab's own flags the values that --system stands for. A missing server ends the command here. */
function takeSystem(command: Command): void {
  const refuse = (text: string): never => command.error(`error: ${text}`, { exitCode: 2 });
  const { system, nodes, settings, clientsAt, load = calmRate, pace } = command.opts<SystemFlags>();
  if (system === undefined) {
    if (clientsAt !== undefined) refuse("--clients-at is for real servers: name them with --system");
    return;
  }
  if (pace === "slow")
    refuse("real servers run at real speed: leave out --pace, and delay their links in the window");
  try {
    command.setOptionValueWithSource(
      "kind",
      systemNamed({ kind: system, nodes, settings, clientsAt }).kind,
      "implied",
    );
  } catch (error) {
    refuse(messageOf(error));
  }
  command.setOptionValueWithSource("load", load, "implied");
}

export const systemCommands: KindCommands = {
  starter: () => [newSystemCommand(), newWorkloadCommand(), newApplicationCommand()],
  validatorOf: (path) => (namesSystem(path) ? (isJson) => validateSystem(path, isJson) : undefined),
  addLabFlags: addSystemFlags,
  takeLabFlags: takeSystem,
  beforeStart(kind) {
    if (isSystemKind(kind)) tell("The servers are starting.");
  },
};
