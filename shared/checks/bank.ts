/**
 * The bank workload: transfers move money between accounts, so every read of all balances must give the same total, and
 * no balance may be below zero. A wrong total shows that a transfer was seen half done.
 *
 * A read answers with an object of balances by account. Sums are exact: 0.1 and 0.2 make 0.3. Source: Kingsbury,
 * Jepsen's `bank` workload.
 */
import { asSentence, plural } from "../text/phrases.ts";
import { type Fraction, fractionOf, sumOf, valueOfFraction } from "./exact.ts";
import type { History, Operation, Verdict } from "./types.ts";
import { canonical, isMap, isNumber, Numeral, type Value } from "./value.ts";
import { did, verdictsOf } from "./describe.ts";

export const bankFunctions = ["transfer", "read"] as const;

export function checkBank(history: History): Verdict {
  const verdicts = verdictsOf("bank", history.length);
  let first: { readonly total: string; readonly read: Operation } | null = null;
  let reads = 0;
  for (const read of history) {
    if (read.f !== "read" || read.outcome !== "ok") continue;
    const balances = balancesOf(read.output);
    if (balances === null) {
      const summary = `${did(read)}, where a bank answers with balances by account such as {"0":10,"1":5}`;
      return verdicts.unknown(asSentence(summary));
    }
    reads += 1;
    const wrong = balances.find(([, balance]) => isWrong(balance));
    if (wrong !== undefined) {
      const [account, balance] = wrong;
      return verdicts.invalid(
        `Account ${account} stands at ${canonical(balance)}.`,
        [read],
        [
          asSentence(did(read)),
          fractionOf(balance) === null ? "That is not an amount of money." : "No account may be overdrawn.",
        ],
      );
    }
    const sum = totalOf(balances);
    if (first === null) first = { total: sum, read };
    else if (first.total !== sum) {
      return verdicts.invalid(
        `The total was ${first.total} and is ${sum}.`,
        [first.read, read],
        [
          asSentence(`${did(first.read)}, together ${first.total}`),
          asSentence(`${did(read)}, together ${sum}`),
          "Transfers move money; none makes or destroys it.",
        ],
      );
    }
  }
  if (reads === 0) return verdicts.unknown("No balances were read, so there is nothing to add up.");
  return verdicts.valid(`All ${plural(reads, "read")} add up to ${first!.total}.`);
}

type Balance = readonly [account: string, balance: number | Numeral];

function balancesOf(output: Value): Balance[] | null {
  if (!isMap(output)) return null;
  const balances = Object.entries(output);
  return balances.every((entry): entry is [string, number | Numeral] => isNumber(entry[1])) ? balances : null;
}

function isWrong(balance: number | Numeral): boolean {
  if (typeof balance === "number") return balance < 0;
  const amount = fractionOf(balance);
  return amount === null || amount.count < 0n;
}

/** The total as text. Equal totals have equal texts. */
function totalOf(balances: readonly Balance[]): string {
  let sum = 0;
  let reach = 0;
  for (const [, balance] of balances) {
    const whole = typeof balance === "number" && Number.isInteger(balance) ? balance : Number.NaN;
    sum += whole;
    reach += Math.abs(whole);
  }
  if (reach <= Number.MAX_SAFE_INTEGER) return canonical(sum);
  const amounts = balances.map(([, balance]): Fraction => fractionOf(balance)!);
  return canonical(valueOfFraction(sumOf(amounts)));
}
