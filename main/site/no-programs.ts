/** Keeps the workloads of programs, their checkers and their explanations out of the site, which cannot start one. */
import { join } from "node:path";
import type { Plugin } from "vite";

export const noPrograms = (root: string): Plugin => ({
  name: "site-no-programs",
  enforce: "pre",
  resolveId: {
    filter: { id: /\/program\/scenario\/dialect\.ts$/ },
    handler: () => join(root, "renderer", "site", "no-programs.ts"),
  },
});
