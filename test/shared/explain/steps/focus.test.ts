/** The topic of a proof whose operations have no keys. */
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
