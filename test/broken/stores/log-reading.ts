/** The transaction log as it is read: what is sound, what is damage, whose it is. */
import type { BrokenStore } from "./types.ts";

const log = (file: string, find: string, put: string) => ({ file: `main/storage/log/${file}.ts`, find, put });
const at = (name: string) => `test/main/storage/log/${name}.test.ts`;

export const logReadingStores: readonly BrokenStore[] = [
  {
    name: "header-unchecked",
    rule: "no length is believed before the check of its header",
    edits: [
      log("record-read", "if ((check ^ seed) >>> 0 !== u32At(bytes, at + 8)) return 0;", "void check;"),
    ],
    foundBy: at("tail"),
    breaks: "does not take the last record for an unfinished append by a damaged length",
  },
  {
    name: "crc-without-salt",
    rule: "a record of another file is none here",
    edits: [
      log(
        "record",
        "const seed = Math.imul(salt ^ place, seedFactor);",
        "const seed = Math.imul(place, seedFactor); void salt;",
      ),
    ],
    foundBy: at("file-scan"),
    breaks: "is no record in another segment, in another log, or elsewhere in its own",
  },
  {
    name: "crc-without-place",
    rule: "a record that was moved within its file is none where it lies",
    edits: [
      log(
        "record",
        "const seed = Math.imul(salt ^ place, seedFactor);",
        "const seed = Math.imul(salt, seedFactor); void place;",
      ),
    ],
    foundBy: at("file-scan"),
    breaks: "is no record in another segment, in another log, or elsewhere in its own",
  },
  {
    name: "body-unchecked",
    rule: "what fails its checksum is never given out",
    edits: [
      log(
        "record-read",
        "crc32(bytes.subarray(at, crcAt), seed) === u32At(bytes, crcAt)",
        "crcAt + seed >= 0",
      ),
    ],
    foundBy: at("every-byte"),
    breaks: "detects and locates flipped bits all over, and gives out nothing that was not written",
  },
  {
    name: "end-mark-unchecked",
    rule: "the last byte of a record is looked at",
    edits: [log("record-read", "bytes[at + length - 1] === endMark &&", "endMark > 0 &&")],
    foundBy: at("every-byte"),
    breaks: "detects and locates flipped bits all over, and gives out nothing that was not written",
  },
  {
    name: "zeros-end-the-log",
    rule: "a record whose first bytes are gone is damage and not the end",
    edits: [
      log(
        "walk",
        "if (this.at >= this.dataEnd) {",
        "if (this.at >= this.dataEnd || this.bytes.readUInt32LE(Math.min(this.at, this.bytes.length - 4)) === 0) {",
      ),
    ],
    foundBy: at("tail"),
    breaks: "does not take zeros for the end of the log when later transactions say that it was flushed",
  },
  {
    name: "tail-without-evidence",
    rule: "an end is unfinished only where a sector is missing",
    edits: [
      log(
        "reading",
        "stretch.lacksSector && stretch.syncedBehind <= stretch.after",
        "stretch.syncedBehind <= stretch.after",
      ),
    ],
    foundBy: at("tail"),
    breaks: "takes a whole last record with a wrong byte for corruption",
  },
  {
    name: "tail-before-flushed",
    rule: "what stands before something flushed is no unfinished end",
    edits: [
      log("reading", "stretch.lacksSector && stretch.syncedBehind <= stretch.after", "stretch.lacksSector"),
    ],
    foundBy: at("tail"),
    breaks: "does not take zeros for the end of the log when later transactions say that it was flushed",
  },
  {
    name: "tail-of-any-zero-byte",
    rule: "a sector is missing when all of it is zero",
    edits: [
      log(
        "tail",
        "if (bytes[at] !== 0) return false;\n  return true;",
        "if (bytes[at] === 0) return true;\n  return false;",
      ),
    ],
    foundBy: at("tail"),
    breaks: "takes a whole last record with a wrong byte for corruption",
  },
  {
    name: "tail-in-any-segment",
    rule: "only the newest segment can have an unfinished end",
    edits: [
      log("file-scan", "const torn = isLast && place.head !== null", "const torn = place.head !== null"),
    ],
    foundBy: at("tail"),
    breaks: "takes nothing in a segment that has a successor for an unfinished end: it was flushed",
  },
  {
    name: "order-unchecked",
    rule: "positions of a file only grow",
    edits: [log("walk", "if (position <= this.position || (flagsAt", "if ((flagsAt")],
    foundBy: at("reading"),
    breaks: "that come again, or too late, are none",
  },
  {
    name: "gap-unnoticed",
    rule: "a transaction that is missing between two is reported",
    edits: [log("reading", "else if (position !== before + 1) this.#gap(walk, before);", "void before;")],
    foundBy: at("reading"),
    breaks: "between which others are missing say which",
  },
  {
    name: "half-transaction",
    rule: "A transaction without its end is none",
    edits: [
      log(
        "walk",
        "if (length <= 0 || positionAt(bytes, record) !== position || ordinalAt(bytes, record) !== ordinal)\n        return null;",
        "if (length <= 0 || positionAt(bytes, record) !== position || ordinalAt(bytes, record) !== ordinal) {\n        this.records = ordinal;\n        return record;\n      }",
      ),
    ],
    foundBy: at("every-byte"),
    breaks: "detects and locates flipped bits all over, and gives out nothing that was not written",
  },
  {
    name: "seal-not-required",
    rule: "a segment with a successor has its last record",
    edits: [
      log("file-scan", "else if (!isLast && !kept.sealed) this.#notSealed(file, kept, bytes.length);", ""),
    ],
    foundBy: at("file-scan"),
    breaks: "with a segment that lost its last record alone",
  },
  {
    name: "behind-the-seal",
    rule: "what lies behind a seal belongs to nothing",
    edits: [log("walk", "if (!this.#sealed) {\n      const step", "{\n      const step")],
    foundBy: at("reading"),
    breaks: "behind a seal are none",
  },
  {
    name: "short-file-unnoticed",
    rule: "a segment that was cut off is known for it",
    edits: [
      log(
        "file-scan",
        "else if (isShort) this.#damage.push(truncated(file, bytes.length, size, kept.end, this.#position));",
        "",
      ),
    ],
    foundBy: at("tail"),
    breaks: "knows a file that was cut off by its length",
  },
  {
    name: "missing-segment-unnoticed",
    rule: "a file that is missing in the series is reported",
    edits: [
      log("file-scan", "if (previous.number + 1 < number) {", "if (previous.number + 1 < number && false) {"),
    ],
    foundBy: at("file-scan"),
    breaks: "with a segment missing in the middle",
  },
  {
    name: "misfit-unnoticed",
    rule: "a segment begins where the one before it ended",
    edits: [
      log(
        "file-scan",
        "head !== null && head.first !== this.#position + 1 && this.#isJoined",
        "head === null && previous.number < 0 && this.#isJoined",
      ),
    ],
    foundBy: at("file-scan"),
    breaks: "with a segment of the same node's that begins elsewhere, or is another by its number",
  },
  {
    name: "head-crc-unchecked",
    rule: "the head of a segment has a checksum",
    edits: [
      log(
        "segment-head",
        "if (!isWhole || checksum(page) !== page.readUInt32LE(crcAt)) {",
        "if (!isWhole) {",
      ),
    ],
    foundBy: at("file-scan"),
    breaks: "with a damaged head, behind which everything can still be read",
  },
  {
    name: "owner-unchecked",
    rule: "The log of another node is not read",
    edits: [
      log(
        "segment-files",
        "if (owner !== null && head.owner.node !== owner.node) {",
        "if (owner !== null && head.owner.node === '') {",
      ),
    ],
    foundBy: at("file-scan"),
    breaks: "of another node",
  },
  {
    name: "cluster-unchecked",
    rule: "The log of another cluster is not read",
    edits: [
      log(
        "segment-files",
        "if (owner !== null && head.owner.cluster !== owner.cluster) {",
        "if (owner !== null && head.owner.cluster === '') {",
      ),
    ],
    foundBy: at("file-scan"),
    breaks: "of another cluster",
  },
  {
    name: "segment-number-unchecked",
    rule: "a segment under another's name is known for it",
    edits: [
      log("segment-files", "return number === null || head.number === number ? head : null;", "return head;"),
    ],
    foundBy: at("file-scan"),
    breaks: "with a segment of the same node's that begins elsewhere, or is another by its number",
  },
  {
    name: "newer-format-read",
    rule: "what a newer Lightcone wrote is not read",
    edits: [log("segment-head", 'if (page.readUInt32LE(8) !== logFormat) return "newer";', "")],
    foundBy: at("file-scan"),
    breaks: "of a newer format",
  },
  {
    name: "sqlite-gap-unnoticed",
    rule: "a row that is missing is reported",
    edits: [
      log(
        "sqlite-rows",
        "if (row.position !== expected) damage.push(gap(expected, row.position, last, count > 0));",
        "void gap;",
      ),
    ],
    foundBy: at("sqlite-log"),
    breaks: "are gaps where they are missing",
  },
  {
    name: "sqlite-row-of-another",
    rule: "a row under another position is none",
    edits: [log("sqlite-rows", " || walk.position !== position || walk.next", " || walk.next")],
    foundBy: at("sqlite-log"),
    breaks: "are those of a later place, and those with more behind them",
  },
  {
    name: "sqlite-row-with-more",
    rule: "A row holds one transaction and nothing else",
    edits: [
      log(
        "sqlite-rows",
        "walk.position !== position || walk.next !== records.length) return 0;",
        "walk.position !== position) return 0;",
      ),
    ],
    foundBy: at("sqlite-log"),
    breaks: "are those of a later place, and those with more behind them",
  },
  {
    name: "read-over-a-gap",
    rule: "reading stops at what is not sound",
    edits: [log("segment-read", "if (walk.position !== position + 1) break;", "")],
    foundBy: at("file-scan"),
    breaks: "says where it cannot be read on, once it is damaged behind its own back",
  },
  {
    name: "replicas-shared-by-count",
    rule: "A row's replicas are those that were written",
    edits: [log("record-read", "replica !== replicas[i]", "i >= replicas.length")],
    foundBy: at("file-log"),
    breaks: "keeps the replicas and numbers of each row, whatever those of the row before",
  },
];
