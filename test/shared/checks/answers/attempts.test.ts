/** A write that a client repeats under one name is one write, wherever the history comes from. */
import { describe, expect, it } from "vitest";
import { checkAnswers } from "../../../../shared/checks/check-answers.ts";
import type { ModelName } from "../../../../shared/checks/model-table.ts";
import { historyToJsonLines } from "../../../../shared/checks/reading/json-lines.ts";
import { SessionHistory } from "../../../../shared/checks/recorded/session-history.ts";
import type { History } from "../../../../shared/checks/types.ts";
import { asKey, asNodeId, asRequestId } from "../../../../shared/ids.ts";
import { storeHistoryOf } from "../../../../shared/kinds/store/scenario/client.ts";
import type { Detail, TraceEvent } from "../../../../shared/events/event.ts";
import { callOf, get, put } from "../../scenario/expectations/record.ts";
import { failed } from "../../scenario/scripted-world.ts";
import { noLimits } from "../histories.ts";
import { notesOn, read } from "../history-files.ts";

const verdictOf = (history: History, model: ModelName = "kv") =>
  checkAnswers(model, history, noLimits).verdict;

/** `A put red t` begins under the token t; `A ok`, `A info` and `A fail` end it, `A ok red` answers a get. */
const lines = (text: string) => {
  const under = new Map<string, string>();
  return text
    .split(";")
    .map((part) => {
      const [process = "", word = "", value = null, token] = part.trim().split(" ");
      const isReturn = ["ok", "info", "fail"].includes(word);
      if (!isReturn) under.set(process, word);
      const f = under.get(process);
      return JSON.stringify({ process, type: isReturn ? word : "invoke", f, key: "lamp", value, token });
    })
    .join("\n");
};

describe("a write repeated under its token", () => {
  it.each([
    [
      "after it was answered",
      "A put red t; A ok; A put blue; A ok; A put red t; A ok; B get; B ok blue",
      "valid",
    ],
    ["and never seen", "A put red t; A info; A put red t; A ok; B get; B ok", "invalid"],
    [
      "and answered by the second attempt",
      "A put red t; A info; A put red t; A ok; B get; B ok red",
      "valid",
    ],
    [
      "that took effect before its second attempt",
      "A put red t; A info; A put blue; A ok; A put red t; A ok; B get; B ok blue",
      "valid",
    ],
    [
      "that failed first",
      "A put red t; A fail; A put blue; A ok; A put red t; A ok; B get; B ok blue",
      "invalid",
    ],
    ["without an answer", "A put red t; A info; A put red t; A info; B get; B ok; B get; B ok red", "valid"],
    [
      "without a token it is two",
      "A put red; A ok; A put blue; A ok; A put red; A ok; B get; B ok blue",
      "invalid",
    ],
  ])("%s", (_, text, verdict) => {
    expect(verdictOf(read(lines(text)))).toBe(verdict);
  });

  it("tells sessions no order that the client did not make", () => {
    const text =
      "A put red t; A info; A put blue; A ok; A put red t; A ok; A get; A ok blue; A get; A ok red";
    for (const model of ["session", "causal"] as const)
      expect(verdictOf(read(lines(text)), model)).toBe("valid");
  });

  it("is one in the calls of a run", () => {
    const again = { ...put("lamp", "red"), token: "t" };
    const calls = [
      callOf("A", again),
      callOf("A", put("lamp", "blue")),
      callOf("A", again),
      callOf("A", get("lamp"), { values: ["blue"] }),
    ];
    expect(verdictOf(storeHistoryOf({ calls, events: [] }))).toBe("valid");
    const late = [
      callOf("A", again, { answer: failed(false), outcome: "unknown" }),
      callOf("A", again),
      callOf("A", get("lamp"), { values: [] }),
    ];
    expect(verdictOf(storeHistoryOf({ calls: late, events: [] }))).toBe("invalid");
  });
});

const marked = (text: string) => lines(text).replaceAll('"token":"t"', '"token":"t","may-repeat?":true');

