/** Real servers as a live cluster: requests, load, refusals, the user's own client, and when a system file may run. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { verdictOfFile } from "../../../cli/file-verdict.ts";
import { openLab } from "../../../../../main/lab/lab.ts";
import type { CommandName } from "../../../../../shared/contract/contract.ts";
import type { HandEvents } from "../../../../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../../../../shared/formats/saved-scenario/saved-scenario.ts";
import { workerEntry } from "../../../../entries.ts";
import { eventually, RunningLab } from "../../../lab/running-lab.ts";
import { temporaryDir } from "../../../lab/temporary.ts";
import { editableSystem, notInstalled } from "./live-systems.ts";
import { sharedSetup } from "../../../../shared-setup.ts";

describe("a live cluster of real servers", () => {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-live-"));
  const { path, edit, editDriver } = editableSystem({}, folder);
  afterAll(() => rmSync(folder, { recursive: true }));
  let lab: RunningLab;
  const setup = sharedSetup(
    async () => void (lab = await RunningLab.start({ kind: path, nodes: 2, clientsAt: "B", pace: "slow" })),
    () => lab.close(),
  );
  const ask = (node: string, kind: string) => lab.call("node.call", { node, request: { kind } });
  const check = async (model: string) =>
    verdictOfFile((await lab.state()).session.path, { model, time: 60_000, memory: 2 ** 28 });
  const needsAgreement = {
    code: "needs_agreement",
    message: expect.stringContaining("puppet.mjs") as string,
  };

  it("runs at real speed, completes a request, and has a history that can be checked", async () => {
    await setup.fresh();

    expect(await lab.state()).toMatchObject({ pace: "real", cluster: { system: { name: "Puppets" } } });
    expect((await ask("A", "put")).sent).toEqual({ kind: "put", key: "k", value: "1" });
    expect((await lab.call("data.get", { node: "A", key: "k" })).values).toMatchObject([{ value: "1" }]);
    await expect(ask("A", "throw")).rejects.toMatchObject({ definite: false });
    await eventually(async () =>
      expect(await check("kv")).toMatchObject({ verdict: "valid", operations: 2 }),
    );
    expect((await ask("B", "get")).result).toBeNull();
    await eventually(async () => expect((await check("kv")).verdict).toBe("invalid"));
    expect((await lab.call("check.run", {})).result).toMatchObject({
      verdict: "violated",
      findings: [{ about: "history", model: "kv" }],
    });
    await expect(check("set-full")).rejects.toThrow("no operation of this recording fits the model");
  });

  it("has a load on a key of its own", async () => {
    await lab.call("data.put", { node: "A", key: "k", value: "1" });
    await lab.call("load.set", { running: true, opsPerSecond: 200 });
    await eventually(async () => expect((await lab.state()).load.ok).toBeGreaterThan(6));
    await lab.call("load.set", { running: false });
    expect((await ask("A", "get")).result).toBe("1");
  });

  it("has a load that asks a dead node only when it is told to ask all", async () => {
    const load = async () => (await lab.state()).load;
    await setup.fresh();
    setup.spoil();
    await lab.call("node.kill", { node: "B" });
    await lab.call("load.set", { running: true, opsPerSecond: 100 });
    await eventually(async () => expect((await load()).ok).toBeGreaterThan(10));
    expect((await load()).failed).toBe(0);
    await lab.call("load.set", { running: true, to: "all" });
    await eventually(async () => expect((await load()).failed).toBeGreaterThan(5));
    const { ok } = await load();
    await eventually(async () => expect((await load()).ok).toBeGreaterThan(ok + 5));
  });

  it("holds the bytes of a client outside, until it has another location", async () => {
    // A resumed cluster may have lost the location.
    if ((await lab.state()).system?.clientsAt !== "B") await setup.fresh();
    const { system } = await lab.state();
    expect(system?.clientsAt).toBe("B");
    await lab.call("partition.make", { kind: "isolate", node: "B" });
    const call = () =>
      fetch(`http://${system!.nodes["A"]!.addresses["main"]!.advertise}`, {
        method: "POST",
        body: "return 7",
      });
    const held = call();
    await eventually(async () =>
      expect(
        (await lab.state()).links.find(({ from }) => from === "B")?.counts.waiting?.bytes,
      ).toBeGreaterThan(0),
    );
    await lab.call("clients.locate", { node: null });
    expect(await (await call()).json()).toBe(7);
    await lab.call("partition.heal", {});
    expect(await (await held).json()).toBe(7);
  });

  it.each<[CommandName, object, string]>([
    ["pace.set", { pace: "slow" }, "Puppets runs at real speed"],
    ["node.restart", { node: "A", clock: "lose" }, "does not manage the clock"],
    ["node.add", {}, "fixed at its start"],
    ["node.remove", { node: "A" }, "fixed at its start"],
    ["disk.fault", { node: "A", fault: { kind: "full" } }, "cannot read or break the disks"],
    ["link.set", { from: "A", to: "B", settings: { loss: 0.5 } }, "uses only TCP"],
    ["data.delete", { node: "A", key: "k" }, 'no operation "delete"'],
    ["data.get", { node: "A", key: "k", r: 2 }, "Lightcone's own store"],
    ["merkle.compare", { from: "A", to: "B" }, "Lightcone's own store"],
    ["clients.locate", { node: "Z" }, "name A or B"],
    ["cluster.new", { kind: path, settings: { word: "king" } }, "must be boss or hand"],
    ["cluster.new", { kind: path, preset: "lan" }, "a setting of the store"],
    ["cluster.new", { kind: path, clientsAt: "Z" }, "name A or B"],
    ["cluster.new", { clientsAt: "A" }, "Only the clients of real servers"],
  ])("refuses %s %j, and goes on", async (command, params, sentence) => {
    const pid = await lab.pidOf("A");
    await expect(lab.call(command, params as never)).rejects.toThrow(sentence);
    expect(await lab.pidOf("A")).toBe(pid);
  });

  it("is not saved as a scenario", async () => {
    const events = await lab.recorded();
    const hand = { cluster: events.find(({ name }) => name === "cluster") } as HandEvents;
    expect(() => savedScenario(hand, { name: "x" })).toThrow("A session of real servers cannot be saved");
  });

  it("names a missing server before anything starts", () => {
    const options = {
      kind: editableSystem(notInstalled).path,
      dataDir: temporaryDir(),
      workerEntry,
      version: "0",
    };
    expect(() => openLab(options)).toThrow(/not installed.*get it/);
  });

  it("starts the same file again, and asks after a change of the file or its driver", async () => {
    const first = (await lab.state()).cluster.name;
    await lab.call("cluster.new", { kind: path, nodes: ["X"] });
    const { version } = await lab.call("system.describe", { kind: path });
    edit({ about: "Edited." });
    await expect(lab.call("cluster.new", { kind: path, allowCode: [version] })).rejects.toMatchObject(
      needsAgreement,
    );
    edit({});
    editDriver();
    await expect(lab.call("cluster.resume", { cluster: first })).rejects.toMatchObject(needsAgreement);
    const allowCode = [(await lab.call("system.describe", { kind: path })).version];
    await lab.call("cluster.resume", { cluster: first, allowCode });
    expect((await ask("A", "get")).result).toBeNull();
  });

  it("resumes in its own folder, but asks in a copy and after a change of its settings", async () => {
    const { name } = (await lab.state()).cluster;
    await lab.call("cluster.new", { kind: path, nodes: 1 });
    const dataDir = temporaryDir();
    cpSync(join(lab.dataDir, "nodes"), join(dataDir, "nodes"), { recursive: true });
    const other = openLab({ dataDir, workerEntry, version: "0" });
    onTestFinished(() => other.close());
    await expect(other.dispatch("cluster.resume", { cluster: name })).rejects.toMatchObject(needsAgreement);
    await expect(other.dispatch("cluster.new", { kind: path })).rejects.toMatchObject(needsAgreement);

    const record = join(lab.dataDir, "nodes", name, "cluster.json");
    const text = readFileSync(record, "utf8");
    writeFileSync(record, text.replace('"word": "boss"', '"word": "hand"'));
    await expect(lab.call("cluster.resume", { cluster: name })).rejects.toThrow("{settings.word=hand}");
    writeFileSync(record, text);
    await lab.call("cluster.resume", { cluster: name });
    expect((await lab.state()).nodes).toMatchObject([{ status: "running" }, { status: "running" }]);
  });
});
