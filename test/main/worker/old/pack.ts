/**
 * Packs the node program of a release. The same build gives the same bytes.
 *
 *     git worktree add ../release 139d98c
 *     (cd ../release && npm ci)
 *     node main/node.mjs test/main/worker/old/pack.ts ../release 139d98c
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { zipSync } from "fflate";
import { archiveOf, release } from "./release.ts";

const [checkout, commit] = process.argv.slice(2);
if (checkout === undefined || commit === undefined)
  throw new Error("Name the folder in which the release was built, and its commit.");

const built = join(checkout, "dist", "main");
const read = (name: string) => readFileSync(join(built, name));
// A set also visits what is added during the loop, so it ends with all chunks that these entries need.
const chunks = new Set(["worker.js", ...(commit === release ? ["hunt-worker.js"] : [])]);
for (const chunk of chunks)
  for (const [, name] of String(read(chunk)).matchAll(/(?:from|import) "\.\/([^"/]+)"/g)) chunks.add(name!);

const bundle = readdirSync(built).find((name) => /^worker-bundle\.cjs(\.zst)?$/.test(name))!;
const names = ["worker.js", bundle, "THIRD-PARTY-LICENSES.txt", ...chunks];
const files = names.map((name) => [name, read(name)] as const);
const zip = zipSync(Object.fromEntries(files), { level: 9, mtime: new Date(2000, 0, 1) });
writeFileSync(archiveOf(commit), zip);
