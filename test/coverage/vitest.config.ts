import { join } from "node:path";
import { defineConfig } from "vitest/config";
import { projectsOf } from "../projects.ts";
import { ShortReporter } from "../reporter.ts";
import { filesOf } from "../suites.ts";
import { byFolder } from "./by-folder.ts";

/**
 * `npm run coverage`: what the tests of the pure code and of the storage reach. Code that runs in another process or in
 * a browser is not seen. Vite loads all modules here, because the provider cannot map those that Node loads itself.
 */
export default defineConfig({
  root: join(import.meta.dirname, "../.."),
  test: {
    globalSetup: ["test/setup.ts"],
    setupFiles: ["test/fixed-seed.ts"],
    reporters: [new ShortReporter(), byFolder],
    // Counting slows the code down.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 60_000 } },
    maxWorkers: "100%",
    coverage: {
      enabled: true,
      provider: "v8",
      include: ["shared/**/*.ts", "main/storage/**/*.ts"],
      exclude: ["**/*.d.ts"],
      reporter: ["json"],
      reportsDirectory: "out/coverage",
      reportOnFailure: true,
    },
    projects: projectsOf("coverage", [...filesOf("quick"), ...filesOf("in-process")]),
  },
});
