import { globSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { defineConfig } from "vitest/config";
import { packedFiles } from "./main/transfer/packed-plugin.ts";

/** The product's pure part has no state that one test file could leave to the next. */
const pure = "test/shared/**/*.test.ts";
const long = "test/**/*.long.test.ts";
/** The window's views in a browser, the build, the packages and the wrong systems. `npm run test:slow` runs them, and so does CI. */
const slow = [
  "test/**/*.browser.test.ts",
  "test/main/build.test.ts",
  "test/packaging/**/*.test.ts",
  "test/broken/systems/**/*.test.ts",
];

/** Mocks, fake timers, the environment, trusted certificates and electron-builder's signals belong to the whole process. */
const changesProcess =
  /\bvi\s*\.(?!fn|wait)|process\.(env\S* \S*= |chdir|exitCode|on)|delete process|globalThis|\b(trust|pack)\(/;
/** The window keeps its state in modules. */
const changesWindow = /\b(get|set)State\(|fake-lab/;

/**
 * A new process costs a file about a second, because it loads and compiles the product again. So files share their
 * processes, except for these, which could leave something to the next file.
 */
const alone = globSync("test/**/*.test.ts", { cwd: import.meta.dirname, exclude: [pure, long, ...slow] })
  .map((file) => file.replaceAll("\\", "/"))
  .filter((file) => {
    const text = readFileSync(join(import.meta.dirname, file), "utf8");
    return changesProcess.test(text) || changesWindow.test(text);
  });

export default defineConfig({
  plugins: [packedFiles],
  test: {
    globalSetup: ["test/setup.ts"],
    setupFiles: ["test/fixed-seed.ts"],
    // Every process and thread that a test starts uses the bytecode of the earlier ones, whatever its TMPDIR is.
    env: { NODE_COMPILE_CACHE: join(tmpdir(), "node-compile-cache") },
    // These limits end what hangs; a slow machine is not to meet them. What waits within a test names itself first.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    maxWorkers: 2,
    expect: { poll: { timeout: 60_000 } },
    projects: [
      { extends: true, test: { name: "alone", include: alone } },
      { extends: true, test: { name: "pure", include: [pure], exclude: [long], isolate: false } },
      {
        extends: true,
        test: {
          name: "real",
          include: ["test/**/*.test.ts"],
          exclude: [long, pure, ...slow, ...alone],
          isolate: false,
        },
      },
      { extends: true, test: { name: "slow", include: slow } },
    ],
  },
});
