// Orders, with a check that each gets one mail.
import { operation, workload } from "lightcone";
import { ask } from "../ask.js";

export default workload({
  operations: {
    order: operation({
      key: (draw) => `order-${draw.unique()}`,
      call: async ({ key }, lab) => void (await ask(lab, `/orders/${key}`, {})),
    }),
    mails: operation({
      reads: true,
      weight: 0,
      call: async ({ key }, lab) => await ask(lab, `/orders/${key}/mails`),
    }),
  },
  finalReads: (history) => history.map(({ key }) => ({ f: "mails", key })),
  isEventual: true,
  check: {
    *"each order gets one mail"(history) {
      for (const order of history.filter(({ f }) => f === "order"))
        for (const read of history.filter((r) => r.isFinal && r.key === order.key))
          if (read.output.length > 1 || (read.output.length === 0 && order.outcome === "ok"))
            yield { operations: [order, read], message: `${order.key} got ${read.output.length} mails.` };
    },
  },
});
