/** A session that is saved with its load repeats the incident. */
import { expect, it } from "vitest";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { detailOf } from "../../../../shared/events/typed.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { standingFaults } from "../../../../shared/trace/faults/in-force.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";
import { requestsIn, savedAndPlayed, stormLab } from "./storm.ts";

const failuresOf = (requests: ReturnType<typeof requestsIn>): number =>
  requests.filter(({ isOk }) => !isOk).length;

it("a retry storm is saved whole, and is a storm again", { timeout: 120_000 }, async () => {
  const lab = await stormLab(20_000, 8_000, 7_000);
  const { notes, scenario, record, verdict } = savedAndPlayed(lab);
  const [seen, again] = [requestsIn(lab.recorded()), requestsIn(record.events)];
  expect([notes, verdict.verdict]).toEqual([[], "holds"]);
  expect([seen.length > 2_000, again.length]).toEqual([true, seen.length]);
  const timeOf = (name: string) => scenario.steps.find((step) => step.do[0]!.name === name)!.at!;
  expect((timeOf("resume") - timeOf("pause")) / 1_000).toBeCloseTo(8, 1);
  expect([failuresOf(again.slice(0, 1_000)), failuresOf(again.slice(-300))]).toEqual([0, 300]);
  expect(scenario.expect).toMatchObject([{ operations: { outcome: "ok", "at-most": expect.any(Number) } }]);
});

/** Each change of the load, with the tenths of a second since the first. */
function loadsIn(events: readonly RecordedEvent[]): unknown[] {
  const loads = events.filter(({ name }) => name === "load");
  return loads.map((event) => {
    const { running, opsPerSecond, clientSettings } = detailOf(event, "load");
    return [
      Math.round((event.at - loads[0]!.at) / 100),
      running && opsPerSecond,
      clientSettings?.["retries"],
    ];
  });
}

it("each request of the load keeps the client that it had", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, load: 0 });
  for (const node of ["node-1", "node-2", "node-3"]) await lab.call("node.kill", { node });
  for (const [opsPerSecond, client] of [
    [4, { retries: 2 }],
    [6, null],
    [8, { retries: 1 }],
  ] as const) {
    await lab.call("load.set", { running: true, opsPerSecond, to: "all", client });
    await lab.pass(1_100);
  }
  await lab.call("load.set", { running: false });
  await lab.pass(500);
  const { notes, record } = savedAndPlayed(lab);
  const [seen, again] = [lab.recorded(), record.events];
  expect(notes).toEqual([]);
  expect(
    requestsIn(again)
      .map(({ attempts }) => attempts)
      .join(""),
  ).toBe("333322222222");
  expect(record.calls).toHaveLength(4 * 3 + 6 + 8 * 2);
  expect(loadsIn(again)).toEqual(loadsIn(seen));
});

it("the end of all faults is repeated", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 4, load: 0 });
  await lab.call("load.set", { running: true, opsPerSecond: 10, to: "all", client: { timeout: 300 } });
  await lab.call("node.clock", { node: "node-1", offset: 5_000 });
  await lab.call("node.kill", { node: "node-1" });
  await lab.call("disk.fault", { node: "node-2", fault: { kind: "slow", ms: 5 } });
  await lab.call("node.pause", { node: "node-2" });
  await lab.call("link.set", { from: "node-3", to: "node-4", settings: { loss: 0.5 } });
  await lab.call("partition.make", { kind: "halves" });
  await lab.pass(1_500);
  await lab.call("faults.end", {});
  await lab.pass(4_000);
  const { notes, record } = savedAndPlayed(lab);
  const again = requestsIn(record.events);
  expect([notes, standingFaults(EventLog.of(record.events), null)]).toEqual([[], []]);
  expect([failuresOf(again.slice(0, 10)), failuresOf(again.slice(-15))]).toEqual([10, 0]);
});

it("a client waits as long in slow motion as it did", async () => {
  const lab = new DrivenLab("slow");
  await lab.call("cluster.new", { nodes: 3, load: 0 });
  await lab.call("load.set", { running: true, opsPerSecond: 2, client: { timeout: 100 } });
  await lab.pass(4_000);
  const again = requestsIn(savedAndPlayed(lab).record.events);
  expect([again.length > 3, failuresOf(again)]).toEqual([true, 0]);
});
