/**
 * Checks transactions on lists or registers against consistency models.
 *
 * Some anomalies show in one read. The others are cycles among the pairs of transactions whose order is fixed: a writer
 * comes before its readers and before the next writer, and a reader before the writer that it missed. A model says which
 * of these pairs count. A verdict "invalid" is always certain; docs/histories.md says what "valid" can miss.
 *
 * Source: Adya 1999, "Weak Consistency", §3 and §4; Kingsbury and Alvaro 2020, "Elle".
 */
import { listed } from "../../text/listed.ts";
import { capitalised, plural } from "../../text/phrases.ts";
import { stricter, verdictsOf, withNotes } from "../describe.ts";
import type { History, Limits, ModelOptions, Refutation, Verdict } from "../types.ts";
import { consistencyModelNamed, type Rules, rulesOf } from "./consistency.ts";
import { cycleRefutation, forbiddenCycle } from "./cycles.ts";
import { intermediate } from "./flaws.ts";
import { Lists } from "./lists.ts";
import { depthOf, Registers } from "./registers.ts";
import {
  dueWrites,
  type Edge,
  lastWrite,
  type Transaction,
  transactionsOf,
  type Versions,
  type Write,
  Writes,
} from "./transaction.ts";

/** About 500 MB. */
const edgesMax = 4_000_000;

const objects = {
  lists: { writing: "append", Order: Lists },
  registers: { writing: "w", Order: Registers },
} as const;

/** `checker` is the name of the model. Without a consistency model, the question is strict serializability. */
export function checkIsolation(
  checker: string,
  kind: keyof typeof objects,
  history: History,
  limits: Limits,
  { consistency = [] }: ModelOptions = {},
): Verdict {
  const verdicts = verdictsOf(checker, history.length);
  const models = new Set(
    consistency.length === 0 ? ["strict-serializable" as const] : consistency.map(consistencyModelNamed),
  );
  const all = [...models].map(rulesOf);
  const { writing, Order } = objects[kind];
  const notes = new Set<string>();
  for (const rules of all) {
    const transactions = transactionsOf(history, checker, writing);
    const writes = new Writes(transactions);
    if (writes.twice !== null) return verdicts.unknown(writes.twice);
    const versions = new Order(transactions, writes, rules);
    const found = flawIn(transactions, versions, rules) ?? cycleAmong(transactions, versions, rules, limits);
    if (found === "limit") return verdicts.outOfTime();
    if (found !== null) return withNotes(verdicts.refuted(found), versions.notes);
    for (const note of versions.notes) notes.add(note);
    if (versions.internal !== null)
      notes.add(`${versions.internal.why.join(" ")} Read atomic and stronger models forbid that.`);
  }
  const label = capitalised(listed([...new Set(all.map((rules) => rules.label))]));
  const count = plural(history.length, "transaction");
  const summary =
    kind === "lists" && all.some(({ misses }) => misses === "all")
      ? `${label}: ${count} can be put in an order that explains every answer.`
      : `${label}: no forbidden anomaly was found among ${count}.`;
  return withNotes(verdicts.valid(summary), [...notes]);
}

function flawIn(transactions: readonly Transaction[], versions: Versions, rules: Rules): Refutation | null {
  const flaw = (rules.isIsolated ? versions.internal : null) ?? versions.flaw;
  if (flaw !== null || !rules.readsCommitted) return flaw;
  for (const reader of transactions) {
    const half = reader.reads.find(({ from }) => from?.isLast === false)?.from;
    if (half) return intermediate(reader, half, versions.verb, rules.untimedLabel ?? rules.label);
  }
  if (rules.misses !== undefined) {
    const cycle = lostUpdateIn(transactions);
    return cycle && cycleRefutation(cycle, rules, versions.verb, transactions.length, "lost update");
  }
  const cycle = fracturedReadIn(transactions, versions, rules);
  const notes = [stricter("does not look for fractured reads under this model")];
  return (
    cycle && { ...cycleRefutation(cycle, rules, versions.verb, transactions.length, "fractured read"), notes }
  );
}

/** Two transactions that read the same value of a key, and both write the key. */
function lostUpdateIn(transactions: readonly Transaction[]): Edge[] | null {
  /** By the write that was read, or by the key if it was empty. */
  const updates = new Map<Write | string, Write>();
  for (const reader of transactions) {
    for (const { key, from } of reader.reads) {
      const write = lastWrite(reader, key);
      if (write === undefined) continue;
      const other = updates.get(from ?? key) ?? write;
      updates.set(from ?? key, write);
      if (other === write) continue;
      return [
        { from: reader, to: other.by, why: "missed", write: other },
        { from: other.by, to: reader, why: "missed", write },
      ];
    }
  }
  return null;
}

/** A transaction that sees one write of another, and misses a second. */
function fracturedReadIn(
  transactions: readonly Transaction[],
  versions: Versions,
  rules: Rules,
): Edge[] | null {
  for (const reader of transactions) {
    for (const { read, due, seen } of dueWrites(reader, rules)) {
      if (!versions.lacks(read, due)) continue;
      return [
        { from: seen.by, to: reader, why: "read", write: seen },
        { from: reader, to: due.by, why: "missed", write: due },
      ];
    }
  }
  return null;
}

function cycleAmong(
  transactions: readonly Transaction[],
  versions: Versions,
  rules: Rules,
  limits: Limits,
): Refutation | "limit" | null {
  const edges: Edge[] = [];
  for (const to of rules.readsCommitted ? transactions : []) {
    for (const read of to.reads) {
      const depth = versions.verb === "wrote" ? depthOf(to, read) : undefined;
      if (read.from !== null) edges.push({ from: read.from.by, to, why: "read", write: read.from, depth });
    }
  }
  for (const edge of versions.edges()) {
    if (edge.from === edge.to || !edge.from.isCommitted || !edge.to.isCommitted) continue;
    if (edges.push(edge) > edgesMax || (edges.length % 4096 === 0 && limits.isTimeUp())) return "limit";
  }
  if (limits.isTimeUp()) return "limit";
  const cycle = forbiddenCycle(transactions, edges, rules);
  if (cycle === null) return null;
  const isStricter = cycle.some(({ depth }) => depth !== undefined);
  return {
    ...cycleRefutation(cycle, rules, versions.verb, transactions.length),
    notes: isStricter
      ? [
          stricter(
            "orders the values of a register only by the first read and the last write of each transaction",
          ),
        ]
      : [],
  };
}
