/** The names of clients, operations and anomalies in a figure. */
import { processName } from "../../checks/describe.ts";
import { isLongFork } from "../../checks/transactions/cycles.ts";
import type { Dependency, Operation } from "../../checks/types.ts";

/** A number or a letter alone would be read as a value, and "at A" is not a noun. */
export const clientName = (process: string): string =>
  /^(\d+|.|at .+)$/.test(process) ? processName(process) : process;

export function subjectOf({ f, process, access, isFinal, node }: Operation): string {
  // The name of a user's operation, such as "book" or "charges", need not be a noun in the singular.
  if (access !== undefined && isFinal === true && node !== undefined) return `The final read at ${node}`;
  const noun = access === undefined ? f : "call";
  return `The ${noun === "txn" ? "transaction" : noun} by ${clientName(process)}`;
}

const classes: Readonly<Record<string, string>> = {
  G0: "write cycle",
  G1a: "aborted read",
  G1b: "intermediate read",
  G1c: "circular information flow",
  "G-single": "cycle with one missed write",
  "G-nonadjacent": "cycle of missed writes",
  "G2-item": "cycle of missed writes",
};

/** What people call the anomaly, with its class in the literature: "write skew (G2-item)". */
export function usualName(name: string, cycle: readonly Dependency[] = []): string {
  const pattern = cycle
    .map(({ why }) => why)
    .toSorted()
    .join();
  const isOfOneKey = new Set(cycle.map(({ key }) => key)).size === 1;
  const patterns: Readonly<Record<string, string>> = {
    "missed,missed": "write skew",
    "missed,read": isOfOneKey ? "non-repeatable read" : "read skew",
    ...(isOfOneKey && { "missed,overwrote": "lost update" }),
    "missed,time": "stale read",
    "missed,session": "stale read",
    "read,time": "read from the future",
  };
  const usual = isLongFork(cycle)
    ? "long fork"
    : (patterns[pattern] ?? classes[name.replace(/-(realtime|process)$/, "")]);
  return usual === undefined || !name.startsWith("G") ? name : `${usual} (${name})`;
}
