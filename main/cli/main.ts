/**
 * The entry of the `lightcone` command.
 *
 * Loading a hundred modules takes longer than most commands do. So the build has the whole command in one file, whose
 * bytecode is cached when the first command ends.
 */
import { enableCompileCache, getCompileCacheDir } from "node:module";
import { join } from "node:path";
import { loadBundle } from "../worker/code-cache.ts";
import type * as Bundle from "./bundle.ts";
import { givesVerdict, supervise } from "./supervisor/supervise.ts";
import { supervisionVariable } from "./supervisor/supervised.ts";

// A desktop package runs this command with the variable set. A browser that inherited it would pass it on, and every
// Electron application that it starts would run as plain Node.
delete process.env["ELECTRON_RUN_AS_NODE"];

const args = process.argv.slice(2);
if (givesVerdict(args) && process.env[supervisionVariable] === undefined) {
  process.exitCode = await supervise(import.meta.filename, args);
} else {
  enableCompileCache();
  const bundle = loadBundle(join(import.meta.dirname, "cli-bundle.cjs.zst"), getCompileCacheDir());
  if (!bundle.isCached) process.once("exit", () => bundle.save());
  await (bundle.exports as typeof Bundle).runCommandLine();
}
