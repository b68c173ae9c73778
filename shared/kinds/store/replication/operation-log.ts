/**
 * The operations that this node has coordinated, each with a causal hash.
 *
 * The hash covers the operation, its clock and the previous hash. So the newest hash protects the whole chain: no line
 * can be changed, removed or moved without changing all later hashes.
 */
import type { VectorClock } from "../../../clock/vector-clock.ts";
import type { Key, NodeId, RequestId, TimeMs } from "../../../ids.ts";
import { sha256Hex } from "../../../text/sha256.ts";
import type { DataOperation } from "../../../node/types.ts";
import type { OperationLogItem } from "./types.ts";

/** Number of lines that are kept in memory. The host stores older ones. */
export const operationsMax = 1_000;
/** Most characters of a value in a line. The hash covers the whole value. */
const valueShownMax = 4_096;

/** The previous hash of a node's first operation. */
export const firstParent = "0".repeat(64);

/** The hash of the canonical text: JSON without spaces, with the clock as pairs sorted by node. */
export function causalHash(
  parent: string,
  op: DataOperation,
  key: Key,
  value: string | null,
  clock: VectorClock,
): string {
  const nodes = Object.keys(clock).sort();
  const pairs = nodes.map((node) => [node, clock[node]]);
  return sha256Hex(JSON.stringify([parent, op, key, value, pairs]));
}

/** The value in the line of a read. */
export function valueRead(values: readonly string[]): string | null {
  return values.length <= 1 ? (values[0] ?? null) : JSON.stringify(values);
}

export class OperationLog {
  readonly #node: NodeId;
  readonly #isHashed: boolean;
  /** Between one and two times `operationsMax` lines, so that removing old ones costs little. */
  #items: OperationLogItem[];
  #count: number;
  #parent: string;

  /** Without `isHashed`, all hashes are empty. That is for simulated runs whose hashes nobody reads. */
  constructor(node: NodeId, restored: readonly OperationLogItem[], isHashed = true) {
    this.#node = node;
    this.#isHashed = isHashed;
    this.#items = restored.slice(-operationsMax);
    this.#count = restored.length;
    this.#parent = restored.at(-1)?.hash ?? firstParent;
  }

  /** Number of all operations so far, including those that are not kept any more. */
  get count(): number {
    return this.#count;
  }

  /** The newest operations, oldest first. */
  items(): readonly OperationLogItem[] {
    return this.#items.slice(-operationsMax);
  }

  append(
    id: RequestId,
    op: DataOperation,
    key: Key,
    value: string | null,
    clock: VectorClock,
    at: TimeMs,
  ): OperationLogItem {
    const hash = this.#isHashed ? causalHash(this.#parent, op, key, value, clock) : "";
    const shown =
      value !== null && value.length > valueShownMax ? `${value.slice(0, valueShownMax)}…` : value;
    const item = { id, op, key, value: shown, clock, hash, at, node: this.#node };
    this.#parent = hash;
    this.#count += 1;
    if (this.#items.length >= 2 * operationsMax) this.#items = this.#items.slice(-operationsMax);
    this.#items.push(item);
    return item;
  }
}
