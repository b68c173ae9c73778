/**
 * The limit of a node's data: counts all rows against the heap, and says when a level is reached or left. The core
 * decides what is refused at each level (shared/kinds/store/replication/memory).
 *
 * Data may take half of the heap. The rest is for requests, snapshots and the garbage collector, which can waste a third
 * of a page on long values.
 *
 * Rows that only a backlog keeps in memory are not data, and deleting data is no remedy for them: those whose successors
 * wait for the disk, and a long tail of unapplied Raft entries. They count as in flight (main/worker/limits/in-flight).
 */
import { isDeleted, type KeyState } from "../../../../shared/clock/dotted.ts";
import type { Replica } from "../../../../shared/kinds/store/replica/replica.ts";
import { pagedBytes } from "../../../../shared/kinds/store/replication/in-flight.ts";
import type { MemoryLevel, MemoryReport } from "../../../../shared/kinds/store/replication/memory.ts";
import type { Mutation } from "../../../../shared/node/tables/types.ts";
import type { Tables } from "../../../../shared/node/tables/tables.ts";
import { programBytes } from "../../../worker/limits/heap.ts";
import type { Holdings } from "../../../worker/limits/in-flight.ts";
import { adviceFor, describeContents, type MemoryPart, type MemoryUse, warningShare } from "./memory-use.ts";
import { rowBytes } from "./row-bytes.ts";
import { UnsavedRows } from "./unsaved-rows.ts";

/** Up to this share of the limit, unapplied Raft entries count as data, which they are about to become. */
const unappliedShare = 1 / 8;

interface Stage {
  /** Share of the limit at which it begins. */
  readonly from: number;
  readonly level: MemoryLevel;
  readonly meaning: string;
}

const stages: readonly Stage[] = [
  { from: 0, level: "free", meaning: "There is room in memory again" },
  {
    from: warningShare,
    level: "free",
    meaning: "Memory is running out, and writes will be refused at the limit",
  },
  { from: 1, level: "no-writes", meaning: "Memory is full, so writes are refused; reads and deletes go on" },
  {
    from: 1.2,
    level: "no-copies",
    meaning: "Memory is overfull, so writes replicated from other nodes are dropped too",
  },
  {
    from: 1.4,
    level: "no-keys",
    meaning: "Memory is overfull, so only keys that this node holds can be deleted",
  },
];

/** A lower stage is reported only this far below the one that was reported, so that a full node does not flood its log. */
const calmShare = 0.05;

/** Writes are refused from this size of the data on. */
export const dataBytesMax = (heapBytes: number): number =>
  Math.floor(Math.max(heapBytes - programBytes, heapBytes / 4) / 2);

/** Bytes of rows by part. `raftLog` is included in `live`. `paged` is their sum with the waste in their pages. */
const noRows = () => ({ live: 0, tombstones: 0, hints: 0, metadata: 0, raftLog: 0, paged: 0 });

export class DataLimit implements Holdings {
  readonly unsaved: UnsavedRows;
  /** A snapshot keeps the rows of its first moment in memory until it is written, even if they are replaced. */
  isSnapshotting = (): boolean => false;
  /** The rows that were replaced during the snapshot, and the most that it can hold. */
  #pinned: { bytes: number; readonly bytesMax: number } | null = null;
  readonly #bytesMax: number;
  readonly #replica: Replica;
  readonly #notice: (line: string) => void;
  /** The stored rows, and those on their way to the disk. Only the core knows which of them await cleanup. */
  readonly #rows = noRows();
  /** Those of them that an unsaved row replaces, as far as they were looked up. */
  readonly #replaced = noRows();
  #reported: Stage = stages[0]!;
  #told: MemoryReport = { level: "free", contents: "", advice: "" };

