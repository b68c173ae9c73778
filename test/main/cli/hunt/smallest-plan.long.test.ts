/** The smallest plans of wrong servers and of a wrong program, and how they are resumed, merged and set aside. */
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import type { MinimisedFailure } from "../../../../main/hunt/ledger-file.ts";
import { Library } from "../../../../main/studio/library.ts";
import { openHunt } from "../../../../main/studio/opened-hunt.ts";
import manifest from "../../../../package.json" with { type: "json" };
import { load, systemFolders } from "../system-folder.ts";

const folderWith = systemFolders();

const tests = join(import.meta.dirname, "../../..");
const minimisedIn = (stdout: string) => (JSON.parse(stdout) as { minimised: MinimisedFailure[] }).minimised;

async function hunted(scenario: object, flags: string) {
  const folder = folderWith("");
  writeFileSync(join(folder.cwd, "a.yaml"), JSON.stringify({ name: "a", calm: "200ms", ...scenario }));
  const { stdout } = await folder.cli(`hunt a.yaml --allow-code --jobs 1 --json ${flags}`);
  const [small] = minimisedIn(stdout);
  return { ...folder, small: small!, plan: folder.read(join(small!.folder, "scenario.yaml")) };
}

const serverWith = (mistake: string) => ({
  cluster: {
    kind: join(tests, "broken/systems/server/system.yaml"),
    nodes: ["A", "B"],
    settings: { mistake },
  },
  load: { for: "6s", rate: 30, mix: { add: 1 } },
  storm: { for: "6s", every: "1s", longest: "500ms", faults: ["kill-leader", "delay", "reset", "pause"] },
});

it("a server that never saves needs one kill of its primary, and the saved plan runs", async () => {
  const { small, plan, cli } = await hunted(serverWith("never-saves"), "--budget 12");
  expect([small.before.faults > 2, small.after.faults]).toEqual([true, 1]);
  expect(plan).toContain("kill-leader");
  expect(small.real!.failed).toBeGreaterThanOrEqual(4);
  expect((await cli(`run ${small.folder}/scenario.yaml --seed ${small.seed} --allow-code`)).code).toBe(1);
});

it("a server that only pretends to write needs no fault, and a short load", async () => {
  const { small, plan } = await hunted(serverWith("pretends"), "--budget 8");
  expect(plan).not.toMatch(/planned|storm/);
  expect(small.real).toMatchObject({ runs: 4, failed: 4 });
  expect(small.real!.loadMs[1]).toBeLessThanOrEqual(2_000);
});

it("a program that keeps its set in memory needs a kill", async () => {
  const settings = { command: [process.execPath, join(tests, "programs/g-set.mjs")], workload: "g-set" };
  const { small, plan } = await hunted(
    {
      cluster: { kind: "program", nodes: 1, settings },
      load: { for: "4s", rate: 30 },
      storm: { for: "4s", every: "500ms", faults: ["kill", "pause"] },
    },
    "--budget 20",
  );
  expect([small.after.faults, plan]).toEqual([1, expect.stringContaining("kill: n0")]);
});

it("a server that is wrong at every second start fails in some of the new runs", async () => {
  const count = 'const fs = require("fs"); fs.appendFileSync("{here}/starts", "x")';
  const first = `${count}; if (fs.statSync("{here}/starts").size % 2) globalThis.__defineGetter__("k1", () => null)`;
  const { stdout } = await folderWith(load, "[A]", first).cli("hunt a.yaml --allow-code --jobs 1");
  expect(stdout).toContain("it failed in the same way in 2 of 5 new runs\n");
  expect(stdout).toMatch(/^warning +The plan failed in the same way in only 2 of 5 new runs/m);
});

it("reports what it has on Ctrl+C, goes on with --resume, and is merged and set aside with both runs", async () => {
  const { cli, has, cwd } = folderWith(load);
  const hunt = "hunt a.yaml --allow-code --seeds 1..2 --jobs 1 --collect --minimise 1 --budget 6";
  expect((await cli(hunt, "new run 1 of 3")).stdout).toMatch(
    /of 1 new run.*--resume adds more runs[^]*it was interrupted/,
  );
  const resumed = await cli(`${hunt} --resume`);
  expect(resumed.stderr.match(/run \d of \d/g)).toEqual(["run 2 of 3", "run 3 of 3"]);
  expect(resumed.stdout).toMatch(/in [1-3] of 3 new runs/);

  const { stdout } = await cli("hunt merge hunt-a --out merged");
  expect(stdout).toMatch(/in [1-3] of 3 new runs/);
  expect(stdout).toContain(`again: lightcone run ${join("merged", "seed-1-smallest", "scenario.yaml")}`);
  expect((await cli("hunt merge hunt-a --out merged")).stdout).toBe(stdout);
  expect([has("merged/seed-1/run.json"), has("merged/set-aside")]).toEqual([true, false]);
  const { failures } = openHunt(join(cwd, "merged"), new Library([]), manifest.version);
  const recordings = failures.map(({ recording }) => recording);
  expect(recordings).toContain(join(cwd, "merged", "seed-1-smallest", "session.lightcone"));

  await cli("hunt a.yaml --allow-code --seeds 2 --minimise 0");
  expect(readdirSync(join(cwd, "hunt-a")).filter((name) => name.startsWith("seed-"))).toEqual(["seed-2"]);
});

it("a hunt that collects stays within its time, and minimises in the second half", async () => {
  const startedAt = performance.now();
  const { stdout } = await folderWith(load).cli(
    "hunt a.yaml --allow-code --collect --time 40s --jobs 1 --json",
  );
  expect(minimisedIn(stdout)[0]!.real!.runs).toBeGreaterThan(0);
  expect(performance.now() - startedAt).toBeLessThan(60_000);
});
