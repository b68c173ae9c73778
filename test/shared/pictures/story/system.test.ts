import { describe, expect, it } from "vitest";
import { drawLegend } from "../../../../shared/pictures/handouts/diagram/legend.ts";
import { relationOf } from "../../../../shared/pictures/story/order.ts";
import { proofPictureOf, proofStoriesOf } from "../../../../shared/pictures/story/proof.ts";
import type { Story } from "../../../../shared/pictures/story/types.ts";
import { Causality } from "../../../../shared/trace/causality.ts";
import type { Proof } from "../../../../shared/trace/proof.ts";
import { drawn, measure, storyOfKeys, textsIn } from "./draw-story.ts";
import { lostWrites, proofOf, staleRead, SystemRun } from "./system-run.ts";

const storyOf = (run: SystemRun) => storyOfKeys(run.eventLog, ["k"], { thinsRepeats: true });
const rolesOf = ({ bands }: Story, node: string) =>
  bands.filter((band) => band.node === node).map(({ values }) => values[0]!.text);

describe("the story of real servers", () => {
  it("has only roles for an idle cluster, also without a decoder", () => {
    const run = new SystemRun();
    for (let second = 0; second < 10; second++) {
      run.idle(1_000);
      run.send("A", "B", "DATA");
    }
    run.local("A", "log", { process: "server", text: "compacted" });
    const story = storyOf(run);
    expect([story.arrows, story.stubs]).toEqual([[], []]);
    const words = textsIn(drawn(story).shapes).map(({ text }) => text);
    expect(new Set(words)).toEqual(new Set(["A", "B", "C", "leader", "follower"]));
  });

  it("has the colour of the leader's band in the legend on paper", () => {
    const story = storyOf(new SystemRun());
    const { tone } = story.bands.find(({ node }) => node === "A")!.values[0]!;
    expect(drawLegend([story], 1_000, measure).shapes.slice(-2)).toMatchObject([
      { fill: `${tone}-soft`, stroke: tone },
      { text: "the role that the node reports" },
    ]);
  });

  it("names a message by its size without a decoder, and shows notes and warnings", () => {
    const run = new SystemRun();
    run.send("A", "B", "DATA");
    run.idle(4_000);
    run.send("A", "B", "DATA");
    run.local("B", "log", { process: "server", text: "12:00 elected", note: "elected" });
    run.local("C", "misbehaved", { kind: "bypass", text: "C dials A directly." });
    const story = storyOf(run);
    expect(story.arrows.map(({ label }) => label)).toEqual(["50 B"]);
    expect(story.marks.flatMap(({ label }) => label ?? [])).toEqual(["log: elected", "talks past the lab"]);
    expect(story.hasUnseenBytes).toBe(true);
  });

  it("marks a node that still leads after another has begun to, but not a clean change", () => {
    expect(rolesOf(storyOf(staleRead().run), "A")).toEqual(["leader", "still leader"]);
    const run = new SystemRun();
    run.role("B", "leader");
    run.idle(100);
    run.role("A", "follower");
    run.idle(1_000);
    expect(rolesOf(storyOf(run), "A")).toEqual(["leader", "follower"]);
  });

  it("marks a second leader at once when a cut lies between them", () => {
    const run = new SystemRun();
    run.isolate("A");
    run.role("B", "leader");
    expect(rolesOf(storyOf(run), "A")).toEqual(["leader", "still leader"]);
  });

  it("leaves a gap where a node does not answer", () => {
    const run = new SystemRun();
    for (const role of [null, "leader"]) run.role("A", role);
    const [before, after] = storyOf(run).bands.filter(({ node }) => node === "A");
    expect(before!.to).toBeLessThan(after!.from);
  });

  it("draws one of the messages that a cut has held, and counts them all", () => {
    const story = storyOf(lostWrites(20).run);
    expect(story.arrows.filter(({ wasHeld }) => wasHeld)).toHaveLength(1);
    expect(story.faults.map(({ text }) => text)).toEqual(["network cut: A is alone, held 8.0 kB"]);
    expect(story.bars.at(-1)!.text).toBe("read: 0 (via C)");
  });

  it("calls held bytes lost once their connection has ended", () => {
    const run = new SystemRun();
    run.isolate("A");
    run.call("A", "put", "x");
    expect(storyOf(run).stubs.map(({ fate }) => fate)).toEqual(["held"]);
    run.breakConnections();
    expect(storyOf(run).stubs.map(({ fate }) => fate)).toEqual(["lost"]);
  });

  it("does not count for a slow link what a blocked one has held", () => {
    const run = new SystemRun();
    run.block("A", "B");
    run.lab("link", { from: "B", to: "C", settings: { latency: { kind: "constant", ms: 50 } } });
    run.call("A", "put", "new");
    const texts = storyOf(run).faults.map(({ text }) => text);
    expect(texts).toEqual([expect.stringMatching(/holds 50 B/u), expect.stringMatching(/slow$/u)]);
  });

  it("orders its marks by all bytes, also by the heartbeats that it folds", () => {
    const { run } = lostWrites(3);
    const [story, truth] = [storyOf(run), new Causality(run.eventLog)];
    const pairs = story.marks.flatMap((a) => story.marks.map((b) => [a, b] as const));
    const locals = pairs.filter((pair) => pair.every(({ lead }) => lead.type === "local"));
    expect(locals.map(([a, b]) => relationOf(a, b))).toEqual(
      locals.map(([a, b]) => truth.relation(a.lead.id, b.lead.id)),
    );
    const selected = [story.marks[0]!, story.marks.at(-1)!];
    expect(drawn(story, { selected, hasCones: true }).missing).not.toContain("concurrent");
  });
});

