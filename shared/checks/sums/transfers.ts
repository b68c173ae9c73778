/**
 * Checks that the balances of a bank follow its transfers, account by account.
 *
 * A read may be a stale snapshot. So an account need only be within what the transfers so far can have moved. A final
 * read must show every transfer that was acknowledged before it, and any of the others.
 *
 * Balances are measured from the initial ones, or else from the first read. That read may or may not have seen a
 * transfer that had begun when it returned. Whether one choice of transfers fits all accounts at once is not asked: that
 * search is exponential, and the equal totals catch a transfer that is half done.
 */
import { asSentence, plural } from "../../text/phrases.ts";
import { blamed, did } from "../describe.ts";
import { nameOf } from "../reading/edn.ts";
import { amountIn, type Fraction, Unit } from "./exact.ts";
import type { Tick } from "../in-time.ts";
import { placeOf, wrongShape } from "../models/model.ts";
import { SubsetSums } from "./subset-sums.ts";
import type { History, Limits, Operation, Refutation } from "../types.ts";
import { canonical, isMap, type Value } from "../value.ts";

export type Balances = ReadonlyMap<string, Fraction>;

export interface Reading {
  readonly read: Operation;
  readonly balances: Balances;
}

interface Transfer {
  readonly operation: Operation;
  readonly from: string;
  readonly to: string;
  readonly amount: Fraction;
}

const fields = ["from", "to", "amount"];

function fieldsIn(value: Value): Pick<Transfer, "from" | "to" | "amount"> | null {
  if (!isMap(value)) return null;
  const { from = null, to = null, amount = null } = value;
  const exact = amountIn(amount);
  return from === null || to === null || exact === null
    ? null
    : { from: nameOf(from), to: nameOf(to), amount: exact };
}

/** Throws an Error with one sentence for a transfer of another shape. A bank may refuse a negative amount. */
export function transferOf(operation: Operation): Transfer {
  const asked = fieldsIn(operation.input);
  if (asked === null)
    throw wrongShape(operation, "input", '{"from": account, "to": account, "amount": number}');
  if (asked.amount.count < 0n && operation.outcome !== "fail")
    throw wrongShape(operation, "input", "an amount from 0 up");
  return { ...asked, operation };
}

export function notesOnTransfers(transfers: History): string[] {
  const otherFields = transfers
    .values()
    .flatMap((transfer) =>
      Object.keys(isMap(transfer.input) ? transfer.input : {}).map((name) => ({ name, transfer })),
    )
    .filter(({ name }) => !fields.includes(name));
  return [...otherFields.take(1)].map(
    ({ name, transfer }) => `The field "${name}" of a transfer was not judged (${placeOf(transfer)}).`,
  );
}

/**
 * A sentence means that the verdict is open. There must be a reading, and all must have the accounts of `initial`, or the
 * same ones.
 */
export function judgeTransfers(
  all: readonly Transfer[],
  readings: readonly Reading[],
  initial: Balances | null,
  limits: Limits,
  tick: Tick,
): Refutation | string | null {
  const transfers = all.filter(({ operation }) => operation.outcome !== "fail");
  for (const transfer of transfers) {
    tick();
    const wrong = unknownAccount(transfer, readings[0]!);
    if (wrong !== null) return wrong;
  }
  const inOrder = readings.toSorted((a, b) => a.read.returned - b.read.returned);
  const ledger = new Ledger(transfers, inOrder, initial, limits, tick);
  const wrong = ledger.outOfReach();
  if (wrong !== null) return wrong;
  for (const reading of readings.filter(({ read }) => read.isFinal)) {
    const missed = ledger.missedBy(reading);
    if (missed !== null) return missed;
  }
  const last = readings.at(-1)!;
  const isQuiet = transfers.every(({ operation }) => operation.invoked < last.read.invoked);
  const isStill = readings.every(({ read }) => canonical(read.output) === canonical(last.read.output));
  const missed = isQuiet || isStill ? ledger.missedBy(last) : null;
  if (missed === null) return null;
  return `${missed.summary.slice(0, -1)}, so the read is stale or transfers are lost; read again after the bank has settled, and mark that read with "final?".`;
}

function unknownAccount({ operation, from, to }: Transfer, { read, balances }: Reading): Refutation | null {
  if (operation.outcome !== "ok") return null;
  const stranger = [from, to].find((account) => !balances.has(account));
  if (stranger === undefined) return null;
  return {
    summary: `A transfer was acknowledged for account ${stranger}, which no read has.`,
    proof: [operation, read],
    why: [asSentence(did(operation)), asSentence(did(read))],
    blame: blamed(operation, `was acknowledged for account ${stranger}, which no read has`, read),
  };
}

/** What a transfer does to one account. */
interface Move {
  readonly transfer: Transfer;
  readonly delta: bigint;
}

/** A proof shows so many of an account's transfers. */
const shownMax = 10;

