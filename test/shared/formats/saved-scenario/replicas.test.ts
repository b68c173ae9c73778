import { expect, it } from "vitest";
import { HandEvents } from "../../../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../../../shared/formats/saved-scenario/saved-scenario.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";

it("expects what the nodes listed at their start, after a power cut without a flush", async () => {
  const lab = new DrivenLab();
  const nodes = ["node-1", "node-2", "node-3"];
  await lab.call("cluster.new", { nodes: 3, storage: { sync: "off" } });
  await lab.call("data.put", { node: "node-1", key: "order", value: "paid", w: 3 });
  for (const node of nodes) await lab.call("disk.fault", { node, fault: { kind: "power-cut" } });
  for (const node of nodes) await lab.call("node.restart", { node });
  await lab.pass(1_000);
  const { text, notes } = savedScenario(new HandEvents().add(lab.recorded()), { name: "Power cut" });
  expect(notes).toEqual([]);
  expect(parseScenario(text, "saved.yaml").expect.filter((each) => "state" in each)).toMatchObject(
    nodes.map((node) => ({ state: { node, key: "order", values: [] } })),
  );
});
