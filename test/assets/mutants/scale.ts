/** Of the demonstrations about many keys and many nodes: Merkle trees, the ring and gossip. */
import { type Mutant, replace, stepsOf, without } from "./change.ts";

export const scale: readonly Mutant[] = [
  {
    file: "15-merkle-anti-entropy.yaml",
    because: "nothing is lost, and there are fewer keys",
    change(source) {
      without(source, "rule", "end-rule");
      replace(source, '"keys":10000', '"keys":500');
    },
    violates: [1, 2],
  },
  {
    file: "15-merkle-anti-entropy.yaml",
    because: "nobody compares",
    change(source) {
      without(source, "compare");
      for (const step of stepsOf(source)) delete step.when;
      replace(source, '"keys":10000', '"keys":500');
    },
    violates: [2, 3, 4, 5, 6],
  },
  {
    file: "16-ring-against-modulo.yaml",
    because: "nobody joins",
    change(source) {
      without(source, "add");
      replace(source, '["A","B","C","D","E"]', '["A","B","C","D"]');
      source.cluster.nodes = ["A", "B", "C", "D"];
    },
    violates: [1],
  },
  {
    file: "20-gossip-spreads.yaml",
    because: "nobody gossips",
    change(source) {
      source.cluster.membership = { ...source.cluster.membership, gossipNodes: 0 };
    },
    violates: [1, 3],
  },
  {
    file: "20-gossip-spreads.yaml",
    because: "nobody sleeps",
    change(source) {
      without(source, "pause", "resume");
      for (const step of stepsOf(source).slice(2, 4)) delete step.when;
    },
    violates: [2],
  },
];
