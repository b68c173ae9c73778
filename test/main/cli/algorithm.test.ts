/** `simulate`, `hunt` and `new` on an algorithm's file, as the manual describes them. */
import { expect, it } from "vitest";
import { exampleAlgorithm, exampleBlock } from "../../docs/example-algorithm.ts";
import { itRunsItsBlocks } from "../../docs/runs-its-blocks.ts";
import { algorithmFolder, exampleWith } from "./algorithm-folder.ts";

it("hunts the manual's example as written, and repeats the failure after the file has changed", () => {
  const { lightcone, write } = algorithmFolder();
  const hunted = lightcone(exampleBlock("sh").replace("lightcone ", ""));
  expect(hunted.status).toBe(1);
  expect(hunted.stdout.replaceAll("\\", "/")).toContain(exampleBlock("text"));
  expect(hunted.stdout).toMatch(
    /with these assumptions:\n +links +lossy.*from --settings[^]*\nverdict: violated\n/,
  );
  write("mutex.ts", "broken");
  const again = lightcone(/again: lightcone (.*)/.exec(hunted.stdout)![1]! + " --compare hunt-mutex/seed-1");
  expect(again.stdout).toContain("A: wanting; B: idle; C: idle.");
  expect(again.stdout).not.toContain("differs");
});

it("runs a scenario that names the file only after agreement, and shows what it prints", () => {
  const { lightcone, write, read } = algorithmFolder();
  const text = exampleWith('console.log("in", s.waiting)');
  write("mutex.ts", text);
  write("both.yaml", exampleBlock("yaml"));
  expect(lightcone("simulate both.yaml")).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("--allow-code"),
  });
  const { status, stdout } = lightcone("simulate both.yaml --allow-code");
  expect(stdout).toMatch(/^ +\d+ ms {2}A {2}mutex.ts:23: in \["B"\]$/m);
  expect(status).toBe(0);
  expect(read("run-both-1/mutex.ts")).toBe(text);
});

it("never overwrites a file with a new one", () => {
  const { lightcone, read } = algorithmFolder();
  expect(lightcone("new algorithm mutex")).toMatchObject({
    status: 2,
    stderr: "mutex.ts exists already: choose another name.\n",
  });
  expect(read("mutex.ts")).toBe(exampleAlgorithm);
});

itRunsItsBlocks();
