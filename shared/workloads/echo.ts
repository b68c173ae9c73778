/** The workload echo: a node returns the text that it was sent. */
import type { Workload } from "./types.ts";

const type = "echo";

export const echo: Workload = {
  about: "A node sends each text back.",
  type,
  functions: ["echo"],
  model: "echo",
  isAlwaysAnswered: true,
  generator: ({ draw }) => ({ next: () => ({ type, f: "echo", value: `Hello ${draw.below(1000)}` }) }),
  finalReads: ({ length }) => (length === 0 ? [] : [{ type, f: "echo", value: "Goodbye" }]),
};
