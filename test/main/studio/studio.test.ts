/** Scenarios and hunts in a real lab, beside its running cluster. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { homedir, tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { studio } from "../../../main/studio/studio.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { portableHasher } from "../../../shared/simulation/canonical.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";
import { runFigures } from "../../../shared/trace/outline/run-figures.ts";
import type { HuntState, ScenarioRunState, World } from "../../../shared/contract/studio.ts";
import { scenarioHash } from "../../../main/hunt/ledger-file.ts";
import { Ledger } from "../../../main/hunt/ledger.ts";
import { huntWorkerEntry, workerEntry } from "../../entries.ts";
import { eventually, isRunning, RunningLab } from "../lab/running-lab.ts";
import { firstViolatedSeed, sometimes } from "../hunt/sometimes.ts";
import { workersOf } from "../scenario/workers.ts";
import { temporaryVariable } from "../lab/temporary.ts";

/** Where the runs make their folders. */
const scratch = mkdtempSync(join(tmpdir(), "lightcone-studio-"));
const before = process.env[temporaryVariable];
let lab: RunningLab;

const files = {
  sometimes,
  broken: "name: broken\ncluster: { nodes: 2 }\nspeed: 3\n",
  played: `name: played
lesson: 1
predict: What comes back?
cluster: { nodes: [A, B], requestTimeout: 7s }
steps:
  - do: { put: { node: A, key: k, value: v } }
  - do: { note: look }
expect:
  - operations: { outcome: ok, count: 1 }
`,
  wrong: `name: wrong
cluster: { nodes: [A] }
steps: [{ do: { put: { node: A, key: k, value: v } } }]
expect: [{ operations: { count: 2 } }]
`,
  endless:
    "name: endless\ncluster: { nodes: [A, B], preset: lab }\nsteps: [{ do: { note: on } }]\nend: 20h\n",
  always: `name: always
cluster: { nodes: [A] }
steps: [{ do: { put: { node: A, key: k, value: v } } }]
expect: [{ operations: { f: put, count: 0 } }]
`,
};

beforeAll(async () => {
  process.env[temporaryVariable] = scratch;
  const dataDir = join(scratch, "data");
  mkdirSync(join(dataDir, "scenarios", "folder.yaml"), { recursive: true });
  for (const [name, text] of Object.entries(files)) {
    writeFileSync(join(dataDir, "scenarios", `${name}.yaml`), text);
  }
  writeFileSync(join(dataDir, "scenarios", "readme.txt"), "none");
  lab = await start(dataDir);
});
afterEach(async () => {
  await lab.call("scenario.cancel", {});
  await lab.call("hunt.cancel", {});
  // Of runs nothing is left but what the lab keeps.
  expect(readdirSync(scratch).filter((name) => name.startsWith("lightcone-"))).toEqual([]);
});
afterAll(async () => {
  await lab.close();
  if (before === undefined) delete process.env[temporaryVariable];
  else process.env[temporaryVariable] = before;
  rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
});

function start(dataDir: string): Promise<RunningLab> {
  const scenarios = join(import.meta.dirname, "../../../assets/scenarios");
  return RunningLab.start({
    dataDir,
    nodes: 1,
    studio: studio({ scenarios, workerEntry, huntWorkerEntry, version: "test" }),
  });
}

const pids = () => workersOf(process.pid).map(({ pid }) => pid);

const run = async (): Promise<ScenarioRunState> => (await lab.state()).studio.run!;
const hunting = async (): Promise<HuntState> => (await lab.state()).studio.hunt!;

async function played(scenario: string, world: World): Promise<ScenarioRunState> {
  const { run: id } = await lab.call("scenario.start", { scenario, world, seed: 3 });
  return eventually(async () => {
    const state = await run();
    expect(state).toMatchObject({ id, world, seed: 3 });
    expect(state.status).not.toBe("running");
    return state;
  });
}

