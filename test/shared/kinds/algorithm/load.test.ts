/** A user's file becomes an algorithm, or one sentence with its line. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { parse } from "yaml";
import { infoOf } from "../../../../shared/kinds/algorithm/info.ts";
import { loadAlgorithm } from "../../../../shared/kinds/algorithm/load.ts";
import { shippedAlgorithms } from "../../../../shared/kinds/algorithm/shipped.ts";
import type { LoadedAlgorithm } from "../../../../shared/kinds/algorithm/types.ts";
import { defaultScenario } from "../../../../shared/kinds/algorithm/scenario/default.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { assertSameRun } from "../../../../shared/kinds/algorithm/simulation/repeatable.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";

/** The first field is on line 4. */
const load = (...fields: string[]) =>
  loadAlgorithm({
    file: "a.ts",
    text: `import { algorithm } from "lightcone";\nconst once = (() => { const seen = []; return () => seen.push(1) === 1 })();\nexport default algorithm()({ nodes: ["A", "B"],\n${fields.join(",\n")} })`,
  });

function run(algorithm: LoadedAlgorithm) {
  const scenario = parseScenario(defaultScenario("./a.ts", infoOf(algorithm)), "a.yaml");
  return simulate({ scenario, algorithm, seed: 1, version: "test", buggify: true, hasher: null });
}

it.each(shippedAlgorithms)("$kind runs as a user's file just as it does compiled in", (shipped) => {
  const text = readFileSync(
    new URL(`../../../../assets/algorithms/${shipped.kind}.ts`, import.meta.url),
    "utf8",
  );
  const own = { ...loadAlgorithm({ file: "a.ts", text }), kind: shipped.kind };
  expect(run(own).record.events).toEqual(run(shipped).record.events);
});

it.each([
  ["const a = 1", "a.ts: The file has no default export: write export default algorithm()"],
  ["\nexport default [1]", "a.ts:2: The default export is not an algorithm"],
  ["export default {}", 'a.ts:1: "nodes" must be a list of 1 to 1,000 names'],
  [
    'import { algorithm } from "lightcone"\nexport default algorithm({\nnodes: ["A"] })',
    "a.ts:2: An empty call is missing",
  ],
  [
    'const nodes = [\n"A",\n"a"]\nexport default { nodes }',
    'a.ts:3: A node cannot be named "a": another node has this name.',
  ],
])("refuses the export of %j", (text, sentence) => {
  expect(() => loadAlgorithm({ file: "a.ts", text })).toThrow(sentence);
});

it.each([
  ["timer: {}", 'a.ts:4: There is no field "timer": did you mean "timers"?'],
  ['nodes: ["A B"]', 'a.ts:4: A node cannot be named "A B"'],
  ['nodes: ["lab"]', "the lab's own lane"],
  ["nodes: [1]", "write a string"],
  ["on: {\nask() {} }", 'a.ts:5: The message type "ask" must be written in capitals, such as ASK.'],
  ["on: { ASK: 1 }", '"on.ASK" must be a function'],
  ['links: "FIFO"', '"links" must be "fifo", "unordered" or "lossy"'],
  [
    "actions: { want() {} }, inputs: {\nwnat: {} }",
    'a.ts:5: There is no action "wnat" for "inputs": did you mean "want"?',
  ],
  [
    'actions: { go() {} }, inputs: { go: { nodes: ["C"] } }',
    'There is no node "C" for "inputs.go.nodes": the choices are A and B.',
  ],
  ['neighbours: { A: ["B"],\nB: ["C"] }', 'a.ts:5: There is no node "C"'],
  ["neighbors: {}", 'did you mean "neighbours"?'],
  ["traitor: { on: { X() {} } }", 'There is no message type "X"'],
  ["traitors: 1", "needs handlers for a traitor"],
  ["state: { n: 0 }", '"state" must be a function'],
  ["state: () => { n: 0 }", "a.ts:4: state returns nothing: put parentheses around its object"],
  ["disk: () => ({ seen: new Set() })", "a.ts:4: disk.seen is a Set, which is not JSON"],
  ["on: { X() {} }", 'a.ts:4: No handler under "on" would ever run: add "start" or an action'],
  ["options: { f: NaN }", "options.f is NaN"],
])("refuses %j", (field, sentence) => {
  expect(() => load(field)).toThrow(sentence);
});

