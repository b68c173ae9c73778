/**
 * Packs the node program of a release, and the worker of its hunts. The same build gives the same bytes.
 *
 *     git worktree add ../release 139d98c
 *     (cd ../release && npm ci)
 *     node main/node.mjs test/main/worker/old/pack.ts ../release
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { zipSync } from "fflate";
import { archive } from "./release.ts";

const [checkout] = process.argv.slice(2);
if (checkout === undefined) throw new Error("Name the folder in which the release was built.");

const read = (name: string) => readFileSync(join(checkout, "dist", "main", name));
// A set also visits what is added during the loop, so it ends with all chunks that the worker of hunts needs.
const chunks = new Set(["hunt-worker.js"]);
for (const chunk of chunks)
  for (const [, name] of String(read(chunk)).matchAll(/(?:from|import) "\.\/([^"/]+)"/g)) chunks.add(name!);

const names = ["worker.js", "worker-bundle.cjs", "THIRD-PARTY-LICENSES.txt", ...chunks];
const files = names.map((name) => [name, read(name)] as const);
writeFileSync(archive, zipSync(Object.fromEntries(files), { level: 9, mtime: new Date(2000, 0, 1) }));
