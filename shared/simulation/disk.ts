/**
 * The disk of a simulated node: the data of its log and its clock store, and what a crash leaves of it.
 *
 * It keeps the promises of the real stores, and loses data where they would. A commit with mutations is flushed. A commit
 * with only the clock and operations is only passed to the operating system. So when the process is killed, every
 * finished commit survives, and the one under way survives completely or not at all. When the power fails (`tear`),
 * data that was not flushed is lost too, and the commit under way is torn: its checksum is wrong, so the next start
 * drops it completely. Half a commit is never seen, because the log promises that, and the simulator must not cause
 * worse faults. With sync "off", nothing waits for a flush, and a power cut loses acknowledged writes.
 *
 * A failed commit is never repeated. After a failed flush, nobody knows whether the commit is on the disk: the next
 * start may find it or not, and nothing of it was acknowledged.
 *
 * A flipped bit in a stored value is found at the next start, which handles it according to the recovery mode: see
 * ./disk-recovery.
 */
import type { VectorClock } from "../clock/vector-clock.ts";
import type { Key } from "../ids.ts";
import type { RecoveryReport } from "../node/recovered-event.ts";
import { Tables } from "../node/tables/tables.ts";
import type { Mutation } from "../node/tables/types.ts";
import type { Disk, NodeOutput } from "../node/types.ts";
import { type DiskLayout, recovered, type Recovery } from "./disk-recovery.ts";

interface Content {
  life: number;
  clock: VectorClock | null;
  tables: Tables;
  operations: unknown[];
  /** Keys whose stored value has a flipped bit. */
  damaged: Set<Key>;
  /** True from a start with sync "off" until the final flush. */
  isUnflushed: boolean;
}

/** A copy of the whole disk for "old-disk". Its content is private. */
export type DiskImage = Readonly<Content>;

const empty = (): Content => ({
  life: 0,
  clock: null,
  tables: new Tables(),
  operations: [],
  damaged: new Set(),
  isUnflushed: false,
});

const copyOf = (content: DiskImage): Content => ({
  ...content,
  tables: content.tables.copy(),
  operations: [...content.operations],
  damaged: new Set(content.damaged),
});

/** Most operations of earlier lives, as in the real store. */
const operationsMax = 1_000;
const flushUsMin = 100;
const flushUsSpread = 100;
/** With sync "off", the operating system writes to the disk after this many commits. */
const unflushedMax = 256;

/** What a crash did to the commit under way; null when there was none. */
type CrashOutcome = "kept" | "lost" | "torn" | null;

/** The result of a start: what the node finds, and a sentence for each repair. */
interface Start {
  readonly disk: Disk;
  readonly report: RecoveryReport;
  /** True when it has dropped a torn commit. */
  readonly isTorn: boolean;
  /** True when the data is not what the previous process left there. */
  readonly isChanged: boolean;
}

export class SimulatedDisk {
  /** Duration of each flush; null means 100 to 200 µs. */
  slowUs: number | null = null;
  /** A node whose log is in files flushes its clock, and then the log. Only a slow disk makes that count. */
  flushesPerCommit = 1;
  /** True when commits fail because the disk is full. */
  isFull = false;
  /** Which of those two faults end with the process. */
  readonly untilDown = { slow: false, full: false };
  /** True when the next crash is a power cut. */
  willTear = false;
  /** False when commits do not wait for a flush. */
  isSynced = true;
  /** True when the last crash tore a commit. The next start finds it and drops it. */
  #isTorn = false;
  /** True when the rows are not those of the last commit. */
  #isChanged = false;
  readonly #random: () => number;
  readonly #layout: DiskLayout;
  readonly #failures = new Failures();
  #content = empty();
  /**
   * The clock, operations and rows at the last flush, to which a power cut may return. Null when the rows are flushed.
   */
  #flushedClock: VectorClock | null = null;
  #unflushed: unknown[] = [];
  #flushedTables: Tables | null = null;
  #unflushedCommits = 0;

  constructor(random: () => number, layout: DiskLayout) {
    this.#layout = layout;
    this.#random = random;
  }

  /** The present tables. They must not be changed. */
  get tables(): Tables {
    return this.#content.tables;
  }

