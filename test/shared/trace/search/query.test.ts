import { expect, it } from "vitest";
import { asKey } from "../../../../shared/ids.ts";
import {
  plainTermsOf,
  queryOf,
  requiredWords,
  termsOf,
  withSelected,
} from "../../../../shared/trace/search/query.ts";
import { recorded, TraceBuilder } from "../events.ts";

const trace = new TraceBuilder();
trace.local("node-2", "request", { op: "put", key: asKey("user:1"), detail: { value: "John Doe" } });
trace.now += 12_000;
trace.send("node-2", "node-1", "m", { op: "put", key: asKey("user:1") });
trace.local("node-12", "reaped", { detail: { keys: ["node:7", "user:12"] } });
trace.receive("node-1", "m");
const { eventLog, causality } = recorded(trace.events);
const queried = (text: string) => queryOf(termsOf(text), { eventLog, order: causality });

it.each([
  ["node:n2 kind:put key:user:* after:12s", [2]],
  ["NODE:node-1", [4]],
  ["node:n1,n12", [3, 4]],
  ["-kind:local peer:n2", [4]],
  ["key:user:1", [1, 2]],
  ["key:*r*2", [3]],
  ["key:user:1*1", []],
  ["user:1 -john", [2, 3]],
  ['value:"john doe"', [1]],
  ['"John D', [1]],
  ['"node:7"', [3]],
  ['"value":"john', [1]],
  ["before:0:12", [1]],
  ["past:4", [1, 2]],
  ["future:2", [4]],
  ["concurrent:2", [3]],
  ["event:3 kind:", [3]],
  ["key:.*(", []],
])("%s finds %j", (text, ids) => {
  expect(eventLog.all.filter(queried(text).isMatch).map(({ id }) => id)).toEqual(ids);
});

it("says what is wrong with a query", () => {
  expect(queried("after:noon").problem).toBe(
    "“after:” takes a time since the first event, like 250ms, 12s or 1:30.",
  );
  expect(queried("past:9").problem).toContain("9 is not among these events");
  expect(queried(withSelected("past:selected", null)).problem).toContain("needs a selected event");
  expect(withSelected("selected -past:selected", 4)).toBe("selected -past:4");
});

it("requires only words that every match has", () => {
  expect(requiredWords(termsOf("node:n2 key:user:*x -a key:b,c word"))).toEqual(["user:", "x", "word"]);
  expect(requiredWords(plainTermsOf("node:7 -1"))).toEqual(["node:7", "-1"]);
});
