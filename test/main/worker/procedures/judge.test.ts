import { expect, it } from "vitest";
import { amountsIn } from "./clients.ts";
import { type Entry, type Finding, judge, type Write } from "./judge.ts";

const put = (value: string | null, ...replaces: string[]): Write => ({
  kind: "write",
  key: "k",
  value,
  replaces,
  isAcknowledged: true,
});
const remove = (...replaces: string[]): Write => put(null, ...replaces);
const unanswered = (write: Write): Write => ({ ...write, isAcknowledged: false });
const loss = (from: number, to: number): Entry => ({ kind: "loss", from, to });

const anomalies = (record: readonly Entry[], values: readonly string[]): Finding["anomaly"][] =>
  judge([...record, { kind: "read", key: "k", values, node: "node-1" }]).map(({ anomaly }) => anomaly);

/** Each letter is a value. */
const answers = ["", "a", "b", "c", "ab", "ac", "bc", "abc"];

it.each<[string, Entry[], string[]]>([
  ["a write of another key", [{ ...put("a"), key: "other" }], [""]],
  ["concurrent writes", [put("a"), put("b")], ["ab"]],
  ["a write that saw one sibling", [put("a"), put("b"), put("c", "a")], ["bc"]],
  ["a delete that saw one sibling", [put("a"), put("b"), remove("a")], ["b"]],
  ["an unanswered sibling", [put("a"), unanswered(put("b"))], ["a", "ab"]],
  ["an unanswered overwrite", [put("a"), unanswered(put("b", "a"))], ["a", "b"]],
  ["an unanswered delete", [put("a"), unanswered(remove("a"))], ["", "a"]],
  ["the overwrite of an unanswered one", [put("a"), unanswered(put("b", "a")), put("c", "b")], ["c"]],
  ["two unanswered writes", [put("a"), unanswered(put("b", "a")), unanswered(remove("b"))], ["", "a", "b"]],
  ["a restore", [put("a"), put("b", "a"), remove("b"), loss(1, 3), put("c")], ["ac"]],
  ["a gap", [put("a"), put("b"), put("c"), loss(1, 2)], ["ac"]],
])("accepts only the right answers after %s", (_, record, right) => {
  expect(answers.filter((answer) => anomalies(record, answer.split("")).length === 0)).toEqual(right);
});

it("names each anomaly", () => {
  const record = [put("a"), put("b", "a"), remove("b"), put("c"), put("d")];
  expect(anomalies(record, ["a", "b", "d", "d", "e"])).toEqual([
    "missing",
    "replaced, but read",
    "deleted, but read",
    "read twice",
    "not written",
  ]);
});

it("does not excuse a wrong read by a later loss", () => {
  const stale: Entry = { kind: "read", key: "k", values: [], node: "node-1" };
  expect(anomalies([put("a"), stale, loss(0, 2)], [])).toEqual(["missing"]);
});

it("accepts only the right sums of a counter", () => {
  const record = [put("1"), unanswered(put("4")), put("16")];
  const sums = [...Array.from({ length: 200 }, (_, index) => String(index - 100)), "17.5", "many"];
  expect(sums.filter((sum) => anomalies(record, amountsIn(sum)).length === 0)).toEqual(["17", "21"]);
});
