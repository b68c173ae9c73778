/** Delivery by hand on real processes. */
import { expect, it, onTestFinished } from "vitest";
import { runScenario } from "../../../main/scenario/real-run.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { workerEntry } from "../../entries.ts";
import { showSiblings } from "../../shared/kinds/store/trace/decisions/shown.ts";
import { demonstrations } from "../../shared/lab/hand/demonstrations.ts";
import { handContract } from "../../shared/lab/hand/hand-contract.ts";
import { Instructor } from "../../shared/lab/hand/instructor.ts";
import { realLab } from "./hand-lab.ts";

handContract(() => realLab());

it("records the same version vectors and decisions as the simulator", async () => {
  await showSiblings(new Instructor(await realLab()));
});

it("saves a scenario that repeats the order on real processes", async () => {
  const by = new Instructor(await realLab());
  await demonstrations["a quorum read goes back in time"]!(by);
  const { text, notes } = await by.save();
  expect(notes, text).toEqual([]);
  const { verdict } = await runScenario({
    scenario: parseScenario(text, "saved.yaml"),
    workerEntry,
    seed: 1,
    version: "test",
  });
  expect(
    verdict.results.map((result) => result.verdict),
    text,
  ).toEqual(["holds", "holds", "holds"]);
});

it("lets a write survive the SIGKILL of its leader", async () => {
  const by = new Instructor(await realLab());
  await demonstrations["a write survives its leader"]!(by);
  expect((await by.events()).filter(({ name }) => name === "exited")).toMatchObject([
    { detail: { signal: "SIGKILL" } },
  ]);
});

it("lets time pass in a run without a timer that overflows", async () => {
  const warnings: string[] = [];
  const note = ({ name }: Error) => warnings.push(name);
  process.on("warning", note);
  onTestFinished(() => void process.off("warning", note));
  const steps = "[{ do: [{ hold: all }, { pass-time: { for: 200ms } }, { release: all }] }]";
  const text = `{ name: x, cluster: { kind: register, nodes: [A] }, steps: ${steps} }`;
  const { verdict } = await runScenario({
    scenario: parseScenario(text, "x"),
    workerEntry,
    seed: 1,
    version: "test",
  });
  expect([verdict.broken, warnings]).toEqual([null, []]);
});
