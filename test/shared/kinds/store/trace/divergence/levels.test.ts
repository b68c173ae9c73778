/** The tree that is drawn before a comparison is the one that the comparison then walks. */
import { describe, expect, it } from "vitest";
import {
  comparedLevels,
  type Level,
  levelsOf,
} from "../../../../../../shared/kinds/store/trace/divergence/levels.ts";
import { asKey } from "../../../../../../shared/ids.ts";
import { treesAfter } from "../../../../../../shared/kinds/store/trace/exchange.ts";
import { onlyComparisons, pair, surveyOf, Watched } from "./watched.ts";

const signs = { equal: "=", differs: "≠", open: "?", unknown: "!" };
const drawn = (levels: readonly Level[]) =>
  levels.map(({ kind, treeNodes, way }) => {
    const each = treeNodes.map(({ name, verdict, isEmpty, differing }) => [
      name,
      signs[verdict],
      isEmpty,
      differing,
    ]);
    return `${kind} through ${way}: ${each.join(" ")}`;
  });

describe("the levels of two trees", () => {
  it.each([
    { nodes: "ABC", keys: 700, kinds: ["root", "branches", "branches", "keys"], asker: "A" },
    { nodes: "ABCDE", keys: 500, kinds: ["root", "ranges", "branches", "keys"], asker: "C" },
    { nodes: "ABCDE", keys: 20, kinds: ["root", "ranges", "keys"], asker: "A" },
    // The asking node has no key of that range, and so does not name it.
    { nodes: "ABCDE", keys: 0, kinds: ["root", "ranges", "keys"], asker: "C" },
  ])("are those of a real comparison of $keys keys on $nodes", ({ nodes, keys, kinds, asker }) => {
    const watched = Watched.of(nodes.split(""), onlyComparisons);
    watched.fill(keys);
    const { placement } = surveyOf(watched.eventLog);
    const shared = Array.from({ length: 60 }, (_, number) => placement.of(asKey(`key-${number}`)))
      .filter(({ range }) => /A.*C/.test(range.name))
      .slice(0, 4);
    watched.writeWithout(
      "C",
      shared.map(({ key }) => key),
    );
    const diff = surveyOf(watched.eventLog).diffOf(pair("A", "C"));
    expect(new Set(diff.differing)).toEqual(new Set(shared));
    watched.compare(asker, asker === "A" ? "C" : "A");
    watched.lab.run(2_000);
    const exchange = watched.focus().exchange!;
    const digitsOf = (key: string) => placement.of(asKey(key)).digits;
    for (const lead of shared) {
      const expected = levelsOf(diff, lead);
      expect(expected.map(({ kind }) => kind)).toEqual(kinds);
      const after = (count: number) =>
        comparedLevels(treesAfter(exchange, count, digitsOf), expected, lead, digitsOf);
      expect(drawn(after(exchange.messages.length))).toEqual(drawn(expected));
      const answered = exchange.messages.map(
        (_message, count) =>
          after(count).filter(({ treeNodes, way }) => treeNodes[way]!.verdict === "differs").length,
      );
      expect(answered).toEqual(answered.toSorted((a, b) => a - b));
      expect(new Set(answered).size, "it descends one level at a time").toBe(kinds.length + 1);
    }
  });
});
