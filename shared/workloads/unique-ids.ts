/** The workload unique-ids: nodes hand out ids, which may be any JSON, and no two may be equal. */
import type { Invocation, Workload } from "./types.ts";

const generate: Invocation = { type: "ids", f: "generate" };

export const uniqueIds: Workload = {
  about: "Nodes hand out ids, and no id may appear twice.",
  type: "ids",
  functions: ["generate"],
  model: "unique-ids",
  generator: () => ({ next: () => generate }),
  // A node that has forgotten its counter shows that in its next id.
  finalReads: ({ length }) => (length === 0 ? [] : [generate]),
};
