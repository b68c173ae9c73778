/** The register as real processes: the node process with a kind that is not the store. */
import { expect, it } from "vitest";
import { readTraceAfter } from "../../../../main/storage/trace-blobs.ts";
import { asNodeId } from "../../../../shared/ids.ts";
import { restingLink } from "../../../../shared/contract/state.ts";
import { eventually, freePort, type NodeSettings, TestCluster, type TestNode } from "../cluster.ts";
import { sharedSetup } from "../../../shared-setup.ts";

const ids = ["A", "B", "C"];
let cluster: TestCluster;
let settings: NodeSettings;
let nodes: TestNode[];

const setup = sharedSetup(
  async () => {
    cluster = new TestCluster();
    const ports = [await freePort(), await freePort(), await freePort()];
    const flags = ids.map((id, at) => `--peer=${id}=127.0.0.1:${ports[at]}`);
    settings = { kind: "register", control: true, flags };
    nodes = await Promise.all(ids.map((id, at) => cluster.spawn(id, ports[at]!, settings).ready()));
  },
  () => cluster.end(),
);

const stateAt = async (node: TestNode, key: string) =>
  (await node.request("POST", "/api/v1/request", { kind: "state", key })).body["result"];

it("puts, gets and deletes through any node", async () => {
  const [a, b, c] = nodes as [TestNode, TestNode, TestNode];
  expect(await a.put("a/b", "1")).toMatchObject({ status: 200, body: { key: "a/b", value: "1" } });
  expect(await b.get("a/b")).toMatchObject({ status: 200, body: { value: "1", values: ["1"] } });
  expect((await c.request("DELETE", "/api/v1/data/a/b")).body).toMatchObject({ deleted: true });
  expect(await a.get("a/b")).toMatchObject({
    status: 404,
    body: { error: { code: "not_found" }, values: [] },
  });
});

it("answers its own request, the probes, and shows its view and its storage", async () => {
  const a = nodes[0]!;
  await a.put("own", "mine");
  expect(await stateAt(a, "own")).toMatchObject({ value: "mine" });
  const read = async (path: string) => (await a.request("GET", path)).body;
  expect(await read("/livez")).toEqual({ status: "alive" });
  expect(await read("/readyz")).toMatchObject({ status: "ready" });
  expect(await read("/api/v1/health")).toMatchObject({ status: "ok", node_id: "A" });
  expect(await read("/api/v1/storage")).toMatchObject({ node: "A", kinds: { log: "sqlite" } });
  const view = await read("/api/v1/view");
  expect(view).toMatchObject({ node_id: "A", kind: "register", phase: "ready" });
  expect(JSON.stringify(view["view"])).toContain("mine");
});

it.each([
  [
    "GET",
    "/gossip/members",
    undefined,
    404,
    /^There is nothing at \/gossip\/members; the paths are .*\/view/,
  ],
  ["GET", "/api/v1/data/x?r=1", undefined, 400, /takes no options/],
  ["POST", "/api/v1/data/x", {}, 405, /takes PUT, GET and DELETE/],
  ["PUT", "/api/v1/data/x", { value: "v", context: {} }, 400, /must be exactly like/],
  ["PUT", "/api/v1/data/x", { value: 7 }, 400, /must be a string/],
  ["POST", "/api/v1/request", undefined, 400, /must be a request/],
  ["POST", "/api/v1/request", { kind: "elect", key: "x" }, 400, /kind.*state/],
  ["POST", "/api/v1/request", { kind: "state" }, 400, /key/],
])("refuses %s %s %j", async (method, path, body, status, sentence) => {
  const error = { message: expect.stringMatching(sentence) as string, definite: true };
  expect(await nodes[0]!.request(method, path, body)).toMatchObject({ status, body: { error } });
});

it("obeys the lab's links and its pause, and streams its events", async () => {
  const [a, b] = nodes as [TestNode, TestNode];
  b.tell({ kind: "freeze" });
  await eventually("B to freeze", () => b.received.some(({ kind }) => kind === "frozen"));
  a.tell({ kind: "links", links: { B: { ...restingLink, blocked: true } } });
  await a.fence();
  expect((await a.put("cut", "1")).status).toBe(200);
  a.tell({ kind: "links", links: {} });
  b.tell({ kind: "thaw" });
  await a.fence();
  expect(a.events).toContainEqual(expect.objectContaining({ type: "lost", peer: "B", key: "cut" }));
  expect(JSON.stringify(await stateAt(b, "cut"))).not.toContain('"1"');
  expect((await b.get("cut")).body["value"]).toBe("1");
});

it("obeys the lab's message rules and its pace", async () => {
  const a = nodes[0]!;
  a.tell({ kind: "travel", travel: { to: {}, otherwise: 5 } });
  a.tell({
    kind: "rules",
    rules: [{ id: 1, rule: { do: "drop", message: "WRITE", to: asNodeId("C"), key: "ruled" }, seen: {} }],
  });
  await a.fence();
  expect((await a.put("ruled", "1")).status).toBe(200);
  a.tell({ kind: "rules", rules: [] });
  a.tell({ kind: "travel", travel: null });
  await a.fence();
  const lost = a.events.filter(({ type, key }) => type === "lost" && key === "ruled");
  expect(lost).toMatchObject([{ name: "WRITE", peer: "C", detail: { reason: "rule" } }]);
});

it("keeps acknowledged writes, its clock and its trace when all nodes get SIGKILL", async () => {
  const before = nodes[0]!;
  await before.put("in-snapshot", "1");
  expect((await before.request("POST", "/api/v1/snapshot")).status).toBe(200);
  await before.put("in-log", "2");
  await Promise.all(nodes.map((node) => node.signal("SIGKILL")));
  const kept = readTraceAfter(before.dataDir, before.events[0]!.life, 0);
  expect(kept).toContainEqual(expect.objectContaining({ name: "reply", key: "in-log" }));

  nodes = await Promise.all(nodes.map((node) => cluster.restart(node, settings)));
  const [a, , c] = nodes as [TestNode, TestNode, TestNode];
  expect(await stateAt(a, "in-snapshot")).toMatchObject({ value: "1" });
  expect((await c.get("in-log")).body["value"]).toBe("2");
  await a.fence();
  expect(a.events[0]!.clock!["A"]).toBeGreaterThan(Math.max(...kept.map(({ clock }) => clock?.["A"] ?? 0)));
});

it("acknowledges nothing when its disk fails, and ends with 0 when it is asked to", async () => {
  setup.spoil();
  const [a, b] = nodes as [TestNode, TestNode];
  a.tell({ kind: "disk", fault: { kind: "fail", operation: "sync", nth: 1, lasts: "always" } });
  await a.fence();
  expect(await a.put("lost", "1").then(({ status }) => status, String)).not.toBe(200);
  expect((await a.exit).code).toBe(1);
  expect(a.lastWords).toMatch(/could not be written/);
  b.tell({ kind: "stop", leave: true });
  expect((await b.exit).code).toBe(0);
});
