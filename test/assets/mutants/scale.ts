/** Of the demonstrations about many keys and many nodes: Merkle trees, the ring and gossip. */
import { type Mutant, replace, stepsOf, without } from "./change.ts";

export const scale: readonly Mutant[] = [
  {
    file: "15-merkle-anti-entropy.yaml",
    because: "nothing is lost",
    change: (source) => without(source, "rule"),
    violates: [2],
  },
  {
    file: "15-merkle-anti-entropy.yaml",
    because: "there are fewer keys",
    change: (source) => replace(source, '"keys":999', '"keys":99'),
    violates: [1, 2],
  },
  {
    file: "15-merkle-anti-entropy.yaml",
    because: "nobody compares",
    change(source) {
      without(source, "compare");
      for (const step of stepsOf(source)) delete step.when;
    },
    violates: [2, 3],
  },
  {
    file: "16-ring-against-modulo.yaml",
    because: "nobody joins",
    change(source) {
      without(source, "add");
      replace(source, '["A","B","C","D","E"]', '["A","B","C","D"]');
    },
    violates: [1, 2, 3],
  },
  {
    file: "16-ring-against-modulo.yaml",
    because: "each node has many tokens",
    change(source) {
      source.cluster.virtualNodes = 32;
    },
    violates: [2],
  },
  {
    file: "20-gossip-spreads.yaml",
    because: "every rumour is lost",
    change: (source) =>
      replace(source, '"delay","by":"400ms","message":"GOSSIP"', '"drop","message":"GOSSIP"'),
    violates: [1],
  },
];
