/** The requests of one connection run in their order, and an error with `definite` belongs to one that never ran. */
import { once } from "node:events";
import type { Server } from "node:http";
import type { AddressInfo, Socket } from "node:net";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { type DataService, handleData } from "../../../../main/kinds/store/worker/data-routes.ts";
import { addFastPath } from "../../../../main/kinds/store/worker/fast-path/fast-path.ts";
import { Drain } from "../../../../main/worker/http/drain.ts";
import { Guard } from "../../../../main/worker/access/guard.ts";
import type { Peers } from "../../../../main/worker/peers/peers.ts";
import { listen, serve } from "../../../../main/worker/http/server.ts";
import { Tokens } from "../../../../main/kinds/store/worker/tokens.ts";
import { hostTime } from "../../../../main/time.ts";
import { RequestQueue } from "../../../../shared/node/request-queue.ts";
import { asNodeId, asRequestId } from "../../../../shared/ids.ts";
import { eventually, TestCluster, type TestNode } from "../cluster.ts";
import { health, http, Wire } from "../peers/wire.ts";
import type { Api } from "../../../../main/worker/http/router.ts";
import { LiveFeed } from "../../../../main/worker/http/live-feed.ts";

const put = (key: string, value = "v", headers = "") =>
  http("PUT", `/api/v1/data/${key}`, JSON.stringify({ value }), headers);
const get = (key: string) => http("GET", `/api/v1/data/${key}`);
const webSocket = (path: string) =>
  `GET ${path} HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n`;
/** Takes a request off the fast path. */
const unusual = "Content-Encoding: identity\r\n";
const paths = [
  ["the fast path", ""],
  ["Node's server", unusual],
];

