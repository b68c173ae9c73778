/**
 * A run in a process of its own, which a shell command holds up when the calm begins. Prints the verdict, the warnings of
 * its report, and times on the clock of its events, as JSON.
 */
import { execFileSync } from "node:child_process";
import { runScenario } from "../../../main/scenario/real-run.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { standstillsIn, standstillWarnings } from "../../../shared/trace/standstills.ts";

const [text, command] = process.argv.slice(2) as [string, string];
const { record, verdict } = await runScenario({
  scenario: parseScenario(text, "frozen.yaml"),
  seed: 1,
  workerEntry: "",
  version: "0.0.0",
  onProgress: ({ words }) => words.endsWith("to catch up") && execFileSync("sh", ["-c", command]),
});
const { events, calls, span } = record;
const isFinal = (client: string) => client.startsWith("final-");
process.stdout.write(
  JSON.stringify({
    verdict,
    warnings: standstillWarnings(events),
    standstills: standstillsIn(events),
    loadEndedAt: span!.from + calls.findLast(({ call }) => !isFinal(call.client))!.returnedAt!,
    finalReadAt: span!.from + calls.find(({ call }) => isFinal(call.client))!.invokedAt,
  }),
);
