/** Vector-clock stores. */
import type { BrokenStore } from "./types.ts";

const clocks = (file: string, find: string, put: string) => ({
  file: `main/storage/clocks/${file}.ts`,
  find,
  put,
});
const at = (name: string) => `test/main/storage/clocks/${name}.test.ts`;

export const clockStores: readonly BrokenStore[] = [
  {
    name: "clock-checksum-ignored",
    rule: "a clock that does not fit its checksum is not used",
    edits: [
      clocks(
        "clock-text",
        "if (checksum !== undefined && checksum !== crc32(JSON.stringify(entries))) {",
        "if (checksum === null) {",
      ),
    ],
    foundBy: at("file-clock-store"),
    breaks: "sets a flipped digit aside with one clear sentence, once, and never uses it",
  },
  {
    name: "compact-checksum-ignored",
    rule: "a compact clock that does not fit its checksum is not used",
    edits: [
      clocks(
        "compact-clock",
        "if (bytes.readUInt32LE(1) !== crc32(bytes.subarray(headBytes))) {",
        "if (bytes.length < 0) {",
      ),
    ],
    foundBy: at("compact-clock"),
    breaks: "notices each bit that is flipped, and each length it is cut to",
  },
  {
    name: "compact-name-unshared",
    rule: "A name shares its beginning with the one before it",
    edits: [
      clocks("compact-clock", "    clock[name] = counter;\n    before = name;", "    clock[name] = counter;"),
    ],
    foundBy: at("compact-clock"),
    breaks: "gives every clock back",
  },
  {
    name: "clock-lock-not-taken",
    rule: "one process at a time has the clocks of a directory",
    edits: [
      clocks(
        "file-clock-store",
        "this.#lock = locked(dir, lock);",
        "this.#lock = { release: () => {} }; void locked; void lock;",
      ),
    ],
    foundBy: at("file-clock-store"),
    breaks: "lets nobody else in until it is closed",
  },
  {
    name: "clock-lock-not-released",
    rule: "A directory is free when its store was closed",
    edits: [
      clocks("file-clock-store", "this.#closed = true;\n    this.#lock.release();", "this.#closed = true;"),
    ],
    foundBy: at("file-clock-store"),
    breaks: "lets nobody else in until it is closed",
  },
  {
    name: "clock-leftovers-stay",
    rule: "What a crash left before a rename is removed",
    edits: [
      clocks(
        "file-clock-store",
        "if (leftOver.test(name)) disk.remove(join(dir, name));",
        "if (leftOver.test(name) && name === dir) disk.remove(join(dir, name));",
      ),
    ],
    foundBy: at("file-clock-store"),
    breaks: "removes what earlier crashes left, and nothing else",
  },
  {
    name: "clock-delete-not-flushed",
    rule: "a clock that was deleted stays so",
    edits: [
      clocks(
        "file-clock-store",
        "this.#disk.remove(path);\n      this.#disk.syncDirectory(this.#dir);",
        "this.#disk.remove(path);",
      ),
    ],
    foundBy: at("file-clock-store"),
    breaks: "a clock that was deleted does not come back after a power cut",
  },
  {
    name: "corrupt-clock-overwritten",
    rule: "two damaged clocks are both kept",
    edits: [
      clocks(
        "file-clock-store",
        "for (let number = 2; this.#disk.exists(aside); number++)",
        "for (let number = 2; this.#disk.exists(aside) && number < 0; number++)",
      ),
    ],
    foundBy: at("file-clock-store"),
    breaks: "keeps apart what is set aside at the same moment",
  },
  {
    name: "corrupt-clock-touched",
    rule: "strict changes nothing",
    edits: [clocks("file-clock-store", 'this.#onCorrupt === "leave"', 'this.#dir === ""')],
    foundBy: at("file-clock-store"),
    breaks: "changes nothing where it is told to leave what is damaged",
  },
  {
    name: "corrupt-row-touched",
    rule: "strict changes nothing, in SQLite",
    edits: [
      clocks(
        "sqlite-clock-store",
        'this.#onCorrupt === "leave"',
        'node === "" && this.#onCorrupt === "leave"',
      ),
    ],
    foundBy: at("sqlite-clock-store"),
    breaks: "changes nothing where it is told to leave what is damaged",
  },
  {
    name: "batched-resolves-early",
    rule: "who saved is told when it is kept",
    edits: [
      clocks(
        "batched",
        "    this.#writing ??= this.#write();\n    return kept.promise;",
        "    this.#writing ??= this.#write();\n    kept.promise.catch(() => undefined);\n    return Promise.resolve();",
      ),
    ],
    foundBy: at("batched"),
    breaks: "writes only the newest of all that come in one turn, and tells all of them",
  },
  {
    name: "batched-close-forgets",
    rule: "What was saved before a close is kept first",
    edits: [
      clocks("batched", "await this.#writing;\n    await this.#store.close();", "await this.#store.close();"),
    ],
    foundBy: at("batched"),
    breaks: "keeps what was saved before it closes the store",
  },
  {
    name: "batched-after-failure",
    rule: "after a failed save nothing is told to be kept",
    edits: [clocks("batched", "if (this.#failure !== null) throw this.#failure.error;", "")],
    foundBy: at("batched"),
    breaks: "tells a failure to all that waited and to everyone after them",
  },
  {
    name: "batched-loads-behind",
    rule: "A load finds what was saved before it",
    edits: [clocks("batched", "this.#cache.set(node, clock);\n    this.#next ??=", "this.#next ??=")],
    foundBy: at("batched"),
    breaks: "loads what was saved, kept already or not, and asks the store once",
  },
  {
    name: "batched-load-overwrites",
    rule: "A slow load does not hide what was saved meanwhile",
    edits: [clocks("batched", "if (newer !== undefined) return newer;", "void newer;")],
    foundBy: at("batched"),
    breaks: "does not give out, or go on with, what was loaded while something newer was saved",
  },
  {
    name: "retry-of-anything",
    rule: "Only what may pass is tried again",
    edits: [
      clocks(
        "retrying",
        'if (!(error instanceof VectorClockStoreError) || error.kind !== "io") return false;',
        "if (!(error instanceof VectorClockStoreError)) return false;",
      ),
    ],
    foundBy: at("retrying"),
    breaks: "does not try again after damage",
  },
  {
    name: "retry-after-sqlite-ioerr",
    rule: "what SQLite may have half written is not tried again",
    edits: [
      clocks(
        "retrying",
        'return typeof code !== "string" || !code.startsWith("SQLITE_IOERR");',
        "return code !== null;",
      ),
    ],
    foundBy: at("retrying"),
    breaks: "does not try again after SQLite's disk",
  },
  {
    name: "retry-after-closed",
    rule: "Nothing is tried again once the store was closed",
    edits: [clocks("retrying", "if (closing.signal.aborted) throw closedError();\n  }", "}")],
    foundBy: at("retrying"),
    breaks: "never tries again after close, and closes the store when nothing is under way",
  },
  {
    name: "retry-overtakes",
    rule: "A save that is tried again does not overtake a later one",
    edits: [clocks("retrying", "if (queue.isBusy) return queue.add(() => recovering(action, action));", "")],
    foundBy: at("retrying"),
    breaks: "keeps the order: a newer clock waits behind an older one that is tried again",
  },
];
