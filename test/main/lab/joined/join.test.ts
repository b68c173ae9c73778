/** A lab joins three real nodes whose clocks are ten minutes apart. The cases share them. */
import { readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import Database from "better-sqlite3";
import { describe, expect, it, onTestFinished } from "vitest";
import { verdictOfFile } from "../../cli/file-verdict.ts";
import { checkSessionFile } from "../../../../main/cli/storage/check-session.ts";
import { backendFor } from "../../../../main/kinds/hosts.ts";
import { JoinedNodes } from "../../../../main/lab/joined/joined-nodes.ts";
import { meet } from "../../../../main/lab/joined/meeting.ts";
import { now } from "../../../../main/time.ts";
import { refusalIn } from "../../../../shared/contract/needs.ts";
import { checkScenario } from "../../../../shared/lab/needs.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { eventually } from "../../../eventually.ts";
import { bearer, tokenOf, writeTokens } from "../../worker/access/tokens.ts";
import { freePort, patient, TestCluster, type TestNode } from "../../worker/cluster.ts";
import { clockAhead, forward, Watcher } from "./watched.ts";
import { sharedSetup } from "../../../shared-setup.ts";

let cluster: TestCluster;
let lab: Watcher;
const token = tokenOf("admin");
const allRunning = { "node-1": "running", "node-2": "running", "node-3": "running" };
const offsets = [600_000, -600_000, 0];
let nodes: TestNode[];
let tunnel: Awaited<ReturnType<typeof forward>>;

const ask = (node: TestNode, path: string) => node.request("GET", path, undefined, bearer("admin"));

const refusal = (addresses: string[], given?: string) =>
  lab.refusal("cluster.join", { addresses, token: given });

const withSecret = { LIGHTCONE_SECRET: "the secret of a cluster with tokens" };

const setup = sharedSetup(
  async () => {
    cluster = new TestCluster();
    lab = new Watcher();
    const tokens = writeTokens(join(cluster.root, "tokens"), { admin: "write,operate", viewer: "read" });
    const ports = [await freePort(), await freePort(), await freePort()];
    nodes = ports.map((port, index) =>
      cluster.spawn(`node-${index + 1}`, port, {
        flags: [
          tokens,
          patient,
          "--allow-faults",
          ...(index === 0 ? [] : [`--seed-node=127.0.0.1:${ports[0]}`]),
        ],
        env: { ...clockAhead(offsets[index]!), ...withSecret },
      }),
    );
    await Promise.all(nodes.map((node) => node.ready()));
    for (const node of nodes)
      await eventually(async () =>
        expect(Object.keys((await ask(node, "/api/v1/ring")).body["nodes"]!)).toHaveLength(3),
      );
    await nodes[0]!.request("PUT", "/api/v1/data/old", { value: "earlier" }, bearer("admin"));
    tunnel = await forward(ports[0]!);
    await lab.call("cluster.join", { addresses: [tunnel.address], token });
    await lab.until(allRunning);
  },
  async () => {
    await lab.close();
    tunnel.close();
    await cluster.end();
  },
);

describe("with one address", () => {
  it("the lab finds all nodes, starts nothing, and names the clocks that are far off", async () => {
    await setup.fresh();

    const state = await lab.state();
    expect(state).toMatchObject({
      pace: "real",
      load: { running: false },
      joined: { addresses: [tunnel.address] },
    });
    expect(
      state.nodes.map(({ pid, clockOffsetMs }) => [pid, Math.round(clockOffsetMs! / 60_000) * 60_000 + 0]),
    ).toEqual(offsets.map((offset) => [null, offset]));
    expect(lab.notices.toSorted()).toEqual([
      expect.stringMatching(/^The clock of node-1 is 10 min ahead of the lab's/),
      expect.stringMatching(/^The clock of node-2 is 10 min behind the lab's/),
    ]);
    expect((await ask(nodes[0]!, "/api/v1/keys")).body["keys"]).toHaveLength(1);
    expect(await lab.call("cluster.list", {})).toEqual({ clusters: [] });
  });

  it("data, storage, comparisons, Raft, snapshots and the load work with the token, and are recorded in the lab's time", async () => {
    const { values, context } = await lab.call("data.get", { node: "node-2", key: "old" });
    expect(values).toMatchObject([{ value: "earlier" }]);
    await lab.call("data.put", { node: "node-3", key: "old", value: "later", context });
    expect(await lab.call("node.storage", { node: "node-1" })).toMatchObject({ source: "live", copies: [] });
    expect(await lab.call("merkle.compare", { from: "node-1", to: "node-2" })).toHaveProperty("exchange");
    await eventually(() =>
      lab.call("data.put", { node: "node-1", key: "s", value: "1", consistency: "strong" }),
    );
    await eventually(async () => expect((await lab.call("raft.leader", {})).leader).not.toBeNull());
    expect(await lab.call("snapshot.take", {})).toMatchObject({ problem: null });
    await lab.call("load.set", { running: true, opsPerSecond: 100 });
    await eventually(async () => expect((await lab.state()).load.ok).toBeGreaterThan(30));
    const { result } = await lab.call("check.run", {});
    expect(result?.verdict, JSON.stringify(result)).toBe("holds");
    expect(result?.unchecked).toMatchObject([{ reason: "earlier writes", keys: ["old"] }]);

    await lab.expectOrder(150);
    expect(Math.max(...lab.events.map(({ at }) => at))).toBeLessThanOrEqual(now());
    expect(lab.events.filter(({ name }) => name === "gap")).toEqual([]);
  });

  it("what cannot work is refused with the sentence that the state shows", async () => {
    const state = await lab.state();
    const refused = [
      "node.kill",
      "node.restart",
      "node.stop",
      "node.remove",
      "node.wipe",
      "node.add",
      "disk.copy",
    ] as const;
    for (const name of refused) {
      expect(refusalIn(state, name)).toMatch(/^A joined lab cannot /);
      expect(await lab.refusal(name, { node: "node-1" })).toBe(refusalIn(state, name));
    }
    const overload = refusalIn(state, "capacity.set");
    expect(overload).toMatch(/^A joined lab cannot limit/);
    expect(await lab.refusal("capacity.set", { capacity: { rate: 1 } })).toBe(overload);
    expect(await lab.refusal("load.set", { running: true, client: {} })).toBe(overload);
    expect(await lab.refusal("disk.fault", { node: "node-1", fault: { kind: "power-cut" } })).toMatch(
      /would end the node/,
    );
    const meeting = await meet({ addresses: [nodes[0]!.address], token });
    const backend = backendFor(meeting.settings, new JoinedNodes(meeting));
    const scenario = parseScenario(
      "name: x\ncluster: { nodes: 3 }\nsteps: [{ do: { pause: node-1 } }]",
      "x.yaml",
    );
    expect(() => checkScenario(backend, scenario, 1)).toThrow("cannot be played on a joined cluster");
  });

  it("a partition and a pause end when the connection breaks, and the lab finds the node at its own address", async () => {
    await lab.call("partition.make", { kind: "isolate", node: "node-1" });
    await eventually(() => expect(lab.events.find(({ type }) => type === "lost")).toBeDefined());
    await lab.call("node.pause", { node: "node-1" });
    await lab.until({ ...allRunning, "node-1": "paused" });
    // A request that is under way fails at any point between the acts below.
    const unanswered = lab.call("data.get", { node: "node-1", key: "k" }).catch(() => undefined);
    await eventually(() => expect(lab.events.map(({ name }) => name)).toContain("request-sent"));

    tunnel.cut();
    await unanswered;
    await eventually(() =>
      expect(lab.actsOn("node-1").slice(-5)).toEqual([
        "pause",
        "lease-ended",
        "resume",
        "disconnected",
        "connected",
      ]),
    );
    await lab.until(allRunning);
    const { partition, links, undo, nodes: states } = await lab.state();
    expect([partition, links.filter(({ settings }) => settings.blocked)]).toEqual([null, []]);
    expect(undo ?? "").not.toMatch(/partition|Resume/);
    expect(states[0]!.address).toBe(nodes[0]!.address);
    await eventually(() =>
      lab.call("data.put", { node: "node-1", key: "k", value: "v", w: 3, sloppy: false }),
    );
  });
});

describe("bad input is one sentence, and the cluster goes on", () => {
  it("nothing listens, or something else", async () => {
    const port = await freePort();
    expect(await refusal([`127.0.0.1:${port}`])).toMatch(/^No node responds at http:/);
    const server = createServer((_, response) => response.end("<html>")).listen(port, "127.0.0.1");
    onTestFinished(() => void server.close());
    expect(await refusal([`127.0.0.1:${port}`])).toMatch(/is not a Lightcone node/);
    for (const text of ["two words", "127.0.0.256:1"])
      expect(await refusal([text])).toMatch(/is not an address/);
    expect(await refusal([`https://${nodes[1]!.address}`], token)).toMatch(/does not use TLS/);
    expect(await lab.refusal("cluster.join", { addresses: [tunnel.address], ca: "x" })).toMatch(
      /holds no certificate/,
    );
  });

  it("a token is missing or wrong, and is not repeated", async () => {
    const { address } = nodes[1]!;
    expect(await refusal([address])).toMatch(/needs a token/);
    expect(await refusal([address], tokenOf("nobody"))).toMatch(/does not accept this token/);
    for (const sentence of [
      await refusal([address], `admin read ${token}`),
      await refusal([`${token}@${address}`]),
      await refusal([address], token.repeat(200)),
    ])
      expect(sentence).not.toMatch(/token-of|not refused/);
  });

  it("a node is of another cluster with the same names", async () => {
    const port = await freePort();
    const stranger = await cluster.spawn("node-2", port, {}, join(cluster.root, "stranger")).ready();
    expect(await refusal([nodes[0]!.address, stranger.address], token)).toMatch(
      /belong to different clusters/,
    );
  });

  it("a join that waits is cancelled", async () => {
    const port = await freePort();
    const server = createServer()
      .on("upgrade", () => void lab.call("cluster.cancelJoin", {}))
      .listen(port, "127.0.0.1");
    onTestFinished(() => void server.close());
    expect(await refusal([`127.0.0.1:${port}`])).toBe("Joining was cancelled.");
    await lab.until(allRunning);
  });

  it("a join is also cancelled while it waits for the lab's first cluster", async () => {
    const [other, port] = [new Watcher(), await freePort()];
    onTestFinished(() => other.close());
    const begun = other.lab.begin();
    const refused = other.refusal("cluster.join", { addresses: [`127.0.0.1:${port}`] });
    await other.call("cluster.cancelJoin", {});
    expect(await refused).toBe("Joining was cancelled.");
    await begun;
  });
});

it("a token that may only read can watch, and a new cluster then leaves the nodes running", async () => {
  await lab.call("data.put", { node: "node-2", key: "watched", value: "v" });
  const viewer = new Watcher();
  onTestFinished(() => viewer.close());
  await viewer.call("cluster.join", { addresses: [nodes[1]!.address], token: tokenOf("viewer") });
  await viewer.until(allRunning);
  const state = await viewer.state();
  expect(await viewer.call("data.get", { node: "node-3", key: "watched" })).toMatchObject({
    values: [{ value: "v" }],
  });
  expect(await viewer.refusal("data.put", { node: "node-3", key: "k", value: "v" })).toBe(
    refusalIn(state, "data.put"),
  );
  expect([refusalIn(state, "load.set"), refusalIn(state, "snapshot.take")]).toEqual([
    expect.stringContaining('lacks the right "write"'),
    expect.stringContaining('lacks the right "operate"'),
  ]);
  expect(await viewer.refusal("node.pause", { node: "node-2" })).toMatch(/allows no faults|right operate/);

  await viewer.call("cluster.new", { nodes: 1, kind: "register" });
  const own = await viewer.state();
  expect([own.joined, own.pace]).toEqual([undefined, "slow"]);
  expect(await viewer.refusal("cluster.join", { addresses: [own.nodes[0]!.address] })).toMatch(
    /the lab's own/,
  );
  for (const node of nodes) expect((await ask(node, "/api/v1/data/old")).status).toBe(200);
});

describe("when the first node is killed", () => {
  it("the lab goes on, finds its next life at a new address, and exports the gap and no token", async () => {
    setup.spoil();
    await nodes[0]!.signal("SIGKILL");
    await lab.until({ ...allRunning, "node-1": "unreachable" });
    const absence = refusalIn(await lab.state(), "data.get", "node-1");
    expect(absence).toMatch(/no connection to node-1/);
    expect(await lab.refusal("data.get", { node: "node-1", key: "k" })).toBe(absence);
    await lab.call("data.put", { node: "node-2", key: "without", value: "v" });
    await eventually(() =>
      expect(lab.events.find(({ name, key }) => name === "reply" && key === "without")).toBeDefined(),
    );

    const flags = [
      `--tokens-file=${join(cluster.root, "tokens")}`,
      patient,
      `--seed-node=${nodes[1]!.address}`,
    ];
    nodes[0] = await cluster.start("node-1", { flags, env: { ...clockAhead(-600_000), ...withSecret } });
    await lab.until(allRunning);
    await eventually(() =>
      expect(lab.actsOn("node-1").slice(-3)).toEqual(["disconnected", "connected", "gap"]),
    );
    await lab.expectOrder(150);
    const { result } = await lab.call("check.run", {});
    expect(result).toMatchObject({ verdict: "unknown", obstacles: [{ reason: "gap" }] });
    const state = await lab.state();
    expect(state.nodes[0]!.address).toBe(nodes[0].address);
    const sentence = "node-1 allows no faults: start it with --allow-faults.";
    expect([refusalIn(state, "node.pause", "node-1"), refusalIn(state, "node.pause", "node-2")]).toEqual([
      sentence,
      undefined,
    ]);
    expect(await lab.refusal("partition.make", { kind: "halves" })).toBe(
      `Every running node must take part in a network fault. ${sentence}`,
    );

    const { session } = await lab.state();
    await lab.call("cluster.join", { addresses: [nodes[1]!.address], token: tokenOf("viewer") });
    const path = join(lab.dataDir, "exported.lightcone");
    await lab.call("session.export", { session: session.id, path });
    const { id } = await lab.call("session.import", { path });
    const { events } = await lab.call("events.page", { session: id, after: 0, limit: 20_000 });
    expect(events.find(({ name }) => name === "gap")?.detail).toMatchObject({ node: "node-1", events: null });
    expect(checkSessionFile(path)).toMatchObject({ verdict: "sound" });
    const db = new Database(path, { readonly: true });
    expect(db.prepare("SELECT value FROM meta WHERE key = 'version'").pluck().get()).toBe("2");
    db.close();
    const { verdict } = await verdictOfFile(path, { model: "kv", time: 10_000, memory: 2 ** 28 });
    expect(verdict).toBe("unknown");
    const files = readdirSync(lab.dataDir, { recursive: true, withFileTypes: true }).filter((each) =>
      each.isFile(),
    );
    const kept = files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), "latin1"));
    expect(
      [...kept, ...lab.notices, JSON.stringify(await lab.state())].filter((text) =>
        text.includes("token-of"),
      ),
    ).toEqual([]);
  });
});
