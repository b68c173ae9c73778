/** Nothing in a history is dropped: a field or an answer is used, refused, or named in a note. */
import { describe, expect, it } from "vitest";
import { checkAnswers } from "../../../../shared/checks/check-answers.ts";
import type { ModelName } from "../../../../shared/checks/model-table.ts";
import { isHistory } from "../../../../shared/checks/reading/read-history.ts";
import { noLimits } from "../histories.ts";
import { invoke, jsonLines, notesOn, ok, read, refusal } from "../history-files.ts";

const call = (f: string, request: object, answer: object = {}) =>
  jsonLines(invoke(0, f, request), ok(0, f, answer));
const put = (request: object, answer: object = {}) => call("put", { key: "x", value: 1, ...request }, answer);
const check = (model: ModelName, text: string) => checkAnswers(model, read(text), noLimits);

describe("a field that is not known", () => {
  it.each([
    [call("write", { input: 1 }), /line 1: "input" is not a field of a history; name it "value"/],
    [call("read", {}, { value: null, result: 7 }), /line 2: "result" .* name it "value"/],
    [call("read", {}, { Value: 7 }), /line 2: "Value" .* name it "value"/],
    [call("read", {}, { got: 7 }), /line 2: this ok of a read has "got" but no "value"/],
    [call("cas", { from: 1, to: 2 }), /line 1: this invoke of a cas has "from" but no "value"/],
    [call("write", { k: "x", value: 1 }), /line 1: "k" .* name it "key"/],
    [call("read", { final: true }), /line 1: "final" .* name it "final\?"/],
    [
      call("cas", { value: [1, 2] }, { value: [1, 2], success: false }),
      /line 2: "success" is false on an ok/,
    ],
    ["{:process 0 :type :invoke :f :write :val 1}", /line 1: :val .* name it :value/],
    ...["ifVersion", "if-match", "expected", "cond", "prev_value", "create_if_not_exists", "nx"].map(
      (name): [string, RegExp] => [put({ [name]: 1 }), /line 1: .* looks like a condition/],
    ),
  ])("is refused in %s", (text, sentence) => {
    expect(refusal(text)).toMatch(sentence);
  });

  it("is named once otherwise", () => {
    const reads = call("read", {}, { latency: 3 }) + call("read", { host: "a" }, { value: 1, latency: 4 });
    expect(notesOn(reads)).toEqual([
      'The fields "latency" (line 2) and "host" (line 3) are not known, and were not checked.',
    ]);
  });

  it("needs no note if Jepsen writes it, if it is null, or if it is of the nemesis", () => {
    const text = put({ "op-index": 1, input: null }, { exception: {}, error: "" });
    expect(notesOn(text + jsonLines({ process: "nemesis", type: "info", f: "kill", if: 1 }))).toEqual([]);
  });
});

describe("a known field", () => {
  it.each([
    ...[
      { version: "0" },
      { version: -1 },
      { version: 0.5 },
      { version: 0, value: 1 },
      { absent: true },
      {},
      0,
    ].map((condition): [string, RegExp] => [put({ if: condition }), /line 1: "if" must have one field/]),
    [call("get", { if: { version: 0 } }), /line 1: "if" is judged only on a put/],
    [put({}, { if: { version: 0 } }), /line 2: the field "if" belongs on the invocation/],
    [put({ if: { version: 1 } }, { if: { version: 0 } }), /line 2: the field "if" belongs/],
    [put({ version: 7 }), /line 1: "version" belongs on an ok/],
    [
      put({ if: { version: 0 } }, { error: "compare_failed" }),
      /line 2: "error" is precondition-failed, so the type/,
    ],
  ])("is refused in %s", (text, sentence) => {
    expect(refusal(text)).toMatch(sentence);
  });

  it.each([
    [put({ node: { host: "a" } }), /"node" \(line 1\) was ignored: it must be a string/],
    [put({}, { version: "7" }), /"version" \(line 2\) .* must be a whole number/],
    [put({ token: [1] }), /"token" \(line 1\) .* must be/],
    [put({}, { token: "t" }), /token \(line 2\) .* belongs on the invocation/],
    [call("read", { token: "t" }), /"token" \(line 1\) .* identifies a retried write/],
    [call("read", { "final?": "yes" }), /must be true or false/],
    [call("read", {}, { "final?": true }), /belongs on the invocation/],
    [put({ "final?": true }), /marks a read/],
    [put({ "client-name": ["a"] }), /"client-name" \(line 1\) .* must be/],
    [put({ events: [{ node: 1 }] }), /"events" \(line 1\) .* must be a list/],
  ])("is ignored with one note in %s", (text, sentence) => {
    expect(notesOn(text + text)).toEqual([expect.stringMatching(sentence)]);
  });

  it("may be left out if it is the f of a transaction, as in Elle", () => {
    const text = "{:process 0 :type :invoke :value [[:r 1 nil]]}\n{:process 0 :type :ok :value [[:r 1 [2]]]}";
    expect(isHistory(text)).toBe(true);
    expect(check("txn-list-append", text).verdict).toBe("invalid");
    expect(refusal("{:process 0 :type :invoke :value [1 2]}")).toMatch(/:f must name/);
  });

  it("may be repeated by the return, as Jepsen does", () => {
    const fields = { if: { version: 0 }, token: 7, "client-name": "ann" };
    expect(read(put(fields, fields))).toMatchObject([{ if: { version: 0 }, token: "7", process: "ann" }]);
  });

  it("is named if it is the error of a success", () => {
    expect(notesOn(put({}, { error: "timeout" }))).toEqual([expect.stringMatching(/^Line 2 has an error/)]);
  });

  it.each(["register", "lin-kv", "session", "causal"] as const)(
    "is not ignored by %s if it is a condition",
    (model) => {
      const text =
        call("write", { key: "x", value: 1, if: { version: 0 } }) + call("read", { key: "x" }, { value: 1 });
      expect(check(model, text)).toMatchObject({
        verdict: "unknown",
        summary: expect.stringContaining("not judged"),
      });
    },
  );
});

