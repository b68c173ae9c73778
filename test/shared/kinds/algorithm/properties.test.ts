/** The judges of `always` and `atEnd`. */
import { expect, it } from "vitest";
import { algorithm } from "../../../../shared/kinds/algorithm/define.ts";
import { act, play, steps } from "./play.ts";

const lamps = algorithm()({
  nodes: ["A", "B", "C"],
  state: () => ({ on: false, noise: 0 }),
  label: ({ state }) => (state.on ? "on" : "off"),
  actions: {
    flip: ({ state }) => void (state.on = !state.on),
    noise: ({ state }) => void state.noise++,
    say: ({ output, id }) => output(id),
  },
  always: {
    one: (all) => all.filter(({ state }) => state.on).length < 2,
    "one voice": (all) => all.flatMap(({ outputs }) => outputs).length < 2,
  },
  atEnd: { dark: (all) => all.every(({ state }) => !state.on), up: (all) => all.every(({ up }) => up) },
});
const [flipA, flipB] = [act("A", "flip"), act("B", "flip")];

function judged(expectation: string, ...actions: string[]) {
  const { verdict, events } = play(lamps, `${steps(...actions)}expect: [{ ${expectation} }]`);
  const [{ found, proof }] = verdict.results as [(typeof verdict.results)[number]];
  const cited = proof.map((id) => events.find((event) => event.id === id)!);
  return { verdict: verdict.verdict, found, proof: cited.map(({ node, name }) => `${node} ${name}`) };
}

it("always finds a state that has passed, and cites only the steps that matter", () => {
  expect(judged("always: one", flipA, act("A", "noise"), act("C", "noise"), flipB, flipA)).toEqual({
    verdict: "violated",
    found: '"one" is false. A: on; B: on; C: off (on false).',
    proof: ["B label", "A label"],
  });
  expect(judged("always: one", flipA, flipA, flipB).verdict).toBe("holds");
});

it("cites the first of several nodes that could stand in for each other", () => {
  const mixed = {
    ...lamps,
    always: { alike: (all) => !all[2]!.state.on || all.slice(0, 2).every(({ state }) => !state.on) },
  } satisfies typeof lamps;
  const { verdict, events } = play(
    mixed,
    `${steps(flipB, flipA, act("C", "flip"))}expect: [{ always: alike }]`,
  );
  expect(verdict.results[0]!.proof.map((id) => events.find((event) => event.id === id)!.node)).toEqual([
    "C",
    "B",
  ]);
});

it("a crash resets the state, and takes no output back", () => {
  expect(judged("always: one", flipA, "kill: A", flipB).verdict).toBe("holds");
  expect(judged("always: one voice", act("A", "say"), "kill: A", act("B", "say"))).toMatchObject({
    verdict: "violated",
    found: '"one voice" is false. A output A; then B output B.',
  });
});

it("says when a property holds only because nothing has changed", () => {
  expect(judged("always: one", "restart: A").found).toBe(
    '"one" was true, but no step changed a state or gave an output.',
  );
  expect(judged("always: one", flipA, flipA).found).toBe('"one" was true after every step.');
  expect(judged("at-end: dark", act("A", "say")).found).toBe('"dark" was true at the end.');
});

it("at-end sees only the last state", () => {
  expect(judged("at-end: dark", flipA, flipA).verdict).toBe("holds");
  expect(judged("at-end: dark", flipA)).toMatchObject({ verdict: "violated", proof: ["A label"] });
  expect(judged("at-end: up", "kill: A", "restart: A").verdict).toBe("holds");
  expect(judged("at-end: up", "kill: A")).toMatchObject({ verdict: "violated", proof: ["lab exited"] });
});

it("a lesson can expect a property to break, but a mistake in the property does not count as that", () => {
  expect(judged("always: { name: one, is: false }", flipA, flipB).verdict).toBe("holds");
  expect(judged("always: { name: one, is: false }", flipA).verdict).toBe("violated");
  const throwing = { ...lamps, always: { wrong: () => 1 } };
  const { verdict } = play(throwing, "expect: [{ always: { name: wrong, is: false } }]");
  expect(verdict.results).toMatchObject([
    {
      verdict: "violated",
      found: "mine.ts:7: A property must return true or false, not 1 (in always.wrong).",
      mistake: { line: 7, text: "A property must return true or false, not 1 (in always.wrong)." },
    },
  ]);
});

it.each([
  [steps(act("A", "flop")), 'x.yaml:5: mine has no action "flop": did you mean "flip"?'],
  ["expect: [{ always: dark }]", 'mine has no property under always named "dark": it has one and one voice.'],
  [steps("betray: A"), 'mine has no handlers for a traitor: add them under "traitor".'],
  ["load: { for: 1s }", 'because the kind "mine.ts" has no keys.'],
  ["load: { for: 1s, actions: { flip: { nodes: [Z] } } }", "there is no such node"],
  [steps("call: { node: A, request: { kind: betray } }"), '"call" is not for algorithms: use "act".'],
])("a scenario that does not fit the algorithm is refused: %s", (rest, sentence) => {
  expect(() => play(lamps, rest)).toThrow(sentence);
});
