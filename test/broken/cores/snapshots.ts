/** Cores that break the cut of a cluster snapshot. */
import type { BrokenCore } from "./types.ts";

export const snapshotCores: readonly BrokenCore[] = [
  {
    name: "cut-only-by-the-log",
    rule: "a node cuts before it handles a message of a newer epoch",
    edits: [
      {
        file: "shared/kinds/store/replica/replica.ts",
        find: "if (cut > this.#cutter.epoch)",
        put: "if (false)",
      },
    ],
    scenario: "cuts-in-a-storm",
    breaks: "consistent-cuts",
    within: 3,
  },
  {
    name: "cut-not-durable",
    rule: "a restarted node is still behind its cut",
    edits: [
      {
        file: "shared/kinds/store/cluster-snapshots/cutter.ts",
        find: 'this.#fx.save(raftRow("state", epochKey, epoch));',
        put: "",
      },
    ],
    scenario: "cut-and-restart",
    breaks: "consistent-cuts",
    within: 3,
  },
];
