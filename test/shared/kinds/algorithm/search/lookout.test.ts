import { expect, it } from "vitest";
import { loadAlgorithm } from "../../../../../shared/kinds/algorithm/load.ts";
import { PropertyCheck } from "../../../../../shared/kinds/algorithm/properties.ts";
import { Lookout } from "../../../../../shared/kinds/algorithm/search/lookout.ts";
import { Searcher } from "../../../../../shared/kinds/algorithm/search/searcher.ts";
import type { LoadedAlgorithm } from "../../../../../shared/kinds/algorithm/types.ts";
import { simulate } from "../../../../../shared/simulation/simulate.ts";
import { HyperLogLog } from "../../../../../shared/simulation/hyperloglog.ts";
import { algorithmNamed, rulesFor } from "../../../../published/published.ts";

/** Also counts the combinations exactly. */
function watch(algorithm: LoadedAlgorithm, storms: readonly number[], searches: readonly number[]) {
  const [rules, lookout, exact] = [rulesFor(algorithm), new Lookout(algorithm), new Set<string>()];
  const count = (nodes: PropertyCheck["nodes"]) =>
    exact.add(JSON.stringify(nodes.map(({ up, state, disk, outputs }) => [up, state, disk, outputs])));
  for (const seed of storms) {
    const options = { scenario: rules.scenario, seed, version: "", buggify: true, hasher: null };
    const { record } = simulate({ ...options, algorithm: lookout.algorithm, keepEvents: "judged" });
    lookout.storm(record);
    lookout.endSeed();
    const check = new PropertyCheck(algorithm, record.nodes);
    for (const event of record.events) if (check.advance(event)) count(check.nodes);
  }
  for (const seed of searches) {
    new Searcher(rules).search(seed, (state) => {
      lookout.visit(state);
      count(state.locals.map(({ seen }) => seen.observed));
    });
    lookout.endSeed();
  }
  const sketch = new HyperLogLog();
  sketch.addAll(lookout.coverage.states);
  return { ...lookout.coverage, estimate: sketch.estimate, exact: exact.size };
}

const counter = (sometimes: string) =>
  loadAlgorithm({
    file: "counter.js",
    text: `import { algorithm } from "lightcone";
export default algorithm()({
  nodes: ["A", "B"],
  state: () => ({ count: 0 }),
  label: (n) => "count " + n.state.count,
  actions: { add(n) { n.state.count = (n.state.count + 1) % 3; n.send(n.peers, "NOTE", {}); } },
  on: { NOTE() {}, NEVER() {} },
  always: { small: (all) => all.every((n) => n.state.count < 3) },
  sometimes: { ${sometimes} },
});`,
  });

const ways = [
  ["storms", [1, 2], []],
  ["searches", [], [13, 26]],
] as const;

it.each(ways)(
  "sees in %s the cases, the labels, and a handler that changes nothing",
  (_, storms, searches) => {
    const cases = "two: (all) => all.some((n) => n.state.count === 2), three: ([a]) => a.state.count === 3";
    expect(watch(counter(cases), storms, searches)).toMatchObject({
      sometimes: [
        { name: "two", seeds: 2 },
        { name: "three", seeds: 0 },
      ],
      handlers: 3,
      unreached: ["on.NEVER"],
      labels: ["count #"],
    });
  },
);

it.each(ways)("tells in %s the line of a property that throws, or that gives no answer", (_, ...seeds) => {
  expect(() => watch(counter("odd: ([a]) => a.state.count > 0 && a.x.y"), ...seeds)).toThrow(
    /^counter.js:9: Cannot read .* \(in sometimes.odd\)\.$/,
  );
  expect(() => watch(counter("odd: () => 1"), ...seeds)).toThrow("counter.js:9: A property must return true");
});

it("counts a combination once that both a storm and a search have reached", () => {
  expect(watch(counter(""), [1, 2, 3], [13])).toMatchObject({ exact: 9, estimate: 9 });
});

it("estimates the combinations of Paxos to a tenth", () => {
  const { exact, estimate } = watch(algorithmNamed("paxos"), [1, 2, 3, 4, 5], [13, 26, 39]);
  expect(exact).toBeGreaterThan(2_000);
  expect(Math.abs(estimate - exact)).toBeLessThan(exact / 10);
});
