import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  keysAt,
  neighbourStep,
  presentStep,
  shownBeside,
  type ShownStep,
  stepsOf,
  rangeOfStep,
  viewOf,
} from "../../../renderer/scenarios/steps.ts";
import { asKey } from "../../../shared/ids.ts";
import { type Detail, labLane } from "../../../shared/trace/event.ts";
import { History } from "../../../shared/trace/history.ts";
import { eventOf } from "../fake-lab.ts";

const step = (event: number, at: number): ShownStep => ({
  event,
  at,
  words: `step ${event}`,
  number: event,
  show: null,
});
const three = [step(1, 100), step(2, 200), step(3, 200)];

describe("the steps of a run", () => {
  it("are the lab's events of that name", () => {
    const lab = [
      eventOf(1, { node: labLane, op: "lab", name: "kill" }),
      eventOf(2, { node: labLane, op: "lab", name: "step", at: 7, detail: { number: 1, words: "kill A" } }),
      eventOf(3, { node: labLane, op: "lab", name: "step", at: 9, detail: { words: 5 } }),
    ];
    expect(stepsOf(lab)).toEqual([
      { event: 2, at: 7, words: "kill A", number: 1, show: null },
      { event: 3, at: 9, words: "step", number: 2, show: null },
    ]);
  });

  it("has the one passed last as the present one, of one moment the selected one", () => {
    expect(presentStep(three, 99, null)).toBe(-1);
    expect(presentStep(three, 150, null)).toBe(0);
    expect(presentStep(three, 200, null)).toBe(2);
    expect(presentStep(three, 200, 2)).toBe(1);
    expect(presentStep(three, 250, 2)).toBe(2);
    expect(presentStep(three, null, 1)).toBe(2);
    expect(presentStep([], null, null)).toBe(-1);
  });

  it("goes back to the step passed, and from it to the one before", () => {
    expect(neighbourStep(three, 150, null, -1)).toBe(three[0]);
    expect(neighbourStep(three, 100, 1, -1)).toBe("before");
    expect(neighbourStep(three, null, null, -1)).toBe(three[2]);
    expect(neighbourStep(three, 50, null, -1)).toBe("before");
    expect(neighbourStep([], null, null, -1)).toBe("before");
  });

  it("meets every step once on the way through, and again on the way back, whatever moments they share", () => {
    const moments = fc.array(fc.integer({ min: 1, max: 5 }), { maxLength: 8 });
    fc.assert(
      fc.property(moments, (times) => {
        const steps = times.toSorted((a, b) => a - b).map((at, index) => step(index + 1, at));
        const walk = (direction: 1 | -1, from: number | null) => {
          const met: ShownStep[] = [];
          let [cursor, selected]: [number | null, number | null] = [from, null];
          for (;;) {
            const next = neighbourStep(steps, cursor, selected, direction);
            if (typeof next === "string") return { met, end: next };
            met.push(next);
            [cursor, selected] = [next.at, next.event];
          }
        };
        expect(walk(1, 0)).toEqual({ met: steps, end: "end" });
        expect(walk(-1, null)).toEqual({ met: steps.toReversed(), end: "before" });
      }),
    );
  });
});

const shown = (detail: Detail) =>
  stepsOf([eventOf(1, { node: labLane, op: "lab", name: "step", detail })])[0]!.show;
const asked = (id: number, key: string) =>
  eventOf(id, { op: "put", name: "request", at: id, key: asKey(key) });

describe("what is pointed at beside the timeline", () => {
  const show = { panel: "merkle", about: null } as const;

  it("is what the step names, and nothing that this version does not know", () => {
    expect(shown({ show })).toEqual(show);
    expect(shown({ show: "merkle" })).toEqual(show);
    expect(shown({ show: { panel: "hologram", about: null } })).toBeNull();
    expect(shown({})).toBeNull();
  });

  it("stays until another step names something", () => {
    const steps = [step(1, 1), { ...step(2, 2), show }, step(3, 3)];
    expect([-1, 0, 1, 2].map((index) => shownBeside(steps, index))).toEqual([null, null, show, show]);
  });

  it("are the few keys that clients have used by then, or of very many those of the last step that used any", () => {
    const history = new History();
    history.append([
      asked(1, "a"),
      asked(2, "b"),
      ...["c", "d", "e", "f"].map((key, index) => asked(10 + index, key)),
      asked(20, "b"),
    ]);
    const steps = [step(1, 1), step(2, 10), step(3, 20), step(4, 30)];
    const keysOf = (index: number, to: number) => keysAt(history, steps, { from: steps[index]!.at, to });
    expect(keysOf(0, 9)).toEqual(["a", "b"]);
    expect(keysOf(1, 19)).toEqual([]);
    expect(keysOf(2, 29)).toEqual(["b"]);
    expect(keysOf(3, 39)).toEqual(["b"]);
  });
});

describe("what is shown of a step", () => {
  const steps = [step(1, 100), step(4, 200), step(6, 1_000)];
  const history = new History();
  history.append([
    eventOf(1, { node: labLane, op: "lab", name: "step", at: 100 }),
    eventOf(2, { op: "put", at: 110 }),
    eventOf(3, { op: "membership", at: 190 }),
    eventOf(4, { node: labLane, op: "lab", name: "step", at: 200 }),
    eventOf(5, { op: "get", at: 201 }),
    eventOf(6, { node: labLane, op: "lab", name: "step", at: 1_000 }),
    eventOf(7, { op: "put", at: 1_010 }),
    eventOf(8, { op: "membership", at: 9_000 }),
  ]);

  it("reaches to the last thing that came of it, and never to the next step or to chatter long after", () => {
    const ends = steps.map((_, index) => rangeOfStep(history, steps, index).to);
    expect(ends[0]).toBeGreaterThanOrEqual(110);
    expect(ends[0]).toBeLessThan(200);
    expect(ends[1]).toBeGreaterThanOrEqual(201);
    expect(ends[1]).toBeLessThan(1_000);
    expect(ends[2]).toBeGreaterThanOrEqual(1_010);
    expect(ends[2]).toBeLessThan(1_100);
  });

  it("has the whole story before it in sight, or as much of it as can be told apart", () => {
    expect(viewOf(history, steps, 2)).toEqual({ from: 100, to: rangeOfStep(history, steps, 2).to });
    const long = new History();
    long.append([
      eventOf(1, { node: labLane, op: "lab", name: "step", at: 100 }),
      ...Array.from({ length: 200 }, (_, index) => eventOf(2 + index, { op: "get", at: 101 + index })),
    ]);
    expect(viewOf(long, [step(1, 100)], 0).from).toBe(261);
  });

  it("is left behind by one step back", () => {
    expect(neighbourStep(steps, 230, 4, -1)).toBe(steps[0]);
    expect(neighbourStep(steps, 230, 4, 1)).toBe(steps[2]);
  });
});
