/**
 * The bank workload: transfers move money between accounts, so every read of all balances has the same accounts and the
 * same total, and no balance is below zero. A wrong total shows that a transfer was seen half done. ./transfers.ts
 * checks that the balances follow the transfers.
 *
 * A read answers with an object of balances by account. Sums are exact: 0.1 and 0.2 make 0.3. Each key is a bank of its
 * own. Source: Kingsbury, Jepsen's `bank` workload, which does not look at the transfers.
 */
import { asSentence, plural } from "../../text/phrases.ts";
import { blamed, blamedBoth, did, verdictsOf, withNotes } from "../describe.ts";
import { amountIn, type Fraction, sumOf, valueOfFraction } from "./exact.ts";
import { inTime, type Tick } from "../in-time.ts";
import { wrongInitial, wrongShape } from "../models/model.ts";
import { type Balances, judgeTransfers, notesOnTransfers, type Reading, transferOf } from "./transfers.ts";
import type { History, Limits, ModelOptions, Operation, Refutation, Verdict } from "../types.ts";
import { canonical, inShort, isMap, type Value } from "../value.ts";

export const bankFunctions = ["transfer", "read"] as const;

/** What is known before the first read. The total is canonical text. */
interface Given {
  readonly initial: Balances | null;
  readonly total: string | null;
}

export function checkBank(history: History, limits: Limits, options: ModelOptions): Verdict {
  const verdicts = verdictsOf("bank", history.length);
  const given = givenIn(options);
  return inTime(verdicts, limits, (tick) => {
    const notes = notesOnTransfers(history.filter(({ f }) => f === "transfer"));
    const totals: string[] = [];
    let hasBalances = false;
    let doubt: string | null = null;
    for (const operations of Map.groupBy(history, ({ key }) => key).values()) {
      const transfers = operations.filter(({ f }) => f === "transfer").map(transferOf);
      const readings = readingsIn(operations, given, tick);
      if ("why" in readings) return withNotes(verdicts.refuted(readings), notes);
      for (const { balances } of readings) totals.push(totalOf(balances));
      hasBalances ||= readings.some(({ balances }) => balances.size > 0);
      doubt ??= doubtAbout(readings, given);
      if (options.maelstromRules || readings.every(({ balances }) => balances.size === 0)) continue;
      const found =
        otherAccounts(readings, given, tick) ??
        judgeTransfers(transfers, readings, given.initial, limits, tick);
      if (typeof found === "string") doubt ??= found;
      else if (found !== null) return withNotes(verdicts.refuted(found), notes);
    }
    if (!hasBalances) return withNotes(verdicts.unknown(unread), notes);
    if (doubt !== null) return withNotes(verdicts.withGap(doubt, options.onGap), notes);
    const total = new Set(totals).size === 1 ? totals[0]! : "the total of their key";
    const all = totals.length === 1 ? "The only read adds" : `All ${plural(totals.length, "read")} add`;
    return withNotes(verdicts.valid(`${all} up to ${total}.`), notes);
  });
}

const unread = "No balances were read, so there is nothing to add up.";

function doubtAbout(readings: readonly Reading[], { total }: Given): string | null {
  if (readings.every(({ balances }) => balances.size === 0)) return unread;
  return readings.length === 1 && total === null
    ? "One read has nothing to be compared with; give the total with --total, or read twice."
    : null;
}

function givenIn({ initial, total }: ModelOptions): Given {
  const stated = total === undefined ? undefined : amountIn(total);
  if (stated === null) throw new Error(`The total of a bank is a number, not ${inShort(total ?? null)}.`);
  const statedText = stated === undefined ? null : canonical(valueOfFraction(stated));
  if (initial === undefined) return { initial: null, total: statedText };
  const balances = isMap(initial) ? balancesIn(initial) : null;
  if (!(balances instanceof Map) || balances.size === 0)
    throw wrongInitial('balances from 0 up by account, such as {"0":10,"1":5}', initial);
  if (statedText !== null && statedText !== totalOf(balances))
    throw new Error(`The initial balances add up to ${totalOf(balances)}, not to the total ${statedText}.`);
  return { initial: balances, total: totalOf(balances) };
}

