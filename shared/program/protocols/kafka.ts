/**
 * The workload kafka: logs by key, to which clients send messages and from which they poll.
 *
 * A client now and then picks keys with `list_committed_offsets`; a history calls that "assign". Picking no keys
 * replaces the client, so that it later reads from the beginning; a history calls that "crash".
 */
import type { OperationMeaning, ProgramRequest } from "../types.ts";
import { below, keyCountDefault, KeyPool } from "../../workloads/key-pool.ts";
import { isReplacement, kafkaClients, kafkaRpcs } from "./kafka-client.ts";
import { type Definition, plainWorkload } from "./plain.ts";
import { isWellFormed, operationOf } from "./rpc.ts";
import { itemsOf } from "./shapes.ts";

const assignedKeysMax = 4;
const assignShare = 1 / 16;
const replaceShare = 1 / 256;

export const kafka: Definition = {
  ...plainWorkload(kafkaRpcs),
  name: "kafka",
  about: "Logs by key: clients send messages, poll them by offset and commit their offsets.",
  requests({ settings }, _clients, random) {
    const { keyCount = keyCountDefault, maxWritesPerKey } = settings;
    const pool = new KeyPool(keyCount, maxWritesPerKey, random);
    const assigned = new Set<number>();
    return (client): ProgramRequest => {
      const draw = random();
      if (!assigned.has(client) || draw < assignShare) {
        assigned.add(client);
        const keys = Array.from({ length: 1 + below(random, assignedKeysMax) }, () => String(pool.drawKey()));
        return { kind: "list_committed_offsets", keys: [...new Set(keys)] };
      }
      if (draw < assignShare + replaceShare) {
        assigned.delete(client);
        return { kind: "list_committed_offsets", keys: [] };
      }
      if (random() < 0.5) return { kind: "poll" };
      const [key, msg] = pool.drawWrite();
      return { kind: "send", key: String(key), msg };
    };
  },
  finalRequest: { kind: "poll", final: true },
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
