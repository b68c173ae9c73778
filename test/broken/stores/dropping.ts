/** What guards the data that a node drops: the owners of a cleanup, and the copy of a quarantine. */
import type { BrokenStore } from "./types.ts";

const storage = (file: string, find: string, put = "") => [{ file: `main/storage/${file}.ts`, find, put }];
const core = (file: string, find: string, put = "") => [
  { file: `shared/kinds/store/replication/${file}.ts`, find, put },
];
const cleanup = "test/shared/kinds/store/replica/cleanup.test.ts";
const copy = "test/main/storage/quarantine-copy.test.ts";

export const droppingStores: readonly BrokenStore[] = [
  {
    name: "memory-confirms-a-cleanup",
    rule: "An owner with a less durable log confirms nothing",
    edits: core("cleanup/confirm", "ranks[options.durability]", "ranks.synced"),
    foundBy: cleanup,
    breaks: "less durable log",
  },
  {
    name: "reads-pin-copies",
    rule: "A cleanup drops the copies of a read",
    edits: core("cleanup/extra-copies", 'op === "repair"', "false"),
    foundBy: cleanup,
    breaks: "drops the copies of a read",
  },
  {
    name: "quarantine-copy-unflushed",
    rule: "The copy of a quarantine is flushed before its commit",
    edits: storage("set-aside-log", 'log.append([], "synced");'),
    foundBy: copy,
    breaks: "survives a power cut",
  },
  {
    name: "quarantine-despite-failed-copy",
    rule: "A quarantine fails with its copy",
    edits: storage("set-aside-log", "throw error;"),
    foundBy: copy,
    breaks: "drops nothing without a copy",
  },
  {
    name: "hints-dropped-without-copy",
    rule: "The hints of a quarantine are copied, also when no key is",
    edits: core("hinted-handoff", 'fx.record({ kind: "hints-outdated" })'),
    foundBy: copy,
    breaks: "while all keys stay",
  },
  {
    name: "found-quarantine-not-copied",
    rule: "A quarantine that a start finds gets its copy",
    edits: storage("quarantine-copy", "quarantine.foundIn(tables)", "null"),
    foundBy: copy,
    breaks: "an earlier release began",
  },
];
