import { describe, expect, it } from "vitest";
import { asKey, asNodeId, type NodeId } from "../../../../../shared/ids.ts";
import { Strategies } from "../../../../../shared/kinds/store/replication/strategies/behaviours.ts";
import { Ring } from "../../../../../shared/kinds/store/ring/ring.ts";
import { Tables } from "../../../../../shared/node/tables/tables.ts";
import type { Row } from "../../../../../shared/node/tables/types.ts";
import {
  keyChange,
  problemOfValues,
  strongChanges,
  versionRaises,
} from "../../../../../shared/kinds/store/cluster-snapshots/changes.ts";
import {
  Content,
  groupSources,
  uncoveredOwners,
} from "../../../../../shared/kinds/store/cluster-snapshots/content.ts";
import type { CutFacts } from "../../../../../shared/kinds/store/cluster-snapshots/cut.ts";
import { storedRowOf } from "../../../../../shared/kinds/store/strong/machine.ts";
import {
  replacementsOf,
  replaceRows,
  rowName,
} from "../../../../../shared/kinds/store/strong/replace-rows.ts";

const [a, b, c] = [asNodeId("a"), asNodeId("b"), asNodeId("c")];
const key = asKey("k");
const facts = (indexes: number[] = [], charter = "one"): CutFacts => ({
  hasItsKeys: true,
  charter,
  groups: indexes.map((index, group) => ({ from: ["", "m"][group]!, index })),
});
const state = (node: NodeId, counter: number, value: string): Row => ({
  context: { [node]: counter },
  versions: [{ dot: { node, counter }, value, at: 0 }],
});
const rowsOf = (names: string, row: number) =>
  Array.from(names, (name) => ({ module: "counter", table: "t", key: name, row }));

function contentOf(...copies: Row[]): Content {
  const content = new Content(new Strategies({}), []);
  for (const row of copies) content.add(a, { module: "kv", table: "keys", key, row });
  return content;
}

const withGroups = (indexes: Record<string, number>) =>
  new Content(
    new Strategies({}),
    Object.entries(indexes).map(([from, index]) => ({ from, index, node: a })),
  );

describe("the content of a snapshot", () => {
  it("merges old copies, new copies and hints", () => {
    const content = contentOf(state(a, 2, "new"), state(a, 1, "old"));
    content.add(b, { module: "kv", table: "hints", key: "c k", row: { key, state: state(b, 1, "hinted") } });
    expect(content.values(key)).toEqual(["new", "hinted"]);
  });

  it("takes each group from the member that had applied most", () => {
    const parts = new Map([
      [a, facts([5, 2])],
      [b, facts([4, 3])],
      [c, facts([9, 9], "another")],
    ]);
    const content = new Content(new Strategies({}), groupSources(parts.get(a)!, parts));
    for (const node of parts.keys())
      for (const name of ["d", "x"])
        content.add(node, { module: "strong", table: "keys", key: name, row: { value: node } });
    expect(Object.fromEntries(content.strongKeys)).toEqual({ d: { value: "a" }, x: { value: "b" } });
  });

  it.each([
    [{ n: 3, r: 2, w: 2 }, [a, b], null],
    [{ n: 3, r: 2, w: 2 }, [a], [b, c]],
    [{ n: 3, r: 3, w: 1 }, [a, b], [c]],
    [{ n: 3, r: 3, w: 3 }, [a], null],
    [{ n: 1, r: 1, w: 1 }, [a, b], [c]],
  ])("with %j and the parts of %j lacks %j", (quorum, nodes, absent) => {
    const parts = new Map(nodes.map((node) => [node, facts()]));
    expect(uncoveredOwners(Ring.of([a, b, c]), quorum, parts)?.sort() ?? null).toEqual(absent);
  });
});

describe("a restore", () => {
  it("raises the versions of each group that is behind a group from which it gets keys", () => {
    const wanted = withGroups({ "": 10, h: 30, p: 20 });
    expect(versionRaises(wanted, wanted)).toEqual([]);
    expect(
      versionRaises(wanted, withGroups({ "": 10, h: 5, i: 25, q: 5 })).map(({ write }) => write),
    ).toMatchObject([
      { from: "h", above: 1_000_000_030 },
      { from: "i", above: 1_000_000_030 },
      { from: "q", above: 1_000_000_020 },
    ]);
  });

  it("writes strong keys in small entries, also those that lack only their version", () => {
    const [wanted, present] = [withGroups({ "": 9 }), withGroups({ "": 9 })];
    const value = "x".repeat(100_000);
    for (const name of "abcd") {
      wanted.strongKeys.set(name, { value, version: 5, at: 0 });
      present.strongKeys.set(name, { value, version: name === "d" ? 5 : 4, at: 0 });
    }
    expect(strongChanges(wanted, present).map(({ count }) => count)).toEqual([2, 1]);
  });

  it("writes a key again whose right value has not reached a quorum", () => {
    const [wrong, right] = [state(a, 2, "wrong"), state(a, 3, "right")];
    const wanted = contentOf(state(a, 1, "right"));
    expect(keyChange(key, wanted, contentOf(wrong, right, wrong), 2)).toMatchObject({ values: ["right"] });
    expect(keyChange(key, wanted, contentOf(right, wrong, right), 2)).toBeNull();
  });

  it.each([
    ["fbd", 0],
    ["fbd", 1_000],
    ["", 0],
  ])("replaces the rows by %j in entries of %i characters", (keys, size) => {
    const [tables, expected] = [new Tables(), new Tables()];
    const strongKey = { module: "strong", table: "keys", key, row: 1 };
    tables.applyAll({ mutations: [strongKey, ...rowsOf("abcfg", 1)] });
    expected.applyAll({ mutations: [strongKey, ...rowsOf(keys, 2)] });
    const wanted = new Map(rowsOf(keys, 2).map((row) => [rowName(row), storedRowOf(row)]));
    for (const write of replacementsOf(wanted, size)) tables.applyAll(replaceRows(tables, write));
    expect(tables.digest()).toBe(expected.digest());
  });
});

it.each([
  ["siblings", ["milk", "eggs"], null],
  ["last-write-wins", ["milk"], null],
  ["last-write-wins", ["milk", "eggs"], "It has 2 siblings."],
  ["counter", ["3"], null],
  ["counter", ["milk"], expect.stringMatching(/number|integer/)],
] as const)(
  "a restore into a key of the strategy %s tries the values %j first",
  (strategy, values, problem) => {
    expect(problemOfValues(values, strategy)).toEqual(problem);
  },
);
