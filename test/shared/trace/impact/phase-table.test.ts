/** What the table of phases says of whole incidents, and which phases an export keeps. */
import { expect, it } from "vitest";
import { labLane } from "../../../../shared/events/event.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { exportedTable, type PhaseTable, phaseTable } from "../../../../shared/trace/impact/phase-table.ts";
import { phasesIn } from "../../../../shared/trace/outline/outline.ts";
import { playedSource } from "../../explain/causes/played.ts";

const logOf = (source: object) =>
  playedSource({ name: "Phases", rarePaths: false, ...source } as never).eventLog;
const cellsOf = ({ rows }: PhaseTable, label: string) =>
  rows.find((row) => row.label === label)?.cells.map(({ text }) => text);

it("keeps the phases of faults, also if retries have hidden them", () => {
  const eventLog = logOf({
    cluster: { nodes: 5, preset: "lan" },
    load: { rate: 20, for: "25s", keys: 200, client: { timeout: "1s", retries: 3, backoff: "50ms" } },
    steps: [3, 10, 17].flatMap((at) => [
      { at: `${at}s`, do: { pause: "node-3" } },
      { at: `${at + 2}s`, do: { resume: "node-3" } },
    ]),
  });
  const { columns } = exportedTable(phasesIn(eventLog), 4);
  expect(columns.map(({ name }) => name)).toEqual(["normal", ...Array(3).fill("node-3 paused")]);
});

it("does not blame the next change in a run that has none", () => {
  const eventLog = logOf({
    cluster: { nodes: 3, capacity: { rate: 10 } },
    load: { rate: 60, for: "5s", keys: 50, client: { timeout: "1s", retries: 0 } },
  });
  const phases = phasesIn(eventLog);
  expect(phases[0]!.figures!.failedLater).toBeGreaterThan(0);
  expect(cellsOf(exportedTable(phases, 4), "failed only after the next change")).toBeUndefined();
});

it("calls a phase by hand so, and gives it no times", () => {
  const { all } = logOf({ cluster: { nodes: 3 }, load: { rate: 10, for: "2s", keys: 5 } });
  const place = all.findLastIndex(({ node, name }) => node === labLane && name === "node-started");
  const mode = { ...all[place]!, name: "hand-mode", detail: { on: true } };
  const events = all.toSpliced(place + 1, 0, mode).map((event, index) => ({ ...event, id: index + 1 }));
  const table = phaseTable(phasesIn(EventLog.of(events)));
  expect(table.columns.map(({ name }) => name)).toEqual(["by hand"]);
  expect(cellsOf(table, "failed")).toEqual([expect.stringMatching(/^0 of \d\d$/)]);
  expect(table.rows.flatMap(({ cells }) => cells).filter(({ text }) => /\d m?s$/.test(text))).toEqual([]);
});
