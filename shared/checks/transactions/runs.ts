/**
 * Runs of writes: the parts of the order of a key's writes that are certain from snapshot isolation on.
 *
 * No write can come between a value and the write of a transaction that read it, nor between two neighbours in a list
 * that was read. So the writes of a key fall into runs, and only the order of the runs is open.
 *
 * Source: Tan and others 2020, "Cobra: Making Transactional Key-Value Stores Verifiably Serializable", §3.2.
 */
import type { Effort } from "./effort.ts";
import { type Edge, lastWriteOf, type Transaction, type Versions, type Write } from "./transaction.ts";

export interface Run {
  readonly id: number;
  readonly key: string;
  /** True for the run that begins with the initial value. It comes first, and may have no writes. */
  readonly isFirst: boolean;
  /** The last write of each transaction, in their order. */
  readonly writes: readonly Write[];
  /** The transactions that read the value at the end of the run. */
  readonly readers: readonly Transaction[];
}

export interface Runs {
  readonly all: readonly Run[];
  /** For the index of each transaction, the runs that it begins or ends, or whose end it reads. */
  readonly bounded: readonly (readonly Run[] | undefined)[];
  /** The edges that hold in every order of the runs. */
  readonly edges: readonly Edge[];
}

/** The edges that hold if `write` comes later than the value that `older` wrote and `readers` read. */
export function edgesTo(write: Write, older: Write | undefined, readers: readonly Transaction[]): Edge[] {
  const to = write.by;
  const edges: Edge[] = older === undefined ? [] : [{ from: older.by, to, why: "overwrote", write }];
  for (const from of readers) if (from !== to) edges.push({ from, to, why: "missed", write });
  return edges;
}

/** A value is named by its write, and the initial value by its key. */
type Version = Write | string;

/** Who read each value, and who of them wrote the next one. */
function readingsOf(transactions: readonly Transaction[], effort: Effort) {
  const edges: Edge[] = [];
  const readers = new Map<Version, Transaction[]>();
  const successors = new Map<Version, Write>();
  for (const to of transactions) {
    for (const { key, from } of to.reads) {
      effort.step();
      const others = readers.get(from ?? key);
      if (others?.at(-1) === to) continue;
      if (others === undefined) readers.set(from ?? key, [to]);
      else others.push(to);
      if (from !== null) edges.push({ from: from.by, to, why: "read", write: from });
      const next = lastWriteOf(to, key);
      if (next !== undefined) successors.set(from ?? key, next);
    }
  }
  return { edges, readers, successors };
}

/** The history must have no lost update and no cycle of certain edges, so that no value has two successors. */
export function runsOf(transactions: readonly Transaction[], versions: Versions, effort: Effort): Runs {
  const { edges, readers, successors } = readingsOf(transactions, effort);
  const all: Run[] = [];
  const bounded = transactions.map((): Run[] | undefined => undefined);
  const addRun = (key: string, start: Version) => {
    const writes = typeof start === "string" ? [] : [start];
    for (let write = successors.get(start); write !== undefined; write = successors.get(write)) {
      const older = writes.at(-1);
      for (const edge of edgesTo(write, older, readers.get(older ?? key) ?? [])) edges.push(edge);
      writes.push(write);
    }
    const run = {
      id: all.length,
      key,
      isFirst: start === key,
      writes,
      readers: readers.get(writes.at(-1) ?? key) ?? [],
    };
    all.push(run);
    for (const by of new Set([writes[0]?.by, writes.at(-1)?.by, ...run.readers]))
      if (by) (bounded[by.index] ??= []).push(run);
    effort.step(1 + writes.length + run.readers.length);
  };
  for (const [key, writes] of versions.writes.committed()) {
    const shown = versions.shownOrder(key);
    for (const [at, write] of shown.entries()) successors.set(shown[at - 1] ?? key, write);
    const versionsOfKey = [key, ...writes.filter(({ isLast }) => isLast)];
    const following = new Set<Version | undefined>(versionsOfKey.map((version) => successors.get(version)));
    for (const start of versionsOfKey) if (!following.has(start)) addRun(key, start);
  }
  return { all, bounded, edges };
}