async function hunted(scenario: string, to: number, stopAtFirst: boolean): Promise<HuntState> {
  await lab.call("hunt.start", { scenario, from: 1, to, stopAtFirst });
  return eventually(async () => {
    const state = await hunting();
    expect(state.status).not.toBe("running");
    return state;
  });
}

describe("the scenarios of a lab", () => {
  it("are those of the program and the user's own, with what is wrong in one and where", async () => {
    const { scenarios } = await lab.call("scenario.list", {});
    const of = (id: string) => scenarios.find((each) => each.id === id);
    expect(of("01-happens-before")).toMatchObject({ lesson: 1, error: null });
    expect(of("played")).toMatchObject({
      name: "played",
      lesson: 1,
      predict: "What comes back?",
      error: null,
    });
    expect(of("broken")?.error).toMatch(/^broken\.yaml:3: .*speed/);
    expect(of("folder")?.error).toMatch(/it is a folder/);
    expect(of("readme")).toBeUndefined();
    await expect(lab.call("scenario.start", { scenario: "broken", world: "simulated" })).rejects.toThrow(
      /^broken\.yaml:3: /,
    );
    await expect(lab.call("hunt.start", { scenario: "none", from: 1, to: 2 })).rejects.toThrow(
      'There is no scenario "none"',
    );
  });
});

const open = async (name: string, bytes: Buffer | string) =>
  (await lab.call("scenario.open", { name, content: Buffer.from(bytes).toString("base64") })).scenario;

describe("a file from a window", () => {
  it("is played, replaces an earlier one of its name, and hides no file of the folders", async () => {
    expect(await open("wrong.yaml", files.wrong)).toBe("wrong.yaml");
    expect(await open("wrong.yaml", files.wrong.replace("count: 2", "count: 1"))).toBe("wrong.yaml");
    expect((await played("wrong.yaml", "simulated")).verdict?.verdict).toBe("holds");
    const { scenarios } = await lab.call("scenario.list", {});
    expect(scenarios.filter(({ name }) => name === "wrong").map(({ id }) => id)).toEqual([
      "wrong",
      "wrong.yaml",
    ]);
  });

  it.each([
    ["windows.YML", Buffer.from(`\uFEFF${files.played.replaceAll("\n", "\r\n")}`, "utf16le")],
    ["mail.txt", `\uFEFF${files.played.replaceAll("\n", "\r\n")}`],
    ["program.json", JSON.stringify({ name: "json", cluster: { nodes: 2 } })],
  ])("is a scenario, however it was saved: %s", async (name, bytes) => {
    expect(await open(name, bytes)).not.toBeNull();
  });

  it.each([
    ["app.log", 'cluster {"cluster":1}\ncluster: started\n'],
    ["events.jsonl", '{"node":"lab","name":"cluster","detail":{"nodes":["A"]}}\n'],
    ["session.lightcone", "SQLite format 3\0"],
  ])("is left to the import when it is something else: %s", async (name, text) => {
    expect(await open(name, text)).toBeNull();
  });

  it.each(["broken.yaml", "broken.txt"])("is refused with the line of its mistake: %s", async (name) => {
    await expect(open(name, files.broken)).rejects.toThrow(`${name}:3: `);
  });
});

