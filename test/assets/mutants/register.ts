/** Of the lesson and the storm of the register. */
import { type Mutant, reorder, stepsOf, without } from "./change.ts";

const file = "34-reader-writes-back.yaml";

export const register: readonly Mutant[] = [
  {
    file,
    because: "a reader writes back",
    change(source) {
      source.cluster.settings = { writeBack: true };
    },
    violates: [3, 4, 6],
  },
  {
    file,
    because: "no copy is slow",
    change: (source) => without(source, "rule", "end-rule"),
    violates: [3, 4, 6],
  },
  {
    file,
    because: "the readers come in the other order, and nobody writes v1",
    change: (source) => reorder(source, [0, 4, 3]),
    violates: [1, 2, 5],
  },
  {
    file: "storm-register.yaml",
    because: "no message arrives",
    change(source) {
      delete source.storm;
      delete source.calm;
      delete stepsOf(source)[0]!.when;
      source.network = { loss: 1 };
    },
    violates: [1, 2],
  },
];
