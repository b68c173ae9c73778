/** `lightcone new`: writes working files to start from. */
import { Command } from "commander";
import { kindCommands } from "../kinds/commands.ts";

export function newCommand(): Command {
  const starters = kindCommands.flatMap((kind) => kind.starter?.() ?? []);
  const forms = starters.map((starter) => `new ${starter.name()} NAME`);
  const command = new Command("new").description(
    `Write a file to start from: ${forms.slice(0, -1).join(", ")}, or ${forms.at(-1)!}`,
  );
  for (const starter of starters) command.addCommand(starter);
  return command;
}
