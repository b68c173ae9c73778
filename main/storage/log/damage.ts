/** Describes damage to a log: one sentence each, with the place. */
import type { Position } from "../../../shared/node/tables/types.ts";
import type { Stretch } from "./reading.ts";
import { segmentFile } from "./segment-files.ts";
import { headBytes } from "./segment-head.ts";
import { type Damage, type DamageKind, LogError, type LogScan } from "./transaction-log.ts";

/** `before` becomes known when the next sound transaction is found, which may be in another file. */
export type FoundDamage = Omit<Damage, "before"> & { before: Position | null };

/** Without `extent`, the damage is at the beginning of the file, has no length, and no sound transaction follows. */
export function damageIn(
  file: string,
  kind: DamageKind,
  after: Position,
  message: string,
  extent: Partial<Pick<Damage, "offset" | "length" | "before">> = {},
): FoundDamage {
  return { kind, file, offset: 0, length: 0, after, before: null, ...extent, message };
}

const between = (after: Position, before: Position | null) =>
  before === null
    ? `${after === 0 ? "There is no sound transaction before it" : `The last sound transaction before it is ${after}`}, and none follows in the file.`
    : `Sound transactions around it: ${after === 0 ? "none" : after} and ${before}.`;

export function unsound(file: string, stretch: Stretch): FoundDamage {
  const { at, next, after, before, isStale } = stretch;
  const length = next - at;
  const found = { file, offset: at, length, after, before };
  if (length === 0) {
    const message = `Transactions ${after + 1} to ${(before ?? after) - 1} are missing in ${file} at byte ${at}.`;
    return { ...found, kind: "gap", message };
  }
  const what = isStale
    ? `In ${file}, the ${length} bytes from byte ${at} on are a record that was written for another place.`
    : `In ${file}, ${length} bytes from byte ${at} on are not what was written.`;
  return { ...found, kind: isStale ? "stale" : "corrupt", message: `${what} ${between(after, before)}` };
}

export function tornTail(file: string, at: number, dataEnd: number, after: Position): FoundDamage {
  const message = `The last append to ${file} was not finished: ${dataEnd - at} bytes from byte ${at} on, after transaction ${after}, were never acknowledged.`;
  return damageIn(file, "torn-tail", after, message, { offset: at, length: dataEnd - at });
}

export function truncated(
  file: string,
  size: number,
  bytes: number,
  from: number,
  after: Position,
): FoundDamage {
  const message = `Segment ${file} has ${size} bytes and should have ${bytes}: it was cut off after transaction ${after}.`;
  return damageIn(file, "truncated", after, message, {
    offset: Math.min(from, size),
    length: bytes - Math.min(from, size),
  });
}

export function unsealed(file: string, from: number, bytes: number, after: Position): FoundDamage {
  const message = `Segment ${file} ends at byte ${from} without its last record, though another segment follows: what stood after transaction ${after} is gone.`;
  return damageIn(file, "corrupt", after, message, { offset: from, length: bytes - from });
}

export function badHead(file: string, after: Position): FoundDamage {
  const message = `The head of ${file} is damaged, or belongs to another file; its records are read without it.`;
  return damageIn(file, "bad-header", after, message, { length: headBytes });
}

/** The segments with these numbers are missing. */
export function missingSegments(from: number, to: number, after: Position): FoundDamage {
  const files =
    from === to
      ? `Segment ${segmentFile(from)} is`
      : `Segments ${segmentFile(from)} to ${segmentFile(to)} are`;
  const message = `${files} missing after transaction ${after}.`;
  return damageIn(segmentFile(from), "missing-segment", after, message);
}

/** The transactions before the first one are missing, although they are needed. */
export function missingStart(file: string, first: Position, after: Position): FoundDamage {
  const message = `The log begins with transaction ${first} in ${file}, but the transactions after ${after} are needed: those in between are missing.`;
  return damageIn(file, "missing-segment", after, message, { before: first });
}

/** The file is sound, but it had more transactions once. `before` is set as if the next transaction were there. */
export function tooShort(file: string, at: number, after: Position, reached: Position): FoundDamage {
  const message = `${file} ends with transaction ${after}, but the log had reached ${reached}, as node.db says.`;
  return damageIn(file, "truncated", after, message, { offset: at, before: reached + 1 });
}

/** There are no segments at all, although there were some once. */
export function noLog(dir: string, after: Position, reached: Position): FoundDamage {
  const message = `The folder ${dir} of the transaction log is missing. The log had reached transaction ${reached}, as node.db says.`;
  return damageIn(dir, "missing-segment", after, message, { before: reached + 1 });
}

/** All rows are sound, but there were more once. `before` is set as if the next transaction were there. */
export function rowsGone(file: string, after: Position, reached: Position): FoundDamage {
  const message = `The log in node.db (${file}) ends with transaction ${after}, but had reached ${reached}: the transactions in between are lost, as when the write-ahead log of node.db is damaged.`;
  return damageIn(file, "truncated", after, message, { offset: after + 1, before: reached + 1 });
}

/** A segment does not begin where the one before it ended. */
export function misfit(file: string, first: Position, after: Position): FoundDamage {
  const message = `Segment ${file} begins with transaction ${first}, and ${after} is the last sound one before it.`;
  return damageIn(file, "gap", after, message);
}

/** Throws LogError unless everything after `after` is there and sound. A torn tail is not an error here. */
export function refuseDamaged({ damage, first }: LogScan, after: Position): void {
  const serious = damage.filter(({ kind }) => kind !== "torn-tail");
  const [worst] = serious;
  if (worst === undefined) return;
  const more = serious.length === 1 ? "" : ` ${serious.length - 1} more were found.`;
  throw new LogError(
    first > after + 1 ? "compacted" : "damaged",
    `${worst.message}${more} Choose how to recover, or put a copy back.`,
    serious,
  );
}
