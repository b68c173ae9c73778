/**
 * Everything that one node keeps on disk: its log, the tables that result from the log, snapshots of them, its clock
 * and its trace.
 *
 * The host collects the outputs of many steps and commits them together, so that one fsync serves hundreds of requests.
 * `commit` first writes the batch to the log, as durably as the policy says, then applies it to the tables in the same
 * step. So nobody ever sees a row that a restart would not bring back, or a log that is ahead of its rows; this also
 * holds for the only node of a cluster.
 *
 * When the log lies in node.db, a whole commit is one transaction there. When it lies elsewhere, the order is clock,
 * log, trace. A clock that is ahead of the data only skips numbers, while one that is behind would use them twice; and
 * the trace must not report anything that did not happen. The same transaction as the trace notes how far the log has
 * reached (./log-witness). For a log in node.db, a file beside it does that (./reached-file).
 *
 * When a commit fails, the store closes itself. Retrying would be worse: after a failed fsync the kernel may have
 * dropped the pages, and the next fsync reports success for data that is gone (Rebello et al. 2020, "Can Applications
 * Recover from fsync Failures?").
 */
import { merge, type VectorClock } from "../../shared/clock/vector-clock.ts";
import { withDeltas } from "../../shared/node/tables/deltas.ts";
import type { Tables } from "../../shared/node/tables/tables.ts";
import type { Committed, Mutation, Position, Transaction } from "../../shared/node/tables/types.ts";
import type { Disk } from "../../shared/node/types.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import type { TraceEvent } from "../../shared/events/event.ts";
import { finish } from "../../shared/work.ts";
import { ClockNote } from "./clock-note.ts";
import { type MeasuredClockStore, measured } from "./clocks/measured.ts";
import type { SqliteClockStore } from "./clocks/sqlite-clock-store.ts";
import { noteDamage } from "./database-damage.ts";
import { type Checkpoint, checkpointsOfSnapshots, ifReadable } from "./deltas/history.ts";
import { droppedBeforeName, SavedBases } from "./deltas/saved-bases.ts";
import { deltaBasesFolder } from "./directory-contents.ts";
import type { KeptFiles } from "./kept-files.ts";
import type { DirectoryLock } from "./directory-lock.ts";
import { firstAfterDropping, retainedBytesDefault } from "./log/dropping.ts";
import { SqliteLog } from "./log/sqlite-log.ts";
import type { Durability, LogSource, TransactionLog } from "./log/transaction-log.ts";
import { LogWitness } from "./log-witness.ts";
import { isLogOversized } from "./node-database.ts";
import type { NodeMeta } from "./node-meta.ts";
import { type OpenedNode, opening, type OpeningOptions } from "./node-opening.ts";
import type { NodeSql } from "./node-sql.ts";
import { NodeStoreError } from "./node-store-error.ts";
import type { NodeTrace } from "./node-trace.ts";
import { isFull, remedyFor } from "./refused-access.ts";
import type { ReachedFile } from "./reached-file.ts";
import type { LogRecovery, RecoveryProgress } from "./recovery/recovered.ts";
import { canResync, roomAdvice, roomFor } from "./recovery/room.ts";
import { DeletesStart } from "./shrinking/deletes-start.ts";
import { peakOfFiles, shrinkCheckIntervalMs, ShrinkWatch } from "./shrinking/shrink-watch.ts";
import { copiedBytesMax, isVacuumDue, shortenWal, vacuum } from "./shrinking/vacuum.ts";
import { FileSnapshotStore } from "./snapshots/file-snapshot-store.ts";
import { MemorySnapshotStore } from "./snapshots/memory-snapshot-store.ts";
import type { SnapshotInfo, SnapshotStore } from "./snapshots/snapshot-store.ts";
import { type SnapshotProgress, Snapshotter } from "./snapshots/snapshotter.ts";
import { inTurns } from "./steps.ts";
import type { TraceReader } from "./trace-blobs.ts";
import { withoutMark } from "../../shared/node/tables/downgrade-mark.ts";
import { StartMarks } from "./start-marks.ts";
import { QuarantineCopy } from "./quarantine-copy.ts";

