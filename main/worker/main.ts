/**
 * Entry of the node processes that the lab starts. `lightcone node` is the same command.
 *
 * Loading code is the largest part of a start. So a build has the whole node in one file, whose bytecode is cached. The
 * cache is written while the node runs, because most nodes of a lab are killed and never exit in an orderly way.
 */
import { enableCompileCache, flushCompileCache, getCompileCacheDir } from "node:module";
import { join } from "node:path";
import { preventExitDeadlock } from "../terminal/exit-deadlock.ts";
import { loadBundle } from "./code-cache.ts";
import type * as Command from "./command.ts";

/** By then the node has joined. The time differs, so that only one of the nodes that start together does the work. */
const saveAfterMs = 1_500 + Math.random() * 1_000;

// A node goes on when nobody reads its notices any more.
process.stderr.on("error", () => undefined);
preventExitDeadlock();
enableCompileCache();
const { nodeCommand, prepareProcess } = import.meta.filename.endsWith(".ts")
  ? await loadSources()
  : loadBuilt();
await prepareProcess(process.argv.slice(2));
// Set explicitly: in a process of Electron's, commander would parse the arguments as those of a packaged application.
await nodeCommand().name("lightcone node").parseAsync(process.argv, { from: "node" });

/** The build does not follow this import, so that it does not hold the node a second time. */
function loadSources(): Promise<typeof Command> {
  return import(import.meta.resolve("./command.ts"));
}

function loadBuilt(): typeof Command {
  const bundle = loadBundle(join(import.meta.dirname, "worker-bundle.cjs"), getCompileCacheDir());
  if (!bundle.isCached) {
    setTimeout(() => {
      bundle.save();
      flushCompileCache();
    }, saveAfterMs).unref();
  }
  return bundle.exports as typeof Command;
}
