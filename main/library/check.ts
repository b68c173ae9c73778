/** `lightcone/check`: the checkers of `lightcone check`, for histories that a program has recorded. */
import type { Rules, SequentialModel } from "../../shared/checks/own/types.ts";
import { ownModelOf } from "../../shared/workloads/own.ts";
import { stateBytes } from "../../shared/checks/consistency/causal-order.ts";
import { checkModel, type ModelName } from "../../shared/checks/check-model.ts";
import type { LineOrder } from "../../shared/checks/reading/line-order.ts";
import { HistoryReader } from "../../shared/checks/reading/read-history.ts";
import type { ConsistencyModel } from "../../shared/checks/transactions/consistency.ts";
import type { History, Verdict } from "../../shared/checks/types.ts";
import type { Value } from "../../shared/checks/value.ts";
import { readerOf } from "../../shared/checks/reading/entries.ts";
import { withNotes } from "../../shared/checks/describe.ts";

export type { ModelName } from "../../shared/checks/check-model.ts";
export { HistoryError } from "../../shared/checks/reading/history-error.ts";
export type { ConsistencyModel } from "../../shared/checks/transactions/consistency.ts";
export type { Anomaly, Evidence, History, Operation, Verdict } from "../../shared/checks/types.ts";
export type { Value } from "../../shared/checks/value.ts";

/** The invocation or the return of an operation: one line of a history in JSON Lines. */
export interface HistoryEntry {
  /** The client. It does one operation at a time. */
  readonly process: string | number;
  /** "invoke"; then "ok", "fail" (it certainly did not happen) or "info" (it may have happened, or may still happen). */
  readonly type: "invoke" | "ok" | "fail" | "info";
  /** The operation, such as "read". The model decides which ones exist. */
  readonly f: string;
  /** The object, if there are several. */
  readonly key?: string | number;
  /** The value of the request; after "ok", the value of the answer. */
  readonly value?: Value;
  /** Nanoseconds since the beginning. */
  readonly time?: number;
  /** The other fields of a history, such as `token` and `if`. */
  readonly [field: string]: unknown;
}

/** The faults of a history, and the reader's remarks on it. A history is a plain array, so they are kept beside it. */
const extrasOf = new WeakMap<History, Pick<HistoryReader, "faults" | "notes">>();

function ended(reader: HistoryReader): History {
  const history = reader.end();
  extrasOf.set(history, { faults: reader.faults, notes: reader.notes });
  return history;
}

/** Pairs invocations and returns, given in the order in which they happened. Throws HistoryError. */
export function historyOf(entries: Iterable<HistoryEntry>): History {
  return ended(readerOf(entries, "The history"));
}

/**
 * Reads a history in JSON Lines, JSON, or Jepsen's EDN or text. `name` is the file's name in errors, and `order` is the
 * `--order` of `lightcone check`. Throws HistoryError.
 */
export function parseHistory(
  text: string,
  options: { readonly name?: string; readonly order?: LineOrder } = {},
): History {
  const reader = new HistoryReader(options.name ?? "The history", options.order);
  reader.push(text);
  return ended(reader);
}

/** What `workload` of "lightcone" returns, whatever its operations are. */
interface AnyDefinition {
  readonly operations: object;
  readonly finalReads: unknown;
}

export interface CheckOptions {
  /** The name of a model, or your own: a workload, `{ init, step }` or `{ check }`. */
  readonly model: ModelName | SequentialModel | Rules | AnyDefinition;
  /** The value of every object before the first operation. By default objects are empty. */
  readonly initial?: Value;
  /** What transactions must satisfy. By default strict serializability. */
  readonly consistency?: readonly ConsistencyModel[];
  /** For `bank`: the sum of all balances. */
  readonly total?: Value;
  /** Judges by Maelstrom's rules, which ask for less evidence and pass more. */
  readonly maelstromRules?: boolean;
  /** Makes the verdict "unknown" for any gap in the evidence. By default, only if the check could not have failed. */
  readonly requireEvidence?: boolean;
  /** After this time the verdict is "unknown". By default 30 seconds. */
  readonly timeMs?: number;
  /** The same for the memory of the search. By default 512 MiB. */
  readonly memoryBytes?: number;
}

/**
 * Checks whether the model explains every answer in the history. It blocks until it has a verdict. Throws an Error
 * when there is no such model, or when the model does not know an operation.
 */
export function checkHistory(history: History, options: CheckOptions): Verdict {
  const {
    model,
    initial,
    total,
    consistency,
    maelstromRules,
    requireEvidence = false,
    timeMs = 30_000,
    memoryBytes = 512 * 2 ** 20,
  } = options;
  if (!Array.isArray(history) || history.some((operation) => operation?.outcome === undefined))
    throw new TypeError("This is not a history: make one with historyOf or parseHistory.");
  if (requireEvidence && maelstromRules)
    throw new TypeError("requireEvidence contradicts maelstromRules: leave one out.");
  const deadline = performance.now() + timeMs;
  const states = Math.floor(memoryBytes / stateBytes);
  const { faults, notes = [] } = extrasOf.get(history) ?? {};
  const limits = { states, isTimeUp: () => performance.now() >= deadline };
  const circumstances = { faults, allowsGaps: !requireEvidence };
  const verdict =
    typeof model === "object"
      ? ownModelOf("workload", model).judge(history, limits, circumstances)
      : checkModel(model, history, limits, { initial, total, consistency, maelstromRules, ...circumstances });
  return withNotes(verdict, notes);
}
