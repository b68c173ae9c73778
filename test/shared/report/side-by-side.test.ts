import { describe, expect, it } from "vitest";
import { drawFrom } from "../../../shared/draw.ts";
import { sideBySideLines } from "../../../shared/report/side-by-side/lines.ts";
import { matchPhases } from "../../../shared/report/side-by-side/matching.ts";
import { sideBySidePage } from "../../../shared/report/side-by-side/page.ts";
import type { SideBySide } from "../../../shared/report/side-by-side/table.ts";
import { experimentTable, twoRunsTable } from "../../../shared/report/side-by-side/tables.ts";
import { pairs } from "../../../shared/trace/compare/pairs.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import type { Fact } from "../../../shared/trace/impact/figures.ts";
import { type PhaseFigures, phaseFiguresOf, tallyOf } from "../../../shared/trace/impact/phase-figures.ts";
import { phaseTable } from "../../../shared/trace/impact/phase-table.ts";
import type { RunFigures } from "../../../shared/trace/outline/run-figures.ts";
import { played } from "../explain/causes/played.ts";

/** 100 writes at each of two nodes. Those that fail are at B. */
function figures(failed: number, ms = 10): PhaseFigures {
  const facts = ["A", "B"].flatMap((node) =>
    Array.from({ length: 100 }, (_, at): Fact => {
      const isOk = node === "A" || at >= failed;
      return { kind: "write", node, at, endedAt: at + ms, isOk, witness: "client", events: [] };
    }),
  );
  const [span, sides] = [{ from: 0, to: Infinity }, [{ nodes: ["B"], remark: "down" }, { nodes: ["A"] }]];
  const layout = { members: ["A", "B"], sides, zones: new Map(), isLimited: false, findsStaleReads: true };
  return phaseFiguresOf(facts, span, tallyOf(facts, span), layout);
}

const run = (...faults: (readonly [title: string, failed: number, ms?: number])[]): RunFigures => ({
  whole: figures(faults[0]?.[1] ?? 0),
  phases: faults.map(([name, failed, ms]) => ({
    name,
    from: 0,
    to: null,
    startMs: 0,
    faults: [name],
    changed: {},
    begunBy: ["fault"],
    endedBy: null,
    unavailable: [],
    figures: figures(failed, ms),
  })),
});

const tableOf = (...columns: RunFigures[][]): SideBySide =>
  experimentTable({
    name: "<script>",
    requests: 200,
    conditions: ["2 nodes"],
    leftOut: ["One note is left out."],
    seeds: columns[0]!.length,
    columns: columns.map((runs, index) => ({
      label: `W ${index + 1}`,
      change: index === 0 ? "" : `w=${index + 1}`,
      runs: runs.map((each, place) => ({ ...each, seed: place + 1 })),
    })),
  });

const textOf = (table: SideBySide): string =>
  sideBySideLines(table)
    .join("\n")
    .replaceAll(/(?<=\S) {2,}/g, " | ");

const lasting = (durationMs: number | null): RunFigures => {
  const plain = run(["cut", 1]);
  return {
    ...plain,
    phases: [{ ...plain.phases[0]!, to: durationMs, endedBy: durationMs === null ? null : "fault-end" }],
  };
};

const titleOf = (...lengths: (number | null)[]) => tableOf(lengths.map(lasting)).sections[0]!.title;

const seeds = (...failed: number[]) => failed.map((count) => run(["B down", count]));

const after = (isRecovered: boolean, ms: number, late = {}): RunFigures => {
  const { whole, phases } = run(["", 9]);
  const recovery = { isRecovered, ms, isolated: 0 };
  return {
    whole,
    phases: [{ ...phases[0]!, faults: [], recovery, figures: { ...figures(9), ...late } }],
  };
};

