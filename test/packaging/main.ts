/**
 * Runs ./first-steps.ts with an installed command, for .ci/install and .ci/packages. With WORDS, it runs only the steps
 * whose line contains them.
 *
 *   node test/packaging/main.ts COMMAND [WORDS]
 */
import { resolve } from "node:path";
import { messageOf } from "../../shared/text/phrases.ts";
import { firstSteps } from "./first-steps.ts";
import { InstalledCommand } from "./installed-command.ts";

const [program, words = ""] = process.argv.slice(2);
const steps = firstSteps().filter(({ line }) => line.includes(words));
if (program === undefined || steps.length === 0)
  throw new Error(
    "Give the path of a command lightcone, and optionally some words of one of its first steps.",
  );

for (const { line, isSkipped, run } of steps) {
  process.stdout.write(`== ${program}: ${line}\n`);
  if (isSkipped?.()) continue;
  const command = new InstalledCommand([resolve(program)]);
  await run(command).catch((error: unknown) => {
    process.stderr.write(`FAILED: ${messageOf(error)}\n`);
    process.exitCode = 1;
  });
  command[Symbol.dispose]();
}