describe("a scenario in a lab", () => {
  it.each(["simulated", "real"] as const)("is played %s, judged and recorded", async (world) => {
    const state = await played("played", world);
    expect(state).toMatchObject({ status: "over", error: null, verdict: { verdict: "holds", broken: null } });
    expect(state.steps.map(({ words }) => words)).toEqual(['put "v" under k at A', "look"]);
    expect(state.traceSha256).toEqual(world === "real" ? null : expect.stringMatching(/^[0-9a-f]{64}$/));
    const { events } = await lab.call("events.page", { session: state.session!, after: 0, limit: 20_000 });
    for (const { event, words } of state.steps) {
      expect(events.find(({ id }) => id === event)).toMatchObject({
        op: "lab",
        name: "step",
        detail: { words },
      });
    }
    expect((await lab.call("session.list", {})).sessions.map(({ id }) => id)).toContain(state.session);
  });

  it("is listed once however often it is simulated, with the day on which that was done", async () => {
    const anHourAgo = Date.now() - 3_600_000;
    const first = await played("played", "simulated");
    const second = await played("played", "simulated");
    const { sessions } = await lab.call("session.list", {});
    expect(
      sessions.filter(({ name }) => name === sessions.find(({ id }) => id === first.session)!.name),
    ).toHaveLength(1);
    expect(sessions.find(({ id }) => id === second.session)?.createdAt).toBeGreaterThan(anHourAgo);
    // Another window may have it open.
    expect(second.session).toBe(first.session);
  });

  it("is the same run as `lightcone simulate` has, and its violation is a verdict and no error", async () => {
    const first = await played("wrong", "simulated");
    expect(first).toMatchObject({ status: "over", verdict: { verdict: "violated" } });
    const scenario = parseScenario(files.wrong, "wrong.yaml");
    const options = { scenario, seed: 3, version: "test", buggify: true, hasher: portableHasher() };
    expect(first.traceSha256).toBe(simulate(options).traceSha256);
  });

  it.each(["simulated", "real"] as const)("is one at a time, and is cancelled %s", async (world) => {
    const nodes = pids();
    await lab.call("scenario.start", { scenario: "endless", world });
    await expect(lab.call("scenario.start", { scenario: "wrong", world })).rejects.toThrow(
      "A scenario is running: wait for its end or cancel it.",
    );
    await eventually(async () => expect((await run()).progress).toMatchObject({ step: 1, words: "on" }));
    await lab.call("scenario.cancel", {});
    expect(await run()).toMatchObject({ status: "cancelled", verdict: null, session: null, error: null });
    expect(pids()).toEqual(nodes);
  });
});

