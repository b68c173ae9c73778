/**
 * The workload lin-kv: a linearizable key-value store with read, write and cas.
 *
 * Two clients of each node work on one key. One only reads, so that stale reads go on while the other waits for a
 * write. The time to check a key grows exponentially with its unanswered writes, so each key is used only briefly. A
 * store that loses old keys therefore shows that only in the final reads.
 */
import { writtenKeys } from "../checks/evidence/touches.ts";
import type { Invocation, Workload } from "./types.ts";
import { keyBeside } from "./key-pool.ts";

const type = "keys";
const requestsPerKey = 60;
const valueCount = 5;

export const linKv: Workload = {
  about: "A linearizable key-value store with read, write and compare-and-set.",
  type,
  functions: ["read", "write", "cas"],
  model: "lin-kv",
  names: { put: "write", get: "read" },
  clientsPerNode: 2,
  generator({ nodes, clients, draw, isPlanned }) {
    const groupSize = 2 * nodes;
    const groups = Math.ceil(clients / groupSize);
    const drawn = new Map<number, number>();
    const value = () => draw.below(valueCount);
    return {
      next(client) {
        const group = Math.floor(client / groupSize);
        const count = drawn.get(group) ?? 0;
        drawn.set(group, count + 1);
        const key = Math.floor(count / requestsPerKey) * groups + group;
        // The readers come second, so that a load with one client for each node still writes.
        const hasReaders = clients >= (group + 1) * groupSize;
        if (hasReaders ? client % groupSize >= nodes : draw.chance(0.5)) return { type, f: "read", key };
        if (draw.chance(1 / 3)) return { type, f: "write", key, value: value() };
        const [from, to] = [value(), value()];
        // A writer reads in place of most cas that would change nothing, so that two reads can overlap at its node.
        if (hasReaders && !isPlanned && from === to && from !== 0) return { type, f: "read", key };
        return { type, f: "cas", key, value: [from, to] };
      },
    };
  },
  finalReads: (history) => writtenKeys(history).map((key) => ({ type, f: "read", key: key! })),
  retry({ f, key: used }, unused) {
    const key = keyBeside(used!, unused);
    const write: Invocation = { type, f: "write", key, value: unused };
    if (f === "cas") return [write, { type, f, key, value: [unused, unused + 1] }];
    return f === "delete" ? [write, { type, f, key }] : [write];
  },
};