/** The balances, or the first account with an impossible one. */
function balancesIn(accounts: Readonly<Record<string, Value>>): Map<string, Fraction> | string {
  const balances = new Map<string, Fraction>();
  for (const [account, balance] of Object.entries(accounts)) {
    const amount = amountIn(balance);
    if (amount === null || amount.count < 0n) return account;
    balances.set(account, amount);
  }
  return balances;
}

/** Equal totals have equal texts. */
const totalOf = (balances: Balances): string => canonical(valueOfFraction(sumOf([...balances.values()])));

/** The answered reads, or the first that has a wrong balance or total. */
function readingsIn(operations: History, given: Given, tick: Tick): Reading[] | Refutation {
  const readings: Reading[] = [];
  let expected = given.total;
  for (const read of operations) {
    if (read.f !== "read" || read.outcome !== "ok") continue;
    const accounts = read.output ?? {};
    if (!isMap(accounts)) throw wrongShape(read, "output", 'balances by account, such as {"0":10,"1":5}');
    const balances = balancesIn(accounts);
    if (typeof balances === "string") return wrongBalance(read, balances, accounts[balances]!);
    tick(1 + balances.size);
    const total = totalOf(balances);
    expected ??= total;
    if (total !== expected)
      return wrongTotal(read, total, expected, given.total === null ? readings[0]!.read : null);
    readings.push({ read, balances });
  }
  return readings;
}

const wrongBalance = (read: Operation, account: string, balance: Value): Refutation => ({
  summary: `Account ${account} stands at ${inShort(balance)}.`,
  proof: [read],
  why: [
    asSentence(did(read)),
    amountIn(balance) === null ? "That is not an amount of money." : "No account may be overdrawn.",
  ],
  blame: blamed(
    read,
    `has account ${account} at ${inShort(balance)}, which is ${amountIn(balance) === null ? "not an amount of money" : "overdrawn"}`,
    null,
    account,
  ),
});

const wrongTotal = (
  read: Operation,
  total: string,
  expected: string,
  first: Operation | null,
): Refutation => ({
  summary: `The total was ${expected} and is ${total}.`,
  proof: first ? [first, read] : [read],
  why: [
    first ? asSentence(`${did(first)}, together ${expected}`) : `The bank had ${expected} at first.`,
    asSentence(`${did(read)}, together ${total}`),
    "Transfers move money; none makes or destroys it.",
  ],
  blame: blamedBoth(
    read,
    `adds up to ${total}, but ${first ? "the first read adds up to" : "the bank has"} ${expected}`,
    first,
  ),
});

function otherAccounts(readings: readonly Reading[], { initial }: Given, tick: Tick): Refutation | null {
  const first = readings[0]!;
  const accounts = initial ?? first.balances;
  for (const { read, balances } of readings) {
    tick(accounts.size);
    const missing = accounts.keys().find((account) => !balances.has(account));
    const extra = balances.keys().find((account) => !accounts.has(account));
    if (missing === undefined && extra === undefined) continue;
    return {
      summary: missing === undefined ? `Account ${extra} has appeared.` : `Account ${missing} has vanished.`,
      proof: initial ? [read] : [first.read, read],
      why: [
        ...(initial ? [] : [asSentence(did(first.read))]),
        asSentence(did(read)),
        "Every read must have the accounts that the bank had at first.",
      ],
      blame: blamedBoth(
        read,
        `${missing === undefined ? `has account ${extra}` : `lacks account ${missing}`}, unlike ${initial ? "the initial balances" : "the first read"}`,
        initial ? null : first.read,
        missing ?? extra,
      ),
    };
  }
  return null;
}
