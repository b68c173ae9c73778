/** What the values in the reads of a history say before any consistency model is asked. */
import { keyName } from "../describe.ts";
import { placeOf } from "../models/model.ts";
import { identityOf, inShort, isList, type Value } from "../value.ts";
import type { Effort } from "./effort.ts";
import type { MicroOperation } from "./steps.ts";
import { type Question, stepsBy, type Transaction, withSteps, type Writes } from "./transaction.ts";

type Asked = Omit<Question, "rules">;

/** What programs answer for a missing key where their language has no null for numbers. Maelstrom passes them. */
const standIns: readonly Value[] = [0, -1];

function* answeredReads(
  transactions: readonly Transaction[],
  effort: Effort,
): Generator<readonly [Transaction, MicroOperation]> {
  for (const reader of transactions) {
    for (const step of reader.operation.outcome === "ok" ? stepsBy(reader) : []) {
      effort.step(isList(step.value) ? 1 + step.value.length : 1);
      if (step.kind === "r") yield [reader, step];
    }
  }
}

/** The values in a read that a transaction may have written. */
function shownBy({ value }: MicroOperation, { kind, initial }: Asked): readonly Value[] {
  if (kind === "registers") return [value];
  return isList(value) ? value.slice(isList(initial) ? initial.length : 0) : [];
}

/**
 * The one value that all reads of missing registers answer instead of null. Such a program is a right one with another
 * initial value. A program that also answers null has no such excuse.
 */
export function standInOf(
  transactions: readonly Transaction[],
  writes: Writes,
  effort: Effort,
): { readonly value: Value; readonly note: string } | null {
  let first: MicroOperation | undefined;
  for (const [, step] of answeredReads(transactions, effort)) {
    const { key, value } = step;
    if ((value !== null && !standIns.includes(value)) || writes.find(key, value) !== undefined) continue;
    first ??= step;
    if (value === null || value !== first.value) return null;
  }
  if (first === undefined) return null;
  const note = `A read returned ${inShort(first.value)} for ${keyName(first.key)}, which nobody wrote. It was taken for a missing key, for which a read should return null.`;
  return { value: first.value, note };
}

/**
 * Leaves out the reads that show a value with two possible sources, and for a list all its reads. The other reads can
 * still prove an anomaly. `doubt` says why they cannot prove more.
 */
export function withoutAmbiguousReads(
  transactions: readonly Transaction[],
  writes: Writes,
  asked: Asked,
): { readonly transactions: readonly Transaction[]; readonly doubt: string | null } {
  const { kind, initial, effort } = asked;
  if (kind === "lists" && writes.repeated.size === 0) return { transactions, doubt: null };
  const isInitial = (value: Value) => kind === "registers" && identityOf(value) === identityOf(initial);
  const isAmbiguous = (key: string, value: Value): boolean => {
    const write = writes.find(key, value);
    if (write === undefined || write.by.operation.outcome === "fail") return false;
    return writes.repeated.has(write) || isInitial(value);
  };
  const lists = new Set<string>();
  let doubt: string | null = null;
  for (const [reader, step] of answeredReads(transactions, effort)) {
    for (const value of shownBy(step, asked)) {
      if (!isAmbiguous(step.key, value)) continue;
      const how = isInitial(value) ? ", which also held it at first" : " twice";
      doubt ??= `${inShort(value)} was written to ${keyName(step.key)}${how}, so it is not certain which one a read shows (${placeOf(reader.operation)}); write every value once to a key.`;
      if (kind === "lists") lists.add(step.key);
    }
  }
  if (doubt === null) return { transactions, doubt };
  const isLeftOut = (step: MicroOperation) =>
    step.kind === "r" && (kind === "lists" ? lists.has(step.key) : isAmbiguous(step.key, step.value));
  return { transactions: withSteps(transactions, (step) => (isLeftOut(step) ? null : step), asked), doubt };
}

/** Nodes that never copy a write satisfy the weak models, although that is hardly what was meant. */
export function unsharedNote(
  transactions: readonly Transaction[],
  writes: Writes,
  asked: Asked,
): string | undefined {
  const nodes = new Set<string>();
  for (const { operation } of transactions) if (operation.node !== undefined) nodes.add(operation.node);
  if (nodes.size < 2) return undefined;
  for (const [{ operation }, step] of answeredReads(transactions, asked.effort)) {
    const isForeign = (value: Value) =>
      (writes.find(step.key, value)?.by.operation ?? operation).node !== operation.node;
    if (shownBy(step, asked).some(isForeign)) return undefined;
  }
  return `No read saw a write that was made at another node, so nothing shows that the ${nodes.size} nodes share their writes.`;
}
