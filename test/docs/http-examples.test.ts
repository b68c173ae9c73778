/** The HTTP examples of the documentation, as a reader pastes them, one after the other, to a node of their own. */
import { execFileSync } from "node:child_process";
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { wordsOf } from "./guides/guide.ts";
import { eventually, TestCluster, type TestNode } from "../main/worker/cluster.ts";
import { stock } from "../shared/kinds/store/tables/user/modules.ts";
import { skipped } from "../skipped.ts";

const root = join(import.meta.dirname, "..", "..");

/** Lines of code that call curl at one of a cluster's ports. */
const examplesIn = (text: string) =>
  [...text.matchAll(/^```[^\n]*\n(.*?)^```/gms)]
    .flatMap(([, code]) => code!.split("\n"))
    // Those with TLS need a node with TLS (tls.test.ts).
    .filter((line) => /^curl .*localhost:808\d/.test(line) && !line.includes("https://"));

const takesOut = ({ examples }: { readonly examples: readonly string[] }) =>
  examples.some((example) => example.includes("/gossip/leave"));

// Those of the README are tried with the nodes that it starts (commands.test.ts).
const pages = globSync("docs/*.md", { cwd: root })
  .map((page) => ({ page, examples: examplesIn(readFileSync(join(root, page), "utf8")) }))
  .filter(({ examples }) => examples.length > 0)
  // A node that is taken out takes its keys along for a while: last.
  .toSorted((one, other) => Number(takesOut(one)) - Number(takesOut(other)));

const hasCurl = () => {
  try {
    return execFileSync("curl", ["--version"]).length > 0;
  } catch {
    return false;
  }
};

it("there are some", () =>
  expect(pages.map(({ page }) => page.replaceAll("\\", "/"))).toContain("docs/http-api.md"));

describe.skipIf(skipped(!hasCurl(), "curl is not installed"))("the examples", () => {
  let cluster: TestCluster;
  let node: TestNode;
  beforeAll(async () => {
    cluster = new TestCluster();
    const module = join(cluster.root, "stock.js");
    writeFileSync(module, stock);
    const flags = ["--n=1", "--r=1", "--w=1", `--module=${module}`];
    node = await cluster.start("node-1", { flags });
    // One example takes it out.
    await cluster.start("node-3", { flags: [...flags, `--seed-node=${node.address}`] });
    await eventually("node-3 to be known", async () => (await node.beliefs())["node-3"] === "alive");
  });
  afterAll(() => cluster.end());

  it.each(pages)("of $page are answered with success", ({ examples }) => {
    for (const example of examples) {
      const [, ...words] = wordsOf(example.replaceAll(/localhost:808\d/g, node.address));
      const answer = execFileSync("curl", ["-sS", "-w", " %{http_code}", ...words], { encoding: "utf8" });
      expect(answer, example).toMatch(/ 200$/);
    }
  });
});
