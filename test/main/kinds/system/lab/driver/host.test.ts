/** Drivers in their real process, against a real HTTP server: what they are given, and what their mistakes cause. */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { startDriver } from "../../../../../../main/kinds/system/lab/driver/host.ts";
import type { DriverHost } from "../../../../../../main/kinds/system/lab/driver/types.ts";

const folder = realpathSync(mkdtempSync(join(tmpdir(), "lightcone-driver-")));
const server = createServer((request, response) => {
  if (request.url === "/never") return;
  void request.toArray().then((chunks) => {
    const { method, url, headers } = request;
    return response.end(
      JSON.stringify({ method, url, type: headers["content-type"], body: chunks.join("") }),
    );
  });
});
const hosts: DriverHost[] = [];
const patiently = { timeout: 60_000 };

beforeAll(() => once(server.listen(0, "127.0.0.1"), "listening"));
afterAll(() => {
  for (const host of hosts) host.close();
  server.close().closeAllConnections();
  rmSync(folder, { recursive: true });
});

function driver(name: string, text: string, busySecondsMax?: number) {
  const path = join(folder, name);
  writeFileSync(path, text);
  const faults: Record<string, string> = {};
  const dialled: string[] = [];
  const signals: AbortSignal[] = [];
  const host = startDriver({
    path,
    nodes: ["A", "B"],
    ports: { A: { http: { listen: 1, advertise: 2 } }, B: { http: { listen: 3, advertise: 4 } } },
    settings: { reads: "local" },
    timeoutMs: 30_000,
    busySecondsMax,
    folderOf: (node) => join(folder, node),
    portFrom(from, to, port) {
      dialled.push(`${from} ${to} ${port}`);
      return Promise.resolve((server.address() as AddressInfo).port);
    },
    run: (_node, [program, ...args], signal) =>
      new Promise((resolve) => {
        signals.push(signal);
        execFile(program!, args, { signal }, (error, stdout, stderr) =>
          resolve({ code: error ? 1 : 0, stdout, stderr }),
        );
      }),
    onFault: (kind, sentence) => (faults[kind] = sentence.replace(path, name)),
  });
  hosts.push(host);
  const invoke = (f: string, timeoutMs = 30_000) =>
    host.invoke("A", "c1", { f, key: "k", value: 7 }, timeoutMs);
  return { host, faults, dialled, signals, invoke };
}

const isAlive = (pid: number) => {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
};

const cases = `const cases = {
  given: (op, lab) => [op, lab.node, lab.nodes, lab.settings, lab.client, lab.nodeAt("4"), lab.nodeAt(9), lab.advertised("A", "http")],
  post: async (op, lab) => (await lab.http("B", "http", { path: "/x", body: op })).json,
  dial: async (op, lab) => String((await (await lab.dial("A", "http")).end("GET / HTTP/1.0\\r\\n\\r\\n").toArray())[0]).slice(0, 12),
  run: (op, lab) => lab.run([process.execPath, "-p", op.value]),
  sleep: (op, lab) => lab.run([process.execPath, "-e", "setTimeout(() => {}, 60000)"]),
  never: (op, lab) => lab.http("B", "http", { path: "/never" }),
  refuse: (op, lab) => { throw lab.refused("Not the leader."); },
  fail: () => { throw new Error("Connection lost."); },
  slip: (op) => op.nothing.here,
  port: (op, lab) => lab.dial("A", "htp"),
  late: () => void setTimeout(() => Promise.reject(new Error("late"))),
  exit: () => process.exit(3),
  set: () => ({ members: new Set([1]) }),
  circle: () => { const a = []; a.push(a); return a; },
  huge: () => "x".repeat(17 * 2 ** 20),
  pid: () => process.pid,
  kill: () => process.kill(process.pid, "SIGKILL"),
  loop: () => { for (;;); },
  grow: async () => { for (const all = []; ; await new Promise(setImmediate)) all.push(Buffer.alloc(2 ** 24, 1)); },
  nothing: () => {},
};
export const invoke = (op, lab) => cases[op.f](op, lab);
export const ready = (lab) => lab.node === "A" || "it has no leader";
export const role = (lab) => (lab.node === "A" ? "leader" : { is: "follower" });
`;

