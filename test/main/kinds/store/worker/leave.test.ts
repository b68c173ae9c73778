/** What a process says, and its exit code, when it has not handed over its keys. */
import { afterEach, beforeEach, expect, it } from "vitest";
import { skipped } from "../../../../skipped.ts";
import { eventually, patient, TestCluster, type TestNode } from "../../../worker/cluster.ts";

let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster();
});
afterEach(() => cluster.end());

const advice =
  /node-2 has not left the cluster: (\d+) of its \1 keys were not handed over.*Keep its data folder/;

async function twoWithKeys(...flags: string[]): Promise<[TestNode, TestNode]> {
  const nodes = await cluster.startMany(2, { flags: ["--n=1", "--r=1", "--w=1", ...flags] });
  await Promise.all(Array.from({ length: 10 }, (_, i) => nodes[0]!.put(`key-${i}`, "v")));
  return nodes as [TestNode, TestNode];
}

it("a failed leave ends with 1", async () => {
  const [one, two] = await twoWithKeys();
  await one.signal("SIGKILL");
  await eventually("node-1 to be dead", async () => (await two.beliefs())["node-1"] === "dead");
  expect(await two.leave()).toEqual({ code: 1, signal: null });
  expect(two.stderr).toMatch(advice);
});

it.skipIf(skipped(process.platform === "win32", "Windows has no such signals"))(
  "a second signal ends a leave at once",
  async () => {
    const [one, two] = await twoWithKeys(patient);
    one.process.kill("SIGSTOP");
    two.process.kill("SIGTERM");
    await eventually("node-2 to report its progress", () => two.stderr.includes("node-2 is leaving"));
    expect(await two.signal("SIGTERM")).toEqual({ code: 130, signal: null });
    expect(two.stderr).toMatch(advice);
  },
);
