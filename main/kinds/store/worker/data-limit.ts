/**
 * The limit of a node's data: counts all rows against the heap, and says when a level is reached or left. The core
 * decides what is refused at each level (shared/kinds/store/replication/memory).
 *
 * Data may take half of the heap. The rest is for requests, snapshots and the garbage collector, which can waste a third
 * of a page on long values.
 */
import type { MemoryLevel } from "../../../../shared/kinds/store/replication/memory.ts";
import type { Mutation } from "../../../../shared/node/tables/types.ts";
import { largerHeap } from "../../../files/installation.ts";
import { mebibyte, sizeText } from "../../../worker/limits/heap.ts";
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
  { from: 0.8, level: "free", meaning: "Memory is running out, and writes will be refused at the limit" },
  { from: 1, level: "no-writes", meaning: "Memory is full, so writes are refused; reads and deletes go on" },
  {
    from: 1.2,
    level: "no-copies",
    meaning: "Memory is overfull, so copies from other nodes are dropped too",
  },
  {
    from: 1.4,
    level: "no-keys",
    meaning: "Memory is overfull, so only keys that this node holds can be deleted",
  },
];

/** A lower stage is reported only this far below the one that was reported, so that a full node does not flood its log. */
const calmShare = 0.05;

export class DataLimit {
  /** Writes are refused from here on. */
  readonly bytesMax: number;
  readonly #notice: (line: string) => void;
  #bytes = 0;
  #reported: Stage = stages[0]!;

  constructor(heapBytes: number, notice: (line: string) => void) {
    this.bytesMax = Math.floor(Math.max(heapBytes - ownBytes, heapBytes / 4) / 2);
    this.#notice = notice;
  }

  /** The stored rows, and those on their way to the disk. */
  get bytes(): number {
    return this.#bytes;
  }

  add(rows: Iterable<Mutation>): void {
    for (const row of rows) this.#bytes += rowBytes(row);
  }

  /** The row was replaced or deleted. */
  remove(row: Mutation): void {
    this.#bytes -= rowBytes(row);
  }

  /** Returns the present level, and reports it if it is news. */
  check(): MemoryLevel {
    const share = this.#bytes / this.bytesMax;
    if (this.#reported.from === 0 && share < stages[1]!.from) return "free";
    const stage = stages.findLast(({ from }) => share >= from) ?? stages[0]!;
    if (stage.from > this.#reported.from || share < this.#reported.from - calmShare) this.#report(stage);
    return stage.level;
  }

  #report(stage: Stage): void {
    this.#reported = stage;
    const advice = ` Delete data, or restart the node with a larger heap (${largerHeap("MEGABYTES")}).`;
    const numbers = `The data takes ${sizeText(this.#bytes)}, and its limit is ${sizeText(this.bytesMax)}.`;
    this.#notice(`${stage.meaning}. ${numbers}${stage.from > 0 ? advice : ""}`);
  }
}
