/** Loads a program of a worker thread with the edits of one broken core. */
import { enableCompileCache, flushCompileCache, registerHooks } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { edited, root } from "./edit.ts";

/** A name that no broken core has stands for the sound one. */
export async function withCore<Loaded>(name: string, load: () => Promise<Loaded>): Promise<Loaded> {
  // Each core has a new thread. Node keys this cache by the text of a file, so only edited files are compiled again.
  enableCompileCache();
  const { brokenCores } = await import("./cores.ts");
  const edits = brokenCores.find((core) => core.name === name)?.edits ?? [];
  const unused = new Set(edits);

  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      const wanted = edits.filter(({ file }) => url === pathToFileURL(join(root, file)).href);
      if (wanted.length === 0) return loaded;
      for (const edit of wanted) unused.delete(edit);
      const source = Buffer.from(loaded.source as Uint8Array).toString("utf8");
      return { ...loaded, source: wanted.reduce(edited, source) };
    },
  });

  const program = await load();
  for (const { file } of unused) throw new Error(`${file} is not part of the worker.`);
  flushCompileCache();
  return program;
}
