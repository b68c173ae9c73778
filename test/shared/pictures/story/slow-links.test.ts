import { expect, test } from "vitest";
import { historyOf } from "../../improvised/picture.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { drawn, storyOfKeys } from "./draw-story.ts";

async function lineHeightOf(senders: readonly string[]): Promise<number[]> {
  const lab = new DrivenLab("real", 1);
  await lab.call("cluster.new", { nodes: 3, preset: "lab" });
  for (const from of senders)
    await lab.call("link.set", {
      from,
      to: "node-3",
      settings: { latency: { kind: "constant", ms: 4_000 } },
    });
  await lab.call("data.put", { node: "node-1", key: "k", value: "v" });
  const { shapes } = drawn(storyOfKeys(historyOf({ events: lab.recorded() }), ["k"]));
  return shapes.flatMap((shape) =>
    shape.kind === "path" && shape.stroke === "warning" ? shape.points[0]![1] : [],
  );
}

test("the line of several slow links lies where all of them pass", async () => {
  const both = await lineHeightOf(["node-1", "node-2"]);
  expect(both).toHaveLength(1);
  expect(both).toEqual(await lineHeightOf(["node-2"]));
});
