import { readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { configDefaults, defineConfig } from "vitest/config";
import { packedFiles } from "./main/transfer/packed-plugin.ts";
import { failuresReporter } from "./test/failures-reporter.ts";
import { loadedByNode } from "./test/loaded-by-node.ts";
import { filesOf, type Suite } from "./test/suites.ts";

/** Mocks, fake timers, the environment, trusted certificates and electron-builder's signals belong to the whole process. */
const changesProcess =
  /\bvi\s*\.(?!fn|wait)|process\.(env\S* \S*= |chdir|exitCode|on)|delete process|globalThis|\b(trust|pack)\(/;
/** The window keeps its state in modules. */
const changesWindow = /\b(get|set)State\(|fake-lab/;

/** The product's pure part has no state that one test file could leave to the next. */
function leavesState(file: string): boolean {
  if (file.startsWith("test/shared/")) return false;
  const text = readFileSync(join(import.meta.dirname, file), "utf8");
  return changesProcess.test(text) || changesWindow.test(text);
}

/**
 * A new process costs a file about a second, because it loads and compiles the product again. So files share their
 * processes, except for those that could leave something to the next file.
 */
function projectsOf(suite: Suite) {
  const { alone = [], sharing = [] } = Object.groupBy(filesOf(suite), (file) =>
    leavesState(file) ? "alone" : "sharing",
  );
  return [
    { extends: true as const, test: { name: `${suite}-alone`, include: alone } },
    { extends: true as const, test: { name: suite, include: sharing, isolate: false } },
  ];
}

export default defineConfig({
  plugins: [packedFiles],
  test: {
    globalSetup: ["test/setup.ts"],
    reporters: [...configDefaults.reporters, failuresReporter],
    setupFiles: ["test/fixed-seed.ts"],
    // Every process and thread that a test starts uses the bytecode of the earlier ones, whatever its TMPDIR is.
    env: { NODE_COMPILE_CACHE: join(tmpdir(), "node-compile-cache") },
    server: { deps: { external: [loadedByNode] } },
    // These limits end what hangs; a slow machine is not to meet them. What waits within a test names itself first.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    // Tests of processes and of the browser often wait, so two cores have room for a third file.
    maxWorkers: 3,
    expect: { poll: { timeout: 60_000 } },
    projects: [
      ...projectsOf("quick"),
      ...projectsOf("real"),
      ...projectsOf("slow"),
      { extends: true, test: { name: "systems", include: filesOf("systems"), sequence: { groupOrder: 1 } } },
    ],
  },
});
