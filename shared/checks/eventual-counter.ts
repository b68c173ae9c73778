/**
 * Checks a counter that may be stale for a while: every final read must be the sum of all acknowledged additions and of
 * any of those without an answer. Other reads are not judged.
 *
 * Maelstrom marks the final reads, which it makes after the network has healed. In a history without marks, a read is
 * final if it is the last operation of its process and began after all additions.
 *
 * Source: Kingsbury, Maelstrom's workloads `g-counter` and `pn-counter`, which have the same checker.
 */
import { asSentence, plural } from "../text/phrases.ts";
import { commonOver, type Fraction, fraction, fractionOf, valueOfFraction } from "./exact.ts";
import { wrongShape } from "./models/model.ts";
import type { History, Limits, Operation, Verdict } from "./types.ts";
import { canonical, isNumber } from "./value.ts";
import { did, verdictsOf } from "./describe.ts";

export const eventualCounterFunctions = ["add", "inc", "read"] as const;

/** `checker` is the name of the model. Time grows with unanswered additions × their different sums. */
export function checkEventualCounter(checker: string, history: History, limits: Limits): Verdict {
  const verdicts = verdictsOf(checker, history.length);
  const isMarked = history.some(({ isFinal }) => isFinal);
  let finalReads = 0;
  for (const operations of Map.groupBy(history, ({ key }) => key).values()) {
    const additions = operations.filter(({ f, outcome }) => f !== "read" && outcome !== "fail");
    const reads = (
      isMarked ? operations.filter(({ isFinal }) => isFinal) : lastOf(operations, additions)
    ).filter(({ f, outcome }) => f === "read" && outcome === "ok");
    const over = commonOver([...additions, ...reads].map(amountOf));
    const unitsOf = (operation: Operation) => amountOf(operation).count * (over / amountOf(operation).over);
    const { ok = [], unknown: unanswered = [] } = Object.groupBy(additions, ({ outcome }) => outcome);
    const certain = ok.reduce((sum, addition) => sum + unitsOf(addition), 0n);
    const sums = possibleSums(certain, unanswered.map(unitsOf), limits);
    if (sums === null) return verdicts.outOfTime();
    const wrong = reads.find((read) => !sums.has(unitsOf(read)));
    finalReads += reads.length;
    if (wrong === undefined) continue;
    const total = canonical(valueOfFraction(fraction(certain, over)));
    const answer = canonical(wrong.output);
    return verdicts.invalid(
      `A final read answered ${answer}, but the acknowledged additions make ${total}.`,
      [wrong],
      [
        asSentence(
          `${did(wrong)}, ${isMarked ? "as a final read" : "as its last operation, after all additions"}`,
        ),
        `The sum of ${plural(ok.length, "acknowledged addition")} is ${total}.`,
        ...(unanswered.length === 0
          ? []
          : [
              `No choice among ${plural(unanswered.length, "addition")} without an answer makes it ${answer}.`,
            ]),
      ],
    );
  }
  return finalReads === 0
    ? verdicts.unknown("No final read was answered; let each client read once more at the end.")
    : verdicts.valid(`The additions explain ${plural(finalReads, "final read")}.`);
}

/** The last operation of each process, if it began after all additions. */
function lastOf(operations: History, additions: History): Operation[] {
  const end = additions.reduce(
    (latest, { outcome, invoked, returned }) => Math.max(latest, outcome === "ok" ? returned : invoked),
    -1,
  );
  const last = new Map(operations.map((operation) => [operation.process, operation]));
  return [...last.values()].filter(({ invoked }) => invoked > end);
}

function amountOf(operation: Operation): Fraction {
  const what = operation.f === "read" ? "output" : "input";
  const value = operation.f === "inc" ? (operation.input ?? 1) : operation[what];
  const amount = isNumber(value) ? fractionOf(value) : null;
  if (amount === null) throw wrongShape(operation, what, "a number");
  return amount;
}

/** Null when the limits are reached. */
function possibleSums(certain: bigint, uncertain: readonly bigint[], limits: Limits): Set<bigint> | null {
  let sums = new Set([certain]);
  for (const amount of uncertain) {
    // A set of JavaScript holds at most 2 ** 24 elements.
    if (2 * sums.size > Math.min(limits.states, 2 ** 24) || limits.isTimeUp()) return null;
    sums = sums.union(new Set(sums.values().map((sum) => sum + amount)));
  }
  return sums;
}
