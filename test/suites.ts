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
import { inProcessFiles, listedFiles } from "./gate.ts";

const root = join(import.meta.dirname, "..");

/** A file belongs to the first suite with a pattern that matches it. */
const patterns = {
  /** Many minutes each. They run before a release, and in the nightly workflow. */
  long: ["test/**/*.long.test.ts"],
  /** The gate's tests of processes and pages. */
  listed: listedFiles,
  /** The other views of the window in a browser. */
  browser: ["test/**/*.browser.test.ts"],
  /** The wrong systems that run live. A starved load may never meet a mistake, so no other test file runs beside them. */
  systems: ["test/broken/systems/systems.test.ts"],
  /** `npm test`: the pure code, the stores' contracts, one real run of each kind of node, and a walk through the live lab. */
  quick: [
    "test/shared/*.test.ts",
    "test/shared/!(what-ifs)/**/*.test.ts",
    "test/{renderer,project}/**/*.test.ts",
    "test/boundaries.test.ts",
    "test/docs/{manual,reference,words}.test.ts",
    "test/main/kinds/real-runs.test.ts",
    "test/main/storage/log/{memory,file,sqlite}-log.test.ts",
    "test/main/storage/clocks/vector-clock-store.test.ts",
    "test/main/storage/snapshots/snapshot-store.test.ts",
  ],
  /** The gate's other tests: all of the storage, the shipped lessons and recorded runs, and the code of `main`. */
  "in-process": ["test/main/storage/**/*.test.ts", "test/shared/what-ifs/*.test.ts", ...inProcessFiles],
  /** The other commands of the manual, and the packages. */
  shipped: ["test/{docs,packaging}/**/*.test.ts"],
  /** The other tests of processes, real servers and the build. */
  real: ["test/**/*.test.ts"],
} as const;

export type Suite = keyof typeof patterns;

export const testFiles = (pattern: string | readonly string[] = "test/**/*.test.ts"): string[] =>
  globSync(pattern, { cwd: root }).map((file) => file.replaceAll("\\", "/"));

export function filesOf(suite: Suite): string[] {
  const names = Object.keys(patterns) as Suite[];
  const taken = new Set(testFiles(names.slice(0, names.indexOf(suite)).flatMap((name) => patterns[name])));
  return testFiles(patterns[suite]).filter((file) => !taken.has(file));
}

/** See ./sweep.ts. */
export const hasSweep = (test: string): boolean =>
  /^import .*\/sweep\.ts";$/m.test(readFileSync(join(root, test), "utf8"));