describe("attempts with one token", () => {
  it.each([{ value: 2 }, { if: { version: 0 } }])("are refused if one has %j", (other) => {
    expect(() => check("kv", put({ token: 1 }) + put({ token: 1, ...other }))).toThrow(
      /^Two different writes have the token 1: put 1 to x \(line 1\) and .* \(line 3\)/,
    );
  });

  it("stay apart if they were answered differently", () => {
    const dequeue = (value: number) => call("dequeue", { token: "t" }, { value });
    expect(check("queue", call("enqueue", { value: 1 }) + dequeue(1) + dequeue(1)).verdict).toBe("valid");
    expect(check("queue", call("enqueue", { value: 1 }) + dequeue(1) + dequeue(9)).verdict).toBe("invalid");
  });
});

const answered = (f: string, value: unknown, answer: unknown) =>
  call(f, { key: "x", value }, { value: answer });

describe("an acknowledgement", () => {
  const transfer = { from: 0, to: 1, amount: 5 };

  it.each<[ModelName, string, unknown, unknown]>([
    ["register", "write", 1, false],
    ["register", "write", null, 1],
    ["register-cas", "cas", [1, 2], [1, 3]],
    ["register-cas", "cas", [1, 2], 0],
    ["broadcast", "broadcast", 1, false],
    ["bank", "transfer", transfer, { ...transfer, amount: 6 }],
  ])("in %s of %s %j with %j is refused", (model, f, value, answer) => {
    expect(() => check(model, answered(f, value, answer))).toThrow(/\(line 1\) was acknowledged with/);
  });

  it.each<[ModelName, string, unknown, unknown, boolean]>([
    ["register", "write", 1, "OK", false],
    ["register", "write", false, false, false],
    ["register", "write", 1, { type: "write_ok" }, true],
    ["register-cas", "cas", [1, 2], false, false],
    ["kv-append", "append", "b", "ab", true],
    ["kv-append", "append", "b", "", false],
    ["register", "write", 1, 2, true],
    ["register", "write", 1, "1", true],
    ["session", "put", "a", "b", true],
    ["kv-append", "append", "a", "b", true],
    ["queue", "enqueue", 1, 2, true],
    ["kv", "delete", null, 1, true],
    ["register", "read", 1, null, true],
  ])("in %s of %s %j with %j is taken, with a note: %s", (model, f, value, answer, hasNote) => {
    const { verdict, notes = [] } = check(model, answered(f, value, answer));
    expect([verdict, notes.some((note) => note.includes("not checked"))]).toEqual(["valid", hasNote]);
  });

  it("is not mistaken for the value that a read asked for", () => {
    const { counterExample } = check(
      "register",
      call("write", { value: 1 }) + call("read", { value: 1 }, { value: 5 }),
    );
    expect(counterExample!.why.join(" ")).not.toContain("read of 1");
    expect(counterExample!.operations.at(-1)).toMatchObject({ input: null, output: 5 });
  });
});