describe.concurrent("a driver", patiently, () => {
  it("gets the lab, and reaches nodes from the client's location", async () => {
    const { host, invoke, dialled, signals, faults } = driver("good.mjs", cases);
    const operation = { f: "given", key: "k", value: 7 };
    expect(await invoke("given")).toEqual({
      ok: true,
      value: [operation, "A", ["A", "B"], { reads: "local" }, "c1", { node: "B", port: "http" }, null, 2],
    });
    const value = {
      method: "POST",
      url: "/x",
      type: "application/json",
      body: '{"f":"post","key":"k","value":7}',
    };
    expect(await invoke("post")).toEqual({ ok: true, value, servedBy: "B" });
    expect(await invoke("dial")).toEqual({ ok: true, value: "HTTP/1.1 200", servedBy: "A" });
    expect(await invoke("run")).toMatchObject({ value: { code: 0, stdout: "7\n" } });
    expect(await invoke("nothing")).toEqual({ ok: true, value: null });
    expect([await host.ready("A"), await host.ready("B"), await host.role("A")]).toEqual([
      true,
      "it has no leader",
      "leader",
    ]);

    expect(await invoke("refuse")).toEqual({
      ok: false,
      definite: true,
      code: "refused",
      message: "Not the leader.",
    });
    expect(await invoke("fail")).toEqual({
      ok: false,
      definite: false,
      code: "error",
      message: "Connection lost.",
    });
    expect(await invoke("never", 50)).toMatchObject({ ok: false, definite: false, code: "timeout" });
    expect(await invoke("sleep", 50)).toMatchObject({ code: "timeout" });
    await vi.waitFor(() => expect(signals[1]?.aborted).toBe(true), patiently);

    const many = await Promise.all(Array.from({ length: 2_000 }, () => invoke("nothing")));
    expect(many.filter(({ ok }) => ok)).toHaveLength(2_000);
    expect(dialled).toEqual(["A B http", "A A http"]);
    expect(faults).toEqual({});
  });

  it("is told of each mistake with its line, and goes on", async () => {
    const { host, invoke, faults } = driver("wrong.mjs", cases);
    const said = async (f: string) => {
      const outcome = await invoke(f);
      return outcome.ok || outcome.definite ? outcome : outcome.message.replace(`${folder}/`, "");
    };
    await invoke("late");
    await vi.waitFor(
      () => expect(faults["driver-throws"]).toMatch(/^wrong.mjs:12: .* outside of a call: late\./),
      patiently,
    );
    expect(await said("slip")).toMatch(/^wrong.mjs:10: invoke has failed: TypeError: Cannot read/);
    expect(await said("port")).toMatch(
      /^wrong.mjs:11: .* there is no port "htp": the system file has http\.$/,
    );
    expect(await said("exit")).toMatch(/^wrong.mjs:13: .* must not call process.exit/);
    expect(await said("set")).toMatch(
      /^wrong.mjs:23: invoke has returned Set\(1\) \{ 1 \}, which is not JSON/,
    );
    expect(await said("circle")).toContain("contains itself");
    expect(await said("huge")).toContain("more than 16 MB");
    expect(await host.role("B")).toBeNull();
    expect(Object.keys(faults)).toEqual(["driver-throws", "driver-result"]);
  });

  it.each([
    ["kill", "driver-ended", /^kill.mjs: the driver's process has ended \(SIGKILL\)/],
    ["loop", "driver-hangs", /^loop.mjs:19: the driver has been busy for 1 s/],
    ["grow", "driver-memory", /^grow.mjs: the driver has taken more than 1 GB/],
  ])("is started anew after %s, and ends with the lab", async (f, kind, sentence) => {
    const { host, invoke, faults } = driver(`${f}.mjs`, cases, f === "loop" ? 1 : undefined);
    expect(await invoke(f)).toMatchObject({ ok: false, definite: false, code: "driver" });
    expect(faults).toEqual({ [kind]: expect.stringMatching(sentence) });
    await vi.waitFor(async () => expect(await host.role("A")).toBe("leader"), patiently);
    const { value: pid } = (await invoke("pid")) as { value: number };
    host.close();
    await vi.waitFor(() => expect(isAlive(pid)).toBe(false), patiently);
    expect(await invoke("pid")).toMatchObject({ ok: false, definite: true });
  });

  it("may be CommonJS, lack exports, and is told when it never answers", async () => {
    const { host, invoke, faults } = driver("silent.cjs", "\nexports.invoke = () => new Promise(() => {});");
    expect([await host.loaded, await host.ready("A"), await host.role("A")]).toEqual([null, true, null]);
    expect(await invoke("get", 20)).toMatchObject({ code: "timeout", definite: false });
    await vi.waitFor(
      () => expect(faults["driver-silent"]).toMatch(/^silent.cjs:2: invoke has never answered/),
      patiently,
    );
  });

  it.each([
    ["syntax.mjs", "\nexport function role( {", /^syntax.mjs:2: the file has a syntax error/],
    [
      "import.mjs",
      '\nimport "no-such-package";',
      /^import.mjs:2: the import "no-such-package" was not found/,
    ],
    [
      "typo.ts",
      "\nexport function invok(op: unknown) {}",
      /^typo.ts:2: .* "invok": did you mean "invoke"\?$/,
    ],
  ])("that cannot load says why: %s", async (name, text, sentence) => {
    const { host, invoke, faults } = driver(name, text);
    expect(await invoke("get")).toMatchObject({ ok: false, definite: true, message: await host.loaded });
    expect(faults).toEqual({ "driver-load": expect.stringMatching(sentence) });
  });
});
