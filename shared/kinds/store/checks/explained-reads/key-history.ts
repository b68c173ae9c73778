/**
 * The operations of clients on one key, and what follows from them for a read: which writes it must know of, and which
 * writes may have replaced others.
 *
 * Only times, values and the data that a client sent count here. Dots and contexts are the store's own view of the same
 * facts. If they are wrong, as after a lost disk, a check that believes them would repeat the store's mistake.
 */
import type { Refutation, Operation } from "../../../../checks/types.ts";

export interface ClientOperation {
  /** Attempts with the same token are one operation (see ../attempts). */
  readonly operation: Operation;
  /** The values in the answer. Empty when the key was absent or no answer came. */
  readonly shown: readonly string[];
  /** For a write: the operation whose answer its client had read, and whose context it sent. */
  readonly basis: ClientOperation | null;
  /**
   * For a write: it has not seen operations that began after this position, so it did not replace them. -Infinity for a
   * write that was meant to stand beside all others.
   */
  readonly sawUntil: number;
}

/** Why a read cannot be explained. */
export interface Unexplained extends Refutation {
  /** True when the read lacks an acknowledged write, and false for a surplus or where it could be either. */
  readonly isLoss?: boolean;
}

export class KeyHistory {
  readonly reads: readonly ClientOperation[];
  /** The writes that may have had an effect. */
  readonly writes: readonly ClientOperation[];
  readonly failed: readonly ClientOperation[];
  readonly #meets: (read: Operation, write: Operation) => boolean;

  /**
   * `meets` must return true when the replicas that answered the read and those that took the write are certain to have
   * one in common.
   */
  constructor(all: readonly ClientOperation[], meets: (read: Operation, write: Operation) => boolean) {
    this.reads = all.filter(({ operation: { f, outcome } }) => f === "get" && outcome === "ok");
    const writes = all.filter(({ operation }) => operation.f !== "get");
    this.writes = writes.filter(({ operation }) => operation.outcome !== "fail");
    this.failed = writes.filter(({ operation }) => operation.outcome === "fail");
    this.#meets = meets;
  }

  /**
   * True when the read must know of the write: the write was acknowledged before the read began, and a replica that
   * knows it answered the read.
   */
  isOwed({ operation: read }: ClientOperation, { operation: write }: ClientOperation): boolean {
    if (write === read) return true;
    return write.outcome === "ok" && write.returned < read.invoked && this.#meets(read, write);
  }
}

/** True when the write began early enough for the read to find its effect. */
export const isInTime = ({ operation: read }: ClientOperation, { operation: write }: ClientOperation) =>
  write.invoked < read.returned;

/** True when `other` may have seen `write`, and so may have replaced it. */
export const mayReplace = (other: ClientOperation, write: ClientOperation) =>
  other !== write && write.operation.invoked < other.sawUntil;

export const isDelete = ({ operation }: ClientOperation) => operation.f === "delete";
export const isPut = ({ operation }: ClientOperation) => operation.f === "put";
