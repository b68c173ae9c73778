/** The one error a node's store raises; `message` is one sentence that says what to do. */

export type NodeStoreErrorKind =
  /** The directory holds the data of another node, cluster or kind of node. */
  | "other_node"
  | "other_cluster"
  | "other_kind"
  /** Written by a newer Lightcone. */
  | "newer_format"
  /** Not a database of a node at all. */
  | "foreign"
  | "unreadable"
  /** Another process uses the directory. */
  | "locked"
  | "damaged"
  /** The data is sound, but does not fit the heap. */
  | "too_large"
  /** A commit failed: its data is not durable, and the store accepts nothing more. */
  | "commit_failed"
  /** The committed data lies in files that the next start will not find. */
  | "vanished"
  | "closed";

export class NodeStoreError extends Error {
  readonly kind: NodeStoreErrorKind;
  constructor(kind: NodeStoreErrorKind, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.name = "NodeStoreError";
    this.kind = kind;
  }
}
