/**
 * The entry of the `lightcone` command.
 *
 * Loading a hundred modules takes longer than most commands do. So the build has the whole command in one file, whose
 * bytecode is cached for each subcommand.
 */
import { enableCompileCache, getCompileCacheDir } from "node:module";
import { join } from "node:path";
import { preventExitDeadlock } from "../terminal/exit-deadlock.ts";
import { loadBundle } from "../worker/code-cache.ts";
import type * as Bundle from "./bundle.ts";
import { givesVerdict, supervisionVariable } from "./supervisor/supervised.ts";

/** A long command saves its bytecode early, because V8 discards that of the start after a while. */
const saveAfterMs = 5_000;

// A desktop package runs this command with the variable set. A browser that inherited it would pass it on, and every
// Electron application that it starts would run as plain Node.
delete process.env["ELECTRON_RUN_AS_NODE"];

preventExitDeadlock();

const args = process.argv.slice(2);
if (givesVerdict(args) && process.env[supervisionVariable] === undefined) {
  const { supervise } = await import("./supervisor/supervise.ts");
  process.exitCode = await supervise(import.meta.filename, args);
} else {
  enableCompileCache();
  // Help and refusals run little of a command, so their bytecode must not become its cache.
  const use = args.includes("--help") || args.includes("-h") ? "help" : args[0];
  const bundle = loadBundle(join(import.meta.dirname, "cli-bundle.cjs"), getCompileCacheDir(), use);
  if (!bundle.isCached) {
    setTimeout(() => bundle.save(), saveAfterMs).unref();
    process.once("exit", (code) => code !== 2 && bundle.save());
  }
  await (bundle.exports as typeof Bundle).runCommandLine();
}
