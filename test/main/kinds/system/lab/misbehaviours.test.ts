/** Servers that do not start or do not behave. Each gets a sentence with the end of its output. */
import { once } from "node:events";
import { createServer } from "node:net";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { listenersIn } from "../../../../../main/kinds/system/lab/listeners.ts";
import { eventually } from "../../../../eventually.ts";
import { untilAll } from "../../../lab/hosting/process-states.ts";
import { flawsOf } from "../../program/lab/cluster.ts";
import { driven, puppet, shell, SystemCluster, type SystemFile } from "./cluster.ts";

const server = (script: string): SystemFile => ({
  processes: { server: { ...shell(script), env: { PORT: "{main.listen.port}" } } },
});
/** A process without ports, which is ready at once. */
const idle = (script = "exec sleep 600"): SystemFile => ({ ports: {}, processes: { server: shell(script) } });
const needs = (node: string, other: string) => ({ run: ["true"], only: [node], needs: [other] });

async function errorsOf(system: SystemFile): Promise<(string | null)[]> {
  await using cluster = await SystemCluster.start(system);
  return cluster.lab.supervisor.all().map(({ state }) => state.error);
}

describe.skipIf(process.platform !== "linux").concurrent("a start fails", () => {
  it.each<[string, SystemFile, string | RegExp]>([
    [
      "when the server ends at once",
      server("echo 'unknown flag --x' >&2; echo Usage: >&2; seq 9 >&2; exit 2"),
      "server on A ended with exit code 2 before it was ready. Its output says `unknown flag --x`, and ends with `9`. Check its command",
    ],
    [
      "when it goes to the background, even without its variables",
      server(
        "setsid env -i sleep 600 </dev/null >/dev/null 2>&1 & until grep -q ^sleep /proc/$!/comm; do :; done; echo forked",
      ),
      "server on A went to the background, and was ended. Its output ends with `forked`. Use the server's flag",
    ],
    [
      "when it never listens",
      { ...server("printf 'Password: '; touch asked; sleep 600"), "ready-within": "1s" },
      /^server on A does not listen on its port "main", 127\.0\.0\.1:\d+, after 1 s\. Its output ends with `Password:`\. Pass it \{main\.listen\}/,
    ],
    [
      "when a set-up command fails",
      { setup: [shell("echo no space; exit 1")] },
      "The set-up command sh on A ended with exit code 1. Its output ends with `no space`.",
    ],
    [
      "when a set-up command misses its project",
      { setup: [shell("cat package.json; seq 5; echo error: see the log; exit 1")] },
      /package\.json: No such file.* It ran in the node's own folder, \S+\/A\. .* add cwd: "\{here\}"/,
    ],
    [
      "when a set-up command hangs",
      { setup: [shell("sleep 600")], "ready-within": "200ms" },
      "The set-up command sh on A has not ended within 0.2 s. It has printed nothing.",
    ],
    [
      "when the set-up has not built the program",
      { processes: { server: { run: ["{dir}/server", "{main.listen}"] } } },
      /^There is no file .*A\/server: build the program first/,
    ],
    [
      "when it is never ready",
      { ...idle(), ready: [shell("echo no quorum; exit 1")], "ready-within": "1s" },
      "A listens, but is not ready after 1 s: sh ends with exit code 1, and says `no quorum`.",
    ],
  ])("%s", async (_, system, sentence) => {
    expect((await errorsOf(system))[0]).toMatch(sentence);
  });

  it("for a node that needs one which has failed", async () => {
    const nodes = ["A", "B"];
    expect((await errorsOf({ ...server("exit 1"), nodes, setup: [needs("B", "A")] }))[1]).toBe(
      "B cannot be set up, because it needs A, which does not run: start A first.",
    );
  });

  it("for the second node of a server with a fixed port, and the first does not wait for it", async () => {
    const errors = await errorsOf({
      nodes: ["A", "B"],
      setup: [{ run: ["true"], only: ["B"], needs: ["A"] }],
      processes: { server: { run: puppet().run.with(2, "{A.main.listen.port}") } },
      ready: [{ run: ["false"] }],
      "ready-within": "10min",
    });
    expect(errors).toEqual([null, expect.stringMatching(/EADDRINUSE.*Each node needs ports of its own/)]);
  });

  it("when another program has taken the port of a node that was down", async () => {
    await using cluster = await SystemCluster.start();
    await cluster.lab.faults.kill("A");
    const address = cluster.view("A").addresses["main"]!.listen;
    const other = createServer().listen(Number(address.split(":")[1]), "127.0.0.1");
    await once(other, "listening");
    await expect(cluster.lab.faults.restart("A", "keep")).rejects.toThrow(
      `another program has taken its port "main", ${address}`,
    );
    await once(other.close(), "close");
    await cluster.lab.faults.restart("A", "keep");
  });

  it("when the driver cannot be loaded", async () => {
    const driver = join(import.meta.dirname, "broken-driver.mjs");
    expect((await errorsOf({ ...driven, driver }))[0]).toMatch(/broken-driver\.mjs.*no-such-package/);
  });
});

