import { execFileSync } from "node:child_process";
import {
  chmodSync,
  globSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { skipped } from "../../skipped.ts";

const loader = new URL("../../../main/worker/code-cache.ts", import.meta.url).href;
const program = `
  const bundle = (await import(${JSON.stringify(loader)})).loadBundle(process.argv[1], process.argv[2]);
  process.stdout.write(bundle.exports.word() + (bundle.isCached ? " cached" : " compiled"));
  bundle.save();`;

let dir: string;
const build = (word: string) =>
  writeFileSync(join(dir, "bundle.cjs"), `(exports) => (exports.word = () => "${word}");`);
const cacheFiles = () => globSync("lightcone-*", { cwd: dir }).map((name) => join(dir, name));

/** In a new process, because V8 remembers what it has compiled. */
function start(cacheFolder = dir, bundle = "bundle.cjs"): string {
  const words = ["--input-type=module", "-e", program, join(dir, bundle), cacheFolder];
  return execFileSync(process.execPath, words, { encoding: "utf8" });
}

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "lightcone-code-cache-"));
  build("one");
  start();
});
afterEach(() => rmSync(dir, { recursive: true, maxRetries: 5 }));

it("uses the bytecode of the last start, but not for another source of the same length", () => {
  expect(start()).toBe("one cached");
  build("two");
  expect([start(), start()]).toEqual(["two compiled", "two cached"]);
});

it("uses the same cache for a program that has another path at each start", () => {
  renameSync(join(dir, "bundle.cjs"), join(dir, "mounted-elsewhere.cjs"));
  expect(start(dir, "mounted-elsewhere.cjs")).toBe("one cached");
  expect(globSync("lightcone-*", { cwd: dir })).toHaveLength(1);
});

it("keeps only the newest caches", () => {
  for (let day = 1; day <= 60; day++) {
    writeFileSync(join(dir, `lightcone-${day}`), "");
    utimesSync(join(dir, `lightcone-${day}`), day * 86_400, day * 86_400);
  }
  build("two");
  expect([start(), start()]).toEqual(["two compiled", "two cached"]);
  expect(globSync("lightcone-*", { cwd: dir })).toHaveLength(48);
});

it("ignores a cache that is damaged or empty, or cannot be written", () => {
  for (const file of cacheFiles())
    writeFileSync(file, readFileSync(file, "latin1").replaceAll("one", "won"), "latin1");
  expect(start()).toBe("one compiled");
  for (const file of cacheFiles()) writeFileSync(file, "");
  expect(start()).toBe("one compiled");
  expect(start(join(dir, "missing"))).toBe("one compiled");
});

it.skipIf(skipped(process.platform === "win32", "files have no mode there"))(
  "replaces a cache that other users may write to",
  () => {
    for (const file of cacheFiles()) chmodSync(file, 0o666);
    expect([start(), start()]).toEqual(["one compiled", "one cached"]);
  },
);
