/**
 * Saves one group's vote, log and state machine as rows of the node's own log.
 *
 * Votes and entries are saved at once. The rows that applying an entry changes are saved a little later, with the next
 * entries if possible, because they can be made again from the log. That spares each write one flush. They are always
 * saved together with the applied index, so a restart applies no entry twice.
 *
 * A snapshot may be larger than one transaction. Its chunks are saved as they arrive, then one row moves the base of
 * the log, and then the chunks are copied to the tables in slices. A start that finds the applied index before the base
 * begins that copy again.
 */
import { noMembers } from "../raft/quorum.ts";
import type { Entry, LogBase, MemberId, Stored } from "../raft/types.ts";
import type { TimeMs } from "../../../ids.ts";
import { replicatedName } from "../tables/modules/strong.ts";
import type { Tables } from "../../../node/tables/tables.ts";
import type { Mutation } from "../../../node/tables/types.ts";
import type { Chunk } from "./machine.ts";
import { type Command, inBatches, sizeOf } from "./operations.ts";
import { raftRow } from "./rows.ts";
import type { StrongEffects } from "./types.ts";

/** How long applied rows wait for the next entries. */
const lingerTime: TimeMs = 50;
/** About this many characters of applied rows are saved at once. */
const sliceSize = 2 ** 20;

export interface Applied {
  readonly index: number;
  readonly age: TimeMs;
}

interface Slice {
  readonly mutations: readonly Mutation[];
  /** Absent for all but the last slice of a snapshot. */
  readonly applied?: Applied;
}

export const emptyBase: LogBase = { index: 0, term: 0, configuration: noMembers };

/** The rows with which a member begins in a group. */
export const firstRows = (group: number, base: LogBase, age: TimeMs): Mutation[] => [
  raftRow("state", `base ${group}`, base),
  raftRow("state", `applied ${group}`, { index: base.index, age } satisfies Applied),
];

export class GroupDisk {
  /** When `saveApplied` is due. */
  deadline: TimeMs = Infinity;
  /** How far the saved state machine is. */
  applied: Applied;
  chunks: Chunk[];
  readonly #group: number;
  readonly #fx: StrongEffects;
  #baseIndex: number;
  #lastIndex: number;
  readonly #unsaved: Slice[] = [];
  #mayLinger = true;

  /** Reads what was saved from `found`. */
  static open(group: number, found: Tables, fx: StrongEffects): { disk: GroupDisk; stored: Stored<Command> } {
    const state = (name: string): unknown => found.row("raft", "state", `${name} ${group}`);
    const numbered = (table: string, first: number): unknown[] => {
      const rows: unknown[] = [];
      const next = () => found.row("raft", table, `${group} ${first + rows.length}`);
      for (let row = next(); row !== undefined; row = next()) rows.push(row);
      return rows;
    };
    const base = state("base") as LogBase;
    const applied = state("applied") as Applied;
    const { term, vote } = (state("vote") ?? { term: 0, vote: null }) as Pick<Stored<never>, "term" | "vote">;
    const entries = numbered("log", base.index + 1) as Entry<Command>[];
    const stored = { term, vote, base, entries, applied: Math.max(base.index, applied.index) };
    return { disk: new GroupDisk(group, stored, applied, numbered("chunks", 0) as Chunk[], fx), stored };
  }

  private constructor(
    group: number,
    stored: Stored<Command>,
    applied: Applied,
    chunks: Chunk[],
    fx: StrongEffects,
  ) {
    this.#group = group;
    this.#fx = fx;
    this.applied = applied;
    this.chunks = chunks;
    this.#baseIndex = stored.base.index;
    this.#lastIndex = stored.base.index + stored.entries.length;
  }

  /** True while the chunks are the only complete copy of the state machine on the disk. */
  get isUnpacking(): boolean {
    return this.applied.index < this.#baseIndex;
  }

  saveVote(term: number, vote: MemberId | null): void {
    this.#fx.save([raftRow("state", `vote ${this.#group}`, { term, vote })]);
  }

