import { expect, it } from "vitest";
import {
  describeRecovery,
  describeRetryShare,
  failureCourseOf,
  recoveryOf,
} from "../../../../shared/trace/impact/recovery.ts";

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
const facts = { before: figures(ok(50)), during: figures(bad(50)), endedAt: 0, capacityDuring: () => null };

it.each([
  [ok(30), "Recovery was immediate: no request failed after the fault ended."],
  [bad(15) + ok(30), "Recovery took 1.5 s. From then on, no request failed."],
  [bad(5) + ok(9) + bad(1) + ok(30), "Recovery took 1.5 s. From then on, no request failed."],
  [bad(5) + ok(30) + bad(1) + ok(30), "Recovery took 500 ms. From then on, only isolated requests failed."],
  [bad(420), "The cluster had not recovered 42 s after the fault ended."],
  ["x..".repeat(40), "The cluster had not recovered 12 s after the fault ended."],
])("case %#: says how the failures ended", (after, sentence) => {
  expect(describeRecovery(recoveryOf({ ...facts, after: figures(after) })!, false)).toBe(sentence);
});

it.each([
  ["too few requests have followed", { after: figures(bad(2) + ok(5)) }],
  ["requests failed before the fault too", { before: figures("x.".repeat(25)), after: figures(bad(50)) }],
  ["the fault has cost no request", { during: figures(ok(50)), after: figures(ok(50)) }],
  ["requests may be missing", { after: { ...figures(ok(50)), witness: "node" } }],
])("says nothing when %s", (_, others) => {
  expect(recoveryOf({ ...facts, ...others })).toBeNull();
});

it("compares the attempts with the capacity", () => {
  const recovery = recoveryOf({ ...facts, after: figures(bad(100), 400), capacityDuring: () => 16 })!;
  expect(describeRecovery(recovery, false)).toBe(
    "The cluster had not recovered 10 s after the fault ended. Attempts were at 2.5 times its capacity.",
  );
  expect(describeRetryShare(recovery)).toBe("After the fault, 75 % of the attempts were retries.");
});
