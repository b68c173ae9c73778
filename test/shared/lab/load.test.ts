/** The nodes that the load asks, and its limits. */
import { expect, it } from "vitest";
import { detailOf } from "../../../shared/events/typed.ts";
import { inFlightMax } from "../../../shared/lab/load-limits.ts";
import { DrivenLab } from "../simulation/lab/driven-lab.ts";
import { conditionsOf, describeConditions } from "../../../shared/trace/conditions.ts";

/** Three seconds of 100 requests a second. Each node owns all keys, so only those to node-3 can fail. */
async function loaded(fault: "node.kill" | "node.pause", to?: "all"): Promise<DrivenLab> {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3 });
  await lab.call(fault, { node: "node-3" });
  await lab.call("load.set", { running: true, opsPerSecond: 100, to });
  await lab.pass(3_000);
  await lab.call("load.set", { running: false });
  await lab.pass(100);
  return lab;
}

it("asks only running nodes unless it is told otherwise", async () => {
  const { load } = (await loaded("node.kill")).state();
  expect(load).toEqual({ running: false, opsPerSecond: 100, ok: 300, failed: 0 });
});

it("sends a dead node its share", async () => {
  const { ok, failed } = (await loaded("node.kill", "all")).state().load;
  expect(ok + failed).toBe(300);
  expect(failed / 300).toBeCloseTo(1 / 3, 0.7);
});

it("skips only the requests of a paused node, and counts them", async () => {
  const lab = await loaded("node.pause", "all");
  const { ok, skipped = 0 } = lab.state().load;
  expect(describeConditions(conditionsOf(lab.recorded()))).toContain(
    `${skipped} requests of the load not sent`,
  );
  expect(ok + skipped + inFlightMax).toBe(300);
  expect(ok / 300).toBeCloseTo(2 / 3, 0.7);
});

it("keeps its nodes when the pace changes or a change is undone, but not for a call without them", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, load: 0 });
  await lab.call("load.set", { running: true, to: "all" });
  await lab.call("pace.set", { pace: "slow" });
  await lab.call("load.set", { running: true });
  await lab.call("undo", {});
  await lab.pass(100);
  const changes = lab.recorded().filter(({ name }) => name === "load");
  expect(changes.map((event) => detailOf(event, "load").to)).toEqual(["all", "all", undefined, "all"]);
});

it.each([undefined, "all"] as const)(
  "starts with its cluster, and asks the nodes of loadTo: %s",
  async (loadTo) => {
    const lab = new DrivenLab();
    await lab.call("cluster.new", { nodes: 3, load: 20, loadTo });
    await lab.call("node.kill", { node: "node-3" });
    await lab.pass(1_000);
    expect(lab.state().load.failed > 0).toBe(loadTo === "all");
  },
);

it("writes no value twice, and records the dots and contexts of its replies", async () => {
  const events = (await loaded("node.kill")).recorded();
  const values = events.flatMap((event) => detailOf(event, "request").value ?? []);
  expect(values.length).toBeGreaterThan(100);
  expect(new Set(values).size).toBe(values.length);
  expect(values.at(-1)).toMatch(/^\d{3} [a-z]+$/);
  const replies = events.filter(({ name }) => name === "reply").map((event) => detailOf(event, "reply"));
  expect(replies.filter(({ context, versions }) => context && versions)).toHaveLength(300);
});

it.each([undefined, { timeout: 1_000, retries: 1 }])(
  "writes keys whose strategy merges values, with the client %o",
  async (client) => {
    const lab = new DrivenLab();
    await lab.call("cluster.new", { nodes: 3, load: 0, replication: { conflicts: { "": "text" } } });
    await lab.call("load.set", { running: true, opsPerSecond: 100, client });
    await lab.pass(2_000);
    const { ok, failed } = lab.state().load;
    expect([ok > 150, failed]).toEqual([true, 0]);
  },
);
