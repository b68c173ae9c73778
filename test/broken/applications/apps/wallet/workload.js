// Deposits into five accounts, with a model of their balances.
import { operation, workload } from "lightcone";
import { ask } from "../ask.js";

const key = (draw) => `acct-${draw.between(1, 5)}`;

export default workload({
  operations: {
    deposit: operation({
      key,
      weight: 2,
      input: (draw) => ({ amount: draw.between(1, 50), ref: `ref-${draw.unique()}` }),
      call: async ({ key, input }, lab) => void (await ask(lab, `/accounts/${key}/deposits`, input)),
    }),
    balance: operation({
      key,
      reads: true,
      call: async ({ key }, lab) => (await ask(lab, `/accounts/${key}`)).balance,
    }),
  },
  finalReads: ["balance"],
  model: {
    init: () => 0,
    step: (sum, { f, input }) => (f === "deposit" ? { state: sum + input.amount } : { output: sum }),
  },
});
