import { defineConfig } from "vitest/config";
import { packedFiles } from "../main/transfer/packed-plugin.ts";
import { filesOf } from "./suites.ts";

/**
 * Suites of many minutes, and the property tests of the quick suite with fresh seeds, round after round:
 * `npm run test:long`. Only the latter, and for longer: `ROUNDS=100 npm run test:long -- --project 'fresh seeds*'`.
 */
const rounds = Array.from({ length: Number(process.env["ROUNDS"] ?? 10) }, (_, index) => ({
  extends: true as const,
  test: {
    name: `fresh seeds ${index + 1}`,
    include: ["test/shared/**/*.test.ts"],
    exclude: ["test/**/*.long.test.ts"],
    setupFiles: ["test/fresh-seeds.ts"],
    isolate: false,
  },
}));

export default defineConfig({
  plugins: [packedFiles],
  test: {
    globalSetup: ["test/setup.ts"],
    testTimeout: 30 * 60_000,
    hookTimeout: 60_000,
    fileParallelism: false,
    projects: [{ extends: true, test: { name: "long", include: filesOf("long") } }, ...rounds],
  },
});
