/** What any release has stored opens whole. Each key has one replica, so no other node can bring it back. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { readLog } from "../../../../main/kinds/store/library/log.ts";
import { inProcess } from "../../../command/in-process.ts";
import { TestCluster, type TestNode } from "../cluster.ts";
import { Clients } from "../procedures/clients.ts";
import { judge, summarise } from "../procedures/judge.ts";
import { archiveNames, holdPorts, order, ports, unpack, visits } from "./folders.ts";

/** Version 2 of `kv` would be a delta without its base, and "cleaned-up" the row of the downgrade mark. */
async function expectWholeRows(dataDir: string): Promise<void> {
  const log = await readLog(dataDir);
  expect(log.filter(({ versions }) => versions?.["kv"] !== 1)).toEqual([]);
  expect(JSON.stringify(log)).not.toContain("cleaned-up");
}

it.each(archiveNames())("%s opens whole", async (name) => {
  const held = await holdPorts();
  const cluster = new TestCluster();
  onTestFinished(() => cluster.end().finally(() => held[Symbol.dispose]()));
  const expected = unpack(name, cluster.root);
  const backup = join(cluster.root, "backup");
  if (existsSync(backup))
    expect(inProcess(["restore", backup, join(cluster.root, "node-1")])).toMatchObject({ status: 0 });
  // A restored directory has no log before its first start.
  if (!/restored|backup/.test(name))
    for (const id of expected.nodes) await expectWholeRows(join(cluster.root, id));
  let nodes: TestNode[] = [];
  const clients = Clients.resume(() => nodes, expected.clients);

  // The second start reads what the first may have rewritten.
  for (let start = 1; start <= 2; start++) {
    nodes = expected.nodes.map((id) => cluster.spawn(id, ports[id]!, { flags: expected.flags }));
    await Promise.all(nodes.map((node) => node.ready().then(() => node.untilReady())));
    await cluster.allAlive(nodes);
    const [first] = nodes as [TestNode];
    await clients.readAll();
    const counter = await first.request("POST", "/api/v1/query/counter/value", visits);
    expect(counter.body["result"]).toBe(expected.visits);
    for (const each of expected.orders) expect((await order(first, each)).body["repeated"], each).toBe(true);
    await clients.round();
    await Promise.all(nodes.map((node) => node.signal("SIGKILL")));
  }
  expect(summarise(judge(clients.record))).toEqual([]);
  for (const { dataDir } of nodes) {
    expect(existsSync(join(dataDir, "set-aside"))).toBe(false);
    await expectWholeRows(dataDir);
  }
});
