/** Moves operations from the clock of their history to that of their recording, which began `ms` earlier. */
import type { History } from "../checks/types.ts";
import type { Refuted } from "./types.ts";

export const later = (operations: History, ms: number): History =>
  operations.map((operation) => ({
    ...operation,
    invokedNs: operation.invokedNs + ms * 1e6,
    returnedNs: operation.returnedNs === null ? null : operation.returnedNs + ms * 1e6,
  }));

export function refutedLater(refuted: Refuted, ms: number): Refuted | undefined {
  if (refuted.counterExample === undefined) return undefined;
  const { operations, failures, order } = refuted.counterExample;
  const counterExample = {
    ...refuted.counterExample,
    operations: later(operations, ms),
    ...(failures && { failures: later(failures, ms) }),
    ...(order?.others && { order: { ...order, others: later(order.others, ms) } }),
  };
  return { ...refuted, counterExample };
}
