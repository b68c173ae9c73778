/**
 * Finds the most likely reason for a wrong "invalid": most recordings begin with a store that already holds something,
 * but a checker that is not told so assumes that the store was empty.
 */
import { checkAnswers } from "../check-answers.ts";
import { models } from "../model-table.ts";
import { foundBy, writtenBy } from "../models/register.ts";
import type { History, Limits, Operation, Verdict } from "../types.ts";
import { canonical, type Value } from "../value.ts";

const triedMax = 4;
const shownMax = 20;
const clockEvery = 256;
/** Share of the limits of the check that each attempt may use. */
const share = 0.25;

export interface LikelyInitial {
  readonly value: Value;
  /**
   * True when the history is valid with this initial value. False when the only evidence is that nobody had written
   * the value.
   */
  readonly explains: boolean;
}

/** The models whose objects hold one value, which each write replaces. */
const ofOneValue = ["register", "register-cas", "kv", "lin-kv", "session", "causal"];

const hasFound = (operation: Operation) => (foundBy(operation) ?? null) !== null;

const nameOf = ({ key }: Operation, value: Value) => canonical([key, value]);

/**
 * The values in the answers that nobody wrote, or that were read before any write of their key had ended and before
 * their own write began. A write counts even if it was recorded as failed: its value has another explanation.
 */
function strangeValues(history: History, shown: History, limits: Limits): readonly Value[] {
  const keys = new Set(shown.map(({ key }) => key));
  const first = history.find((operation) => keys.has(operation.key) && hasFound(operation));
  const reads = [...shown.slice(0, shownMax), ...(first ? [first] : [])];
  /** When the first write of each value began, and when the first write of each key succeeded. */
  const [begun, overwritten] = [new Map<string, number>(), new Map<Operation["key"], number>()];
  const wanted = new Set(reads.map((read) => nameOf(read, foundBy(read)!)));
  for (const [index, operation] of history.entries()) {
    if (index % clockEvery === 0 && limits.isTimeUp()) return [];
    const { key, invoked, returned, outcome } = operation;
    const written = keys.has(key) ? writtenBy(operation) : undefined;
    if (written === undefined) continue;
    const name = nameOf(operation, written);
    if (wanted.has(name) && !begun.has(name)) begun.set(name, invoked);
    if (outcome === "ok") overwritten.set(key, Math.min(returned, overwritten.get(key) ?? Infinity));
  }
  const strange = reads.filter((read) => {
    const write = begun.get(nameOf(read, foundBy(read)!));
    const isEarly = read.invoked < (overwritten.get(read.key) ?? Infinity);
    return write === undefined || (isEarly && read.returned < write);
  });
  return [...new Map(strange.map((read) => [canonical(foundBy(read)!), foundBy(read)!])).values()];
}

/** The value that every object may have held before the first operation. Null when nothing suggests one. */
export function likelyInitial(
  name: keyof typeof models,
  history: History,
  { verdict, counterExample }: Verdict,
  limits: Limits,
): LikelyInitial | null {
  if (verdict !== "invalid" || !models[name].takesInitial) return null;
  const shown = (counterExample?.operations ?? []).filter(hasFound);
  const values = name === "mutex" ? [true] : strangeValues(history, shown, limits);
  const explains = (initial: Value) => {
    const allowed = { states: limits.states * share, isTimeUp: () => limits.isTimeUp() };
    try {
      return (
        !limits.isTimeUp() &&
        checkAnswers(name, history, allowed, { initial, onInvalid: stop }).verdict === "valid"
      );
    } catch {
      // The model takes no such value, or the history is invalid with it.
      return false;
    }
  };
  const found = values.slice(0, triedMax).find(explains);
  if (found !== undefined) return { value: found, explains: true };
  return ofOneValue.includes(name) && values.length > 0 ? { value: values[0]!, explains: false } : null;
}

/** Ends an attempt before it makes a proof that nobody would read. */
function stop(summary: string): never {
  throw new Error(summary);
}
