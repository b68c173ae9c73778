/** Transactions under the models of single operations: list-append, register and kv. */
import { describe, expect, it } from "vitest";
import { checkAnswers } from "../../../../shared/checks/check-answers.ts";
import type { ModelName } from "../../../../shared/checks/model-table.ts";
import type { History, ModelOptions } from "../../../../shared/checks/types.ts";
import { noLimits } from "../histories.ts";
import { read } from "../history-files.ts";
import { historyOf, type Step } from "./twin.ts";

type Steps = readonly Step[];

/** One after the other. */
const sequential = (...transactions: readonly Steps[]) =>
  historyOf(
    transactions.map((steps, at) => ({
      process: "0",
      steps,
      invoked: 2 * at,
      returned: 2 * at + 1,
      outcome: "ok",
    })),
  );
/** All at once. */
const concurrent = (...transactions: readonly Steps[]) =>
  historyOf(
    transactions.map((steps, at) => ({
      process: String(at),
      steps,
      invoked: at,
      returned: 100 + at,
      outcome: "ok",
    })),
  );
const check = (history: History, model: ModelName = "list-append", options: ModelOptions = {}) =>
  checkAnswers(model, history, noLimits, options);

describe("list-append of transactions", () => {
  it("reads what Jepsen writes", () => {
    const text = `
{:type :invoke, :f :txn, :value [[:append 3 1] [:r 4 nil]], :process 0, :index 0, :time 1}
{:type :ok, :f :txn, :value [[:append 3 1] [:r 4 nil]], :process 0, :index 1, :time 2}
{:type :invoke, :f :txn, :value [[:r 3 nil]], :process 1, :index 2, :time 3}
{:type :ok, :f :txn, :value [[:r 3 [1]]], :process 1, :index 3, :time 4}`;
    expect(check(read(text))).toMatchObject({ verdict: "valid", checker: "list-append" });
    const stale = check(read(text.replace("[:r 3 [1]]", "[:r 3 []]")));
    expect(stale).toMatchObject({ verdict: "invalid" });
    expect(stale.summary).toMatch(
      /^Not strictly serializable: no order explains both the answers and the times/,
    );
    expect(stale.counterExample!.why).toEqual([
      "The transaction of process 0 (line 2) had returned before the transaction of process 1 (line 4) began.",
      "The transaction of process 1 (line 4) read key 3 without 1, which the transaction of process 0 (line 2) appended.",
      "So each of them comes before itself, which no order allows.",
    ]);
  });

  it.each<[string, History, string]>([
    [
      "a lost update",
      concurrent(
        [
          ["r", "x", []],
          ["append", "x", 1],
        ],
        [
          ["r", "x", []],
          ["append", "x", 2],
        ],
      ),
      "Not serializable",
    ],
    [
      "write skew",
      concurrent(
        [
          ["r", "x", []],
          ["append", "y", 1],
        ],
        [
          ["r", "y", []],
          ["append", "x", 1],
        ],
      ),
      "Not serializable",
    ],
    [
      "half a transaction",
      concurrent(
        [
          ["append", "x", 1],
          ["append", "x", 2],
        ],
        [["r", "x", [1]]],
        [["r", "x", [1, 2]]],
      ),
      "Not serializable",
    ],
    [
      "a value that nobody appended",
      concurrent([["r", "x", [7]]]),
      "A read shows 7 in x, which nobody appended.",
    ],
    [
      "two orders",
      concurrent([["append", "x", 1]], [["append", "x", 2]], [["r", "x", [1, 2]]], [["r", "x", [2]]]),
      "Two reads show the appends to x in different orders.",
    ],
    [
      "its own append missed",
      concurrent([
        ["append", "x", 1],
        ["r", "x", []],
      ]),
      "A transaction does not see",
    ],
  ])("finds %s", (_, history, summary) => {
    const found = check(history);
    expect(found.verdict).toBe("invalid");
    expect(found.summary).toContain(summary);
  });

  it("names the transaction that was recorded as failed and is read", () => {
    const history = historyOf([
      { process: "0", steps: [["append", "x", 1]], invoked: 0, returned: 1, outcome: "fail" },
      { process: "1", steps: [["r", "x", [1]]], invoked: 2, returned: 3, outcome: "ok" },
    ]);
    expect(check(history).counterExample!.why[1]).toMatch(/process 0 .* was recorded as failed/);
  });

  it("does not guess", () => {
    expect(check(sequential([["append", "x", 1]], [["append", "x", 1]], [["r", "x", [1, 1]]])).verdict).toBe(
      "unknown",
    );
    const several = sequential([
      ["w", "x", 1],
      ["r", "y", null],
    ]);
    expect(() => check(several, "kv")).toThrow(/Check them with --model txn-rw-register/);
    expect(() => check(several)).toThrow(/understands append and r in a transaction, not w/);
    expect(() => check(several, "counter")).toThrow('The model "counter" understands');
  });

  it("takes transactions of one step for reads and writes", () => {
    const one = sequential([["w", "x", 1]], [["r", "x", 1]]);
    const stale = sequential([["w", "x", 1]], [["w", "x", 2]], [["r", "x", 1]]);
    for (const model of ["kv", "register"] as const) {
      expect(check(one, model).verdict).toBe("valid");
      expect(check(stale, model).verdict).toBe("invalid");
    }
  });

  it.each(["kv", "register"] as const)(
    "compares a transaction of one step with its answer, for %s",
    (model) => {
      const [write, reading] = sequential([["w", "x", 1]], [["r", "x", 1]]);
      expect(check([write!, { ...reading!, input: [["r", "y", null]] }], model).verdict).toBe("invalid");
      expect(check([write!, { ...reading!, output: [] }], model).verdict).toBe("invalid");
    },
  );

  it.each([
    ["kv", 7, ["r", "x", 7]],
    ["register", 7, ["r", "x", 7]],
    ["list-append", [7], ["r", "x", [7]]],
  ] as const)("takes an initial value for %s", (model, initial, step) => {
    expect(check(sequential([step]), model, { initial }).verdict).toBe("valid");
    expect(check(sequential([step]), model).verdict).toBe("invalid");
  });
});
