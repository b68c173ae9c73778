/**
 * The limit of a node's data: counts all rows against the heap, and says when a level is reached or left. The core
 * decides what is refused at each level (shared/kinds/store/replication/memory).
 *
 * Data may take half of the heap. The rest is for requests, snapshots and the garbage collector, which can waste a third
 * of a page on long values.
 */
import { isDeleted, type KeyState } from "../../../../shared/clock/dotted.ts";
import type { Replica } from "../../../../shared/kinds/store/replica/replica.ts";
import type { MemoryLevel, MemoryReport } from "../../../../shared/kinds/store/replication/memory.ts";
import type { Mutation } from "../../../../shared/node/tables/types.ts";
import { mebibyte } from "../../../worker/limits/heap.ts";
import { adviceFor, describeContents, type MemoryPart, type MemoryUse, warningShare } from "./memory-use.ts";
import { rowBytes } from "./row-bytes.ts";

/** What the program takes without any data. */
const ownBytes = 32 * mebibyte;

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
  Math.floor(Math.max(heapBytes - ownBytes, heapBytes / 4) / 2);

export class DataLimit {
  readonly #bytesMax: number;
  readonly #replica: Replica;
  readonly #notice: (line: string) => void;
  /** The stored rows, and those on their way to the disk. Only the core knows which of them await cleanup. */
  readonly #rows = { live: 0, tombstones: 0, hints: 0, metadata: 0 };
  #bytes = 0;
  #reported: Stage = stages[0]!;
  #told: MemoryReport = { level: "free", contents: "", advice: "" };

  constructor(bytesMax: number, replica: Replica, notice: (line: string) => void) {
    this.#bytesMax = bytesMax;
    this.#replica = replica;
    this.#notice = notice;
  }

  get bytes(): number {
    return this.#bytes;
  }

  get use(): MemoryUse {
    const { liveBytes, tombstoneBytes } = this.#replica.cleanup.unowned;
    const { live, tombstones, hints, metadata } = this.#rows;
    const parts = {
      live: live - liveBytes,
      tombstones: tombstones - tombstoneBytes,
      hints,
      awaiting_cleanup: liveBytes + tombstoneBytes,
      metadata,
    };
    return { bytes: this.#bytes, limit_bytes: this.#bytesMax, parts };
  }

  get advice(): string {
    const hinted = this.#replica.hints().map(({ target }) => target);
    return adviceFor(this.use, { ...this.#replica.replication, hinted });
  }

  add(rows: Iterable<Mutation>): void {
    for (const row of rows) this.#count(row, rowBytes(row));
  }

  /** The row was replaced or deleted. */
  remove(row: Mutation): void {
    this.#count(row, -rowBytes(row));
  }

  /** Logs the present level if it is news. Returns what the core must be told; null when it knows. */
  check(): MemoryReport | null {
    const share = this.#bytes / this.#bytesMax;
    if (this.#reported.from === 0 && share < warningShare) return null;
    const stage = stages.findLast(({ from }) => share >= from) ?? stages[0]!;
    if (stage.from > this.#reported.from || share < this.#reported.from - calmShare) this.#report(stage);
    const { level } = stage;
    const contents = level === "free" ? "" : describeContents(this.use);
    if (level === this.#told.level && contents === this.#told.contents) return null;
    return (this.#told = { level, contents, advice: this.advice });
  }

  #count(row: Mutation, bytes: number): void {
    if (bytes === 0 || isExempt(row)) return;
    this.#bytes += bytes;
    this.#rows[partOf(row)] += bytes;
  }

  #report(stage: Stage): void {
    this.#reported = stage;
    this.#notice(`${stage.meaning}. ${describeContents(this.use)}${stage.from > 0 ? ` ${this.advice}` : ""}`);
  }
}

/** These two rows are small. They do not count, so that data that fits an earlier release still fits. */
const isExempt = ({ module, key }: Mutation): boolean =>
  module === "node" && (key === "ages" || key === "actors");

/** Strong keys, their Raft logs and the tables of modules are live data. */
function partOf({ module, table, row }: Mutation): Exclude<MemoryPart, "awaiting_cleanup"> {
  if (module !== "kv") return module === "node" ? "metadata" : "live";
  if (table === "keys") return isDeleted(row as unknown as KeyState) ? "tombstones" : "live";
  return table === "hints" ? "hints" : "metadata";
}
