/** Mistakes about the kind of a node: in its flags, its data directory and its peers. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import {
  databasePath,
  openNodeDatabase,
  openNodeDatabaseForReading,
  removeDatabase,
} from "../../../main/storage/node-database.ts";
import { NodeMeta } from "../../../main/storage/node-meta.ts";
import { setupOf } from "../../../main/kinds/workers.ts";
import { OptionsError } from "../../../main/worker/options.ts";
import { eventually, freePort, TestCluster } from "./cluster.ts";
import { alone } from "./storing.ts";
import { asNodeId } from "../../../shared/ids.ts";
import { snapshotCommand } from "../../../main/kinds/store/cli/snapshot.ts";

let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster();
});
afterEach(() => cluster.end());

it.each([
  ["zab", { n: "3" }, 'There is no kind of node "zab": the kinds are store, register, '],
  [
    "register",
    { n: "3" },
    "--n is a flag of the store: a node of kind register takes --peer and --settings.",
  ],
  [
    "store",
    { peer: ["B=localhost:1"] },
    "--peer is not a flag of the store: choose another --kind, or leave it out.",
  ],
  ["register", { peer: ["localhost:1"] }, '--peer must be like B=localhost:8082, not "localhost:1".'],
  ["register", { peer: ["B=localhost:1", "B=localhost:2"] }, "--peer names B twice."],
  ["register", { settings: "{" }, /^--settings .*JSON/],
  ["register", { settings: '{"writeBack": 7}' }, /"writeBack" of "--settings" must be true or false, not 7/],
  ["register", { settings: '{"writeBak": false}' }, /writeBak.*writeBack/],
])("--kind=%s with %j is refused", async (kind, given, sentence) => {
  const setup = setupOf(kind, { nodeId: "A", dataDir: "somewhere", port: 0, peer: [], ...given }, given);
  await expect(setup).rejects.toThrow(OptionsError);
  await expect(setup).rejects.toThrow(sentence);
});

const register = { kind: "register" };
const store = { flags: alone };

it.each([
  ["store", store, register],
  ["register", register, store],
])("the directory of a %s is refused by the other kind, and stays as it is", async (name, own, other) => {
  const first = await cluster.start("A", own);
  await first.put("x", "kept");
  await first.signal("SIGKILL");
  const data = () =>
    readdirSync(first.dataDir)
      .filter((file) => file === "node.db" || file === "node.db-wal")
      .map((file) => readFileSync(join(first.dataDir, file)));
  const before = data();
  const refused = cluster.spawn("A", first.port, other);
  expect((await refused.exit).code).toBe(1);
  expect(refused.stderr).toMatch(
    new RegExp(`^The data directory .* of kind ${name}, .* --kind=${name}\\.\n$`),
  );
  expect(Buffer.concat(data()).equals(Buffer.concat(before))).toBe(true);
  expect((await (await cluster.restart(first, own)).get("x")).body["value"]).toBe("kept");
});

it.each([
  ["kind", { kind: "store" }],
  ["name", { node: asNodeId("B") }],
])("a start with the wrong %s that was killed before its refusal keeps no owner out", async (_, wrong) => {
  const own = { ...register, flags: ["--log=file"] };
  const first = await cluster.start("A", own);
  await first.put("x", "kept");
  await first.signal("SIGKILL");
  const { dataDir } = first;
  const old = openNodeDatabaseForReading(dataDir)!;
  const owner = { dataDir, node: asNodeId("A"), cluster: new NodeMeta(old).get("cluster")!, ...register };
  old.close();
  removeDatabase(databasePath(dataDir));
  // A start has done this much when it begins to read the log.
  openNodeDatabase({ ...owner, ...wrong }).database.close();
  expect((await (await cluster.restart(first, own)).get("x")).body["value"]).toBe("kept");
});

it.each([
  ["lost", null],
  ["emptied", Buffer.alloc(0)],
  ["zeroed", Buffer.alloc(4_096)],
])("a register whose node.db was %s starts after a store was refused there", async (_, left) => {
  const flags = ["--log=file", "--recovery=salvage"];
  const own = { ...register, flags };
  const first = await cluster.start("A", own);
  await first.put("x", "kept");
  await first.signal("SIGKILL");
  const path = join(first.dataDir, "node.db");
  for (const suffix of ["", "-wal", "-shm"]) rmSync(path + suffix);
  const snapshot = () => snapshotCommand().parseAsync([first.dataDir], { from: "user" });
  if (left === null) await expect(snapshot()).rejects.toThrow('There are rows of a module "register"');
  else writeFileSync(path, left);
  const refused = cluster.spawn("A", first.port, { flags: [...alone, ...flags] });
  expect((await refused.exit).code).toBe(1);
  expect(refused.stderr).toContain('There are rows of a module "register"');
  expect((await (await cluster.restart(first, own)).get("x")).body["value"]).toBe("kept");
});

it.each([
  ["another kind", store, "A runs with --kind=register and B with --kind=store"],
  ["other members", register, "A and B have different members (--peer)"],
])("a peer of %s is refused, and counts for no majority", async (_, settings, sentence) => {
  const port = await freePort();
  const [a, b] = await Promise.all([
    cluster.start("A", { ...register, flags: [`--peer=B=127.0.0.1:${port}`, "--request-timeout=200"] }),
    cluster.spawn("B", port, settings).ready(),
  ]);
  expect((await a.put("x", "1")).status).toBeGreaterThanOrEqual(503);
  await eventually("both to say why", () => a.stderr.includes(sentence) && b.stderr.includes(sentence));
});
