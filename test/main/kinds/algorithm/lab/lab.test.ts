/** A user's algorithm as real processes in the lab. The tests share one cluster. */
import { cpSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { HandEvents } from "../../../../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../../../../shared/formats/saved-scenario/saved-scenario.ts";
import { parseScenario } from "../../../../../shared/scenario/parse.ts";
import { sha256Hex } from "../../../../../shared/text/sha256.ts";
import { timeOrder } from "../../../../../shared/trace/event-log.ts";
import { eventually, RunningLab } from "../../../lab/running-lab.ts";
import { temporaryDir } from "../../../lab/temporary.ts";
import { probe, Probes, writeProbe } from "./probe.ts";
import { sharedSetup } from "../../../../shared-setup.ts";

const folder = mkdtempSync(join(tmpdir(), "lightcone-probe-"));
const file = writeProbe(folder);
let running: RunningLab;
let probes: Probes;
let stepsChecked: number;
afterAll(() => rmSync(folder, { recursive: true }));

const setup = sharedSetup(
  async () => {
    stepsChecked = 0;
    writeProbe(folder);
    running = await RunningLab.start({ kind: file, nodes: undefined });
    probes = new Probes(running);
    // No node may see this edit.
    writeProbe(folder, probe.replace("version: 1", "version: 2"));
  },
  () => running.close(),
);

/** The recording respects causes, and its scenario has gained these steps. Returns what that scenario expects. */
async function expectRecorded(added: RegExp) {
  const events = await running.recorded();
  const sent = new Set<string | undefined>();
  for (const { type, message } of events.toSorted(timeOrder)) {
    if (type === "send") sent.add(message);
    if (type === "receive") expect(sent).toContain(message);
  }
  const { text, notes } = savedScenario(new HandEvents().add(events), { name: "By hand" });
  const { cluster, steps, expect: expected } = parseScenario(text, "saved.yaml");
  expect(notes).toEqual([expect.stringContaining("Keep the scenario beside Probe.ts.")]);
  expect(cluster.kind).toBe("./Probe.ts");
  const names = steps.flatMap((step) => step.do.map(({ name }) => name));
  expect(names.slice(stepsChecked).join(" ")).toMatch(added);
  stepsChecked = names.length;
  return expected;
}

it("runs the nodes of the file, which begin after all have started", async () => {
  await setup.fresh();
  const { cluster, nodes } = await running.state();
  expect(nodes.map(({ id, status }) => `${id} ${status}`)).toEqual(["A running", "B running", "C running"]);
  expect(cluster).toMatchObject({
    kind: "Probe.ts",
    algorithm: { name: "Probe", always: ["one inside"] },
    source: { file: "Probe.ts", sha256: sha256Hex(probe) },
  });
  await eventually(async () => expect(await probes.outputs("C")).toHaveLength(1));
  const names = (await running.recorded()).sort(timeOrder).map(({ name }) => name);
  expect(names.lastIndexOf("node-started")).toBeLessThan(names.indexOf("start"));
});

it("holds messages in a cut and delivers them in order, and lets a node send to itself", async () => {
  await running.call("partition.make", { kind: "isolate", node: "B" });
  await probes.act("A", "tell", { to: ["A", "B", "C"], from: 100, count: 20 });
  await probes.untilArrived("A", 100, 20);
  await probes.untilArrived("C", 100, 20);
  expect(await probes.arrived("B", 100)).toEqual([]);
  await running.call("partition.heal", {});
  await probes.untilArrived("B", 100, 20);
  await expectRecorded(/^\w+ act heal$/);
});

it("loses only the messages for a crashed node, which restarts with its disk and the same code", async () => {
  const earlier = await probes.arrived("B", 100);
  await probes.act("B", "save", 7);
  await eventually(async () =>
    expect(await probes.events("B", "decided")).toMatchObject([
      { detail: { action: "saves 7", reason: "it was told to" } },
    ]),
  );
  await running.call("node.kill", { node: "B" });
  await probes.act("A", "tell", { to: "B", from: 200, count: 1 });
  await eventually(async () =>
    expect((await probes.events("A", "N")).at(-1)).toMatchObject({ type: "lost" }),
  );
  await running.call("node.restart", { node: "B" });
  await probes.act("A", "tell", { to: "B", from: 300, count: 3 });
  await probes.untilArrived("B", 300, 3);
  expect(await probes.arrived("B", 100, 200)).toEqual(earlier);
  expect((await probes.outputs("B")).at(-4)).toMatchObject({ saved: 7, version: 1 });
  await expectRecorded(/^act kill act restart act$/);
});

it("crashes between two sends in slow motion, where timers and now() are slow too", async () => {
  const notices = [...probes.notices];
  await running.call("pace.set", { pace: "slow" });
  await probes.act("C", "wait");
  await running.call("node.call", { node: "A", request: { kind: "crash", sends: 1 } });
  await probes.act("A", "tell", { to: ["B", "C"], from: 400, count: 1 });
  await probes.untilStatus("A", "killed");
  await probes.untilArrived("B", 400, 1);
  await running.call("node.restart", { node: "A" });
  await eventually(async () => expect(await probes.events("A", "start")).toHaveLength(2));
  await eventually(async () => expect(await probes.events("C", "timer")).toHaveLength(1));
  expect(await probes.arrived("C", 400)).toEqual([]);
  expect(probes.notices).toEqual(notices);
  const [sent, received] = [(await probes.events("A", "N")).at(-1)!, (await probes.events("B", "N")).at(-1)!];
  expect(received.at - sent.at).toBeGreaterThan(300);
  const [set, rung] = (await probes.events("C", "output")).slice(-2);
  const restarted = (await probes.events("A", "output")).at(-1)!;
  expect(rung!.at - set!.at).toBeGreaterThanOrEqual(16 * 50);
  const shown = ({ detail }: typeof sent) => (detail!["value"] as { now: number }).now;
  for (const later of [rung!, restarted])
    expect(shown(later) - shown(set!)).toBeCloseTo((later.at - set!.at) / 16, -1);
  await running.call("pace.set", { pace: "real" });
  await expectRecorded(/^link act crash act restart link$/);
});

it("records a broken property with its proof, and none for turns that do not overlap", async () => {
  for (const node of ["A", "A", "B", "B", "C", "A"]) await probes.act(node, "toggle");
  await eventually(async () => expect(await running.acts("property-broken")).toHaveLength(1));
  const events = await running.recorded();
  const { text, proof } = (await running.acts("property-broken"))[0]!.detail!;
  expect(text).toMatch(/^"one inside" is false\. A: inside.*; B: outside.*; C: inside/);
  expect((proof as number[]).map((id) => events.find((event) => event.id === id)!.node)).toEqual(["A", "C"]);
  expect(await expectRecorded(/^act( act){5}$/)).toEqual([{ always: { name: "one inside", is: false } }]);
});

it("ends a node at a mistake with its sentence, also at the start, and goes on", async () => {
  await probes.act("C", "curse");
  await expect(probes.act("C", "fail")).rejects.toThrow(/Probe\.ts:23: .*here.* \(in actions\.fail at C\)\./);
  await probes.untilStatus("C", "failed");
  await running.call("node.restart", { node: "C" });
  const error = "Probe.ts:9: cursed (in start at C).";
  expect(await running.node("C")).toMatchObject({ status: "failed", error });
  expect(probes.notices.at(-1)).toBe(`info: C has crashed. ${error}`);
  await running.call("node.wipe", { node: "C" });
  await running.call("node.restart", { node: "C" });
  await probes.act("C", "tell", { to: "A", from: 500, count: 1 });
  await probes.untilArrived("A", 500, 1);
  await expectRecorded(/^act act restart wipe restart act$/);
});

it("runs no file without agreement, and keeps the cluster when a file has a mistake", async () => {
  await expect(running.call("cluster.new", { kind: file })).rejects.toMatchObject({
    code: "needs_agreement",
  });
  const source = { file: "wrong.ts", text: "\nexport default {" };
  await expect(running.call("cluster.new", { source })).rejects.toThrow(/^wrong\.ts:2: /);
  expect((await running.node("A")).status).toBe("running");
});

it("asks before it resumes a copy of the cluster's folder, and deletes the code with the cluster", async () => {
  setup.spoil();
  const { name } = (await running.state()).cluster;
  await running.call("cluster.new", { kind: "paxos", nodes: 1 });
  const dataDir = temporaryDir();
  cpSync(join(running.dataDir, "nodes", name), join(dataDir, "nodes", name), { recursive: true });
  await expect(RunningLab.start({ dataDir, resume: true })).rejects.toThrow(
    /names code.*~algorithm.Probe\.ts/,
  );
  await running.call("cluster.delete", { cluster: name });
  expect(readdirSync(join(running.dataDir, "nodes"))).not.toContain(name);
});
