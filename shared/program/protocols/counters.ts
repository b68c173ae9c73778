/** The workloads g-counter and pn-counter: clients add to one counter, and in the end each node has the sum. */
import { below } from "../../workloads/key-pool.ts";
import { type Definition, plainWorkload } from "./plain.ts";
import { asIndefinite, isWellFormed, operationOf, type Rpcs } from "./rpc.ts";
import { integer } from "./shapes.ts";

const rpcs: Rpcs = {
  add: { request: { delta: integer } },
  read: { request: {}, reply: ["value", integer] },
};

function counter(name: "g-counter" | "pn-counter", about: string, deltaMin: number): Definition {
  return {
    ...plainWorkload(rpcs),
    name,
    about,
    requests: (_context, _clients, random) => () => {
      // Deltas that are too low are left out, not replaced. So two thirds of g-counter's requests are reads.
      for (;;) {
        if (random() < 0.5) return { kind: "read" };
        const delta = below(random, 10) - 5;
        if (delta >= deltaMin) return { kind: "add", delta };
      }
    },
    finalRequest: { kind: "read", final: true },
    meaningOf: (request, completion) =>
      isWellFormed(rpcs, request) ? asIndefinite(operationOf(request, completion, request["delta"])) : null,
  };
}

export const gCounter = counter(
  "g-counter",
  "A counter that only grows. In the end, each node has the sum.",
  0,
);

export const pnCounter = counter(
  "pn-counter",
  "A counter that goes up and down. In the end, each node has the sum.",
  -5,
);
