import { describe, expect, it } from "vitest";
import { drawLegend } from "../../../../shared/pictures/handouts/diagram/legend.ts";
import { relationOf } from "../../../../shared/pictures/story/order.ts";
import type { Story } from "../../../../shared/pictures/story/types.ts";
import { Causality } from "../../../../shared/trace/order/causality.ts";
import { drawn, measure, storyOfKeys, textsIn } from "./draw-story.ts";
import { lostWrites, staleRead, SystemRun } from "./system-run.ts";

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
      { text: "on a lane: the role that the node reports" },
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
    expect(story.faults.map(({ text }) => text)).toEqual(["partition: A is isolated, held 8.0 kB"]);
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
    expect(locals.map(([a, b]) => relationOf(story, a, b))).toEqual(
      locals.map(([a, b]) => truth.relation(a.lead.id, b.lead.id)),
    );
    const selected = [story.marks[0]!, story.marks.at(-1)!];
    expect(drawn(story, { selected, hasCones: true }).missing).not.toContain("concurrent");
  });
});