  constructor(
    bytesMax: number,
    replica: Replica,
    tables: Pick<Tables, "mutation">,
    notice: (line: string) => void,
  ) {
    this.unsaved = new UnsavedRows(tables, (row, sign) => count(this.#replaced, row, sign));
    this.#bytesMax = bytesMax;
    this.#replica = replica;
    this.#notice = notice;
  }

  /** All rows in memory, backlog included. */
  get bytes(): number {
    return total(this.#rows);
  }

  get dataBytes(): number {
    return this.#rows.paged - this.unsaved.bytes - this.#raftBacklog(this.#rows.raftLog);
  }

  get unsavedBytes(): number {
    return this.unsaved.bytes;
  }

  get replicatingBytes(): number {
    if (this.#pinned !== null && !this.isSnapshotting()) this.#pinned = null;
    const pinnedBytes = this.#pinned === null ? 0 : Math.min(this.#pinned.bytes, this.#pinned.bytesMax);
    return pinnedBytes + this.#replica.retainedBytes + this.#raftBacklog(this.#rows.raftLog);
  }

  get sharedBytes(): number {
    let bytes = 0;
    for (const { requests } of this.#replica.strong.groups) bytes += requests.loggedBytes;
    return bytes;
  }

  get use(): MemoryUse {
    const { liveBytes, tombstoneBytes } = this.#replica.cleanup.unowned;
    const data = this.#data();
    const { live, tombstones, hints, metadata } = data;
    const parts = {
      live: live - liveBytes,
      tombstones: tombstones - tombstoneBytes,
      hints,
      awaiting_cleanup: liveBytes + tombstoneBytes,
      metadata,
    };
    return { bytes: total(data), limit_bytes: this.#bytesMax, parts };
  }

  get advice(): string {
    const hinted = this.#replica.hints().map(({ target }) => target);
    return adviceFor(this.use, { ...this.#replica.replication, hinted });
  }

  add(rows: Iterable<Mutation>): void {
    for (const row of rows) count(this.#rows, row, 1);
  }

  /** The rows of a step. Raft entries are left out of the unsaved bytes, because they are in flight for longer. */
  addUnsaved(rows: readonly Mutation[]): void {
    let bytes = 0;
    for (const row of rows) {
      const paged = count(this.#rows, row, 1);
      if (!isRaftEntry(row)) bytes += paged;
    }
    this.unsaved.add(rows, bytes);
  }

  /** The row was replaced or deleted. */
  remove(row: Mutation): void {
    if (!this.isSnapshotting()) this.#pinned = null;
    else this.#pinned ??= { bytes: 0, bytesMax: this.#rows.paged - this.unsaved.bytes };
    const bytes = count(this.#rows, row, -1);
    if (this.#pinned !== null) this.#pinned.bytes += bytes;
  }

  /** Logs the present level if it is news. Returns what the core must be told; null when it knows. */
  check(): MemoryReport | null {
    if (this.#reported.from === 0 && this.bytes < warningShare * this.#bytesMax) return null;
    const share = total(this.#data()) / this.#bytesMax;
    const stage = stages.findLast(({ from }) => share >= from) ?? stages[0]!;
    if (stage.from > this.#reported.from || share < this.#reported.from - calmShare) this.#report(stage);
    const { level } = stage;
    const contents = level === "free" ? "" : describeContents(this.use);
    if (level === this.#told.level && contents === this.#told.contents) return null;
    return (this.#told = { level, contents, advice: this.advice });
  }

  /** The rows without the backlog. */
  #data(): Parts {
    this.unsaved.findReplaced();
    const [rows, replaced] = [this.#rows, this.#replaced];
    const backlog = this.#raftBacklog(rows.raftLog - replaced.raftLog);
    return {
      live: rows.live - replaced.live - backlog,
      tombstones: rows.tombstones - replaced.tombstones,
      hints: rows.hints - replaced.hints,
      metadata: rows.metadata - replaced.metadata,
    };
  }

  /** Raft measures its entries in characters, so only their proportion is taken from it. */
  #raftBacklog(logBytes: number): number {
    const allowed = unappliedShare * this.#bytesMax;
    if (logBytes <= allowed) return 0;
    let [unapplied, all] = [0, 0];
    for (const { unappliedSize, raft } of this.#replica.strong.groups) {
      unapplied += unappliedSize;
      all += raft.log.bytesBetween(raft.log.base.index, raft.log.lastIndex);
    }
    return all === 0 ? 0 : Math.max(0, Math.floor((logBytes * unapplied) / all - allowed));
  }

  #report(stage: Stage): void {
    this.#reported = stage;
    this.#notice(`${stage.meaning}. ${describeContents(this.use)}${stage.from > 0 ? ` ${this.advice}` : ""}`);
  }
}

type Rows = ReturnType<typeof noRows>;
type Parts = Omit<Rows, "raftLog" | "paged">;

const total = ({ live, tombstones, hints, metadata }: Parts): number => live + tombstones + hints + metadata;

/** Returns the row's size with the waste in its page. */
function count(rows: Rows, row: Mutation, sign: 1 | -1): number {
  const bytes = rowBytes(row);
  if (bytes === 0 || isExempt(row)) return 0;
  const paged = pagedBytes(bytes);
  rows[partOf(row)] += sign * bytes;
  rows.paged += sign * paged;
  if (isRaftEntry(row)) rows.raftLog += sign * bytes;
  return paged;
}

const isRaftEntry = ({ module, table }: Mutation): boolean => module === "raft" && table === "log";

/** These two rows are small. They do not count, so that data that fits an earlier release still fits. */
const isExempt = ({ module, key }: Mutation): boolean =>
  module === "node" && (key === "ages" || key === "actors");

/** Strong keys, their Raft logs and the tables of modules are live data. */
function partOf({ module, table, row }: Mutation): Exclude<MemoryPart, "awaiting_cleanup"> {
  if (module !== "kv") return module === "node" ? "metadata" : "live";
  if (table === "keys") return isDeleted(row as unknown as KeyState) ? "tombstones" : "live";
  return table === "hints" ? "hints" : "metadata";
}
