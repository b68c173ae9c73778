/**
 * The workloads txn-list-append and txn-rw-register: transactions of reads and writes over a few keys.
 *
 * Each value is written once to its key, so a read shows which transaction it depends on. Source: Kingsbury and Alvaro
 * 2020, "Elle: Inferring Isolation Anomalies from Experimental Observations".
 */
import type { History } from "../checks/types.ts";
import { canonical, isList } from "../checks/value.ts";
import type { Json } from "../events/event.ts";
import { keyBeside, keyDefaults, KeyPool } from "./key-pool.ts";
import type { Workload } from "./types.ts";
import { keysWrittenBy } from "../checks/evidence/touches.ts";

/** The keys as the clients wrote them, since a node tells the number 1 from the text "1". */
function writtenKeys(history: History): Json[] {
  const steps = history.flatMap(({ input, outcome }) => (outcome !== "fail" && isList(input) ? input : []));
  const keys = steps.flatMap((step) => (isList(step) && step[0] !== "r" ? [step[1] ?? null] : []));
  return [...new Map(keys.map((key) => [canonical(key), key as Json])).values()];
}

function transactions(type: "lists" | "registers", write: string): Omit<Workload, "about" | "model"> {
  return {
    type,
    functions: ["txn"],
    generator(options) {
      const { draw, maxTxnLength = keyDefaults.maxTxnLength } = options;
      const keys = new KeyPool(options);
      const step = () => (draw.chance(0.5) ? ["r", keys.drawKey(), null] : [write, ...keys.drawWrite()]);
      return {
        next: () => ({ type, f: "txn", value: Array.from({ length: 1 + draw.below(maxTxnLength) }, step) }),
      };
    },
    // One key at a time, because a store may refuse a transaction over keys that it keeps apart.
    finalReads: (history) =>
      writtenKeys(history).map((key) => ({ type, f: "txn", value: [["r", key, null]] })),
    retry: (failed, unused) => [
      { type, f: "txn", value: [[write, keyBeside(keysWrittenBy(failed)[0]!, unused), unused]] },
    ],
  };
}

export const txnListAppend: Workload = {
  ...transactions("lists", "append"),
  about: "Transactions that read lists and append to them.",
  model: "txn-list-append",
};

export const txnRwRegister: Workload = {
  ...transactions("registers", "w"),
  about: "Transactions that read and overwrite values.",
  model: "txn-rw-register",
};