describe("a hunt in a lab", () => {
  it("is looked for in the home folder when its path begins with ~", async () => {
    const name = "no-such-hunt-of-lightcone";
    await expect(lab.call("hunt.open", { path: `~/${name}` })).rejects.toThrow(join(homedir(), name));
  });

  it("opens shards without writing there, and plays a failure that was not minimised", async () => {
    const folder = join(lab.dataDir, "elsewhere");
    const seed = firstViolatedSeed(sometimes, 30);
    const hunt = { scenario: scenarioHash(sometimes), name: "sometimes", version: "test", from: 1, to: 30 };
    const origin = { file: "gone.yaml", text: sometimes };
    const ledger = new Ledger(join(folder, "one"), { ...hunt, shard: { index: 1, of: 1 } }, false, origin);
    ledger.failure({ seed, verdict: "violated", expectation: 1, words: "w", found: "f" });
    ledger.close();
    await lab.call("hunt.open", { path: folder });
    const { opened, failures } = await hunting();
    expect(failures).toMatchObject([{ seed, minimised: null, group: { count: 1 } }]);
    expect(opened).toMatchObject({ gaps: [{ missing: 30, seeds: "1..30" }] });
    expect(readdirSync(folder)).toEqual(["one"]);
    await lab.call("scenario.start", { scenario: opened!.scenario!, world: "simulated", seed });
    await eventually(async () => expect((await lab.state()).studio.run?.verdict?.verdict).toBe("violated"));
  });

  it("finds the first failure, makes it small and opens it", async () => {
    const state = await hunted("sometimes", 1_000, true);
    const first = firstViolatedSeed(sometimes, 60);
    expect(state).toMatchObject({ scenario: "sometimes", status: "over", error: null });
    const [failure] = state.failures;
    expect(failure).toMatchObject({ seed: first, words: "no put stays unanswered" });
    expect(failure!.minimised!.operations[1]).toBeLessThan(failure!.minimised!.operations[0]);
    const { events } = await lab.call("events.page", { session: failure!.session!, after: 0, limit: 20_000 });
    expect(events.length).toBeGreaterThan(0);
    if (failure!.proof !== null) expect(events.map(({ id }) => id)).toContain(failure!.proof);
  });

  it("tells about itself no more often than the lab pushes its state", async () => {
    let pushes = 0;
    const stop = lab.connection.on("state", () => (pushes += 1));
    const startedAt = performance.now();
    const state = await hunted("always", 150, false);
    stop();
    expect(state).toMatchObject({ status: "over", done: 150 });
    expect(state.failures).toHaveLength(150);
    expect(state.checked).toMatchObject({
      runs: 150,
      expectations: expect.arrayContaining(["no put is made"]),
    });
    // One push in 100 ms, however long it took; a timer may go off a little early.
    expect(pushes).toBeLessThanOrEqual((performance.now() - startedAt) / 95 + 1);
    expect(state.failures.filter(({ minimised }) => minimised !== null)).toHaveLength(5);
  });

  it("says what it has checked, also when it is opened again, and has a date", async () => {
    const startedAt = Date.now();
    const { checked } = await hunted("played", 20, false);
    const expectations = ["exactly 1 put succeeds"];
    expect(checked).toEqual({ runs: 20, operations: 20, expectations, randomFaults: [], fixedFaults: [] });
    const [kept] = (await lab.call("hunt.list", {})).hunts;
    expect(kept!.startedAt).toBeGreaterThanOrEqual(startedAt);
    await lab.call("hunt.open", { path: kept!.path });
    expect(await hunting()).toMatchObject({ checked, opened: { failures: 0 } });
  });

  it("ends when it has more failures than anybody looks at", async () => {
    const state = await hunted("always", 1_000_000, false);
    expect(state.status).toBe("over");
    expect(state.failures).toHaveLength(200);
  });

  it("is one at a time, refuses a range that is none, and is cancelled", async () => {
    await expect(lab.call("hunt.start", { scenario: "sometimes", from: 5, to: 1 })).rejects.toThrow(
      "The seeds 5 to 1 are not a range",
    );
    await lab.call("hunt.start", { scenario: "sometimes", from: 1, to: Number.MAX_SAFE_INTEGER });
    await expect(lab.call("hunt.start", { scenario: "sometimes", from: 1, to: 2 })).rejects.toThrow(
      "A hunt is running: cancel it first.",
    );
    await eventually(async () => expect((await hunting()).done).toBeGreaterThan(0));
    await lab.call("hunt.cancel", {});
    expect(await hunting()).toMatchObject({ status: "cancelled", error: null });
  });
});

it("leaves nothing behind when the lab closes while a scenario and a hunt run", async () => {
  const nodes = pids();
  const other = await start(join(scratch, "other"));
  mkdirSync(join(other.dataDir, "scenarios"));
  for (const name of ["endless", "sometimes"] as const) {
    writeFileSync(join(other.dataDir, "scenarios", `${name}.yaml`), files[name]);
  }
  await other.call("scenario.start", { scenario: "endless", world: "real" });
  await other.call("hunt.start", { scenario: "sometimes", from: 1, to: Number.MAX_SAFE_INTEGER });
  await eventually(async () => {
    const { run: playing, hunt: seeking } = (await other.state()).studio;
    expect(playing!.progress.step).toBe(1);
    expect(seeking!.done).toBeGreaterThan(0);
  });
  const started = pids().filter((pid) => !nodes.includes(pid));
  if (process.platform === "linux") expect(started).toHaveLength(3);
  await other.close();
  expect(started.filter(isRunning)).toEqual([]);
});

it("a recording keeps the text of its scenario, also when only a caption has changed", async () => {
  const recordWith = async (caption: string) => {
    const text = `name: told\ncluster: { nodes: [A] }\nsteps: [{ do: { note: look }, caption: ${caption} }]\n`;
    const content = Buffer.from(text).toString("base64");
    const { scenario } = await lab.call("scenario.open", { name: "told.yaml", content });
    const { session } = await lab.call("scenario.record", { scenario: scenario!, seed: 2 });
    const { source } = await lab.call("session.source", { session });
    expect(source).toEqual({ format: 1, kind: "scenario", file: "told.yaml", text, seed: 2, holds: true });
    return session;
  };
  expect(await recordWith("First")).toBe(await recordWith("First"));
  await recordWith("Second");
  expect(await lab.call("session.source", { session: (await lab.state()).session.id })).toEqual({
    source: null,
  });
});

