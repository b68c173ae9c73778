/** No test is forgotten: `.ci/run full` runs each suite, and the suites have all files. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { parse } from "yaml";
import manifest from "../../package.json" with { type: "json" };
import config from "../../vitest.config.ts";
import { inProcessFiles, listedFiles } from "../gate.ts";
import longConfig from "../long.config.ts";
import { hasSweep, testFiles } from "../suites.ts";

const scripts: Record<string, string> = manifest.scripts;
const read = (file: string) => readFileSync(join(import.meta.dirname, "..", "..", file), "utf8");
const ci = read(".ci/run");
const stagesIn = (name: string) => new RegExp(`^${name}=\\((?:".*" )?(.*)\\)$`, "m").exec(ci)![1]!.split(" ");
const [gate, others] = [stagesIn("gate"), stagesIn("stages")];

interface Project {
  readonly test: { readonly name: string; readonly include: readonly string[] };
}

/** A suite has several projects, whose names begin with its own. */
const filesIn = ({ test }: typeof config, suite: string) =>
  (test!.projects as Project[]).flatMap(({ test }) => (test.name.startsWith(suite) ? test.include : []));

function filesOfStage(stage: string): string[] {
  const script = scripts[stage === "quick" ? "test" : `test:${stage}`] ?? "";
  return [...script.matchAll(/--project="?([\w-]+)/g)].flatMap(([, name]) => filesIn(config, name!));
}

it("each test file is in one stage or among the long ones", () => {
  const files = [...gate, ...others].filter((stage) => stage !== "sweeps").flatMap(filesOfStage);
  expect([...files, ...filesIn(longConfig, "long")].sort()).toEqual(
    testFiles("{test,main,shared,renderer}/**/*.{test,spec}.*").sort(),
  );
});

it("each sweep of the gate runs again with all its cases", () => {
  expect(filesOfStage("sweeps").sort()).toEqual(gate.flatMap(filesOfStage).filter(hasSweep).sort());
});

it("each file that the gate lists exists", () => {
  const files = new Set(testFiles());
  expect([...inProcessFiles, ...listedFiles].filter((file) => !files.has(file))).toEqual([]);
});

it("the workflow has a job for each stage", () => {
  const { linux, full } = parse(read(".github/workflows/ci.yml")).jobs;
  expect(linux.strategy.matrix.stage).toEqual(gate);
  const { stage, include } = full.strategy.matrix;
  expect([...stage, ...include.map((job: { stage: string }) => job.stage)]).toEqual(others);
});
