/**
 * `npm run surface` records the surface of this version in ./surfaces.
 *
 * `--from FOLDER` reads other sources, which need a link to this `node_modules`. `--name` names the file otherwise than
 * by its version, and `--print` writes no file.
 */
import { existsSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { manifestOf, readRelease } from "./read/release.ts";
import { surfacesFolder, textOf } from "./surface.ts";

const { values } = parseArgs({
  options: { from: { type: "string" }, name: { type: "string" }, print: { type: "boolean" } },
});
const root = resolve(values.from ?? join(import.meta.dirname, "../../.."));
const file = join(surfacesFolder, `${values.name ?? manifestOf(root).version}.yaml`);

if (values.print === true) process.stdout.write(textOf(await readRelease(root)));
else if (existsSync(file)) {
  console.error(`${file} exists, and a release does not change: set a new version first.`);
  process.exitCode = 2;
} else {
  writeFileSync(file, textOf(await readRelease(root)));
  console.log(`Wrote ${file}.`);
}
