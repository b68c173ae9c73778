/** Each act of an operator begins a phase with figures of its own. */
import { expect, it } from "vitest";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { phaseTable } from "../../../../shared/trace/impact/phase-table.ts";
import { outlineOf, phasesIn } from "../../../../shared/trace/outline/outline.ts";
import { playedSource } from "../../explain/causes/played.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";

it.each([
  [{ compare: { node: "A", with: "B" } }, "A compares its keys with B"],
  [{ voters: { node: "A", nodes: ["A", "B"] } }, "change of voters"],
  [{ "cluster-snapshot": { node: "A" } }, "cluster snapshot"],
])("begins a phase with %j", (action, title) => {
  const { eventLog } = playedSource({
    name: "an operation",
    cluster: { nodes: ["A", "B", "C"] },
    load: { rate: 10, for: "6s" },
    steps: [{ at: "3s", do: action }],
  });
  expect(
    phasesIn(eventLog)
      .map(({ name }) => name)
      .slice(0, 2),
  ).toEqual(["normal", `normal (after: ${title})`]);
});

it("gives a shorter queue its own figure, and another client its own row", async () => {
  const lab = new DrivenLab();
  const load = { running: true, opsPerSecond: 60, to: "all" } as const;
  await lab.call("cluster.new", { nodes: 3 });
  await lab.call("capacity.set", { capacity: { rate: 5 } });
  await lab.call("load.set", { ...load, client: { timeout: 300, retries: 2 } });
  await lab.pass(2_400);
  await lab.call("capacity.set", { capacity: { rate: 5, queue: 10 } });
  await lab.pass(2_000);
  await lab.call("load.set", { ...load, client: { timeout: 300, retries: 0 } });
  await lab.pass(1_500);
  const eventLog = EventLog.of(lab.recorded());
  const [long, ...short] = phasesIn(eventLog).map(({ figures }) => figures!.queue);
  expect(long).toBeGreaterThan(50);
  expect(short).toEqual([10, 10]);
  expect(outlineOf(eventLog).rows.filter(({ title }) => title.startsWith("Client changed"))).toHaveLength(1);
});

it.each(["eventual", "strong"])("says how many nodes may still fail, with %s keys", async (consistency) => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, replication: { consistency } });
  await lab.pass(2_000);
  await lab.call("load.set", { running: true, opsPerSecond: 5 });
  for (const node of ["node-3", "node-2"]) {
    await lab.pass(6_000);
    await lab.call("node.kill", { node });
  }
  await lab.pass(6_000);
  const { rows } = phaseTable(phasesIn(EventLog.of(lab.recorded())));
  const { cells } = rows.find(({ label }) => label === "nodes that may still fail")!;
  expect(cells.map(({ text }) => text)).toEqual(["1", "0", "no quorum"]);
});
