import { expect, it } from "vitest";
import { describeRecovery } from "../../../../shared/trace/impact/phases.ts";
import { failureCourseOf, recoveryAfter, withStuck } from "../../../../shared/trace/impact/recovery.ts";

/** One request every 100 ms from time 0: "x" has failed, and "." has succeeded. */
function figures(pattern: string, attempts = pattern.length) {
  const outcomes = Array.from(pattern, (sign, index) => ({
    at: 100 * (index + 1),
    endedAt: 100 * (index + 1) + 10,
    isOk: sign === ".",
  }));
  const failures = failureCourseOf(outcomes, Infinity);
  const failed = outcomes.filter(({ isOk }) => !isOk).length;
  return { requests: pattern.length, failed, attempts, witness: "client", ...(failures && { failures }) };
}

const [ok, bad] = [(count: number) => ".".repeat(count), (count: number) => "x".repeat(count)];

const phase = {
  name: "",
  from: 0,
  to: null,
  startMs: 0,
  faults: [],
  changed: {},
  begunBy: [],
  endedBy: null,
  unavailable: [],
};
const recoveryOf = (after: ReturnType<typeof figures>, capacity: number | null = null) =>
  recoveryAfter(after, 0, () => capacity);
const wordsOf = (...facts: Parameters<typeof recoveryOf>) =>
  describeRecovery({ ...phase, recovery: recoveryOf(...facts)! }, "the fault ended", true);

it.each([
  [ok(30), "recovery was immediate"],
  [bad(15) + ok(30), "recovery took 1.5 s"],
  [bad(5) + ok(9) + bad(1) + ok(30), "recovery took 1.5 s"],
  [bad(5) + ok(30) + bad(1) + ok(30), "recovery took 500 ms"],
  [bad(420), "the cluster had not recovered 42 s after the fault ended"],
  ["x..".repeat(40), "the cluster had not recovered 12 s after the fault ended"],
  ["x....".repeat(40) + ok(12), "the cluster had not recovered 20 s after the fault ended"],
  ["x....".repeat(40) + ok(30), "recovery took 20 s"],
  [`x${ok(24)}`.repeat(40), "the cluster had not recovered 1 min 38 s after the fault ended"],
])("case %#: says how the failures ended", (after, words) => {
  expect(wordsOf(figures(after))).toBe(words);
});

it.each([
  ["too few requests have followed", figures(bad(2) + ok(5))],
  ["the successes may be chance", figures(`x${ok(15)}`.repeat(6) + ok(20))],
  ["every 25th of a few requests fails", figures(`x${ok(24)}`.repeat(5))],
  ["a short queue rejects one request in 70, as it always does", figures(`x${ok(69)}`.repeat(40))],
  ["a few failures lie far apart", figures(`${bad(5)}${ok(3_000)}x.x${ok(300)}`)],
  ["requests may be missing", { ...figures(ok(50)), witness: "node" }],
])("says nothing when %s", (_, after) => {
  expect(recoveryOf(after)).toBeNull();
});

it("compares the attempts with the capacity", () => {
  const after = figures(bad(100), 400);
  expect(wordsOf(after, 16)).toBe(
    "the cluster had not recovered 10 s after the fault ended, with attempts at 2.5 times its capacity",
  );
  expect(recoveryOf(after, 16)!.retryShare).toBe(0.75);
});

it.each([
  ["were being retried well before it", 1, 100, true],
  ["were first retried after it", 1, 9_000, false],
  ["are few among successes", 8, 100, false],
])("requests that fail after the next change, and %s", (_, every, retriedMs, persists) => {
  const outcomes = Array.from({ length: 60 }, (__, index) => {
    const [at, isOk] = [100 * index, index < 10 || index % every > 0];
    return isOk ? { at, endedAt: at + 10, isOk } : { at, endedAt: 20_000, isOk, retriedAt: at + retriedMs };
  });
  expect(withStuck(failureCourseOf(outcomes, 6_000), outcomes, 6_000)!.persists).toBe(persists);
});
