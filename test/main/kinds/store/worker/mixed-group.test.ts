/** A Raft group with a member of the release in ../../../worker/old: both must have the same keys and versions after every entry. */
import { cpSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { eventually, patient, TestCluster, type TestNode } from "../../../worker/cluster.ts";
import { unpackRelease } from "../../../worker/old/release.ts";
import { sharedSetup } from "../../../../shared-setup.ts";

let cluster: TestCluster;
const flags = [
  patient,
  "--n=1",
  "--r=1",
  "--w=1",
  "--request-timeout=10s",
  '--replication={"consistency":"strong"}',
];
let entry: string;
let present: TestNode;
let old: TestNode;

const read = async (node: TestNode, key: string) => {
  const { value, version } = (await node.get(key)).body;
  return { value, version: version as number };
};

const named = (node: TestNode, method: string, body?: object) =>
  node.request(method, "/api/v1/data/k", body, { "Idempotency-Key": "one" });

const setup = sharedSetup(
  async () => {
    cluster = new TestCluster();
    entry = unpackRelease(cluster.root);
    present = await cluster.start("present", { flags });
    await present.put("k", "founded");
    old = await cluster.start("old", { flags: [...flags, `--seed-node=${present.address}`], entry });
    await eventually("the old node to be a member", async () => (await old.get("k")).status === 200);
  },
  () => cluster.end(),
);

it("another write under a known name changes the key on no member", async () => {
  const { version } = (await named(old, "PUT", { value: "first" })).body;
  for (const answer of [await named(present, "PUT", { value: "second" }), await named(present, "DELETE")]) {
    expect(answer).toMatchObject({ status: 400, body: { error: { code: "bad_value", definite: true } } });
  }
  expect((await named(old, "DELETE")).status).toBe(412);
  for (const node of [present, old]) expect(await read(node, "k")).toEqual({ value: "first", version });
});

it("a snapshot of the release is restored above its versions, but only when no member is old", async () => {
  setup.spoil();
  const source = await cluster.start("source", { flags, entry });
  await Promise.all(Array.from({ length: 40 }, () => source.put("lock", "ann")));
  const { version } = await read(source, "lock");
  const id = String((await source.request("POST", "/api/v1/cluster-snapshots")).body["id"]);
  const folderAt = (node: TestNode): string => join(node.dataDir, "cluster-snapshots", id);
  cpSync(folderAt(source), folderAt(present), { recursive: true });
  const restore = () => present.request("POST", `/api/v1/cluster-snapshots/restore?id=${id}`);

  expect(JSON.stringify((await restore()).body)).toMatch(/no confirmation from old: .* Nothing was changed/);
  await old.signal("SIGKILL");
  old = await cluster.restart(old, { flags });
  await cluster.allAlive([present, old]);
  expect((await restore()).body).toMatchObject({ phase: "done" });
  const restored = await read(present, "lock");
  expect(restored.version).toBeGreaterThan(version);
  expect(await read(old, "lock")).toEqual({ value: "ann", version: restored.version });
});
