/** Moves operations from the clock of their history to that of their recording, which began `ms` earlier. */
import type { History } from "../checks/types.ts";

export const later = (operations: History, ms: number): History =>
  operations.map((operation) => ({
    ...operation,
    invokedNs: operation.invokedNs + ms * 1e6,
    returnedNs: operation.returnedNs === null ? null : operation.returnedNs + ms * 1e6,
  }));
