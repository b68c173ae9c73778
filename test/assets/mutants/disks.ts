/** Of the demonstrations about disks that fail. */
import { emptyDisks, type Mutant, replace, stepsOf, without } from "./change.ts";

const nobodyWaits = (source: Parameters<typeof stepsOf>[0]) => {
  for (const step of stepsOf(source)) delete step.when;
};

export const disks: readonly Mutant[] = [
  {
    file: "21-bit-rot.yaml",
    because: "nothing rots",
    change: (source) => without(source, "disk"),
    violates: [1],
  },
  {
    file: "21-bit-rot.yaml",
    because: "C has the only copy",
    change(source) {
      source.cluster.storage = { recovery: "salvage" };
      Object.assign(source.cluster, { n: 1, w: 1 });
    },
    violates: [1, 2],
  },
  {
    file: "21-bit-rot.yaml",
    because: "no good copy arrives",
    change(source) {
      source.steps!.pop();
      source.steps!.unshift({ do: { rule: { do: "drop", message: "HANDOVER" } } });
      source.end = "5s";
    },
    violates: [1, 2, 3],
  },
  {
    file: "22-flush-fails.yaml",
    because: "no flush fails, and nobody waits for it",
    change(source) {
      without(source, "disk", "rule");
      nobodyWaits(source);
      source.end = "1s";
    },
    violates: [1, 2],
  },
  {
    file: "22-flush-fails.yaml",
    because: "a write needs all three",
    change(source) {
      source.cluster.w = 3;
    },
    violates: [3],
  },
  {
    file: "22-flush-fails.yaml",
    because: "all disks are lost",
    change(source) {
      stepsOf(source).push({ do: { restart: "C" } });
      emptyDisks(source);
    },
    violates: [4],
  },
  {
    file: "23-power-cut.yaml",
    because: "the power stays",
    change: (source) => without(source, "kill", "restart"),
    violates: [1, 3, 4],
  },
  {
    file: "23-power-cut.yaml",
    because: "the processes are killed, and the power stays",
    change: (source) => without(source, "disk"),
    violates: [3, 4],
  },
  {
    file: "23-power-cut.yaml",
    because: "nobody writes",
    change: (source) => without(source, "put"),
    violates: [1, 2],
  },
  {
    file: "23-power-cut-cured.yaml",
    because: "nothing is flushed",
    change(source) {
      source.cluster.storage = { sync: "off" };
    },
    violates: [3, 4],
  },
  {
    file: "23-power-cut-cured.yaml",
    because: "nothing happens to the nodes",
    change: (source) => without(source, "kill", "restart"),
    violates: [1],
  },
  {
    file: "23-power-cut-cured.yaml",
    because: "one write is left out",
    change: (source) => replace(source, '"keys":10', '"keys":9'),
    violates: [2],
  },
];
