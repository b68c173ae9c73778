/** Transactions with their writes and reads. A value is written once to a key, so a read shows whose write it saw. */
import { processName } from "../describe.ts";
import { placeOf } from "../models/model.ts";
import type { Dependency, History, Operation, Refutation } from "../types.ts";
import { identityOf, type Value } from "../value.ts";
import type { Rules } from "./consistency.ts";
import type { Effort } from "./effort.ts";
import { type MicroOperation, stepsOf } from "./steps.ts";

/** What is asked of the transactions of a history. */
export interface Question {
  readonly kind: "lists" | "registers";
  readonly rules: Rules;
  /** What each key holds at first. Null is also the empty list. */
  readonly initial: Value;
  /** Leaves out each check that Maelstrom does not make. */
  readonly isMaelstrom: boolean;
  readonly effort: Effort;
}

/**
 * A value is compared with at most so many others in each way, so that one busy key does not take quadratic time. The
 * search finds what that leaves out.
 */
export const neighboursMax = 16;

export interface Transaction {
  /** The position in the history. */
  readonly index: number;
  readonly operation: Operation;
  /** For {@link stepsBy}. Null when they are those of the operation, which are not copied, to save memory. */
  changedSteps: readonly MicroOperation[] | null;
  writes: readonly Write[];
  /** For {@link lastWriteOf}. A short transaction has none, because a Map would double its memory. */
  readonly lastWrites: ReadonlyMap<string, Write> | null;
  reads: readonly Read[];
  /** A transaction without an answer counts only when one of its writes was read: otherwise it may never have happened. */
  isCommitted: boolean;
}

export interface Write {
  readonly by: Transaction;
  readonly key: string;
  readonly value: Value;
  /** The position among the steps. */
  readonly step: number;
  /** The transaction's write to the key before this one. */
  readonly previous: Write | undefined;
  /** False when the transaction writes the key again. */
  isLast: boolean;
  /** The position among the appends in the longest read of its list. Undefined when that read does not show it. */
  position: number | undefined;
}

/** The place of an append in its list. One that no read shows comes last, and the initial value, null, comes first. */
export const positionOf = (write: Write | null): number =>
  write === null ? -1 : (write.position ?? Infinity);

/** What a read shows of the other transactions. */
export interface Read {
  readonly key: string;
  /** The position among the steps. */
  readonly step: number;
  /** True when no step before it has its key. */
  readonly isFirst: boolean;
  /** The newest write of another transaction that it shows. Null when it shows none. */
  readonly from: Write | null;
}

/** What shows the order of two writes. */
export interface Basis {
  readonly sentence: string;
  readonly proof: readonly Transaction[];
  /** Those of the proof whose reads it relies on. */
  readonly readers: readonly Transaction[];
}

/** One transaction must come before another. */
export interface Edge {
  readonly from: Transaction;
  readonly to: Transaction;
  readonly why: Dependency["why"];
  readonly write?: Write;
  /** Absent where Maelstrom infers the edge too. The higher the number, the harder the edge is to follow. */
  readonly depth?: 1 | 2 | undefined;
  /** Why the write is newer than another, where the two transactions alone do not show it. */
  readonly basis?: (() => Basis) | undefined;
}

/** What lists or registers show of the order of their writes. */
export interface Versions {
  /** The past tense of a write. */
  readonly verb: "appended" | "wrote";
  readonly writes: Writes;
  /** A read that no order of the writes explains. */
  readonly flaw: Refutation | null;
  /** A read that lacks a write of its own transaction, or shows one that is still to come. */
  readonly ownWriteMissed: Refutation | null;
  /** A transaction that sees a key change while it runs. */
  readonly changedRead: Refutation | null;
  readonly notes: readonly string[];
  /** True when the reads show the order of all committed writes, so that no order is left to search. */
  readonly showsAllOrders?: boolean;
  /** True when the read certainly shows the key as it was before this write. */
  lacks(read: Read, write: Write): boolean;
  /** The edges "overwrote", and "missed" where the rules need them. */
  forEachEdge(visit: (edge: Edge) => void): void;
  /** Edges among these transactions that skip writes in between. They shorten cycles, and make no new ones. */
  shortcuts?(members: readonly Transaction[]): IteratorObject<Edge>;
  /** The basis of an edge that has none of its own, if it needs one. */
  findBasis?(edge: Edge): Basis | undefined;
  /** The first writes of a key, as far as one read shows them: the last one of each transaction. */
  shownOrder(key: string): readonly Write[];
  /** Transactions whose answers show where the write stands, or that it has committed. */
  witnessesOf(write: Write): readonly Transaction[];
  /** The step without what it shows of transactions that are not kept. Null when nothing is left of it. */
  among(step: MicroOperation, kept: ReadonlySet<Transaction>): MicroOperation | null;
}

export const named = ({ operation }: Pick<Transaction, "operation">): string =>
  `the transaction of ${processName(operation.process)} (${placeOf(operation)})`;

export const operationsOf = (...transactions: readonly Transaction[]): Operation[] => [
  ...new Set(transactions.map(({ operation }) => operation)),
];

export const stepsBy = ({ changedSteps, operation }: Transaction): readonly MicroOperation[] =>
  changedSteps ?? stepsOf(operation);

const shortStepsMax = 16;

