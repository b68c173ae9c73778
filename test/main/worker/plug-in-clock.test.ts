/** A real node with a user's clock store. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { exampleStore, storeWith } from "../plug-ins/stores.ts";
import { TestCluster, type TestNode } from "./cluster.ts";
import { alone, increment, valueOf } from "./storing.ts";

let cluster: TestCluster;
beforeEach(() => void (cluster = new TestCluster()));
afterEach(() => cluster.end());

const using = (store: string, ...more: string[]) => ({
  flags: [...alone, `--clock-store=${store}`, ...more],
});

async function counterOf(node: TestNode): Promise<number> {
  const { body } = await node.request("GET", "/api/v1/storage");
  return (body["clock"] as { value: Record<string, number> }).value["A"]!;
}

it("keeps counting from one store to the next, and says when a store forgets", async () => {
  let node = await cluster.start("A", using("file"));
  const next = async (settings: ReturnType<typeof using>) => {
    for (const value of ["a", "b", "c"]) await node.put("k", value);
    const before = await counterOf(node);
    await node.signal("SIGKILL");
    node = await cluster.restart(node, settings);
    expect(await counterOf(node)).toBeGreaterThanOrEqual(before);
    return node.said;
  };
  expect(await next(using(exampleStore))).toContain(`taken over into ${exampleStore}`);
  expect(await next(using(exampleStore))).not.toContain("clock");
  expect(JSON.parse(readFileSync(join(node.dataDir, "clock-store", "A.json"), "utf8"))).toHaveProperty("A");
  const forgetful = storeWith(cluster.root, "forgetful.js", "save() {},");
  expect(await next(using(forgetful))).not.toContain("forgotten");
  expect(await next(using(forgetful))).toContain(
    "forgetful.js:3: the clock store has lost data: load returned",
  );
  rmSync(forgetful);
  await next(using("sqlite", "--clock-wrappers=logging,batching"));
  // The node may answer before it has saved its clock for the first time.
  await expect.poll(() => node.said).toContain("saving the vector clock of A");
  await next(using("sqlite"));
});

it("retries a store that throws now and then, and ends without a loss when it keeps throwing", async () => {
  const methods = `save(n, c) { if (++calls % 3 === 0 || fs.existsSync(place.folder + "/down")) throw new Error("no route"); return good.save(n, c); },`;
  const flaky = storeWith(cluster.root, "flaky.js", methods, "let calls = 0;");
  const node = await cluster.start("A", using(flaky, "--clock-wrappers=retries,metrics"));
  for (let count = 0; count < 4; count += 1) expect((await increment(node, "n")).status).toBe(200);
  const { text } = (await node.request("GET", "/metrics")).body;
  expect(text).toMatch(/^lightcone_clock_store_retries_total\S* [1-9]/m);
  expect(text).toMatch(/^lightcone_clock_store_seconds_count\{.*save.*\} [1-9]/m);
  writeFileSync(join(node.dataDir, "clock-store", "down"), "");
  const answer = await increment(node, "n").catch(() => null);
  expect(answer?.status).not.toBe(200);
  expect((await node.exit).code).toBe(1);
  expect(node.lastWords).toMatch(
    /^\S+flaky\.js:3: save of the clock store failed: no route\. \(tried 5 times\)\n$/,
  );
  expect(await valueOf(await cluster.restart(node, using("sqlite")), "n")).toBe(4);
});

it("refuses a file that cannot be loaded, with exit code 2", async () => {
  const node = cluster.spawn("A", 0, using(storeWith(cluster.root, "s.ts", "save( {")));
  expect((await node.exit).code).toBe(2);
  expect(node.stderr).toMatch(/^\S+s\.ts:\d: the file has a syntax error: .*\n$/);
});
