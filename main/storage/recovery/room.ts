/**
 * The disk space that a recovery needs, for the error of one that has filled the disk.
 *
 * The estimate is high rather than low, so a start does not refuse by it: it tries, and names the estimate if it fails.
 */
import type { Tables } from "../../../shared/node/tables/tables.ts";
import type { Mutation } from "../../../shared/node/tables/types.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import type { RefillRules } from "../data-layout.ts";
import { NodeStoreError } from "../node-store-error.ts";
import type { Copied } from "../set-aside-log.ts";

const mebibyte = 2 ** 20;
/** The write-ahead log of node.db, and new segments, which have their full size from the start. */
const fixedBytes = 16 * mebibyte;
/** The kept rows go into a snapshot, into the log as withheld and as resent rows, and into two later snapshots. */
const copiesOfKeptRows = 5;
/** The header, clock and provenance of a record. */
const overheadBytes = 160;

function bytesOf(rows: Iterable<Mutation>): number {
  let bytes = 0;
  for (const { key, row } of rows) bytes += overheadBytes + Buffer.byteLength(JSON.stringify([key, row]));
  return bytes;
}

/** `intact` is what must still be copied to set-aside. */
export function roomFor(kept: Tables, intact: Iterable<Copied> = []): number {
  const copied = bytesOf(Iterator.from(intact).flatMap(({ mutations }) => mutations));
  return fixedBytes + copied + copiesOfKeptRows * bytesOf(kept.rowsBeside([]));
}

/** For a database whose rows have not been read yet. It is copied twice: repaired, and into set-aside. */
export const roomForUnread = (fileBytes: number): number => fixedBytes + (2 + copiesOfKeptRows) * fileBytes;

/** Whether other nodes can send everything that a node with these rows has. */
export const canResync = (refill: RefillRules | undefined, kept: Tables): boolean =>
  refill?.hasPeers(kept) === true && refill.unreplicatedModules(kept).length === 0;

export function roomAdvice(roomBytes: number, mayResync: boolean): string {
  const room = `The recovery needs up to ${Math.ceil(roomBytes / mebibyte)} MiB of free space: make that room, then start the node again.`;
  return mayResync
    ? `${room} Or, if other nodes have its data, start it with an empty --data-dir and a --seed-node, and keep this directory until it has resynced.`
    : room;
}

export function noRoom(cause: unknown, roomBytes: number, mayResync: boolean): NodeStoreError {
  const message = `The disk is full, so the node cannot recover from its damage. ${roomAdvice(roomBytes, mayResync)}`;
  let origin = cause;
  while (origin instanceof Error && origin.cause !== undefined) origin = origin.cause;
  return new NodeStoreError("unreadable", `${message} (${messageOf(origin)})`);
}