describe("the table of an experiment", () => {
  it("does not call the requests the same if a load was drawn anew", () => {
    const change = "w=1 nodes=6";
    const runs = seeds(9).map((each) => ({ ...each, seed: 1 }));
    const columns = [
      { label: "W 1", change: "", runs },
      { label: change, change, runs, isRedrawn: true },
    ];
    const table = experimentTable({
      name: "",
      requests: 200,
      conditions: [],
      leftOut: [],
      seeds: 1,
      columns,
    });
    expect(table.headline).toBe("The same faults, under 2 settings");
    expect(table.notes).toContain(`The load was drawn anew for ${change}.`);
  });

  it("gives the range over the seeds, with its conditions and notes", () => {
    const table = tableOf(seeds(40, 9, 20), seeds(80, 80, 80));
    expect(table.headline).toBe("The same 200 requests and the same faults, under 2 settings");
    expect(textOf(table)).toContain(`W 1 (yours) | W 2
Phase 1: B down (until the end)
  failed | 5 to 20 % | 40 %
  failed at B (down) | 9 to 40 % | 80 %
  failed at A | 0 % | 0 %
Whole run
  failed | 9 to 40 | 80`);
    for (const text of [textOf(table), sideBySidePage(table)])
      expect(text).toMatch(
        /2 nodes · all simulated · ranges over 3 seeds[^]*9 to 40 %[^]*are a model[^]*is left out/,
      );
    expect(sideBySidePage(table)).not.toContain("<script");
  });

  it("draws a share against 100 %, and a count against the highest of its row", () => {
    const [fault, whole] = tableOf(seeds(40, 20), seeds(80, 80)).sections;
    expect(fault!.rows).toMatchObject([
      {
        label: "failed",
        cells: [{ bar: { low: 0.1, high: 0.2 } }, { bar: { low: 0.4, high: 0.4 } }],
      },
      { tone: "failure", cells: [{ bar: { low: 0.2, high: 0.4 } }, { bar: { low: 0.8, high: 0.8 } }] },
      { tone: "same", cells: [{ bar: null }, { bar: null }] },
    ]);
    expect(whole!.rows[0]!.cells[0]!.bar).toEqual({ low: 0.25, high: 0.5 });
  });

  it("says under the table that the seeds keep the arrivals, but not for a single seed", () => {
    expect(textOf(tableOf(seeds(40, 9)))).toMatch(/Whole run[^]*same requests at the same times/);
    expect(textOf(tableOf(seeds(40)))).not.toContain("at the same times");
  });

  it("says that it is not complete, and gives no zero for a column without runs", () => {
    expect(textOf(tableOf(seeds(5, 5), []))).toMatch(/not complete: 2 of 4 runs[^]*failed \| 5 \| –/);
  });

  it("matches phases by their faults and order, and not by their place", () => {
    const table = tableOf([run(["kill", 1], ["kill", 2])], [run(["cut", 3], ["kill", 4])]);
    expect(
      table.sections
        .slice(0, -1)
        .map(({ title, rows }) => [title, ...rows[1]!.cells.map(({ text }) => text)]),
    ).toEqual([
      ["Phase 1: cut (until the end)", "–", "3 %"],
      ["Phase 2: kill (until the end)", "1 %", "4 %"],
      ["Phase 3: kill (until the end)", "2 %", "–"],
    ]);
    expect(textOf(table)).toContain("means that the phase did not occur in that run");
  });

  it("matches the phase after several faults, also if they end one by one in one run", () => {
    const { whole, phases } = run(["cut; slow", 1], ["slow", 2], ["normal", 3]);
    const ends = { begunBy: ["fault-end"] } as const;
    const [both, one, none] = [
      phases[0]!,
      { ...phases[1]!, ...ends },
      { ...phases[2]!, ...ends, faults: [] },
    ];
    const matched = matchPhases([[{ whole, phases: [both, none] }], [{ whole, phases: [both, one, none] }]]);
    expect(matched.map((each) => each.flat().map(({ name }) => name))).toEqual([
      ["cut; slow", "cut; slow"],
      ["slow"],
      ["normal", "normal"],
    ]);
  });

  it("lists the phases of every run once, and in their order", () => {
    const draw = drawFrom(1);
    const plain = run(["", 1]);
    const ofNames = (names: string[]): RunFigures => ({
      ...plain,
      phases: names.map((name, from) => ({ ...plain.phases[0]!, name, from, faults: [name] })),
    });
    for (let round = 0; round < 200; round++) {
      const names = Array.from({ length: 8 }, (_, index) =>
        round % 2 === 0 ? `f${index}` : draw.one(["a", "b", "c"]),
      );
      const runs = [names, ...[1, 2, 3].map(() => names.filter(() => draw.chance(0.6)))].map(ofNames);
      const matched = matchPhases(runs.map((each) => [each]));
      expect(matched.map((each) => [...new Set(each.flat().map(({ name }) => name))])).toEqual(
        names.map((name) => [name]),
      );
      for (const [column, { phases }] of runs.entries())
        expect(matched.flatMap((each) => each[column]!.map(({ from }) => from))).toEqual(
          phases.map(({ from }) => from),
        );
    }
  });

  it("gives the length of a phase over all runs", () => {
    expect(titleOf(4_498, 4_503)).toBe("Phase 1: cut (for 4.5 s)");
    expect(titleOf(4_500, 6_000, null)).toBe("Phase 1: cut (for 4.5 to 6 s, or until the end)");
  });

  it("says when only some seeds had a fault", () => {
    expect(textOf(tableOf([run(["A killed", 1]), run(["B killed", 2])]))).toContain(
      "seeds had different phases",
    );
  });

  it("gives each phase the rows of the table of phases, in their order and with their figures", () => {
    const slowed = run(["quick", 0, 35], ["slow", 0, 842]);
    const { rows } = phaseTable(slowed.phases);
    const { sections } = tableOf([slowed]);
    expect(rows.map(({ label }) => label)).toEqual(expect.arrayContaining(["ok writes, p99", "stale reads"]));
    for (const place of [0, 1])
      expect(sections[place]!.rows.map(({ label, cells }) => [label, cells[0]!.text])).toEqual(
        rows.map(({ label, cells }) => [label, label === "failed" ? "0 %" : cells[place]!.text]),
      );
  });

  it("counts a lost write in its phase, also if that has no request", () => {
    const { whole, phases } = run(["cut", 0], ["wipe", 0]);
    const anomalies = { ...whole.anomalies, loss: 3 };
    const idle = { ...figures(0), requests: 0, writes: null, longestStallMs: null, parts: [], anomalies };
    const lossy = { whole: { ...whole, anomalies }, phases: [phases[0]!, { ...phases[1]!, figures: idle }] };
    expect(textOf(tableOf([lossy]))).toMatch(
      /Phase 2: wipe[^]*lost writes \| 3\nWhole run[^]*lost writes \| 3/,
    );
  });

  it("says in how many seeds the cluster has not recovered, and names a column that ran late", () => {
    const text = textOf(
      tableOf([after(true, 200), after(true, 400)], [after(false, 900), after(true, 0, { lateMs: 700 })]),
    );
    expect(text).toContain("late | – | for 700 ms\n  recovery | 200 to 400 ms | not recovered in 1 of 2");
    expect(text).toContain("W 2: While the lab ran late");
  });

  it("lists the worst of very many phases, and says so", () => {
    const table = tableOf([run(...Array.from({ length: 30 }, (_, index) => [`f${index}`, index] as const))]);
    expect(table.sections.slice(0, 2).map(({ title }) => title)).toEqual([
      "Phase 1: f0 (until the end)",
      "Phase 20: f19 (until the end)",
    ]);
    expect(textOf(table)).toContain("Of 30 phases, the first and the 11 worst");
  });
});

