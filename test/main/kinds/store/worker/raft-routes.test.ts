/** Strong consistency over HTTP, on three real processes. */
import { rmSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { raftStatus } from "../../../../../main/kinds/store/worker/raft-view.ts";
import { eventually, patient, TestCluster, type TestNode } from "../../../worker/cluster.ts";
import { sharedSetup } from "../../../../shared-setup.ts";

let cluster: TestCluster;
const raft = { splits: ["s:x"], keptEntries: 4, electionTimeout: "500ms" };
const flags = [patient, `--replication=${JSON.stringify({ consistency: { "s:": "strong" }, raft })}`];
let nodes: TestNode[];

const groupAt = async (node: TestNode) =>
  ((await node.request("GET", "/api/v1/raft")).body as ReturnType<typeof raftStatus>).groups[0]!;
const post = (index: number, path: string, body?: unknown, headers?: Record<string, string>) =>
  nodes[index]!.request("POST", `/api/v1/${path}`, body, headers);
const restart = async (index: number) => {
  const seed = `--seed-node=${nodes[(index + 1) % 3]!.address}`;
  nodes[index] = await cluster.restart(nodes[index]!, { flags: [...flags, seed] });
};
/** Until each of the three has a vote under its present name. */
const allVote = () =>
  eventually("three voters", async () => {
    const views = await Promise.all(nodes.map(groupAt));
    const { followers, voters, outgoing_voters, log } = views.find(({ role }) => role === "leader")!;
    const isCurrent = followers!.every((one) => views.some(({ member }) => member === one.member));
    return (
      isCurrent &&
      voters.length === 3 &&
      outgoing_voters.length === 0 &&
      views.every((view) => view.log.commit === log.last && view.log.last_term === view.term)
    );
  });

const setup = sharedSetup(
  async () => {
    cluster = new TestCluster();
    nodes = await cluster.startMany(3, { flags });
    await allVote();
  },
  () => cluster.end(),
);

describe("strong keys", () => {
  it("are written through one node and read through every other", async () => {
    const { body } = await nodes[1]!.put("s:a", "1");
    expect(body).toMatchObject({
      consistency: "strong",
      group: 0,
      value: "1",
      dot: `raft:${String(body["version"])}`,
    });
    for (const node of nodes)
      expect((await node.get("s:a")).body).toMatchObject({ value: "1", version: body["version"] });
    expect((await nodes[2]!.request("DELETE", "/api/v1/data/s:a")).body).toMatchObject({
      deleted: true,
      version: 0,
    });
    expect((await nodes[0]!.get("s:a")).status).toBe(404);
    expect((await nodes[0]!.put("s:z", "1")).body).toMatchObject({ group: 1 });
    expect((await nodes[0]!.request("GET", "/metrics")).body["text"]).toContain(
      'lightcone_raft_keys{group="1"} 1',
    );
  });

  it("are a store of their own, and a read that finds nothing says so", async () => {
    expect((await nodes[0]!.put("plain", "eventual")).body).not.toHaveProperty("consistency");
    expect((await nodes[0]!.get("plain", "?consistency=strong")).body).toMatchObject({
      error: { message: expect.stringContaining("Strong reads see only strong writes.") },
    });
  });

  it("let exactly one of many compare-and-sets win", async () => {
    const answers = await Promise.all(
      Array.from({ length: 12 }, (_, i) =>
        nodes[i % 3]!.request("PUT", "/api/v1/data/s:seat", { value: `c${i}`, if: { version: 0 } }),
      ),
    );
    expect(answers.filter(({ status }) => status === 412)).toHaveLength(11);
    expect((await nodes[0]!.get("s:seat")).body["value"]).toBe(
      `c${answers.findIndex(({ status }) => status === 200)}`,
    );
  });

  it("change together in a transaction, and once under its name", async () => {
    const body = {
      compare: [{ key: "s:b", value: null }],
      success: [
        { put: "s:b", value: "1" },
        { put: "s:c", value: "2" },
      ],
      failure: [{ get: "s:c" }],
    };
    const name = { "Idempotency-Key": "t1" };
    const first = (await post(0, "transaction", body, name)).body;
    expect(first).toMatchObject({ succeeded: true });
    expect((await post(1, "transaction", body, name)).body).toMatchObject({
      succeeded: true,
      repeated: true,
      index: first["index"],
    });
    expect((await post(2, "transaction", body)).body).toMatchObject({
      succeeded: false,
      results: [{ key: "s:c", value: "2", version: first["index"] }],
    });
  });

  it("name the leader when a follower may not forward", async () => {
    await expect
      .poll(async () => {
        await post(0, "raft/transfer", { to: "node-3" });
        return nodes[0]!.put("s:a", "1", undefined, "?forward=false");
      })
      .toMatchObject({
        status: 421,
        body: { leader: "node-3", error: { code: "not_leader", definite: true } },
      });
  });
});

const large = { put: "s:bad", value: "x".repeat(2 ** 20) };

it.each([
  ["transaction", 400, /different Raft groups/, { success: [{ put: "s:bad", value: "1" }, { get: "s:z" }] }],
  ["transaction", 413, /at most 3145728 characters/, { success: [large, large, large, large] }],
  ["transaction", 400, /success\.0: must be \{"get"/, { success: [{ put: "s:bad" }] }],
  ["transaction", 400, /well-formed Unicode/, { success: [{ put: "s:bad", value: "\ud800" }] }],
  ["raft/transfer", 409, /node-9 is not a member/, { to: "node-9" }],
  ["raft/transfer", 404, /no Raft group 7/, { to: "node-1", group: 7 }],
  ["raft/voters", 400, /nodes/, { nodes: [] }],
  ["raft/recover", 400, /dry run.* will be lost.* nothing to recover/, {}],
  ["raft/recover", 409, /nothing to recover\. Nothing was changed/, { accept_data_loss: true }],
  ["call/bank/open?consistency=strnog", 400, /eventual or causal or strong/, {}],
])("%s refuses with %i %s, and writes nothing", async (path, status, message, body) => {
  expect(await post(1, path, body)).toMatchObject({
    status,
    body: { error: { message: expect.stringMatching(message), definite: true } },
  });
  expect((await nodes[1]!.get("s:bad")).status).toBe(404);
});

it("moves the own tables of each node into the replicated ones", async () => {
  const visits = { name: "visits" };
  for (const index of [0, 1]) await post(index, "call/counter/add?consistency=causal", { ...visits, by: 5 });
  expect((await post(0, "query/counter/value?consistency=strong", visits)).body["result"]).toBe(0);
  for (const index of [0, 1]) expect((await post(index, "raft/take-over")).body["rows_taken_over"]).toBe(1);
  expect((await post(1, "call/counter/increment", visits)).body["result"]).toBe(11);
  expect((await nodes[1]!.request("GET", "/api/v1/tables/counter/counters")).body["rows"]).toEqual([
    { key: "visits", row: 11 },
  ]);
  expect((await post(2, "query/counter/value?consistency=strong", visits)).body["result"]).toBe(11);
});

it("keeps every acknowledged write when all nodes are killed under load and one loses its disk", async () => {
  setup.spoil();
  await nodes[0]!.put("s:large", large.value);
  const acknowledged: string[] = [];
  const writers = nodes.map(async (node) => {
    for (let i = 0; ; i++) {
      const key = `s:${node.id}-${i}`;
      if ((await node.put(key, key)).status === 200) acknowledged.push(key);
    }
  });
  const ended = Promise.allSettled(writers);
  await eventually("60 writes", () => acknowledged.length >= 60);
  await Promise.all(nodes.map((node) => node.signal("SIGKILL")));
  await ended;
  rmSync(nodes[2]!.dataDir, { recursive: true });
  await Promise.all([0, 1, 2].map(restart));
  await allVote();
  await nodes[0]!.signal("SIGKILL");
  for (const key of acknowledged) expect((await nodes[2]!.get(key)).body["value"]).toBe(key);
  expect((await nodes[2]!.get("s:large")).body["value"]).toHaveLength(2 ** 20);
});

it("a strong list of rows has every call that was acknowledged before, at any node", async () => {
  for (let count = 1; count <= 9; count++) {
    await post(0, "call/counter/increment?consistency=strong", { name: "listed" });
    const path = "/api/v1/tables/counter/counters?consistency=strong&from=listed&limit=1";
    expect((await nodes[count % 3]!.request("GET", path)).body["rows"]).toEqual([
      { key: "listed", row: count },
    ]);
  }
});
