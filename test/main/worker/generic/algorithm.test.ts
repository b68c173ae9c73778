/** `lightcone node --kind FILE`, started by hand. */
import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { numbers, probe, Probes, writeProbe } from "../../kinds/algorithm/lab/probe.ts";
import { RunningLab } from "../../lab/running-lab.ts";
import { temporaryDir } from "../../lab/temporary.ts";
import { eventually, freePort, TestCluster, type TestNode } from "../cluster.ts";

const cluster = new TestCluster();
afterAll(() => cluster.end());

const act = (node: TestNode, action: string, value?: unknown) =>
  node.request("POST", "/api/v1/request", { kind: "act", action, value });
const outputsOf = ({ stderr }: TestNode) =>
  [...stderr.matchAll(/ outputs (\d+)\n/g)].map(([, n]) => Number(n));

/** Passes connections on to a port. While `isSwallowing`, what the dialer sends vanishes. */
async function relayTo(target: number) {
  const relay = { port: await freePort(), isSwallowing: false, swallowed: 0, sockets: [] as Socket[] };
  const server = createServer((near) => {
    const far = connect(target, "127.0.0.1");
    near.on("data", (bytes) => (relay.isSwallowing ? (relay.swallowed += 1) : far.write(bytes)));
    far.pipe(near);
    for (const socket of [near, far]) {
      relay.sockets.push(socket);
      socket.on("error", () => undefined).on("close", () => [near, far].map((each) => each.destroy()));
    }
  });
  await once(server.listen(relay.port, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return relay;
}

it("waits for a first start, survives a broken connection, refuses other code, and can be joined", async () => {
  const folder = temporaryDir();
  const kind = writeProbe(folder);
  const ports = [await freePort(), await freePort(), await freePort()] as const;
  const relay = await relayTo(ports[1]);
  const flags = [`--peer=A=127.0.0.1:${ports[0]},B=127.0.0.1:${relay.port},C=127.0.0.1:${ports[2]}`];
  const a = await cluster.spawn("A", ports[0], { kind, flags }).ready();
  await act(a, "tell", { to: ["B", "C"], from: 0, count: 5 });
  const b = await cluster.spawn("B", ports[1], { kind, flags }).ready();
  await eventually("the early messages", () => outputsOf(b).length === 5);

  relay.isSwallowing = true;
  await act(a, "tell", { to: "B", from: 5, count: 5 });
  await eventually("a loss", () => relay.swallowed > 0);
  relay.isSwallowing = false;
  for (const socket of relay.sockets) socket.destroy();
  await eventually("the repeated messages", () => outputsOf(b).includes(9));
  expect(outputsOf(b)).toEqual(numbers(0, 10));

  const other = writeProbe(temporaryDir(), probe.replace("version: 1", "version: 2"));
  const c = await cluster.spawn("C", ports[2], { kind: other, flags }).ready();
  await eventually("the refusal", () => /C and A run different code \(--kind\)/.test(c.stderr));
  c.process.kill("SIGKILL");
  await c.exit;
  const right = await cluster.spawn("C", ports[2], { kind, flags }).ready();
  await eventually("the messages that have waited", () => outputsOf(right).length === 5);

  await act(a, "toggle");
  const running = await RunningLab.start({ join: { addresses: [a.address] } });
  onTestFinished(() => running.close());
  const probes = new Probes(running);
  expect((await running.state()).cluster).toMatchObject({ kind: "Probe.ts", algorithm: { name: "Probe" } });
  await probes.act("A", "tell", { to: "C", from: 100, count: 1 });
  await probes.untilArrived("C", 100, 1);
  expect((await probes.events("A", "label"))[0]!.detail).toEqual({ text: "inside", restated: true });

  expect((await act(a, "fail")).status).toBe(409);
  expect(await a.exit).toEqual({ code: 1, signal: null });
  expect(a.stderr).toMatch(/^Probe\.ts:23: /m);
});

it("refuses a file with a mistake", async () => {
  const node = cluster.spawn("D", await freePort(), { kind: writeProbe(temporaryDir(), "\nDate.now();") });
  expect((await node.exit).code).toBe(2);
  expect(node.stderr).toMatch(/^Probe\.ts:2: .*now\(\)/);
});
