import { defineConfig } from "vitest/config";

/** The tests on real engines. They need the sandbox of `npm run test:engines`. */
export default defineConfig({
  test: {
    globalSetup: ["test/setup.ts"],
    include: ["test/engines/**/*.engine.ts"],
    testTimeout: 15 * 60_000,
    hookTimeout: 5 * 60_000,
    fileParallelism: false,
    reporters: ["verbose"],
  },
});
