/**
 * The order of writes to registers.
 *
 * A read of a register does not show what the value replaced, so the order is known only in part. Only what holds in
 * every correct program is inferred:
 *
 * - The empty register comes before every write.
 * - A transaction that reads a value, and later writes the key, overwrites that value.
 * - With an atomic view, a transaction that has seen one write of another reads nothing older than its other writes.
 * - Only where the model follows sessions or real time: a later transaction reads or writes a later value.
 *
 * A program that runs each transaction at once on one replica, and copies its writes later, passes read committed
 * whatever the replicas do with conflicts: each edge then leads forward in time.
 *
 * The rest of the order is left to ./search.ts.
 *
 * Source: Kingsbury and Alvaro 2020, "Elle", §5; Biswas and Enea 2019, "On the Complexity of Checking Transactional
 * Consistency".
 */
import { asSentence } from "../../text/phrases.ts";
import { lowerBound } from "../../trace/event-log.ts";
import { keyName } from "../describe.ts";
import type { Refutation } from "../types.ts";
import { identityOf, inShort } from "../value.ts";
import { aborted, internal, unwritten } from "./flaws.ts";
import type { MicroOperation } from "./steps.ts";
import {
  type Basis,
  dueWrites,
  type Edge,
  lastWriteOf,
  markSeen,
  named,
  neighboursMax,
  type Question,
  type Read,
  stepsBy,
  type Transaction,
  trimmed,
  type Versions,
  type Write,
  type Writes,
} from "./transaction.ts";

/** `newer` is a later value of its key than `older`. */
interface Succession extends Pick<Edge, "depth" | "basis"> {
  readonly older: Write;
  readonly newer: Write;
}

/** A transaction that wrote or read a value. */
interface Use {
  readonly write: Write;
  readonly by: Transaction;
}

export class Registers implements Versions {
  readonly verb = "wrote";
  flaw: Refutation | null = null;
  ownWriteMissed: Refutation | null = null;
  changedRead: Refutation | null = null;
  readonly notes: string[] = [];
  readonly writes: Writes;
  readonly #transactions: readonly Transaction[];
  readonly #question: Question;
  readonly #readers = new Map<Write, Transaction[]>();

  constructor(transactions: readonly Transaction[], question: Question, writes: Writes) {
    this.#transactions = transactions;
    this.#question = question;
    this.writes = writes;
    for (const reader of transactions) if (reader.operation.outcome === "ok") this.#read(reader);
  }

  lacks({ from }: Read): boolean {
    return from === null;
  }

  shownOrder(): readonly Write[] {
    return [];
  }

