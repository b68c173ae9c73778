/** The evidence of a replay: a mended system passes its few operations, and one that does nothing does not. */
import { expect, it } from "vitest";
import { ownModel } from "../../../../shared/checks/own/judge.ts";
import type { Invariant, Rules } from "../../../../shared/checks/own/types.ts";
import type { FaultInterval, Operation } from "../../../../shared/checks/types.ts";

const limits = { states: 1e5, isTimeUp: () => false };
const access = { pay: "both", refund: "both", look: "read", total: "read" } as const;
const results = {
  ok: { outcome: "ok" },
  refused: { outcome: "fail", error: "refused" },
  timeout: { outcome: "unknown", error: "timeout" },
};

/** An operation is "f result", and then "retry" or "final" if it belongs to the ending. The first is at position 0. */
function operationOf(text: string, index: number): Operation {
  const [f, result, client] = text.split(" ") as [string, keyof typeof results, string?];
  return {
    id: index,
    f,
    process: client === undefined ? index : `${client}-A`,
    node: "A",
    key: "k",
    input: null,
    output: result === "ok" ? 1 : null,
    invoked: 2 * index,
    returned: 2 * index + 1,
    invokedNs: 2 * index,
    returnedNs: 2 * index + 1,
    ...results[result],
    ...(client === "final" && { isFinal: true }),
  } as Operation;
}

const noneIsNegative =
  (name: string): Invariant =>
  (history) =>
    history
      .filter((each) => each.f === name && each.output < 0)
      .map((operation) => ({ operations: [operation], message: "It is negative." }));

interface Case {
  readonly operations: readonly string[];
  readonly faults?: readonly FaultInterval[];
  readonly rules?: Rules;
}

function judged({ operations, faults = [], rules }: Case, isReplay: boolean) {
  const all = { check: noneIsNegative("total"), finalReads: ["total"], ...rules };
  return ownModel("shop", all, access).judge(operations.map(operationOf), limits, { faults, isReplay });
}

const paid = ["pay ok", "total ok final"];
const retried = ["pay ok retry", "total ok final"];
const earlyKill: FaultInterval = { name: "db killed", kind: "crash", from: -2, to: -1 };
const firstCut: FaultInterval = { name: "partition", kind: "network", from: -1, to: 1.5 };
const idleCut: FaultInterval = { ...firstCut, impact: "idle" };

it.each<[string, Case]>([
  ["its fault came before the first write", { operations: paid, faults: [earlyKill] }],
  ["its fault hit the only read of one kind", { operations: ["look timeout", ...paid], faults: [firstCut] }],
  [
    "one kind of write is always refused",
    { operations: ["pay ok", "refund refused", "refund refused retry", "total ok final"] },
  ],
  [
    "nothing is left for the retries",
    { operations: ["pay ok", "pay refused", "pay refused retry", "total ok final"] },
  ],
  ["it lacks a case under sometimes", { operations: paid, rules: { sometimes: { refunded: () => false } } }],
  [
    "one of its checks is about other operations",
    {
      operations: paid,
      rules: { check: { totals: noneIsNegative("total"), refunds: noneIsNegative("refund") } },
    },
  ],
])("a replay passes, and an ordinary load does not, when %s", (_, run) => {
  expect([judged(run, true).verdict, judged(run, false).verdict]).toEqual(["valid", "unknown"]);
});

it.each<[string, Case]>([
  [
    "nothing is answered",
    { operations: ["pay timeout", "pay timeout retry", "total timeout final"], faults: [firstCut] },
  ],
  ["every write is refused", { operations: ["pay refused", "pay refused retry", "total ok final"] }],
  [
    "a write still fails at the end",
    {
      operations: ["refund timeout", "pay ok", "refund timeout retry", "total ok final"],
      faults: [firstCut],
    },
  ],
  ["its partition stopped no message", { operations: paid, faults: [idleCut] }],
  ["only a retry has written", { operations: ["pay timeout", ...retried] }],
  ["its writes are refused without a fault", { operations: ["pay refused", ...retried] }],
  ["its writes fail after the fault", { operations: ["pay timeout", ...retried], faults: [earlyKill] }],
  [
    "only some of its failed writes met the fault",
    { operations: ["pay timeout", "pay timeout", ...retried], faults: [firstCut] },
  ],
  ["a read fails without a fault", { operations: ["look timeout", ...paid] }],
  ["the final read fails", { operations: ["pay ok", "total timeout final"], faults: [firstCut] }],
  ["no check has looked at an answer", { operations: paid, rules: { check: noneIsNegative("refund") } }],
])("a replay is unknown when %s", (_, run) => {
  expect(judged(run, true).verdict).toBe("unknown");
});

it.each<[string, Case]>([
  ["are refused during a partition", { operations: ["pay refused", ...retried], faults: [firstCut] }],
  [
    "lost their responses",
    {
      operations: ["pay timeout", ...retried],
      faults: [{ ...firstCut, from: 0.5, impact: "hit", caught: [0] }],
    },
  ],
])("a replay passes when all its writes %s", (_, run) => {
  expect(judged(run, true).verdict).toBe("valid");
});

it("counts a fault before the first write as tested, but not one that met nothing", () => {
  const { evidence } = judged({ operations: paid, faults: [earlyKill, idleCut] }, true);
  expect(evidence!.faults.map(({ tested }) => tested)).toEqual([1, 0]);
});

it("names the case that a replay lacks, and asks for no longer load", () => {
  const { notes } = judged({ operations: paid, rules: { sometimes: { refunded: () => false } } }, true);
  expect(notes).toEqual(['Warning: "refunded" never happened in this replay.']);
});
