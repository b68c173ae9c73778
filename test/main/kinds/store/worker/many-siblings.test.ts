import { expect, it, onTestFinished } from "vitest";
import { ManySiblings } from "../../../../../main/kinds/store/worker/notices/many-siblings.ts";
import { eventually, TestCluster } from "../../../worker/cluster.ts";

it("there is at most one warning a minute, and one an hour for each key", () => {
  let minute = 0;
  const lines: string[] = [];
  const watch = new ManySiblings(
    (line) => lines.push(`${minute}: ${line.split(",")[0]}`),
    () => minute * 60_000,
  );
  const rows = Object.entries({ few: 100, a: 101, b: 500 }).map(([key, length]) => ({
    module: "kv",
    table: "keys",
    key,
    row: { versions: Array.from({ length }, () => null) },
  }));
  for (; minute <= 60; minute += 0.5) watch.observe(rows);
  expect(lines).toEqual([
    '0: The key "a" has 101 siblings',
    '1: The key "b" has 500 siblings',
    '60: The key "a" has 101 siblings',
  ]);
});

it("a node warns of the 101st sibling, and takes more", async () => {
  const cluster = new TestCluster();
  onTestFinished(() => cluster.end());
  const node = await cluster.start("node-1", { flags: ["--n=1", "--r=1", "--w=1"] });
  await node.untilReady();
  for (let n = 0; n < 105; n++) expect((await node.put("cart", "x", {})).status).toBe(200);
  await eventually("the warning", () => node.stderr.includes('The key "cart" has 101 siblings'));
});
