/** Why explains a write that was refused after it had read the replicas. */
import { expect, it } from "vitest";
import { questionsAbout } from "../../../../shared/explain/causes/questions.ts";
import { Inquiry } from "../../../../shared/explain/explanation.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { recorded } from "../../trace/events.ts";

it("a forwarded delete that lacks a replica for W names the killed owner", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 4, preset: "lab" });
  const { replicas } = await lab.call("data.put", { node: "node-1", key: "k", value: "v", w: 3 });
  const forwarder = ["node-1", "node-2", "node-3", "node-4"].find((node) => !replicas.includes(node))!;
  await lab.call("node.kill", { node: replicas[0]! });
  await lab.pass(10_000);
  await expect(lab.call("data.delete", { node: forwarder, key: "k", w: 3 })).rejects.toThrow(
    /cannot be reached/,
  );
  const { eventLog, causality } = recorded(lab.recorded());
  const reply = eventLog.all.findLast(({ name }) => name === "reply")!;
  const { answer } = questionsAbout(new Inquiry(eventLog, causality), reply)[0]!.explain();
  expect(answer).toMatch(new RegExp(`${replicas[0]}.*(killed|down)`));
});
