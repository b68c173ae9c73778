/** Of the demonstrations about copies, conflicts and the ring. */
import { type Mutant, replace, stepsOf, without } from "./change.ts";

export const replication: readonly Mutant[] = [
  {
    file: "10-reads-that-race.yaml",
    because: "the copy takes seconds",
    change: (source) => replace(source, '{"min":"5ms","max":"35ms"}', '"5s"'),
    violates: [1],
  },
  {
    file: "12-quorum-not-linearizable.yaml",
    because: "no copy is slow",
    change: (source) => without(source, "rule", "end-rule"),
    violates: [3, 5],
  },
  {
    file: "12-quorum-not-linearizable.yaml",
    because: "the readers come in the other order",
    change(source) {
      const steps = stepsOf(source);
      source.steps = [steps[0]!, steps[4]!, steps[3]!];
      delete source.steps[2]!.when;
    },
    violates: [1, 2, 4],
  },
  {
    file: "12-quorum-not-linearizable-cured.yaml",
    because: "a read writes nothing back",
    change(source) {
      source.cluster.replication = { ...source.cluster.replication, readRepair: "off" };
    },
    violates: [3, 5],
  },
  {
    file: "12-quorum-not-linearizable-cured.yaml",
    because: "the readers come in the other order",
    change(source) {
      const steps = stepsOf(source);
      source.steps = [steps[0]!, steps[4]!, steps[3]!];
      delete source.steps[2]!.when;
    },
    violates: [1, 2, 4],
  },
  {
    file: "09-read-and-write-quorums-meet.yaml",
    because: "a read asks one replica",
    change(source) {
      source.cluster.r = 1;
    },
    violates: [4, 5],
  },
  {
    file: "09-read-and-write-quorums-meet.yaml",
    because: "a write waits for three",
    change(source) {
      source.cluster.w = 3;
    },
    violates: [1],
  },
  {
    file: "09-read-and-write-quorums-meet.yaml",
    because: "nothing is lost and nobody is killed",
    change: (source) => without(source, "rule", "kill"),
    violates: [2, 3],
  },
  {
    file: "10-reads-that-miss.yaml",
    because: "a write waits for three, and no copy is slow",
    change(source) {
      without(source, "rule", "end-rule");
      source.cluster.w = 3;
    },
    violates: [1, 2, 3, 4],
  },
  {
    file: "10-reads-that-miss.yaml",
    because: "the copy is lost",
    change(source) {
      replace(source, '"do":"hold"', '"do":"drop"');
    },
    violates: [1, 4, 5],
  },
  {
    file: "11-read-repair.yaml",
    because: "nothing is lost",
    change: (source) => without(source, "rule"),
    violates: [1, 3, 4],
  },
  {
    file: "11-read-repair.yaml",
    because: "nobody reads",
    change: (source) => without(source, "get"),
    violates: [1, 2, 3, 4, 5],
  },
  {
    file: "13-hinted-handoff.yaml",
    because: "nobody keeps hints",
    change(source) {
      source.cluster.replication = { ...source.cluster.replication, hints: false };
    },
    violates: [1, 3, 4],
  },
  {
    file: "13-hinted-handoff.yaml",
    because: "a write waits for three",
    change(source) {
      source.cluster.w = 3;
    },
    violates: [2],
  },
];
