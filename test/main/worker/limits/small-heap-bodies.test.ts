/** Bodies within the size limit that would fill a heap of 128 MB while they are parsed or validated. */
import { expect, it, onTestFinished } from "vitest";
import { TestCluster } from "../cluster.ts";

const nested = (depth: number): string => "[".repeat(depth) + "]".repeat(depth);
const many = (item: string, count: number): string => `[${`${item},`.repeat(count)}${item}]`;

it("refuses bodies that would fill a small heap, and still stores the largest value", async () => {
  const cluster = new TestCluster();
  onTestFinished(() => cluster.end());
  const env = { NODE_OPTIONS: "--max-old-space-size=128" };
  const { port } = await cluster.start("node-1", { flags: ["--n=1", "--r=1", "--w=1"], env });
  const send = async (method: string, path: string, body: string): Promise<string> => {
    const response = await fetch(`http://127.0.0.1:${port}/api/v1/${path}`, { method, body });
    return `${response.status} ${(await response.text()).slice(0, 300)}`;
  };
  expect(await send("PUT", "data/a", nested(3_000_000))).toMatch(/^400 .*more than 10000 levels/);
  expect(await send("PUT", "data/a", many(nested(50), 60_000))).toMatch(/^400 .*more than 65536 arrays/);
  expect(await send("PUT", "cluster-snapshots/manifest", `{"parts":${many("{}", 340_000)}}`)).toMatch(
    /^409 /,
  );
  expect(await send("PUT", "data/a", JSON.stringify({ value: "[".repeat(2 ** 20) }))).toMatch(/^200 /);
});
