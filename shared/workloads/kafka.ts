/**
 * The workload kafka: logs by key, to which clients send messages and from which they poll.
 *
 * A client now and then picks the keys that it polls ("assign"). Rarely it is replaced ("crash"), so that it later
 * reads from the beginning.
 */
import { KeyPool } from "./key-pool.ts";
import type { Workload } from "./types.ts";

const type = "logs";
const assignedKeysMax = 4;
const assignShare = 1 / 16;
const crashShare = 1 / 256;

export const kafka: Workload = {
  about: "One log per key: clients send messages, poll them by offset and commit their offsets.",
  type,
  functions: ["send", "poll", "assign", "crash"],
  model: "kafka",
  isEventual: true,
  generator(options) {
    const { draw } = options;
    const pool = new KeyPool(options);
    const assigned = new Set<number>();
    return {
      next(client) {
        const share = draw.below(1 / crashShare) * crashShare;
        if (!assigned.has(client) || share < assignShare) {
          assigned.add(client);
          const keys = Array.from({ length: 1 + draw.below(assignedKeysMax) }, () => String(pool.drawKey()));
          return { type, f: "assign", value: [...new Set(keys)] };
        }
        if (share < assignShare + crashShare) {
          assigned.delete(client);
          return { type, f: "crash" };
        }
        if (draw.chance(0.5)) return { type, f: "poll" };
        const [key, value] = pool.drawWrite();
        return { type, f: "send", key: String(key), value };
      },
    };
  },
  // A final poll reads every log from its beginning.
  finalReads: () => [{ type, f: "poll" }],
  retry: (_, unused) => [{ type, f: "send", key: String(unused), value: 1 }],
};
