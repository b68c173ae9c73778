/**
 * Stores a node's vector clock, so that logical time continues after a restart.
 *
 * A node that forgets its clock starts again from what others tell it, and uses timestamps a second time: a new write
 * then looks older than one that it follows, and is silently dropped. So the clock is saved after every increment and
 * every merge, before anything that carries it leaves the node.
 *
 * Guarantees of every store: `load` returns exactly the last clock whose `save` returned, or null when there is none. A
 * damaged clock is an error, never a value. Every failure is a {@link VectorClockStoreError}.
 *
 * ./contract has these guarantees as rules that can be run, and ./plug-in runs a user's store. `retrying`, `measured`,
 * `logged` and `batched` can wrap any store, and each other.
 */
import { isVectorClock, type VectorClock } from "../../../shared/clock/vector-clock.ts";
import { isNodeId, type NodeId } from "../../../shared/ids.ts";

export interface VectorClockStore {
  /** Returns (or resolves) once `load` would find the clock again. Replaces the clock that was saved before. */
  save(node: NodeId, clock: VectorClock): void | Promise<void>;
  /** Returns null when no clock was saved for the node, or when it was deleted. */
  load(node: NodeId): VectorClock | null | Promise<VectorClock | null>;
  has(node: NodeId): boolean | Promise<boolean>;
  /** Does nothing when there is nothing to delete. */
  delete(node: NodeId): void | Promise<void>;
  /** Any later call fails with kind "closed". Closing twice does no harm. */
  close(): void | Promise<void>;
}

/** What a user's store is told about its node. */
export interface ClockStorePlace {
  /** A folder in the node's data directory that belongs to the store. It exists. */
  readonly folder: string;
  readonly node: string;
  readonly cluster: string;
}

/** The default export of a file for `--clock-store`. */
export type MakeClockStore = (place: ClockStorePlace) => VectorClockStore | Promise<VectorClockStore>;

/**
 * What `load` does with a damaged clock, besides the error: "set-aside" renames it, so that the next `load` finds none;
 * "leave" changes nothing.
 */
export type OnCorrupt = "set-aside" | "leave";

export type VectorClockStoreErrorKind =
  /** The stored value is not a clock. The message says what was done with it, and how to go on. */
  | "corrupt"
  /** The disk, the directory or the database refused. */
  | "io"
  /** Another process is using the store. */
  | "locked"
  /** The store was closed before. */
  | "closed"
  /** Not a node id, or not a clock: a bug of the caller. Nothing was stored. */
  | "invalid";

/** The one error any vector-clock store raises. `message` says what is wrong and what to do. */
export class VectorClockStoreError extends Error {
  readonly kind: VectorClockStoreErrorKind;
  constructor(kind: VectorClockStoreErrorKind, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.name = "VectorClockStoreError";
    this.kind = kind;
  }
}

/** Throws unless the store may keep this clock. Every store calls it first. */
export function assertStorable(node: NodeId, clock: VectorClock): void {
  assertNode(node);
  if (!isVectorClock(clock)) {
    throw new VectorClockStoreError(
      "invalid",
      `Not a vector clock: ${JSON.stringify(clock)}. It must map node names to positive whole numbers.`,
    );
  }
}

export function assertNode(node: NodeId): void {
  if (isNodeId(node)) return;
  throw new VectorClockStoreError("invalid", `Not a node id: ${JSON.stringify(node)}.`);
}

export const closedError = () =>
  new VectorClockStoreError("closed", "The vector-clock store is already closed; open it again to use it.");
