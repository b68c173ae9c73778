/** The blank clocks of an exercise, with what the student wrote and what the last check said. */
import { type Checked, checkClock } from "../../../shared/pictures/sketch/check.ts";
import type { Item, Sketch } from "../../../shared/pictures/sketch/types.ts";
import { answersOf, type ExerciseStore } from "./store.ts";

export interface Blank {
  readonly item: Item;
  readonly written: string;
  /** Null before a check, and for an answer that was changed since. */
  readonly checked: Checked | null;
}

export function blanksOf(sketch: Sketch, state: ExerciseStore): readonly Blank[] {
  const { checked, clocks } = state;
  return sketch.items.map((item, index) => {
    const written = answersOf(state)[index] ?? "";
    const isChecked = checked !== null && (checked[index] ?? "") === written;
    return { item, written, checked: isChecked ? checkClock(sketch, item, clocks, written) : null };
  });
}

export function scoreOf(blanks: readonly Blank[]): string {
  const count = (verdict: Checked["verdict"]) =>
    blanks.filter(({ checked }) => checked?.verdict === verdict).length;
  const [right, empty] = [count("right"), count("empty")];
  if (right === blanks.length) return `All ${right} clocks are right.`;
  const rest = empty === 0 ? "" : ` ${empty} ${empty === 1 ? "is" : "are"} still empty.`;
  return `${right} of ${blanks.length} clocks ${right === 1 ? "is" : "are"} right.${rest}`;
}

export const hintId = (index: number): string => `exercise-hint-${index}`;
export const fieldId = (index: number): string => `exercise-field-${index}`;
