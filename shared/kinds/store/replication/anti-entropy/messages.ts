/**
 * The messages of two nodes that compare their data.
 *
 * One node asks, step by step. The other answers each step from its present data and remembers nothing. So a lost
 * message only ends the exchange, and a message that comes twice is answered twice.
 */
import type { VectorClock } from "../../../../clock/vector-clock.ts";
import type { Key, NodeId } from "../../../../ids.ts";
import type { KeyItem, LogDurability } from "../types.ts";

/** Fields of all messages of an exchange. */
interface ExchangeHeader {
  /** The name of the exchange in the trace. It is unique over all nodes and lives. */
  readonly exchange: string;
  /** An answer has the same number as its question. */
  readonly step: number;
  /** Size of the message without this field, as JSON. */
  readonly bytes: number;
  /** In a cleanup: the fingerprint of the sender's records of the ring. */
  readonly cleanup?: string;
  /** In the questions of a cleanup: the durability of the sender's log. When absent, "synced". */
  readonly durability?: LogDurability;
}

/** A key and the digest of its state in hex. The digest is "" when the node does not hold the key. */
export type KeyDigest = readonly [Key, string];

export type AntiEntropyMessage =
  /**
   * The hashes of the asking node in hex; "" where it has no key. Level 0: one hash over all common ranges, under the
   * name "". Level 1: the roots of these ranges, by range. Level 2 and higher: nodes in the tree of one range, by
   * prefix. A prefix has one hexadecimal digit less than the level.
   */
  | (ExchangeHeader & {
      readonly kind: "COMPARE";
      /** The ring of the asking node. On another ring, ranges have other keys. */
      readonly ring: string;
      readonly level: number;
      /** "" for the levels 0 and 1. */
      readonly range: string;
      readonly nodes: readonly (readonly [name: string, hash: string])[];
    })
  /** The hashes that differ, with those of the answering node, and whether it has a leaf there. */
  | (ExchangeHeader & {
      readonly kind: "COMPARED";
      readonly level: number;
      readonly range: string;
      readonly differ: readonly (readonly [name: string, hash: string, isLeaf: boolean])[];
    })
  /** The asking node's keys under these prefixes. With `again`, these are single keys that differed a moment ago. */
  | (ExchangeHeader & {
      readonly kind: "COMPARE_KEYS";
      readonly ring: string;
      readonly range: string;
      readonly prefixes: readonly string[];
      readonly keys: readonly KeyDigest[];
      readonly again: boolean;
    })
  /** The keys that differ, with the digest from the question and that of the answering node. */
  | (ExchangeHeader & {
      readonly kind: "COMPARED_KEYS";
      readonly range: string;
      readonly differ: readonly (readonly [Key, asked: string, own: string])[];
    })
  /** Asks the receiver to merge these states of keys that differ. */
  | (ExchangeHeader & { readonly kind: "REPAIR"; readonly items: readonly KeyItem[] })
  /**
   * The states are durable. `items`: states of which the answering node knew more. `rest`: such states that did not
   * fit, to be asked for again.
   */
  | (ExchangeHeader & {
      readonly kind: "REPAIRED";
      readonly items: readonly KeyItem[];
      readonly rest: readonly Key[];
    })
  /** The rings differ, or the log of the answering node is not durable enough to confirm a cleanup. */
  | (ExchangeHeader & { readonly kind: "DECLINE"; readonly reason: "ring" | "durability" })
  /** Keys that the sender holds and the receiver owns, with the writes that the sender has seen. */
  | (ExchangeHeader & {
      readonly kind: "OFFER";
      readonly keys: readonly (readonly [Key, VectorClock])[];
      /** In a cleanup: the digests of their states. */
      readonly digests?: readonly string[];
    })
  /** The offered keys for which the receiver lacks a write. */
  | (ExchangeHeader & {
      readonly kind: "WANTED";
      readonly keys: readonly Key[];
      /** In a cleanup: the keys of which a client wants a copy on the asking node, with all their replicas. */
      readonly extra?: readonly (readonly [Key, readonly NodeId[]])[];
    });
