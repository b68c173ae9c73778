/** Starts, and what becomes of damage; a node's memory as a whole. */
import type { BrokenStore } from "./types.ts";

const of = (file: string, find: string, put: string) => ({
  file: `main/storage/recovery/${file}.ts`,
  find,
  put,
});
const store = (file: string, find: string, put: string) => ({ file: `main/storage/${file}.ts`, find, put });
const at = (name: string) => `test/main/storage/recovery/${name}.test.ts`;
const nodeAt = (name: string) => `test/main/storage/${name}.test.ts`;

export const recoveryStores: readonly BrokenStore[] = [
  {
    name: "set-aside-before-snapshot",
    rule: "What is kept of a damaged log is durable before the log is set aside",
    edits: [
      of(
        "settle",
        "  writeSnapshot(snapshots, tables, {",
        "  const opened = source.setAside(position);\n  writeSnapshot(snapshots, tables, {",
      ),
      of("settle", "  const opened = source.setAside(position);\n  lines.push(", "  lines.push("),
    ],
    foundBy: at("crashes"),
    breaks: "rebuild comes to the same after a crash at any operation",
  },
  {
    name: "loss-without-a-mark",
    rule: "truncate and salvage tell the node that it has lost transactions",
    edits: [of("settle", "if (mark.row !== undefined) tables.apply(mark.row);", "")],
    foundBy: at("recover"),
    breaks: "is marked with the last purge before the damage",
  },
  {
    name: "purges-behind-a-gap",
    rule: "A purge after a gap counts as missed",
    edits: [of("settle", "mark ?? loss.markNow()", "loss.markNow()")],
    foundBy: at("recover"),
    breaks: "is marked with the last purge before the damage",
  },
  {
    name: "truncate-behind-a-gap",
    rule: "truncate gives up what stands behind the damage",
    edits: [
      of(
        "settle",
        'mode === "truncate" ? firstOf(losses) : Infinity',
        'mode === "truncate" && base.position < 0 ? firstOf(losses) : Infinity',
      ),
    ],
    foundBy: at("modes"),
    breaks: "every mode does what it says, on every kind of damage",
  },
  {
    name: "salvage-stops",
    rule: "salvage keeps all that is sound",
    edits: [
      of(
        "settle",
        'mode === "truncate" ? firstOf(losses) : Infinity',
        'mode !== "rebuild" ? firstOf(losses) : Infinity',
      ),
    ],
    foundBy: at("modes"),
    breaks: "every mode does what it says, on every kind of damage",
  },
  {
    name: "strict-goes-on",
    rule: "strict refuses",
    edits: [of("settle", 'if (options.mode === "strict") return refuse("strict");', "")],
    foundBy: at("modes"),
    breaks: "every mode does what it says, on every kind of damage",
  },
  {
    name: "rebuild-alone",
    rule: "where nobody can be asked nothing is dropped",
    edits: [of("settle", 'if (!refill.hasPeers(found)) return refuse("rebuild");', "")],
    foundBy: at("modes"),
    breaks: "every mode does what it says, on every kind of damage",
  },
  {
    name: "position-used-again",
    rule: "a position means one transaction for ever",
    edits: [of("settle", "+ 1, scan.first, scan.last, ...seen);", "+ 1, scan.first, Math.min(...seen));")],
    foundBy: at("modes"),
    breaks: "every mode does what it says, on every kind of damage",
  },
  {
    name: "clock-of-given-up",
    rule: "the clock of transactions that are given up is kept",
    edits: [
      of(
        "settle",
        "    clock = merge(clock, transaction.clock);\n    ({ at }",
        "    if (transaction.position <= upTo) clock = merge(clock, transaction.clock);\n    ({ at }",
      ),
    ],
    foundBy: at("modes"),
    breaks: "every mode does what it says, on every kind of damage",
  },
  {
    name: "index-of-given-up",
    rule: "the numbers of entries that are given up are not given out again",
    edits: [
      of(
        "settle",
        "for (const { from } of transaction.mutations) index",
        "if (transaction.position <= upTo) for (const { from } of transaction.mutations) index",
      ),
    ],
    foundBy: at("recover"),
    breaks: "is set aside by the next start when this one is killed before it got to that",
  },
  {
    name: "clock-of-broken-snapshot",
    rule: "the clock of a snapshot that is damaged is kept",
    edits: [of("base", "clock = merge(clock, info.clock);", "clock = info.clock;\n    void merge;")],
    foundBy: at("recover"),
    breaks: "keeps the clock and the numbers of a snapshot that is damaged, though nothing else has them",
  },
  {
    name: "broken-snapshot-used",
    rule: "a snapshot is read to its last byte before it is built upon",
    edits: [
      of(
        "base",
        "broken.push({ name, message: error.message });",
        "return { replay, info, position, clock, index, broken };",
      ),
    ],
    foundBy: at("modes"),
    breaks: "every mode does what it says, on every kind of damage",
  },
  {
    name: "settling-unfinished",
    rule: "A crash while a damaged log is given up is finished by the next start",
    edits: [
      of("recover", "if (isGivenUp(base, old)) return finishSettling(options, base, old);", "void old;"),
    ],
    foundBy: at("recover"),
    breaks: "is set aside by the next start when this one is killed before it got to that",
  },
  {
    name: "broken-not-set-aside",
    rule: "a damaged snapshot is kept out of the way, and a line says so",
    edits: [of("recovered", "  return broken.map(\n", "  return broken.slice(99).map(\n")],
    foundBy: at("modes"),
    breaks: "every mode does what it says, on every kind of damage",
  },
  {
    name: "rebuild-mark-missing",
    rule: "a node whose data was dropped is refilled before it serves",
    edits: [
      {
        file: "shared/kinds/store/replica/durable.ts",
        find: 'key: "rebuild", row: true',
        put: 'key: "rebuild", row: false',
      },
    ],
    foundBy: at("modes"),
    breaks: "every mode does what it says, on every kind of damage",
  },
  {
    name: "versions-not-recorded",
    rule: "the log says under which versions it goes on",
    edits: [of("recovered", "log.setVersions(schema.versions);", "")],
    foundBy: at("recover"),
    breaks: "calls no reducer and no query, and brings older rows up to date",
  },
  {
    name: "applied-before-logged",
    rule: "nobody sees a row that a restart would not bring back",
    edits: [
      store(
        "node-store",
        "    this.#write(() => {\n      const logged",
        "    if (transactions.length > 0) this.#apply(transactions);\n    this.#write(() => {\n      const logged",
      ),
      store(
        "node-store",
        "this.counts.flushes += 1;\n    if (transactions.length > 0) this.#apply(transactions);",
        "this.counts.flushes += 1;",
      ),
    ],
    foundBy: nodeAt("node-store"),
    breaks: "after a failed write it closes itself, says so, and never retries",
  },
  {
    name: "commit-unflushed",
    rule: "a commit is flushed before it is acknowledged",
    edits: [
      store(
        "node-store",
        'return isDue && this.source.kind !== "memory" ? "synced" : "written";',
        'return isDue && this.source.kind === "memory" ? "synced" : "written";',
      ),
    ],
    foundBy: nodeAt("node-store"),
    breaks: "flushes a commit that holds records, and only that",
  },
  {
    name: "flush-not-waited-for",
    rule: "what is flushed asynchronously counts when the flush has ended",
    edits: [store("node-store", "await this.#sql.flush(isIdle);", "void this.#sql.flush(isIdle);")],
    foundBy: nodeAt("node-power-cut"),
    breaks: "what an idle node has flushed in its own thread stays",
  },
  {
    name: "counts-what-is-under-way",
    rule: "the log ends before what is not flushed yet, for snapshots say how far they reach by it",
    edits: [store("log/sqlite-log", "this.#underWay = rows;", "this.#count(rows);")],
    foundBy: nodeAt("node-power-cut"),
    breaks: "stays from the moment its promise is kept",
  },
  {
    name: "leaves-before-the-flush",
    rule: "nothing of a turn leaves before it is flushed",
    edits: [
      {
        file: "main/worker/host.ts",
        find: "void this.#after(flushed, goOn, (error) => this.#fail(error));",
        put: "goOn();",
      },
    ],
    foundBy: "test/main/worker/host.test.ts",
    breaks: "is committed once, however many requests it has, and then answered and streamed",
  },
  {
    name: "store-open-after-failure",
    rule: "a store whose commit failed takes no more",
    edits: [
      store(
        "node-store",
        'this.#end("failed");\n      if (vanished !== null) throw vanished;',
        "if (vanished !== null) throw vanished;",
      ),
    ],
    foundBy: nodeAt("node-store"),
    breaks: "after a failed write it closes itself, says so, and never retries",
  },
  {
    name: "data-lock-not-taken",
    rule: "one process at a time has a data directory",
    edits: [store("directory-lock", 'database.exec("BEGIN EXCLUSIVE");', "")],
    foundBy: nodeAt("node-store"),
    breaks: "a second user, until the first lets go",
  },
  {
    name: "clock-after-log",
    rule: "a clock is durable before what it stamps",
    edits: [
      store(
        "node-store",
        '      if (clock !== null) this.#sql.transact(durability === "synced", () => this.#saveClock(clock));\n      this.log.append(transactions, durability);',
        '      this.log.append(transactions, durability);\n      if (clock !== null) this.#sql.transact(durability === "synced", () => this.#saveClock(clock));',
      ),
    ],
    foundBy: nodeAt("node-power-cut"),
    breaks: "between a clock and the log in files beside it, the clock is the one ahead",
  },
  {
    name: "clock-unflushed",
    rule: "a clock is flushed before what it stamps",
    edits: [
      store(
        "node-store",
        'this.#sql.transact(durability === "synced", () => this.#saveClock(clock));',
        "this.#sql.transact(false, () => this.#saveClock(clock));",
      ),
    ],
    foundBy: nodeAt("node-power-cut"),
    breaks: "between a clock and the log in files beside it, the clock is the one ahead",
  },
  {
    name: "kinds-before-snapshot",
    rule: "A change of kinds counts when what was known is where it goes",
    edits: [
      store(
        "kind-change",
        "  if (isNewBase) setAllAside(fresh.snapshots);\n",
        "  settle();\n  if (isNewBase) setAllAside(fresh.snapshots);\n",
      ),
    ],
    foundBy: nodeAt("kind-change"),
    breaks: "loses nothing when any write of it fails",
  },
  {
    name: "old-log-gone-before-settled",
    rule: "The old log goes when the new kinds count",
    edits: [
      store(
        "kind-change",
        "  settle();\n    if (isNewLog) {\n      log.close();\n      const left = old.source.setAside(position);\n      left.log.close();\n      lines.push(...left.lines);\n    }",
        "  if (isNewLog) {\n      log.close();\n      const left = old.source.setAside(position);\n      left.log.close();\n      lines.push(...left.lines);\n    }\n    settle();",
      ),
    ],
    foundBy: nodeAt("kind-change"),
    breaks: "loses nothing when any write of it fails",
  },
  {
    name: "life-not-flushed",
    rule: "a life is durable before it stamps anything",
    edits: [
      store(
        "node-store",
        "this.#write(() =>\n      this.#sql.transact(true,",
        "this.#write(() =>\n      this.#sql.transact(false,",
      ),
    ],
    foundBy: nodeAt("node-power-cut"),
    breaks: "no life is given twice",
  },
  {
    name: "stop-leaves-rows-unsaved",
    rule: "A node that stops saves the rows that Raft has applied",
    edits: [{ file: "shared/kinds/store/strong/store.ts", find: "group.stopLingering()", put: "void group" }],
    foundBy: "test/shared/kinds/store/strong/store.test.ts",
    breaks: "where a backup finds it",
  },
];
