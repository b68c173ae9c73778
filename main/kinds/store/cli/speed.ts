/** `lightcone speed`: one node against several, as a table. */
import { join } from "node:path";
import { Command, InvalidArgumentError, Option } from "commander";
import {
  type SpeedPlan,
  speedPlanSchema,
  type SpeedRow,
  speedSetting,
  throughputClients,
} from "../../../../shared/contract/speed.ts";
import { measureSpeed } from "../speed/measure.ts";
import { print, printJson, StatusLine, tell } from "../../../terminal/print.ts";
import { abortOnInterrupt } from "../../../worker/interrupts.ts";

const headings = ["nodes", "consistency", "median ms", "99 % ms", "writes/s", "failed"];

const lineOf = ({ nodes, consistency, medianMs, p99Ms, writesPerSecond, failed }: SpeedRow): string =>
  [nodes, consistency, medianMs.toFixed(2), p99Ms.toFixed(2), writesPerSecond, failed]
    .map((cell, column) => String(cell).padStart(headings[column]!.length))
    .join("  ");

function checked(plan: Partial<SpeedPlan>, expected: string): SpeedPlan {
  const parsed = speedPlanSchema.safeParse(plan);
  if (!parsed.success) throw new InvalidArgumentError(`It takes ${expected}.`);
  return parsed.data;
}

export function speedCommand(): Command {
  const usual = speedPlanSchema.parse({});
  return new Command("speed")
    .addOption(
      new Option("--nodes <count>", "size of a cluster, or several with commas")
        .argParser(
          (text) => checked({ nodes: text.split(",").map(Number) }, "numbers from 1 to 9, like 1,3,5").nodes,
        )
        .default(usual.nodes, usual.nodes.join()),
    )
    .option(
      "--seconds <number>",
      "length of each measurement",
      (text) => checked({ seconds: Number(text) }, "a number from 0.1 to 60").seconds,
      usual.seconds,
    )
    .option("--json", "print one JSON object per row")
    .action(async ({ json = false, ...plan }: SpeedPlan & { json?: boolean }) => {
      const signal = abortOnInterrupt(1);
      const line = new StatusLine();
      let printed = 0;
      if (!json) print(headings.join("  "));
      const end = await measureSpeed(
        join(import.meta.dirname, "worker.js"),
        plan,
        signal,
        ({ status, rows, words }) => {
          line.clear();
          for (const row of rows.slice(printed)) {
            if (json) printJson(row);
            else print(lineOf(row));
          }
          printed = rows.length;
          if (status === "running" && line.isTerminal) line.show(`${words}…`);
        },
      );
      if (end.status !== "done") {
        tell(end.words);
        process.exitCode = 1;
      } else if (!json)
        print("", `Latency with 1 client, throughput with ${throughputClients}. ${speedSetting}`);
    });
}
