/** What the session model, the story and the explanations make of a kind of node that is not the store. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { nativeHasher } from "../../../../main/scenario/native-hasher.ts";
import { asKey } from "../../../../shared/ids.ts";
import { choose } from "../../../../shared/pictures/story/choose.ts";
import { crosses } from "../../../../shared/pictures/drawing/shapes.ts";
import { storyOf } from "../../../../shared/pictures/story/story.ts";
import { scenarioSchema } from "../../../../shared/scenario/schema.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { Inquiry } from "../../../../shared/explain/explanation.ts";
import { questionsAbout } from "../../../../shared/explain/causes/questions.ts";
import { clusterIn } from "../../../../shared/trace/cluster.ts";
import { carriesDataIn } from "../../../../shared/trace/order/data-messages.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { copiesAt } from "../../../../shared/trace/keys/copies.ts";
import { Keyframes } from "../../../../shared/trace/state/keyframes.ts";
import { modelAt } from "../../../../shared/trace/state/model.ts";
import { sentenceOf } from "../../../../shared/trace/words/sentences.ts";
import { versionOrder } from "../../../../shared/trace/keys/versions.ts";
import { drawn, measure, textsIn, storyOfKeys } from "../../pictures/story/draw-story.ts";
import { recorded, TraceBuilder } from "../events.ts";

function played(change: (source: string) => string = (source) => source) {
  const source = readFileSync(new URL("stale-register.yaml", import.meta.url), "utf8");
  const scenario = scenarioSchema.parse(parse(change(source)));
  const { record } = simulate({ scenario, seed: 1, version: "test", buggify: false, hasher: nativeHasher() });
  const { eventLog, causality } = recorded(record.events);
  const replies = eventLog.all.filter(({ name }) => name === "reply");
  return {
    eventLog,
    questions: replies.map((each) => questionsAbout(new Inquiry(eventLog, causality), each)),
  };
}

const x = asKey("x");

describe("a session of the register", () => {
  const { eventLog, questions } = played();

  it("has its kind and features, and nothing of the store", () => {
    const model = modelAt(eventLog, null);
    expect(model.cluster).toMatchObject({ kind: "register", features: ["keys", "storage"] });
    expect(model.replication).toBeNull();
    expect(model.operations).toMatchObject({ put: { ok: 1, failed: 1 }, get: { ok: 2, failed: 0 } });
  });

  it("is the same for a reader that begins at a keyframe", () => {
    const keyframes = new Keyframes({ delayMs: 10 });
    keyframes.take(eventLog.all);
    const { start, events } = JSON.parse(JSON.stringify(keyframes.newest())) as ReturnType<
      Keyframes["newest"]
    >;
    const late = new EventLog(start.opening);
    late.append(events, start.keyframe);
    expect(late.size).toBeLessThan(eventLog.size / 2);
    expect(clusterIn(late)).toEqual(clusterIn(eventLog));
    expect(modelAt(late, null)).toEqual(modelAt(eventLog, null));
  });

  it("says which version each node has, and which nodes are behind", () => {
    const { copies, writes } = copiesAt(eventLog, x, null);
    expect(
      copies.map(({ node, versions, missing }) => [node, writes.get(versions[0]!.dot)!.value, missing]),
    ).toEqual([
      ["A", "new", []],
      ["B", "old", ["2:A"]],
      ["C", "old", ["2:A"]],
    ]);
  });

  it("is a story with values on lanes, requests as bars, and messages by their names", () => {
    const { bands, bars, arrows, stubs } = storyOf(eventLog, choose(eventLog, { keys: [x] }));
    expect(bands.map(({ node, values }) => `${node} ${values[0]!.text}`)).toEqual([
      "A old",
      "A new",
      "B old",
      "C old",
    ]);
    expect(bars.map(({ text }) => text)).toEqual([
      "write old: ok",
      "write new: timed out",
      "read: new",
      "read: old",
    ]);
    expect(new Set(arrows.map(({ label }) => label))).toEqual(
      new Set(["READ", "READ_REPLY", "READ_REPLY old", "WRITE old", "WRITE_ACK"]),
    );
    expect(stubs.map(({ label, fate }) => `${label} ${fate}`)).toEqual(["WRITE lost", "READ cut"]);
  });

  it("has sentences that name the versions", () => {
    const sentences = eventLog.all.map((event) => sentenceOf(event, eventLog));
    expect(sentences).toContain("A stored “new” (version 2:A) for x.");
    expect(sentences).toContain("A sent WRITE for key x to B. It carries “old” (version 1:A).");
  });

  it("explains the write that failed and the read that is stale", () => {
    const kinds = questions.map((each) => each.map(({ kind }) => kind));
    expect(kinds).toEqual([[], ["failed request"], ["origin"], ["stale read", "origin"]]);
    expect(JSON.stringify(questions[1]![0]!.explain().sentences)).toContain("a message rule dropped it");
    expect(questions[3]![0]!.explain().answer).toMatch(/^A had given a client “new” before this read began/);
  });

  it("calls no read stale that returns the newest value", () => {
    const { questions: fresh } = played((source) => source.replace("message: WRITE,", "message: WRITE_ACK,"));
    expect(fresh.flat().map(({ kind }) => kind)).toEqual(["origin", "origin"]);
  });
});

const withSteps = (...steps: string[]) =>
  played((source) =>
    source
      .replace("writeBack: false, ", "")
      .replace(
        /steps:.*/s,
        `steps:\n${steps.map((step) => `  - { after: 50ms, do: { ${step} } }\n`).join("")}end: 1s`,
      ),
  ).eventLog;
