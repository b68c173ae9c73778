/**
 * The workloads txn-list-append and txn-rw-register: transactions of reads and writes over a few keys.
 *
 * Each value is written once to its key, so a read shows which transaction it depends on. Source: Kingsbury and Alvaro
 * 2020, "Elle: Inferring Isolation Anomalies from Experimental Observations".
 */
import { canonical, inShort, type Value } from "../../checks/value.ts";
import type { ClientLine, Completion } from "../types.ts";
import { below, keyCountDefault, KeyPool } from "../../workloads/key-pool.ts";
import { type Definition, plainWorkload } from "./plain.ts";
import { call, isWellFormed, operationOf, type Rpcs } from "./rpc.ts";
import { anything, itemsOf, listOf, type Shape, tuple } from "./shapes.ts";

/** The steps as they were asked: without the values that were read. */
const asAsked = (steps: Value | undefined) =>
  canonical(itemsOf(steps).map((step) => (itemsOf(step)[0] === "r" ? itemsOf(step).slice(0, 2) : step)));

/** Maelstrom judges the steps of the reply, whatever was asked. So other steps are only a warning. */
function compareSteps(line: ClientLine, asked: Value, reply: Completion): Completion {
  if (!reply.ok) return reply;
  if (asAsked(asked) !== asAsked(reply.result)) {
    const sentence = `${line.node} answered the transaction ${inShort(asked)} with other steps: ${inShort(reply.result)}. Return all steps in their order, and fill in only the reads.`;
    line.complain("other-steps", sentence, reply.request);
  }
  return { ...reply, result: itemsOf(reply.result) };
}

function transactions(write: "append" | "w", read: Shape): Omit<Definition, "name" | "about"> {
  const steps = listOf(
    tuple(`a step ["r", key, value] or ["${write}", key, value]`, ([f]) =>
      f === "r" || f === write ? [anything, anything, f === "r" ? read : anything] : null,
    ),
  );
  const rpcs: Rpcs = { txn: { request: { txn: steps }, reply: ["txn", steps] } };
  return {
    ...plainWorkload(rpcs),
    requests({ settings }, _clients, random) {
      const { keyCount = keyCountDefault, maxTxnLength, maxWritesPerKey } = settings;
      const keys = new KeyPool(keyCount, maxWritesPerKey, random);
      const step = () => (random() < 0.5 ? ["r", keys.drawKey(), null] : [write, ...keys.drawWrite()]);
      return () => ({ kind: "txn", txn: Array.from({ length: 1 + below(random, maxTxnLength) }, step) });
    },
    clients: () => (line) => ({
      async invoke(request) {
        const completion = await call(line, rpcs, request);
        return request.kind === "txn" ? compareSteps(line, request["txn"] ?? null, completion) : completion;
      },
    }),
    meaningOf: (request, completion) =>
      isWellFormed(rpcs, request) ? operationOf(request, completion, itemsOf(request["txn"])) : null,
  };
}

export const txnListAppend: Definition = {
  ...transactions("append", listOf(anything)),
  name: "txn-list-append",
  about: "Transactions that read lists and append to them.",
};

export const txnRwRegister: Definition = {
  ...transactions("w", anything),
  name: "txn-rw-register",
  about: "Transactions that read and overwrite values.",
};
