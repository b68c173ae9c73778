/** The protocol of the workload lin-kv. */
import { nameOf } from "../../../checks/reading/edn.ts";
import type { Json } from "../../../events/event.ts";
import type { Protocol } from "../types.ts";
import { asHarmless, call, isWellFormed, operationOf, type Rpcs } from "./rpc.ts";
import { anything } from "./shapes.ts";

const rpcs: Rpcs = {
  read: { request: { key: anything }, reply: ["value", anything] },
  write: { request: { key: anything, value: anything } },
  cas: { request: { key: anything, from: anything, to: anything } },
};

export const linKv: Protocol = {
  byHand: ["write", "read", "cas"],
  requestOf({ f: kind, key: name = null, value = null }, earlier) {
    // A history has the key as a text, and a node tells the number 1 from the text "1".
    const written = earlier?.["key"];
    const key = written !== undefined && nameOf(written) === name ? written : name;
    if (kind !== "cas") return kind === "read" ? { kind, key } : { kind, key, value };
    const [from, to] = value as [Json, Json];
    return { kind, key, from, to };
  },
  clients:
    ({ settings }) =>
    (line) => ({ invoke: (request) => call(line, rpcs, request, Math.max(1000, 10 * settings.latency)) }),
  meaningOf(request, completion) {
    if (!isWellFormed(rpcs, request)) return null;
    const { kind, key = null, value = null, from = null, to = null } = request;
    const input = kind === "cas" ? [from, to] : kind === "write" ? value : null;
    const operation = { ...operationOf(request, completion, input), key: nameOf(key) };
    return kind === "read" ? asHarmless(operation) : operation;
  },
};
