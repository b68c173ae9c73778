/** The check that the folder of an earlier release opens whole. The node is alone, so nobody can refill it. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import type { TestCluster, TestNode } from "../cluster.ts";
import { Clients, conflicts } from "../procedures/clients.ts";
import { judge, summarise } from "../procedures/judge.ts";
import { firstRelease } from "./release.ts";

export const storageKinds = ["sqlite", "file"] as const;

/** More than 32, so that 0.8.0 logs deltas. */
const idempotencyKeys = Array.from({ length: 40 }, (_, index) => `order-${index}`);
const visits = { name: "visits" };

const order = (node: TestNode, name: string) =>
  node.request("PUT", "/api/v1/data/order", { value: name }, { "Idempotency-Key": name });

/** The program at `entry` writes a snapshot and a log after it, and is killed. The present one then starts twice. */
export async function expectFolderOpensWhole(
  cluster: TestCluster,
  { entry, commit }: { entry: string; commit: string },
  storage: (typeof storageKinds)[number],
): Promise<void> {
  const flags = [
    ...["n", "r", "w"].map((flag) => `--${flag}=1`),
    ...["log", "snapshots", "clock-store"].map((flag) => `--${flag}=${storage}`),
    `--replication=${JSON.stringify({ conflicts })}`,
    "--recovery=strict",
  ];
  let node = await cluster.start("node-1", { flags, entry });
  const clients = new Clients(() => [node], commit !== firstRelease);
  // The first release stored only the last 16.
  const remembered = commit === firstRelease ? idempotencyKeys.slice(-16) : idempotencyKeys;
  const write = async (orders: readonly string[]) => {
    await clients.round();
    await clients.round();
    await node.request("POST", "/api/v1/call/counter/increment", visits);
    for (const name of orders) expect((await order(node, name)).status).toBe(200);
  };
  await write(idempotencyKeys.slice(0, 35));
  expect((await node.request("POST", "/api/v1/snapshot")).status).toBe(200);
  await write(idempotencyKeys.slice(35));

  // The second start reads what the first may have rewritten.
  for (let start = 1; start <= 2; start++) {
    await node.signal("SIGKILL");
    node = await cluster.restart(node, { flags });
    await node.untilReady();
    await clients.readAll();
    expect((await node.request("POST", "/api/v1/query/counter/value", visits)).body["result"]).toBe(2);
    for (const name of remembered) expect((await order(node, name)).body["repeated"], name).toBe(true);
    await clients.round();
  }
  expect(summarise(judge(clients.record))).toEqual([]);
  expect(existsSync(join(node.dataDir, "set-aside"))).toBe(false);
}
