import { expect, it } from "vitest";
import { measuredIn } from "../../../../../shared/kinds/experiments.ts";
import { DrivenLab } from "../../../simulation/lab/driven-lab.ts";

it.each([
  ["real", []],
  ["slow", [expect.stringContaining("slow motion")]],
] as const)(
  "a recording whose request was made at the pace %s has the conditions %j",
  async (pace, conditions) => {
    const lab = new DrivenLab("slow");
    await lab.call("cluster.new", { nodes: 3 });
    await lab.pass(1_000);
    await lab.call("pace.set", { pace });
    await lab.pass(100);
    await lab.call("data.put", { node: "node-1", key: "k", value: "v" });
    expect(measuredIn([lab.recorded()])).toBeUndefined();
    const asIfReal = lab
      .recorded()
      .map((event) =>
        event.name === "node-added" ? { ...event, detail: { ...event.detail, address: "a:1" } } : event,
      );
    expect(measuredIn([asIfReal])).toMatchObject({ whole: { requests: 1 }, conditions });
  },
);
