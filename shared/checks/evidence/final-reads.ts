/** The clients with which a run ends. A history tells their operations from those of the load by their names. */
import type { History, Operation } from "../types.ts";
import { canonical } from "../value.ts";

/** Makes the final reads at one node. */
export const finalClientAt = (node: string): string => `final-${node}`;
/** Tries the writes again that have not succeeded. */
export const retryClientAt = (node: string): string => `retry-${node}`;

export const isOfFinalClient = ({ process, node = "" }: Operation): boolean =>
  process === finalClientAt(node);
export const isRetry = ({ process, node = "" }: Operation): boolean => process === retryClientAt(node);

const questionOf = ({ process, f, key, input }: Operation) => canonical([process, f, key, input]);

/** Marks the final reads. A node is read again if it lagged behind, and after retries. Only its last answer is final. */
export function withFinalReads(history: History): History {
  if (!history.some(isOfFinalClient)) return history;
  const isAnswered = (read: Operation) => isOfFinalClient(read) && read.outcome === "ok";
  const last = new Map(history.filter(isAnswered).map((read) => [questionOf(read), read]));
  const retriedAt = history.findLast(isRetry)?.invoked ?? -Infinity;
  return history.map((operation) => {
    if (!isOfFinalClient(operation)) return operation;
    const { isFinal: _, ...plain } = operation;
    const isReplaced = isAnswered(operation) && last.get(questionOf(operation)) !== operation;
    return isReplaced || operation.invoked < retriedAt ? plain : { ...plain, isFinal: true };
  });
}

/** A kind of write that never succeeded in so many attempts has not been unlucky. */
export const unluckyMax = 50;
