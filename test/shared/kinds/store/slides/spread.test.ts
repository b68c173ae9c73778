import { describe, expect, it } from "vitest";
import { textOf } from "../../../../assets/scenarios.ts";
import { lessonOf } from "../../../pictures/slides/decks.ts";
import { circlesOf, figureOn, idOf, layoutFaults, shapesOf, textsOf } from "./pictures.ts";

const { deck, eventLog, verdict } = lessonOf(textOf("20-gossip-spreads.yaml"));
const answer = figureOn(deck, "answer");

describe("the figure of a rumour", () => {
  it("has no axis before the news begins, because its length would give the answer away", () => {
    expect(textsOf(figureOn(deck, "scene"))).toEqual(["24 nodes"]);
  });

  it("shows only those who have heard by then", () => {
    expect(circlesOf(figureOn(deck, "step"), "node-1")).toHaveLength(3);
    expect(textsOf(figureOn(deck, "step"))).toContain("3 of 24 nodes know");
  });

  it("has one loud dot for each node, at the event in which it heard", () => {
    const heard = circlesOf(answer, "node-1").map((dot) => eventLog.event(idOf(dot))!);
    expect(new Set(heard.map(({ node }) => node)).size).toBe(24);
    expect(heard.map(({ name, detail }) => [name, detail!["about"]])).toEqual(
      heard.map(() => ["member", "newcomer"]),
    );
  });

  it("counts the rounds as the expectation does", () => {
    const times = (verdict.results[0]!.detail as { rounds: number[] }).rounds.slice(1);
    const last = Math.round(times.at(-1)!);
    for (let round = 1; round <= last; round++)
      expect(answer.description).toContain(
        `After round ${round}, ${times.filter((time) => time < round + 0.5).length} know.`,
      );
    expect(textsOf(answer)).toContain(`all 24 know after ${last} rounds`);
  });

  it("begins each line at the node whose message brought the news", () => {
    const shapes = shapesOf(answer);
    const eventAt = (point: readonly number[]) =>
      eventLog.event(
        idOf(shapes.find((shape) => shape.kind === "circle" && shape.centre.join() === point.join())!),
      )!;
    const lines = shapes.flatMap((shape) => (shape.kind === "path" ? [shape.points.map(eventAt)] : []));
    expect(lines).toHaveLength(24);
    for (const [from, to] of lines) {
      const received = eventLog
        .lane(to!.node)
        .findLast(({ type, seq }) => type === "receive" && seq < to!.seq);
      expect(received!.peer).toBe(from!.node);
    }
  });

  it("gives the number of a round's messages only where it is two for each node that knew", () => {
    expect(figureOn(deck, "step", 2).description).toContain("After round 2, 9 know.");
    expect(figureOn(deck, "step", 2).description).toContain("In round 3, 12 of 18 messages are old news.");
    expect(figureOn(deck, "why", 1).description).toContain("In round 6, all messages but 1 are old news.");
  });

  it("tells of lost messages only where there are some", () => {
    const [plain, lossy] = [0, 1].map((panel) => figureOn(deck, "change", 0, panel).description);
    expect(plain).not.toContain("lost");
    expect(Number(/(\d+) % of all messages are lost/.exec(lossy!)![1]) / 100).toBeCloseTo(0.5, 0.7);
  });

  it("fits every canvas", () => expect(layoutFaults(deck)).toEqual([]));
});