describe("a real node", () => {
  let cluster: TestCluster;
  let node: TestNode;
  beforeAll(async () => {
    cluster = new TestCluster();
    node = await cluster.start("node-1", { flags: ["--n=1", "--r=1", "--w=1"] });
  });
  afterAll(() => cluster.end());

  it.each(paths)("lets no read overtake a write on %s", async (_, headers) => {
    const wire = new Wire(node.port);
    const values = Array.from({ length: 10 }, (_, number) => `v${number}`);
    wire.socket.end(values.map((value) => put("order", value, headers) + get("order")).join(""));
    const { answers } = await wire.ended();
    expect(answers.map((answer) => /"values":\["(\w+)"\]/.exec(answer)?.[1])).toEqual(
      values.flatMap((value) => [value, value]),
    );
  });

  it.each([
    ["a stray byte", "\0", 400],
    ["too long a head", `GET /${"x".repeat(20_000)} HTTP/1.1\r\n\r\n`, 413],
    [
      "a broken chunk",
      `PUT /api/v1/data/never HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\nd\r\n{"value":"v"}\r\nxx`,
      400,
    ],
    ["half a request", put("never").slice(0, -1), 400],
    ["a refused subscription", webSocket("/api/v1/subscribe?module=bank&after=x"), 400],
  ])("answers a write before it refuses %s", async (name, after, status) => {
    const add = http("POST", "/api/v1/call/counter/add", JSON.stringify({ name }));
    for (const write of [put("before"), put("before", "v", unusual), add]) {
      const wire = new Wire(node.port);
      wire.socket.end(write + after);
      expect((await wire.ended()).statuses).toEqual([200, status]);
    }
    expect((await node.get("never")).status).toBe(404);
  });

  it("runs nothing after a request that closes the connection", async () => {
    const wire = new Wire(node.port).send(put("last", "v", "Connection: close\r\n") + put("never"));
    expect((await wire.ended()).statuses).toEqual([200]);
    expect((await node.get("never")).status).toBe(404);
  });

  it("does not refuse a request that has run without its body", async () => {
    const wire = new Wire(node.port);
    wire.send("POST /api/v1/snapshot HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\nxx");
    expect((await wire.ended()).statuses).toEqual([200]);
  });

  it("opens a WebSocket after the earlier answers, and reads from it", async () => {
    const wire = new Wire(node.port).send(health);
    await wire.answered(1);
    await wire.send(put("a") + put("b") + webSocket("/ws")).answered(4);
    expect(wire.statuses).toEqual([200, 200, 200, 101]);
    wire.socket.write(Buffer.from([0x88, 0x80, 0, 0, 0, 0])); // A close frame.
    await wire.ended();
  });

  it("reads on after an offer to upgrade that had to wait", async () => {
    const wire = new Wire(node.port).send(health);
    await wire.answered(1);
    await wire
      .send(put("a") + put("b") + put("c", "v", "Connection: Upgrade\r\nUpgrade: h2c\r\n"))
      .answered(4);
    expect((await wire.send(get("c")).answered(5)).statuses).toEqual([200, 200, 200, 200, 200]);
  });

  it.each([
    "If-None-Match: *",
    'If-Match: "7"',
    "if-unmodified-since: Sat, 01 Jan 2000 00:00:00 GMT",
    "If: (<urn:lock>)",
    "Content-Range: bytes 0-12/100",
    "Host: localhost",
  ])("refuses every write with the further header %s", async (header) => {
    await node.put("kept", "first");
    for (const [method, path, body] of [
      ["PUT", "/api/v1/data/kept", '{"value":"second"}'],
      ["DELETE", "/api/v1/data/kept", ""],
      ["POST", "/api/v1/call/counter/add", '{"name":"n"}'],
    ] as const) {
      const wire = new Wire(node.port);
      wire.socket.end(http(method, path, body, `${header}\r\n`));
      expect((await wire.ended()).text).toMatch(/^HTTP\/1.1 400 .*(strong|one Host).*"definite":true/s);
    }
    const read = await node.request("GET", "/api/v1/data/kept", undefined, { "If-None-Match": '"7"' });
    expect(read.body["values"]).toEqual(["first"]);
  });

  it.each([
    ["PUT", "/api/v1/data/k"],
    ["POST", "/api/v1/transaction"],
    ["POST", "/api/v1/act"],
    ["POST", "/api/v1/call/counter/add"],
  ])("%s %s does not repeat a long name in its error", async (method, path) => {
    const { status, body } = await node.request(method, path, { ["x".repeat(10_000)]: 1 });
    expect(status).toBe(400);
    expect(JSON.stringify(body).length).toBeLessThan(2_200);
  });

  it("tells a proxy which Host to send", async () => {
    const wire = new Wire(node.port);
    wire.socket.end(health.replace("localhost", "lightcone"));
    expect((await wire.ended()).text).toMatch(/^HTTP\/1.1 403 .*proxy_set_header Host/s);
  });
});

