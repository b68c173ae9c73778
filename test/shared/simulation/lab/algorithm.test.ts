import { expect, it } from "vitest";
import { HandEvents } from "../../../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../../../shared/formats/saved-scenario/saved-scenario.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { DrivenLab } from "./driven-lab.ts";

const named = (lab: DrivenLab, wanted: string) => lab.recorded().filter(({ name }) => name === wanted);
const ids = (lab: DrivenLab) => lab.state().nodes.map(({ id }) => id);

function delaysOf(events: readonly RecordedEvent[]): number[] {
  const sent = new Map(events.filter(({ type }) => type === "send").map(({ message, at }) => [message, at]));
  return events.filter(({ type }) => type === "receive").map(({ message, at }) => at - sent.get(message)!);
}

it("starts the nodes of the file, describes the algorithm, and runs its actions", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { kind: "ricart-agrawala" });
  expect(ids(lab)).toEqual(["A", "B", "C"]);
  expect(lab.state().cluster.algorithm).toMatchObject({
    name: "Ricart-Agrawala",
    actions: [{ name: "want" }],
  });
  expect(lab.state().load.running).toBe(false);
  const answer = await lab.call("node.call", { node: "B", request: { kind: "act", action: "want" } });
  expect(answer).toEqual({ result: { label: "wanting" } });
  await lab.call("cluster.new", { kind: "ricart-agrawala", nodes: 4 });
  expect(ids(lab)).toEqual(["A", "B", "C", "D"]);
  await lab.call("cluster.new", { kind: "ricart-agrawala", settings: { nodes: ["X", "Y"], crashes: 1 } });
  expect(ids(lab)).toEqual(["X", "Y"]);
});

it.each([
  [{ source: { file: "a.ts", text: "" } }, /only the shipped algorithms/],
  [{ kind: "/a.ts" }, /only the shipped algorithms/],
  [{ kind: "reliable-broadcast", settings: { options: { rely: false } } }, /no option "rely": it has relay/],
  [{ kind: "paxos", settings: { nodes: 33 } }, /32/],
  [{ kind: "register", nodes: ["A"] }, /Only the nodes of an algorithm, a program or a system take names/],
])("refuses %j", async (params, sentence) => {
  await expect(new DrivenLab().call("cluster.new", params)).rejects.toThrow(sentence);
});

it("stretches timers with the messages, so that a change of pace makes no backup take over", async () => {
  const lab = new DrivenLab("slow");
  await lab.call("cluster.new", { kind: "primary-backup" });
  await lab.pass(8_000);
  // A beat every 200 ms, and messages of at most 50 ms, are 16 times as long.
  const [first, second] = named(lab, "timer");
  expect(second!.at - first!.at).toBeCloseTo(3_200, 0);
  expect(Math.min(...delaysOf(lab.recorded()))).toBeGreaterThan(300);
  expect(Math.max(...delaysOf(lab.recorded()))).toBeLessThan(16 * 50);
  for (const pace of ["real", "slow", "real"] as const) {
    await lab.call("pace.set", { pace });
    await lab.pass(1_500);
  }
  const [before, last] = named(lab, "timer").slice(-2);
  expect(last!.at - before!.at).toBeCloseTo(200, 0);
  expect(
    named(lab, "label")
      .map(({ detail }) => detail!["text"] as string)
      .sort(),
  ).toEqual(["backup", "primary"]);
});

it("records a broken property once, with its proof", async () => {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { kind: "primary-backup" });
  await lab.pass(300);
  await lab.call("partition.make", { kind: "isolate", node: "A" });
  await lab.pass(2_000);
  const broken = named(lab, "property-broken");
  expect(broken.map(({ detail }) => detail!["text"])).toEqual([
    '"one primary" is false. A: primary; B: primary.',
  ]);
  expect(broken[0]!.detail!["finding"]).toEqual({
    isFalse: true,
    isFalseAtEnd: false,
    blamesNoStep: false,
    reason: "A: primary; B: primary.",
  });
  const [cause] = broken[0]!.detail!["proof"] as number[];
  expect(lab.recorded().find(({ id }) => id === cause)).toMatchObject({ node: "B", name: "label" });
});

it("saves a session in slow motion as a scenario that breaks the same property", async () => {
  const lab = new DrivenLab("slow");
  await lab.call("cluster.new", { kind: "primary-backup" });
  await lab.pass(1_600);
  await lab.call("node.call", { node: "A", request: { kind: "act", action: "write", value: "x" } });
  await lab.pass(3_200);
  await lab.call("partition.make", { kind: "isolate", node: "A" });
  await lab.pass(10_000);
  const { text, notes } = savedScenario(new HandEvents().add(lab.recorded()), { name: "Two primaries" });
  expect(notes).toEqual([]);
  expect(text).toMatch(/after: 20\dms\n +do: \{ isolate: A \}/);
  expect(text).toMatch(/^ +- always: \{ name: one primary, is: false \}/m);
});
