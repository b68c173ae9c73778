import { expect, it } from "vitest";
import { historyToJsonLines, JsonLinesReader } from "../../../shared/checks/reading/json-lines.ts";
import type { Operation } from "../../../shared/checks/types.ts";
import { timingOf, timingRows } from "../../../shared/report/timing.ts";

const operation = (ms: number, more: Partial<Operation> = {}): Operation => ({
  id: 0,
  process: "0",
  f: "read",
  key: null,
  input: null,
  output: null,
  outcome: "ok",
  invoked: 0,
  returned: 1,
  invokedNs: 5e6,
  returnedNs: (5 + ms) * 1e6,
  ...more,
});

it("takes the quantiles of the successful operations only, by nearest rank", () => {
  const reads = Array.from({ length: 200 }, (_, index) => operation(200 - index));
  expect(timingOf([...reads, operation(9_000, { outcome: "fail" })]).latencies).toEqual([
    { f: "read", count: 200, median: 100, p95: 190, p99: 198, max: 200 },
  ]);
});

it("counts errors by function and name, however a name is spelled", () => {
  const failed = (error: string) => operation(1, { f: "cas", outcome: "fail", error });
  const history = [
    operation(1, { outcome: "unknown" }),
    failed("22"),
    failed("precondition-failed"),
    failed("abort"),
  ];
  expect(timingRows(timingOf(history))).toEqual([
    ["errors", "cas: 2 × precondition-failed"],
    ["", "read: 1 × no answer (outcome unknown)"],
    ["", "cas: 1 × abort"],
  ]);
});

it("groups what a call has thrown by its text, without ids, also after the way through a file", () => {
  const texts = [
    "status 500",
    "status 503",
    "a\n  \u001Bb",
    ...[1, 2, 3, 4].map((id) => `409: seat-${id} is taken`),
  ];
  const history = texts.map((reason, id) =>
    operation(0, { id, invoked: 2 * id, returned: 2 * id + 1, outcome: "fail", error: "error", reason }),
  );
  const reader = new JsonLinesReader("history.jsonl");
  reader.push(historyToJsonLines(history));
  expect(timingRows(timingOf(reader.end())).map(([, text]) => text)).toEqual([
    "read: 4 × error: 409: … is taken",
    "read: 1 × error: status 500",
    "read: 1 × error: status 503",
    "read: 1 × error: a \\u001bb",
  ]);
});

it("invents no latency for a history without times", () => {
  expect(timingOf([operation(0, { invokedNs: 0, returnedNs: 0 })]).latencies).toEqual([]);
});
