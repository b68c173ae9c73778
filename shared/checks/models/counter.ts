/**
 * A number that can be read and added to. Additions commute, so the state is only how many of each kind are done.
 *
 * Sums are exact, as for money. If there are fractions, or sums beyond the whole numbers that JavaScript can tell
 * apart, all numbers of the history are counted in the largest unit of which each is a whole multiple.
 *
 * An addition may be answered in three ways. Jepsen repeats the amount, Redis's INCR answers the new value, and a
 * fetch-and-add answers the old one. A history does not say which it means. So if all answers of `add`, or all of `inc`,
 * repeat their requests, they are acknowledgements. Otherwise they must be the new value throughout the history, or the
 * old value throughout.
 */
import { listed } from "../../text/listed.ts";
import { commonOver, type Fraction, fraction, fractionOf, valueOfFraction } from "../sums/exact.ts";
import type { History, Operation } from "../types.ts";
import { canonical, isNumber, type Numeral, type Value } from "../value.ts";
import {
  type Action,
  isAcknowledgement,
  isUnknown,
  type Model,
  type Pace,
  showsNothing,
  unknownFunction,
  wrongShape,
} from "./model.ts";

type Amount = number | Numeral;

interface Request {
  /** Null for a read. */
  readonly amount: Amount | null;
  /** Null when the answer does not show the counter. */
  readonly answer: Amount | null;
}

/** Which additions answer with the value of the counter, and with which. */
interface Convention {
  readonly functions: readonly string[];
  readonly value: "new" | "old";
}

const isFinite = (value: Value): value is Amount =>
  typeof value === "number" ? Number.isFinite(value) : isNumber(value) && fractionOf(value) !== null;

function verify(operation: Operation): void {
  const { f, input, output, outcome } = operation;
  if (f !== "add" && f !== "inc" && f !== "read")
    throw unknownFunction("counter", ["add", "inc", "read"], operation);
  const hasAmount = f === "add" || (f === "inc" && input !== null);
  if (hasAmount && !isFinite(input)) throw wrongShape(operation, "input", "a number");
  if (outcome === "ok" && !isNumber(output) && (f === "read" || !isAcknowledgement(operation)))
    throw wrongShape(operation, "output", "a number");
}

function requestOf({ f, input, output }: Operation, { functions }: Convention): Request {
  const answer = isNumber(output) && (f === "read" || functions.includes(f)) ? output : null;
  return { amount: f === "read" ? null : ((input ?? 1) as Amount), answer };
}

/** How amounts are written as states, and how they are added. */
interface Counting {
  /** Null for a number that is not finite. */
  readonly stateOf: (amount: Amount) => string | null;
  readonly adding: (units: string) => (state: string) => string;
  readonly show: (state: string) => string;
}

const wholeNumbers: Counting = {
  stateOf: String,
  adding: (units) => {
    const amount = Number(units);
    return (state) => String(Number(state) + amount);
  },
  show: (state) => state,
};

function inUnits(amounts: readonly Amount[], pace: Pace): Counting {
  let over = 1n;
  for (const amount of amounts) {
    pace(workOfFraction);
    over = commonOver([{ count: 1n, over }, fractionOf(amount) ?? { count: 1n, over }]);
  }
  const unitsIn = (found: Fraction) => found.count * (over / found.over);
  return {
    stateOf: (amount) => {
      pace(workOfFraction);
      const found = fractionOf(amount);
      return found && String(unitsIn(found));
    },
    adding: (units) => (state) => String(BigInt(state) + BigInt(units)),
    show: (state) => canonical(valueOfFraction(fraction(BigInt(state), over))),
  };
}

const workOfFraction = 16;

function countingOf(amounts: readonly Amount[], pace: Pace): Counting {
  let reach = 0;
  for (const amount of amounts) reach += typeof amount === "number" ? Math.abs(amount) : Number.NaN;
  const isWhole = reach <= Number.MAX_SAFE_INTEGER && amounts.every(Number.isInteger);
  return isWhole ? wholeNumbers : inUnits(amounts, pace);
}

/** A read that is possible only in this state. With null, it is never possible. */
const reading = (value: string | null): Action => ({
  effect: "read",
  isRead: true,
  apply: (state) => (state === value ? state : null),
  ...(value !== null && { needs: value }),
});

function actionOf({ amount, answer }: Request, { stateOf, adding }: Counting, { value }: Convention): Action {
  const shown = answer === null ? null : stateOf(answer);
  if (amount === null)
    return { ...reading(shown), ...(shown !== null && { counter: { kind: "read", units: shown } }) };
  const units = stateOf(amount)!;
  const counter = { kind: "add", units } as const;
  const add = adding(units);
  if (answer === null) return { effect: `add ${units}`, isRead: false, apply: add, counter };
  if (shown === null) return { effect: "impossible", isRead: false, apply: () => null, counter };
  const needs = value === "old" ? shown : String(BigInt(shown) - BigInt(units));
  const after = add(needs);
  const apply = (state: string) => (state === needs ? after : null);
  return { effect: `add ${units} to ${needs}`, isRead: false, apply, needs, counter };
}

function compileUnder(convention: Convention): Model["compile"] {
  return (operations, pace, _isExact, initial = 0) => {
    if (!isFinite(initial))
      throw new Error(`The initial value of a counter must be a number, not ${canonical(initial)}.`);
    const requests = operations.map((operation) => requestOf(operation, convention));
    const amounts = [initial];
    for (const { amount, answer } of requests) amounts.push(amount ?? 0, answer ?? 0);
    const counting = countingOf(amounts, pace);
    return {
      initial: counting.stateOf(initial)!,
      actions: requests.map((request, index) => {
        pace(1);
        const isIdle = request.amount === null && isUnknown(operations[index]!);
        return isIdle ? null : actionOf(request, counting, convention);
      }),
      show: (state) => `is ${counting.show(state)}`,
    };
  };
}

function conventions(history: History): readonly (readonly [Model, string])[] {
  const functions = ["add", "inc"].filter((f) =>
    history.some((operation) => operation.f === f && !isAcknowledgement(operation)),
  );
  if (functions.length === 0) return [];
  const under = (value: Convention["value"], other: Convention["value"]) =>
    [
      { ...counter, compile: compileUnder({ functions, value }) },
      `The results of ${listed(functions)} are taken as the ${value} value of the counter. No order explains them as the ${other} value either.`,
    ] as const;
  return [under("new", "old"), under("old", "new")];
}

export const counter: Model = {
  name: "counter",
  isCumulative: true,
  description:
    "A number, 0 at first: add(n), inc() or inc(n), read() → number; n may be negative. Additions may return the new or the old value.",
  verify,
  compile: compileUnder({ functions: [], value: "new" }),
  conventions,
  shownBy: () => showsNothing,
};
