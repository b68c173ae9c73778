/** Keys that were written with an Idempotency-Key many times. */
import * as fc from "fast-check";
import { type IdempotencyRecord, type KeyState, marksMax } from "../../../shared/clock/dotted.ts";
import { asNodeId } from "../../../shared/ids.ts";

const node = asNodeId("node-1");
const markOf = (n: number): IdempotencyRecord => ({
  token: `request-${n}`,
  dot: { node, counter: n },
  at: n,
});

/** The state after so many puts. */
export function markedState(puts: number): Required<KeyState> {
  const length = Math.min(puts, marksMax);
  return {
    context: { [node]: puts },
    versions: [{ dot: { node, counter: puts }, value: `v${puts}`, at: puts }],
    marks: Array.from({ length }, (_, index) => markOf(puts - length + index + 1)),
  };
}

const oddity = fc.constantFrom(
  { token: "other" },
  { at: 3 },
  { tick: 1 },
  { added: 2 },
  { dot: markOf(7).dot },
);

/** States that mostly differ in a few marks. Some have few marks, and some a mark that is changed or out of order. */
export const similarState: fc.Arbitrary<KeyState> = fc
  .tuple(fc.integer({ min: 30, max: 50 }), fc.array(fc.nat(50), { maxLength: 4 }), fc.nat(200), oddity)
  .map(([puts, missing, odd, change]) => {
    const state = markedState(puts);
    const marks = state.marks
      .map((mark, index) => (index === odd ? { ...mark, ...change } : mark))
      .filter((_, index) => !missing.includes(index));
    return { ...state, marks };
  });
