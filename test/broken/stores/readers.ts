/** What readers of the log get, and what stays for them when files shrink. */
import type { BrokenStore } from "./types.ts";

const readers = "test/main/storage/readers.test.ts";
const shrinking = "test/main/storage/shrinking/shrinking.test.ts";

export const readerStores: readonly BrokenStore[] = [
  {
    name: "bases-unsaved",
    rule: "the bases of deltas are saved before the log is dropped",
    edits: [
      { file: "main/storage/node-store.ts", find: "yield* this.#bases.saving(first, oldest);", put: "" },
    ],
    foundBy: readers,
    breaks: "that was at rest",
  },
  {
    name: "bases-ignore-segments",
    rule: "bases are saved from where the oldest segment begins",
    edits: [
      {
        file: "main/storage/log/dropping.ts",
        find: "if (!hasSegments) return first;",
        put: "if (first > 0) return first;",
      },
    ],
    foundBy: readers,
    breaks: "when it retains 0 bytes",
  },
  {
    name: "bases-of-another-log",
    rule: "saved bases count only for the log that they were made of",
    edits: [
      { file: "main/storage/deltas/history.ts", find: "next?.at === at &&", put: "next !== undefined &&" },
    ],
    foundBy: readers,
    breaks: "of an earlier log",
  },
  {
    name: "bases-incomplete",
    rule: "bases are saved only from where all are known",
    edits: [
      { file: "main/storage/deltas/saved-bases.ts", find: "Math.max(first - 1, known)", put: "first - 1" },
    ],
    foundBy: readers,
    breaks: "whose base is lost",
  },
  {
    name: "bases-block-drop",
    rule: "the log is dropped even if its bases cannot be saved",
    edits: [
      {
        file: "main/storage/deltas/saved-bases.ts",
        find: "if (!isOfStorage(error)) throw error;",
        put: "if (error) throw error;",
      },
    ],
    foundBy: readers,
    breaks: "cannot be saved",
  },
  {
    name: "half-dropped-read",
    rule: "a delta whose base went in an unfinished drop is not given out",
    edits: [
      {
        file: "main/storage/deltas/whole-reader.ts",
        find: "position < this.#history.droppedBefore()",
        put: "position < 0",
      },
    ],
    foundBy: readers,
    breaks: "an interrupted drop",
  },
  {
    name: "whole-rows-of-version-2",
    rule: "whole rows have version 1",
    edits: [
      {
        file: "main/kinds/store/library/whole-log.ts",
        find: "return { ...committed, versions };",
        put: "return committed;",
      },
    ],
    foundBy: readers,
    breaks: "replay takes",
  },
  {
    name: "version-2-migrated",
    rule: "a module that knows deltas gets the versions of the log",
    edits: [{ file: "main/kinds/store/library/whole-log.ts", find: "lowered.add(versions);", put: "" }],
    foundBy: readers,
    breaks: "replay takes",
  },
  {
    name: "own-kv-lowered",
    rule: "the versions of a program's own log stay",
    edits: [{ file: "main/kinds/store/library/log.ts", find: "return isOfProgram ?", put: "return false ?" }],
    foundBy: readers,
    breaks: "own module named kv",
  },
  {
    name: "deletes-dropped",
    rule: "the records of deletes stay when space is given back",
    edits: [{ file: "main/storage/snapshots/snapshotter.ts", find: "this.#keptFrom = keptFrom;", put: "" }],
    foundBy: shrinking,
    breaks: "keeps the deletes in a log of kind memory",
  },
  {
    name: "deletes-forgotten",
    rule: "the next life knows where the deletes began",
    edits: [
      {
        file: "main/storage/node-store.ts",
        find: "if (watch.hasShrunk) this.#note(",
        put: "if (false) this.#note(",
      },
    ],
    foundBy: shrinking,
    breaks: "deletes of the life before",
  },
  {
    name: "deletes-never-end",
    rule: "later writes end a round of deletes",
    edits: [
      {
        file: "main/storage/shrinking/deletes-start.ts",
        find: "this.#limit = Math.min(this.#limit, this.#sum + pauseBytesMax);",
        put: "",
      },
    ],
    foundBy: shrinking,
    breaks: "between two rounds",
  },
  {
    name: "wal-stays-long",
    rule: "an oversized write-ahead log is shortened",
    edits: [{ file: "main/storage/node-database.ts", find: '? "TRUNCATE"', put: '? "RESTART"' }],
    foundBy: shrinking,
    breaks: "shortens a write-ahead log",
  },
];
