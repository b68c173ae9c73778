/** `lightcone cluster cleanup` and the memory in `cluster status`, against real nodes. */
import { afterEach, beforeEach, expect, it, onTestFinished } from "vitest";
import { asKey, asNodeId } from "../../../../../shared/ids.ts";
import { Ring } from "../../../../../shared/kinds/store/ring/ring.ts";
import { BalancedLoad } from "../../../worker/balanced-load.ts";
import {
  eventually,
  type NodeSettings,
  patient,
  TestCluster,
  type TestNode,
} from "../../../worker/cluster.ts";
import { fill, metric, withHeap } from "../../../worker/limits/filling.ts";
import { Subscriber } from "../worker/subscriber.ts";
import { clusterCommand, clusterCommandInProcess } from "./cluster-command.ts";

let cluster: TestCluster;
beforeEach(() => void (cluster = new TestCluster()));
afterEach(() => cluster.end());

const keys = Array.from({ length: 60 }, (_, index) => `early-${index}`);
const oneCopy = ["--n=1", "--r=1", "--w=1"];

async function join(id: string, seed: TestNode, settings: NodeSettings): Promise<TestNode> {
  const flags = [...settings.flags!, `--seed-node=${seed.address}`, "--existing-cluster"];
  const node = await cluster.start(id, { ...settings, flags });
  await node.untilReady();
  return node;
}

async function keysAt(node: TestNode, after = ""): Promise<string[]> {
  const { body } = await node.request("GET", `/api/v1/keys?limit=10000&after=${after}`);
  const { keys: page, next } = body as { keys: { key: string }[]; next: string | null };
  return [...page.map(({ key }) => key), ...(next === null ? [] : await keysAt(node, next))];
}

const ownersAmong = (nodes: readonly TestNode[], key: string, n: number): string[] =>
  Ring.of(nodes.map(({ id }) => asNodeId(id)))
    .owners(asKey(key), n)
    .toSorted();

/** The keys that are not exactly on their owners. */
async function misplaced(
  nodes: readonly TestNode[],
  wanted: readonly string[],
  n: number,
): Promise<string[]> {
  const held = await Promise.all(nodes.map(async (node) => new Set(await keysAt(node))));
  const holders = (key: string) => nodes.filter((_, index) => held[index]!.has(key)).map(({ id }) => id);
  return wanted.filter((key) => holders(key).join() !== ownersAmong(nodes, key, n).join());
}

it("leaves exactly three copies of each key with 3, 6 and 3 nodes, under load", async () => {
  const settings = { flags: [patient, "--shutdown-delay=0"] };
  const nodes = await cluster.startMany(3, settings);
  const first = nodes[0]!;
  await Promise.all(keys.map((key) => first.put(key, "first")));
  const load = new BalancedLoad(50);
  onTestFinished(() => load.end());
  load.add(first);
  const endStage = async () => {
    await load.moreWrites(20);
    expect(await clusterCommand(first, "cleanup")).toMatchObject({ code: 0 });
    const written = load.acknowledged.flatMap((path) => /key-\d+$/.exec(path) ?? []);
    await expect.poll(() => misplaced(nodes, [...keys, ...written], 3)).toEqual([]);
  };
  await endStage();

  for (const id of ["node-4", "node-5", "node-6"]) nodes.push(await join(id, first, settings));
  expect((await clusterCommand(first, "status", "--wait=1m")).stdout).toMatch(
    /A cleanup would free .* on node-1, /,
  );
  expect(await keysAt(first)).toEqual(expect.arrayContaining(keys));
  await endStage();

  while (nodes.length > 3) expect((await nodes.pop()!.leave()).code).toBe(0);
  await endStage();
  await load.end();
  expect([load.failures, await load.missingAt(first)]).toEqual([[], []]);
  for (const key of keys) await first.put(key, "second", {});
  for (const key of keys)
    expect(((await first.get(key)).body["values"] as string[]).toSorted()).toEqual(["first", "second"]);
});

