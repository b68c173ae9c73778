/**
 * Decides what happens to a damaged log, according to the recovery mode.
 *
 * - `strict` refuses and says where the damage is.
 * - `truncate` keeps everything before the first damage. Transactions after it are discarded although they are sound,
 *   because the node made them when it still had the data that is now missing.
 * - `salvage` keeps everything that is sound, and reports each gap.
 * - `rebuild` keeps the same, but out of use until the other replicas have refilled the node.
 *   It refuses like `strict` when no other node can be asked, and when it finds rows that no other node has. The kind
 *   of node says which rows these are (../data-layout).
 *
 * `truncate` and `salvage` also mark the data, so that the node does not take it for whole.
 *
 * When something is damaged but no transaction is missing (the head of a file, for example), all modes but `strict`
 * salvage.
 *
 * The data that is kept is first made durable as a snapshot, which says that it replaces the log. Then the whole log is
 * set aside, and a new one begins. After a crash between these steps, the next start finds that snapshot with an older
 * log, and finishes the work. Nothing is cut, and the old log is never written to.
 *
 * The new log begins after the highest position seen anywhere, even after the damage. So a position always means the
 * same transaction, and a subscriber never gets another one under a number that it knows.
 */
import { merge } from "../../../shared/clock/vector-clock.ts";
import type { RecoveryMode } from "../../../shared/contract/storage.ts";
import type { TimeMs } from "../../../shared/ids.ts";
import { Tables } from "../../../shared/node/tables/tables.ts";
import type { Mutation, Position } from "../../../shared/node/tables/types.ts";
import type { Damage, LogScan } from "../log/transaction-log.ts";
import type { SnapshotHead, SnapshotStore } from "../snapshots/snapshot-store.ts";
import type { Base } from "./base.ts";
import {
  type LogRecovery,
  progressOf,
  type Recovered,
  type RecoverOptions,
  type RecoveryProgress,
  result,
  setBrokenAside,
} from "./recovered.ts";
import { intactTransactions } from "./intact-copy.ts";
import { RecoveryError } from "./recovery-error.ts";
import { canResync, noRoom, roomFor } from "./room.ts";
import { isCausedByFullDisk } from "../refused-access.ts";
import { describeDamage, isLoss } from "./describe.ts";
import { plural } from "../../../shared/text/phrases.ts";
import { slicesOf } from "../steps.ts";

/** Throws RecoveryError with nothing changed. */
export function* settle(
  options: RecoverOptions,
  base: Base,
  scan: LogScan,
  damage: readonly Damage[],
): Generator<RecoveryProgress, Recovered> {
  const decision = yield* decide(options, base, scan, damage);
  const { tables } = decision;
  // A failed write may close the stores, so this cannot wait until the disk is full.
  const roomBytes = roomFor(tables, intactTransactions(options.snapshots, base, scan));
  try {
    return carryOut(options, base, scan, damage, decision);
  } catch (error) {
    throw isCausedByFullDisk(error) ? noRoom(error, roomBytes, canResync(options.refill, tables)) : error;
  }
}

function carryOut(
  options: RecoverOptions,
  base: Base,
  scan: LogScan,
  damage: readonly Damage[],
  { tables, clock, at, index, lines: decided, repair }: Decision,
): Recovered {
  const { source, snapshots, schema, now } = options;
  const lines = [...(source.keepCopy?.() ?? [])];
  const copied = damage.some(isLoss)
    ? options.beforeLoss?.(intactTransactions(snapshots, base, scan))
    : undefined;
  lines.push(...setBrokenAside(snapshots, base.broken));
  const position = freePosition(base, scan, damage);
  writeSnapshot(snapshots, tables, {
    position,
    clock,
    at: at ?? now(),
    versions: schema.versions,
    index,
    replacesLog: true,
  });
  const opened = source.setAside(position);
  lines.push(
    ...decided,
    ...opened.lines,
    ...(copied === undefined ? [] : [copied]),
    `The log goes on after ${position}.`,
  );
  const recovered = result(options, base, tables, clock, opened, lines, damage);
  return { ...recovered, recovery: { ...recovered.recovery, damage: repair } };
}

/** The data with which a node goes on, and why. */
export interface Decision {
  readonly tables: Tables;
  readonly clock: Recovered["clock"];
  /** Time of the newest transaction that was read; undefined when there is none. */
  readonly at: TimeMs | undefined;
  readonly index: number;
  readonly lines: readonly string[];
  readonly repair: NonNullable<LogRecovery["damage"]>;
}

