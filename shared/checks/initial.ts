/**
 * Finds the most likely reason for a wrong "invalid": most recordings begin with a store that already holds something,
 * but a checker that is not told so assumes that the store was empty.
 */
import { checkAnswers } from "./check-answers.ts";
import { models } from "./model-table.ts";
import type { History, Limits, Operation, Verdict } from "./types.ts";
import { canonical, type Value } from "./value.ts";

const triedMax = 4;
/** Share of the limits of the check that each attempt may use. */
const share = 0.25;

export interface LikelyInitial {
  readonly value: Value;
  /**
   * True when the history is valid with this initial value. False when the only evidence is that nobody wrote the
   * value.
   */
  readonly explains: boolean;
}

const isAnswered = ({ f, outcome, output }: Operation) =>
  outcome === "ok" && output !== null && (f === "read" || f === "get");
const isWriteOf = (operation: Operation, read: Operation, value: string) =>
  operation.key === read.key && operation.f !== read.f && canonical(operation.input) === value;

/** The value that every object may have held before the first operation. Null when nothing suggests one. */
export function likelyInitial(
  name: keyof typeof models,
  history: History,
  { verdict, counterExample }: Verdict,
  limits: Limits,
): LikelyInitial | null {
  if (verdict !== "invalid" || !models[name].takesInitial) return null;
  const shown = (counterExample?.operations ?? []).filter(isAnswered);
  const keys = new Set(shown.map(({ key }) => key));
  const first = history.filter((operation) => isAnswered(operation) && keys.has(operation.key)).slice(0, 1);
  // Values that somebody wrote are left out, even if the write was recorded as failed: they have another explanation.
  const strange = [...shown, ...first].filter(
    (read) => !history.some((operation) => isWriteOf(operation, read, canonical(read.output))),
  );
  const values = [...new Map(strange.map(({ output }) => [canonical(output), output])).values()];
  const explains = (value: Value) => {
    try {
      const allowed = { ...limits, states: limits.states * share };
      return checkAnswers(name, history, allowed, { initial: value }).verdict === "valid";
    } catch {
      return false;
    }
  };
  const found = values.slice(0, triedMax).find(explains);
  if (found !== undefined) return { value: found, explains: true };
  const holdsOneValue = !["counter", "set", "list-append", "kv-append"].includes(name);
  return holdsOneValue && values.length > 0 ? { value: values[0]!, explains: false } : null;
}
