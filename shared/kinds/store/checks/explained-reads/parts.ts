/**
 * Checks reads of a counter or a set, where writes add to what is there.
 *
 * Each write has added its part once, however often it was attempted: an amount, or elements. A read must include a
 * part that was acknowledged before the read and that no delete can have seen. It must not include a part that was
 * deleted by a client that had seen it. Any other part may be included or not. So a set is checked element by element.
 * For a counter, the check asks whether some choice of the open parts gives the value that was read.
 */
import { memoise } from "../../../../memoise.ts";
import { asSentence } from "../../../../text/phrases.ts";
import type { Operation } from "../../../../checks/types.ts";
import { canonical, isList, parseJson, type Value } from "../../../../checks/value.ts";
import { did } from "../../../../checks/describe.ts";
import {
  isDelete,
  isInTime,
  isPut,
  type KeyHistory,
  mayReplace,
  type ClientOperation,
  type Unexplained,
} from "./key-history.ts";
import { isLost, outOfNowhere } from "./versions.ts";

/** The part that one write added: an element of a set, or an amount of a counter. */
interface Part<Added> {
  readonly write: ClientOperation;
  readonly added: Added;
}

type Fate = "there" | "gone" | "open";

/** For larger sums, the check only compares the value with the smallest and the largest possible sum. */
const sumsMax = 1_000_000;

/** A write of a counter that did not say what its client had read, so that nobody knows how much it added. */
export interface Unsaid {
  readonly unsaid: Operation;
}

export function unexplainedSum(history: KeyHistory): Unexplained | Unsaid | null {
  const parts: Part<number>[] = [];
  for (const write of history.writes.filter(isPut)) {
    const before = write.basis === null ? 0 : Number(write.basis.shown[0] ?? 0);
    if (write.basis === null && write.sawUntil !== -Infinity) return { unsaid: write.operation };
    parts.push({ write, added: Number(write.operation.input) - before });
  }
  for (const read of history.reads) {
    // A put changes a counter but does not clear it.
    const fates = parts.map((part) => fateOf(history, read, part, isDelete));
    const amounts = (fate: Fate) =>
      parts.filter((_, index) => fates[index] === fate).map(({ added }) => added);
    const certain = amounts("there").reduce((sum, amount) => sum + amount, 0);
    const open = amounts("open");
    const found = Number(read.shown[0] ?? 0);
    if (!isSum(found - certain, open)) return wrongSum(read, found, certain, open, parts, fates);
  }
  return null;
}

/** Whether some of the amounts add up to `wanted`. */
function isSum(wanted: number, amounts: readonly number[]): boolean {
  // Leaving out a negative amount has the same effect as adding its absolute value.
  const steps = amounts.map(Math.abs);
  const most = steps.reduce((sum, step) => sum + step, 0);
  const target = wanted - amounts.reduce((sum, amount) => sum + Math.min(0, amount), 0);
  if (!(target >= 0 && target <= most)) return false;
  if (most > sumsMax) return true;
  // Bit n is set when the sum n can be reached.
  let sums = 1n;
  for (const step of steps) sums |= sums << BigInt(step);
  return ((sums >> BigInt(target)) & 1n) === 1n;
}

function wrongSum(
  read: ClientOperation,
  found: number,
  certain: number,
  open: readonly number[],
  parts: readonly Part<number>[],
  fates: readonly Fate[],
): Unexplained {
  const counted = parts.filter((_, index) => fates[index] !== "gone").map(({ write }) => write.operation);
  return {
    summary: `The counter ${read.operation.key} was read as ${found}, but no possible combination of its increments has that sum.`,
    isLoss: found < certain && parts.every(({ added }) => added >= 0),
    proof: [...counted, read.operation],
    why: [
      `The increments that were acknowledged before the read and not deleted add up to ${certain}.`,
      open.length === 0
        ? "No other increment can be included in the sum."
        : `Each of these further increments may or may not be included: ${open.join(", ")}.`,
      asSentence(did(read.operation)),
    ],
  };
}

export function unexplainedElement(history: KeyHistory): Unexplained | null {
  const parts = Map.groupBy(history.writes.filter(isPut).flatMap(addedBy), ({ added }) => added);
  for (const read of history.reads) {
    const found = new Set(elementsOf(read.shown[0]));
    for (const element of found) {
      const isKnown = parts.get(element)?.some(({ write }) => isInTime(read, write)) ?? false;
      if (!isKnown) return outOfNowhere(history, read, element);
    }
    for (const [element, adds] of parts) {
      const fates = adds.map((part) =>
        fateOf(history, read, part, (write) => !elementsIn(write).includes(element)),
      );
      if (!found.has(element)) {
        const lost = adds.find((_, index) => fates[index] === "there");
        if (lost !== undefined)
          return isLost(
            read,
            lost.write,
            `No delete that may have seen ${element} happened between the write and the read.`,
          );
      } else if (fates.every((fate) => fate === "gone")) return isBack(read, element, adds);
    }
  }
  return null;
}

const elementsOf = (text: string | undefined): string[] => {
  const value: Value = text === undefined ? [] : parseJson(text);
  return isList(value) ? value.map(canonical) : [];
};

const elementsIn = memoise(({ operation }: ClientOperation) =>
  operation.f === "put" ? elementsOf(operation.input as string) : [],
);

/** The elements that the write added: those that its client had not read before. */
function addedBy(write: ClientOperation): Part<string>[] {
  const before = new Set(elementsOf(write.basis?.shown[0]));
  return elementsIn(write)
    .filter((element) => !before.has(element))
    .map((added) => ({ write, added }));
}

const isBack = (read: ClientOperation, element: string, adds: readonly Part<string>[]): Unexplained => ({
  summary: `${element} had been removed from ${read.operation.key} and is back.`,
  proof: [...adds.map(({ write }): Operation => write.operation), read.operation],
  why: [
    `The client that removed ${element} had read it first, and the removal was acknowledged.`,
    asSentence(`after that ${did(read.operation)}`),
  ],
});

/** `mayRemove`: whether a write removes this part if it has seen it. */
function fateOf(
  history: KeyHistory,
  read: ClientOperation,
  { write }: Part<unknown>,
  mayRemove: (write: ClientOperation) => boolean,
): Fate {
  if (!isInTime(read, write)) return "gone";
  let isOpen = !history.isOwed(read, write);
  for (const other of history.writes) {
    if (!isInTime(read, other) || !mayReplace(other, write) || !mayRemove(other)) continue;
    const { basis } = other;
    const hasSeen =
      basis !== null && basis !== write && basis.operation.f === "get" && history.isOwed(basis, write);
    if (hasSeen && history.isOwed(read, other)) return "gone";
    isOpen = true;
  }
  return isOpen ? "open" : "there";
}
