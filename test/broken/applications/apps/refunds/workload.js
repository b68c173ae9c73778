// Refunds new orders, and counts the refunds of each at the end.
import { operation, workload } from "lightcone";
import { ask } from "../ask.js";

export default workload({
  operations: {
    refund: operation({
      key: (draw) => `order-${draw.unique()}`,
      call: ({ key }, lab) => ask(lab, "/refund", { ref: key }),
    }),
    count: operation({ reads: true, weight: 0, call: ({ key }, lab) => ask(lab, `/count?ref=${key}`) }),
  },
  finalReads: (history) => history.map(({ key }) => ({ f: "count", key })),
  check: {
    *"an order is refunded once"(history) {
      for (const read of history.filter(({ f, output }) => f === "count" && output > 1))
        yield {
          operations: [...history.filter(({ f, key }) => f === "refund" && key === read.key), read],
          message: `${read.key} was refunded ${read.output} times.`,
        };
    },
  },
});
