import { expect, it } from "vitest";
import { planSession, seedFigures } from "../../../../shared/kinds/experiments.ts";
import { eventfulOf } from "../../../../shared/trace/impact/phases.ts";
import { finish } from "../../../../shared/work.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";

it("the steps of “End all faults” wait for each other only on one node", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 4, load: 5 });
  await lab.pass(1_000);
  await lab.call("partition.make", { kind: "isolate", node: "node-4" });
  await lab.call("node.kill", { node: "node-1" });
  await lab.call("node.clock", { node: "node-2", offset: 500 });
  await lab.call("node.pause", { node: "node-2" });
  await lab.pass(1_000);
  await lab.call("faults.end", {});
  await lab.pass(2_000);
  const { scenario } = finish(planSession({ name: "mine", source: null, pages: [lab.recorded()] }));
  const steps = scenario.steps.slice(-3);
  expect(steps.map((step) => [step.background, ...step.do.map(({ name }) => name)])).toEqual([
    [true, "heal"],
    [true, "resume", "clock"],
    [undefined, "restart"],
  ]);
  expect(new Set(steps.map(({ at }) => at)).size).toBe(1);
  const names = eventfulOf(finish(seedFigures(scenario, 1)).phases).map(({ name }) => name);
  expect(names).toEqual(["normal", expect.stringContaining("node-1 down"), "normal"]);
});
