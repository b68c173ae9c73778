import { defineConfig } from "vitest/config";
import { loadedByNode } from "./loaded-by-node.ts";
import { ShortReporter } from "./reporter.ts";
import { filesOf } from "./suites.ts";

/** The part of `npm test` that needs no build, for use while editing `shared/`: `npm run test:fast`. */
export default defineConfig({
  test: {
    include: [
      ...filesOf("quick").filter((file) => file.startsWith("test/shared/")),
      "test/boundaries.test.ts",
    ],
    reporters: [new ShortReporter()],
    setupFiles: ["test/fixed-seed.ts"],
    env: { SWEEPS: "sample" },
    server: { deps: { external: [loadedByNode] } },
    isolate: false,
    // By default, Vitest would leave one of two cores unused.
    maxWorkers: "100%",
    testTimeout: 180_000,
  },
});