const status = async () => (await lab.state()).studio.experiment?.status;

describe("an experiment", () => {
  it("plays the live session, and a column opens as a run and plays on real processes", async () => {
    await lab.call("data.put", { node: "node-1", key: "tried", value: "v" });
    const from = { session: (await lab.state()).session.id };
    await eventually(() => lab.call("experiment.plan", { from }));
    await expect(lab.call("experiment.start", { from, settings: ["r=2"] })).rejects.toThrow(
      "can never be met",
    );
    await lab.call("experiment.start", { from: { scenario: "played" }, settings: ["w=1"] });
    await eventually(async () => expect(await status()).toBe("over"));
    const { columns } = await lab.call("experiment.result", {});
    expect(columns.map(({ runs }) => runs.length)).toEqual([5, 5]);

    const { session } = await lab.call("experiment.record", { column: 1 });
    const { events } = await lab.call("events.page", { session, after: 0, limit: 1_000 });
    expect({ seed: 1, ...runFigures(events) }).toEqual(columns[1]!.runs[0]);
    expect(await lab.call("experiment.record", { column: 1 })).toEqual({ session });
    expect((await lab.call("experiment.plan", { from: { session } })).original.label).toBe("R 2, W 1");

    const { file, text } = await lab.call("experiment.scenario", { column: 1 });
    const saved = await open(file, `${text}expect: [{ operations: { outcome: ok, count: 1 } }]\n`);
    expect((await played(saved!, "real")).verdict?.verdict).toBe("holds");
  });

  it("has the measured session beside the simulated columns, and runs a column on real processes", async () => {
    const real = async () => (await lab.state()).studio.experiment?.real;
    await lab.call("data.put", { node: "node-1", key: "measured", value: "v" });
    const from = { session: (await lab.state()).session.id };
    // The lab records its clients' times a moment later.
    await eventually(async () => {
      const { measured } = await lab.call("experiment.start", { from, settings: ["client=driver"] });
      expect(measured!.whole.writes!.medianMs).toBeGreaterThan(0);
    });

    const { columns } = await lab.call("experiment.start", {
      from: { scenario: "played" },
      settings: ["client=driver"],
    });
    await eventually(async () => expect(await status()).toBe("over"));
    await lab.call("experiment.run", { column: 0 });
    await expect(lab.call("experiment.run", { column: 1 })).rejects.toThrow("still running");
    await lab.call("experiment.cancel", {});
    expect(await real()).toMatchObject({ column: 0, status: "cancelled" });
    await expect(lab.call("experiment.run", { column: columns.length })).rejects.toThrow("column");

    await lab.call("experiment.run", { column: 1 });
    await eventually(async () =>
      expect(await real()).toEqual({ column: 1, status: "over", share: 1, error: null }),
    );
    const result = await lab.call("experiment.result", {});
    expect(result.measured).toBeUndefined();
    expect(result.columns.map((column) => column.real?.whole.requests)).toEqual([undefined, 1]);
  });

  it("can be cancelled while it is planned, and while it runs", async () => {
    const scenario = (await open("long.yaml", `${files.endless}load: { for: 1s }`))!;
    const begin = () => lab.call("experiment.start", { from: { scenario }, settings: ["r=1"] });
    await Promise.all([expect(begin()).rejects.toThrow("cancelled"), lab.call("experiment.cancel", {})]);
    await begin();
    await eventually(async () => expect((await lab.state()).studio.experiment!.share).toBeGreaterThan(0));
    await lab.call("experiment.cancel", {});
    expect(await status()).toBe("cancelled");
  });
});
