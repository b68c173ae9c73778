/**
 * The order of appends to lists.
 *
 * A read of a list shows who appended before it, and in which order. Of two neighbours in a list, the first one's
 * transaction comes before the second one's. A reader comes before the transaction that appended the next element. The
 * appends that no read shows come last, and ./search.ts tries their orders.
 *
 * Source: Kingsbury and Alvaro 2020, "Elle: Inferring Isolation Anomalies from Experimental Observations", §4.
 */
import { asSentence } from "../../text/phrases.ts";
import { blamed, blamedBoth, keyName } from "../describe.ts";
import type { Refutation } from "../types.ts";
import { identityOf, inShort, isList, type Value } from "../value.ts";
import { aborted, anomalyOf, internal, unwritten } from "./flaws.ts";
import type { MicroOperation } from "./steps.ts";
import {
  type Basis,
  type Edge,
  lastWriteOf,
  markSeen,
  named,
  neighboursMax,
  operationsOf,
  positionOf,
  type Question,
  type Read,
  stepsBy,
  type Transaction,
  trimmed,
  type Versions,
  type Write,
  type Writes,
} from "./transaction.ts";

interface Reading {
  readonly reader: Transaction;
  readonly key: string;
  /** The whole answer, with the initial elements. */
  readonly list: readonly Value[];
}

/** A key within one transaction: what its last read showed of other transactions, and its own appends so far. */
interface View {
  others: readonly Value[] | undefined;
  readonly own: Value[];
}

const shown = (list: readonly Value[]) =>
  `[${list.length > 8 ? "…, " : ""}${list
    .slice(-8)
    .map((element) => inShort(element))
    .join(", ")}]`;

/** The first position at which `list` differs from `other`. -1 when it is the beginning of `other`. */
const differenceOf = (list: readonly Value[], other: readonly Value[]) =>
  list.findIndex(
    (element, at) =>
      at >= other.length || (element !== other[at] && identityOf(element) !== identityOf(other[at]!)),
  );

const areEqual = (list: readonly Value[], other: readonly Value[]) =>
  list.length === other.length && differenceOf(list, other) === -1;

export class Lists implements Versions {
  readonly verb = "appended";
  flaw: Refutation | null = null;
  ownWriteMissed: Refutation | null = null;
  changedRead: Refutation | null = null;
  readonly notes: string[] = [];
  readonly writes: Writes;
  readonly #transactions: readonly Transaction[];
  readonly #question: Question;
  readonly #initial: readonly Value[];
  /** For each key, the first of its longest readings. The others are not kept, to save memory. */
  readonly #longest = new Map<string, Reading>();
  /** The keys whose reads disagree. */
  readonly #disputed = new Set<string>();
  /** For each other key, the appends in its longest reading. */
  readonly #orders = new Map<string, { readonly reader: Transaction; readonly order: readonly Write[] }>();
  /** For keys whose reads disagree: each committed append, with those that some read shows directly after it. */
  readonly #forks = new Map<Write, Set<Write>>();

