/** Errors that say what the store found are judged as reads. */
import { describe, expect, it } from "vitest";
import { checkAnswers } from "../../../../shared/checks/check-answers.ts";
import { answered, asked, did } from "../../../../shared/checks/describe.ts";
import { errorsAsReads } from "../../../../shared/checks/answers/errors.ts";
import { historyToJsonLines } from "../../../../shared/checks/reading/json-lines.ts";
import type { History } from "../../../../shared/checks/types.ts";
import { noLimits } from "../histories.ts";
import { invoke, jsonLines, ok, read } from "../history-files.ts";

const failure = (f: string, value: unknown, error?: unknown, type = "fail") => [
  invoke(1, f, { key: "x", value }),
  { process: 1, type, f, error },
];
const write = [invoke(0, "write", { key: "x", value: 1 }), ok(0, "write")];
const afterWrite = (lines: object[]): History => read(jsonLines(...write, ...lines));

describe("the name of an error", () => {
  it.each<[unknown, string]>([
    [20, "key-does-not-exist"],
    ["not-found", "key-does-not-exist"],
    ["Key not found", "key-does-not-exist"],
    ["NoSuchKey: x", "key-does-not-exist"],
    [{ code: 20, text: "no" }, "key-does-not-exist"],
    [22, "precondition-failed"],
    ["compare_failed", "precondition-failed"],
    [["precondition-failed", "expected 4"], "precondition-failed"],
    ["node-not-found", "node-not-found"],
    [11, "11"],
  ])("%j is %s", (error, name) => {
    const history = read(jsonLines(...failure("read", null, error)));
    expect(history[0]!.error).toBe(name);
    expect(read(historyToJsonLines(history))[0]!.error).toBe(name);
  });

  it.each([
    '{:process 0 :type :invoke :f :read} {:process 0 :type :fail :f :read :error [:key-does-not-exist "no"]}',
    '0\t:invoke\t:read\tnil\n0\t:fail\t:read\tnil\t[:key-does-not-exist "no"]\n',
    '0\t:invoke\t:read\tnil\n0\t:fail\t:read\tnil\t[:key-does-not-exist "two\nlines"]\n',
    "0\t:invoke\t:read\tnil\n0\t:fail\t:read\tnil\tkey not found\n",
  ])("is read from %j", (text) => {
    expect(read(text)[0]!.error).toBe("key-does-not-exist");
  });
});

describe.each(["register-cas", "kv", "lin-kv"] as const)("after a write of 1, in %s", (model) => {
  it.each([
    ["a read finds no key", failure("read", null, 20), "invalid"],
    ["a cas finds no key", failure("cas", [2, 3], 20), "invalid"],
    ["a cas from 1 is refused", failure("cas", [1, 3], 22), "invalid"],
    ["a cas from 2 is refused", failure("cas", [2, 3], 22), "valid"],
    ["a cas fails without an error", failure("cas", [1, 3]), "valid"],
    ["a write finds no key", failure("write", 2, 20), "valid"],
    ["a read is not served", failure("read", null, 11), "valid"],
    ["a cas may have happened", failure("cas", [1, 3], 22, "info"), "valid"],
  ])("%s", (_, lines, verdict) => {
    const history = afterWrite(lines);
    expect(checkAnswers(model, history, noLimits).verdict).toBe(verdict);
    expect(checkAnswers(model, history, noLimits, { maelstromRules: true }).verdict).toBe("valid");
  });

  it("a key is missing only before it", () => {
    const history = read(jsonLines(...failure("cas", [2, 3], 20), ...write));
    expect(checkAnswers(model, history, noLimits).verdict).toBe("valid");
  });
});

it.each(["counter", "set"] as const)("a missing %s is an empty one", (model) => {
  const add = [invoke(0, "add", { key: "x", value: 1 }), ok(0, "add")];
  const missing = failure("read", null, "not-found");
  expect(checkAnswers(model, read(jsonLines(...missing, ...add)), noLimits).verdict).toBe("valid");
  expect(checkAnswers(model, read(jsonLines(...add, ...missing)), noLimits).verdict).toBe("invalid");
});

it("a proof tells of the failure that the history has", () => {
  const history = afterWrite(failure("cas", [2, 3], 20));
  const cas = errorsAsReads(history)[1]!;
  expect(cas).toMatchObject({ id: 1, f: "read", outcome: "ok", output: null });
  expect([asked(cas), answered(cas), did(cas)]).toEqual([
    "cas x from 2 to 3",
    "failed: key-does-not-exist",
    "process 1 asked to cas x from 2 to 3 and was told that the key does not exist (line 3)",
  ]);
  expect(checkAnswers("lin-kv", history, noLimits).counterExample!.operations).toEqual(history);
});
