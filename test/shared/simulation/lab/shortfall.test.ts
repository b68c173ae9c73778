import { expect, it } from "vitest";
import { DrivenLab } from "./driven-lab.ts";

it.each([
  ["store", "data.put", { kind: "replicas", lower: "w" }],
  ["store", "data.get", { kind: "replicas", lower: "r" }],
  ["register", "data.put", { kind: "replicas" }],
] as const)("an isolated node of the %s says what its %s lacked", async (kind, command, shortfall) => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { kind, nodes: 3 });
  await lab.pass(1_000);
  await lab.call("partition.make", { kind: "isolate", node: "node-1" });
  const request = { node: "node-1", key: "k", ...(command === "data.put" && { value: "v" }) };
  await expect(lab.call(command, request)).rejects.toMatchObject({ shortfall });
});