it("makes room on a full node, which status does not call healthy, and tells subscribers", async () => {
  const settings = withHeap(64, [patient, ...oneCopy]);
  const first = await cluster.start("node-1", settings);
  await first.untilReady();
  const written = await fill(first, "x".repeat(200_000));
  const second = await join("node-2", first, settings);
  const status = clusterCommandInProcess(second, "status", "--wait=1m", "--json");
  const { healthy, problems, members } = JSON.parse(status.stdout);
  expect([status.code, healthy, (await first.request("GET", "/readyz")).status]).toEqual([1, false, 200]);
  const { message } = (await first.put("more", "x")).body["error"] as { message: string };
  expect(message).toMatch(/MB of keys that await cleanup.* Run "lightcone cluster cleanup"/);
  expect(problems).toEqual([
    `node-1 is full, and refuses writes. ${message.slice(message.indexOf("It holds"))}`,
  ]);
  const { awaiting_cleanup: awaiting, live } = members[0].memory.parts;
  expect(await metric(first, String.raw`data_part_bytes\{part="awaiting_cleanup"\}`)).toBe(awaiting);

  const subscriber = new Subscriber(first.address, "?module=kv&table=keys&after=now");
  await subscriber.until("subscribed");
  const moved = await keysAt(second);
  expect(clusterCommandInProcess(second, "cleanup", "node-1")).toMatchObject({
    code: 0,
    stdout: `node-1 has cleaned up ${moved.length} keys.\n`,
  });
  await expect
    .poll(() => new Set(subscriber.commits.flatMap(({ changes }) => changes)))
    .toEqual(
      new Set(
        moved.map((key) => ({ module: "kv", table: "keys", key, row: null, gone: true, cleanup: true })),
      ),
    );

  await first.signal("SIGKILL");
  const again = await cluster.restart(first, settings);
  expect((await again.request("GET", "/api/v1/status")).body["memory"]).toMatchObject({
    parts: { live, awaiting_cleanup: 0 },
  });
  expect(await misplaced([again, second], written, 1)).toEqual([]);
  expect(clusterCommandInProcess(again, "status", "--wait=1m").stdout).toContain("The cluster is healthy.");
  expect((await again.put("more", "x")).status).toBe(200);
});

it("keeps the keys of a dead owner and says so, and --auto-cleanup drops them when it is back", async () => {
  const settings = { flags: oneCopy };
  const first = await cluster.start("node-1", settings);
  await first.untilReady();
  await Promise.all(keys.map((key) => first.put(key, key)));
  const second = await join("node-2", first, settings);
  clusterCommandInProcess(first, "status", "--wait=1m");
  await second.signal("SIGKILL");
  await eventually("node-2 to be dead", async () => (await first.beliefs())["node-2"] === "dead");
  expect(clusterCommandInProcess(first, "cleanup")).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(
      /^node-1 has cleaned up 0 keys, and keeps \d+ .*\nnode-2 was left out.\nnode-2 is dead: .*\n$/,
    ),
  });
  expect(clusterCommandInProcess(first, "cleanup", "node-9")).toMatchObject({
    code: 1,
    stderr: "node-1 knows no member node-9. Its members are node-1 and node-2.\n",
  });

  await first.signal("SIGKILL");
  const automatic = { flags: [...oneCopy, "--auto-cleanup", "--request-timeout=1s"] };
  const nodes = await Promise.all([first, second].map((node) => cluster.restart(node, automatic)));
  await expect.poll(() => misplaced(nodes, keys, 1)).toEqual([]);
});

it("names the members that --wait left no time for, and DELETE ends the run that goes on", async () => {
  const settings = { flags: [patient, ...oneCopy], control: true };
  const first = await cluster.start("node-1", settings);
  await first.untilReady();
  await Promise.all(keys.map((key) => first.put(key, key)));
  const second = await join("node-2", first, settings);
  const moved = keys.filter((key) => ownersAmong([first, second], key, 1).includes("node-2"));
  const ask = (method: string) => first.request(method, "/api/v1/cleanup");
  const idle = {
    status: 200,
    body: { status: "idle", keys_awaiting_cleanup: moved.length, keys_cleaned_up: 0, unconfirmed: [] },
  };
  await expect.poll(() => ask("GET")).toMatchObject(idle);
  first.tell({ kind: "rules", rules: [{ id: 1, rule: { do: "drop", message: "OFFER" }, seen: {} }] });
  await first.fence();

  expect(await clusterCommand(first, "cleanup", "--wait=1ms")).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/ keys\. The cleanup of node-2 has not begun: repeat the command\.\n$/),
  });
  expect((await ask("GET")).body["status"]).toBe("running");
  expect(await ask("DELETE")).toMatchObject(idle);
  expect(await keysAt(first)).toHaveLength(keys.length);
});

it("keeps the keys of an owner with --log memory, and says which copies it leaves and why", async () => {
  const flags = [patient, ...oneCopy];
  const first = await cluster.start("node-1", { flags });
  await first.untilReady();
  await Promise.all(keys.map((key) => first.put(key, key)));
  const second = await join("node-2", first, { flags: [...flags, "--log=memory"] });
  clusterCommandInProcess(first, "status", "--wait=1m");
  const [written, read] = keys.filter((key) => ownersAmong([first, second], key, 1).includes("node-1"));
  await first.put(written!, "v", undefined, "?n=2&w=2");
  await second.get(read!, "?n=2&r=2");
  await expect.poll(() => keysAt(second)).toContain(read);
  expect(clusterCommandInProcess(first, "cleanup")).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(
      /\nnode-2 has cleaned up 1 key\. It keeps 1 key of other nodes, because .*\nnode-2 has no durable log/,
    ),
  });
  expect(await keysAt(first)).toHaveLength(keys.length);
});