export const lastWriteOf = (
  { writes, lastWrites }: Pick<Transaction, "writes" | "lastWrites">,
  key: string,
): Write | undefined =>
  lastWrites === null ? writes.findLast((write) => write.key === key) : lastWrites.get(key);

/** A copy without the spare room of an array that has grown, which is 16 elements or more. */
export const trimmed = <Item>(items: readonly Item[]): Item[] => items.slice();

const none: readonly never[] = [];

function transactionOf(operation: Operation, steps: readonly MicroOperation[], index: number): Transaction {
  const writes: Write[] = [];
  const lastWrites = steps.length > shortStepsMax ? new Map<string, Write>() : null;
  const isCommitted = operation.outcome === "ok";
  // V8 would put the growing array among the long-lived objects if the transaction began with it.
  const by: Transaction = {
    index,
    operation,
    changedSteps: null,
    writes: none,
    lastWrites,
    reads: none,
    isCommitted,
  };
  for (const [step, { kind, key, value }] of steps.entries()) {
    if (kind === "r") continue;
    const previous = lastWriteOf({ writes, lastWrites }, key);
    if (previous !== undefined) previous.isLast = false;
    writes.push({ by, key, value, step, previous, isLast: true, position: undefined });
    lastWrites?.set(key, writes.at(-1)!);
  }
  by.writes = trimmed(writes);
  return by;
}

/** The transactions, still without reads. Throws an Error with one sentence for a step that `model` does not know. */
export function transactionsOf(
  history: History,
  model: string,
  kind: Question["kind"],
  effort: Effort,
): Transaction[] {
  const writing = kind === "lists" ? "append" : "w";
  return history.map((operation, index) => {
    const steps = stepsOf(operation);
    effort.step(1 + steps.length);
    const strange = steps.find((step) => step.kind !== "r" && step.kind !== writing);
    if (strange === undefined) return transactionOf(operation, steps, index);
    throw new Error(
      `The model "${model}" understands ${writing} and r in a transaction, not ${strange.kind} (${placeOf(operation)}).`,
    );
  });
}

/** The same transactions anew, still without reads, and with each step changed or left out. */
export const withSteps = (
  transactions: readonly Transaction[],
  changed: (step: MicroOperation) => MicroOperation | null,
  { effort }: Pick<Question, "effort">,
): Transaction[] =>
  transactions.map((original, index) => {
    const steps = stepsBy(original);
    effort.step(1 + steps.length);
    const changedSteps = steps.flatMap((step) => changed(step) ?? []);
    const transaction = transactionOf(original.operation, changedSteps, index);
    transaction.changedSteps = changedSteps;
    return transaction;
  });

/** All writes by key and value. */
export class Writes {
  /** Writes whose value another write to the key has too, where neither has failed. */
  readonly repeated = new Set<Write>();
  readonly #byKey = new Map<
    string,
    { readonly all: Write[]; readonly byValue: Map<number | string, Write> }
  >();

  constructor(transactions: readonly Transaction[], effort: Effort) {
    for (const { writes, operation } of transactions) {
      for (const write of writes) {
        effort.step();
        if (!this.#byKey.has(write.key)) this.#byKey.set(write.key, { all: [], byValue: new Map() });
        const { all, byValue } = this.#byKey.get(write.key)!;
        const identity = identityOf(write.value);
        const other = byValue.get(identity);
        all.push(write);
        if (other === undefined || other.by.operation.outcome === "fail") byValue.set(identity, write);
        else if (operation.outcome !== "fail") this.repeated.add(other);
      }
    }
  }

  find(key: string, value: Value): Write | undefined {
    return this.#byKey.get(key)?.byValue.get(identityOf(value));
  }

  /** The writes of committed transactions to each key, in the order of invocation. */
  *committed(): Generator<readonly [key: string, writes: readonly Write[]]> {
    for (const [key, { all }] of this.#byKey) yield [key, all.filter(({ by }) => by.isCommitted)];
  }
}

/** Notes that a read shows the write. Under read uncommitted that proves nothing, since it may have been rolled back. */
export function markSeen({ by }: Write, rules: Rules): void {
  if (rules.readsCommitted && by.operation.outcome === "unknown") by.isCommitted = true;
}

/**
 * The pairs of a read and a write to its key that it must not lack, because the transaction saw another write of the
 * same writer. `seen` is that other write.
 */
export function* dueWrites(
  { reads }: Transaction,
  { rules: { atomicView }, effort }: Question,
): Generator<{ read: Read; due: Write; seen: Write }> {
  if (atomicView === undefined || reads.length < 2) return;
  const byKey = Map.groupBy(reads, ({ key }) => key);
  const writers = new Set<Transaction>();
  for (const { from: seen, step } of reads) {
    if (seen === null || writers.has(seen.by)) continue;
    writers.add(seen.by);
    const lastWrites = seen.by.lastWrites ?? new Map(seen.by.writes.map((write) => [write.key, write]));
    for (const key of (lastWrites.size < byKey.size ? lastWrites : byKey).keys()) {
      const due = lastWrites.get(key);
      const ofKey = byKey.get(key) ?? [];
      effort.step(1 + ofKey.length);
      for (const read of ofKey) {
        if (due !== undefined && read.from?.by !== seen.by && (atomicView === "all" || read.step > step))
          yield { read, due, seen };
      }
    }
  }
}