  saveEntries(index: number, entries: readonly Entry<Command>[], isUnclaimed: boolean): void {
    const lastIndex = index + entries.length - 1;
    const rows = entries.map((entry, offset) => raftRow("log", `${this.#group} ${index + offset}`, entry));
    this.#fx.save(rows, isUnclaimed);
    this.#delete("log", lastIndex + 1, this.#lastIndex);
    this.#lastIndex = lastIndex;
    this.saveApplied(sliceSize, isUnclaimed);
  }

  saveChunk(number: number, chunk: Chunk): boolean {
    if (this.isUnpacking) return false;
    if (number === 0) this.#deleteChunks();
    this.chunks.push(chunk);
    this.#fx.save([raftRow("chunks", `${this.#group} ${number}`, chunk)]);
    return true;
  }

  /** Moves the base, and deletes the entries up to it. */
  saveBase(base: LogBase): void {
    this.#fx.save([raftRow("state", `base ${this.#group}`, base)]);
    this.#delete("log", this.#baseIndex + 1, Math.min(base.index, this.#lastIndex));
    this.#baseIndex = base.index;
  }

  /** Moves the base, and deletes all entries. */
  replaceLog(base: LogBase): void {
    this.#delete("log", base.index + 1, this.#lastIndex);
    this.saveBase(base);
    this.#lastIndex = base.index;
  }

  /** The changes of one entry. */
  noteApplied(mutations: readonly Mutation[], applied: Applied): void {
    this.#unsaved.push({ mutations, applied });
    this.deadline = Math.min(this.deadline, this.#fx.now + lingerTime);
    if (!this.#mayLinger) this.saveApplied();
  }

  /** Saves applied rows at once from now on. A node that stops may be backed up, and a restore drops its Raft log. */
  stopLingering(): void {
    this.#mayLinger = false;
    while (this.#unsaved.length > 0) this.saveApplied();
  }

  /** The changes that turn the earlier state machine into that of the chunks. */
  noteUnpacked(mutations: Iterable<Mutation>, age: TimeMs): void {
    for (const slice of inBatches(mutations, sliceSize)) this.#unsaved.push({ mutations: slice });
    this.noteApplied([], { index: this.#baseIndex, age });
  }

  saveApplied(sizeMax = sliceSize, isUnclaimed = false): void {
    if (this.#unsaved.length === 0) return;
    const wasUnpacking = this.isUnpacking;
    const rows: Mutation[] = [];
    let count = 0;
    for (let size = 0; size < sizeMax && count < this.#unsaved.length; count++) {
      const { mutations, applied = this.applied } = this.#unsaved[count]!;
      for (const { module, table, key, row } of mutations) {
        rows.push({ module: replicatedName(module), table, key, row });
        size += key.length + sizeOf(row);
      }
      this.applied = applied;
    }
    this.#unsaved.splice(0, count);
    rows.push(raftRow("state", `applied ${this.#group}`, this.applied));
    this.#fx.save(rows, isUnclaimed);
    if (wasUnpacking && !this.isUnpacking) this.#deleteChunks();
    this.deadline = this.#unsaved.length === 0 ? Infinity : this.#fx.now;
  }

  /** Saves the whole state machine, and deletes everything else of the group. */
  clear(): void {
    this.saveApplied(Infinity);
    this.#deleteChunks();
    this.#delete("log", this.#baseIndex + 1, this.#lastIndex);
    this.#fx.save(
      ["vote", "base", "applied"].map((name) => raftRow("state", `${name} ${this.#group}`, undefined)),
    );
  }

  #deleteChunks(): void {
    this.#delete("chunks", 0, this.chunks.length - 1);
    this.chunks = [];
  }

  #delete(table: "log" | "chunks", first: number, last: number): void {
    if (last < first) return;
    const length = last - first + 1;
    this.#fx.save(Array.from({ length }, (_, i) => raftRow(table, `${this.#group} ${first + i}`, undefined)));
  }
}
