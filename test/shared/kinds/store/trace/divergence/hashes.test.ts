/** The hashes of the Merkle diff, against the trees of the nodes themselves. */
import { describe, expect, it } from "vitest";
import { asKey, asNodeId, type NodeId } from "../../../../../../shared/ids.ts";
import { withHashes } from "../../../../../../shared/kinds/store/trace/divergence/hashes.ts";
import { type Level, levelsOf } from "../../../../../../shared/kinds/store/trace/divergence/levels.ts";
import type { Pair } from "../../../../../../shared/kinds/store/trace/divergence/placement.ts";
import { replicaAt } from "../../../../simulation/lab.ts";
import { drawFrom } from "../../../../../../shared/draw.ts";
import { onlyComparisons, pair, surveyOf, Watched } from "./watched.ts";

function shownOf({ eventLog }: Watched, nodes: Pair, key: string, at = eventLog.last): readonly Level[] {
  const survey = surveyOf(eventLog, at);
  const levels = levelsOf(survey.diffOf(nodes), survey.placement.of(asKey(key)));
  return withHashes(levels, eventLog, survey.placement, nodes, at);
}

const onPath = (levels: readonly Level[]) => levels.map(({ treeNodes, way }) => treeNodes[way]!.hashes);

function treesOf({ lab }: Watched, node: NodeId) {
  const replica = replicaAt(lab.world.machines.get(node).process)!;
  for (;;) {
    const trees = replica.merkle;
    if (trees !== null) return trees;
    lab.run(1);
  }
}

/** Returns the kinds of the levels whose hashes it has checked. */
function expectOwnHashes(watched: Watched, nodes: Pair, key: string): string[] {
  const { name: range } = surveyOf(watched.eventLog).placement.of(asKey(key)).range;
  const ownHash = (side: 0 | 1, kind: Level["kind"], name: string) => {
    const trees = treesOf(watched, nodes[side]);
    if (kind === "root") return trees.rootOver(trees.sharedWith(nodes[side === 0 ? 1 : 0]));
    if (kind === "keys") return trees.forest.digest(asKey(name)) ?? "";
    return kind === "ranges" ? trees.root(name) : trees.hash(range, name);
  };
  return shownOf(watched, nodes, key).flatMap(({ kind, treeNodes }) =>
    treeNodes.flatMap(({ name, hashes }) => {
      if (hashes === undefined) return [];
      const own = [ownHash(0, kind, name), ownHash(1, kind, name)].map((hash) => hash.slice(0, 8));
      expect(hashes, `${kind} “${name}” of ${nodes.join()} at ${watched.lab.ms} ms`).toEqual(own);
      return kind;
    }),
  );
}

describe("the hashes of two trees", () => {
  const AC = pair("A", "C");

  it.each(["A", "C"])(
    "are shown from the comparison that %s begins until the data below them changes",
    (asker) => {
      const watched = Watched.of(["A", "B", "C"], onlyComparisons);
      watched.fill(100);
      watched.writeWithout("C", ["key-7"]);
      expect(expectOwnHashes(watched, AC, "key-7")).toEqual([]);
      watched.compare(asker, asker === "A" ? "C" : "A");
      watched.lab.run(200);
      const comparedAt = watched.eventLog.last;
      const compared = onPath(shownOf(watched, AC, "key-7"));
      expect(compared.map((hashes) => new Set(hashes).size)).toEqual([2, 2, 2]);
      const all = expectOwnHashes(watched, AC, "key-7");
      watched.lab.run(1_000);
      expect(onPath(shownOf(watched, AC, "key-7"))).toEqual([undefined, undefined, undefined]);
      expect(expectOwnHashes(watched, AC, "key-7")).toHaveLength(all.length - 3);
      expect(onPath(shownOf(watched, AC, "key-7", comparedAt))).toEqual(compared);
    },
  );

  it("outlast the periodic traffic of a quiet cluster, and a write to other nodes", () => {
    const watched = Watched.of(["A", "B", "C", "D", "E"], onlyComparisons);
    watched.fill(20);
    const { placement } = surveyOf(watched.eventLog);
    const keys = Array.from({ length: 20 }, (_, number) => asKey(`key-${number}`));
    const { true: shared, false: others } = Object.groupBy(
      keys,
      (key) => `${/A.*C/.test(placement.of(key).range.name)}`,
    );
    watched.compare("A", "C");
    watched.lab.run(60_000);
    watched.lab.put("B", others![0]!, "new");
    watched.lab.run(500);
    expect(expectOwnHashes(watched, AC, shared![0]!)).toEqual(["root"]);
  });

  it("are those of the nodes' own trees throughout generated runs", () => {
    const checked = new Set([3, 6].flatMap(playAndCheck));
    expect(checked).toEqual(new Set(["root", "ranges", "branches", "keys"]));
  });
});

function playAndCheck(seed: number): string[] {
  const draw = drawFrom(seed);
  const names = ["A", "B", "C", "D"].slice(0, 3 + (seed % 2)).map(asNodeId);
  const watched = Watched.of(names, {
    antiEntropyInterval: 1_000,
    hints: seed % 3 === 0,
    conflicts: { "key-1": "last-write-wins" },
  });
  const { lab } = watched;
  watched.fill(seed % 2 === 0 ? 40 : 8);
  const keys = ["key-0", "key-1", "key-2", "new"];
  const running = () =>
    lab.world.machines
      .all()
      .filter(({ status }) => status === "running")
      .map(({ node }) => node);
  const request = (op: "put" | "get" | "delete") =>
    lab.call(draw.one(running()), {
      op,
      key: draw.one(keys),
      ...(op === "put" && { value: `v${lab.calls.length}` }),
    });
  const restart = (isWiped: boolean) => {
    const node = draw.one(names.slice(1));
    lab.act({ name: "kill", value: node });
    if (isWiped) lab.act({ name: "wipe", value: node });
    request("put");
    lab.run(100);
    lab.begin({ name: "restart", value: { node, clock: "keep" } });
  };
  const acts = [
    () => request("put"),
    () => request("get"),
    () => request("delete"),
    () => watched.writeWithout(draw.one(names), [draw.one(keys)]),
    () => watched.writeWithout(draw.one(names), [draw.one(keys)]),
    () => lab.act({ name: "isolate", value: draw.one(names) }),
    () => lab.act({ name: "heal", value: "cuts" }),
    () => lab.act({ name: "heal", value: "cuts" }),
    () => restart(draw.chance(0.3)),
  ];
  const checked: string[] = [];
  for (let step = 0; step < 24; step++) {
    if (step === 12) lab.begin({ name: "add", value: asNodeId("E") });
    else if (step === 18) lab.begin({ name: "stop", value: asNodeId("E") });
    else draw.one(acts)();
    for (let look = 0; look < 5; look++) {
      lab.run(170);
      const key = draw.one(keys);
      for (const nodes of surveyOf(watched.eventLog).placement.of(asKey(key)).range.pairs)
        checked.push(...expectOwnHashes(watched, nodes, key));
    }
  }
  return checked;
}
