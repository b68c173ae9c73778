/** The transaction log as it is written, flushed, dropped and opened. */
import type { BrokenStore } from "./types.ts";

const log = (file: string, find: string, put: string) => ({ file: `main/storage/log/${file}.ts`, find, put });
const at = (name: string) => `test/main/storage/log/${name}.test.ts`;

export const logWritingStores: readonly BrokenStore[] = [
  {
    name: "tail-without-copy",
    rule: "nothing is cut without a copy",
    edits: [
      log(
        "file-log-source",
        "replaceWhole(disk, join(this.#dataDir, copy), readWhole(disk, place.path).subarray(at, dataEnd));",
        "void readWhole; void replaceWhole;",
      ),
    ],
    foundBy: at("tail"),
    breaks: "takes a last record that lacks a sector for an unfinished append, and cuts it with a copy",
  },
  {
    name: "found-not-flushed",
    rule: "what is found at a start is flushed before anybody builds on it",
    edits: [
      log(
        "file-log-source",
        'writeAndClose(disk.open(place.path, "write"), bytes, flushed);',
        'const file = disk.open(place.path, "write"); file.write(bytes, flushed); file.close();',
      ),
      log(
        "file-log",
        'this.#file = options.disk.open(this.#newest.path, "write");\n    try {\n      this.#file.sync();',
        'this.#file = options.disk.open(this.#newest.path, "write");\n    try {',
      ),
    ],
    foundBy: at("file-log"),
    breaks: "are found durable, and are so: what was only written",
  },
  {
    name: "found-not-written-again",
    rule: "what a failed flush may have dropped is written again before anybody builds on it",
    edits: [
      log("file-log-source", 'writeAndClose(disk.open(place.path, "write"), bytes, flushed);', "void bytes;"),
    ],
    foundBy: at("file-log"),
    breaks: "are made durable by a start that finds them after a flush that failed",
  },
  {
    name: "tail-not-cut",
    rule: "what is left of an unfinished end is overwritten with zeros",
    edits: [log("file-log-source", "Buffer.alloc(dataEnd - at), at);", "Buffer.alloc(0), at);")],
    foundBy: at("tail"),
    breaks: "takes a last record that lacks a sector for an unfinished append, and cuts it with a copy",
  },
  {
    name: "dropped-too-early",
    rule: "A segment is dropped when all of it is before the position",
    edits: [
      log(
        "file-log",
        "this.#segments[1]!.head.first <= position",
        "this.#segments[0]!.head.first <= position",
      ),
    ],
    foundBy: at("file-log"),
    breaks: "drops nothing that it was not told to",
  },
  {
    name: "drop-flushed-at-the-end",
    rule: "of segments that are dropped, none is missing between two that are there",
    edits: [
      log(
        "file-log",
        "this.#isRemovalFlushed = false;\n        this.#flushRemoval();",
        "this.#isRemovalFlushed = false;",
      ),
    ],
    foundBy: at("file-log"),
    breaks: "are there, and those dropped are gone in order, after any loss of power",
  },
  {
    name: "segment-not-flushed",
    rule: "a segment is on the disk before it gets its name",
    edits: [log("segment-files", "    file.sync();\n  }\n  disk.rename(", "  }\n  disk.rename(")],
    foundBy: at("tail"),
    breaks: "survives any loss of power: what was flushed is there, what is there was written",
  },
  {
    name: "segment-name-not-flushed",
    rule: "the name of a new segment is flushed",
    edits: [
      log(
        "segment-files",
        "disk.rename(temporary, path);\n  disk.syncDirectory(dir);",
        "disk.rename(temporary, path);",
      ),
    ],
    foundBy: at("tail"),
    breaks: "survives any loss of power: what was flushed is there, what is there was written",
  },
  {
    name: "segment-without-zeros",
    rule: "a segment has its full size before a record goes into it",
    edits: [
      log(
        "segment-files",
        'if (appends === "synced") fillWithZeros(file, headBytes + records.length, head.bytes);',
        "if (appends.length > 0) void fillWithZeros;",
      ),
    ],
    foundBy: at("file-log"),
    breaks: "have their full size",
  },
  {
    name: "seal-not-flushed",
    rule: "a segment is flushed before the next one is made",
    edits: [
      log(
        "file-log",
        "this.#file.write(this.#sealer.view(), this.#at);\n    this.#file.sync();",
        "this.#file.write(this.#sealer.view(), this.#at);",
      ),
    ],
    foundBy: at("tail"),
    breaks: "survives any loss of power: what was flushed is there, what is there was written",
  },
  {
    name: "flush-left-out",
    rule: "what is synced was flushed",
    edits: [
      log("file-log", "if (this.#isFlushed) return;\n    this.#file.sync();", "if (this.#isFlushed) return;"),
    ],
    foundBy: at("tail"),
    breaks: "survives any loss of power: what was flushed is there, what is there was written",
  },
  {
    name: "sync-error-swallowed",
    rule: "a flush that fails is told",
    edits: [
      log(
        "file-log",
        "if (this.#isFlushed) return;\n    this.#file.sync();",
        "if (this.#isFlushed) return;\n    try {\n      this.#file.sync();\n    } catch {}",
      ),
    ],
    foundBy: at("file-log"),
    breaks: "is the last thing the log does, for every sync there is",
  },
  {
    name: "usable-after-failed-flush",
    rule: "after a failed flush nothing more is taken",
    edits: [log("log-state", 'this.#state = "failed";', "")],
    foundBy: at("file-log"),
    breaks: "is the last thing the log does, for every write there is",
  },
  {
    name: "durable-after-written",
    rule: "what was only written is not called durable",
    edits: [
      log(
        "file-log",
        'if (durability === "synced") this.#flush();\n    });',
        'if (durability === "synced") this.#flush();\n      this.#durable = this.#last;\n    });',
      ),
    ],
    foundBy: at("file-log"),
    breaks: "are found durable, and are so: what was only written",
  },
  {
    name: "durable-after-written-sqlite",
    rule: "what was only written is not called durable, in SQLite",
    edits: [
      log(
        "sqlite-log",
        'if (durability === "synced") this.#durable = this.#last;',
        "this.#durable = this.#last;",
      ),
    ],
    foundBy: at("sqlite-log"),
    breaks: "make durable what was only written before, by changing something",
  },
  {
    name: "sqlite-never-full",
    rule: "a synced commit is made with synchronous=FULL",
    edits: [
      log(
        "sqlite-log",
        'const level = durability === "synced" ? pragmaFull : pragmaNormal;',
        "const level = pragmaNormal;",
      ),
      log("sqlite-log", 'if (durability === "synced") this.#assertFull();\n    try {', "try {"),
    ],
    foundBy: at("sqlite-log"),
    breaks: "are flushed as they were asked for, and the level is put back",
  },
  {
    name: "sqlite-joins-unflushed",
    rule: "a commit that is not going to be flushed is refused as durable",
    edits: [
      log(
        "sqlite-log",
        'if (durability === "synced" && this.#fullChecks++ < fullChecked) this.#assertFull();',
        "",
      ),
    ],
    foundBy: at("sqlite-log"),
    breaks: "that would not be flushed are refused to what must be, and the log is closed",
  },
  {
    name: "sqlite-empty-flush",
    rule: "a flush of what was only written before does flush",
    edits: [log("sqlite-log", "if (rows.length === 0) this.#statements.setFirst.run(this.#first);", "")],
    foundBy: at("sqlite-log"),
    breaks: "make durable what was only written before, by changing something",
  },
  {
    name: "sqlite-versions-dropped",
    rule: "the versions that hold for the first that stays are not dropped",
    edits: [
      log(
        "sqlite-tables",
        "WHERE after < (SELECT max(after) FROM ${versions} WHERE after < ?)",
        "WHERE after < ?",
      ),
    ],
    foundBy: at("sqlite-log"),
    breaks: "can drop everything and goes on counting",
  },
  {
    name: "versions-lost-at-rotation",
    rule: "each segment says under which versions its rows were written",
    edits: [
      log(
        "file-log",
        "if (this.#versions !== null) this.#writer.versions(this.#versions, head.first - 1);",
        "",
      ),
    ],
    foundBy: at("file-log"),
    breaks: "is what a list of transactions would be, whatever is done to it",
  },
  {
    name: "versions-lost-in-index",
    rule: "reading that begins within a segment knows the versions there",
    edits: [
      log(
        "sparse-index",
        "this.#entries.push(entry);",
        "this.#entries.push({ ...entry, versions: this.#entries[0]!.versions });",
      ),
    ],
    foundBy: at("file-log"),
    breaks: "say under which versions a transaction was written, wherever in them reading begins",
  },
  {
    name: "compacted-silently",
    rule: "a reader that comes too late is told",
    edits: [log("file-log", "if (after < this.first - 1) throw compacted(after, this.first);", "")],
    foundBy: at("file-log"),
    breaks: "begins after the position it is told",
  },
  {
    name: "set-aside-newest-first",
    rule: "A crash while a log is set aside never leaves what looks like a whole, shorter log",
    edits: [
      log(
        "file-log-source",
        "for (const number of segmentNumbers(disk, dir)) {\n      moveFile",
        "for (const number of segmentNumbers(disk, dir).reverse()) {\n      moveFile",
      ),
    ],
    foundBy: at("file-log"),
    breaks: "is not taken for a whole, shorter log when setting it aside is interrupted",
  },
  {
    name: "opened-though-damaged",
    rule: "a log with damage in the middle is not opened",
    edits: [log("file-log-source", "refuseDamaged(scan, after);", "void refuseDamaged;")],
    foundBy: at("file-log"),
    breaks: "refuses to begin before what it holds",
  },
];
