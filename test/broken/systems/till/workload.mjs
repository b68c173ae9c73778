/** Payments, each of which must be charged once. A client asks its own node, so it would fail at the worker. */
import { operation, workload } from "lightcone";

async function ask(lab, method, invoice) {
  const { status, json, text } = await lab.http(lab.node, "http", { method, path: `/${invoice}` });
  if (status !== 200) throw new Error(text);
  return json;
}

export default workload({
  operations: {
    pay: operation({
      key: (draw) => `invoice-${draw.unique()}`,
      call: ({ key }, lab) => ask(lab, "POST", key),
    }),
    charges: operation({
      reads: true,
      weight: 0,
      call: async ({ key }, lab) => Number((await ask(lab, "GET", key))[0]?.charges ?? 0),
    }),
  },
  finalReads: (history) => history.map(({ key }) => ({ f: "charges", key })),
  check: {
    *"a payment is charged once"(history) {
      for (const pay of history.filter(({ f, outcome }) => f === "pay" && outcome === "ok"))
        for (const read of history.filter(
          ({ isFinal, key, outcome }) => isFinal && key === pay.key && outcome === "ok",
        ))
          if (read.output !== 1)
            yield { operations: [pay, read], message: `${pay.key} was charged ${read.output} times.` };
    },
  },
});
