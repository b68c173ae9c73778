/** Disks and files that are replaced whole, and the vector-clock stores above them. */
import type { BrokenStore } from "./types.ts";

const disk = (file: string, find: string, put: string) => ({
  file: `main/storage/disk/${file}.ts`,
  find,
  put,
});
const at = (name: string) => `test/main/storage/disk/${name}.test.ts`;

export const diskStores: readonly BrokenStore[] = [
  {
    name: "file-not-flushed",
    rule: "a file is flushed before it takes its name",
    edits: [disk("whole-file", "file.write(bytes, at);\n  file.sync();", "file.write(bytes, at);")],
    foundBy: "test/main/storage/clocks/file-clock-store.test.ts",
    breaks: "at every write",
  },
  {
    name: "name-not-flushed",
    rule: "the directory is flushed after a rename",
    edits: [disk("whole-file", "  disk.syncDirectory(dirname(path));\n}", "}\nvoid dirname;")],
    foundBy: "test/main/storage/clocks/file-clock-store.test.ts",
    breaks: "at every write",
  },
  {
    name: "written-in-place",
    rule: "a reader finds all of the old or all of the new",
    edits: [
      disk(
        "whole-file",
        "disk.rename(temporary, path);",
        "disk.remove(path);\n    disk.rename(temporary, path);",
      ),
    ],
    foundBy: "test/main/storage/clocks/file-clock-store.test.ts",
    breaks: "at every sync",
  },
  {
    name: "temporary-left",
    rule: "A full disk gets its room back",
    edits: [disk("whole-file", "tidy(disk, temporary);\n    throw error;", "throw error;")],
    foundBy: "test/main/storage/clocks/file-clock-store.test.ts",
    breaks: "a full disk keeps the old clock",
  },
  {
    name: "mode-0644",
    rule: "What a node keeps is its owner's alone to read",
    edits: [disk("real-disk", "openSync(path, flags[how], 0o600)", "openSync(path, flags[how], 0o644)")],
    foundBy: at("disks"),
    breaks: "RealDisk shows what it makes to its owner only",
  },
  {
    name: "directory-0755",
    rule: "A directory of a node is its owner's alone to read",
    edits: [
      {
        file: "main/storage/make-directory.ts",
        find: "mkdirSync(whole, { mode: 0o700 });",
        put: "mkdirSync(whole, { mode: 0o755 });",
      },
    ],
    foundBy: at("disks"),
    breaks: "RealDisk shows what it makes to its owner only",
  },
  {
    name: "parents-not-flushed",
    rule: "a directory that was made is flushed into the one above it",
    edits: [
      disk(
        "real-disk",
        "makeDirectory(path);\n      this.syncDirectory(dirname(path));",
        "makeDirectory(path);",
      ),
    ],
    foundBy: at("disks"),
    breaks: "each that it makes",
  },
  {
    name: "short-write",
    rule: "A write that took only some of its bytes is gone on with",
    edits: [disk("real-disk", "while (done < bytes.length) {", "{")],
    foundBy: at("disks"),
    breaks: "writes at any offset, and reads what is there",
  },
  {
    name: "closed-handle-used",
    rule: "The number of a closed file is never handed to the system again",
    edits: [disk("real-disk", "this.#handle = null;\n    closeSync(handle);", "closeSync(handle);")],
    foundBy: at("disks"),
    breaks: "lets a file be changed only by who opened it for that, and by nobody after close",
  },
  {
    name: "failed-flush-forgiven",
    rule: "what a failed flush dropped, a later one does not bring back",
    edits: [disk("unsynced-file", "for (const page of this.#pages.values()) page.isDropped = true;", "")],
    foundBy: at("faulty-disk"),
    breaks: "leaves what the disk held where something was written over",
  },
  {
    name: "memory-failed-flush-forgiven",
    rule: "what a failed flush dropped, a later one does not bring back, in memory",
    edits: [
      {
        file: "test/main/storage/disk/memory-inode.ts",
        find: "dropUnsynced(): void {\n    this.#states.clear();\n    this.#sizes = [];",
        put: "dropUnsynced(): void {\n    this.#sizes = [];",
      },
    ],
    foundBy: at("memory-disk"),
    breaks: "after a failed flush takes what a later one reports as written",
  },
  {
    name: "rename-survives",
    rule: "a rename whose directory was not flushed is gone with the power",
    edits: [
      disk(
        "unflushed-names",
        "this.#changes.push({ from, to, gone, directories: new Set([dirname(from), dirname(to)]) });",
        "",
      ),
    ],
    foundBy: at("faulty-disk"),
    breaks: "brings back a file that was moved away and replaced",
  },
  {
    name: "removal-survives",
    rule: "a removal whose directory was not flushed comes back",
    edits: [
      disk(
        "unflushed-names",
        "this.#changes.push({ from: path, to: null, gone, directories: new Set([dirname(path)]) });",
        "gone.file.close();",
      ),
    ],
    foundBy: at("faulty-disk"),
    breaks: "leaves after a power cut what the disk in memory says is flushed, whatever was done before",
  },
  {
    name: "power-stays",
    rule: "After a power cut nothing is taken",
    edits: [disk("fault-plan", 'if (this.isCut) throw diskError("EIO", "power cut", path);', "void path;")],
    foundBy: at("faulty-disk"),
    breaks: "refuses everything after it, and tells whoever writes by other ways",
  },
  {
    name: "fails-one-late",
    rule: "The nth operation fails, and not the one after it",
    edits: [
      disk("fault-plan", "if (armed.left > 1) armed.left -= 1;", "if (armed.left > 0) armed.left -= 1;"),
    ],
    foundBy: at("faulty-disk"),
    breaks: "fails the nth write from now, once",
  },
];
