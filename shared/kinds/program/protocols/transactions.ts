/** The protocols of the workloads txn-list-append and txn-rw-register. */
import type { Protocol } from "../types.ts";
import { call, isWellFormed, operationOf, type Rpcs } from "./rpc.ts";
import { anything, itemsOf, listOf, type Shape, tuple } from "./shapes.ts";

function transactions(write: "append" | "w", read: Shape): Protocol {
  const steps = listOf(
    tuple(`a step ["r", key, value] or ["${write}", key, value]`, ([f]) =>
      f === "r" || f === write ? [anything, anything, f === "r" ? read : anything] : null,
    ),
  );
  const rpcs: Rpcs = { txn: { request: { txn: steps }, reply: ["txn", steps] } };
  return {
    byHand: ["txn"],
    requestOf: ({ value = [] }) => ({ kind: "txn", txn: value }),
    clients: () => (line) => ({
      async invoke(request) {
        const completion = await call(line, rpcs, request);
        const isAnswered = request.kind === "txn" && completion.ok;
        return isAnswered ? { ...completion, result: itemsOf(completion.result) } : completion;
      },
    }),
    meaningOf: (request, completion) =>
      isWellFormed(rpcs, request) ? operationOf(request, completion, itemsOf(request["txn"])) : null,
  };
}

export const txnListAppend = transactions("append", listOf(anything));
export const txnRwRegister = transactions("w", anything);
