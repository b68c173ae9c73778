/** `lightcone/test` with the system of `lightcone new system`. */
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { SystemOptions } from "../../../../main/library/test.ts";
import { faultTable } from "../../../../shared/faults/table.ts";
import { temporaryDir } from "../../lab/temporary.ts";
import { inProcess } from "../../../command/in-process.ts";
import { failureOf, startSystem, verifyScenario } from "./entry.ts";

const root = join(import.meta.dirname, "../../../..");
const tiny = pathToFileURL(join(root, "assets", "systems", "new", "system.yaml"));
const staleRead = new URL("stale-read.yaml", tiny);
const register = [{ check: { model: "register" as const } }];

const start = (options: Partial<SystemOptions>) =>
  startSystem({ system: tiny, nodes: ["A", "B"], keep: false, ...options });

/** The red row of a proof, without what differs between real runs: times, and whether a step lies within the call. */
const proofOf = (text: string) =>
  /^\* .*\n.*/m
    .exec(text)![0]
    .replaceAll(/[\d.]+ m?s\b| returns\b/g, "")
    .replaceAll(/ +/g, " ");

describe("a system in a test", () => {
  it("fails with the proof, its page, and a scenario that fails again", async () => {
    const out = temporaryDir();
    await using system = await start({ expect: register, out });
    await system.isolate("B");
    expect(await system.call("A", "put", { key: "colour", value: "blue" })).toMatchObject({ outcome: "ok" });
    expect(await system.call("B", "get", { key: "colour" })).toEqual({ outcome: "ok", value: null });
    const { message, outcome } = await failureOf(system.verify());

    expect(outcome.verdict).toBe("violated");
    expect(message).toContain(`report:   ${outcome.page!}`);
    expect(readFileSync(outcome.page!, "utf8")).toContain("blue");
    const again = ["run", join(outcome.folder!, "scenario.yaml"), "--allow-code"];
    expect(inProcess([...again, "--out", "again"], { cwd: out }).status).toBe(1);
    const { stdout } = inProcess(["why", "again"], { cwd: out });
    expect(message).toContain("Not linearizable: a read found");
    expect(proofOf(message)).toBe(proofOf(stdout));
  });

  it("holds with evidence under a load, whatever the test does to its own timers", async () => {
    const out = temporaryDir();
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    await using system = await start({ settings: { reads: "primary" }, load: { rate: 60 }, calm: 0, out });
    await system.wait("300ms");
    await system.kill("B");
    // The load goes on while the test blocks its event loop.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_000);
    await system.restart("B");
    // This event came before the test asked for it.
    await system.waitFor({ event: { node: "lab", name: "restart" } });
    // The ending must resume it.
    await system.pause("A");
    const { verdict, evidence, folder } = await system.verify();

    expect({ verdict, folder }).toEqual({ verdict: "holds", folder: null });
    expect(evidence[0]!.readFinally).toEqual(["A", "B"]);
    expect(evidence[0]!.nodes.find(({ name }) => name === "B")!.failed).toBeGreaterThan(5);
    expect(readdirSync(out)).toEqual([]);
    await expect(system.kill("A")).rejects.toThrow("The system has ended with its verdict");
  });

  it.each(["verify", "close"] as const)("warns of a fault that hit nothing, at %s()", async (end) => {
    const warn = vi.spyOn(process, "emitWarning").mockReturnValue();
    onTestFinished(() => warn.mockRestore());
    await using system = await start({ expect: [{ event: { name: "start" } }], keep: false });
    await system.loseAnswers({ after: "no such request" });
    await system.call("A", "put", { key: "colour", value: "blue" });
    await system[end]();
    expect(warn).toHaveBeenCalledWith(expect.stringContaining("lost no response"), "LightconeWarning");
  });

  it("refuses a wrong step in one sentence, and goes on", async () => {
    await using system = await start({});
    const methods = Object.keys(system).map((name) => name.replaceAll(/[A-Z]/g, "-$&").toLowerCase());
    expect(methods).toEqual(expect.arrayContaining([...Object.keys(faultTable), "kill-leader"]));
    await expect(system.kill("Z")).rejects.toThrow(/^[^\n]*"Z"[^\n]*$/);
    await expect(system.heal("some" as never)).rejects.toThrow(/"heal".* this step/);
    await expect(system.call("A", "putt")).rejects.toThrow(/has no operation "putt"/);
    await expect(system.clock({ node: "A", offset: "1s" })).rejects.toThrow(/cannot set the clock/);
    await expect(system.wait("soon")).rejects.toThrow("wait() takes a duration");
    await expect(system.verify()).rejects.toThrow("There is nothing to verify");

    // The first call waits for the primary, and the second one does not wait for the first.
    await system.isolate("B");
    const order: string[] = [];
    const put = system.call("B", "put", { key: "k", value: "1" }).then(() => order.push("put"));
    await system.call("B", "get", { key: "k" }).then(() => order.push("get"));
    await system.heal("cuts");
    await put;
    expect(order).toEqual(["get", "put"]);
  });

  it("fails as unknown and says why, in a folder for each of two parallel runs", async () => {
    const out = temporaryDir();
    await using unread = await start({ expect: register, out });
    await using waiting = await start({ expect: register, out });
    await unread.call("A", "put", { key: "k", value: "1" });
    const [first, second] = await Promise.all([
      failureOf(unread.verify()),
      failureOf(waiting.waitFor({ role: { is: "primary", node: "B" } }, { within: 100 })),
    ]);

    expect([first.outcome.verdict, second.outcome.verdict]).toEqual(["unknown", "unknown"]);
    expect(first.message).toMatch(/read/);
    expect(second.message).toContain("waited 100 ms for B to be primary");
    expect(readdirSync(out)).toHaveLength(2);
    await expect(waiting.verify()).rejects.toThrow(second.message);
  });

  it("gives its addresses, and keeps a run that ends before verify()", async () => {
    const printed = vi.spyOn(console, "error").mockReturnValue();
    onTestFinished(() => printed.mockRestore());
    const system = await start({ out: temporaryDir(), keep: undefined });
    const socket = connect(system.address("A", "http"));
    await once(socket, "connect");
    socket.destroy();
    expect(() => system.address("Z", "http")).toThrow('There is no node "Z": name one of A, B.');
    expect(() => system.address("A", "sql")).toThrow('A has no port "sql": it has');
    await system.call("A", "put", { key: "colour", value: "blue" });
    await system.close();

    const [, page = ""] = String(printed.mock.lastCall).split("Its report: ");
    expect([page, join(dirname(page), "nodes", "A.log")].map(existsSync)).toEqual([true, true]);
    expect(readFileSync(join(dirname(page), "history.jsonl"), "utf8")).toContain("blue");
  });

  it("ends at its signal, also while it starts", async () => {
    const controller = new AbortController();
    const system = await start({ signal: controller.signal });
    const late = start({ signal: controller.signal });
    const waiting = system.wait("1h");
    await system.wait(300);
    controller.abort(new Error("enough"));
    await Promise.all(
      [waiting, late.then((other) => other.wait(0)), start({ signal: controller.signal })].map((work) =>
        expect(work).rejects.toThrow("enough"),
      ),
    );
  });

  it.each([
    [{ system: "register" }, '"system" must name a shipped system or a system file.'],
    [{ settings: { reads: "any" } }, /^startSystem: .*reads/],
    [{ lod: {} }, /^startSystem: .*"lod"/],
  ])("refuses to start with %j", async (options, sentence) => {
    await expect(start(options as never)).rejects.toThrow(sentence);
  });
});

describe("a scenario's file in a test", () => {
  it("runs its code only with agreement, and is kept on request", async () => {
    await expect(verifyScenario(staleRead)).rejects.toThrow('If you trust it, add "allowCode: true".');
    const { verdict, page } = await verifyScenario(staleRead, {
      allowCode: true,
      keep: true,
      out: temporaryDir(),
    });
    expect([verdict, existsSync(page!)]).toEqual(["holds", true]);
  });

  it("is refused when it cannot fail", async () => {
    const file = join(temporaryDir(), "idle.yaml");
    writeFileSync(file, "name: Idle\ncluster: { nodes: 1 }\n");
    await expect(verifyScenario(file)).rejects.toThrow("expects nothing, so it cannot fail");
  });
});
