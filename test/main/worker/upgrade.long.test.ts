/**
 * A cluster of the version since which programs and data are promised to keep working, upgraded node by node on its data
 * directories while clients write: it never stops, and nothing that was acknowledged is lost.
 */
import { afterAll, beforeAll, expect, it } from "vitest";
import { freePort, patient, TestCluster, type TestNode } from "./cluster.ts";
import { checkOutRelease, firstRelease } from "./old/release.ts";
import { UpgradeClient } from "./upgrade-client.ts";

const names = ["node-1", "node-2", "node-3"];
const writersMax = 4;

let cluster: TestCluster;
beforeAll(() => void (cluster = new TestCluster()));
afterAll(() => cluster.end());

it("is upgraded without a stop and without a loss", async () => {
  const nodes = new Map<string, TestNode>();
  const ports = await Promise.all(names.map(() => freePort()));
  const flags = [...ports.map((port) => `--seed-node=127.0.0.1:${port}`), patient];
  const earlier = { flags, entry: checkOutRelease(cluster.root, firstRelease) };
  for (const [index, name] of names.entries()) nodes.set(name, cluster.spawn(name, ports[index]!, earlier));
  await Promise.all([...nodes.values()].map((node) => node.ready()));
  await cluster.allAlive([...nodes.values()]);

  const visits = { name: "visits" };
  for (const node of nodes.values()) await node.request("POST", "/api/v1/call/counter/increment", visits);

  const writers = Array.from(
    { length: writersMax },
    (_, index) => new UpgradeClient(`w${index + 1}`, nodes, "eventual"),
  );
  const moreWritten = (more: number) =>
    Promise.all(writers.map((writer) => writer.hasWrittenThrough([...nodes.values()], more)));
  for (const [index, name] of names.entries()) {
    await moreWritten(20);
    const node = nodes.get(name)!;
    nodes.delete(name);
    await node.signal(index === 1 ? "SIGKILL" : "SIGTERM");
    await moreWritten(10);
    nodes.set(name, await cluster.restart(node, { flags: [...flags, "--request-timeout=5s"] }));
    await cluster.allAlive([...nodes.values()]);
    // Raft waits for the last node, and asking the earlier version about it does that no harm.
    const strong = await nodes.get(name)!.put("lock", name, undefined, "?consistency=strong");
    expect(strong.status).toBe(index === names.length - 1 ? 200 : 503);
    for (const { stderr } of nodes.values()) expect(stderr).not.toContain("refused");
  }
  await moreWritten(20);
  await Promise.all(writers.map((writer) => writer.end()));

  for (const [index, node] of [...nodes.values()].entries()) {
    const count = async () =>
      (await node.request("POST", "/api/v1/query/counter/value", visits)).body["result"];
    expect(await count()).toBe(1);
    await node.request("POST", "/api/v1/raft/take-over");
    expect(await count()).toBe(index + 1);
  }
  for (const writer of writers) {
    for (const node of nodes.values()) await writer.expectNothingLost(node);
  }
});
