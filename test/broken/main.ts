/**
 * Proof that the checks can fail. Ends with 0 only if each broken core or store was found.
 *
 * - `npm run -s test:broken [-- name…]` finds each core and store once. "cores" and "stores" name all of their kind.
 * - `npm run -s hunt:broken [-- name…]` hunts each core five times, and prints the median number of seeds. With
 *   `--no-minimise`, the first failure is not minimised, which takes most of the time.
 */
import { parseArgs } from "node:util";
import { failureLines } from "../failure.ts";
import { brokenCores } from "./cores.ts";
import { findCores, findStores } from "./find.ts";
import { measureCores } from "./measure.ts";
import { brokenStores } from "./stores.ts";

const { values: flags, positionals: names } = parseArgs({
  options: { measure: { type: "boolean" }, "no-minimise": { type: "boolean" } },
  allowPositionals: true,
});

const known = ["cores", "stores", ...[...brokenCores, ...brokenStores].map(({ name }) => name)];
const unknown = names.find((name) => !known.includes(name));
if (unknown !== undefined) {
  process.stderr.write(`There is no broken core or store "${unknown}". There are: ${known.join(", ")}.\n`);
  process.exit(2);
}

const isNamed = (...ways: string[]) => ways.some((way) => names.includes(way));
const cores = brokenCores.filter(({ name }) => names.length === 0 || isNamed("cores", name));
const stores = brokenStores.filter(({ name }) =>
  names.length === 0 ? !flags.measure : isNamed("stores", name),
);

const missed = [
  ...(await (flags.measure ? measureCores(cores, flags["no-minimise"] ? 0 : 2_000) : findCores(cores))),
  ...(await findStores(stores)),
];
if (missed.length === 0)
  process.stdout.write(`Found ${cores.length} broken cores and ${stores.length} broken stores.\n`);
const script = flags.measure ? "hunt:broken" : "test:broken";
for (const name of missed) {
  const kind = cores.some((core) => core.name === name) ? "core" : "store";
  process.stdout.write(`${failureLines(`The broken ${kind} ${name} was not found.`, script, [name])}\n`);
}
process.exitCode = missed.length === 0 ? 0 : 1;
