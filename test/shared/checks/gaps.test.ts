/** A stored history gets its model's verdict, and the gaps in its evidence are warnings. */
import { expect, it } from "vitest";
import {
  checkHistory,
  type CheckOptions,
  type ModelName,
  parseHistory,
} from "../../../main/library/check.ts";
import { histories } from "../../promises/releases/verdicts/histories.ts";
import { invoke, jsonLines, ok } from "./history-files.ts";

function check(name: string, options: Partial<CheckOptions> = {}) {
  const [model, ...operations] = histories[name]!;
  return checkHistory(parseHistory(jsonLines(...operations.flat())), {
    model: model as ModelName,
    ...options,
  });
}

it.each([
  ["unread-key", /Key b was written, but not read/],
  ["cas-failed", /No cas succeeded/],
  ["one-transaction", /not read afterwards/],
  ["one-id", /Only one id/],
  ["transfer-unseen", /stale or transfers are lost/],
  ["lagging-reader", /stale or lost/],
  ["unchanged-counter", /No acknowledged addition changed/],
])("%s is valid with a warning, and unknown if evidence is required", (name, words) => {
  const gap = expect.stringMatching(words);
  expect(check(name)).toMatchObject({ verdict: "valid", notes: [gap], evidence: { missing: [gap] } });
  expect(check(name, { requireEvidence: true })).toMatchObject({ verdict: "unknown", summary: gap });
});

it("has no warning without a gap", () => {
  expect(check("fresh").notes).toBeUndefined();
});

it.each<[ModelName, string, unknown, unknown]>([
  ["register", "write", 1, 1],
  ["set", "add", 5, 1],
  ["g-set", "add", 5, 1],
  ["g-counter", "add", 5, 5],
  ["txn-list-append", "txn", [["append", 1, 1]], [["append", 1, 1]]],
  ["kafka", "send", [["send", "k", 1]], [["send", "k", [0, 1]]]],
])("is unknown under %s if no answer was compared", (model, f, value, answer) => {
  const history = parseHistory(jsonLines(invoke(0, f, { value }), ok(0, f, { value: answer })));
  expect(checkHistory(history, { model }).verdict).toBe("unknown");
});

it("passes a user's model with a warning, unless it compares nothing", () => {
  const comparing = { init: () => null, step: () => ({ state: null, output: null }) };
  const blind = { init: () => null, step: () => ({ state: null }) };
  expect(check("only-reads", { model: comparing })).toMatchObject({
    verdict: "valid",
    notes: expect.arrayContaining([expect.stringMatching(/^Warning: The history has only reads/)]),
  });
  expect(check("only-reads", { model: blind }).verdict).toBe("unknown");
});

it("refuses to require evidence under Maelstrom's rules", () => {
  expect(() => check("fresh", { requireEvidence: true, maelstromRules: true })).toThrow(/leave one out/);
});