class Ledger {
  /** By account, in the order of invocation. */
  readonly #moves = new Map<string, Move[]>();
  readonly #readings: readonly Reading[];
  /** Null when the initial balances are known. */
  readonly #first: Operation | null;
  readonly #start: Balances;
  readonly #unit: Unit;
  readonly #limits: Limits;
  readonly #tick: Tick;

  /** `readings` are in the order of their returns. */
  constructor(
    transfers: readonly Transfer[],
    readings: readonly Reading[],
    initial: Balances | null,
    limits: Limits,
    tick: Tick,
  ) {
    this.#readings = readings;
    this.#first = initial === null ? readings[0]!.read : null;
    this.#start = initial ?? readings[0]!.balances;
    this.#limits = limits;
    this.#tick = tick;
    const amounts = [...this.#start.values(), ...transfers.map(({ amount }) => amount)];
    for (const { balances } of readings)
      for (const amount of balances.values()) if (amount.over > 1n) amounts.push(amount);
    this.#unit = new Unit(amounts);
    for (const account of this.#start.keys()) this.#moves.set(account, []);
    for (const transfer of transfers.filter(({ from, to }) => from !== to)) {
      const delta = this.#unit.countOf(transfer.amount);
      this.#moves.get(transfer.from)?.push({ transfer, delta: -delta });
      this.#moves.get(transfer.to)?.push({ transfer, delta });
    }
  }

  /** Finds a balance that is further from the start than the transfers so far can have moved it. */
  outOfReach(): Refutation | null {
    for (const [account, moves] of this.#moves) {
      let [least, most, next] = [0n, 0n, 0];
      for (const reading of this.#readings) {
        this.#tick();
        for (; (moves[next]?.transfer.operation.invoked ?? Infinity) < reading.read.returned; next++) {
          const move = moves[next]!;
          for (const delta of this.#isEarly(move) ? [move.delta, -move.delta] : [move.delta]) {
            if (delta < 0n) least += delta;
            else most += delta;
          }
        }
        const change = this.#changeIn(reading, account);
        if (least <= change && change <= most) continue;
        const reach = `the transfers so far can leave it only between ${this.#shown(account, least)} and ${this.#shown(account, most)}`;
        return this.#refuted(reading, account, "A read", reach, moves.slice(0, next));
      }
    }
    return null;
  }

  /** Finds a balance that does not have all transfers which were acknowledged before the read. */
  missedBy(reading: Reading): Refutation | null {
    const { read } = reading;
    if (read === this.#first) return null;
    for (const [account, all] of this.#moves) {
      this.#tick(1 + all.length);
      const moves = all.filter(({ transfer }) => transfer.operation.invoked < read.returned);
      let certain = 0n;
      const open: bigint[] = [];
      for (const move of moves) {
        const isDone = move.transfer.operation.returned < read.invoked;
        if (isDone && !this.#isEarly(move)) certain += move.delta;
        else open.push(move.delta, ...(!isDone && this.#isEarly(move) ? [-move.delta] : []));
      }
      const sums = new SubsetSums(open, this.#limits, this.#tick).allow();
      if (sums.has(this.#changeIn(reading, account) - certain)) continue;
      const rest = open.length === 0 ? "" : ", and the others do not explain the difference";
      const sum = `the acknowledged transfers leave it at ${this.#shown(account, certain)}${rest}`;
      return this.#refuted(reading, account, read.isFinal ? "A final read" : "The last read", sum, moves);
    }
    return null;
  }

  /** True when the start may already have this transfer. */
  #isEarly({ transfer }: Move): boolean {
    return this.#first !== null && transfer.operation.invoked < this.#first.returned;
  }

  #changeIn({ balances }: Reading, account: string): bigint {
    return this.#unit.countOf(balances.get(account)!) - this.#unit.countOf(this.#start.get(account)!);
  }

  #shown(account: string, change: bigint): string {
    return canonical(this.#unit.numberOf(this.#unit.countOf(this.#start.get(account)!) + change));
  }

  #refuted(
    reading: Reading,
    account: string,
    subject: string,
    but: string,
    moves: readonly Move[],
  ): Refutation {
    const balance = this.#shown(account, this.#changeIn(reading, account));
    const first = this.#first;
    const shown = moves.length <= shownMax ? moves.map(({ transfer }) => transfer.operation) : [];
    return {
      summary: `${subject} has account ${account} at ${balance}, but ${but}.`,
      proof: [...(first ? [first] : []), ...shown, reading.read],
      why: [
        `Account ${account} stood at ${this.#shown(account, 0n)} ${first ? `in the first read (${placeOf(first)})` : "at first"}.`,
        `${plural(moves.length, "transfer")} to or from it had begun when ${did(reading.read)}.`,
      ],
      blame: blamed(reading.read, `has account ${account} at ${balance}, but ${but}`, null, account),
    };
  }
}