  constructor(transactions: readonly Transaction[], question: Question, writes: Writes) {
    this.#transactions = transactions;
    this.#question = question;
    this.#initial = isList(question.initial) ? question.initial : [];
    this.writes = writes;
    for (const reader of transactions) if (reader.operation.outcome === "ok") this.#read(reader);
    const deviant = Map.groupBy(this.#deviantReadings(), ({ key }) => key);
    for (const longest of this.#longest.values()) this.#order(longest, deviant.get(longest.key) ?? []);
  }

  get showsAllOrders(): boolean {
    return this.writes
      .committed()
      .every(([, writes]) => writes.every(({ position }) => position !== undefined));
  }

  lacks({ from }: Read, write: Write): boolean {
    return from === null || from.position! < (write.position ?? Infinity);
  }

  shownOrder(key: string): readonly Write[] {
    return [...new Set(this.#orders.get(key)?.order.map(({ by }) => lastWriteOf(by, key)!))];
  }

  witnessesOf(write: Write): readonly Transaction[] {
    return write.position !== undefined ? [this.#orders.get(write.key)!.reader] : [];
  }

  among(step: MicroOperation, kept: ReadonlySet<Transaction>): MicroOperation {
    const { kind, key, value } = step;
    if (kind !== "r" || !isList(value)) return step;
    this.#question.effort.step(value.length);
    const isKept = (element: Value, at: number) =>
      at < this.#initial.length || kept.has(this.writes.find(key, element)!.by);
    return { kind, key, value: value.filter(isKept) };
  }

  forEachEdge(visit: (edge: Edge) => void): void {
    const { rules, isMaelstrom } = this.#question;
    const unseen = new Map<string, readonly Write[]>();
    for (const [key, writes] of this.writes.committed()) {
      const order = this.#orders.get(key)?.order.filter(({ by }) => by.isCommitted) ?? [];
      const last = writes.filter((write) => write.position === undefined);
      unseen.set(key, isMaelstrom ? last : last.slice(0, neighboursMax));
      for (const [at, { by }] of order.entries()) {
        for (const write of at + 1 < order.length ? [order[at + 1]!] : last) {
          visit({ from: by, to: write.by, why: "overwrote", write });
        }
      }
    }
    for (const [{ by }, later] of this.#forks) {
      for (const write of later) visit({ from: by, to: write.by, why: "overwrote", write });
    }
    if (rules.misses === undefined) return;
    for (const reader of this.#transactions) {
      for (const { key, from } of reader.reads) {
        const next = this.#orders.get(key)!.order[from === null ? 0 : from.position! + 1];
        for (const write of next === undefined ? (unseen.get(key) ?? []) : [next]) {
          visit({ from: reader, to: write.by, why: "missed", write });
        }
      }
    }
  }

  *shortcuts(members: readonly Transaction[]): Generator<Edge> {
    const { rules, effort } = this.#question;
    const ordered = members.flatMap(({ writes }) => writes).filter(({ key }) => this.#orders.has(key));
    const byKey = Map.groupBy(ordered, ({ key }) => key);
    for (const member of members) {
      const othersTo = (key: string): Write[] => {
        const writes = byKey.get(key) ?? [];
        effort.step(writes.length);
        return writes.filter(({ by }) => by !== member);
      };
      for (const { key, from } of rules.readsCommitted ? member.reads : []) {
        for (const write of othersTo(key)) {
          if (positionOf(write) <= positionOf(from)) yield { from: write.by, to: member, why: "read", write };
          else if (rules.misses !== undefined) yield { from: member, to: write.by, why: "missed", write };
        }
      }
      for (const own of member.writes.filter((write) => write.position !== undefined)) {
        for (const write of othersTo(own.key))
          if (positionOf(own) < positionOf(write))
            yield { from: member, to: write.by, why: "overwrote", write };
      }
    }
  }

  /** If only one transaction has read the order of two appends, its answer may be what is wrong. */
  findBasis({ from, why, write }: Edge): Basis | undefined {
    if (why !== "overwrote") return undefined;
    const { key, value } = write!;
    const showsOrder = (step: MicroOperation): boolean => {
      if (step.kind !== "r" || step.key !== key || !isList(step.value)) return false;
      const appends = step.value.map((element) => this.writes.find(key, element));
      return appends.find((append) => append === write || append?.by === from)?.by === from;
    };
    const readers = this.#transactions
      .values()
      .filter((reader) => reader.reads.some((read) => read.key === key) && stepsBy(reader).some(showsOrder))
      .take(2)
      .toArray();
    if (readers.length !== 1) return undefined;
    const sentence = `Only ${named(readers[0]!)} read what comes before ${inShort(value)} in ${keyName(key)}.`;
    return { sentence, proof: readers, readers };
  }

  /** Finds the reads of one transaction, and compares each with the steps before it. */
  #read(reader: Transaction): void {
    const reads: Read[] = [];
    const views = new Map<string, View>();
    for (const [step, { kind, key, value }] of stepsBy(reader).entries()) {
      const isFirst = !views.has(key);
      if (isFirst) views.set(key, { others: undefined, own: [] });
      const view = views.get(key)!;
      if (kind !== "r") {
        view.own.push(value);
        continue;
      }
      const list = value ?? [];
      if (!isList(list))
        throw new Error(`A transaction reads a list, not ${inShort(list)} (${named(reader)}).`);
      this.#question.effort.step(1 + list.length + view.own.length);
      const reading = { reader, key, list };
      if (differenceOf(this.#initial, list) !== -1) this.flaw ??= withoutInitial(reading, this.#initial);
      const others = this.#othersIn(reading, view);
      view.others = others;
      const from = others.length === 0 ? null : (this.writes.find(key, others.at(-1)!) ?? null);
      reads.push({ key, step, isFirst, from });
      this.#compareWithLongest(reading);
    }
    reader.reads = trimmed(reads);
  }

  #compareWithLongest(reading: Reading): void {
    const { key, list } = reading;
    const longest = this.#longest.get(key)?.list;
    if (longest === undefined || list.length > longest.length) this.#longest.set(key, reading);
    if (longest === undefined) return;
    const at = differenceOf(list, longest);
    if (at !== -1 && at < longest.length) this.#disputed.add(key);
  }

  /** Those that are not the beginning of their key's longest list. */
  *#deviantReadings(): Generator<Reading> {
    for (const reader of this.#disputed.size > 0 ? this.#transactions : []) {
      for (const { kind, key, value: list } of reader.operation.outcome === "ok" ? stepsBy(reader) : []) {
        if (kind !== "r" || !isList(list)) continue;
        this.#question.effort.step(1 + list.length);
        if (differenceOf(list, this.#longest.get(key)!.list) !== -1) yield { reader, key, list };
      }
    }
  }

  /** The elements that other transactions have appended. Notes a read that disagrees with the steps before it. */
  #othersIn({ reader, key, list }: Reading, view: View): readonly Value[] {
    const added = this.#initial.length === 0 ? list : list.slice(this.#initial.length);
    if (view.others === undefined && lastWriteOf(reader, key) === undefined) return added;
    const own: Value[] = [];
    const others: Value[] = [];
    for (const element of added) (this.writes.find(key, element)?.by === reader ? own : others).push(element);
    const expected = [...this.#initial, ...(view.others ?? others), ...view.own];
    if (!areEqual(own, view.own)) {
      const isEarly = own.length > view.own.length && differenceOf(view.own, own) === -1;
      this.ownWriteMissed ??= internal(reader, key, list, isEarly ? undefined : expected);
    } else if (!areEqual(added, expected.slice(this.#initial.length)))
      this.changedRead ??= internal(reader, key, list, expected);
    return others;
  }

  /** Finds the order of one key. `others` are the readings that disagree with the longest. */
  #order(longest: Reading, others: readonly Reading[]): void {
    const { rules, isMaelstrom } = this.#question;
    const order = this.#appendsIn(longest);
    if (others.length === 0) {
      this.#orders.set(longest.key, { reader: longest.reader, order });
      order.forEach((write, at) => (write.position = at));
      return;
    }
    for (const reading of [longest, ...others]) {
      const appends = this.#appendsIn(reading);
      if (!rules.readsCommitted && !isMaelstrom) this.#addFork(appends);
    }
    if (rules.readsCommitted) this.flaw ??= conflict(others[0]!, longest);
    else if (this.notes.length === 0) {
      const judged = isMaelstrom ? "such keys were not judged" : "only the order within each read was judged";
      this.notes.push(`${conflict(others[0]!, longest).summary} Read uncommitted allows that, so ${judged}.`);
    }
  }

  #addFork(appends: readonly Write[]): void {
    const committed = appends.filter(({ by }) => by.isCommitted);
    for (const [at, write] of committed.slice(1).entries()) {
      const earlier = committed[at]!;
      this.#forks.set(earlier, (this.#forks.get(earlier) ?? new Set<Write>()).add(write));
    }
  }

  #appendsIn(reading: Reading): Write[] {
    const { reader, key, list } = reading;
    const { rules, isMaelstrom, effort } = this.#question;
    const appends = new Set<Write>();
    for (const element of list.slice(this.#initial.length)) {
      effort.step();
      const write = this.writes.find(key, element);
      if (write === undefined) {
        this.flaw ??= unwritten(reader, key, element, this.verb);
        continue;
      }
      const { by, previous } = write;
      if (appends.has(write)) {
        // A doubled append explains the other flaws that it causes.
        if (this.flaw?.anomaly?.kind !== "doubled") this.flaw = misplaced("doubled", reading, write);
      } else if (rules.readsCommitted && by.operation.outcome === "fail")
        this.flaw ??= aborted(reader, write, this.verb);
      else if (previous !== undefined && !appends.has(previous) && (rules.isIsolated || !isMaelstrom))
        this.flaw ??= misplaced("reordered", reading, previous);
      markSeen(write, rules);
      appends.add(write);
    }
    return [...appends];
  }
}

const withoutInitial = ({ reader, key, list }: Reading, initial: readonly Value[]): Refutation => ({
  summary: `A read of ${keyName(key)} does not begin with the initial elements.`,
  proof: operationsOf(reader),
  why: [
    asSentence(`${named(reader)} read ${keyName(key)} as ${shown(list)}`),
    `A list only grows, and this one was ${shown(initial)} at first.`,
  ],
  anomaly: { kind: "lost", key, value: initial[differenceOf(initial, list)]!, saw: reader.operation.id },
  blame: blamed(
    reader.operation,
    `read ${keyName(key)} without its initial elements ${shown(initial)} in front`,
  ),
});

function misplaced(kind: "doubled" | "reordered", { reader, key, list }: Reading, write: Write): Refutation {
  const element = inShort(write.value);
  const isDoubled = kind === "doubled";
  return {
    summary: isDoubled
      ? `A read shows ${element} twice.`
      : `A read shows the appends of one transaction to ${keyName(key)} in the wrong order, or without an earlier one.`,
    proof: operationsOf(write.by, reader),
    why: [
      asSentence(`${named(reader)} read ${keyName(key)} as ${shown(list)}`),
      asSentence(
        `${named(write.by)} appended ${element} ${isDoubled ? "once" : "before its other element there"}`,
      ),
    ],
    anomaly: anomalyOf(kind, write, reader),
    blame: blamed(
      reader.operation,
      isDoubled
        ? `read ${element} twice in ${keyName(key)}, which was appended once`
        : `read a later append of one transaction to ${keyName(key)} without ${element} before it`,
      write.by.operation,
      write.value,
    ),
  };
}

function conflict({ reader, key, list }: Reading, longest: Reading): Refutation {
  const at = differenceOf(list, longest.list);
  return {
    summary: `Two reads show the appends to ${keyName(key)} in different orders.`,
    proof: operationsOf(reader, longest.reader),
    why: [
      asSentence(`${named(reader)} read ${keyName(key)} as ${shown(list)}`),
      asSentence(`${named(longest.reader)} read it as ${shown(longest.list)}`),
      "A list only grows, so the shorter one must be the beginning of the longer one.",
    ],
    anomaly: {
      kind: "conflict",
      key,
      value: list[at]!,
      expected: longest.list[at]!,
      offset: at,
      wrote: longest.reader.operation.id,
      saw: reader.operation.id,
    },
    blame: blamedBoth(
      reader.operation,
      `read ${inShort(list[at]!)} at place ${at + 1} of ${keyName(key)}, where another read has ${inShort(longest.list[at]!)}`,
      longest.reader.operation,
      list[at],
    ),
  };
}