/** What one or more outputs of the core ask to be kept. */
export interface Batch {
  readonly transactions: readonly Transaction[];
  /** Consecutive events of one life. */
  readonly events: readonly TraceEvent[];
  /** Entries of the node's own record of requests. They are kept with the trace, and never read here. */
  readonly operations: readonly unknown[];
  /** Saved with the rest. Null when another store keeps the clock, or when it has not changed. */
  readonly clock: VectorClock | null;
}

export interface NodeStoreOptions extends OpeningOptions {
  /** No snapshot is taken automatically before the log has grown by this many bytes. */
  readonly snapshotLogBytesMin?: number;
  /** At least so much of the log is kept although no start needs it. Infinity keeps all. */
  readonly retainedBytes?: number | undefined;
  /** How long a commit waits while another program holds the write lock of node.db. */
  readonly lockWaitMs?: number;
}

/** How far a decommission has come (main/worker/decommission.ts). */
export type DecommissionMark =
  | { readonly phase: "begun" | "done" }
  | { readonly phase: "failed"; readonly reason: string };

const lockWaitMsDefault = 30_000;
/** A node that logs more between two checks may need its long write-ahead log. */
const calmLogBytesMax = 1024 * 1024;

export class NodeStore {
  /** The store for vector clocks in node.db, to which `commit` writes. */
  readonly clocks: MeasuredClockStore;
  readonly #ownClocks: SqliteClockStore;
  readonly #clockNote: ClockNote;
  /** Reads events of a life after a given seq: at least those of the next commit, and about `limit` at most. */
  readonly eventsAfter: TraceReader;
  /** Number of commits, and of those that were flushed before `commit` returned. */
  readonly counts = { commits: 0, flushes: 0 };
  readonly tables: Tables;
  readonly log: TransactionLog;
  readonly source: LogSource;
  readonly snapshots: SnapshotStore;
  /** What the start did, one sentence for each step. `isUnusual` is true when a person should know about it. */
  readonly lines: readonly string[];
  readonly isUnusual: boolean;
  readonly recovery: LogRecovery;
  readonly #options: NodeStoreOptions;
  readonly #lock: DirectoryLock;
  readonly #sql: NodeSql;
  readonly #meta: NodeMeta;
  readonly #trace: NodeTrace;
  /** Null when the log lies in node.db or in memory. */
  readonly #witness: LogWitness | null;
  /** Null unless the log lies in node.db. */
  readonly #reached: ReachedFile | null;
  /** Null when the log is in memory, where nobody can remove it. */
  readonly #kept: KeptFiles | null;
  readonly #snapshotter: Snapshotter;
  readonly #quarantineCopy: QuarantineCopy;
  readonly #marks: StartMarks;
  readonly #startSnapshots: SnapshotStore;
  readonly #bases: SavedBases;
  /** Tells the next life how much of the log has recent deletes. */
  #noteDeletes: () => void = () => undefined;
  /** The most data that the start has held. */
  readonly #peakBytes: number;
  /** The data has shrunk, and the trace has not been trimmed since. */
  #hasShrunk = false;
  #shrinkChecks: NodeJS.Timeout | undefined;
  /** The commit that waits for the disk. */
  #flushing: Promise<void> | undefined;
  readonly #listeners: (() => void)[] = [];
  #replaced: (row: Mutation) => void = () => undefined;
  #staysWhole: (mutation: Mutation) => boolean = () => false;
  /** Clock of the newest transaction. */
  #clock: VectorClock;
  /** Id of the log, since this life began. */
  #id = "";
  /** True when this life has put a clock into node.db. Without one, a note would not count. */
  #isClockSaved = false;
  #state: "open" | "closed" | "failed" = "open";

  /**
   * Opens the store in steps, with other work in between, and reports progress to `replaying`. Rejects with what the
   * constructor throws.
   */
  static async open(
    options: NodeStoreOptions,
    replaying: (progress: RecoveryProgress) => void,
  ): Promise<NodeStore> {
    return new NodeStore(options, await inTurns(opening(options), replaying));
  }

