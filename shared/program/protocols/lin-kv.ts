/**
 * The workload lin-kv: a linearizable key-value store with read, write and cas.
 *
 * Two clients of each node work on one key. One only reads, so that stale reads go on while the other waits for a
 * write. The time to check a key grows exponentially with its unanswered writes, so each key is used only briefly.
 */
import { nameOf } from "../../checks/edn.ts";
import { below } from "../../workloads/key-pool.ts";
import { type Definition, plainWorkload } from "./plain.ts";
import { asHarmless, call, isWellFormed, operationOf, type Rpcs } from "./rpc.ts";
import { anything } from "./shapes.ts";

const rpcs: Rpcs = {
  read: { request: { key: anything }, reply: ["value", anything] },
  write: { request: { key: anything, value: anything } },
  cas: { request: { key: anything, from: anything, to: anything } },
};

const requestsPerKey = 60;
const valueCount = 5;

export const linKv: Definition = {
  ...plainWorkload(rpcs),
  name: "lin-kv",
  about: "A linearizable key-value store with read, write and compare-and-set.",
  clientsPerNode: 2,
  requests({ nodes }, clients, random) {
    const groupSize = 2 * nodes.length;
    const groups = Math.ceil(clients / groupSize);
    const drawn = new Map<number, number>();
    const value = () => below(random, valueCount);
    return (client) => {
      const group = Math.floor(client / groupSize);
      const count = drawn.get(group) ?? 0;
      drawn.set(group, count + 1);
      const key = Math.floor(count / requestsPerKey) * groups + group;
      // The readers come second, so that a load with one client for each node still writes.
      const hasReaders = clients >= (group + 1) * groupSize;
      if (hasReaders ? client % groupSize >= nodes.length : random() < 0.5) return { kind: "read", key };
      if (random() < 1 / 3) return { kind: "write", key, value: value() };
      return { kind: "cas", key, from: value(), to: value() };
    };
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