  /** Duration of the next commit's flushes. */
  flushUs(): number {
    const usual = flushUsMin + Math.floor(this.#random() * flushUsSpread);
    return this.slowUs === null ? usual : this.flushesPerCommit * this.slowUs;
  }

  /** Returns a number for a new life that is higher than all earlier ones. */
  beginLife(proposed: number): number {
    this.#content.life = Math.max(proposed, this.#content.life + 1);
    return this.#content.life;
  }

  /** Lets operations fail from now on. The fault ends together with the process that meets it. */
  fail(failure: DiskFailure): void {
    this.#failures.add(failure);
  }

  /** Ends a failure that was given to `fail`. */
  endFailure(failure: DiskFailure): void {
    this.#failures.remove(failure);
  }

  /** Must be called when the node has gone down. */
  endFaultsOfProcess(): void {
    if (this.untilDown.slow) this.slowUs = null;
    if (this.untilDown.full) this.isFull = false;
  }

  /** Must be called before a commit is written, and before it is flushed. Returns null, or the reason why it fails. */
  problemOf(operation: "write" | "sync"): string | null {
    return this.isFull ? "the disk is full" : this.#failures.next(operation);
  }

  /** Writes the mutations of a turn, and flushes them if `flush` is true. */
  commit(outputs: readonly NodeOutput[], clock: VectorClock, flush: boolean): void {
    this.#content.clock = clock;
    for (const { mutations, operations } of outputs) {
      if (mutations.length > 0) this.#keep(mutations, flush);
      for (const item of operations) this.#unflushed.push(item);
    }
    if (flush || this.#unflushedCommits > unflushedMax) this.#flush();
    else if (this.#unflushed.length > operationsMax) this.#unflushed.splice(0, operationsMax / 2);
  }

  /** The process or the power has failed while `inFlight` was being committed. */
  crash(inFlight: readonly NodeOutput[] | null, clock: VectorClock): CrashOutcome {
    this.#failures.clear();
    if (!this.willTear) {
      if (inFlight === null) return null;
      if (this.#random() < 0.5) return "lost";
      this.commit(inFlight, clock, true);
      return "kept";
    }
    this.willTear = false;
    this.#content.clock = this.#flushedClock;
    this.#isChanged ||= this.#flushedTables !== null;
    this.#content.tables = this.#flushedTables ?? this.#content.tables;
    this.#flushedTables = null;
    this.#unflushed = [];
    if (inFlight === null) return null;
    this.#isTorn = true;
    return "torn";
  }

  /** The process ended itself. After a failed flush, nobody knows whether the commit is on the disk. */
  ended(inFlight: readonly NodeOutput[] | null, clock: VectorClock): "kept" | null {
    const isInDoubt = this.#failures.hasFailed("sync") && inFlight !== null;
    this.#failures.clear();
    if (!isInDoubt || this.#random() < 0.5) return null;
    this.commit(inFlight, clock, true);
    return "kept";
  }

  /** The final flush of a process that ends in an orderly way. */
  close(): void {
    if (!this.#content.isUnflushed) return;
    this.#flush();
    this.#content.isUnflushed = false;
  }

  /** Returns the state for a start, or a sentence when a start is not possible. */
  restore(keepsClock: boolean, recovery: Recovery): Start | string {
    if (this.isFull)
      return "node.db could not be written (the disk is full); free some space, then restart the node.";
    // A start flushes the rows that it finds, also with sync "off".
    if (this.#flushedTables !== null) this.#flush();
    const content = this.#content;
    const found = recovered(content.tables, content.damaged, recovery, this.#layout);
    if (typeof found === "string") return found;
    const [isTorn, { mode }, values] = [this.#isTorn, recovery, content.damaged.size];
    const lines = isTorn ? ["found its last commit torn in two and dropped it", ...found.lines] : found.lines;
    const isChanged = this.#isChanged || found.lines.length > 0;
    this.#isTorn = false;
    this.#isChanged = false;
    content.tables = found.tables;
    content.damaged = new Set();
    const disk = {
      tables: content.tables,
      clock: keepsClock ? content.clock : null,
      operations: [...content.operations, ...this.#unflushed].slice(-operationsMax),
      ...(content.isUnflushed && { isUnflushed: true }),
    };
    content.isUnflushed = !this.isSynced;
    const report = { lines, ms: 0, ...(values > 0 && mode !== "strict" && { damage: { mode, values } }) };
    return { disk, report, isTorn, isChanged };
  }

  loseClock(): void {
    this.#content.clock = null;
    this.#keep(this.#layout.lostWithClock, true);
    this.#flushedClock = null;
  }

  wipe(): void {
    this.load(empty());
  }

  /** Flips a bit in up to `count` stored values. Returns how many were changed. */
  rot(count: number): number {
    const { tables, damaged } = this.#content;
    const keys = Array.from(tables.rows(this.#layout.module, this.#layout.table), ({ key }) => key as Key);
    const intact = keys.filter((key) => !damaged.has(key));
    let rotten = 0;
    for (; rotten < count && intact.length > 0; rotten += 1) {
      const [key] = intact.splice(Math.floor(this.#random() * intact.length), 1);
      damaged.add(key!);
    }
    return rotten;
  }

  image(): DiskImage {
    return copyOf({ ...this.#content, operations: [...this.#content.operations, ...this.#unflushed] });
  }

  /** Replaces the disk by the image. Numbers of lives continue. */
  load(image: DiskImage): void {
    const { life } = this.#content;
    this.#content = { ...copyOf(image), life };
    this.#isChanged = true;
    this.#flushedClock = image.clock;
    this.#flushedTables = null;
    this.#unflushedCommits = 0;
    this.#unflushed = [];
    this.#isTorn = false;
  }

  #flush(): void {
    const { operations } = this.#content;
    for (const item of this.#unflushed) operations.push(item);
    if (this.#unflushed.length > 0) this.#unflushed = [];
    if (operations.length > 2 * operationsMax) operations.splice(0, operations.length - operationsMax);
    this.#flushedClock = this.#content.clock;
    this.#flushedTables = null;
    this.#unflushedCommits = 0;
  }

  #keep(mutations: readonly Mutation[], isFlushed: boolean): void {
    const { tables, damaged } = this.#content;
    if (!isFlushed) {
      this.#flushedTables ??= tables.copy();
      this.#unflushedCommits += 1;
    }
    for (const mutation of mutations) {
      const { from, key } = mutation;
      if (from !== undefined && from.index !== tables.index + 1)
        throw new Error(`log entry ${from.index} after ${tables.index}: entries are numbered without gaps`);
      tables.apply(mutation);
      if (damaged.size > 0 && mutation.table === this.#layout.table) damaged.delete(key as Key);
    }
  }
}

interface DiskFailure {
  /** Simulated disks do not rename files, so "rename" has no effect. */
  readonly operation: "write" | "sync" | "rename";
  /** Counted from now: 1 is the next operation. */
  readonly nth: number;
  readonly lasts: "once" | "always";
}

/** Operations of a simulated disk that fail on purpose: the nth from now, either once or always from then on. */
class Failures {
  #planned: { readonly failure: DiskFailure; left: number }[] = [];
  readonly #failed = new Set<string>();

  add(failure: DiskFailure): void {
    this.#planned.push({ failure, left: failure.nth });
  }

  remove(failure: DiskFailure): void {
    this.#planned = this.#planned.filter((each) => each.failure !== failure);
  }

  /** Must be called for each operation. Returns null when it succeeds, otherwise the reason for the failure. */
  next(operation: "write" | "sync"): string | null {
    if (this.#planned.length === 0) return null;
    let hasFailed = false;
    for (const each of this.#planned) {
      if (each.failure.operation !== operation) continue;
      each.left -= 1;
      hasFailed ||= each.left === 0 || (each.left < 0 && each.failure.lasts === "always");
    }
    if (!hasFailed) return null;
    this.#failed.add(operation);
    return operation === "sync" ? "a flush failed" : "a write failed";
  }

  hasFailed(operation: "write" | "sync"): boolean {
    return this.#failed.has(operation);
  }

  clear(): void {
    this.#planned = [];
    this.#failed.clear();
  }
}