const put = (value: string, key = "x") => `put: { node: A, key: ${key}, value: ${value} }`;

describe("the picture of a write and a read in a partition", () => {
  const cut = "partition: { groups: [[A, B], [C]] }";
  const story = storyOfKeys(withSteps(put("bread"), cut, put("milk"), "get: { node: B, key: x }"), ["x"]);
  const { shapes } = drawn(story, { request: story.bars.at(-1)!.request });

  it("has each name close to one arrow, and clear of all others", () => {
    const names = textsIn(shapes).filter(({ text }) => /^(READ|WRITE)\S*( \w+)?$/.test(text));
    const arrows = shapes.flatMap((shape) =>
      shape.kind === "path" && shape.points.length === 2 && shape.dash === undefined ? [shape.points] : [],
    );
    expect(names.length).toBeGreaterThan(1);
    for (const { at, text, font } of names) {
      const [left, right] = [at[0] - 9, at[0] + measure(text, font) + 9];
      const near = { left, right, top: at[1] - 16, bottom: at[1] + 16 };
      const slanted = arrows.filter(([from, to]) => from![1] !== to![1] && crosses([from!, to!], near));
      expect(slanted, text).toHaveLength(1);
    }
  });

  it("has no name on a lane, also where arrows cross one", () => {
    const whole = storyOfKeys(withSteps(put("bread")), ["x"]);
    const picture = drawn(whole, { request: whole.bars[0]!.request });
    const names = textsIn(picture.shapes).filter(({ text }) => /^(READ|WRITE)/.test(text));
    expect(names.length).toBeGreaterThan(1);
    expect(names.filter(({ at }) => picture.rows.some(({ y }) => Math.abs(y - at[1]) < 16))).toEqual([]);
  });

  it("has the old value of a lane before the write that replaces it", () => {
    const { id } = story.bars[1]!.asked.lead;
    const mark = shapes
      .filter((shape) => shape.kind === "circle")
      .find(({ target }) => target?.kind === "event" && target.id === id)!;
    const at = mark.centre;
    const lane = textsIn(shapes).filter((each) => each.text === "bread" && Math.abs(each.at[1] - at[1]) < 40);
    expect(lane).not.toEqual([]);
    expect(lane.filter((each) => each.at[0] > at[0] + 40)).toEqual([]);
  });

  it("says once what the cut stops", () => {
    const losses = textsIn(shapes).filter(({ text }) => text.endsWith("lost"));
    expect(losses.map(({ text }) => text)).toEqual(["WRITE to C: lost"]);
  });
});

it("writes the outcome of a short failed bar that has a neighbour on each side", () => {
  const alone = ["kill: B", "kill: C"];
  const story = storyOfKeys(withSteps(...alone, ...["a", "b", "c", "d"].map((value) => put(value))), ["x"]);
  const bars = story.bars
    .map((bar, index) => ({ ...bar, from: 8 + index * 2, to: 9 + index * 2 }))
    .slice(0, 3);
  const texts = textsIn(drawn({ ...story, bars }).shapes).map(({ text }) => text);
  expect(texts).toEqual(expect.arrayContaining(bars.map(({ text }) => text)));
});

it.each([
  ["an old disk", "old-disk: { node: B, of: before }", ["old"]],
  ["a wipe", "wipe: B", []],
])("shows only what a node has after %s", (_, fault, values) => {
  const eventLog = withSteps(put("old"), "snapshot: before", put("new"), "kill: B", fault, "restart: B");
  const { copies, writes } = copiesAt(eventLog, x, null);
  const versions = copies.find(({ node }) => node === "B")?.versions ?? [];
  expect(versions.map(({ dot }) => writes.get(dot)!.value)).toEqual(values);
  const { bands, faults } = storyOfKeys(eventLog, ["x"]);
  const { from } = faults.find(({ kind }) => kind === "down")!;
  const later = bands.filter((band) => band.node === "B" && band.from >= from);
  expect(later.map((band) => band.values[0]!.text)).toEqual(values);
});

it("orders versions by their counters, and then as the register breaks ties", () => {
  expect(["10:A", "2:node-9", "2:node-10"].toSorted(versionOrder)).toEqual(["2:node-10", "2:node-9", "10:A"]);
});

it.each([
  [{}, false],
  [{ kind: "ring-election", features: ["unknown"] }, true],
])("in the cluster %j, a message of no request counts as data and is drawn: %s", (detail, isData) => {
  const trace = new TraceBuilder();
  trace.lab("cluster", { nodes: ["A", "B"], ...detail });
  const send = trace.send("A", "B", "m", { op: "internal", name: "TOPOLOGY" });
  trace.receive("B", "m");
  const { eventLog } = recorded(trace.events);
  expect(carriesDataIn(eventLog)(send)).toBe(isData);
  expect(storyOf(eventLog, choose(eventLog, { keys: [] })).arrows).toHaveLength(Number(isData));
  expect(clusterIn(eventLog).features.length > 0).toBe(!isData);
});
