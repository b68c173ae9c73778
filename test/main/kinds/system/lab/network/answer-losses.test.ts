import { expect, it } from "vitest";
import { AnswerLosses } from "../../../../../../main/kinds/system/lab/network/answer-losses.ts";
import { Links } from "../../../../../../main/kinds/system/lab/network/links.ts";
import type { Exchange } from "../../../../../../shared/kinds/system/decoders/effects.ts";
import type { Target } from "../../../../../../main/kinds/system/lab/network/target.ts";

const eval1 = { name: "EVAL", words: "EVAL" };
const refused: Exchange = { ...eval1, effect: "refused" };
const write: Exchange = { ...eval1, effect: "write" };
const possible = (...doubts: string[]): Exchange => ({ ...eval1, effect: "unknown", doubts });

function taken(loss: object, exchanges: readonly Exchange[]): boolean[] {
  const losses = new AnswerLosses(new Links(["A", "B"]), () => undefined);
  const target = { server: { kind: "node", node: "B" } } as Target;
  losses.add(1, { ...loss, times: 1 });
  return exchanges.map((each) => losses.take({ kind: "node", node: "A" }, target, each) !== undefined);
}

it.each([
  [{}, [false, false, true, false]],
  [{ after: "EVAL" }, [true, false, true, false]],
])("refusals do not use up the times of the loss %j", (loss, expected) => {
  expect(taken(loss, [refused, refused, write, write])).toEqual(expected);
});

it("counts each possible write apart, until a write has used up the times", () => {
  const [round, pay] = [possible("round"), possible("pay")];
  expect(taken({}, [round, round, pay, pay, write, possible("book")])).toEqual([
    true,
    false,
    true,
    false,
    true,
    false,
  ]);
  expect(taken({}, [round, possible("round", "pay"), pay])).toEqual([true, true, false]);
});

it("hits a possible write that `after` names like a write", () => {
  expect(taken({ after: "EVAL" }, [possible("a"), possible("b"), write])).toEqual([true, false, false]);
});

it("lets scripts through that differ each time, so that a write is reached", () => {
  const scripts = Array.from({ length: 100 }, (_, index) => possible(`script ${index}`));
  expect(taken({}, [...scripts, write]).slice(-2)).toEqual([false, true]);
});

it("lets a write that changed nothing use up the times", () => {
  expect(taken({}, [{ ...write, actualEffect: "none" }, write])).toEqual([true, false]);
});
