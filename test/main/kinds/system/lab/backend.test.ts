/** Real servers behind the lab's interface: set-up, order of processes, clients, roles, logs and faults. */
import { existsSync, statSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { eventually } from "../../../../eventually.ts";
import { flawsOf } from "../../program/lab/cluster.ts";
import { driven, puppet, shell, SystemCluster } from "./cluster.ts";
import { sharedSetup } from "../../../../shared-setup.ts";

const dials = (port: string) =>
  `await fetch("http://" + ${JSON.stringify(port)}, { method: "POST", body: "return 1", headers: { connection: "close" } });`;

describe.skipIf(process.platform === "win32")("a cluster of two servers", () => {
  let cluster: SystemCluster;
  const setup = sharedSetup(
    async () => {
      cluster = await SystemCluster.start(
        {
          ...driven,
          nodes: ["A", "B"],
          ports: { main: { "between-nodes": "tcp" }, side: {} },
          setup: [
            { ...shell("cat early - >> made"), stdin: " then {node}" },
            {
              run: ["{lightcone.node}", "-e", dials("{first.main.advertise}")],
              except: ["first"],
              needs: ["first"],
            },
          ],
          files: [
            { path: "early", text: "early", "before-setup": true },
            { path: "conf/name", text: "{node}" },
          ],
          processes: {
            side: {
              ...puppet(dials("{main.listen}"), "side"),
              listens: ["side"],
              after: ["server"],
              only: ["A"],
            },
            server: {
              ...puppet(`global.role = "follower"; console.log("plain"); console.error("12:00 became follower now");
              process.addListener("SIGINT", () => { require("fs").writeFileSync("flushed", ""); process.exit(3); });`),
              listens: ["main"],
              stop: "SIGINT",
            },
          },
          ready: [{ ...shell("echo x >> asked; cat asked"), prints: "x\\nx" }],
          log: { show: "became \\w+" },
        },
        { isRun: true },
      );
    },
    async () => {
      const { folder } = cluster.view("A");
      await cluster.close();
      expect(existsSync(folder)).toBe(false);
      expect(flawsOf(cluster.events)).toEqual([]);
      expect(cluster.backend.misbehaviours).toEqual([]);
    },
  );
  const rolesOf = async (node: string) =>
    (await cluster.recorded("role"))
      .filter((each) => each.node === node)
      .map(({ detail }) => detail!["role"]);

  it("is set up in order, and a set-up command counts as its node", async () => {
    await setup.fresh();
    expect([cluster.state("A").status, cluster.state("B").status]).toEqual(["running", "running"]);
    expect(["made", "conf/name", "asked"].map((path) => cluster.read("B", path))).toEqual([
      "early then B",
      "B",
      "x\nx\n",
    ]);
    expect(Object.keys(cluster.view("A").pids)).toEqual(["server", "side"]);
    expect((await cluster.recorded("DATA"))[0]).toMatchObject({ type: "send", node: "B", peer: "A" });
  });

  it("records both streams, with notes", async () => {
    const lines = (await cluster.recorded("log"))
      .filter(({ node }) => node === "A")
      .map(({ detail }) => detail);
    expect(lines).toContainEqual({ process: "server", text: "plain" });
    expect(lines).toContainEqual({
      process: "server",
      text: "12:00 became follower now",
      note: "became follower",
    });
    expect(cluster.view("A").log).toContainEqual({ process: "server", text: "plain" });
    expect(cluster.backend.stderrOf("A")).toMatch(
      /^sh \| \$ sh -c "cat early - >> made"\n.*server \| plain\n/s,
    );
  });

  it("records a request before the messages that it causes, and its reply after them", async () => {
    const value = dials(cluster.view("B").addresses["main"]!.advertise!);
    const answer = await cluster.backend.ask(
      "A",
      { kind: "call", request: { kind: "do", value } as never },
      "c1",
    );
    await cluster.lab.recordAll();
    const lane = cluster.events.filter(({ node }) => node === "A");
    const [from, to] = [
      lane.findIndex(({ request }) => request === answer.request),
      lane.findLastIndex(({ request }) => request === answer.request),
    ];
    const names = lane.slice(from, to + 1).map(({ type, name }) => (type === "local" ? name : type));
    expect([...new Set(names)]).toEqual(["request", "send", "receive", "reply"]);
  });

  it("answers puts and gets, and records only the beginning of a large value", async () => {
    await cluster.backend.data("A", { op: "put", key: "k", value: "1" });
    expect((await cluster.backend.data("A", { op: "get", key: "k" })).values).toMatchObject([{ value: "1" }]);
    expect((await cluster.backend.data("B", { op: "get", key: "k" })).values).toEqual([]);
    const large = { kind: "do", value: "return [...Array(10000).keys()]" };
    expect(await cluster.backend.call("A", large)).toHaveLength(10_000);
    const { detail } = (await cluster.recorded("reply")).at(-1)!;
    expect(detail).toMatchObject({ ok: true, size: 10_000, value: expect.arrayContaining([0, 1]) });
    expect(JSON.stringify(detail).length).toBeLessThan(17_000);
  });

  it("takes an error of the driver for an unknown outcome, and refuses an unknown operation", async () => {
    const thrown = cluster.backend.call("A", { kind: "throw", value: "oops" } as never);
    await expect(thrown).rejects.toMatchObject({ definite: false, message: expect.stringContaining("oops") });
    await expect(cluster.backend.call("A", { kind: "fly" })).rejects.toThrow(
      'test has no operation "fly": it has put,',
    );
  });

  it("runs the driver's commands in the node's folder", async () => {
    const result = await cluster.backend.call("B", {
      kind: "run",
      value: shell("cat conf/name; echo no >&2; exit 4").run,
    } as never);
    expect(result).toEqual({ code: 4, stdout: "B", stderr: "no\n" });
  });

  it("records each change of a role, and a paused node keeps its own", async () => {
    await eventually(() => expect(cluster.view("A").role).toBe("follower"));
    await cluster.do("A", 'global.role = "leader"');
    await eventually(() => expect(cluster.view("A").role).toBe("leader"));
    await cluster.lab.faults.pause("A");
    const samples = await cluster.do<number>("B", "return samples");
    await eventually(async () =>
      expect(await cluster.do("B", "return samples")).toBeGreaterThan(samples + 1),
    );
    await cluster.lab.faults.resume("A");
    expect(await rolesOf("A")).toEqual(["follower", "leader"]);
  });

  it("ends the clients of a killed node, and keeps its folder and ports", async () => {
    await eventually(() => expect(cluster.view("B").role).toBe("follower"));
    const { addresses } = cluster.view("B");
    await cluster.do("B", 'require("fs").writeFileSync("conf/name", "rewritten")');
    const waiting = cluster.backend.invoke("B", "c2", { f: "do", value: "await new Promise(() => {})" });
    await cluster.lab.faults.kill("B");
    expect(await waiting).toMatchObject({ ok: false, definite: false });
    expect(cluster.view("B")).toMatchObject({ role: null, pids: {} });
    await expect(cluster.backend.data("B", { op: "get", key: "k" })).rejects.toMatchObject({
      definite: true,
    });
    await cluster.lab.faults.restart("B", "keep");
    expect(["made", "conf/name", "asked"].map((path) => cluster.read("B", path))).toEqual([
      "early then B",
      "rewritten",
      "x\nx\n",
    ]);
    expect(cluster.view("B").addresses).toEqual(addresses);
    await eventually(async () => expect(await rolesOf("B")).toEqual(["follower", "follower"]));
  });

  it("stops with the process's own signal, and is set up anew after a wipe", async () => {
    setup.spoil();
    await cluster.do("B", 'require("fs").writeFileSync("conf/name", "rewritten")');
    await cluster.lab.faults.stop("B");
    expect([cluster.state("B").status, cluster.read("B", "flushed")]).toEqual(["stopped", ""]);
    await cluster.lab.faults.wipe("B");
    await cluster.lab.faults.restart("B", "keep");
    expect(cluster.read("B", "conf/name")).toBe("B");
    expect(() => cluster.read("B", "flushed")).toThrow("ENOENT");
  });
});

it.runIf(process.getuid?.() === 0)("root runs a node as nobody if the file says so", async () => {
  await using cluster = await SystemCluster.start({
    root: false,
    ports: {},
    files: [{ path: "conf/text", text: "mine" }],
    setup: [shell("touch $TMPDIR/x $HOME/y; echo open > /dev/stderr")],
    processes: { server: shell("echo $(id -un) $(cat conf/text) > conf/who; exec sleep 600") },
  });
  await eventually(() => expect(cluster.read("A", "conf/who")).toBe("nobody mine\n"));
  expect(statSync(cluster.view("A").folder).mode & 0o777).toBe(0o700);
});
