/** Which suite has which test file. `test/project/suites.test.ts` proves that each file is in exactly one. */
import { globSync } from "node:fs";
import { join } from "node:path";

const root = join(import.meta.dirname, "..");

/** A file belongs to the first suite with a pattern that matches it. */
const patterns = {
  /** Many minutes each. They run every night. */
  long: ["test/**/*.long.test.ts"],
  /** Each view of the window in a browser, the build and the packages. */
  slow: ["test/**/*.browser.test.ts", "test/main/build.test.ts", "test/packaging/**/*.test.ts"],
  /** The wrong systems. A starved load may never meet a mistake, so no other test file runs beside them. */
  systems: ["test/broken/systems/**/*.test.ts"],
  /** `npm test`: the pure code, one real run of each kind of node, and the window's main path in a browser. */
  quick: [
    "test/{shared,renderer,project}/**/*.test.ts",
    "test/boundaries.test.ts",
    "test/docs/{manual,reference}.test.ts",
    "test/main/kinds/real-runs.test.ts",
  ],
  /** Processes, sockets, files and real servers. */
  real: [
    "test/{main,assets,docs,promises}/**/*.test.ts",
    "test/broken/*.test.ts",
    "test/broken/applications/*.test.ts",
  ],
} as const;

export type Suite = keyof typeof patterns;

export const testFiles = (pattern: string | readonly string[] = "test/**/*.test.ts"): string[] =>
  globSync(pattern, { cwd: root }).map((file) => file.replaceAll("\\", "/"));

export function filesOf(suite: Suite): string[] {
  const names = Object.keys(patterns) as Suite[];
  const taken = new Set(testFiles(names.slice(0, names.indexOf(suite)).flatMap((name) => patterns[name])));
  return testFiles(patterns[suite]).filter((file) => !taken.has(file));
}
