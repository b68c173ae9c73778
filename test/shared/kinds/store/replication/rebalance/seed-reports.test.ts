/** Cluster formation by empty nodes that have seeds, with no option set. */
import { describe, expect, it } from "vitest";
import { asKey } from "../../../../../../shared/ids.ts";
import { Cluster } from "../../replica/cluster.ts";

const key = asKey("k");
const three = ["node-1", "node-2", "node-3"];

/** The actor name under which `node` writes a new key. */
function actorOf(cluster: Cluster, node: string): string {
  const outcome = cluster.ask(node, { op: "put", key: asKey(`by ${node}`), value: "v" });
  if (!outcome.ok) throw new Error(outcome.error.message);
  return outcome.result.state.versions[0]!.dot.node;
}

function expectNoReads(cluster: Cluster): void {
  for (const node of cluster.up) {
    expect(cluster.ask(node, { op: "get", key, quorum: { r: 1 } }).ok, node).toBe(false);
    expect(cluster.replica(node).obstacles, node).not.toEqual([]);
  }
}

function expectValue(cluster: Cluster): void {
  cluster.runUntil(() => cluster.up.every((node) => cluster.replica(node).obstacles.length === 0), 120_000);
  for (const node of cluster.up)
    expect(cluster.ask(node, { op: "get", key }), node).toMatchObject({
      result: { state: { versions: [{ value: "v" }] } },
    });
}

/** Three nodes have stored a key, and are down. */
function stopped(): Cluster {
  const cluster = new Cluster();
  cluster.startAll(3);
  cluster.ask("node-1", { op: "put", key, value: "v" });
  for (const node of three) cluster.kill(node);
  return cluster;
}

describe("a first start", () => {
  const orders = [three, three.toReversed(), ["node-2", "node-3", "node-1"]];
  const layouts: Record<string, (node: string) => string[]> = {
    "all are seeds": () => three,
    "each names the next": (node) => [three[(three.indexOf(node) + 1) % 3]!],
    "the first names only itself": () => ["node-1"],
  };
  const cases = Object.keys(layouts).flatMap((layout) =>
    orders.flatMap((order) => [0, 3_000, 20_000, 40_000].map((pause) => ({ layout, order, pause }))),
  );

  it.each(cases)("forms one cluster: $layout, $order, $pause ms apart", ({ layout, order, pause }) => {
    const cluster = new Cluster();
    for (const node of order) {
      cluster.run(pause);
      cluster.start(node, layouts[layout]!(node));
    }
    cluster.runUntil(() => three.every((node) => cluster.replica(node).obstacles.length === 0), 5_000);
    cluster.settle(3);
    for (const node of three) expect(cluster.replica(node).ring.nodes).toEqual(three);
    expect(three.flatMap((node) => cluster.replica(node).waitsFor)).toEqual([]);
    expect(cluster.happenings.filter(({ event }) => event.name === "may-be-lost")).toEqual([]);
  });

  it("keeps plain actor names if the first node has no seeds, or the host knows that the cluster is new", () => {
    const [joined, formed] = [new Cluster(), new Cluster()];
    joined.startAll(3);
    for (const node of three) formed.start(node, three, "new");
    formed.settle(3);
    for (const cluster of [joined, formed])
      expect(three.map((node) => actorOf(cluster, node))).toEqual(three);
  });

  it.each([0, 3_000, 40_000])("takes new actor names among empty seeds, started %d ms apart", (pause) => {
    const cluster = new Cluster();
    for (const node of three) {
      cluster.run(pause);
      cluster.start(node, three);
    }
    cluster.settle(3);
    for (const node of three) expect(actorOf(cluster, node)).toMatch(`${node}._`);
  });

  it("takes a new actor name without seeds if it is told that the cluster exists", () => {
    const cluster = new Cluster({ n: 1, r: 1, w: 1 });
    cluster.start("node-1", [], "existing");
    expect(actorOf(cluster, "node-1")).toMatch("node-1._");
  });
});

describe("a seed that is itself waiting", () => {
  it.each([0, 40_000])("forms no cluster with a node that starts %d ms later", (pause) => {
    const cluster = stopped();
    cluster.start("node-4", ["node-1"]);
    cluster.run(pause);
    cluster.start("node-5", ["node-4"]);
    cluster.start("node-6", ["node-5"]);
    for (const time of [5_000, 60_000]) {
      cluster.run(time);
      expectNoReads(cluster);
    }
    expect(cluster.replica("node-6").waitsFor).toEqual([
      expect.stringMatching(/^node-4 has no response from its seed node-1:1.* restart node-4 without that/),
    ]);
    expect(cluster.replica("node-6").obstacles).toContainEqual({
      reason: "This node has not found its cluster.",
      detail: expect.stringContaining("node-1:1"),
    });
    for (const node of three) cluster.start(node);
    expectValue(cluster);
  });

  it.each(["kill", "leave"] as const)("is still waited for after its %s, and a crash of the other", (end) => {
    const cluster = stopped();
    cluster.start("node-4", ["node-1"]);
    cluster.start("node-5", ["node-4"]);
    cluster.run(3_000);
    cluster[end]("node-4");
    cluster.run(1_000);
    cluster.kill("node-4");
    for (const _ of ["before the crash", "after it"]) {
      cluster.run(90_000);
      expectNoReads(cluster);
      expect(cluster.replica("node-5").waitsFor).toContainEqual(
        expect.stringContaining("node-5 has no response from its seed node-4:1"),
      );
      cluster.kill("node-5");
      cluster.start("node-5", ["node-4"]);
    }
    for (const node of three) cluster.start(node);
    cluster.start("node-4", ["node-1"]);
    expectValue(cluster);
  });

  it("lets the cluster form when it is restarted without its silent seed", () => {
    const cluster = new Cluster();
    cluster.start("node-1", ["node-2", "gone"]);
    cluster.start("node-2", ["node-1"]);
    cluster.run(3_000);
    expectNoReads(cluster);
    cluster.kill("node-1");
    cluster.start("node-1", ["node-2"]);
    cluster.settle(2);
    expect(cluster.ask("node-2", { op: "get", key }).ok).toBe(true);
  });
});

it("loses no write of a wiped node that formed a cluster with its wiped seed, and then crashed", () => {
  const cluster = stopped();
  const two = ["node-1", "node-2"];
  for (const node of two) cluster.wipe(node);
  for (const node of two) cluster.start(node, two);
  cluster.settle(2);
  expect(cluster.ask("node-1", { op: "put", key, value: "new" }).ok).toBe(true);
  cluster.kill("node-1");
  cluster.start("node-1", two);
  cluster.start("node-3");
  cluster.run(120_000);
  const read = cluster.ask("node-3", { op: "get", key, quorum: { r: 3 } });
  expect(read.ok && read.result.state.versions.map(({ value }) => String(value)).sort()).toEqual([
    "new",
    "v",
  ]);
});