  /**
   * Opens the store at once. When it throws NodeStoreError, LogError or SnapshotError, the directory is unlocked and
   * nothing was changed.
   */
  constructor(options: NodeStoreOptions, opened: OpenedNode = finish(opening(options))) {
    this.#options = options;
    const { memory, broken } = opened;
    broken.report = (error) => this.#break(error);
    ({ lock: this.#lock, sql: this.#sql, meta: this.#meta, trace: this.#trace } = opened);
    ({ tables: this.tables, log: this.log, source: this.source, snapshots: this.snapshots } = memory);
    ({ lines: this.lines, isUnusual: this.isUnusual, clock: this.#clock, recovery: this.recovery } = memory);
    this.#witness = this.source.kind === "file" ? new LogWitness(this.#meta, this.log) : null;
    this.#reached = this.source.kind === "sqlite" ? opened.reached : null;
    this.#kept = opened.kept;
    this.#quarantineCopy = new QuarantineCopy(options, this.#sql, this.#meta);
    this.#marks = new StartMarks(this.#sql, this.#meta);
    this.#peakBytes = memory.peakBytes;
    this.#sql.waitForLocks(options.lockWaitMs ?? lockWaitMsDefault, options.report);
    this.#ownClocks = opened.clocks;
    this.#clockNote = new ClockNote(options.dataDir);
    this.clocks = measured(this.#ownClocks);
    this.eventsAfter = this.#trace.eventsAfter;
    this.#startSnapshots = memory.startSnapshots;
    this.#bases = this.#makeBases();
    this.#snapshotter = this.#makeSnapshotter(memory.isLogKept);
  }

  /** Everything up to this position is as durable as the node promises, so subscribers may be told about it. */
  get last(): Position {
    return this.#options.sync === "off" ? this.log.last : this.log.durable;
  }

  get first(): Position {
    return this.log.first;
  }

  read(after: Position): Iterable<Committed> {
    const { downgradeMark } = this.#options.schema;
    return Iterator.from(this.log.read(after)).map((each) => withoutMark(downgradeMark, each));
  }

  /** See ./deltas/history. */
  checkpoints(): Checkpoint[] {
    return [
      () => checkpointsOfSnapshots(this.#startSnapshots, this),
      () => this.#bases.checkpoints(),
    ].flatMap(ifReadable);
  }

  /** See ./deltas/history. */
  droppedBefore(): Position {
    return Number(this.#meta.get(droppedBeforeName) ?? 0);
  }

  /** What the node knew when its last life ended. Without a clock from another store, the one in node.db is used. */
  found(clock = this.#ownClocks.load(this.#options.node)): Disk {
    const isUnflushed = this.#marks.wasUnflushed;
    return {
      tables: this.tables,
      clock,
      operations: this.#trace.operations(),
      ...(isUnflushed && { isUnflushed }),
    };
  }

  /**
   * Identifies this log by the node and the life in which the log began. While the id is unchanged, a position always
   * means the same transaction. A new id is issued whenever transactions that somebody was told about may be missing:
   * for a log in memory, after a life that did not flush, and when the log was not found as it had been left.
   */
  get id(): string {
    return this.#id;
  }

  /** Address at which the node could be reached in its last life; null when it is not known. */
  get address(): string | null {
    return this.#meta.get("address") ?? null;
  }

  /** Becomes durable with the next flushed commit. */
  set address(address: string) {
    if (address !== this.address)
      this.#write(() => this.#sql.transact(false, () => this.#meta.put("address", address)));
  }

  /** The plug-in that kept the clock in the last life; null for a built-in store. It is only compared, never run. */
  get clockPlugIn(): string | null {
    return this.#meta.get("clock-plug-in") || null;
  }

  /** Durable on return. */
  set clockPlugIn(file: string | null) {
    if (file !== this.clockPlugIn)
      this.#write(() => this.#sql.transact(true, () => this.#meta.put("clock-plug-in", file ?? "")));
  }

  /** Null for a member that nobody has asked to go. */
  get decommission(): DecommissionMark | null {
    const text = this.#meta.get("decommission") ?? "";
    if (text === "") return null;
    return text === "begun" || text === "done" ? { phase: text } : { phase: "failed", reason: text };
  }

  /** Durable on return. Throws like `commit`. */
  set decommission(mark: DecommissionMark | null) {
    const text = mark?.phase === "failed" ? mark.reason : (mark?.phase ?? "");
    this.#write(() => this.#sql.transact(true, () => this.#meta.put("decommission", text)));
  }

  /**
   * Begins a life that is newer than all before it: `proposed`, unless the wall clock has gone back. Durable on return.
   */
  beginLife(proposed: number): number {
    const last = Number(this.#meta.get("life") ?? 0);
    const life = Math.max(proposed, last + 1);
    const isLasting = this.source.kind !== "memory" && this.#options.sync !== "off";
    const before = isLasting && !this.isUnusual ? this.#meta.get("log") : undefined;
    this.#id = before || `${this.#options.node}-${life}`;
    this.#write(() =>
      this.#sql.transact(true, () => {
        this.#meta.put("life", String(life));
        // Empty means that the next life begins another log, whatever its policy.
        this.#meta.put("log", isLasting ? this.#id : "");
        this.#marks.beginLife(this.source.kind !== "memory" && this.#options.sync === "off");
      }),
    );
    this.onCommitted(() => {
      if (this.#marks.committed()) this.#write(() => this.#marks.update(this.log));
    });
    return life;
  }

  /** Throws NodeStoreError "commit_failed", and "closed" from then on: nothing of the batch may be acknowledged. */
  commit(batch: Batch): void {
    const { transactions, events, clock } = batch;
    if (transactions.length === 0 && events.length === 0 && clock === null) return this.assertInPlace();
    this.#write(() => {
      const logged = { ...batch, transactions: this.#prepareForLog(transactions) };
      if (this.source.kind === "sqlite") this.#commitTogether(logged);
      else this.#commitApart(logged);
    });
    this.#committed(transactions);
  }

  /**
   * Commits like `commit`, but leaves the thread free while the disk is waited for. Returns undefined when there is
   * nothing to wait for. Until the promise is settled, nothing else may be committed. It rejects with what `commit`
   * throws. `isIdle`: the thread has nothing else to do meanwhile.
   */
  commitAsync(batch: Batch, isIdle = false): Promise<void> | undefined {
    const { log } = this;
    const { transactions, events, operations, clock } = batch;
    const isClockAlone = clock !== null && transactions.length + events.length + operations.length === 0;
    if (isClockAlone && this.noteClock(clock)) return undefined;
    if (!(log instanceof SqliteLog) || this.#durability(transactions) !== "synced") {
      this.commit(batch);
      return undefined;
    }
    this.#attempt(() => {
      this.#kept?.assertUntouched();
      const logged = this.#prepareForLog(transactions);
      this.#sql.transact(false, () => {
        log.put(logged);
        this.#keepBeside(batch);
      });
    });
    return (this.#flushing = this.#flush(log, transactions, isIdle));
  }

  /** Under the policy "off", flushes everything committed so far. Other policies skip no flush. Throws like `commit`. */
  flushSkipped(): void {
    if (this.#options.sync === "off") this.#write(() => this.log.append([], "synced"));
  }

  /**
   * Throws like `commit` when the files no longer lie where the next start will look for them. The host calls this now
   * and then while nothing is committed.
   */
  assertInPlace(): void {
    if (this.#kept !== null) this.#write(() => undefined);
  }

  /**
   * Moves the note of the last life's clock into node.db (./clock-note). Call it before the clock is loaded. A clock
   * that is missing there stays missing, because somebody has removed it.
   */
  takeNotedClock(): void {
    const noted = this.#clockNote.read();
    if (noted === null) return;
    const { node } = this.#options;
    const saved = this.#ownClocks.peek(node);
    if (saved !== null) this.keepClock(merge(saved, noted));
    if (saved !== null || !this.#ownClocks.has(node)) this.#clockNote.remove();
  }

  /** Saves only the clock, beside node.db, even during a flush. Returns false when it must be committed instead. */
  noteClock(clock: VectorClock): boolean {
    return this.#state === "open" && this.#isClockSaved && this.#clockNote.write(clock);
  }

  /** Saves only the clock, in node.db. Durable on return. Throws like `commit`. */
  keepClock(clock: VectorClock): void {
    this.#write(() => this.#sql.transact(true, () => this.#saveClock(clock)));
  }

  /**
   * Takes a snapshot that holds at least everything committed so far. Resolves when it is durable; rejects with
   * SnapshotError.
   */
  snapshot(): Promise<SnapshotInfo> {
    return this.#snapshotter.take();
  }

  /** From now on, the files shrink when the data has. `dataBytes` tells the sum of `rowBytes`. Call it once. */
  shrinkWith(dataBytes: () => number, intervalMs = shrinkCheckIntervalMs): void {
    const { retainedBytes = retainedBytesDefault } = this.#options;
    const loggedBytes = () => this.#snapshotter.loggedBytes;
    const deletes = new DeletesStart(dataBytes, loggedBytes, Number(this.#meta.get("deletes-bytes") ?? 0));
    const ofFiles = peakOfFiles(this.snapshots.list(), this.log, Math.max(retainedBytes, deletes.bytesSince));
    const renew = () => {
      this.#hasShrunk = true;
      return this.#snapshotter.renew(() => this.#advance(), deletes.settle());
    };
    const watch = new ShrinkWatch(dataBytes, Math.max(this.#peakBytes, ofFiles), renew);
    this.onCommitted(() => {
      watch.committed();
      deletes.committed();
    });
    this.#noteDeletes = () => {
      if (watch.hasShrunk) this.#note("deletes-bytes", deletes.bytesSince);
    };
    let checkedBytes = loggedBytes();
    this.#shrinkChecks = setInterval(() => {
      if (this.#snapshotter.isPaused) return;
      const isCalm = loggedBytes() - checkedBytes <= calmLogBytesMax && this.snapshotting === null;
      checkedBytes = loggedBytes();
      this.#inBackground(() => {
        this.#noteDeletes();
        if (isCalm && isLogOversized(this.#sql.database)) this.#write(() => shortenWal(this.#sql));
        void watch.check();
      });
    }, intervalMs).unref();
  }

  /** Progress of the snapshot that is being written; null when there is none. */
  get snapshotting(): SnapshotProgress | null {
    return this.#snapshotter.progress;
  }

  /** Stops background writes, so that the files do not change until `resume`, provided that nothing is committed. */
  pause(): void {
    this.#snapshotter.pause();
  }

  resume(): void {
    this.#snapshotter.resume();
  }

  /** Called after each commit that changed rows. */
  onCommitted(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Sets the one listener that gets each row which a commit replaces or deletes. */
  onReplaced(listener: (row: Mutation) => void): void {
    this.#replaced = listener;
  }

  /** Sets the one test for rows that must be logged whole, and not as deltas. */
  logWhole(test: (mutation: Mutation) => boolean): void {
    this.#staysWhole = test;
  }

  /** Timestamps that the node certainly used, according to its log and trace: needed when its clock cannot be read. */
  knownClocks(): VectorClock[] {
    return [this.#clock, this.#trace.newestClock(), this.#clockNote.read()].filter((clock) => clock !== null);
  }

  close(): void {
    if (this.#state !== "open") return;
    // The note is found by its name, which may belong to another directory by now.
    this.assertInPlace();
    if (this.#isClockSaved) this.takeNotedClock();
    this.#noteDeletes();
    // Under the policy "off" the log may not have been flushed yet.
    this.#write(() => {
      this.log.append([], "synced");
      if (this.#witness?.isBehind === true) this.#sql.transact(false, () => this.#witness?.note());
      this.#reached?.note(this.log.durable);
      if (this.#marks.endLife()) this.#marks.update(this.log);
    });
    this.#end("closed");
  }

  /** The commit counts when it is on the disk and the files still have their names. */
  async #flush(log: SqliteLog, transactions: readonly Transaction[], isIdle: boolean): Promise<void> {
    let failure: { readonly error: unknown } | null = null;
    try {
      await this.#sql.flush(isIdle);
    } catch (error) {
      failure = { error };
    }
    this.#flushing = undefined;
    this.#attempt(() => {
      if (failure !== null) throw failure.error;
      log.flushed();
      this.#reached?.note(log.durable);
      this.#kept?.assertInPlace();
    });
    this.#committed(transactions);
  }

  #committed(transactions: readonly Transaction[]): void {
    this.counts.commits += 1;
    if (this.#durability(transactions) === "synced") this.counts.flushes += 1;
    if (transactions.length > 0) this.#apply(transactions);
  }

  /** Copies what the transactions quarantine, and replaces long rows by deltas. */
  #prepareForLog(transactions: readonly Transaction[]): readonly Transaction[] {
    this.#quarantineCopy.before(transactions, this.tables);
    const { modules, versionsWithDeltas } = this.#options.schema;
    const logged = withDeltas(transactions, this.tables, modules, this.#staysWhole);
    if (logged === transactions) return logged;
    this.log.setVersions(versionsWithDeltas);
    this.#bases.deltaLogged(this.log.last + logged.length);
    return logged;
  }

  /** Commits the batch as one transaction of node.db. */
  #commitTogether(batch: Batch): void {
    const { transactions } = batch;
    const durability = this.#durability(transactions);
    this.#sql.transact(durability === "synced", () => {
      if (transactions.length > 0) this.log.append(transactions, durability);
      this.#keepBeside(batch);
    });
    if (durability === "synced") this.#reached?.note(this.log.durable);
  }

  #keepBeside({ events, operations, clock }: Batch): void {
    this.#trace.keep(events, operations);
    this.#saveClock(clock);
  }

  #commitApart({ transactions, events, operations, clock }: Batch): void {
    const durability = this.#durability(transactions);
    if (transactions.length > 0) {
      if (clock !== null) this.#sql.transact(durability === "synced", () => this.#saveClock(clock));
      this.log.append(transactions, durability);
    }
    const isClockDue = clock !== null && transactions.length === 0;
    const isTraceDue = events.length > 0 || operations.length > 0;
    if (!isTraceDue && !isClockDue && this.#witness?.isBehind !== true) return;
    this.#sql.transact(false, () => {
      this.#trace.keep(events, operations);
      if (isClockDue) this.#saveClock(clock);
      this.#witness?.note();
    });
  }

  #durability(transactions: readonly Transaction[]): Durability {
    const isDue = transactions.length > 0 && this.#options.sync !== "off";
    return isDue && this.source.kind !== "memory" ? "synced" : "written";
  }

  #saveClock(clock: VectorClock | null): void {
    if (clock === null) return;
    void this.clocks.save(this.#options.node, clock);
    this.#isClockSaved = true;
  }

  /** Applies the transactions to the tables, in the same step in which they were logged. */
  #apply(transactions: readonly Transaction[]): void {
    for (const { mutations } of transactions) {
      for (const mutation of mutations) {
        const old = this.tables.mutation(mutation.module, mutation.table, mutation.key);
        this.tables.apply(mutation);
        if (old !== undefined) this.#replaced(old);
      }
    }
    this.#clock = transactions.at(-1)!.clock;
    this.#snapshotter.committed();
    for (const listener of this.#listeners) listener();
  }

  #write(action: () => void): void {
    this.#attempt(() => {
      this.#kept?.assertUntouched();
      action();
      this.#kept?.assertInPlace();
    });
  }

  /** Runs `action`. When it fails, the store is closed for good. */
  #attempt(action: () => void): void {
    if (this.#state !== "open") {
      throw new NodeStoreError(
        "closed",
        this.#state === "failed"
          ? "The node's store is closed because a commit failed; restart the node."
          : "The node's store is already closed.",
      );
    }
    try {
      action();
    } catch (error) {
      const vanished = this.#vanished(error);
      this.#end("failed");
      if (vanished !== null) throw vanished;
      noteDamage(this.#options.dataDir, error);
      const { dataDir, refill } = this.#options;
      const room =
        isFull(error) && refill?.mustAskPeers(this.tables) === true
          ? roomAdvice(roomFor(this.tables), canResync(refill, this.tables))
          : "Make room, then start the node again.";
      const sentence = isFull(error)
        ? `The disk is full: the data in ${dataDir} could not be written (${String(error)}); nothing more is acknowledged. ${room}`
        : `The data in ${dataDir} could not be written (${String(error)}); nothing more is acknowledged. ${remedyFor(error)}`;
      throw new NodeStoreError("commit_failed", sentence, error);
    }
  }

  /** Returns the reason when a write failed because its file is gone. */
  #vanished(error: unknown): NodeStoreError | null {
    if (error instanceof NodeStoreError && error.kind === "vanished") return error;
    try {
      this.#kept?.assertInPlace();
    } catch (cause) {
      if (cause instanceof NodeStoreError) return cause;
    }
    return null;
  }

  #makeSnapshotter(isLogKept: boolean): Snapshotter {
    const { tables, log, snapshots } = this;
    const { schema, now, report, snapshotLogBytesMin: logBytesMin, retainedBytes } = this.#options;
    return new Snapshotter({
      tables,
      log,
      snapshots,
      versions: schema.versions,
      now,
      report,
      isLogKept,
      logBytesMin,
      retainedBytes,
      clock: () => this.#clock,
      beforeDrop: (oldest, spareBytes) => this.#saveBases(oldest, spareBytes),
      afterDrop: () => this.#shrinkDatabase(),
    });
  }

  #makeBases(): SavedBases {
    const { schema, disk, dataDir, now, report } = this.#options;
    const { kind, owner } = this.source;
    const openStore = () =>
      kind === "memory"
        ? new MemorySnapshotStore(owner)
        : new FileSnapshotStore({ disk, dataDir, owner, now, folder: deltaBasesFolder });
    return new SavedBases({ history: this, schema, tables: this.tables, openStore, report });
  }

  *#saveBases(oldest: Position, spareBytes: number): Generator<void> {
    if (!this.#bases.mayHaveDeltas) return;
    const first = yield* firstAfterDropping(this.log, oldest + 1, spareBytes, this.source.kind === "file");
    if (first > this.log.first) this.#note(droppedBeforeName, first);
    yield* this.#bases.saving(first, oldest);
  }

  /** Notes a number that only serves readers of the log. A full disk must not stop what is about to free space. */
  #note(name: string, value: number): void {
    this.#write(() => {
      try {
        if (this.#meta.get(name) !== String(value))
          this.#sql.transact(false, () => this.#meta.put(name, String(value)));
      } catch (error) {
        if (!isFull(error)) throw error;
      }
    });
  }

  /** Moves the log on by a transaction that changes nothing, unless a commit is under way. */
  #advance(): Promise<void> | undefined {
    if (this.#flushing !== undefined) return this.#flushing;
    const transactions = [{ clock: this.#clock, at: this.#options.now(), mutations: [] }];
    this.#inBackground(() => this.commit({ transactions, events: [], operations: [], clock: null }));
    return undefined;
  }

  *#shrinkDatabase(): Generator<void> {
    for (const trim of this.#hasShrunk ? this.#trace.trimming() : []) {
      this.#inBackground(() => this.#write(() => this.#sql.transact(false, trim)));
      yield;
    }
    this.#hasShrunk = false;
    if (!isVacuumDue(this.#sql.database, copiedBytesMax.serving)) return;
    yield;
    // The next snapshot will free more, and then lead here again.
    if (this.snapshotting !== null) return;
    this.#inBackground(() =>
      this.#write(() => {
        const bytes = vacuum(this.#sql, copiedBytesMax.serving, this.#options.report);
        if (bytes !== null) this.#kept?.shortened(bytes);
      }),
    );
  }

  /** Nobody waits for this write. A failure has closed the store, which the host learns at its next call. */
  #inBackground(write: () => void): void {
    try {
      write();
    } catch (error) {
      this.#options.report(messageOf(error));
    }
  }

  /** Another store's write to node.db failed, so nothing that follows can be promised either. */
  #break(error: unknown): void {
    if (this.#state !== "open") return;
    this.#end("failed");
    noteDamage(this.#options.dataDir, error);
    this.#options.report(`node.db could not be written (${String(error)}).`);
  }

  #end(state: "closed" | "failed"): void {
    this.#state = state;
    clearInterval(this.#shrinkChecks);
    this.#reached?.close();
    this.#clockNote.close();
    this.#snapshotter.close();
    this.#bases.close();
    this.#ownClocks.close();
    this.log.close();
    this.snapshots.close();
    try {
      this.#sql.close();
      this.#kept?.close();
    } finally {
      this.#lock.release();
    }
  }
}
