/** A user's program as a live cluster of real processes: requests, load, faults, and when it may run. */
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { commandOf } from "../../../../../main/kinds/program/lab/command.ts";
import type { CommandName } from "../../../../../shared/contract/contract.ts";
import { commandText } from "../../../../../shared/text/command-text.ts";
import { EventLog } from "../../../../../shared/trace/event-log.ts";
import { outlineOf } from "../../../../../shared/trace/outline/outline.ts";
import { eventually, isRunning, RunningLab } from "../../../lab/running-lab.ts";
import { temporaryDir } from "../../../lab/temporary.ts";
import { broadcastCommand, editableProgram } from "./live-programs.ts";
import { sharedSetup } from "../../../../shared-setup.ts";

describe("a live cluster of programs", () => {
  let lab: RunningLab;
  const settings = { command: broadcastCommand, workload: "broadcast", topology: "total" };
  const setup = sharedSetup(
    async () => void (lab = await RunningLab.start({ kind: "program", settings, pace: "slow" })),
    () => lab.close(),
  );
  const ask = (node: string, kind: string, fields = {}) =>
    lab.call("node.call", { node, request: { kind, ...fields } });
  const read = async (node: string) => (await ask(node, "read")).result as number[];

  it("completes requests, undoes faults, and has a load whose values differ from those by hand", async () => {
    await setup.fresh();
    expect(await lab.state()).toMatchObject({ pace: "real", program: { requests: ["broadcast", "read"] } });
    expect(await ask("n0", "broadcast")).toEqual({ result: null, sent: { kind: "broadcast", message: 0 } });
    await eventually(async () => expect(await read("n2")).toEqual([0]));
    await expect(ask("n0", "unheard-of")).rejects.toThrow("no handler for unheard-of");

    await lab.call("partition.make", { kind: "isolate", node: "n2" });
    await ask("n0", "broadcast", { message: 3 });
    await eventually(async () => expect(await read("n1")).toContain(3));
    expect(await read("n2")).toEqual([0]);
    await lab.call("undo", {});
    await eventually(async () => expect(await read("n2")).toContain(3));
    for (const fault of ["node.pause", "node.kill"] as const) {
      await lab.call(fault, { node: "n1" });
      expect((await lab.node("n1")).status).not.toBe("running");
      await lab.call("undo", {});
      expect((await read("n1")).includes(0)).toBe(fault === "node.pause");
    }

    await lab.call("load.set", { running: true, opsPerSecond: 200 });
    await ask("n1", "broadcast");
    await eventually(async () => expect((await lab.state()).load.ok).toBeGreaterThan(40));
    await lab.call("load.set", { running: false });
    const values = (await lab.recorded())
      .filter(({ name, detail }) => name === "request" && detail!["type"] === "broadcast")
      .map(({ detail }) => (JSON.parse(detail!["body"] as string) as { message: number }).message);
    expect(values).toContain(4);
    expect(new Set(values).size).toBe(values.length);
    expect((await lab.state()).load.failed).toBe(0);
    const { rows } = outlineOf(EventLog.of(await lab.recorded()));
    expect(rows[0]).toMatchObject({ title: "broadcast 0, at n0", outcome: "ok" });
    expect(rows.slice(-2).map(({ kind }) => kind)).toEqual(["load", "request"]);
    // n1 has forgotten the first messages, and nobody sends them again.
    const { result } = await lab.call("check.run", {});
    expect(result, JSON.stringify(result)).toMatchObject({
      verdict: "violated",
      findings: [{ about: "history", model: "broadcast" }],
    });
  });

  it("has a load that asks a dead and a paused node, and goes on at the third", async () => {
    setup.spoil();
    const load = async () => (await lab.state()).load;
    await lab.call("cluster.new", { kind: "program", nodes: 3, settings, load: 100, loadTo: "all" });
    await lab.call("node.kill", { node: "n0" });
    await lab.call("node.pause", { node: "n1" });
    const before = await load();
    await eventually(async () => {
      const now = await load();
      for (const name of ["ok", "failed", "skipped"] as const)
        expect(now[name] ?? 0, name).toBeGreaterThan((before[name] ?? 0) + 10);
    });
  });

  it("has no connections to reset, and no bandwidth", async () => {
    if ((await lab.state()).nodes.length === 1) await setup.fresh();
    const refused = { code: "refused", message: expect.stringMatching(/^Only real servers/) as string };
    await expect(lab.call("link.reset", {})).rejects.toMatchObject(refused);
    const slow = { from: "n0", to: "n1", settings: { bandwidth: 1_000 } };
    await expect(lab.call("link.set", slow)).rejects.toMatchObject(refused);
  });

  it.each<[CommandName, object, string]>([
    ["pace.set", { pace: "slow" }, "A program runs at real speed"],
    ["node.restart", { node: "n0", clock: "lose" }, "no clock to lose"],
    ["node.stop", { node: "n0" }, "no graceful stop"],
    ["node.wipe", { node: "n0" }, "no data in the lab"],
    ["node.add", {}, "a program has no"],
    ["node.storage", { node: "n0" }, "a program has no"],
    ["data.get", { node: "n0", key: "x" }, "a program has no keys"],
    [
      "cluster.new",
      { kind: "program", settings: { ...settings, command: ["./missing"] } },
      "There is no file",
    ],
  ])("refuses %s %j, and goes on", async (command, params, sentence) => {
    const pid = await lab.pidOf("n0");
    await expect(lab.call(command, params as never)).rejects.toThrow(sentence);
    expect(await lab.pidOf("n0")).toBe(pid);
  });

  it("takes a typed command, and counts each kind of misbehaviour", async () => {
    const { command } = editableProgram(
      `on("echo", ({ echo }, request) => { console.log("hi"); reply(request, { echo }); });`,
    );
    const before = await lab.pidOf("n0");
    await lab.call("cluster.new", {
      kind: "program",
      nodes: 1,
      load: 50,
      settings: { command: [commandText(command)], workload: "echo" },
    });
    expect(isRunning(before)).toBe(false);
    expect((await lab.state()).cluster.settings).toMatchObject({ command });
    await eventually(async () => {
      const [only, ...others] = (await lab.state()).program!.misbehaviours;
      expect([only!.count > 2, others]).toEqual([true, []]);
    });
  });

  it("returns a number that is too large for JavaScript as its digits", async () => {
    const body = `{"type":"generate_ok","in_reply_to":\${msg_id},"id":[9007199254740993]}`;
    const { command } = editableProgram(
      `on("generate", ({ msg_id }, { src }) => console.log(\`{"src":"n0","dest":"\${src}","body":${body}}\`));`,
    );
    await lab.call("cluster.new", {
      kind: "program",
      nodes: 1,
      settings: { command, workload: "unique-ids" },
    });
    expect(await ask("n0", "generate")).toEqual({ result: ["9007199254740993"] });
  });

  it("leaves the lab's pace to the next cluster", async () => {
    setup.spoil();
    await lab.call("cluster.new", { kind: "register", nodes: 1 });
    expect((await lab.state()).pace).toBe("slow");
  });
});

