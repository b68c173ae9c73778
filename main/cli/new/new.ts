/** `lightcone new`: writes working files to start from. */
import { Command } from "commander";
import { kindCommands } from "../../kinds/commands.ts";

export function newCommand(): Command {
  const starters = kindCommands.flatMap((kind) => kind.starter?.() ?? []);
  const command = new Command("new");
  for (const starter of starters) command.addCommand(starter);
  return command;
}
