/** A hunt on real servers finds the one fault that a failure needs. This server keeps its data only in memory. */
import { cpSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { inProcess } from "../../../command/in-process.ts";
import { systemFolders } from "../system-folder.ts";

const folderWith = systemFolders();

const forgetful = `load: { for: 2s, rate: 100, keys: 20 }
planned:
  faults:
    - { at: 100ms, do: { pause: A } }
    - { at: 150ms, do: { resume: A } }
    - { at: 1500ms, do: { kill: A } }
    - { at: 1600ms, do: { restart: A } }
  until: 2s
calm: 0
expect: [{ check: { model: register } }]`;

it("keeps the first run, and beside it the smallest plan with its rate", async () => {
  const { cli, read, has, left } = folderWith(forgetful, "[A]");
  const { code, stdout, stderr } = await cli("hunt a.yaml --allow-code --jobs 1 --budget 6");
  const smallest = join("hunt-a", "seed-1-smallest");
  expect(stderr).toContain("seed 1, smaller plan 1 of at most 3 (no faults, load for 2 s): holds");
  expect(stdout).toContain("smallest plan: 2 → 1 fault, load for 2 s → ");
  expect(stdout).toMatch(/it failed in the same way in [1-3] of 3 new runs/);
  expect(stdout).toContain(`again: lightcone run ${join(smallest, "scenario.yaml")} --seed 1 --allow-code`);
  const { planned } = parseScenario(read(join(smallest, "scenario.yaml")), "scenario.yaml");
  expect(planned!.faults.map((fault) => fault.do.name)).toEqual(["kill", "restart"]);
  const pages = ["hunt-a/seed-1", smallest].map((folder) => has(join(folder, "violation.html")));
  expect([code, pages, left()]).toEqual([1, [true, true], []]);
}, 120_000);

it("a hunt and keep say why a run had no verdict", async () => {
  const idle = "end: 100ms\nexpect: [{ check: { model: register } }]";
  const { cli, cwd } = folderWith(idle, "[A]");
  const { stderr } = await cli("hunt a.yaml --allow-code --seeds 1");
  expect(stderr).toMatch(/seed 1: unknown \(\d+ s\)\n {2}No client made a request/);
  expect(inProcess(["keep", "hunt-a", "b.yaml"], { cwd }).stderr).toMatch(
    /Seed 1 had no verdict: No client made a request/,
  );
}, 60_000);

it("a failed run names the hunt that shrinks it to a few operations, which are kept as a test of the program beside them", async () => {
  const { cli, cwd, read } = folderWith("");
  const program = join(cwd, "set.mjs");
  const correct = `import { elements } from "${new URL("../../../programs/g-set.mjs", import.meta.url).href}";`;
  // It loses every element, so any run with an add fails.
  writeFileSync(program, `${correct} elements.add = () => {};`);
  const cluster = {
    kind: "program",
    nodes: 1,
    settings: { command: [process.execPath, program], workload: "g-set" },
  };
  const load = { for: "100ms", rate: 100, minOperations: 30 };
  writeFileSync(join(cwd, "a.yaml"), JSON.stringify({ name: "a", cluster, load, calm: 0 }));
  const hunt = /^shrink: +lightcone (.*)/m.exec((await cli("run a.yaml --allow-code")).stdout)![1]!;
  expect(hunt).toBe("hunt run-a-1 --allow-code");
  const { stdout, stderr } = await cli(`${hunt} --jobs 1 --budget 2`);
  expect(stdout).toMatch(/with 8 operations .*\n.* in 1 of 1 new run/);
  expect(stdout).toContain("1 of 1 seeds run, 1 failed.");
  expect(stderr, "it has searched anew").not.toContain("run 1 of 1, seed 1");
  expect(read("hunt-run-a-1/seed-1/verdict.json")).toBe(read("run-a-1/verdict.json"));
  const smallest = join("hunt-run-a-1", "seed-1-smallest", "scenario.yaml");
  expect(parseScenario(read(smallest), "scenario.yaml").load!.replay).toHaveLength(8);
  expect(read(smallest)).toContain('"../../set.mjs"');

  const quickly = (words: string) => inProcess(words.split(" "), { cwd });
  expect(quickly("hunt run-a-1").stderr).toContain("add --allow-code");
  expect(quickly(`${hunt} --seeds 1..2`).stderr).toContain("--seeds is for a search");
  quickly("hunt merge hunt-run-a-1 --out all/merged");
  expect(read("all/merged/seed-1-smallest/scenario.yaml")).toContain('"../../../set.mjs"');
  cpSync(join(cwd, smallest), join(cwd, "moved.yaml"));
  expect(quickly("run moved.yaml").stderr).toMatch(/was moved away .* uses .*set\.mjs[^]*add --allow-code/);
  expect(quickly(/^keep: +lightcone (.*)/m.exec(stdout)![1]!)).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/Commit it[^]*rate: +failed in 1 of 1 new run/),
  });
  expect(quickly("keep hunt-run-a-1/seed-1 first.yaml").stdout).toMatch(
    /warning: .* not measured[^]*\nimprove: /,
  );
  const ledger = "hunt-run-a-1/ledger.jsonl";
  writeFileSync(join(cwd, ledger), read(ledger).replace('"runs":1,"failed":1', '"runs":5,"failed":2'));
  expect(JSON.parse(quickly("keep hunt-run-a-1 flaky.yaml --json").stdout)).toMatchObject({
    rate: { runs: 5, failed: 2 },
    warnings: expect.arrayContaining([expect.stringContaining("only 2 of 5")]),
    improve: `lightcone hunt ${join("hunt-run-a-1", "seed-1")} --budget 40 --allow-code`,
  });
  expect(parseScenario(read("flaky.yaml"), "flaky.yaml").about).toContain("failed in 2 of 5 new runs");
  const reasons = [{ reason: "n1 did not start.", runs: 3 }];
  const unjudged = `"unjudged":3,"unjudgedReasons":${JSON.stringify(reasons)}`;
  writeFileSync(join(cwd, ledger), read(ledger).replace('"unjudged":0', unjudged));
  for (const words of ["keep hunt-run-a-1 unjudged.yaml", "hunt merge hunt-run-a-1 --out all/again"])
    expect(quickly(words).stdout).toContain("3 runs had no verdict: n1 did not start.");
  expect(JSON.parse(quickly("keep hunt-run-a-1 counted.yaml --json").stdout)).toMatchObject({
    unjudged: { runs: 3, reasons },
  });

  const copy = folderWith("");
  for (const file of ["set.mjs", "a-seed-1.yaml"]) cpSync(join(cwd, file), join(copy.cwd, file));
  writeFileSync(program, correct);
  expect((await copy.cli("run a-seed-1.yaml --allow-code")).code).toBe(1);
  expect((await cli("run a-seed-1.yaml --allow-code")).code).toBe(0);
  rmSync(program);
  expect(quickly(hunt).stderr).toContain("set.mjs, which is gone");
}, 300_000);
