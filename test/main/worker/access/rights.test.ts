/** Real nodes with a tokens file: what each right allows, and what happens when the file changes. */
import { once } from "node:events";
import { mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { WebSocket } from "ws";
import type { FromLab } from "../../../../main/worker/labs/protocol.ts";
import { restingLink } from "../../../../shared/contract/state.ts";
import type { SubscriberMessage } from "../../../../shared/kinds/store/tables/subscription-messages.ts";
import { textOfFile } from "../../../docs/guides/guide.ts";
import { eventually, TestCluster, type TestNode } from "../cluster.ts";
import { sendRaw } from "../raw.ts";
import { bearer, tokenOf, writeTokens } from "./tokens.ts";

/** Each of these tokens is named after its one right. */
const usual = { read: "read", write: "write", operate: "operate" };
const env = { LIGHTCONE_SECRET: "a secret that is long enough" };

const cluster = new TestCluster();
const file = join(cluster.root, "tokens");
const nodes = {} as Record<"store" | "register", TestNode>;
let node: TestNode;

/** Makes a new folder and swaps the link to it, as Kubernetes does. */
function mount(name: string, rights: Record<string, string>): void {
  mkdirSync(join(cluster.root, name));
  writeTokens(join(cluster.root, name, "tokens"), rights);
  symlinkSync(name, join(cluster.root, "..new"));
  renameSync(join(cluster.root, "..new"), join(cluster.root, "..data"));
}

beforeAll(async () => {
  mount("first", { ...usual, guest: "write", demoted: "write" });
  symlinkSync(join("..data", "tokens"), file);
  const flag = `--tokens-file=${file}`;
  [nodes.store, nodes.register] = await Promise.all([
    cluster.start("node-1", { flags: [flag, "--n=1", "--r=1", "--w=1", "--http-public"], env }),
    cluster.start("A", { kind: "register", flags: [flag] }),
  ]);
  node = nodes.store;
  await node.untilReady();
});
afterAll(() => cluster.end());

it("a node warns at its start of what its options leave open", () => {
  expect(nodes.register.said).toContain("has access tokens but no secret");
  expect(nodes.store.said).not.toContain("secret");
});

it("nobody bypasses the tokens by joining with the default secret", async () => {
  const guarded = await cluster.start("guarded", { flags: [`--tokens-file=${file}`] });
  const stranger = await cluster.start("stranger", { flags: [`--seed-node=${guarded.address}`] });
  await expect.poll(() => stranger.said, { timeout: 30_000 }).toContain("does not know the cluster's secret");
  expect(Object.keys(await stranger.beliefs())).toEqual(["stranger"]);
  await Promise.all([guarded, stranger].map((each) => each.signal("SIGKILL")));
});

/** The manual's table: the right of each request that is not a GET. */
const manual = new Map(
  textOfFile("docs/http-api.md")
    .split(/^## /m)
    .find((section) => section.startsWith("Rights"))!
    .matchAll(/^\| `(\w+)` \|(.*)$/gm)
    .flatMap(([, right, row]) =>
      row!.matchAll(/`([A-Z]+ \/.*?)`/g).map(([, route]) => [route!, right!] as const),
    ),
);

/** Every method of every path, as the node itself lists them. */
async function routesOf(asked: TestNode): Promise<string[]> {
  const { body } = await asked.request("GET", "/nothing", undefined, bearer("read"));
  const paths = /the paths are (.*)\.$/.exec((body["error"] as { message: string }).message)![1]!.split(", ");
  const routes: string[] = [];
  for (const path of paths.filter((each) => !["/livez", "/readyz"].includes(each))) {
    const { headers } = await asked.request("OPTIONS", path, undefined, bearer("read"));
    routes.push(
      ...headers
        .get("allow")!
        .split(", ")
        .map((method) => `${method} ${path}`),
    );
  }
  return routes;
}

/** The status and challenge of a refusal, or "passed". The body is wrong, so that no node leaves. */
async function attempt(asked: TestNode, route: string, headers: Record<string, string>): Promise<string> {
  const [method, path] = route.replaceAll(/\{\w+\}/g, "x").split(" ") as [string, string];
  const body = ["GET", "HEAD", "OPTIONS"].includes(method) ? null : "{";
  const answer = await fetch(`http://${asked.address}${path}`, { method, headers, body });
  await answer.arrayBuffer();
  return [401, 403].includes(answer.status)
    ? `${answer.status} ${answer.headers.get("www-authenticate")}`
    : "passed";
}

describe("each route", () => {
  it.each(["store", "register"] as const)("of the %s needs the right that the manual names", async (kind) => {
    const realm = 'Bearer realm="lightcone"';
    for (const route of await routesOf(nodes[kind])) {
      const needed = /^(GET|HEAD|OPTIONS) /.test(route) ? "read" : manual.get(route);
      const lacking = `403 ${realm}, error="insufficient_scope", scope="${needed}"`;
      expect(await attempt(nodes[kind], route, {}), route).toBe(`401 ${realm}`);
      expect(await attempt(nodes[kind], route, bearer("nobody")), route).toBe(
        `401 ${realm}, error="invalid_token"`,
      );
      for (const right of Object.keys(usual)) {
        const expected = needed === right || needed === "read" ? "passed" : lacking;
        expect(await attempt(nodes[kind], route, bearer(right)), `${route} with ${right}`).toBe(expected);
      }
    }
  });

  it("in the manual's table exists", async () => {
    const routes = [...(await routesOf(nodes.store)), ...(await routesOf(nodes.register))];
    expect(manual.size).toBeGreaterThan(15);
    expect(routes).toEqual(expect.arrayContaining([...manual.keys()]));
  });

  it.each(["//gossip//leave/", "/gossip/%6ceave", "http://node/gossip/leave", "//api/v1/call/counter/add"])(
    "keeps its right when it is written as %s",
    async (path) => {
      expect(await sendRaw(node, head(`POST ${path}`, "read"))).toMatch(/^HTTP\/1\.1 403 /);
    },
  );
});

const head = (line: string, name: string | null, more = "") =>
  `${line} HTTP/1.1\r\nHost: store.example\r\n${name === null ? "" : `Authorization: Bearer ${tokenOf(name)}\r\n`}${more}\r\n`;
const put = (key: string, name: string | null) =>
  `${head(`PUT /api/v1/data/${key}`, name, "Content-Length: 13\r\n")}{"value":"v"}`;
const statusesIn = (answers: string) =>
  [...answers.matchAll(/HTTP\/1\.1 (\d+)/g)].map(([, status]) => status);
const metrics = async () =>
  String((await node.request("GET", "/metrics", undefined, bearer("read"))).body["text"]);

const errorWith = async (headers: Record<string, string>) =>
  (await node.request("PUT", "/api/v1/data/a", { value: "v" }, headers)).body["error"];
const refusedWithoutToken = async () =>
  Number(/refused_total\{reason="no_token"\} (\d+)/.exec(await metrics())![1]);
const statusOf = async (query: string, headers: Record<string, string>) =>
  (await node.request("GET", `/api/v1/status${query}`, undefined, headers)).status;
const open = async (path: string, name: string) => {
  const feed = new WebSocket(`ws://${node.address}${path}`, { headers: bearer(name) });
  await once(feed, "open");
  return feed;
};
const says = (text: string) => eventually(`the notice "${text}"`, () => node.said.includes(text));

describe("a refused request", () => {
  it("gets one sentence with the right that is missing", async () => {
    expect(await errorWith({})).toEqual({
      code: "unauthorized",
      message: expect.stringContaining('with the right "write"'),
      definite: true,
    });
    expect(await errorWith(bearer("operate"))).toEqual({
      code: "missing_right",
      message: 'The access token "operate" lacks the right "write"; use a token that has it.',
      definite: true,
    });
  });

  it.each([
    ["read", "403"],
    ["wrote", "401"],
    [null, "401"],
  ])("with the token %s has no effect, also after another token on its connection", async (name, status) => {
    const read = head("GET /api/v1/data/refused", "read");
    const answers = await sendRaw(node, put("allowed", "write") + put("refused", name) + read);
    expect(statusesIn(answers)).toEqual(["200", status, "404"]);
  });

  it.each([
    "Content-Length: 5000\r\n",
    "Content-Length: 5000000\r\n",
    "Content-Length: 9\r\nExpect: 100-continue\r\n",
  ])("with %j is answered before its body", async (more) => {
    const socket = connect(node.port, "127.0.0.1");
    socket.write(head("PUT /api/v1/data/a", "read", more));
    expect(String(await once(socket, "data"))).toMatch(/^HTTP\/1\.1 403 /);
    socket.destroy();
  });

  it("is counted once, and logged; a probe without a token is not refused", async () => {
    const before = await refusedWithoutToken();
    await sendRaw(node, put("a", null));
    expect((await node.request("GET", "/readyz")).body).toEqual({ status: "ready" });
    expect((await node.request("GET", "/readyz", undefined, bearer("read"))).body).toHaveProperty(
      "waits_for",
    );
    expect(await refusedWithoutToken()).toBe(before + 1);
    expect(
      node.said.match(/^A request from 127.0.0.1 was refused: it has no access token\.$/gm),
    ).toHaveLength(1);
  });

  it("may have a valid token in the wrong place, or come from a web page", async () => {
    expect(await statusOf("", { Authorization: `bearer  ${tokenOf("read")}` })).toBe(200);
    expect(await statusOf("", { Authorization: tokenOf("read") })).toBe(401);
    expect(await statusOf("", { Authorization: `Bearer ${tokenOf("read").slice(0, -1)}` })).toBe(401);
    expect(await statusOf(`?access_token=${tokenOf("read")}`, {})).toBe(401);
    expect(await statusOf("", { ...bearer("read"), Origin: "http://elsewhere.example" })).toBe(403);
  });

  it.each(["/ws", "/api/v1/subscribe"])("for %s gets the challenge", async (path) => {
    const answer = await sendRaw(
      node,
      head(`GET ${path}`, null, "Connection: Upgrade\r\nUpgrade: websocket\r\n"),
    );
    expect(answer).toMatch(
      /^HTTP\/1\.1 401 .*\r\nWWW-Authenticate: Bearer realm="lightcone"\r\n.*"unauthorized"/s,
    );
  });
});

describe("a new tokens file", () => {
  it("counts at once, also for open connections and feeds, and its mistakes are reported", async () => {
    const removed = [await open("/ws", "guest"), await open("/api/v1/subscribe?module=bank", "guest")];
    const closed = Promise.all(removed.map(async (feed) => (await once(feed, "close")).join(" ")));
    const kept = await open("/ws", "demoted");
    const socket = connect(node.port, "127.0.0.1");
    const putAsGuest = async () => {
      socket.write(put("a", "guest"));
      return statusesIn(String(await once(socket, "data")));
    };
    expect(await putAsGuest()).toEqual(["200"]);

    mount("second", { ...usual, demoted: "read", newcomer: "write" });
    await says("was read again and has 5 tokens. No longer valid: the earlier token of guest.");
    expect(await closed).toEqual(Array(2).fill("1008 the access token was removed"));
    expect(await putAsGuest()).toEqual(["401"]);
    const event = once(kept, "message");
    expect(statusesIn(await sendRaw(node, put("a", "newcomer") + put("a", "demoted")))).toEqual([
      "200",
      "403",
    ]);
    await event;
    kept.terminate();
    socket.destroy();

    writeFileSync(file, `read read ${tokenOf("read")}\nlate wrte ${tokenOf("late")}\n`);
    await says(`Line 2 of the tokens file ${file} has an unknown right`);
    expect(await metrics()).toContain("\nlightcone_tokens_file_valid 0\n");
    rmSync(file);
    await says(`The tokens file ${file} is missing. The node accepts 0 tokens.`);
    expect(await attempt(node, "GET /metrics", bearer("read"))).toMatch(/^401/);

    writeTokens(file, usual);
    await says("was read again and has 3 tokens.");
    expect(await metrics()).toContain("\nlightcone_tokens_file_valid 1\n");
  });
});

/** One message of each kind. The type checker asks for those that a protocol gains. */
type OfEachKind<Message extends { kind: string }> = { [Each in Message as Each["kind"]]: Omit<Each, "kind"> };
const messagesOf = (kinds: Record<string, object>) =>
  Object.entries(kinds).map(([kind, fields]) => JSON.stringify({ kind, ...fields }));

describe("a token that may only read", () => {
  let store: TestNode;
  const ask = (name: string, route: string, body?: unknown) =>
    store.request(...(route.split(" ") as [string, string]), body, bearer(name));
  const read = async (path: string) => (await ask("read", `GET ${path}`)).body;

  /** What the node holds. Its clock and its counts are left out, because a read is an event too. */
  async function holdings() {
    const { snapshots, faults } = await read("/api/v1/storage");
    const paths = ["keys", "hints", "raft", "topology", "decommission", "cluster-snapshots"];
    const tables = ["counter/counters", "strong-counter/counters", "strong/keys"];
    return {
      snapshots,
      faults,
      views: await Promise.all(paths.map((path) => read(`/api/v1/${path}`))),
      rows: await Promise.all(tables.map(async (table) => (await read(`/api/v1/tables/${table}`))["rows"])),
    };
  }

  beforeEach(async ({ onTestFinished }) => {
    const own = new TestCluster();
    onTestFinished(() => own.end());
    const flag = writeTokens(join(own.root, "tokens"), usual);
    const flags = [flag, "--n=1", "--r=1", "--w=1", "--allow-faults", "--cluster=other"];
    store = await own.start("read-only", { flags, env });
    await store.untilReady();
  });

  it("founds the Raft groups with a strong read, as the manual says", async () => {
    expect(await read("/api/v1/raft")).toMatchObject({ founded: false });
    await read("/api/v1/data/k?consistency=strong");
    expect(await read("/api/v1/raft")).toMatchObject({ founded: true });
  });

  it("changes nothing else through any route, with requests that are well formed", async () => {
    const bodies: Record<string, unknown> = {
      "PUT /api/v1/data/{key}": { value: "changed" },
      "POST /api/v1/transaction": { success: [{ put: "k", value: "changed" }] },
      "POST /api/v1/call/{module}/{reducer}": { name: "visits" },
      "POST /api/v1/query/{module}/{query}": { name: "visits" },
      "POST /api/v1/act": { kind: "broadcast", text: "hello", order: "causal" },
      "POST /api/v1/raft/voters": { nodes: ["read-only"] },
      "POST /api/v1/raft/recover": { accept_data_loss: true },
    };
    for (const query of ["", "?consistency=strong"]) {
      expect((await ask("write", `PUT /api/v1/data/k${query}`, { value: "v" })).status).toBe(200);
      expect((await ask("write", `POST /api/v1/call/counter/add${query}`, { name: "visits" })).status).toBe(
        200,
      );
    }
    const snapshot = String((await ask("operate", "POST /api/v1/cluster-snapshots")).body["id"]);
    const before = await holdings();

    const names = { key: "k", module: "counter", reducer: "add", query: "value", table: "counters" };
    const routes = await routesOf(store);
    for (const route of routes) {
      const filled = route.replaceAll(/\{(\w+)\}/g, (_, name: keyof typeof names) => names[name]);
      const mayRead = /^(GET|HEAD|OPTIONS) /.test(route) || manual.get(route) === "read";
      const queries = route.includes("cluster-snapshots")
        ? [`?id=${snapshot}&node=read-only`]
        : ["", ...(route.includes("{") ? ["?consistency=strong"] : [])];
      for (const query of queries) {
        const status = route.startsWith("HEAD")
          ? Number(statusesIn(await sendRaw(store, head(filled + query, "read")))[0])
          : (await ask("read", filled + query, bodies[route])).status;
        // 426: the path is a WebSocket.
        expect(mayRead ? [200, 204, 426] : [403], filled + query).toContain(status);
      }
    }
    expect(await holdings()).toEqual(before);
  });

  it("changes nothing through any message on any WebSocket", async () => {
    const faults = messagesOf({
      links: { links: { other: { ...restingLink, blocked: true } } },
      rules: { rules: [{ id: 1, rule: { do: "drop" }, seen: {} }] },
      travel: { travel: { to: {}, otherwise: 500 } },
      timers: { pace: "slow" },
      wall: { offset: 60_000, driftPpm: 0 },
      disk: { fault: { kind: "slow", ms: 1 } },
      freeze: {},
    } satisfies Omit<OfEachKind<FromLab>, "thaw" | "ping" | "listen" | "fence">);
    const watching = messagesOf({ thaw: {}, ping: { at: 0 }, listen: { after: 0 }, fence: { number: 1 } });
    const subscribing = messagesOf({
      subscribe: { id: "a", module: "counter", after: 0 },
      unsubscribe: { id: "a" },
    } satisfies OfEachKind<SubscriberMessage>);
    const before = await holdings();

    const answers: Record<string, string[]> = {};
    for (const route of (await routesOf(store)).filter((each) => /^GET [^{]*$/.test(each))) {
      if ((await ask("read", route)).status !== 426) continue;
      const path = route.split(" ")[1]!;
      const query = path === "/lab" ? "?protocol=1" : "";
      const feed = new WebSocket(`ws://${store.address}${path}${query}`, { headers: bearer("read") });
      const kinds = (answers[path] = [] as string[]);
      feed.on("message", (data: Buffer) =>
        kinds.push((JSON.parse(data.toString()) as { kind: string }).kind),
      );
      await once(feed, "open");
      for (const message of [...faults, ...watching, ...subscribing]) feed.send(message);
      // The pong shows that the node has read the messages. A fault would end with the connection.
      feed.ping();
      await once(feed, "pong");
      expect(await holdings(), path).toEqual(before);
      feed.terminate();
    }
    expect(Object.keys(answers).toSorted()).toEqual(["/api/v1/subscribe", "/lab", "/ws"]);
    expect(answers["/lab"]!.filter((kind) => kind === "refused")).toHaveLength(faults.length);
    expect(answers["/api/v1/subscribe"]).toEqual(expect.arrayContaining(["subscribed", "unsubscribed"]));
    expect(store.said).not.toContain("has a fault");
  });
});
