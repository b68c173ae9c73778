/** A session of real nodes, saved as a scenario and played again. */
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { SessionFile } from "../../../main/sessions/file.ts";
import { redacted } from "../../../main/transfer/part.ts";
import { scenarioOf } from "../../../main/transfer/scenario.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { eventually, RunningLab } from "../lab/running-lab.ts";
import { itRunsItsBlocks } from "../../docs/runs-its-blocks.ts";
import { expectRepeatable, twoConcurrentWrites } from "./by-hand.ts";
import { report } from "./recordings.ts";

async function saved(path: string, part = {}) {
  const session = SessionFile.open(path, true);
  const notes: string[] = [];
  try {
    const text = await scenarioOf(await redacted(session, report), part, report, (note) => notes.push(note));
    return { notes, ...parseScenario(text, "saved.yaml") };
  } finally {
    session.close();
  }
}

it("two concurrent writes come again in simulate, run and hunt", () =>
  expectRepeatable(twoConcurrentWrites, "real", true));

it("real nodes record how clients asked, whichever way they took", async () => {
  const lab = await RunningLab.start({ clockStore: "file" });
  onTestFinished(() => lab.close());
  const node = "node-1";
  const first = await lab.call("data.put", { node, key: "k", value: "a", w: 3, token: "t", context: {} });
  await lab.call("data.delete", { node, key: "k", context: first.context, sloppy: true });
  const { session } = await lab.call("data.put", { node, key: "c", value: "b", consistency: "causal" });
  await lab.call("data.get", { node: "node-2", key: "c", consistency: "causal", session });
  await lab.call("data.put", { node, key: "s", value: "c", consistency: "strong", if: { value: null } });
  const body = { compare: [{ key: "s", value: "c" }], success: [{ put: "s", value: "d" }, { get: "s" }] };
  const { address } = await lab.node(node);
  await fetch(`http://${address}/api/v1/transaction`, { method: "POST", body: JSON.stringify(body) });
  await lab.call("raft.campaign", { node });
  await lab.call("node.restart", { node, storage: { sync: "off" } });
  const path = join(lab.dataDir, "mine.lightcone");
  await lab.call("session.export", { session: (await lab.state()).session.id, path });
  const { cluster, steps, notes } = await saved(path);
  expect(cluster.storage).toEqual({ clocks: "file" });
  expect(steps.flatMap((step) => step.do).filter(({ name }) => name !== "pace")).toMatchObject([
    { name: "put", value: { w: 3, token: "t", context: "blind", as: "write a" } },
    { name: "delete", value: { context: "write a", sloppy: true } },
    { name: "put", value: { consistency: "causal", client: "session-1" } },
    { name: "get", value: { node: "node-2", consistency: "causal", client: "session-1" } },
    { name: "put", value: { consistency: "strong", if: { value: null } } },
    { name: "transaction", value: body },
    { name: "campaign", value: { node } },
    { name: "restart", value: { node } },
  ]);
  expect(notes).toContainEqual(expect.stringContaining("node-1 was restarted with other storage settings"));
  expect((await saved(path, { key: "c" })).steps.map((step) => step.do[0]!.name)).not.toContain("delete");
  await expect(saved(path, { from: 1 })).rejects.toThrow(
    "--from cannot choose a part of it: use --key or --to",
  );
});

it("a coordinator that was killed during a write is killed during it again", async () => {
  const lab = await RunningLab.start({ nodes: 3, pace: "slow", opsPerSecond: 0 });
  onTestFinished(() => lab.close());
  const node = "node-1";
  // So the write still waits when a busy machine gets to the kill.
  await lab.call("link.set", { from: "node-3", to: node, settings: { blocked: true } });
  const put = lab.call("data.put", { node, key: "k", value: "a", w: 3 }).catch((error: unknown) => error);
  await eventually(() => expect(lab.pushed.filter(({ name }) => name === "stored")).toHaveLength(3));
  await lab.call("node.kill", { node });
  expect(await put).toMatchObject({ code: "unreachable" });
  const path = join(lab.dataDir, "mine.lightcone");
  await lab.call("session.export", { session: (await lab.state()).session.id, path });
  const { expect: expected, notes } = await saved(path);
  expect(expected).toEqual([
    { operations: { as: "write a", error: "unreachable", count: 1 } },
    { state: { node: "node-2", key: "k", values: ["a"] } },
    { state: { node: "node-3", key: "k", values: ["a"] } },
  ]);
  expect(notes).toEqual([]);
});

it("a session of 0.1.0 is saved too", async () => {
  const { expect: expected, notes } = await saved(
    join(import.meta.dirname, "../sessions/old/0.1.0.lightcone"),
  );
  expect(expected).toContainEqual({ operations: { as: "read cart", values: ["milk"], count: 1 } });
  expect(notes).toEqual([expect.stringContaining("Version 0.1.0 did not record the options")]);
});

it("the run of a scenario is not saved as another one", async () => {
  const run = join(import.meta.dirname, "../hunt/old/hunt/seed-1/session.lightcone");
  await expect(saved(run)).rejects.toThrow("This session is a run of a scenario");
});

itRunsItsBlocks();

it.each(["store", "register"])(
  "real nodes of a %s record their clients, and the lab a wrong clock",
  async (kind) => {
    const lab = await RunningLab.start({ kind, nodes: 1 });
    onTestFinished(() => lab.close());
    const asked = { node: "node-1", key: "k", client: "Zoë 李" };
    const clock = { node: "node-1", offset: 5_000, drift: 10 };
    await lab.call("node.clock", clock);
    await lab.call("data.put", { ...asked, value: "a" });
    await lab.call("undo", {});
    const { address } = await lab.node("node-1");
    const refused = await fetch(`http://${address}/api/v1/data/k`, {
      headers: { "X-Lightcone-Client": "%" },
    });
    expect(refused.status).toBe(400);
    const path = join(lab.dataDir, "mine.lightcone");
    await lab.call("session.export", { session: (await lab.state()).session.id, path });
    const actions = (await saved(path)).steps.flatMap((step) => step.do);
    const valuesOf = (wanted: string) =>
      actions.filter(({ name }) => name === wanted).map(({ value }) => value);
    expect(valuesOf("put")).toMatchObject([asked]);
    expect(valuesOf("clock")).toEqual([clock, { ...clock, offset: 0, drift: 0 }]);
  },
);
