/** What the interface promises to an algorithm's handlers. */
import { describe, expect, it } from "vitest";
import { algorithm } from "../../../../shared/kinds/algorithm/define.ts";
import type { AnyNode } from "../../../../shared/kinds/algorithm/types.ts";
import { act, play, steps } from "./play.ts";

const counter = algorithm<{ COUNT: { n: number } }>()({
  nodes: ["A", "B", "C"],
  state: () => ({ n: 0 }),
  disk: () => ({ n: 0 }),
  actions: {
    go: ({ state, disk, send, peers }) => send(peers, "COUNT", { n: ++state.n * 10 + ++disk.n }),
  },
  on: { COUNT: ({ output }, { n }) => output(n) },
  traitor: { on: { COUNT: ({ output }) => output("lie") } },
});
const ofB = ({ outputs }: { outputs: string[] }) => outputs.filter((output) => output.startsWith("B"));

describe("a crash", () => {
  const restarted = steps(act("A"), "restart: A", act("A"));

  it("resets the state, and keeps the disk", () => {
    expect(ofB(play(counter, restarted))).toEqual(["B 11", "B 12"]);
  });

  it("loses the disk too when that is taken away", () => {
    expect(ofB(play(counter, restarted, "{ disk: false }"))).toEqual(["B 11", "B 11"]);
  });

  it("between two sends comes after the disk is saved", () => {
    const run = play(counter, steps("crash: { node: A, sends: 1 }", act("A"), "restart: A", act("A")));
    expect(run.outputs.toSorted()).toEqual(["B 11", "B 12", "C 12"]);
    expect(run.named("crash")).toMatchObject([{ node: "A", detail: { unsent: ["C"] } }]);
    expect(run.verdict.verdict).toBe("holds");
  });

  it("does not make a traitor loyal", () => {
    expect(ofB(play(counter, steps(act("A"), "betray: B", "restart: B", act("A"))))).toEqual([
      "B 11",
      "B lie",
    ]);
  });
});

describe("links", () => {
  const cut = steps("isolate: B", act("A"), act("A"), "heal: cuts", act("A"));

  it("that are reliable hold messages during a cut, in their order", () => {
    expect(ofB(play(counter, cut))).toEqual(["B 11", "B 22", "B 33"]);
  });

  it("that are lossy lose them", () => {
    expect(ofB(play(counter, cut, "{ links: lossy }"))).toEqual(["B 33"]);
  });

  it("that are reliable wait for a node that is paused for long, and not for one that is down", () => {
    const paused = `${steps("pause: B", act("A"))}  - { after: 10s, do: { resume: B } }`;
    expect(ofB(play(counter, paused))).toEqual(["B 11"]);
    expect(ofB(play(counter, steps("kill: B", act("A"), "restart: B", act("A"))))).toEqual(["B 22"]);
  });

  it("that are reliable reach a node which restarted behind a cut", () => {
    const hidden = steps(act("A"), "isolate: B", "restart: B", "heal: cuts", act("A"));
    expect(ofB(play(counter, hidden))).toEqual(["B 11", "B 22"]);
  });

  it.each([1, 2, 3, 4, 5])("that are reliable wait for the first start of a node (seed %i)", (seed) => {
    const eager = { ...counter, start: ({ send, all }: AnyNode) => send(all, "COUNT", { n: 1 }) };
    expect(play(eager, "", "{}", seed).outputs).toHaveLength(9);
  });
});

/** An algorithm whose action "go" is this handler. */
const doing = (go: (node: AnyNode) => unknown, more: object = {}) => ({
  nodes: ["A", "B", "C", "D"],
  actions: { go },
  on: { PING: ({ output }: AnyNode, body: { list?: number[] }) => output(body.list?.push(9) ?? 0) },
  timers: { ring: ({ output, now }: AnyNode) => output(now()) },
  ...more,
});

const sendAndChange = ({ send }: AnyNode) => {
  const list = [1];
  send(["B", "C"], "PING", { list });
  list.push(2, 3);
};

it("each receiver gets its own copy of the body as it was sent", () => {
  const run = play(doing(sendAndChange), steps(act("A")));
  expect(run.outputs.toSorted()).toEqual(["B 2", "C 2"]);
  expect(run.named("PING").map(({ detail }) => detail)).toEqual(
    Array.from({ length: 4 }, () => ({ list: [1] })),
  );
});

const setTimer = ({ after, cancel, id }: AnyNode) => (after(150, "ring"), id === "B" && cancel("ring"));

it("a timer that is set again fires once, and one that is cancelled never", () => {
  const run = play(doing(setTimer), steps(act("A"), act("A"), act("B")));
  expect(
    run.named("timer").map(({ node, at }) => [node, Math.round(at - run.named("action")[1]!.at)]),
  ).toEqual([["A", 150]]);
});

