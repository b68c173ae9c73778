/** What keeps a recovery from discarding the last copy of a key, or from taking a missing record for good news. */
import type { BrokenStore } from "./types.ts";

const core = "shared/kinds/store";
const rebalance = `${core}/replication/rebalance`;
const start = `${rebalance}/start.ts`;
const marks = "main/storage/start-marks.ts";

const foundIn = (foundBy: string) => (breaks: string) => ({ foundBy, breaks });
const inSweep = foundIn(`test/${rebalance}/recoveries.test.ts`);
const inHeld = foundIn(`test/${rebalance}/held-rows.test.ts`);
const inRestored = foundIn(`test/${core}/replica/restored.test.ts`);
const inMarks = foundIn("test/main/storage/start-marks.test.ts");

export const lastCopyStores: readonly BrokenStore[] = [
  {
    name: "rebuild-drops-intact-rows",
    rule: "A rebuild takes its intact rows back",
    edits: [{ file: `${rebalance}/held-rows.ts`, find: 'fate === "keep"', put: "false" }],
    ...inSweep("rebuild, peers healthy, N = 1"),
  },
  {
    name: "rebuild-revives-purged-keys",
    rule: "A held row that a missed purge covers is dropped",
    edits: [{ file: start, find: 'return "drop";', put: 'return "keep";' }],
    ...inSweep("rebuild, peers healthy, N = 3"),
  },
  {
    name: "rebuild-waits-for-nobody",
    rule: "A held row waits for an owner that may still respond",
    edits: [{ file: start, find: 'return "wait";', put: 'return "keep";' }],
    ...inSweep("holds its rows back while an owner may still respond"),
  },
  {
    name: "rebuild-drops-hints",
    rule: "A rebuild takes its hints back",
    edits: [{ file: `${rebalance}/held-rows.ts`, find: "hint.expires <= now", put: "true" }],
    ...inHeld("delivers its hints"),
  },
  {
    name: "rebuild-resyncs-others-early",
    rule: "A node resyncs no other while it holds its own keys back",
    edits: [{ file: start, find: "(held.isReviewing || this.#isOwnKeyWaiting)", put: "false" }],
    ...inHeld("resyncs a wiped node"),
  },
  {
    name: "rebuild-trusts-later-purges",
    rule: "Purges after the damage count as missed",
    edits: [
      { file: "main/storage/recovery/settle.ts", find: "mark.lastPurge", put: "refill.lastPurgeIn(found)" },
    ],
    ...inMarks("counts the purges after the damage"),
  },
  {
    name: "lone-resync-is-silent",
    rule: "A node without a replica to resync from says so",
    edits: [{ file: start, find: "this.#unsuppliedRanges.some(isAlone)", put: "false" }],
    ...inHeld("warns only if"),
  },
  {
    name: "quarantine-drops-last-copies",
    rule: "A quarantined key is taken back when its witnesses are gone",
    edits: [{ file: `${rebalance}/quarantine.ts`, find: "=> isLastCopy(key)", put: "=> false" }],
    ...inSweep("salvage, peers gone during the resync, N = 3"),
  },
  {
    name: "resync-ends-unsupplied",
    rule: "A resync that would drop rows waits for an owner to send them, also with R + W ≤ N",
    edits: [{ file: `${rebalance}/driver.ts`, find: "mayEnd ?", put: "false ?" }],
    ...inSweep("peers gone during the resync, R = W = 1"),
  },
  {
    name: "wiped-peer-is-a-witness",
    rule: "A peer that has lost its data says nothing about a held row",
    edits: [{ file: start, find: "!witnesses.hasLostData(holder)", put: "true" }],
    ...inSweep("takes no peer for a witness"),
  },
  {
    name: "resync-tells-nobody",
    rule: "A stalled resync tells its peers whom it waits for",
    edits: [{ file: `${rebalance}/resync-waits.ts`, find: "now < this.#stalledAt", put: "true" }],
    ...inHeld("a failed read names"),
  },
  {
    name: "power-cut-keeps-its-name",
    rule: "A start after an unflushed end takes a new actor name",
    edits: [{ file: `${rebalance}/start-decision.ts`, find: " || isUnflushed", put: "" }],
    ...inSweep("power cut"),
  },
  {
    name: "rollback-purges-unnoticed",
    rule: "A purge by 0.8.0 changes the checksum",
    edits: [
      {
        file: `${rebalance}/purge-history.ts`,
        find: "this.#checksum !== this.#purged.checksum",
        put: "false",
      },
    ],
    ...inRestored("during a rollback"),
  },
  {
    name: "older-rollback-purges-unnoticed",
    rule: "Without a checksum, a purge by 0.8.0 shows in writes that the history lacks",
    edits: [
      {
        file: `${rebalance}/purge-history.ts`,
        find: "!this.#purged.areWithin(this.#known.writes)",
        put: "false",
      },
    ],
    ...inRestored("during a rollback"),
  },
  {
    name: "own-purges-look-foreign",
    rule: "A purge saves its checksum",
    edits: [{ file: `${core}/replication/purge.ts`, find: "this.#options.purges.save(fx);", put: "" }],
    ...inRestored("no further purge"),
  },
  {
    name: "unflushed-is-not-marked",
    rule: "A life without flushes is marked before its first write",
    edits: [{ file: marks, find: "this.#skipsFlushes = skipsFlushes;", put: "" }],
    ...inMarks("is marked as unflushed"),
  },
  {
    name: "unflushed-mark-goes-early",
    rule: "The mark stays until the new name is durable",
    edits: [{ file: marks, find: " || this.#isNameDue", put: "" }],
    ...inMarks("stays marked"),
  },
  {
    name: "format-is-not-raised",
    rule: "Earlier releases refuse a directory that this one has opened",
    edits: [
      { file: "main/storage/node-memory.ts", find: "raiseFormat(sql);\n  const found", put: "const found" },
    ],
    ...inMarks("raises format"),
  },
  {
    name: "copy-lacks-the-snapshot",
    rule: "The copy in set-aside has the rows that only snapshots held",
    edits: [
      { file: "main/storage/recovery/intact-copy.ts", find: "position >= base.position", put: "false" },
    ],
    ...inMarks("has set all intact rows aside"),
  },
];
