/** The workloads g-counter and pn-counter: clients add to one counter, and in the end each node has the sum. */
import type { Invocation, Workload } from "./types.ts";
import { isNumber } from "../checks/value.ts";

const type = "counter";
const read: Invocation = { type, f: "read" };

const counter = (model: "g-counter" | "pn-counter", deltaMin: number, about: string): Workload => ({
  about,
  type,
  functions: ["add", "read"],
  model,
  isEventual: true,
  reads: { words: "a number", fits: isNumber },
  generator: ({ draw }) => ({
    next() {
      // Deltas that are too low are left out, not replaced. So two thirds of g-counter's requests are reads.
      for (;;) {
        if (draw.chance(0.5)) return read;
        const delta = draw.below(10) - 5;
        if (delta >= deltaMin) return { type, f: "add", value: delta };
      }
    },
  }),
  finalReads: () => [read],
  retry: () => [{ type, f: "add", value: 1 }],
});

export const gCounter = counter(
  "g-counter",
  0,
  "A counter that only grows. In the end, each node has the sum.",
);

export const pnCounter = counter(
  "pn-counter",
  -5,
  "A counter that goes up and down. In the end, each node has the sum.",
);
