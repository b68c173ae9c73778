/** The sentences of an explanation, as the pages and the terminal get them. */
import { expect, it } from "vitest";
import { checkAnswers } from "../../../shared/checks/check-answers.ts";
import { explainWithList } from "../../../shared/explain/with-list.ts";
import { proofLines } from "../../../shared/report/explanation-lines.ts";
import { noLimits } from "../checks/histories.ts";
import { historyOf } from "../checks/linearizability/histories.ts";

it("the terminal sums up a long argument about orders, and keeps the judge's other sentences", () => {
  const history = historyOf(
    "A write 1; B write 2; A ok; B ok; A read; B read; A ok 1; B ok 2; A write 3; A ok",
  );
  const refuted = checkAnswers("register", history, noLimits);
  const { why } = refuted.counterExample!;
  const found = [refuted.summary, ...why, "A node was slow."].join(" ");
  const list = { rule: "", unit: "line", lanes: [], steps: [] } as const;
  const explanation = explainWithList({ found, proof: [], refuted }, () => list);
  expect(explanation.sentences).toHaveLength(why.length + 1);
  const text = proofLines(explanation).join("\n");
  expect(text).toMatch(/^ {2}The longest order.*\n.*cannot be next[^]*A node was slow\.$/);
  expect(text).not.toContain("had returned before");
});