it.each([
  ["start() {\nwhile (true); }", /^a.ts:5: The loop has not ended .* \(in start at [AB]\)/],
  ["label() {\nfor (;;); }", /^a.ts:5: The loop/],
  ["always: { p() {\nfor (;;); } }", /^a.ts:5: The loop .* \(in always.p\)/],
  [
    "state: () => ({ l: [] }), always: { p: (all) =>\nall[0].state.l.push(1) > 0 }",
    /^a.ts:5: This value is read-only/,
  ],
  ["start({ peers }) {\npeers.pop() }", /^a.ts:5: This value is read-only: change a copy/],
  [
    "start({ disk }) { disk.n = 1 }",
    /^a.ts:4: The disk has changed, but the algorithm declares no disk: add disk/,
  ],
  ['timers: { t() {} }, start({ after }) {\nafter(1, "t", 2) }', /^a.ts:5: A timer carries no value/],
  ['start({ send }) {\n\nsend("C", "X", {}) }, on: { X() {} }', /^a.ts:6: There is no node "C"/],
  [
    "start({ state: s }) { for (let i = 0; i < 50; i++) s.x = [s.x ?? 0, s.x ?? 0] }",
    /^a.ts:4: A value has more/,
  ],
  ["\nstart({ state }) {\nstate.m = new Map() }", /^a.ts:5: state.m is a Map/],
])("a run of %j is violated, with the line", (field, sentence) => {
  const { results } = run(load(field)).verdict;
  expect(results.find(({ verdict }) => verdict === "violated")?.found).toMatch(sentence);
});

it.each([
  "actions: { go(node) { this.other(node) }, other() {} }",
  "start({ state, peers }) { state.a = { missing: peers } }, actions: { go: ({ state }) => state.a.missing.pop() }",
])("runs %j without a mistake", (field) => {
  expect(run(load(field)).verdict.results).toEqual([]);
});

it("records what a handler prints, up to a limit, and not what a property prints", () => {
  const algorithm = load(
    "start({ id }) { for (let i = 0; i < 99; i++) console.log(id, i) }",
    'always: { p: () => !console.log("p") }',
  );
  run(algorithm);
  const printed = run(algorithm).record.events.filter(({ node, name }) => node === "A" && name === "print");
  expect(printed).toHaveLength(21);
  expect(printed[0]!.detail).toEqual({ line: 4, text: "A 0" });
});

it("finds state in a closure by running a seed twice", () => {
  const algorithm = load("actions: {\ngo({ output }) { output(once()) } }");
  expect(() => assertSameRun(algorithm, run(algorithm), run(algorithm))).toThrow(
    /^a.ts:5: The same seed gave two different runs, first in actions.go/,
  );
  expect(() => assertSameRun(algorithm, run(algorithm), run(algorithm))).not.toThrow();
});

it("allows changes in a lesson of a file, but none that names another file", () => {
  const lesson = readFileSync(
    new URL("../../../../assets/scenarios/35-two-phase-commit.yaml", import.meta.url),
    "utf8",
  );
  const own = lesson.replace(/kind: [\w-]+/, "kind: ./a.ts");
  const { changes, ...rest } = parse(own) as { changes: object[] };
  const other = { ...rest, changes: [{ ...changes[0], set: { "cluster.kind": "./b.ts" } }] };
  expect(parseScenario(own, "a.yaml").changes).toHaveLength(changes.length);
  expect(() => parseScenario(JSON.stringify(other), "a.yaml")).toThrow(
    /^a.yaml:\d+: "changes" cannot switch/,
  );
});
