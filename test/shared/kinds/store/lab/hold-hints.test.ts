import { expect, it } from "vitest";
import { DrivenLab } from "../../../lab/simulated/driven-lab.ts";

it("while hints are held back, a comparison repairs what a node has missed", async () => {
  const lab = new DrivenLab();
  const keysOf = (name: string) =>
    lab.recorded().flatMap((event) => (event.name === name ? event.detail!["keys"] : []));
  await lab.call("cluster.new", { nodes: 3, preset: "lab" });
  await lab.call("data.put", { node: "node-1", key: "cart", value: "bread", w: 3 });
  await lab.call("merkle.holdHints", {});
  await lab.call("node.kill", { node: "node-3" });
  await lab.call("data.put", { node: "node-1", key: "cart", value: "milk" });
  await lab.pass(5_000);
  await lab.call("node.restart", { node: "node-3" });
  await lab.pass(20_000);
  expect(keysOf("exchange-ended")).toContain("cart");
  expect(keysOf("hints-delivered")).toEqual([]);
  await lab.call("rule.end", { name: "hold back hints" });
  await lab.until(() => expect(keysOf("hints-delivered")).toEqual(["cart"]));
});