describe.skipIf(process.platform !== "linux").concurrent("a node", () => {
  it("ends as a whole when one process ends, and the user is told", async () => {
    const ending = shell("until [ -e end ]; do sleep 0.05; done; echo disk full; exit 7");
    await using cluster = await SystemCluster.start({
      processes: { server: { ...puppet(), listens: ["main"] }, ending },
    });
    const pids = Object.values(cluster.view("A").pids);
    await cluster
      .do("A", 'setTimeout(() => require("fs").writeFileSync("end", ""), 50)')
      .catch(() => undefined);
    await eventually(() => expect(cluster.state("A").status).toBe("failed"));
    await untilAll(pids, "ended");
    const text =
      "ending on A ended with exit code 7. Its output ends with `disk full`. Look for the reason in its output.";
    expect(cluster.notices).toEqual([text]);
    const headline = "ending on A ended with exit code 7.";
    expect(await cluster.recorded("misbehaved")).toMatchObject([
      { detail: { kind: "ended", text, isFatal: true, crashed: "ending", headline } },
    ]);
  });

  it("has not crashed when it was killed from outside", async () => {
    await using cluster = await SystemCluster.start(idle());
    process.kill(cluster.view("A").pids["server"]!, "SIGKILL");
    await eventually(() => expect(cluster.state("A").status).toBe("killed"));
    expect((await cluster.recorded("misbehaved"))[0]!.detail).not.toHaveProperty("crashed");
  });

  it("restarts a process that ends by itself, and stays within the lab's reach", async () => {
    await using cluster = await SystemCluster.start({
      processes: { server: { ...puppet(), restart: true } },
    });
    const pidNow = () => cluster.view("A").pids["server"];
    const first = pidNow()!;
    process.kill(first, "SIGKILL");
    await eventually(() => expect(pidNow() ?? first).not.toBe(first));
    const second = pidNow()!;
    await cluster.lab.faults.pause("A");
    await untilAll([second], "paused");
    await cluster.lab.faults.kill("A");
    await untilAll([second], "ended");
    expect(await cluster.recorded("misbehaved")).toMatchObject([{ detail: { kind: "restarted" } }]);
  });

  it("is killed when it ignores the signal to stop", async () => {
    await using cluster = await SystemCluster.start(idle("trap '' TERM; echo deaf; sleep 600"), {
      stopMs: 100,
    });
    await eventually(() => expect(cluster.view("A").log.at(-1)?.text).toBe("deaf"));
    await cluster.lab.faults.stop("A");
    expect(cluster.state("A").status).toBe("killed");
    expect(cluster.notices).toEqual([
      expect.stringContaining("has not ended within 0.1 s of SIGTERM, and was killed."),
    ]);
  });

  it("may flood its log with lines, one endless line and binary, and still gets its notes", async () => {
    const flood =
      "seq 50000; head -c 3000000 /dev/zero; echo; head -c 100000 /bin/sh; echo; echo elected; sleep 600";
    await using cluster = await SystemCluster.start(
      { ...idle(flood), log: { show: "^elected" } },
      { isRun: true, limits: { log: 100_000 } },
    );
    await eventually(async () =>
      expect((await cluster.recorded("log")).at(-1)?.detail).toMatchObject({ note: "elected" }),
    );
    expect((await cluster.recorded("log")).length).toBeLessThan(1_000);
    expect(await cluster.recorded("limited")).toMatchObject([{ detail: { what: "log" } }]);
    expect(cluster.backend.stderrOf("A")).toContain("server | 50000\n");
    expect(cluster.backend.stderrOf("A")).not.toContain("\0");
    expect(flawsOf(cluster.events)).toEqual([]);
  });

  it("may flood the network, and heartbeats use up only their own limit", async () => {
    await using cluster = await SystemCluster.start(
      { nodes: ["A", "B"], ports: { main: { "between-nodes": "tcp", heartbeats: "beat" } } },
      { isRun: true, limits: { heartbeats: 2, messages: 20 } },
    );
    const address = cluster.view("B").addresses["main"]!.advertise!;
    const send = (count: number, path: string) =>
      cluster.do(
        "A",
        `for (let i = 0; i < ${count}; i++) await (await fetch("http://${address}/${path}")).text()`,
      );
    await send(5, "beat");
    await send(30, "work");
    const sends = (await cluster.recorded("DATA")).filter(({ type }) => type === "send");
    expect(["membership", "internal"].map((op) => sends.filter((each) => each.op === op).length)).toEqual([
      2, 20,
    ]);
    expect(await cluster.recorded("limited")).toHaveLength(2);
    expect(flawsOf(cluster.events)).toEqual([]);
  });
});

it("tells the addresses of Linux's listeners that are not on loopback", () => {
  const rows = [
    "0100007F:1F90 00000000:0000 0A",
    "00000000:0016 00000000:0000 0A",
    "0100007F:1F90 0100007F:A000 01",
    `${"0".repeat(32)}:0050 ${"0".repeat(32)}:0000 0A`,
    `${"0".repeat(24)}01000000:0050 ${"0".repeat(32)}:0000 0A`,
    `${"0".repeat(16)}FFFF00000100007F:0050 ${"0".repeat(32)}:0000 0A`,
  ].map(
    (row, slot) =>
      `   ${slot}: ${row} 00000000:00000000 00:00000000 00000000  1000        0 7${slot} 1 0 100`,
  );
  expect(listenersIn(rows.join("\n"))).toEqual([
    { address: "127.0.0.1:8080", isLoopback: true, inode: 70 },
    { address: "0.0.0.0:22", isLoopback: false, inode: 71 },
    { address: "[::]:80", isLoopback: false, inode: 73 },
    { address: "[::1]:80", isLoopback: true, inode: 74 },
    { address: "[::ffff:127.0.0.1]:80", isLoopback: true, inode: 75 },
  ]);
});
