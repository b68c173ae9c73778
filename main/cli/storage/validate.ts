/** `lightcone validate`: checks whether a directory or file still holds what was written there, or a system file. Changes nothing. */
import { Command } from "commander";
import { setImmediate } from "node:timers/promises";
import { abortOnInterrupt } from "../../worker/interrupts.ts";
import { print, printJson, tell } from "../../terminal/print.ts";
import { refusing } from "../refuse.ts";
import { check, type CheckHooks } from "./check.ts";
import { exitCodes } from "./report.ts";
import { reportLines } from "./report-lines.ts";
import { targetAt } from "./target.ts";
import { kindCommands } from "../../kinds/commands.ts";
import { installedPath } from "../../files/installation.ts";

/** Time before the first message about progress, and between later ones. */
const progressMs = 1_000;

export function validateCommand(): Command {
  return new Command("validate")
    .argument(
      "<path>",
      "a data directory, its log, a log segment, a snapshot, a clock file, node.db, a recording or a system file",
    )
    .option("--json", "print everything as one JSON object")
    .addHelpText("after", helpText)
    .action(
      refusing(async (path: string, flags: { json?: boolean }) => {
        const [own] = kindCommands.flatMap((kind) => kind.validatorOf?.(path) ?? []);
        if (own !== undefined) return own(flags.json === true);
        const report = await check(targetAt(path), checkHooks());
        if (flags.json) printJson(report);
        else print(...reportLines(report));
        return exitCodes[report.verdict];
      }),
    );
}

const helpText = `
Every checksum is verified, and nothing is changed. The node may be running.

An unfinished last write (a torn tail) is not damage: it was never acknowledged, and the node truncates it at startup.
The recovery guide explains each kind of damage and how to recover from it:
${installedPath("docs", "recovery.md")}

For a system file (.yaml), it prints the first mistake, or the commands and files of each node. Nothing is started.`;

/** Ends at the first interrupt. On a terminal it shows what is being checked. */
function checkHooks(): CheckHooks {
  const interrupt = abortOnInterrupt(exitCodes.unknown);
  let reportedAt = performance.now();
  return {
    pause: async () => {
      await setImmediate();
      if (interrupt.aborted) throw new Error("Interrupted: the check is incomplete, so there is no verdict.");
    },
    progress: (text) => {
      if (!process.stderr.isTTY || performance.now() - reportedAt < progressMs) return;
      reportedAt = performance.now();
      tell(`${text} …`);
    },
  };
}