describe("the server, with short time limits and a store that only notes its requests", () => {
  let server: Server;
  let closeFastPath: () => void;
  afterEach(() => {
    server.close().closeAllConnections();
    closeFastPath();
  });

  async function start({
    arrivalMs = 60_000,
    idleMs = 60_000,
    padding = "",
    pause = Promise.resolve(),
  } = {}) {
    server = await listen("127.0.0.1", 0, arrivalMs);
    server.keepAliveTimeout = idleMs;
    const taken: string[] = [];
    const data: DataService = {
      tokens: new Tokens("lightcone", "secret"),
      replicas: 1,
      queue: new RequestQueue(hostTime, () => undefined),
      isStrong: () => false,
      show: () => ({ values: [] }),
      run: ({ key }, reply) => {
        taken.push(key);
        const error = {
          code: "unavailable",
          message: "",
          definite: true,
          successful: [],
          failed: [],
        } as const;
        const outcome = { ok: false, error: { ...error, replicas: [asNodeId(padding)] } } as const;
        if (key !== "hangs") setImmediate(() => reply(outcome, asRequestId(key)));
      },
    };
    let paused: Promise<void> | undefined = pause;
    void pause.then(() => (paused = undefined));
    const service = { data, awake: () => paused };
    const guard = new Guard(false, []);
    const api: Api = {
      host: { awake: () => paused, failure: null },
      readiness: { obstacles: [], waitsFor: [] },
      data: (...given) => handleData(data, ...given),
      routes: {},
      feeds: { "/ws": new LiveFeed() },
    };
    serve(server, api, guard, {} as Peers);
    closeFastPath = addFastPath(server, { ...service, drain: new Drain(server) }, guard);
    const wire = new Wire((server.address() as AddressInfo).port);
    const [accepted] = (await once(server, "connection")) as [Socket];
    return { wire, accepted, taken };
  }

  it.each([
    ["a body on the fast path", put("late"), -3],
    ["a body on Node's server", put("late", "x".repeat(100_000)), 50_000],
    ["a head", put("late"), 30],
    ["a body after an offer to upgrade", put("late", "v", "Connection: Upgrade\r\nUpgrade: h2c\r\n"), -3],
  ])("answers 408 to %s that stalls, and never runs the request", async (_, request, at) => {
    const { wire, accepted, taken } = await start({ arrivalMs: 100 });
    await wire.send(request.slice(0, at)).ended();
    expect(wire.text).toMatch(/^HTTP\/1.1 408 .*"request_timeout".*"definite":true\}\}$/s);
    await new Promise((sent) => wire.socket.write(request.slice(at) + put("next"), sent));
    // The rest is there to be read before this other client is.
    const other = new Wire((server.address() as AddressInfo).port);
    await other.send(put("other")).answered(1);
    expect(taken).toEqual(["other"]);
    accepted.destroy();
  });

  it("does not run a request that timed out while the node was paused", async () => {
    const { promise: pause, resolve: wake } = Promise.withResolvers<void>();
    const { wire, taken } = await start({ arrivalMs: 100, pause });
    wire.send(put("late").slice(0, -3));
    await once(server, "clientError");
    wire.send(put("late").slice(-3));
    wake();
    expect((await wire.ended()).statuses).toEqual([408]);
    expect(taken).toEqual([]);
  });

  it("does not take a request that has begun for idleness", async () => {
    const { wire } = await start({ idleMs: 1, arrivalMs: 1_200 });
    expect((await wire.send(put("late").slice(0, -3)).ended()).statuses).toEqual([408]);
  });

  it("closes refused connections, although their clients do not", async () => {
    const { wire, accepted } = await start();
    const upgrade = new Wire((server.address() as AddressInfo).port);
    const [second] = (await once(server, "connection")) as [Socket];
    wire.send("hello\r\n");
    upgrade.send(webSocket("/ws").replace("localhost", "elsewhere"));
    await eventually("both to be closed", () => accepted.destroyed && second.destroyed);
    expect([wire.statuses, upgrade.statuses]).toEqual([[400], [403]]);
  });

  it.each(paths)("holds one answer for a client that does not read, on %s", async (_, headers) => {
    const { wire, accepted, taken } = await start({ padding: "x".repeat(2 ** 20) });
    wire.socket
      .removeAllListeners("data")
      .pause()
      .end(put("a", "v", headers).repeat(40));
    await eventually("a full socket", () => accepted.writableLength > 0);
    expect(taken.length).toBeLessThan(40);
    expect(accepted.writableLength).toBeLessThan(2 ** 21);
    wire.socket.resume();
    await wire.ended();
    expect(taken).toHaveLength(40);
  });

  it("parses no more while requests wait, and runs none of them when the client has gone", async () => {
    const { wire, accepted, taken } = await start();
    let parsed = 0;
    server.on("request", () => (parsed += 1));
    wire.send(put("hangs", "v", unusual) + get("a").repeat(20_000));
    await eventually("a request to wait", () => parsed > 1);
    const other = new Wire((server.address() as AddressInfo).port);
    await other.send(put("other")).answered(1);
    expect(parsed).toBeLessThan(3_000);
    await once(accepted.destroy(), "close");
    expect(taken).toEqual(["hangs", "other"]);
  });

  it("loses no request of a pipeline that is longer than one read", async () => {
    const { wire, taken } = await start();
    const keys = Array.from({ length: 400 }, (_, number) => `k${number}`);
    wire.socket.end(keys.map((key, at) => put(key, "x".repeat(at * 5), at === 3 ? unusual : "")).join(""));
    expect((await wire.ended()).answers).toHaveLength(400);
    expect(taken).toEqual(keys);
  });
});
