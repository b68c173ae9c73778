/** A real node with TLS, as its clients see it. */
import { execFile, execFileSync } from "node:child_process";
import { once } from "node:events";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, it } from "vitest";
import { NodeClient } from "../../../../main/http/node-client.ts";
import { TestAuthority, trust } from "../../../certificates.ts";
import { cliEntry } from "../../../entries.ts";
import { skipped } from "../../../skipped.ts";
import { eventually, TestCluster, type TestNode } from "../cluster.ts";
import { health, http, Wire } from "../peers/wire.ts";

const cluster = new TestCluster();
const authority = new TestAuthority(cluster.root);
const issued = authority.issue("node-1");
let node: TestNode;
beforeAll(async () => {
  trust(authority.ca);
  node = await cluster.start("node-1", { flags: ["--n=1", "--r=1", "--w=1", ...issued.flags] });
});
afterAll(() => cluster.end());

const put = (key: string, value: string, headers = "") =>
  http("PUT", `/api/v1/data/${key}`, JSON.stringify({ value }), headers);
const get = (key: string) => http("GET", `/api/v1/data/${key}`);
const lightcone = (...args: string[]) => promisify(execFile)(process.execPath, [cliEntry, ...args]);
const paths = [
  ["the fast path", ""],
  ["Node's server", "Content-Encoding: identity\r\n"],
  ["a connection that offers HTTP/2", "Connection: Upgrade\r\nUpgrade: h2c\r\n"],
];

it("says https in its first line, and nothing else", () => {
  expect(node.stdout).toContain(`node-1 serves https://${node.address} `);
  expect(node.said).not.toMatch(/certificate|TLS/);
});

it.each(paths)(
  "keeps large requests in order on %s, and answers a client that has closed its side",
  async (_, headers) => {
    const wire = new Wire(node.port, {});
    const values = Array.from({ length: 20 }, (_, number) => `v${number}-${"x".repeat(number * 5_000)}`);
    wire.socket.end(values.map((value) => put("order", value, headers) + get("order")).join(""));
    const { answers } = await wire.ended();
    expect(answers.map((answer) => /"values":\["(v\d+)-/.exec(answer)?.[1])).toEqual(
      values.flatMap((_, number) => [`v${number}`, `v${number}`]),
    );
  },
);

it("answers many small requests for a large value that arrive at once", async () => {
  await node.put("large", "x".repeat(70_000));
  const wire = new Wire(node.port, {});
  const padded = http("GET", "/api/v1/data/large", "", `X-Padding: ${"p".repeat(500)}\r\n`);
  wire.socket.end(health + (padded + health).repeat(100));
  expect((await wire.ended()).statuses).toEqual(Array.from({ length: 201 }, () => 200));
});

it("streams events over a WebSocket", async () => {
  const client = new NodeClient(node.address, { ca: authority.pem });
  const { socket } = await client.webSocket("/ws", 2 ** 20);
  let seen = "";
  socket.on("message", (data: Buffer) => (seen += data.toString())).resume();
  await node.put("streamed", "v");
  await eventually("the put's events", () => seen.includes("streamed"));
  socket.terminate();
});

it("answers plain HTTP with a sentence, and carries out nothing of it", async () => {
  const { answers } = await new Wire(node.port).send(put("plain", "v") + put("plain", "w")).ended();
  expect(answers).toEqual([expect.stringMatching(/^HTTP\/1.1 400 .*"tls_required".*use https:\/\//s)]);
  expect((await node.get("plain")).status).toBe(404);
});

it("speaks TLS 1.2, and nothing older", async () => {
  expect((await new Wire(node.port, { maxVersion: "TLSv1.2" }).send(health).answered(1)).statuses).toEqual([
    200,
  ]);
  const old = new Wire(node.port, {
    minVersion: "TLSv1",
    maxVersion: "TLSv1.1",
    ciphers: "DEFAULT@SECLEVEL=0",
  });
  expect(await once(old.socket, "error")).toMatchObject([{ code: "ERR_SSL_TLSV1_ALERT_PROTOCOL_VERSION" }]);
});

it("reports when its certificate and its CA expire", async () => {
  const metrics = String((await node.request("GET", "/metrics")).body["text"]);
  const daysLeft = (of: string) => {
    const [, seconds] = new RegExp(`tls_expiry_timestamp_seconds\\{certificate="${of}"\\} (\\d+)`).exec(
      metrics,
    )!;
    return Math.round((Number(seconds) - Date.now() / 1_000) / 86_400);
  };
  expect([daysLeft("node"), daysLeft("ca")]).toEqual([90, 365]);
});

it("takes snapshots for the commands that know its CA", async () => {
  const target = [`--url=${node.address}`, `--tls-ca=${authority.ca}`];
  expect((await lightcone("snapshot", node.dataDir, ...target)).stdout).toContain("position");
  expect((await lightcone("cluster-snapshot", "take", ...target)).stdout).toContain("is stored");
  await expect(lightcone("cluster-snapshot", "list", target[0]!)).rejects.toMatchObject({
    code: 1,
    stderr: `The node at ${node.address} uses TLS: call ${node.url}, and name its CA with --tls-ca.\n`,
  });
});

const hasNoPrlimit = skipped(process.platform !== "linux", "prlimit exists only on Linux");

it.skipIf(hasNoPrlimit)(
  "counts unfinished handshakes as connections, and lets only probes in above the limit",
  async () => {
    const limited = await cluster.start("limited", { flags: issued.flags });
    execFileSync("prlimit", [`--pid=${limited.process.pid}`, "--nofile=256"]);
    const idle: Wire[] = [];
    while (idle.length < 200) {
      idle.push(new Wire(limited.port).send("\x16"));
      await once(idle.at(-1)!.socket, "connect");
    }
    const answerTo = async (request: string) =>
      (await new Wire(limited.port, {}).send(request).answered(1)).text;
    expect(await answerTo(get("k"))).toMatch(/^HTTP\/1.1 503 .*128 connections/s);
    expect(await answerTo(http("GET", "/livez"))).toMatch(/^HTTP\/1.1 200/);
    for (const { socket } of idle) socket.destroy();
    await eventually("room for a client", async () => (await answerTo(health)).startsWith("HTTP/1.1 200"));
  },
);
