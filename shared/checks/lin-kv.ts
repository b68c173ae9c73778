/**
 * Checks Maelstrom's workload lin-kv: registers with read, write and cas must be linearizable.
 *
 * The workload writes the same five values again and again. So the counter-example of the general search has to hold
 * every earlier write of a value, and is long and slow to find. Most wrong programs also give an answer that is plainly
 * stale, which three operations show. One pass looks for such an answer first.
 */
import { asSentence } from "../text/phrases.ts";
import { did, verdictsOf } from "./describe.ts";
import { checkLinearizable } from "./linearizability/check.ts";
import { objectName } from "./linearizability/explain.ts";
import { registerCas } from "./models/register.ts";
import type { Anomaly, History, Limits, ModelOptions, Operation, Refutation, Verdict } from "./types.ts";
import { identityOf, inShort, isList, type Value } from "./value.ts";

export function checkLinKv(history: History, limits: Limits, options: ModelOptions = {}): Verdict {
  const possible = history.filter(({ outcome }) => outcome !== "fail");
  const keys = [...Map.groupBy(possible, ({ key }) => key).values()];
  // Throws for a value of the wrong shape.
  for (const operations of keys) registerCas.compile(operations);
  for (const operations of keys) {
    const found = plainMistakeIn(operations);
    if (found !== null) return verdictsOf("lin-kv", history.length).refuted(found);
  }
  const verdict = { ...checkLinearizable(history, registerCas, limits, options), checker: "lin-kv" };
  const { counterExample } = verdict;
  if (counterExample === undefined) return verdict;
  return { ...verdict, counterExample: { ...counterExample, anomaly: unordered(counterExample.operations) } };
}

/** The value that an answered read or cas found. */
function foundBy({ f, input, output, outcome }: Operation): Value | undefined {
  if (outcome !== "ok" || f === "write") return undefined;
  return f === "read" ? output : isList(input) && output !== false ? input[0] : undefined;
}

function writtenBy({ f, input, output }: Operation): Value | undefined {
  if (f === "read") return undefined;
  return f === "write" ? input : isList(input) && output !== false ? input[1] : undefined;
}

/** The first answer on one key whose value nobody wrote, or whose every write had been replaced before it began. */
function plainMistakeIn(operations: History): Refutation | null {
  const moments = operations
    .flatMap((operation) => [operation.invoked, operation.returned].map((at) => ({ at, operation })))
    .filter(({ at }) => Number.isFinite(at))
    .sort((a, b) => a.at - b.at);
  /** For each value, the write that returns last of those that have begun. */
  const sources = new Map<number | string, Operation>();
  /** The write that began last of those that have returned, now and when each operation began. */
  let newest: Operation | undefined;
  const newestBefore = new Map<Operation, Operation | undefined>();
  for (const { at, operation } of moments) {
    const [found, written] = [foundBy(operation), writtenBy(operation)];
    if (at === operation.invoked) {
      newestBefore.set(operation, newest);
      if (written !== undefined && operation.returned > (sources.get(identityOf(written))?.returned ?? -1)) {
        sources.set(identityOf(written), operation);
      }
      continue;
    }
    if (written !== undefined && operation.invoked > (newest?.invoked ?? -1)) newest = operation;
    if (found === undefined) continue;
    const [source, newer] = [sources.get(identityOf(found)), newestBefore.get(operation)];
    if (source === undefined && found !== null) return unwritten(operation, found);
    if (newer !== undefined && (source?.returned ?? -1) < newer.invoked)
      return stale(operation, source, newer);
  }
  return null;
}

function unwritten(saw: Operation, value: Value): Refutation {
  const { f, key, id } = saw;
  return {
    summary: `Not linearizable: a ${f} found ${inShort(value)} in ${objectName(key, "register")}, which nobody had written.`,
    proof: [saw],
    why: [
      asSentence(did(saw)),
      `No write of ${inShort(value)} had begun when it returned, except for any that failed.`,
    ],
    anomaly: { kind: "unexpected", key, value, saw: id },
  };
}

function stale(saw: Operation, source: Operation | undefined, newer: Operation): Refutation {
  const { f, key, id } = saw;
  const [found, value] = [source === undefined ? "nothing" : inShort(foundBy(saw)!), writtenBy(newer)!];
  return {
    summary: `Not linearizable: a ${f} found ${found} in ${objectName(key, "register")}, after ${inShort(value)} had been written.`,
    proof: source === undefined ? [newer, saw] : [source, newer, saw],
    why: [
      ...(source === undefined ? [] : [asSentence(did(source))]),
      asSentence(`${source === undefined ? "" : "after that, "}${did(newer)}`),
      `After that, ${did(saw)}.`,
      source === undefined
        ? "Nothing removes a value."
        : `No other write of ${found} can have come in between.`,
    ],
    anomaly: { kind: "stale", key, value, wrote: newer.id, saw: id },
  };
}

/** Names the last answer among operations that no order explains. */
function unordered(shown: History): Anomaly {
  const key = shown[0]?.key ?? null;
  const saw = shown
    .filter((operation) => foundBy(operation) !== undefined)
    .sort((a, b) => a.returned - b.returned)
    .at(-1);
  if (saw === undefined) return { kind: "unordered", key };
  const value = foundBy(saw)!;
  const wrote = shown.findLast(
    (other) => writtenBy(other) !== undefined && identityOf(writtenBy(other)!) === identityOf(value),
  );
  return { kind: "unordered", key, value, saw: saw.id, ...(wrote && { wrote: wrote.id }) };
}