  witnessesOf(write: Write): readonly Transaction[] {
    return write.by.operation.outcome === "ok" ? [] : (this.#readers.get(write)?.slice(0, 1) ?? []);
  }

  among(step: MicroOperation, kept: ReadonlySet<Transaction>): MicroOperation | null {
    const from = step.kind === "r" ? this.#sourceOf(step) : undefined;
    return from && !kept.has(from.by) ? null : step;
  }

  forEachEdge(visit: (edge: Edge) => void): void {
    const { misses, order } = this.#question.rules;
    const versions = new Map(
      this.writes.committed().map(([key, writes]) => [key, writes.filter(({ isLast }) => isLast)]),
    );
    const ordered =
      order === "time" ? this.#byTime(versions.values()) : order === "session" ? this.#bySession() : [];
    const counts = new Map<Write, number>();
    for (const successions of [this.#byReads(), ordered]) {
      for (const { older, newer, depth, basis } of successions) {
        visit({ from: older.by, to: newer.by, why: "overwrote", write: newer, depth, basis });
        counts.set(older, (counts.get(older) ?? 0) + 1);
        if (misses === undefined || counts.get(older)! > 4 * neighboursMax) continue;
        const because = basis ?? (() => overwriting(older, newer, order === "time"));
        for (const from of this.#readers.get(older) ?? []) {
          visit({ from, to: newer.by, why: "missed", write: newer, depth, basis: because });
        }
      }
    }
    if (misses === undefined) return;
    for (const reader of this.#transactions) {
      for (const { key, from } of reader.reads) {
        const missed = from === null ? (versions.get(key)?.slice(0, neighboursMax) ?? []) : [];
        for (const write of missed) visit({ from: reader, to: write.by, why: "missed", write });
      }
    }
  }

  /** Null for the initial value, and undefined for a value that nobody wrote. */
  #sourceOf({ key, value }: MicroOperation): Write | null | undefined {
    return identityOf(value) === identityOf(this.#question.initial) ? null : this.writes.find(key, value);
  }

  #read(reader: Transaction): void {
    const { rules, isMaelstrom, effort } = this.#question;
    const reads: Read[] = [];
    /** For each key, the transaction's latest write, or else its latest read. */
    const view = new Map<string, MicroOperation>();
    for (const [step, now] of stepsBy(reader).entries()) {
      effort.step();
      const { kind, key, value } = now;
      const before = view.get(key);
      if (kind !== "r" || before?.kind !== "w") view.set(key, now);
      if (kind !== "r") continue;
      const from = this.#sourceOf(now);
      if (before !== undefined && identityOf(before.value) !== identityOf(value))
        this[before.kind === "w" ? "ownWriteMissed" : "changedRead"] ??= internal(
          reader,
          key,
          value,
          before.value,
        );
      if (from?.by === reader) {
        if (from.step > step) this.ownWriteMissed ??= internal(reader, key, value);
        continue;
      }
      if (from === undefined) {
        if (!isMaelstrom) this.flaw ??= unwritten(reader, key, value, this.verb);
        continue;
      }
      reads.push({ key, step, isFirst: before === undefined, from });
      if (from === null) continue;
      if (rules.readsCommitted && from.by.operation.outcome === "fail")
        this.flaw ??= aborted(reader, from, this.verb);
      markSeen(from, rules);
      if (this.#readers.has(from)) this.#readers.get(from)!.push(reader);
      else this.#readers.set(from, [reader]);
    }
    reader.reads = trimmed(reads);
  }

  *#byReads(): Generator<Succession> {
    for (const reader of this.#transactions) {
      for (const read of reader.reads) {
        const { key, step, from: older } = read;
        const newer = lastWriteOf(reader, key);
        if (older !== null && newer !== undefined && newer.step > step)
          yield { older, newer, depth: depthOf(read) };
      }
      for (const { read, due: older, seen } of dueWrites(reader, this.#question)) {
        const newer = read.from;
        if (newer === null) continue;
        const clause = () =>
          `${named(reader)} read it, although it saw ${inShort(seen.value)} in ${keyName(seen.key)} from the writer of ${inShort(older.value)}`;
        yield { older, newer, depth: 2, basis: () => newerBecause(older, newer, clause(), [reader]) };
      }
    }
  }

  *#bySession(): Generator<Succession> {
    for (const session of Map.groupBy(this.#transactions, ({ operation }) => operation.process).values()) {
      const latest = new Map<string, Use>();
      for (const by of session.filter(({ operation }) => operation.outcome === "ok")) {
        const read = by.reads.flatMap(({ from }) => from ?? []);
        for (const write of [...read, ...by.writes.filter(({ isLast }) => isLast)]) {
          const before = latest.get(write.key);
          if (
            before !== undefined &&
            before.by.operation.returned < by.operation.invoked &&
            before.write !== write
          )
            yield following(before, { write, by });
          latest.set(write.key, { write, by });
        }
      }
    }
  }

  /** A value is older than another if its first use had returned before the other was written, or last read. */
  *#byTime(keys: Iterable<readonly Write[]>): Generator<Succession> {
    for (const versions of keys) {
      const users = versions.map((write) => [write.by, ...(this.#readers.get(write) ?? [])]);
      const firstUses = versions
        .map((write, at) => ({
          write,
          by: users[at]!.reduce((a, b) => (b.operation.returned < a.operation.returned ? b : a)),
        }))
        .sort((a, b) => a.by.operation.returned - b.by.operation.returned);
      for (const [at, write] of versions.entries()) {
        this.#question.effort.step(neighboursMax);
        const last = users[at]!.reduce((a, b) => (b.operation.invoked > a.operation.invoked ? b : a));
        let start = 0;
        for (const by of [write.by, last]) {
          const end = countReturned(firstUses, by.operation.invoked);
          const candidates = firstUses.slice(Math.max(start, end - neighboursMax), end);
          for (const before of nearest(candidates.filter((use) => use.write !== write)))
            yield following(before, { write, by });
          start = end;
        }
      }
    }
  }
}

/** Maelstrom follows only a read that is the first step on its key, and shows the last write of its writer. */
export const depthOf = ({ isFirst, from }: Read): 1 | undefined =>
  isFirst && from?.isLast === true ? undefined : 1;

/** Leaves out the values that are older than another of them, since their order follows from its. */
function nearest(uses: readonly Use[]): Use[] {
  const lastWritten = Math.max(...uses.map(({ write }) => write.by.operation.invoked));
  return uses.filter(
    ({ by, write }) => by.operation.returned > lastWritten || write.by.operation.invoked === lastWritten,
  );
}

/** How many of the uses had returned before the position. They are sorted by their returns. */
const countReturned = (uses: readonly Use[], position: number): number =>
  lowerBound(uses, ({ by }) => by.operation.returned < position);

const newerBecause = (
  older: Write,
  newer: Write,
  clause: string,
  readers: readonly Transaction[],
): Basis => ({
  sentence: asSentence(
    `in ${keyName(newer.key)}, ${inShort(newer.value)} is newer than ${inShort(older.value)}: ${clause}`,
  ),
  proof: [older.by, newer.by, ...readers],
  readers,
});

function overwriting(older: Write, newer: Write, isTimed: boolean): Basis {
  const isShownByTime = isTimed && older.by.operation.returned < newer.by.operation.invoked;
  const clause = `${named(newer.by)} read the one and then wrote the other`;
  return newerBecause(older, newer, clause, isShownByTime ? [] : [newer.by]);
}

function following(before: Use, after: Use): Succession {
  const used = ({ write, by }: Use) =>
    `${named(by)} ${write.by === by ? "wrote" : "read"} ${inShort(write.value)}`;
  return {
    older: before.write,
    newer: after.write,
    depth: after.write.by === after.by ? 1 : 2,
    basis: () =>
      newerBecause(
        before.write,
        after.write,
        `${used(before)} and returned before ${used(after)}`,
        [before, after].filter(({ write, by }) => write.by !== by).map(({ by }) => by),
      ),
  };
}
