/**
 * What a node still stores when its memory runs short. All data of a node lives in memory, and a process that runs out of
 * it would die again at every start.
 *
 * The host measures and reports the level. Clients are refused first, because they can get the reason. Copies from
 * other nodes are dropped only later: to their senders they are lost messages, which hints and anti-entropy make up
 * for. Deleting what the node holds works at every level, and makes room.
 *
 * Operations in flight take memory too. The host counts those of its own clients until their response. The core counts
 * the rest, and refuses forwarded writes while the host reports overload.
 */
import { isSeen, type KeyState } from "../../../clock/dotted.ts";
import type { Key, NodeId } from "../../../ids.ts";
import type { KeyStore } from "./key-store.ts";
import type { Pending } from "./pending.ts";
import { refusal } from "./quorum.ts";
import type { ClientRequest, OperationError } from "./types.ts";

/**
 * Each level includes the one before.
 *
 * - `no-writes`: clients cannot add data through this node.
 * - `no-copies`: other nodes cannot either.
 * - `no-keys`: not even a tombstone is stored for a key that the node does not hold.
 */
export type MemoryLevel = "free" | "no-writes" | "no-copies" | "no-keys";

export interface MemoryReport {
  readonly level: MemoryLevel;
  /** A sentence that says what fills the memory. */
  readonly contents: string;
  /** Sentences that say how to make room. They have no number that keeps changing. */
  readonly advice: string;
}

export class Memory {
  report: MemoryReport = { level: "free", contents: "", advice: "" };
  isOverloaded = false;
  /** The memory of operations that were forwarded here or have their response, and of the replies to reads. */
  retainedBytes = 0;
  readonly #node: NodeId;
  readonly #store: KeyStore;
  readonly #isHeld: (key: Key) => boolean;

  /** `isHeld`: the key has a held row (rebalance/held-rows), whose room a copy takes. */
  constructor(node: NodeId, store: KeyStore, isHeld: (key: Key) => boolean = () => false) {
    this.#isHeld = isHeld;
    this.#node = node;
    this.#store = store;
  }

  get takesCopies(): boolean {
    return this.report.level === "free" || this.report.level === "no-writes";
  }

  get waitsFor(): readonly string[] {
    return this.takesCopies
      ? []
      : [`${this.#node} waits for memory to store writes replicated from other nodes. ${this.report.advice}`];
  }

  /** The answer to a client that wants to add data; null while there is room. */
  get refusal(): OperationError | null {
    const { level, contents, advice } = this.report;
    if (level === "free") return null;
    return refusal("out_of_memory", `${this.#node} has no memory for more data. ${contents} ${advice}`);
  }

  /** Null when the request may be carried out. */
  refusalOf({ op, key }: ClientRequest): OperationError | null {
    return op === "put" || (op === "delete" && !this.#hasRoomFor(key)) ? this.refusal : null;
  }

  /** Null unless a request that another node has forwarded must be refused for overload. */
  refusalOfForwarded({ op }: ClientRequest): OperationError | null {
    if (!this.isOverloaded || op !== "put") return null;
    const message = `${this.#node}, which coordinates this key, is overloaded. Try again in a moment, or send fewer requests at once.`;
    return refusal("busy", message);
  }

  retain(operation: Pending, bytes: number): void {
    operation.retainedBytes += bytes;
    this.retainedBytes += bytes;
  }

  release(operation: Pending): void {
    this.retainedBytes -= operation.retainedBytes;
    operation.retainedBytes = 0;
  }

  /** Whether this state from another node may be merged. */
  takes(key: Key, { versions }: KeyState): boolean {
    if (this.takesCopies || (this.#isHeld(key) && !this.#store.all.has(key))) return true;
    const { context } = this.#store.get(key);
    const hasNewValue = versions.some(({ dot, value }) => value !== null && !isSeen(dot, context));
    return !hasNewValue && this.#hasRoomFor(key);
  }

  #hasRoomFor(key: Key): boolean {
    return this.report.level !== "no-keys" || this.#store.all.has(key);
  }
}
