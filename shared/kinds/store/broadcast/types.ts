/**
 * A small application on top of the cluster, for lessons about order: local events, messages to one node, broadcasts
 * with four kinds of delivery order, and unique numbers.
 *
 * It has its own clocks, which count only its own events. So its stamps equal those in textbooks, whatever gossip goes
 * on beneath: a vector clock (Fidge, Mattern), a Lamport clock, and the wall clock of the node. Sources: Lamport 1978;
 * Birman, Schiper, Stephenson 1991, "Lightweight Causal and Atomic Group Multicast" (causal delivery); Hadzilacos and
 * Toueg 1994 (FIFO, causal, total order).
 */
import type { VectorClock } from "../../../clock/vector-clock.ts";
import type { NodeId, TimeMs } from "../../../ids.ts";

export const broadcastOrders = ["unordered", "fifo", "causal", "total"] as const;
export type BroadcastOrder = (typeof broadcastOrders)[number];

/** A client's request to the application on a node. */
export type Act =
  /** A local event of the node. It is shown as event "local" with detail.text. */
  | { readonly kind: "local"; readonly text: string }
  | { readonly kind: "tell"; readonly to: NodeId; readonly text: string }
  /** A broadcast to every member that has not left, including the sender. */
  | { readonly kind: "broadcast"; readonly text: string; readonly order: BroadcastOrder }
  /** Returns a number that no other call on any node ever gets: "<node>:<own counter>". */
  | { readonly kind: "mint" };

export type ActAnswer =
  | { readonly ok: true; readonly id?: string; readonly stamp: Stamp }
  | { readonly ok: false; readonly code: "no_such_member" | "bad_input"; readonly message: string };

/** The three clocks of one event of the application. */
export interface Stamp {
  readonly vector: VectorClock;
  readonly lamport: number;
  /** The time of the node's wall clock, whether it is right or wrong. */
  readonly wall: TimeMs;
}

export type BroadcastMessage =
  | { readonly kind: "TELL"; readonly text: string; readonly stamp: Stamp }
  | {
      readonly kind: "BROADCAST";
      readonly text: string;
      readonly order: BroadcastOrder;
      readonly origin: NodeId;
      /** Number of this broadcast among those of its origin: from 1, without gaps over all lives. */
      readonly number: number;
      /**
       * For each origin, the broadcasts that the sender had delivered when it sent this one. Causal delivery waits for
       * them.
       */
      readonly after: VectorClock;
      readonly stamp: Stamp;
    }
  /**
   * Sent by the sequencer (the first member by name) to all: broadcast `number` of `origin` has this `position` in the
   * total order.
   */
  | { readonly kind: "ORDER"; readonly origin: NodeId; readonly number: number; readonly position: number };

/** The state that survives a crash. It is lost together with the node's vector clock. */
export interface BroadcastState {
  readonly vector: VectorClock;
  readonly lamport: number;
  /** For each origin, including this node: all broadcasts up to this number were delivered here. */
  readonly delivered: VectorClock;
  /** Numbers delivered beyond a gap, ascending. Only unordered and total delivery leave gaps. */
  readonly ahead: Readonly<Record<string, readonly number[]>>;
  /** Number of broadcasts sent from here. */
  readonly sent: number;
  /** For the total order: all positions up to this one were delivered here. */
  readonly position: number;
  /** For the total order: the highest position that this node has assigned or heard of. */
  readonly ordered: number;
}

/**
 * The trace events of the application. They have the op "internal" and at least these fields in `detail`:
 * - `local` `event`, `send`/`receive` `TELL`, `send` `BROADCAST`: { text, vector, lamport, wall }
 * - `receive` `BROADCAST`: { text, order, origin, number }: it has arrived, but may not be delivered yet
 * - local `held`: { text, origin, number, waitsFor }: received but not delivered yet; `waitsFor` is text
 * - local `delivered`: { text, origin, number, order, vector, lamport, wall (of this event), sentWall, sentVector }
 * - local `minted`: { id, vector, lamport, wall }
 * `vector` is the application's vector clock as an object. It ticks once for each request of a client, each received TELL
 * and each delivery. At its origin, a broadcast is one event (local "broadcast"), which is also its delivery there, except
 * with a total order.
 */
export type BroadcastEventName = "event" | "broadcast" | "held" | "delivered" | "minted";
