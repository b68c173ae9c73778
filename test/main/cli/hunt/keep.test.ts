/** `lightcone keep` on a simulated hunt, and the folders that it and `hunt` refuse. smallest-plan.test.ts has real processes. */
import { cpSync, existsSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { exampleAlgorithm } from "../../../docs/example-algorithm.ts";
import { temporaryDir } from "../../lab/temporary.ts";
import { failureOf, verifyScenario } from "../../library/test/entry.ts";
import { algorithmFolder, exampleWith } from "../algorithm-folder.ts";

const refusal = (words: string) => ({ status: 2, stderr: expect.stringContaining(words) });

it("keeps a failure that tests the algorithm beside it, with its seed, until that one is mended", async () => {
  const { cwd, lightcone, read, write } = algorithmFolder();
  write("mutex.ts", exampleWith('throw new Error("planted")'));
  const { keep } = JSON.parse(lightcone("hunt mutex.ts --seeds 7 --jobs 1 --budget 30 --json").stdout) as {
    keep: string;
  };
  expect(keep).toBe(`lightcone keep ${join("hunt-mutex", "seed-7")} mutex-seed-7.yaml --algorithm mutex.ts`);
  expect(read("hunt-mutex/report.html")).toContain("mutex-seed-7.yaml --algorithm mutex.ts");

  const command = "keep hunt-mutex test/a.yaml";
  expect(lightcone(command)).toMatchObject(refusal("has only a copy of your algorithm"));
  expect(lightcone(`${command} --algorithm hunt-mutex/mutex.ts`)).toMatchObject(refusal("only a copy"));
  expect(lightcone("keep hunt-mutex hunt-mutex/a.yaml")).toMatchObject(refusal("among your own files"));
  expect(existsSync(join(cwd, "test"))).toBe(false);
  expect(lightcone(`${command} --algorithm mutex.ts`).stdout).toContain(
    'await verifyScenario("test/a.yaml", { simulate: true, allowCode: true });',
  );
  expect(lightcone(`${command} --algorithm mutex.ts`)).toMatchObject(refusal("exists already"));
  const seedOf = (flags: string) =>
    (JSON.parse(lightcone(`simulate test/a.yaml --allow-code --json${flags}`).stdout) as { seed: number })
      .seed;
  expect([seedOf(""), seedOf(" --seed 1")]).toEqual([7, 1]);

  const copy = temporaryDir();
  for (const name of ["mutex.ts", "test"]) cpSync(join(cwd, name), join(copy, name), { recursive: true });
  const verify = () =>
    verifyScenario(join(copy, "test", "a.yaml"), { simulate: true, allowCode: true, out: copy });
  write("mutex.ts", exampleAlgorithm);
  expect((await failureOf(verify())).message).toMatch(/planted[^]*lightcone simulate .* --seed 7/);
  writeFileSync(join(copy, "mutex.ts"), exampleAlgorithm);
  expect((await verify()).verdict).toBe("holds");
});

it("says why a folder has no failure to shrink or to keep", () => {
  const { cwd, lightcone, read, write } = algorithmFolder();
  lightcone("simulate 01-happens-before --out run");
  const facts = JSON.parse(read("run/run.json")) as object;
  const hunted = (changes: object) => {
    write("run/run.json", JSON.stringify({ ...facts, ...changes }));
    return lightcone("hunt run");
  };
  expect(lightcone("keep run a.yaml")).toMatchObject(
    refusal("met all expectations, so it has no failure to keep"),
  );
  expect(hunted({})).toMatchObject(refusal("met all expectations, so it has no failure to shrink"));
  expect(hunted({ verdict: "unknown" })).toMatchObject(refusal("was interrupted or could not be judged"));
  write(
    "run/verdict.json",
    JSON.stringify({ results: [{ verdict: "unknown", found: "No write succeeded." }] }),
  );
  expect(lightcone("keep run a.yaml")).toMatchObject(refusal("no failure to keep. No write succeeded."));
  expect(hunted({ verdict: "violated" })).toMatchObject(refusal("scenario.yaml --seeds 1\n"));
  write("run/scenario.yaml", `${read("run/scenario.yaml")}\n# edited`);
  expect(lightcone("keep run a.yaml")).toMatchObject(refusal("was changed after the run"));
  expect(hunted({ verdict: "violated", version: "0.8.0-old" })).toMatchObject(refusal("0.8.0-old made it"));
  rmSync(join(cwd, "run", "run.json"));
  expect(lightcone("hunt run")).toMatchObject(refusal("was interrupted, or is still in progress"));
  expect(lightcone("hunt .")).toMatchObject(refusal("is not the folder of a run"));
});