it("now() follows the node's wall clock", () => {
  const run = play(
    doing(({ output, now }) => output(now())),
    steps("clock: { node: A, offset: -5s }", act("A")),
  );
  const [{ at, detail }] = run.named("output") as [(typeof run.events)[number]];
  expect(detail!["value"]).toBeCloseTo(at - 5_000);
});

const tellFacts = ({ output, neighbours, options }: AnyNode) => output([neighbours, options]);

it("a ring gives each node the next and the previous one, and options have defaults", () => {
  const ring = doing(tellFacts, { neighbours: "ring", options: { a: 1, b: 2 } });
  expect(play(ring, steps(act("D")), "{ options: { b: 3 } }").outputs).toEqual([
    'D [["A","C"],{"a":1,"b":3}]',
  ]);
});

const set = (value: unknown) => (node: AnyNode) => Object.assign(node.state, { x: [value] });
const cycle: unknown[] = [];
cycle.push(cycle);

it.each<[string, (node: AnyNode) => unknown, object?]>([
  [
    "boom",
    () =>
      JSON.parse("1", () => {
        throw new Error("boom");
      }),
  ],
  ["state.x[0] is a Set, which is not JSON: use an array", set(new Set())],
  ["state.x[0] is a Map, which is not JSON: use a plain object", set(new Map())],
  ["state.x[0] is NaN, which is not JSON: use a number or null", set(Number.NaN)],
  ["state.x[0] is a function, which is not JSON", set(() => 1)],
  ["state contains itself, so it is not JSON", set(cycle)],
  ["State and disk have more than 65536 characters: drop what is not needed", set("x".repeat(70_000))],
  [
    "A handler must not be async: it cannot wait, so use after() or a message",
    () => Promise.reject(new Error("late")),
  ],
  ['There is no node "E": the nodes are A, B, C and D', ({ send }) => send("E", "PING", {})],
  ["C is not a neighbour of A", ({ send }) => send("C", "PING", {}), { neighbours: "ring" }],
  ['The message "PINK" has no handler: did you mean "PING"?', ({ send }) => send("B", "PINK", {})],
  ['The timer "wake" has no handler: add one under "timers"', ({ after }) => after(1, "wake")],
  [
    "after() needs a delay of 0 or more milliseconds and then a timer's name, not -1",
    ({ after }) => after(-1, "ring"),
  ],
  [
    "the body of PING must be an object, such as {} or { value: 1 }",
    ({ send }) => send("B", "PING", 1 as never),
  ],
])("a mistake crashes its node, and nothing of its step leaves: %s", (sentence, mistake, more) => {
  const go = (node: AnyNode) => (node.send("B", "PING", {}), mistake(node));
  const run = play(doing(go, more), steps(act("A")));
  expect(run.verdict).toMatchObject({
    verdict: "violated",
    results: [{ words: "no handler fails", found: `mine.ts:7: ${sentence} (in actions.go at A).` }],
  });
  expect(run.verdict.results[0]!.mistake).toEqual({ line: 7, text: `${sentence} (in actions.go at A).` });
  expect(run.named("PING")).toEqual([]);
  expect(run.named("exited")).toMatchObject([{ detail: { node: "A", code: 1 } }]);
});

it("a mistake in label is not blamed on the handler before it", () => {
  const { results } = play(doing(tellFacts, { label: ({ all }: AnyNode) => all.length }), "").verdict;
  expect(results[0]!.found).toMatch(/ \(in label at [A-D]\)\.$/);
});

const kickOff = ({ send, after }: AnyNode) => (send("B", "PING", {}), after(0, "ring"));

it.each([
  ["messages that multiply", { on: { PING: ({ send, peers }: AnyNode) => send(peers, "PING", {}) } }],
  ["a timer that never lets time pass", { timers: { ring: ({ after }: AnyNode) => after(0, "ring") } }],
])("a flood is a mistake: %s", (_name, handlers) => {
  const { results } = play(doing(kickOff, handlers), steps(act("A"))).verdict;
  expect(results[0]!.found).toMatch(/^mine\.ts:7: The node floods the network/);
});

it("a constant in the state can be changed there, also when it has replaced an equal value", () => {
  const definition = algorithm()({
    nodes: ["A", "B"],
    state: () => ({ waiting: ["B"] }),
    actions: {
      ask: ({ state, peers }) => void (state.waiting = peers as string[]),
      hear: ({ state, output }) => output(state.waiting.pop()!),
    },
  });
  expect(play(definition, steps(act("A", "ask"), act("A", "hear"))).outputs).toEqual(["A B"]);
});
