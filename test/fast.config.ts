import { defineConfig } from "vitest/config";
import { packedFiles } from "../main/transfer/packed-plugin.ts";

/** These play many runs of whole clusters, or search long. `npm test` has them. */
const slow = [
  "pictures/{slides,handouts}/**",
  "kinds/store/slides/**",
  "pictures/story/truth.test.ts",
  "scenario/{from-session/**,write.test.ts}",
  "simulation/**",
  "what-ifs/**",
  "improvised/{,replay/}sessions.test.ts",
  "kinds/algorithm/by-hand/**",
  "kinds/store/{replica,strong}/**",
  "kinds/store/replication/{rebalance/**,write-path/overtaking.test.ts}",
  "trace/truth.test.ts",
  "explain/causes/questions.test.ts",
  "kinds/store/trace/{conflict.test.ts,divergence/**}",
];

/** The quick tests of `shared/` and the rules for imports, for use while editing: `npm run test:fast`. Needs no build. */
export default defineConfig({
  plugins: [packedFiles],
  test: {
    include: ["test/shared/**/*.test.ts", "test/boundaries.test.ts"],
    exclude: ["test/**/*.long.test.ts", ...slow.map((path) => `test/shared/${path}`)],
    setupFiles: ["test/fixed-seed.ts"],
    isolate: false,
    // By default, Vitest would leave one of two cores unused.
    maxWorkers: "100%",
    testTimeout: 180_000,
  },
});
