import { expect, it } from "vitest";
import { checkModel } from "../../../shared/checks/check-model.ts";
import { HistoryReader } from "../../../shared/checks/reading/read-history.ts";
import { historyPage } from "../../../shared/report/history.ts";

function pageOf(...lines: string[]) {
  const reader = new HistoryReader("h.edn");
  reader.push(lines.join("\n"));
  const history = reader.end();
  const verdict = checkModel("register", history, { states: 1e5, isTimeUp: () => false }, {});
  const { faults, timedFaults } = reader;
  return historyPage({ name: "h.edn", history, verdict, faults, timedFaults }, { command: "" });
}

const line = (process: number | string, type: string, f: string, value: string, time?: number) =>
  `{:process ${process} :type :${type} :f :${f} :value ${value}${time === undefined ? "" : ` :time ${time}`}}`;

it("a proof keeps its exact numbers and its open operations on the way to the page", () => {
  const page = pageOf(
    line(0, "invoke", "write", "9007199254740993"),
    line(1, "invoke", "read", "nil"),
    line(1, "ok", "read", "9007199254740993"),
    line(1, "invoke", "read", "nil"),
    line(1, "ok", "read", "nil"),
  );
  const { bars } = page.findings[0]!.explanation!.figure!;
  expect(bars[0]).toMatchObject({ to: null, text: "write 9007199254740993: unknown outcome" });
  expect(JSON.parse(JSON.stringify(page))).toEqual(page);
});

it("bars and faults have the times of their lines, however small, and an answer ends its bar", () => {
  const { course } = pageOf(
    line(0, "invoke", "write", "1", 1),
    line(0, "ok", "write", "1", 2),
    line(":nemesis", "info", "kill", "nil", 5),
    line(0, "invoke", "read", "nil", 8),
    line(0, "ok", "read", "1"),
  );
  expect(course!.bars.map(([, from, to]) => [from, to])).toEqual([
    [1e-6, 2e-6],
    [8e-6, 8e-6],
  ]);
  expect(course!.faults).toEqual([{ name: "kill", from: 5e-6, to: null }]);
});

it("lists the operations and faults of a history without times, in their order", () => {
  const { findings } = pageOf(
    line(0, "invoke", "write", "1"),
    line(":nemesis", "info", "kill", "nil"),
    line(0, "ok", "write", "1"),
    line(1, "invoke", "read", "nil"),
    line(1, "ok", "read", "nil"),
  );
  expect(findings[0]!.explanation!.list).toMatchObject({
    unit: "step",
    steps: [
      { at: 1, lane: "process 0", text: "write 1 is called", fields: "line 1" },
      { at: 2, kind: "fault", text: "A fault begins: kill" },
      { at: 3, text: "write 1 returns", answer: "ok" },
      { at: 4, lane: "process 1", text: "read", verdict: "wrong" },
    ],
  });
});
