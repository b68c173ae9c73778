/** `npm run walk -- [--seed N] [--minutes M] [--actions A] [--verbose]`: walks from that seed on, and prints each new failure. */
import { inspect, parseArgs } from "node:util";
import setup from "../../setup.ts";
import { describeFailure, walk } from "./walk.ts";

const { values } = parseArgs({
  options: {
    seed: { type: "string", default: String(Date.now() % 1_000_000) },
    minutes: { type: "string", default: "0" },
    verbose: { type: "boolean", default: false },
    actions: { type: "string", default: "150" },
  },
});
const [firstSeed, minutes, length] = [Number(values.seed), Number(values.minutes), Number(values.actions)];
if (![firstSeed, minutes, length].every((number) => number >= 0)) {
  process.stderr.write("--seed, --minutes and --actions take numbers.\n");
  process.exit(2);
}

const print = (line: string) => void process.stdout.write(`${line}\n`);

setup();
const until = Date.now() + minutes * 60_000;
const known = new Set<string>();
let [seed, total] = [firstSeed, 0];
do {
  const { actions, failures } = await walk(seed, length, values.verbose ? print : undefined).catch(
    (error: unknown) => {
      known.add(String(error));
      process.stdout.write(`The walk has failed: ${inspect(error)}\n`);
      return { actions: 0, failures: [] };
    },
  );
  total += actions;
  for (const failure of failures) {
    if (!known.has(failure.what)) process.stdout.write(`${describeFailure(failure)}\n`);
    known.add(failure.what);
  }
  process.stdout.write(
    `Seed ${seed++}: ${failures.length} findings. So far ${total} actions, ${known.size} findings.\n`,
  );
} while (Date.now() < until);
process.exit(known.size === 0 ? 0 : 1);
