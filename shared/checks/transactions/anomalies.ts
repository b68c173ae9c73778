/**
 * Finds what a consistency model forbids among transactions.
 *
 * Some anomalies show in one read. Most others are cycles among the pairs of transactions whose order is certain: a
 * writer comes before its readers and before the next writer, and a reader before the writer that it missed. A model
 * says which of these pairs count. Up to read atomic, that is all. From snapshot isolation on, a read also depends on
 * the order of writes that no answer shows, and these orders are searched.
 *
 * Source: Adya 1999, "Weak Consistency", §3 and §4; Kingsbury and Alvaro 2020, "Elle"; Biswas and Enea 2019, "On the
 * Complexity of Checking Transactional Consistency".
 */
import type { Refutation } from "../types.ts";
import { cycleRefutation, forbiddenCycle } from "./cycles.ts";
import { LimitReached } from "./effort.ts";
import { intermediate } from "./flaws.ts";
import { Lists } from "./lists.ts";
import { depthOf, Registers } from "./registers.ts";
import { runsOf } from "./runs.ts";
import { type Case, searchOrders } from "./search.ts";
import {
  dueWrites,
  type Edge,
  lastWriteOf,
  type Question,
  type Transaction,
  type Versions,
  type Write,
  Writes,
} from "./transaction.ts";

/** About 500 MB, if all lie on cycles. */
const edgesMax = 4_000_000;

/** Also finds the reads of the transactions, and which of those without an answer have committed. */
export const versionsOf = (
  transactions: readonly Transaction[],
  question: Question,
  writes = new Writes(transactions, question.effort),
): Versions => new (question.kind === "lists" ? Lists : Registers)(transactions, question, writes);

/** An anomaly that needs no search. `count`: the transactions of the whole history. */
export function plainAnomaly(
  transactions: readonly Transaction[],
  versions: Versions,
  question: Question,
  count = transactions.length,
): Refutation | null {
  const { rules, isMaelstrom } = question;
  const refuted = (cycle: readonly Edge[] | null, name?: string) =>
    cycle && cycleRefutation(cycle, rules, versions, count, name);
  return (
    flawIn(transactions, versions, question) ??
    (rules.misses === undefined ? null : refuted(lostUpdateIn(transactions, question), "lost update")) ??
    (rules.misses !== undefined || isMaelstrom
      ? null
      : refuted(fracturedReadIn(transactions, versions, question), "fractured read")) ??
    refuted(
      forbiddenCycle(
        transactions,
        (visit) => visitEdges(transactions, versions, question, visit),
        versions,
        question,
      ),
    )
  );
}

/** For transactions without a plain anomaly: why no order of their writes is allowed. Null when one is. */
export function searchedAnomaly(
  transactions: readonly Transaction[],
  versions: Versions,
  { rules, isMaelstrom, effort }: Question,
): readonly Case[] | null {
  if (rules.misses === undefined || isMaelstrom || versions.showsAllOrders) return null;
  return searchOrders(transactions, runsOf(transactions, versions, effort), rules, effort);
}

function flawIn(
  transactions: readonly Transaction[],
  versions: Versions,
  { rules, isMaelstrom, effort }: Question,
): Refutation | null {
  // An append that was carried out twice also upsets what its transaction reads, and is the better explanation.
  if (versions.flaw?.anomaly?.kind === "doubled") return versions.flaw;
  const flaw =
    (rules.isIsolated || !isMaelstrom ? versions.ownWriteMissed : null) ??
    (rules.isIsolated ? versions.changedRead : null) ??
    versions.flaw;
  if (flaw !== null || !rules.readsCommitted) return flaw;
  for (const reader of transactions) {
    effort.step();
    const half = reader.reads.find(({ from }) => from?.isLast === false)?.from;
    if (half) return intermediate(reader, half, versions.verb, rules.untimedLabel ?? rules.label);
  }
  return null;
}

/** Two transactions that read the same value of a key, and both write the key. */
function lostUpdateIn(transactions: readonly Transaction[], { effort }: Question): Edge[] | null {
  /** By the write that was read, or by the key if it was empty. */
  const updates = new Map<Write | string, Write>();
  for (const reader of transactions) {
    for (const { key, from } of reader.reads) {
      effort.step();
      const write = lastWriteOf(reader, key);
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
  question: Question,
): Edge[] | null {
  for (const reader of transactions) {
    for (const { read, due, seen } of dueWrites(reader, question)) {
      if (!versions.lacks(read, due)) continue;
      return [
        { from: seen.by, to: reader, why: "read", write: seen },
        { from: reader, to: due.by, why: "missed", write: due },
      ];
    }
  }
  return null;
}

function visitEdges(
  transactions: readonly Transaction[],
  versions: Versions,
  { rules, kind, isMaelstrom, effort }: Question,
  visit: (edge: Edge) => void,
): void {
  let count = 0;
  const add = (edge: Edge) => {
    effort.step();
    if (edge.from === edge.to || !edge.from.isCommitted || !edge.to.isCommitted) return;
    if (isMaelstrom && edge.depth !== undefined) return;
    if (++count > edgesMax) throw new LimitReached("states");
    visit(edge);
  };
  for (const to of rules.readsCommitted ? transactions : []) {
    for (const read of to.reads) {
      const depth = kind === "registers" ? depthOf(read) : undefined;
      if (read.from !== null) add({ from: read.from.by, to, why: "read", write: read.from, depth });
    }
  }
  versions.forEachEdge(add);
  effort.look();
}
