import { defineConfig } from "vitest/config";
import { packedFiles } from "./main/transfer/packed-plugin.ts";

/** The product's pure part has no state that one test file could leave to the next. */
const pure = "test/shared/**/*.test.ts";
const long = "test/**/*.long.test.ts";

export default defineConfig({
  plugins: [packedFiles],
  test: {
    globalSetup: ["test/setup.ts"],
    setupFiles: ["test/fixed-seed.ts"],
    // These limits end what hangs; a slow machine is not to meet them. What waits within a test names itself first.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    maxWorkers: 2,
    expect: { poll: { timeout: 60_000 } },
    projects: [
      { extends: true, test: { name: "pure", include: [pure], exclude: [long], isolate: false } },
      {
        extends: true,
        test: { name: "real", include: ["test/**/*.test.ts"], exclude: [long, pure] },
      },
    ],
  },
});
