/** The faults that the lines of a nemesis tell of. */
import { describe, expect, it } from "vitest";
import { historyToJsonLines } from "../../../../shared/checks/reading/json-lines.ts";
import type { LineOrder } from "../../../../shared/checks/reading/line-order.ts";
import { HistoryReader } from "../../../../shared/checks/reading/read-history.ts";
import type { FaultInterval } from "../../../../shared/checks/types.ts";
import { told } from "../histories.ts";
import { invoke, jsonLines, ok } from "../history-files.ts";

function faultsIn(text: string, order?: LineOrder): readonly FaultInterval[] {
  const reader = new HistoryReader("h", order);
  reader.push(text);
  reader.end();
  return reader.faults;
}

describe("Jepsen's nemesis", () => {
  // A read follows each operation, and a fault is shown with the numbers of the operations that begin and end it.
  it.each([
    ["start-partition stop-partition start-partition", "network 0-1, network 2-Infinity"],
    ["stop start stop", "other 1-2"],
    ["start kill start", "crash 1-2"],
    ["kill pause start-partition start stop-partition resume", "crash 0-3, pause 1-5, network 2-4"],
    ["start kill start stop", "other 0-3, crash 1-2"],
    ["kill-pd kill-kv start-kv start-pd", "crash 0-3, crash 1-2"],
    ["isolate pause resume recover", "network 0-3, pause 1-2"],
    ["partition heal stop-node start-node", "network 0-1, crash 2-3"],
    ["bump-clock check-clock-offsets strobe-clock reset-clock", "other 0-3, other 2-3"],
    ["corrupt-file restart", "other 0-0, crash 1-1"],
  ])("%s", (acts, expected) => {
    for (const repeats of [1, 2]) {
      const lines = (f: string) => `:nemesis\t:info\t:${f}\tnil\n`.repeat(repeats);
      const text = acts.split(" ").map((f) => `${lines(f)}0\t:invoke\t:read\tnil\n0\t:ok\t:read\t1\n`);
      const shown = faultsIn(text.join("")).map(
        ({ kind, from, to }) => `${kind} ${(from + 0.5) / 2}-${(to + 0.5) / 2}`,
      );
      expect(shown.join(", ")).toBe(expected);
    }
  });

  it("lasts from the first line of its beginning to the last of its end", () => {
    const text = `{:process :nemesis :type :info :f :start :value nil}
{:process 0 :type :invoke :f :read}
{:process :nemesis :type :info :f :start :value [:isolated {"n1" #{"n2"}}]}
{:process :nemesis :type :info :f :stop :value nil}
{:process 0 :type :ok :f :read}
{:process :nemesis :type :info :f :stop :value :network-healed}`;
    expect(faultsIn(text)).toEqual([{ name: "start", kind: "network", from: -0.5, to: 1.5 }]);
  });

  it("is sorted with the other lines", () => {
    const text = jsonLines(
      invoke(0, "read", { time: 1 }),
      ok(0, "read", { time: 3 }),
      { process: "nemesis", type: "info", f: "kill", value: "n1", time: 2 },
      { process: "nemesis", type: "info", f: "start" },
    );
    expect(faultsIn(text, "time")).toEqual([{ name: "kill n1", kind: "crash", from: 0.5, to: 0.5 }]);
  });
});

it("the faults of a run are read as they were written, also where they overlap", () => {
  const faults: FaultInterval[] = [
    { name: "partition A | B C", kind: "network", from: -0.5, to: 2.5 },
    { name: "partition B | A C", kind: "network", from: 0.5, to: 1.5, impact: "idle" },
    { name: "kill B", kind: "crash", from: 1.5, to: 3.5 },
    { name: "kill B", kind: "crash", from: 3.5, to: Infinity },
  ];
  expect(faultsIn(historyToJsonLines(told("A w x 1\nA r x 1"), faults))).toEqual(faults);
});
