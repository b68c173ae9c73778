/**
 * The protocol of the workload kafka. A client picks its keys with `list_committed_offsets`, which a history calls
 * "assign". Picking no keys replaces the client, which a history calls "crash".
 */
import type { OperationMeaning, Protocol } from "../types.ts";
import { isReplacement, kafkaClients, kafkaRpcs } from "./kafka-client.ts";
import { isWellFormed, operationOf } from "./rpc.ts";
import { itemsOf } from "./shapes.ts";

export const kafka: Protocol = {
  byHand: ["send", "poll"],
  requestOf({ f: kind, key = null, value }) {
    if (kind === "send") return { kind, key, msg: value ?? null };
    return kind === "poll" ? { kind } : { kind: "list_committed_offsets", keys: value ?? [] };
  },
  clients: kafkaClients,
  meaningOf(request, completion): OperationMeaning | null {
    const { kind, key = null, msg = null, keys, offsets } = request;
    const result = completion?.ok ? completion.result : null;
    // A poll with typed offsets jumps, which the checker would take for the node's mistake.
    if (kind === "poll" && offsets === undefined) {
      return { ...operationOf(request, completion, [["poll"]]), output: result && [["poll", result]] };
    }
    if (!isWellFormed(kafkaRpcs, request)) return null;
    if (kind === "send") {
      const output = result === null ? null : [["send", key, [result, msg]]];
      return { ...operationOf(request, completion, [["send", key, msg]]), output };
    }
    if (kind === "commit_offsets") return operationOf(request, completion, offsets);
    if (kind !== "list_committed_offsets") return null;
    if (isReplacement(request)) return { ...operationOf(request, completion), f: "crash", output: null };
    return { ...operationOf(request, completion, itemsOf(keys)), f: "assign" };
  },
};
