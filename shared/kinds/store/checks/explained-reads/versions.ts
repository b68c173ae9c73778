/**
 * Checks reads of a key whose versions are kept as they were written: all concurrent ones, or only the last one.
 *
 * - Every value that is read was written, by a write that was not refused.
 * - A write that a read must know of is there, or something that may have come after it.
 * - If a client had read a value when it wrote, that value is gone for every reader that knows of the write.
 * - If a read found that a value was gone, the value stays gone.
 *
 * Where the last write wins, "after" depends on clocks that may be wrong, so any other write may have replaced the
 * value.
 */
import { asSentence } from "../../../../text/phrases.ts";
import { inShort } from "../../../../checks/value.ts";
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

export function unexplainedVersion(history: KeyHistory, isLastOnly: boolean): Unexplained | null {
  const { writes } = history;
  const everyPut = writes.filter(isPut);
  const puts = Map.groupBy(everyPut, ({ operation }) => operation.input as string);
  const mayEnd = (other: ClientOperation, write: ClientOperation) =>
    isLastOnly ? other !== write : mayReplace(other, write);
  /**
   * Each put, with the first write that may explain why a read does not show it. The writes are in the order of
   * invocation: if any such ender is in time for a read, the first one is.
   */
  const enders = everyPut.map((put) => ({ put, first: writes.find((other) => mayEnd(other, put)) }));
  const deletes = writes.filter(isDelete);
  const based = writes.filter(({ basis }) => basis !== null);

  for (const read of history.reads) {
    const sources: ClientOperation[] = [];
    for (const value of read.shown) {
      const source = puts.get(value)?.find((put) => isInTime(read, put));
      if (source === undefined) return outOfNowhere(history, read, value);
      sources.push(source);
    }
    if (isLastOnly && sources.length > 1) return notOne(read, sources);
    // A value that was written several times may come from any of those writes.
    const possible = read.shown.flatMap((value) => puts.get(value)!.filter((put) => isInTime(read, put)));
    const found = missing(read, possible) ?? returned(read, sources);
    if (found !== null) return found;
  }
  return null;

  function missing(read: ClientOperation, sources: readonly ClientOperation[]): Unexplained | null {
    for (const { put, first } of enders) {
      if (!isInTime(read, put)) break;
      if (first !== undefined && isInTime(read, first)) continue;
      if (!sources.includes(put) && history.isOwed(read, put))
        return isLost(
          read,
          put,
          "No client that had seen this write had overwritten or deleted the key by then.",
        );
    }
    const isOwed = (put: ClientOperation) => history.isOwed(read, put);
    const last = everyPut.findLast(isOwed);
    if (last === undefined) return null;
    if (isLastOnly) {
      const isExplained = sources.length > 0 || deletes.some((write) => isInTime(read, write));
      return isExplained ? null : isLost(read, everyPut.find(isOwed)!, "Nobody had deleted the key by then.");
    }
    const isAfter = ({ operation }: ClientOperation) => operation.returned > last.operation.invoked;
    if (sources.some(isAfter) || deletes.some((write) => isInTime(read, write) && isAfter(write)))
      return null;
    return isLost(
      read,
      last,
      sources.length === 0
        ? "The read returned no value, although no delete can have come between the write and the read."
        : "Every value that the read returned was written before the missing write began.",
    );
  }

  function returned(read: ClientOperation, sources: readonly ClientOperation[]): Unexplained | null {
    for (const source of sources) {
      const value = source.operation.input as string;
      if (puts.get(value)!.length > 1) continue;
      const replacer = based.find(
        (write) => write !== source && write.basis!.shown.includes(value) && history.isOwed(read, write),
      );
      if (replacer !== undefined)
        return isBack(read, source, replacer, "with the context of an answer that showed it");
      // A read that could have met this ender may rightly have missed the value.
      const unknown = writes.find((ender) => mayEnd(ender, source) && !history.isOwed(read, ender));
      const earlier = history.reads.find(
        (other) =>
          (unknown === undefined || !isInTime(other, unknown)) &&
          history.isOwed(other, source) &&
          !other.shown.includes(value),
      );
      if (earlier !== undefined) return isBack(read, source, earlier, "and did not find it any more");
    }
    return null;
  }
}

export function outOfNowhere({ failed }: KeyHistory, read: ClientOperation, value: string): Unexplained {
  const refused = failed.find(({ operation }) => operation.input === value);
  return {
    summary: `A read found ${inShort(value)}, which nobody had written.`,
    proof: [...(refused ? [refused.operation] : []), read.operation],
    why: [
      asSentence(did(read.operation)),
      refused
        ? asSentence(
            `a write of it was refused, and its client told that it had no effect: ${did(refused.operation)}`,
          )
        : "No write of this value had begun when the read returned.",
    ],
  };
}

export const isLost = (read: ClientOperation, write: ClientOperation, why: string): Unexplained => ({
  summary: `A read of ${read.operation.key} misses a write that was acknowledged before.`,
  isLoss: true,
  proof: [write.operation, read.operation],
  why: [
    asSentence(`${did(write.operation)}, and was acknowledged`),
    asSentence(`after that ${did(read.operation)}`),
    why,
  ],
});

const isBack = (
  read: ClientOperation,
  source: ClientOperation,
  between: ClientOperation,
  how: string,
): Unexplained => ({
  summary: `${inShort(source.operation.input)} had been replaced and is back.`,
  proof: [source.operation, between.operation, read.operation],
  why: [
    asSentence(did(source.operation)),
    asSentence(`${did(between.operation)} ${how}`),
    asSentence(`after that ${did(read.operation)}`),
  ],
});

const notOne = (read: ClientOperation, sources: readonly ClientOperation[]): Unexplained => ({
  summary: `A read of ${read.operation.key} found ${sources.length} values, but a last-write-wins key has only one value.`,
  proof: [...sources, read].map(({ operation }) => operation),
  why: [asSentence(did(read.operation))],
});