function wordsOf({ run, proof }: { run: SystemRun; proof: Proof }): string[] {
  const canvas = { width: 1024, height: 600, measure };
  const { picture } = proofPictureOf(proofStoriesOf(run.eventLog, proof), canvas, null);
  expect(picture.missing).toEqual([]);
  const words = textsIn(picture.layers.flat()).map(({ text }) => text);
  return words.filter((word) => !/^([ABC]$|client at)/.test(word));
}

const insert = (key: string) => `insert into payments values ('${key}')`;

describe("the picture of a proof", () => {
  it("has the write, the cut, both leaders and the stale read", () => {
    const words = wordsOf(staleRead());
    expect(words).toEqual(
      expect.arrayContaining([
        "put k = new: ok",
        "network cut: A is alone",
        "leader",
        "thinks it is still leader",
        "get k: old",
      ]),
    );
    expect(words.join(" ")).toContain("A answers alone: it cannot know of the write");
    expect(words.length).toBeLessThanOrEqual(12);
  });

  it("has the statements about a write's key and their lost answer, but not those of other requests", () => {
    const run = new SystemRun();
    const write = run.serve("A", "pay", "i-1", () => {
      for (const key of ["i-1", "i-10"]) run.send("A", "C", "BIND", insert(key));
      for (const key of ["i-10", "i-1"]) run.loseAnswer("C", "A", `INSERT 0 1 for ${insert(key)}`);
      run.send("A", "C", "BIND", insert("i-1"));
      run.send("C", "A", "COMPLETE", `INSERT 0 1 for ${insert("i-1")}`);
    });
    const proof = proofOf([write], run.call("B", "get", 2));
    const words = wordsOf({ run, proof }).filter((word) => /INSERT|row/.test(word));
    expect(words.sort()).toEqual(["1 row", "INSERT", "INSERT again", "answer lost: INSERT"]);
    expect(proofStoriesOf(run.eventLog, proof)[0]!.story.order).toEqual(["A", "C", "B"]);
  });

  it("has no more words for a thousand lost writes than for two", () => {
    const words = wordsOf(lostWrites(1_000));
    expect(words.join(" ")).toContain("becomes leader without the writes");
    expect(words).toEqual(
      expect.arrayContaining([
        "add 1: ok",
        "add 1000: ok",
        "acknowledged, but no other node has it",
        "read: 0 (via C)",
      ]),
    );
    expect(words.length).toBeLessThanOrEqual(16);
  });

  it("does not say what a node could not have known when nodes talk past the lab", () => {
    const stale = staleRead();
    stale.run.local("A", "misbehaved", { kind: "bypass", text: "A dials B directly." });
    expect(wordsOf(stale).join(" ")).not.toContain("know");
  });

  it("says that a write was acknowledged before the reader had it, also if its bytes came in time", () => {
    const run = new SystemRun();
    run.block("A", "B");
    const write = run.call("A", "put", "new");
    run.heal();
    const proof = proofOf([write], run.call("B", "get", "old"));
    expect(wordsOf({ run, proof })).toEqual(
      expect.arrayContaining(["acknowledged before B has it", "B answers alone"]),
    );
  });

  it.each([
    ["put", { ok: false, error: "timeout" }],
    ["cas", { value: false }],
  ])("does not call a %s with the reply %j acknowledged", (f, reply) => {
    const run = new SystemRun();
    run.isolate("A");
    const write = run.call("A", f, "new", reply);
    run.heal();
    const proof = proofOf([write], run.call("B", "get", "old"));
    expect(wordsOf({ run, proof }).join(" ")).not.toContain("acknowledged");
  });

  it("has one mark for each operation, on the lane of the node that answered it", () => {
    const { run, proof } = lostWrites(2);
    const { story } = proofStoriesOf(run.eventLog, proof)[0]!;
    expect(story.marks.flatMap(({ request, node }) => (request === null ? [] : node))).toEqual([
      "A",
      "A",
      "C",
    ]);
  });
});