const ofLogs = (left: EventLog, right: EventLog) =>
  twoRunsTable({ left: { title: "run", eventLog: left }, right: { title: "run", eventLog: right } });

describe("the table of two finished runs", () => {
  it("has the failures of each history, and the settings that differ", () => {
    const { left, right } = pairs.find(({ id }) => id === "strong-eventual")!;
    const runs = [left, right].map(({ scenario, seed }) => played(scenario, seed));
    const failed = runs.map(({ record }) => record.calls.filter(({ outcome }) => outcome !== "ok").length);
    const table = ofLogs(runs[0]!.eventLog, runs[1]!.eventLog)!;
    expect(textOf(table)).toContain(`  failed | ${failed.join(" | ")}\n`);
    expect(textOf(table)).toMatch(
      /simulated[^]*left\): .*Raft.*\n.*right\): N 3, R 1, W 1[^]*run \(left\) \| run \(right\)/,
    );
  });

  it("is absent without requests", () => expect(ofLogs(new EventLog(), new EventLog())).toBeNull());
});

/** The failures and the latency of a second phase: in the recording, and under each seed. */
const beside = (recorded: readonly [number, number], ...simulated: (readonly [number, number])[]) => {
  const [measured, ...runs] = [recorded, ...simulated].map((each) => run(["cut", 0], ["slow", ...each]));
  return experimentTable({
    name: "mine",
    requests: 200,
    conditions: [],
    leftOut: [],
    seeds: 5,
    measured: { ...measured!, conditions: [] },
    columns: [{ label: "W 2", change: "", runs: runs.map((each, seed) => ({ ...each, seed })) }],
  });
};

describe("the table of a recording", () => {
  it("says first that the simulation differs from it", () => {
    const table = beside([26, 2_700], [0, 700], [2, 750]);
    const words =
      "The simulation does not reproduce your recording. In phase 2, 13 % failed in the recording and 1 % in the simulation. In phase 2, the p99 of writes was 2.7 s in the recording and 750 ms in the simulation. Compare the other settings only with the simulated “W 2 (yours)”";
    expect(sideBySideLines(table)[1]).toContain(words);
    expect(sideBySidePage(table).split("<table")[0]).toContain(words);
    expect(beside([0, 10], [40, 10]).warning).toContain("0 % failed in the recording and 20 % in");
  });

  it.each([
    ["a few failures", beside([3, 10], [0, 10])],
    ["a factor of 1.5", beside([90, 1_500], [60, 1_000])],
    ["the CPU time of real nodes", beside([0, 90], [0, 2])],
    ["seeds on both sides of it", beside([30, 900], [0, 10], [90, 2_000])],
    ["a simulation that has not ended", beside([90, 2_000])],
  ])("has no warning for %s", (_, { warning }) => expect(warning).toBeNull());
});