it("resumes a program in its own folder, and asks after a copy or a change of the command", async () => {
  const ran = join(temporaryDir(), "ran");
  const { command } = editableProgram(`(await import("node:fs")).writeFileSync(${JSON.stringify(ran)}, "");`);
  const [dataDir, copy] = [temporaryDir(), temporaryDir()];
  const first = await RunningLab.start({
    dataDir,
    nodes: 1,
    kind: "program",
    settings: { command, workload: "echo" },
  });
  const { name } = (await first.state()).cluster;
  await first.lab.close();
  const resumes = async (options: object) => {
    rmSync(ran, { force: true });
    await (await RunningLab.start({ resume: true, ...options })).lab.close();
    expect(existsSync(ran)).toBe(true);
  };
  const asks = async (folder: string, shown: string[]) => {
    await expect(resumes({ dataDir: folder })).rejects.toThrow(
      `with all your rights: ${commandText(shown)}.`,
    );
    expect(existsSync(ran)).toBe(false);
  };
  await resumes({ dataDir });
  cpSync(dataDir, copy, { recursive: true });
  await asks(copy, command);
  await resumes({ dataDir: copy, allowCode: [commandText(command)] });

  const path = join(dataDir, "nodes", name, "cluster.json");
  const text = readFileSync(path, "utf8");
  writeFileSync(path, text.replace('node.mjs"', 'node.mjs", "--more"'));
  await asks(dataDir, [...command, "--more"]);
  writeFileSync(path, text.replace('"echo"', '"none"'));
  await expect(resumes({ dataDir })).rejects.toThrow("cluster.json is damaged");
});

it("the text of a command is read back as the same words", () => {
  const command = [...broadcastCommand, "two words", "", `it's "so"`, 'a"b', String.raw`C:\x`];
  expect(commandOf(commandText(command))).toEqual(command);
  expect(commandText(["x", "a\nb\u202e"])).toBe(String.raw`x 'a\nb\u202e'`);
});
