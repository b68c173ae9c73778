/** Two real nodes are made to differ, and the Merkle diff of their events is held against their own trees. */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { CommandParams } from "../../../../../shared/contract/contract.ts";
import { keptApartIn } from "../../../../../shared/kinds/store/trace/divergence/kept-apart.ts";
import { levelsOf } from "../../../../../shared/kinds/store/trace/divergence/levels.ts";
import { ringPosition } from "../../../../../shared/kinds/store/ring/ring.ts";
import { asKey } from "../../../../../shared/ids.ts";
import { EventLog } from "../../../../../shared/trace/event-log.ts";
import { pair, surveyOf } from "../../../../shared/kinds/store/trace/divergence/watched.ts";
import { eventually, RunningLab } from "../../../lab/running-lab.ts";
import { keptApartName } from "../../../../../shared/text/shown-words.ts";

interface TreeNode {
  readonly ranges?: readonly { range: string; root: string; keys: number }[];
  readonly children: readonly { prefix: string; hash: string }[];
  readonly entries: readonly { key: string; digest: string }[];
}

describe("merkle.differ", () => {
  let running: RunningLab;
  beforeAll(async () => void (running = await RunningLab.start({ nodes: 1 })));
  afterAll(() => running?.close());

  async function begin(
    settings: Omit<CommandParams<"cluster.new">, "preset"> & { nodes: number },
  ): Promise<void> {
    await running.call("cluster.new", { preset: "lab", ...settings });
    await running.untilAlive(Array.from({ length: settings.nodes }, (_, index) => `node-${index + 1}`));
  }

  async function history(): Promise<EventLog> {
    const all = new EventLog();
    all.append(await running.recorded());
    return all;
  }

  /** The hashes below one node of a real tree, by name. */
  async function hashesOf(node: string, query: string): Promise<Map<string, string>> {
    const { address } = await running.node(node);
    const response = await fetch(`http://${address}/api/v1/merkle-tree${query}`);
    const { ranges, children, entries } = (await response.json()) as TreeNode;
    if (ranges !== undefined) return new Map(ranges.map(({ range, root }) => [range, root]));
    return new Map([
      ...children.map(({ prefix, hash }) => [prefix, hash] as const),
      ...entries.map(({ key, digest }) => [key, digest] as const),
    ]);
  }

  const differ = (from: string, to: string) => running.call("merkle.differ", { from, to });

  it("leaves one key different, as drawn, until a comparison is asked for and repairs it", async () => {
    await begin({ nodes: 4, replication: { antiEntropyInterval: 200 } });
    const { key } = await differ("node-1", "node-4");
    await running.call("data.get", { node: "node-1", key, r: 3 });
    // The nodes' own comparisons and the read repair have had their chance.
    await eventually(async () => {
      const lost = (await running.recorded()).filter(({ type }) => type === "lost");
      const ways = lost.map(({ name, node, peer }) => `${name} ${node} ${peer}`);
      for (const way of ["COMPARE node-1 node-4", "COMPARE node-4 node-1", "REPLICATE node-1 node-4"])
        expect(ways).toContain(way);
    });
    const before = await history();
    expect(keptApartIn(before)).toEqual({ node: "node-4", key });
    const survey = surveyOf(before);
    const diff = survey.diffOf(pair("node-1", "node-4"));
    const lead = survey.placement.of(asKey(key));
    expect(diff.differing).toEqual([lead]);
    const [, ...levels] = levelsOf(diff, lead);
    expect(levels.map(({ kind }) => kind)).toEqual(["ranges", "branches", "keys"]);
    const queries = ["", `?range=${lead.range.name}`, `?range=${lead.range.name}&prefix=${lead.digits[0]}`];
    for (const [depth, { treeNodes }] of levels.entries()) {
      const [ours, theirs] = await Promise.all(diff.pair.map((node) => hashesOf(node, queries[depth]!)));
      const names = [...ours!.keys()].filter((name) => theirs!.has(name));
      expect(treeNodes.map(({ name, verdict }) => [name, verdict])).toEqual(
        names.map((name) => [name, ours!.get(name) === theirs!.get(name) ? "equal" : "differs"]),
      );
    }

    await running.call("merkle.compare", { from: "node-1", to: "node-4" });
    await eventually(async () => {
      const after = await history();
      const ends = after.all.filter(({ name }) => name === "exchange-ended").map(({ detail }) => detail);
      expect(ends).toContainEqual(expect.objectContaining({ outcome: "repaired", keys: [key] }));
      expect(surveyOf(after).differences).toEqual([]);
      expect(keptApartIn(after)).toBeNull();
      expect(after.all.filter(({ name }) => name === "hint-kept")).toEqual([]);
    });
  });

  it("works when every node holds every key, twice, also with many keys, and its rules can be ended", async () => {
    await begin({ nodes: 2, n: 2, r: 1, w: 1, replication: { antiEntropyInterval: 0 } });
    await differ("node-2", "node-1");
    const { key } = await differ("node-2", "node-1");
    await eventually(async () => {
      const { differing, keys } = surveyOf(await history()).diffOf(pair("node-1", "node-2"));
      expect([differing.map((place) => place.key), keys.length]).toEqual([[key], 40]);
    });
    expect(await running.call("undo", {})).toMatchObject({ undone: "Let node-1 compare again" });
    await eventually(async () => expect(keptApartIn(await history())).toBeNull());
    const end = () => running.call("rule.end", { name: keptApartName });
    await expect(end()).rejects.toThrow("No message rule named");
    await differ("node-1", "node-2");
    await end();
    await eventually(async () => expect(await running.acts("end-rule")).toHaveLength(3));

    const params = { from: "node-1", to: "node-2", keys: 100 };
    await running.call("merkle.differ", params);
    const { key: deep } = await running.call("merkle.differ", params);
    await eventually(async () =>
      expect((await running.acts("demonstration"))[4]?.detail!["keys"]).toEqual([deep, deep]),
    );
    const prefix = ringPosition(deep).toString(16).padStart(8, "0").slice(0, 2);
    expect((await hashesOf("node-2", `?range=node-1,node-2&prefix=${prefix[0]}`)).has(prefix)).toBe(true);
    expect((await hashesOf("node-2", `?range=node-1,node-2&prefix=${prefix}`)).has(deep)).toBe(true);
  });

  it("refuses with a sentence where it cannot be done", async () => {
    await begin({ nodes: 3, replication: { antiEntropyInterval: 0 } });
    await expect(differ("node-1", "node-1")).rejects.toMatchObject({ code: "bad_input" });
    await expect(differ("node-1", "node-9")).rejects.toMatchObject({ code: "unknown_node" });
    await running.call("partition.make", { kind: "isolate", node: "node-3" });
    await expect(differ("node-1", "node-3")).rejects.toThrow("The link between node-1 and node-3 is blocked");
    await running.call("node.kill", { node: "node-3" });
    await expect(differ("node-1", "node-3")).rejects.toThrow("node-3 is killed: restart it");
    await expect(differ("node-1", "node-2")).rejects.toThrow("restart those owners, heal the network");
    await begin({ nodes: 2, n: 1, r: 1, w: 1 });
    await expect(differ("node-1", "node-2")).rejects.toThrow("With N = 1 each key has one replica");
  });
});
