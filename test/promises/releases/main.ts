/** `npm run surface` makes this version's surface the baseline, for a release. `--print` only prints it. */
import { parseArgs } from "node:util";
import { recordBaseline, textOf } from "./baseline.ts";
import { manifest } from "./manifest.ts";
import { readSurface } from "./read/release.ts";

const { values } = parseArgs({ options: { print: { type: "boolean" } } });

if (values.print === true) process.stdout.write(textOf(await readSurface()));
else await recordBaseline("surface", manifest.version, readSurface);
