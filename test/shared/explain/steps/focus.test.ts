/** The topic of a proof, and the operations that it takes. */
import { expect, it } from "vitest";
import { checkAnswers } from "../../../../shared/checks/check-answers.ts";
import { focusOn } from "../../../../shared/explain/steps/focus.ts";
import { noLimits } from "../../checks/histories.ts";
import { historyOf } from "../../checks/linearizability/histories.ts";

it.each([
  ["register", 'A write "a"; A ok; A write "b"; A ok; B read; B ok "a"', []],
  ["queue", 'A enqueue "a"; A ok; A enqueue "b"; A ok; B dequeue; B ok "b"', ["a", "b"]],
] as const)("only the texts of a collection are elements: %s", (model, text, elements) => {
  const history = historyOf(text);
  const { counterExample } = checkAnswers(model, history, noLimits);
  expect(focusOn(counterExample!, history).topic).toEqual({ keys: [], elements });
});

it.each([
  ["takes the last earlier write if the span has none", "", [2]],
  ["takes no earlier write if the span has one", "A write 3; A ok; ", [3]],
])("under a user's model, a proof of two reads %s", (_, between, inputs) => {
  const history = historyOf(
    `A write 1; A ok; A write 2; A ok; B read; B ok 2; B read; B ok 2; ${between}B read; B ok 0`,
  ).map((each) => ({ ...each, access: each.f === "read" ? ("read" as const) : ("write" as const) }));
  const reads = history.filter(({ f }) => f === "read").slice(-2);
  const { operations } = focusOn({ operations: reads, why: [], events: [], leftOut: 3 }, history);
  expect(operations.filter(({ f }) => f === "write").map(({ input }) => input)).toEqual(inputs);
});

it("begins at the cited operations if all of them are writes", () => {
  const history = historyOf("A write 1; A ok; A write 2; A ok; A write 3; B write 3; A ok; B ok");
  const { operations } = focusOn({ operations: history.slice(-2), why: [], events: [] }, history);
  expect(operations.map(({ input }) => input)).toEqual([3, 3]);
});

it("names the order that an expected answer assumes, if operations overlap", () => {
  const history = historyOf("A write 1; B write 2; A ok; B ok; B read; B ok 3").map((each) => ({
    ...each,
    access: each.f === "read" ? ("read" as const) : ("write" as const),
  }));
  const blame = { operation: history[2]!.id, reason: "must answer 2" };
  const steps = history.slice(0, 2).map(({ id }) => ({ operation: id, state: "" }));
  const order = { object: "x", steps, blocked: [blame] };
  const { wrong } = focusOn({ operations: history, why: [], events: [], blame, order }, history);
  expect(wrong.get(blame.operation)).toMatch(
    /^after the order “write.* by A, write.* by B”, it must answer 2;/,
  );
});