/** Reads everything that is sound and changes nothing. Throws RecoveryError. */
export function* decide(
  options: Pick<RecoverOptions, "mode" | "what" | "refill">,
  base: Base,
  scan: LogScan,
  damage: readonly Damage[],
): Generator<RecoveryProgress, Decision> {
  const refuse = (why: ConstructorParameters<typeof RecoveryError>[1]) => {
    throw new RecoveryError(options.what ?? "The transaction log", why, damage, base.broken);
  };
  if (options.mode === "strict") return refuse("strict");
  const losses = damage.filter(isLoss);
  const mode = losses.length === 0 ? "salvage" : options.mode;
  const { refill } = options;
  const found = base.replay.tables;
  const markNow = (): LossMark => ({
    row: losses.length === 0 || mode === "rebuild" ? undefined : refill?.markOfLoss(mode, found),
    lastPurge: refill?.lastPurgeIn(found) ?? 0,
  });
  const { clock, at, index, givenUp, mark } = yield* readSound(
    base,
    scan,
    mode === "truncate" ? firstOf(losses) : Infinity,
    { after: firstOf(losses), markNow },
  );
  let rows: Iterable<Mutation> = found.rowsBeside([]);
  if (mode === "rebuild") {
    if (refill === undefined) return refuse("noRefill");
    if (!refill.hasPeers(found)) return refuse("rebuild");
    const modules = refill.unreplicatedModules(found);
    if (modules.length > 0) return refuse({ modules });
    rows = refill.keptOnRebuild(found, mark.lastPurge);
  }

  const tables = new Tables(index);
  for (const row of rows) if (losses.length === 0 || !refill?.isVoidAfterLoss(row)) tables.apply(row);
  if (mark.row !== undefined) tables.apply(mark.row);
  const lost = losses.map(({ after, before }) => ({
    first: after + 1,
    last: before === null ? null : before - 1,
  }));
  const isEmpty = mode === "rebuild" && found.rowsBeside([]).next().done === true;
  const lines = [...describeDamage(damage), isEmpty ? nothingIntact : outcomes[mode](base, givenUp)];
  return { tables, clock, at, index, lines, repair: { mode, lost, discarded: givenUp } };
}

/** What follows from the rows before the first loss. */
interface LossMark {
  readonly row: Mutation | undefined;
  readonly lastPurge: number;
}

interface Read {
  readonly clock: Recovered["clock"];
  readonly at: TimeMs | undefined;
  readonly index: number;
  /** Number of sound transactions after the damage. */
  readonly givenUp: number;
  readonly mark: LossMark;
}

interface FirstLoss {
  readonly after: Position;
  /** Makes the mark from the rows that have been applied so far. */
  readonly markNow: () => LossMark;
}

/**
 * Applies the sound transactions up to a position. Of later ones it only notes the numbers that must not be used again.
 */
function* readSound(
  base: Base,
  scan: LogScan,
  upTo: Position,
  loss: FirstLoss,
): Generator<RecoveryProgress, Read> {
  const { replay } = base;
  let { clock, index } = base;
  let at = base.info?.at;
  let givenUp = 0;
  let mark: LossMark | undefined;
  for (const transaction of scan.sound()) {
    clock = merge(clock, transaction.clock);
    ({ at } = transaction);
    for (const { from } of transaction.mutations) index = Math.max(index, from?.index ?? 0);
    if (transaction.position > loss.after) mark ??= loss.markNow();
    if (transaction.position > upTo) givenUp += 1;
    else replay.transaction(transaction);
    if ((replay.counts.transactions + givenUp) % 5_000 === 0) yield progressOf(replay);
  }
  replay.finish();
  return { clock, at, index, givenUp, mark: mark ?? loss.markNow() };
}

const firstOf = (damage: readonly Damage[]) => Math.min(...damage.map(({ after }) => after));

/**
 * A position above everything that was seen, and at least the first one of the old log: by this the next start
 * recognises the old log.
 */
export function freePosition({ newest }: Base, scan: LogScan, damage: readonly Damage[]): Position {
  const seen = damage.map(({ after, before }) => before ?? after);
  return Math.max((newest?.position ?? -1) + 1, scan.first, scan.last, ...seen);
}

export function writeSnapshot(snapshots: SnapshotStore, tables: Tables, head: SnapshotHead): void {
  const writer = snapshots.begin(head);
  for (const rows of slicesOf(tables.rowsBeside([]), 1_000)) writer.add(rows);
  writer.finish();
}

const nothingIntact =
  "No intact row was found. The node goes on empty, and gets back only the keys that other replicas have.";

const outcomes: Record<Exclude<RecoveryMode, "strict">, (base: Base, givenUp: number) => string> = {
  truncate: ({ replay: { position } }, givenUp) => {
    const kept = position === 0 ? "nothing" : `everything before the damage, up to transaction ${position}`;
    const dropped = givenUp === 0 ? "" : `; ${plural(givenUp, "sound transaction")} after it discarded`;
    return `The node goes on with ${kept}${dropped}.`;
  },
  salvage: ({ replay, info }) => {
    const snapshot = info === null ? "" : `the snapshot at ${info.position} and `;
    const transactions = plural(replay.counts.transactions, "transaction");
    return `The node goes on with everything that is sound: ${snapshot}${transactions} of the log.`;
  },
  rebuild: () =>
    "The node goes on with what it knows of itself, and holds its intact rows back while the other replicas resync it.",
};