describe("a write whose attempts may each take effect", () => {
  const retried = "A put red t; A info; A put red t; A ok";
  const blue = "B put blue; B ok; B get; B ok blue";

  it.each([
    ["comes back late", `${retried}; ${blue}; B get; B ok red`, "valid", "invalid"],
    [
      "comes back without any answer",
      `A put red t; A info; A put red t; A info; B get; B ok red; ${blue}; B get; B ok red`,
      "valid",
      "invalid",
    ],
    [
      "was acknowledged for its first attempt",
      `A put red t; A info; B get; B ok red; ${blue}; A put red t; A ok; B get; B ok blue`,
      "valid",
      "valid",
    ],
    ["is lost", `${retried}; B get; B ok`, "invalid", "invalid"],
    [
      "comes back after a rejected attempt",
      `A put red t; A fail; A put red t; A ok; ${blue}; B get; B ok red`,
      "invalid",
      "invalid",
    ],
    [
      "comes back more often than it was sent",
      `${retried}; B get; B ok red; ${blue}; B get; B ok red; C put green; C ok; B get; B ok red`,
      "invalid",
      "invalid",
    ],
  ])("%s", (_, text, withMark, withoutMark) => {
    const history = read(marked(text));
    expect(verdictOf(history)).toBe(withMark);
    expect(verdictOf(read(historyToJsonLines(history)))).toBe(withMark);
    expect(verdictOf(read(lines(text)))).toBe(withoutMark);
  });

  it("has a mark that is neither true nor false pointed out", () => {
    expect(notesOn(marked(retried).replace("true", '"yes"')).join()).toMatch(
      /may-repeat\?.* must be true or false/,
    );
  });
});

const txn = (type: string, value: unknown, token?: string) =>
  JSON.stringify({ process: token === undefined ? "B" : "A", type, f: "txn", value, token });
const call = (value: unknown, answer: unknown, token?: string) => [
  txn("invoke", value, token),
  txn(answer === null ? "info" : "ok", answer, token),
];
const verdictOfCalls = (...calls: string[][]) => verdictOf(read(calls.flat().join("\n")), "txn-rw-register");

describe("a transaction repeated under its token", () => {
  const [write, other, reads] = [["w", "x", 1], ["w", "x", 2], (value: unknown) => ["r", "y", value]];

  it("has its second answer judged", () => {
    const first = call([reads(null)], [reads(null)], "t");
    expect(verdictOfCalls(first, first)).toBe("valid");
    expect(verdictOfCalls(first, call([reads(null)], [reads(9)], "t"))).toBe("invalid");
  });

  it.each([
    [1, "invalid"],
    [2, "valid"],
  ])("is the branch that its answer names, so a read of %i is %s", (value, verdict) => {
    const attempts = [call([write, other], null, "t"), call([other], [other], "t")];
    expect(verdictOfCalls(...attempts, call([["r", "x", null]], [["r", "x", value]]))).toBe(verdict);
  });
});

let seq = 0;
const event = (request: string, op: "put" | "get", name: string, detail: Detail): TraceEvent => ({
  node: asNodeId("A"),
  life: 1,
  seq: ++seq,
  at: seq,
  type: "local",
  op,
  name,
  clock: { A: seq },
  key: asKey("lamp"),
  request: asRequestId(request),
  detail,
});

const sessionOf = (...events: readonly TraceEvent[]) => {
  const history = new SessionHistory("s.lightcone");
  for (const one of events) history.add(one);
  return history.finish(false);
};

describe("a recorded session", () => {
  it("tells a repeated write by the version that it had written before", () => {
    const history = sessionOf(
      event("1", "put", "request", { value: "red" }),
      event("1", "put", "stored", { dot: "A:1" }),
      event("1", "put", "reply", { ok: true }),
      event("2", "put", "request", { value: "blue" }),
      event("2", "put", "stored", { dot: "A:2" }),
      event("2", "put", "reply", { ok: true }),
      event("3", "put", "request", { value: "red" }),
      event("3", "put", "repeated", { token: "t", dot: "A:1" }),
      event("3", "put", "reply", { ok: true }),
      event("4", "get", "request", {}),
      event("4", "get", "reply", { ok: true, values: ["blue"] }),
    );
    expect(history.map(({ token }) => token)).toEqual(["A:1", undefined, "A:1", undefined]);
    expect(verdictOf(history)).toBe("valid");
  });

  it("compares long values by their digests", () => {
    for (const [digest, verdict] of [
      ["aa", "valid"],
      ["bb", "invalid"],
    ]) {
      const history = sessionOf(
        event("1", "put", "request", { digest: "long… (300 characters, SHA-256 aa)" }),
        event("1", "put", "reply", { ok: true }),
        event("2", "get", "request", {}),
        event("2", "get", "reply", { ok: true, digests: [`long… (300 characters, SHA-256 ${digest})`] }),
      );
      expect(verdictOf(history), digest).toBe(verdict);
    }
  });
});
