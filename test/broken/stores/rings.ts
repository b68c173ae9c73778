/** What guards the keys while nodes disagree about the ring. */
import type { BrokenStore } from "./types.ts";

const folder = "shared/kinds/store/replication";
const joins = `test/${folder}/rebalance/missed-joins.test.ts`;
const restored = "test/shared/kinds/store/replica/restored.test.ts";

export const ringStores: readonly BrokenStore[] = [
  {
    name: "unaware-coordinator-counts-a-copy",
    rule: "A copy does not count for a coordinator that has missed a move",
    edits: [{ file: `${folder}/coordinator.ts`, find: "!this.#isBehind(from, message)", put: "true" }],
    foundBy: joins,
    breaks: "restarts hide",
  },
  {
    name: "rebuild-ends-the-entering",
    rule: "Writes need both rings while an entering node is rebuilt",
    edits: [{ file: `${folder}/rebalance/rebalancer.ts`, find: ' || known.phase === "entering"', put: "" }],
    foundBy: joins,
    breaks: "while it enters",
  },
  {
    name: "restarts-outrank-an-eviction",
    rule: "A restored node announces its loss once",
    edits: [
      { file: `${folder}/rebalance/lost-data.ts`, find: "start.isAsking && isAnnounced", put: "false" },
    ],
    foundBy: restored,
    breaks: "outrank its eviction",
  },
  {
    name: "empty-owner-is-a-witness",
    rule: "A key is not quarantined for a new owner that lacks it",
    edits: [{ file: `${folder}/rebalance/start.ts`, find: "former === undefined", put: "true" }],
    foundBy: restored,
    breaks: "only owner before",
  },
];
