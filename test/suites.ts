/**
 * Which suite has which test file. `test/project/suites.test.ts` proves that CI runs each.
 *
 * Node 24 crashes under Wine 8, and Node 26 was not tried. Preload a module with `NODE_OPTIONS=--require=FILE`. It
 * must ignore `setKeepAlive` on a connecting socket, or `fetch` cannot connect. Exclude
 * test/project/library/types.test.ts, because TypeScript's synchronous API hangs there.
 *
 * Some tests still fail under Wine. It is slow, reports a file's last change as its birth, and refuses a write of more
 * than 1,024 pieces. Its `netstat` names no processes, so the lab cannot tell which real server has opened a
 * connection.
 */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

const root = join(import.meta.dirname, "..");

/** A file belongs to the first suite with a pattern that matches it. */
const patterns = {
  /** Many minutes each. They run before a release, and in the nightly workflow. */
  long: ["test/**/*.long.test.ts"],
  /** Each view of the window in a browser. */
  browser: ["test/**/*.browser.test.ts"],
  /** The wrong systems that run live. A starved load may never meet a mistake, so no other test file runs beside them. */
  systems: ["test/broken/systems/systems.test.ts"],
  /** Pure code over all shipped lessons and all recorded runs. The sweeps of `quick` run here too, with all their cases. */
  sweeps: [
    "test/shared/what-ifs/*.test.ts",
    "test/assets/{scenarios,slides,retry-storm,zone-outage}.test.ts",
    "test/promises/{promises,zone-storms}.test.ts",
    "test/broken/systems/recorded.test.ts",
    "test/broken/sound.test.ts",
  ],
  /** `npm test`: the pure code, the stores' contracts, one real run of each kind of node, and a walk through the live lab. */
  quick: [
    "test/{shared,renderer,project}/**/*.test.ts",
    "test/boundaries.test.ts",
    "test/docs/{manual,reference,words}.test.ts",
    "test/main/kinds/real-runs.test.ts",
    "test/main/storage/log/{memory,file,sqlite}-log.test.ts",
    "test/main/storage/clocks/vector-clock-store.test.ts",
    "test/main/storage/snapshots/snapshot-store.test.ts",
  ],
  /** The manual's commands and the packages. A small edit can break them, so they run before the other processes. */
  shipped: ["test/{docs,packaging}/**/*.test.ts"],
  /** Processes, sockets, files, real servers and the build. */
  real: ["test/**/*.test.ts"],
} as const;

export type Suite = keyof typeof patterns;

export const testFiles = (pattern: string | readonly string[] = "test/**/*.test.ts"): string[] =>
  globSync(pattern, { cwd: root }).map((file) => file.replaceAll("\\", "/"));

function ownFilesOf(suite: Suite): string[] {
  const names = Object.keys(patterns) as Suite[];
  const taken = new Set(testFiles(names.slice(0, names.indexOf(suite)).flatMap((name) => patterns[name])));
  return testFiles(patterns[suite]).filter((file) => !taken.has(file));
}

/** See ./sweep.ts. */
export const hasSweep = (test: string): boolean =>
  /^import .*\/sweep\.ts";$/m.test(readFileSync(join(root, test), "utf8"));

export const filesOf = (suite: Suite): string[] =>
  suite === "sweeps" ? [...ownFilesOf(suite), ...ownFilesOf("quick").filter(hasSweep)] : ownFilesOf(suite);
