/** The figure of a proof, for each kind of node. */
import { describe, expect, it } from "vitest";
import { proofFigure } from "../../../../shared/pictures/slides/proof-figure.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import type { ExpectationResult } from "../../../../shared/scenario/run.types.ts";
import { withJudged, withVerdicts } from "../../../../shared/scenario/verdict-events.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import type { RecordedEvent } from "../../../../shared/trace/event.ts";
import type { Proof } from "../../../../shared/trace/proof.ts";
import { textOf } from "../../../assets/scenarios.ts";
import { type Story, wrong } from "../../kinds/algorithm/story/wrong.ts";
import { twins } from "../../kinds/algorithm/twins.ts";
import { ProgramRun } from "../story/program-run.ts";
import { measure } from "./decks.ts";

function drawn(
  events: readonly RecordedEvent[],
  { proof, refuted }: Pick<ExpectationResult, "proof" | "refuted">,
) {
  const figure = proofFigure(events, proof, refuted?.counterExample)!;
  const { layers, missing, height, description } = figure.drawAcross({ width: 1024, measure });
  const shapes = layers.flat();
  const texts = shapes.filter((shape) => shape.kind === "text");
  expect(missing).toEqual([]);
  expect(
    texts.filter(({ at: [x, y], text, font }) => x < 0 || y > height || x + measure(text, font) > 1024),
  ).toEqual([]);
  return {
    shapes,
    description,
    words: texts.map(({ text }) => text.trim()),
    red: texts.flatMap(({ text, fill }) => (fill === "danger" ? text : [])),
  };
}

it("has the words of a program's proof, and only its lanes", () => {
  const run = new ProgramRun("broadcast", 3);
  run.partition(["n0", "n2"], ["n1"]);
  const request = run.request("n0", "c1", { type: "broadcast", message: 65 });
  const send = run.drop(run.send("n0", "n1", { type: "gossip", message: 65 }));
  const reply = run.reply(request, { type: "broadcast_ok" });
  const read = run.reply(run.request("n1", "c2", { type: "read" }), { type: "read_ok", messages: [] });
  const steps: Proof["steps"] = [
    { event: send.id, role: "dropped", label: "65 dropped, never sent again" },
    { event: reply.id, role: "write", label: "broadcast 65: ok" },
    { event: read.id, role: "wrong", label: "read: no 65" },
  ];
  run.lab("workload-failed", { headline: "Lost", value: "65", nodes: ["n1"], steps });
  const { words, red, description } = drawn(run.events, { proof: steps.map(({ event }) => event) });
  expect(words).toEqual(expect.arrayContaining(["broadcast 65: ok", "network cut"]));
  expect(words.join(", ")).toContain("65 for n1 dropped, never sent again");
  expect(red).toEqual(["read: no 65"]);
  expect(description).toMatch(/^A diagram with the lanes n0, n1\./);
});

function drawnStory({ eventLog, broken }: Story) {
  const name = /^"(.*)" is /.exec(broken.words)![1]!;
  return drawn(withJudged(eventLog.all, [{ ...broken, name, isBroken: true }]), broken);
}

describe("an algorithm", () => {
  it("has the messages that led to the failure, the crash and the broken property", () => {
    const chord = wrong("chord.js");
    const { words, red, description } = drawnStory(chord.told(32, chord.minimised(32))!);
    expect(words).toEqual(expect.arrayContaining(["join", "ASK", "to E"]));
    expect(red).toEqual(expect.arrayContaining(["crashed", "“each member has a live successor” is broken"]));
    expect(description).toMatch(/^A diagram with the lanes C, E, D\./);
    expect(words.join()).not.toContain("left out");
  });

  it.each(Object.keys(twins))("%s: a run that is not minimised fits, and ends with its property", (name) => {
    const { told } = wrong(name);
    let [story, seed] = [told(1), 1];
    while (story === null) story = told((seed += 1));
    const { words, red, shapes } = drawnStory(story);
    expect(red.join(" ")).toMatch(/“.+” is (broken|false at the end)/);
    // Each step of the checked story is either drawn or counted.
    const steps = story.lines.filter(({ node, step }) => node !== "" && step[0].type !== "lost");
    const marks = new Set(
      shapes.flatMap((shape) =>
        shape.kind === "circle" && shape.target?.kind === "event" && !shape.stroke ? shape.target.id : [],
      ),
    );
    const leftOut = Number(/(\d+) earlier steps? left out/.exec(words.join())?.[1] ?? 0);
    expect([...marks]).toEqual(steps.slice(leftOut).map(({ step }) => step[0].id));
  });
});

function failed(text: string, expectation?: object) {
  const parsed = parseScenario(text, "x.yaml");
  const scenario = {
    ...parsed,
    expect: expectation ? ([expectation] as typeof parsed.expect) : parsed.expect,
  };
  const { record, verdict } = simulate({ scenario, seed: 1, version: "", buggify: false, hasher: null });
  return [
    withVerdicts(record, verdict),
    verdict.results.find((each) => each.verdict === "violated")!,
  ] as const;
}

const stale = (between = "") => `
name: A read after a write
cluster: { nodes: [A, B, C], n: 3, r: 1, w: 1 }
steps:
  - do: { isolate: C }
${between}
  - after: 100ms
    do: { put: { node: A, key: order, value: paid } }
  - do: { get: { node: C, key: order } }
expect: [{ fresh-reads: true }]
`;

describe("the store", () => {
  it("has the write, the cut and the read, which is red only if the checker blames it", () => {
    const [events, result] = failed(stale());
    const { words, red } = drawn(events, result);
    expect(words).toEqual(expect.arrayContaining(["write paid: ok", "network cut", "to C: lost", "nothing"]));
    expect(red).toEqual(["read: nothing"]);
    expect(drawn(events, { proof: result.proof }).red).toEqual([]);
  });

  it("does not draw a value before the cut during which it was written", () => {
    const [events, result] = failed(
      stale("  - after: 100ms\n    do: { put: { node: C, key: order, value: open } }"),
    );
    const boxes = drawn(events, result).shapes.filter((shape) => shape.kind === "box");
    const cut = boxes.find(({ fill }) => fill === "cut-soft")!;
    const bands = boxes.filter(({ fill, stroke }) => /^value-\d/.test(fill ?? "") && stroke === undefined);
    expect(bands).toHaveLength(2);
    for (const { box } of bands) expect(box.left).toBeGreaterThan(cut.box.left);
  });

  it.each([
    ["06-last-write-wins-loses.yaml", ["write first: ok", "write later: ok", "later discarded"]],
    ["23-power-cut.yaml", ["write milk: ok", "killed", "restarted", "without milk"]],
  ])("shows what became of the lost write of %s", (file, wanted) => {
    const { words } = drawn(...failed(textOf(file), { "no-lost-writes": true }));
    expect(words).toEqual(expect.arrayContaining(wanted));
  });
});
