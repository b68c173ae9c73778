/** Builds the site's Web Worker as one script. A worker cannot load the page's files from a folder on disk, so the page hands it its text. */
import { join } from "node:path";
import { build, type Plugin, type Rolldown } from "vite";
import { noPrograms } from "./no-programs.ts";

const id = "virtual:site/worker";

/** The page has the store already, and a second copy would be a sixth of the worker. */
const noStore = (root: string): Plugin => ({
  name: "site-worker-no-store",
  enforce: "pre",
  resolveId: {
    filter: { id: /\/replica\.ts$/ },
    handler: () => join(root, "renderer", "site", "no-store.ts"),
  },
});

export const siteWorker = (root: string): Plugin => ({
  name: "site-worker",
  enforce: "pre",
  load: {
    filter: { id: new RegExp(`${id}$`) },
    async handler() {
      const { output } = (await build({
        configFile: false,
        root,
        logLevel: "error",
        plugins: [noPrograms(root), noStore(root)],
        build: {
          write: false,
          target: "es2023",
          chunkSizeWarningLimit: Infinity,
          rolldownOptions: {
            input: join(root, "renderer", "kinds", "algorithm", "site", "worker.ts"),
            output: { format: "iife", strict: true },
          },
        },
      })) as Rolldown.RolldownOutput;
      const [{ code, moduleIds }] = output;
      // The list of licences reads `bundled`.
      return { code: `export const code = ${JSON.stringify(code)};`, meta: { bundled: moduleIds } };
    },
  },
});
