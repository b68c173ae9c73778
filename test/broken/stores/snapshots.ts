/** Snapshots. */
import type { BrokenStore } from "./types.ts";

const of = (file: string, find: string, put: string) => ({
  file: `main/storage/snapshots/${file}.ts`,
  find,
  put,
});
const at = (name: string) => `test/main/storage/snapshots/${name}.test.ts`;

export const snapshotStores: readonly BrokenStore[] = [
  {
    name: "foot-unchecked",
    rule: "a snapshot without its end is none",
    edits: [
      of("frames", "if (crc32(body.subarray(0, 20), headCrc) !== body.readUInt32LE(20))", "if (headCrc < 0)"),
      of("frames", "if (foot.bytes !== size)", "if (foot.bytes < 0)"),
      of(
        "frames",
        "if (frame.length < footBytes || frame.readUInt32LE(0) !== kinds.foot) throw early();",
        "void early;",
      ),
    ],
    foundBy: at("file-snapshot-store"),
    breaks: "is not listed without its end, and never counts as one that is kept",
  },
  {
    name: "frame-unchecked",
    rule: "what fails its checksum is never given out",
    edits: [
      of(
        "frames",
        'if (bodyCrc !== rest.readUInt32LE(length)) throw damaged(at, "the checksum of a record does not fit");',
        "",
      ),
    ],
    foundBy: at("file-snapshot-store"),
    breaks: "is found by every flipped bit, and where",
  },
  {
    name: "frame-length-unchecked",
    rule: "no length is believed before it was checked",
    edits: [
      of(
        "frames",
        'if (headCrc !== head.readUInt32LE(16)) throw damaged(at, "the checksum of a record\'s head does not fit");',
        "",
      ),
    ],
    foundBy: at("file-snapshot-store"),
    breaks: "is found by every flipped bit, and where",
  },
  {
    name: "frames-not-chained",
    rule: "a frame is sound only behind those it was written behind",
    edits: [
      of(
        "frames",
        "const headCrc = crc32(frame.subarray(0, 16), this.#crc);",
        "const headCrc = crc32(frame.subarray(0, 16));",
      ),
      of(
        "frames",
        "const headCrc = crc32(head.subarray(0, 16), crc);",
        "const headCrc = crc32(head.subarray(0, 16)); void crc;",
      ),
    ],
    foundBy: at("file-snapshot-store"),
    breaks: "is found when one frame alone is another snapshot's, as long and with as many rows",
  },
  {
    name: "leftovers-stay",
    rule: "What a crash left is removed when the store is opened",
    edits: [of("file-snapshot-store", "if (options.readOnly !== true) this.#removeLeftovers();", "")],
    foundBy: at("file-snapshot-store"),
    breaks: "leaves the old snapshot or the new one, whole",
  },
  {
    name: "snapshot-not-flushed",
    rule: "a snapshot is flushed before it takes its name",
    edits: [of("file-snapshot-store", "file.sync();\n        file.close();", "file.close();")],
    foundBy: at("file-snapshot-store"),
    breaks: "leaves the old snapshot or the new one, whole, and the new one once it was said to be there",
  },
  {
    name: "snapshot-name-not-flushed",
    rule: "a snapshot that is said to be there survives the loss of power",
    edits: [
      of(
        "file-snapshot-store",
        "disk.syncDirectory(this.#path(this.#folder));\n      },\n      abandon",
        "},\n      abandon",
      ),
    ],
    foundBy: at("file-snapshot-store"),
    breaks: "leaves the old snapshot or the new one, whole, and the new one once it was said to be there",
  },
  {
    name: "failed-name-stays",
    rule: "A snapshot that failed leaves nothing",
    edits: [of("file-snapshot-store", "unfinished = isNew ? path : null;", "unfinished = null;")],
    foundBy: at("file-snapshot-store"),
    breaks: "leaves no trace of the snapshot, and the next one succeeds",
  },
  {
    name: "sqlite-frames-loaded-early",
    rule: "a snapshot that is being written is not listed",
    edits: [
      of(
        "sqlite-snapshot-store",
        "FROM snapshots WHERE state = 'complete' ORDER",
        "FROM snapshots WHERE state <> 'set aside' ORDER",
      ),
    ],
    foundBy: at("snapshot-store"),
    breaks: "shows nothing of a snapshot before it is finished",
  },
  {
    name: "sqlite-snapshot-not-full",
    rule: "a snapshot that is said to be there was flushed",
    edits: [
      of(
        "sqlite-snapshot-store",
        "            mark(foot);\n          },\n          full,",
        "            mark(foot);\n          },\n          normal,",
      ),
    ],
    foundBy: at("sqlite-snapshot-store"),
    breaks: "flushes the commit that marks it complete, and with it all before",
  },
  {
    name: "sqlite-broken-unsaid",
    rule: "after an I/O error of SQLite nothing is acknowledged",
    edits: [
      of(
        "sqlite-snapshot-store",
        "if (mayHaveBroken(error)) onBroken?.(error);",
        "void onBroken; void mayHaveBroken;",
      ),
    ],
    foundBy: at("sqlite-snapshot-store"),
    breaks: "with EIO leaves nothing; whether the database can still be trusted: told true",
  },
  {
    name: "sqlite-pruned-while-listed",
    rule: "a snapshot loses its mark before its first frame",
    edits: [of("sqlite-snapshot-store", "SET state = 'writing' WHERE", "SET state = state WHERE")],
    foundBy: at("sqlite-snapshot-store"),
    breaks: "is deleted in slices, and a crash after any of them leaves no damage",
  },
  {
    name: "advances-during-flush",
    rule: "nothing is committed for a snapshot's sake while another commit waits for the disk",
    edits: [
      {
        file: "main/storage/node-store.ts",
        find: "if (this.#flushing !== undefined) return this.#flushing;",
        put: "",
      },
    ],
    foundBy: "test/main/storage/shrinking/shrinking.test.ts",
    breaks: "waits for a commit that waits for the disk",
  },
  {
    name: "retention-ignored",
    rule: "as much of the log stays as is to be retained",
    edits: [{ file: "main/storage/log/dropping.ts", find: "if (bytes > spare) return;", put: "" }],
    foundBy: at("snapshotter"),
    breaks: "holds when short transactions follow long ones",
  },
  {
    name: "prune-drops-sound",
    rule: "a damaged snapshot does not count as one of those that are kept",
    edits: [
      of(
        "file-snapshot-store",
        "const old = this.list().slice(count);",
        "const old = this.list().slice(Math.max(0, count - this.damaged().length));",
      ),
    ],
    foundBy: at("file-snapshot-store"),
    breaks: "is not listed without its end, and never counts as one that is kept",
  },
  {
    name: "prune-one-too-many",
    rule: "as many snapshots stay as are to be kept",
    edits: [
      of(
        "file-snapshot-store",
        "const old = this.list().slice(count);",
        "const old = this.list().slice(count - 1);",
      ),
    ],
    foundBy: at("snapshot-store"),
    breaks: "keeps the newest when it prunes, and all when there are fewer",
  },
  {
    name: "snapshot-of-another-node",
    rule: "The snapshot of another node is not read",
    edits: [of("framed", "if (found.node !== node) {", 'if (found.node === "") {')],
    foundBy: at("file-snapshot-store"),
    breaks: "stays as it is, with all others, when it is another node's or a newer program's",
  },
  {
    name: "snapshot-renamed",
    rule: "a snapshot under another's name is known for it",
    edits: [
      of(
        "file-snapshot-store",
        "if (this.#nameOf(info.position) === name) sound.push(info);",
        "if (info.position >= 0) sound.push(info);",
      ),
    ],
    foundBy: at("file-snapshot-store"),
    breaks: "is found when it has the name of another",
  },
  {
    name: "position-too-late",
    rule: "a snapshot is of the position whose rows it holds",
    edits: [
      of(
        "snapshotter",
        "const info = running.writer.finish();",
        "Object.assign(running.picture, {});\n    const info = running.writer.finish();",
      ),
      of("snapshotter", "const position = log.last;", "const position = log.last + 1;"),
    ],
    foundBy: at("snapshotter"),
    breaks: "holds the rows of its moment, whatever is committed while it is written",
  },
  {
    name: "moment-mixed",
    rule: "a snapshot holds the rows of one moment",
    edits: [
      {
        file: "shared/node/tables/layered-rows.ts",
        find: "if (this.#layers.length > 1 || this.#openCount > 0) {",
        put: "if (this.#layers.length > 1) {",
      },
    ],
    foundBy: at("snapshotter"),
    breaks: "holds the rows of its moment, whatever is committed while it is written",
  },
  {
    name: "log-dropped-to-newest",
    rule: "the log is kept back to the oldest snapshot that is kept",
    edits: [of("snapshotter", "kept.at(-1)!.position + 1,", "kept[0]!.position + 1,")],
    foundBy: at("snapshotter"),
    breaks: "is followed by a drop of the log in slices, which wait during a pause",
  },
  {
    name: "log-dropped-with-one",
    rule: "nothing is dropped while fewer snapshots are there than are to be kept",
    edits: [
      of(
        "snapshotter",
        "if (kept.length < keep || isLogKept) return;",
        "if (kept.length === 0 || isLogKept) return;",
      ),
    ],
    foundBy: at("snapshotter"),
    breaks: "leaves the newest snapshots, and the log behind the oldest of them",
  },
  {
    name: "kept-log-dropped",
    rule: "a log that no snapshot on the disk stands for is kept",
    edits: [
      of(
        "snapshotter",
        "if (kept.length < keep || isLogKept) return;",
        "if (kept.length < keep) return; void isLogKept;",
      ),
    ],
    foundBy: at("snapshotter"),
    breaks: "drops no log for snapshots that do not outlive the process",
  },
  {
    name: "old-snapshot-taken-for-new",
    rule: "A snapshot that is asked for holds what was committed before",
    edits: [
      of("snapshotter", "newest.position >= asked) return newest;", "newest.position >= 0) return newest;"),
    ],
    foundBy: at("snapshotter"),
    breaks: "is the one there is when nothing was committed since",
  },
];
