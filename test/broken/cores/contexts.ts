/** Broken rules of writes without a context, and of idempotency keys that are used again. */
import type { BrokenCore } from "./types.ts";

const folder = "shared/kinds/store/replication";

export const contextCores: readonly BrokenCore[] = [
  {
    name: "deletes-unread",
    rule: "a delete without a context reads the replicas first",
    edits: [{ file: `${folder}/without-context.ts`, find: 'op === "delete" || (', put: "(" }],
    scenario: "delete-at-a-stale-replica",
    breaks: "as: gone",
    within: 3,
  },
  {
    name: "deletes-without-read-quorum",
    rule: "a delete without a context needs R replies if quorums overlap",
    edits: [
      {
        file: `${folder}/coordinator.ts`,
        find: "(readsFirst || token !== undefined) && quorumsOverlap(start)",
        put: "token !== undefined && quorumsOverlap(start)",
      },
    ],
    scenario: "delete-at-a-stale-replica",
    breaks: "as: refused",
    within: 3,
  },
  {
    name: "merged-value-overwritten",
    rule: "a put without a context is refused if a merged key has a value",
    edits: [
      { file: `${folder}/without-context.ts`, find: 'if (op !== "put" ||', put: 'if (op === "put" ||' },
    ],
    scenario: "counter-without-a-context",
    breaks: "as: refused",
    within: 3,
  },
  {
    name: "other-write-confirmed",
    rule: "another write with a known idempotency key is refused, also after the first was overwritten",
    edits: [{ file: `${folder}/writing.ts`, find: "digest: digestOfWrite(request),", put: "" }],
    scenario: "token-used-again",
    breaks: "as: other put",
    within: 3,
  },
];
