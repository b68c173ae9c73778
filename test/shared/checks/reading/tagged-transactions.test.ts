import { expect, it } from "vitest";
import { checkAnswers } from "../../../../shared/checks/check-answers.ts";
import { HistoryReader } from "../../../../shared/checks/reading/read-history.ts";

it.each([
  ["txn-rw-register", "[[:r 1 nil] [:r 2 nil]]", "[[:r 1 5] [:r 2 nil]]", "valid"],
  ["txn-rw-register", "[[:r 1 nil]]", "[[:r 1 6]]", "invalid"],
  ["register", "nil", "[[:w 1 5]]", "valid"],
] as const)("%s judges a read of %s that finds %s", (model, asked, found, verdict) => {
  const reader = new HistoryReader("tagged.edn");
  reader.push(`{:type :invoke, :f :write, :value [[:w 1 5]], :process 0}
{:type :ok, :f :write, :value [[:w 1 5]], :process 0}
{:type :invoke, :f :read, :value ${asked}, :process 0}
{:type :ok, :f :read, :value ${found}, :process 0}`);
  expect(checkAnswers(model, reader.end(), { states: 1e6, isTimeUp: () => false }).verdict).toBe(verdict);
});
