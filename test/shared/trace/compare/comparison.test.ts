import { describe, expect, it } from "vitest";
import { finish } from "../../../../shared/work.ts";
import {
  compareRuns,
  type Comparison,
  isStep,
  rowsOfKind,
  sides,
} from "../../../../shared/trace/compare/comparison.ts";
import { valuesOf } from "../../../../shared/trace/compare/likeness.ts";
import { pairs } from "../../../../shared/trace/compare/pairs.ts";
import { played } from "../../explain/causes/played.ts";
import { recorded, TraceBuilder } from "../events.ts";

function ofPair(id: string): Comparison {
  const { left, right } = pairs.find((pair) => pair.id === id)!;
  return finish(
    compareRuns({
      left: played(left.scenario, left.seed).eventLog,
      right: played(right.scenario, right.seed).eventLog,
    }),
  );
}

describe("the pairs that ship", () => {
  it.each(pairs.map(({ id }) => id))("%s begins alike, and ends with other answers", (id) => {
    const { joined, counts } = ofPair(id);
    expect(joined).toBeGreaterThan(0);
    expect(new Map(counts).get("answers")).toBeGreaterThan(0);
  });

  it("clock persistence first differs at the restart, then in three numbers", () => {
    const { settings, differences, counts } = ofPair("clock-persistence");
    expect(settings).toEqual([{ field: "clockStore", left: "sqlite", right: "memory" }]);
    expect(differences[0]!.changes).toEqual([{ field: "clock", left: "restored", right: "lost" }]);
    expect(Object.fromEntries(counts)).toEqual({ answers: 3, processes: 1 });
  });

  it("strong against eventual lists its answers under their steps, and no field that a run lacks", () => {
    const comparison = ofPair("strong-eventual");
    const rows = rowsOfKind(comparison, "answers");
    const answers = rows.filter((row) => !isStep((row.left ?? row.right)!));
    expect(answers).toEqual(comparison.differences.filter(({ kind }) => kind === "answers"));
    for (const answer of answers)
      expect(rows.slice(0, rows.indexOf(answer)).findLast((row) => !answers.includes(row))?.step).toBe(
        answer.step,
      );
    const changes = [...comparison.settings, ...answers.flatMap((row) => row.changes)];
    expect(valuesOf(changes, "left")).toContain("consistency: strong");
    expect(sides.flatMap((side) => valuesOf(changes, side)).join()).not.toContain("not set");
  });

  it("last write wins names its setting, and loses the milk", () => {
    const { settings, differences } = ofPair("conflicts");
    expect(settings).toEqual([{ field: "conflicts", left: '{"cart":"last-write-wins"}', right: "not set" }]);
    expect(differences.flatMap(({ changes }) => changes)).toContainEqual({
      field: "values",
      left: '["bread"]',
      right: '["bread","milk"]',
    });
  });
});

/** "Ax" is the event x at A, "Ax1" the same with the value 1, and "|" begins a step. */
function runOf(story: string) {
  const trace = new TraceBuilder();
  for (const [node = "", name = "", value = ""] of story.split(" ")) {
    if (node === "|") trace.lab("step", {});
    else trace.local(node, name, { detail: { value } });
  }
  return recorded(trace.events).eventLog;
}

it.each([
  ["other interleavings of lanes", "Ax By", "By Ax", []],
  ["an event that slips into the next step", "Ax | By", "| Ax By", []],
  ["one event that overtakes three", "Aw Ax Ay Az", "Az Aw Ax Ay", ["0 z reordered"]],
  ["the first of two reads", "Ar0 Ar1", "Ar1 Ar1", ["0 r changed"]],
  ["an extra event, after which the steps align again", "| Ar1 | Ar2", "| Ar0 Ar1 | Ar2", ["1 r only right"]],
  ["a run that ends early", "| Ax | Ay", "| Ax", ["2 step only left", "2 y only left"]],
])("compares %s", (_, left, right, expected) => {
  const { differences } = finish(compareRuns({ left: runOf(left), right: runOf(right) }));
  expect(differences.map((row) => `${row.step} ${(row.left ?? row.right)!.name} ${row.how}`)).toEqual(
    expected,
  );
});

it("puts every event into exactly one row, and finds no difference between a run and itself", () => {
  const runs = {
    left: played("old/13-hinted-handoff", 1).eventLog,
    right: played("old/13-hinted-handoff", 2).eventLog,
  };
  const { rows } = finish(compareRuns(runs, true));
  for (const side of sides)
    expect(rows.flatMap((row) => row[side]?.id ?? []).sort((a, b) => a - b)).toEqual(
      runs[side].all.slice(1).map(({ id }) => id),
    );
  expect(finish(compareRuns({ left: runs.left, right: runs.left }, true)).differences).toEqual([]);
});

it("leaves out what only real processes report, but not a crash", () => {
  const [simulated, real] = [new TraceBuilder(), new TraceBuilder()];
  for (const trace of [simulated, real]) trace.lab("cluster", {});
  real.local("A", "recovered");
  real.lab("exited", { node: "A", expected: true });
  const crash = real.lab("exited", { node: "B", expected: false });
  const runs = { left: recorded(simulated.events).eventLog, right: recorded(real.events).eventLog };
  expect(finish(compareRuns(runs)).differences.map(({ right }) => right)).toEqual([crash]);
});
