import { expect, it } from "vitest";
import { AnswerLosses } from "../../../../../../main/kinds/system/lab/network/answer-losses.ts";
import { Links } from "../../../../../../main/kinds/system/lab/network/links.ts";
import type { Target } from "../../../../../../main/kinds/system/lab/network/target.ts";

it.each([
  [{}, [false, false, true, false]],
  [{ after: "EVAL" }, [true, false, true, false]],
])("refusals do not use up the times of the loss %j", (loss, expected) => {
  const losses = new AnswerLosses(new Links(["A", "B"]), () => undefined);
  const target = { server: { kind: "node", node: "B" } } as Target;
  losses.add(1, { ...loss, times: 1 });
  const taken = (["refused", "refused", "unknown", "unknown"] as const).map((effect) =>
    losses.take({ kind: "node", node: "A" }, target, { name: "EVAL", words: "EVAL", effect }),
  );
  expect(taken.map(Boolean)).toEqual(expected);
});
