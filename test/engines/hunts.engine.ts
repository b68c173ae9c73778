/** The shipped Job, array and workflow, started as the manual says: each finds exactly what one process finds. */
import { cpSync, existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { parse } from "yaml";
import { ledgerOf, seedsDone, twoWays } from "../main/hunt/sometimes.ts";
import { Kubernetes } from "./kubernetes/kubernetes.ts";
import { readerInSandbox } from "./manual.ts";
import { run } from "./programs.ts";
import { type Slurm, startSlurm } from "./slurm.ts";
import type { Reader } from "../docs/reader.ts";
import { itRunsItsBlocks } from "../docs/runs-its-blocks.ts";

const page = "docs/hunts.md";
const shards = 8;
const seeds = 1_600;

interface Outcome {
  readonly failures: readonly { readonly seed: number }[];
  readonly reached: object;
  readonly complete: boolean;
  readonly done: number;
  readonly repeated: number;
  readonly groups: readonly { readonly example: { verdict: string }; readonly minimised: object | null }[];
}

const patiently = <Result>(check: () => Result | Promise<Result>) =>
  vi.waitFor(check, { timeout: 300_000, interval: 100 });

function readerWithScenario(): Reader {
  const reader = readerInSandbox(page);
  writeFileSync(reader.path("scenario.yaml"), twoWays);
  return reader;
}

/** A hunt with findings ends with 1. */
const outcomeOf = async (reader: Reader, command: string) =>
  JSON.parse(await reader.run(`lightcone ${command} --json || [ $? = 1 ]`)) as Outcome;

const edit = (file: string, from: string, to: string) => {
  expect(readFileSync(file, "utf8")).toContain(from);
  writeFileSync(file, readFileSync(file, "utf8").replace(from, to));
};

let alone: Outcome;
beforeAll(async () => {
  const command = `hunt scenario.yaml --seeds 1..${seeds} --collect --minimise 0`;
  alone = await outcomeOf(readerWithScenario(), command);
  expect(alone.failures.length).toBeGreaterThan(shards);
});

/** Waits until a shard has findings, because an interrupt must not be taken for one. */
const untilFinding = (folder: string) =>
  patiently(() => expect(ledgerOf(folder).failures.length).toBeGreaterThan(1));

/** Returns the number of seeds that the shard had run when it was interrupted. */
function seedsAtInterrupt(log: string): number {
  const [, done] = /(\d+) of \d+ seeds of shard .*\n +Ended because it was interrupted/.exec(log) ?? [];
  expect(Number(done), log).toBeLessThan(seeds / shards);
  return Number(done);
}

async function expectAsAlone(reader: Reader, engine: string, cutAt: number): Promise<void> {
  const merged = await outcomeOf(reader, "hunt merge hunt/merged --out checked");
  expect(merged).toMatchObject({ complete: true, done: seeds });
  expect(merged.failures).toEqual(alone.failures);
  expect(merged.reached).toEqual(alone.reached);
  const violations = merged.groups.filter(({ example }) => example.verdict === "violated");
  expect(violations.map(({ minimised }) => minimised !== null)).toEqual([true, true]);
  const ran = globSync(reader.path("hunt/shard-*")).flatMap((folder) => seedsDone(ledgerOf(folder), shards));
  expect(ran.toSorted((a, b) => a - b)).toEqual(Array.from({ length: seeds }, (_, index) => index + 1));
  console.log(
    `${engine}: ${shards} shards, one interrupted after ${cutAt} of ${seeds / shards} seeds; ${merged.failures.length} failures in ${merged.groups.length} groups in ${seeds} seeds; one process: ${alone.failures.length}`,
  );
}

describe("on Kubernetes", () => {
  const namespace = "lightcone-hunts";
  let kubernetes: Kubernetes;
  beforeAll(async () => void (kubernetes = await Kubernetes.start()));
  afterAll(() => kubernetes?.stop());

  const kubectl = (...words: string[]) => kubernetes.kubectl("-n", namespace, ...words);
  const ofJob = (field: string) => kubectl("get", "job", "hunt", "-o", `jsonpath={.status.${field}}`);
  let reader: Reader;

  it("a Job with an evicted pod finds what one process finds", async () => {
    reader = readerWithScenario();
    await reader.follow("Copy the Job");
    cpSync(reader.path("scenario.yaml"), reader.path("hunt-job/scenario.yaml"));
    edit(reader.path("hunt-job/job.yaml"), "1..10000", `1..${seeds}`);
    await reader.follow("Start the Job");
    await untilFinding(join(await kubernetes.volumeOf(namespace, "hunts"), "hunt", "shard-3-of-8"));
    const { name } = kubernetes.pods().find(({ pod }) => pod.metadata.name.startsWith("hunt-2-"))!
      .pod.metadata;
    const eviction = { apiVersion: "policy/v1", kind: "Eviction", metadata: { name, namespace } };
    await kubernetes.api.call("POST", `api/v1/namespaces/${namespace}/pods/${name}/eviction`, eviction);
    await reader.follow("Wait for the Job");
    // Each shard has failed once, with its findings. The eviction is not counted.
    expect([await ofJob("failedIndexes"), await ofJob("failed")]).toEqual(["0-7", "8"]);
    await expect(reader.follow("Merge on the volume")).rejects.toThrow(/^This ended with 1:/);
    await reader.follow("Fetch the result");
    expect(kubernetes.logOf(name)).toContain("Shard 3/8 (JOB_COMPLETION_INDEX=2), 1 job, ");
    await expectAsAlone(reader, "Kubernetes", seedsAtInterrupt(kubernetes.logOf(name)));
  });

  it("a changed scenario in the same folder ends the Job without retries", async () => {
    await kubectl("delete", "job", "hunt");
    edit(reader.path("hunt-job/scenario.yaml"), "rate: 10", "rate: 11");
    edit(reader.path("hunt-job/job.yaml"), "parallelism: 8", "parallelism: 1");
    await reader.follow("Start the Job", "Wait for the Job");
    expect(await ofJob("conditions[-1].reason")).toBe("PodFailurePolicy");
    expect(await ofJob("failed")).toBe("1");
  });

  it("the number of shards follows the Job's completions", async () => {
    edit(reader.path("hunt-job/job.yaml"), "completions: 8", "completions: 64");
    expect(await run("kubectl", ["kustomize", reader.path("hunt-job")])).toContain("- --shard=auto/64\n");
  });
});

const untilIdle = () => patiently(async () => expect(await run("squeue", ["--noheader"])).toBe(""));

describe("on Slurm", () => {
  let slurm: Slurm;
  beforeAll(async () => void (slurm = await startSlurm()));
  afterAll(() => slurm?.stop());

  it("an array with a requeued task finds what one process finds", async () => {
    const reader = readerWithScenario();
    const [commands] = reader.blocksOf("Submit the array");
    const said = await reader.run(commands!.text, { "1..10000": `1..${seeds}` });
    const task = `${/Job (\d+) hunts/.exec(said)![1]}_2`;
    await untilFinding(reader.path("hunt/shard-2-of-8"));
    await run("scontrol", ["requeue", task]);
    // A requeued task would wait two minutes.
    await patiently(async () =>
      expect(await run("squeue", ["--noheader", "--format=%T", `--jobs=${task}`])).toBe("PENDING\n"),
    );
    await run("scontrol", ["update", `jobid=${task}`, "starttime=now"]);
    await untilIdle();
    expect(reader.read("hunt/merge.log")).toContain(`${seeds} of ${seeds} seeds run`);
    const log = reader.read("hunt/task-2.log");
    expect(log).toContain("Shard 2/8 (SLURM_ARRAY_TASK_ID=2), 1 job, ");
    await expectAsAlone(reader, "Slurm", seedsAtInterrupt(log));
  });

  it("a task of an array with steps keeps its shard when it is submitted again alone", async () => {
    const reader = readerInSandbox(page);
    const submit = async (tasks: string) => {
      await reader.run(
        `sh "$PACKAGE/assets/deploy/hunts/slurm/submit.sh" storm-ids 1..3 hunt --array=${tasks}`,
      );
      await untilIdle();
    };
    await submit("10-20:5");
    rmSync(reader.path("hunt/shard-2-of-3"), { recursive: true });
    expect(await reader.run("lightcone hunt merge hunt || [ $? = 3 ]")).toContain("again with --array=15.");
    await submit("15");
    expect(reader.read("hunt/merge.log")).toContain(
      "\nverdict: holds\n  3 of 3 seeds run, 0 failed. Merged 3 ledgers into hunt/merged.",
    );
  });
});

describe("the workflow for GitHub Actions", () => {
  const file = "assets/deploy/hunts/github/hunt.yml";
  const last = 80;

  interface Step {
    readonly run?: string;
    readonly uses?: string;
    readonly env?: Readonly<Record<string, string>>;
    readonly with?: Readonly<Record<string, string>>;
  }
  interface Workflow {
    readonly env: Readonly<Record<string, string>>;
    readonly jobs: Record<"shard" | "merge", { steps: Step[]; strategy?: { matrix: { shard: number[] } } }>;
  }

  it("passes actionlint", async () => expect(await run("actionlint", [file])).toBe(""));

  it("has shell steps that find what one process finds", async () => {
    const { env, jobs } = parse(readFileSync(file, "utf8")) as Workflow;
    const matrix = jobs.shard.strategy!.matrix.shard;
    const reader = readerWithScenario();
    mkdirSync(reader.path("artifacts"));
    await reader.run(`echo {} > package.json; npm pack --silent --ignore-scripts "$PACKAGE"
      npm install --offline --no-audit --save-dev ./lightcone-*.tgz`);

    /** Folders stand in for the artifacts. All jobs share the one installation. */
    async function runJob(steps: readonly Step[], shard = 0): Promise<number> {
      const filled = (text = "") =>
        text
          .replace("${{ matrix.shard }}", `${shard}`)
          .replace("${{ strategy.job-total }}", `${matrix.length}`);
      let failed = 0;
      rmSync(reader.path("hunt"), { recursive: true, force: true });
      for (const step of steps) {
        const { name, pattern, path = "" } = step.with ?? {};
        if (step.uses?.includes("download-artifact")) {
          for (const artifact of globSync(reader.path(`artifacts/${filled(pattern)}`)))
            cpSync(artifact, reader.path(path), { recursive: true });
        } else if (step.uses?.includes("upload-artifact")) {
          cpSync(reader.path(path), reader.path(`artifacts/${filled(name)}`), { recursive: true });
        } else if (step.run !== undefined && step.run !== "npm ci") {
          const variables = { ...env, SEEDS: `1..${last}`, GITHUB_STEP_SUMMARY: "summary.md", ...step.env };
          for (const [key, value] of Object.entries(variables)) reader.env[key] = filled(value);
          await reader.run(step.run).catch(() => failed++);
        }
      }
      return failed;
    }

    for (const shard of matrix) expect(await runJob(jobs.shard.steps, shard)).toBe(0);
    expect(await runJob(jobs.merge.steps)).toBe(1);
    expect(reader.read("summary.md")).toContain(
      `\n    verdict: violated\n      ${last} of ${last} seeds run`,
    );
    expect(ledgerOf(reader.path("artifacts/merged")).failures).toEqual(
      alone.failures.filter(({ seed }) => seed <= last),
    );
    expect(existsSync(reader.path("artifacts/merged/scenario.yaml"))).toBe(true);
  });
});

itRunsItsBlocks();
