/** All other ways to use an algorithm's file on the command line, and the files that cannot be used. */
import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { exampleAlgorithm } from "../../docs/example-algorithm.ts";
import { algorithmFolder, exampleWith } from "./algorithm-folder.ts";

const lossy = `--settings '{"links":"lossy"}'`;
const hashIn = ({ stdout }: { readonly stdout: string }) => /trace sha256: (\w+)/.exec(stdout)![1];

it("merges shards from two folders, and fills the gap from the merged copy", () => {
  const { lightcone, write, cwd, read } = algorithmFolder();
  mkdirSync(join(cwd, "other"));
  write("other/mutex.ts", exampleAlgorithm);
  const flags = `${lossy} --seeds 1..12 --collect --minimise 1`;
  lightcone(`hunt mutex.ts ${flags} --shard 1/3 --out all/one`);
  lightcone(`hunt other/mutex.ts ${flags} --shard 2/3 --out all/two`);
  write("mutex.ts", `${exampleAlgorithm}// edited`);
  const merged = lightcone("hunt merge all");
  expect(merged.status).toBe(3);
  expect(read("all/merged/mutex.ts")).toBe(exampleAlgorithm);
  expect(lightcone(/lightcone (hunt .*--shard 3\/3.*)/.exec(merged.stdout)![1]!).status).toBe(1);
  expect(lightcone("hunt merge all")).toMatchObject({
    status: 1,
    stdout: expect.stringContaining("the minimised run"),
  });
  lightcone(`hunt mutex.ts ${flags} --shard 3/3 --out all/edited`);
  expect(lightcone("hunt merge all").status).toBe(2);
});

it("resumes a hunt only while the file is the same, and starts over without being asked", () => {
  const { lightcone, write, read } = algorithmFolder();
  expect(lightcone("hunt mutex.ts --seeds 1..9").status).toBe(0);
  expect(lightcone("hunt mutex.ts --seeds 1..9 --resume").status).toBe(0);
  write("mutex.ts", exampleWith("s.x.y"));
  expect(lightcone("hunt mutex.ts --seeds 1..9 --resume").stderr).toMatch(
    /^mutex.ts has changed since the hunt/,
  );
  const { status, stdout } = lightcone("hunt mutex.ts --seeds 1..9");
  expect(status).toBe(1);
  expect(stdout).toMatch(/mutex.ts:23: Cannot read[^]*→ 5 steps/);
  expect(read("hunt-mutex/mutex.ts")).toContain("s.x.y");
});

it("leaves the user's file alone when its own folder is the run's", () => {
  const { lightcone, read } = algorithmFolder();
  for (const line of [
    "simulate mutex.ts",
    "simulate paxos",
    "hunt mutex.ts --seeds 1..2",
    "hunt paxos --seeds 1..2",
  ]) {
    expect(lightcone(`${line} --out . --force`).status).toBe(0);
    expect(read("mutex.ts")).toBe(exampleAlgorithm);
  }
});

it("writes the default scenario, which gives the same run", () => {
  const { lightcone, cwd } = algorithmFolder();
  mkdirSync(join(cwd, "sub"));
  const written = lightcone(`simulate mutex.ts ${lossy} --write-scenario sub/mine.yaml`);
  const again = lightcone(/run: lightcone (.*)/.exec(written.stdout)![1]!);
  expect(hashIn(again)).toBe(hashIn(lightcone(`simulate mutex.ts ${lossy}`)));
  expect(lightcone("simulate mutex.ts --write-scenario sub/mine.yaml").status).toBe(2);
});

it("copies a shipped algorithm as JavaScript, and exports its run", () => {
  const { lightcone, cwd } = algorithmFolder();
  expect(lightcone("new algorithm mine.js --from paxos").status).toBe(0);
  expect(lightcone("export mine.js --output mine.html").status).toBe(0);
  expect(existsSync(join(cwd, "mine.html"))).toBe(true);
});

it.each([
  ["simulate missing.ts", /missing.ts/],
  ["simulate empty.ts", /^empty.ts: The file is empty/],
  ["simulate binary.ts", /^binary.ts is not UTF-8 text/],
  ["simulate huge.js", /^huge.js /],
  ["simulate mutex.py", /^mutex.py cannot be run/],
  ["hunt clock.ts", /^clock.ts:23: Date reads the real clock/],
  ["hunt hidden.ts", /^hidden.ts:\d+: The same seed gave two different runs/],
  ["simulate hidden.ts", /^hidden.ts:\d+: The same seed gave two different runs/],
  [`simulate mutex.ts --settings '{"link":1}'`, /did you mean "links"/],
  [
    `simulate mutex.ts --settings '{"options":{"x":1}}'`,
    /^--settings does not fit mutex.ts: mutex has no option "x"/,
  ],
  [`simulate storm-kv ${lossy}`, /^--settings is for an algorithm/],
])("refuses %s", (line, sentence) => {
  const { lightcone, write } = algorithmFolder();
  write("empty.ts", "");
  write("binary.ts", Buffer.from([127, 69, 76, 70, 0, 1]));
  write("huge.js", "1;".repeat(2 ** 20));
  write("clock.ts", exampleWith("Date.now()"));
  write("hidden.ts", `${exampleWith("s.clock += more()")}const more = ((seen) => () => seen.push(1))([]);`);
  const { status, stderr } = lightcone(line);
  expect(stderr.trimEnd().split("\n").at(-1)).toMatch(sentence);
  expect(status).toBe(2);
});

const backtracking = '/(a+)+$/.test("a".repeat(99) + "b")';

it.each([
  ["simulate", backtracking, /^mutex.ts:23: The code has not returned after 5 s: .* \(in on.OK\)\.$/m],
  ["hunt", backtracking, /^mutex.ts:23: The code has not returned .* The hunt ended while it ran seed/m],
  ["simulate", "new Uint8Array(2 ** 31).fill(1)", /^mutex.ts:23: The code needs too much memory/m],
  [
    "simulate",
    "for (const all = []; ; ) all.push(new Array(1e6).fill(1))",
    /^mutex.ts:23: The code needs too much/m,
  ],
  ["simulate", "new Array(2 ** 30).fill(1)", /^mutex.ts:23: The code (needs too much|has not returned)/m],
])("%s stops what steps do not count: %s", (command, code, sentence) => {
  const { lightcone, write } = algorithmFolder();
  write("mutex.ts", exampleWith(code));
  expect(lightcone(`${command} mutex.ts`)).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(sentence),
  });
});
