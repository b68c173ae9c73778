/** What delivery by hand needs from a kind of node, and from a cluster of real or simulated processes. */
import type { MessageContent } from "../../contract/hand.ts";
import type { NodeStatus } from "../../contract/state.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import type { NodeTime, TimeSetting } from "../../node/node-time.ts";
import type { Emitted, NodeInput, NodeKind, Tagged } from "../../node/types.ts";
import type { LabEventDetails } from "../../events/names.ts";

export interface Handling extends Pick<MessageContent, "words" | "values"> {
  /** "listed": it waits until it is chosen. "background": until time passes. "direct": it does not wait. */
  readonly lane: "listed" | "background" | "direct";
  /** A background message stays behind the earlier messages of its link that name the same queue. */
  readonly queue?: string;
}

export interface HandKind<Body = Tagged> extends Pick<NodeKind<unknown, Body>, "describe"> {
  handlingOf(body: Body): Handling;
  /** The names of the events with which a node answers a client. */
  readonly replies: readonly string[];
}

export type HandOrder =
  /** While the time is stopped, a node gives its messages to the lab, also those that are under way. */
  | { readonly kind: "time"; readonly setting: TimeSetting }
  | { readonly kind: "input"; readonly input: Extract<NodeInput, { kind: "message" | "unreachable" }> }
  | Extract<NodeInput, { kind: "wall-stop" }>
  /** Adds the loss of a message to the lane of its sender, with the present time. It also works for one that is down. */
  | { readonly kind: "lost"; readonly event: Emitted };

interface HandNode {
  readonly id: NodeId;
  readonly address: string;
  readonly status: NodeStatus;
}

export interface HandCluster {
  readonly kind: HandKind;
  readonly time: NodeTime;
  nodes(): readonly HandNode[];
  isCut(from: NodeId, to: NodeId): boolean;
  send(node: NodeId, order: HandOrder): void;
  /**
   * Calls `done` later, when the running nodes have handled all orders and requests so far, and their messages and
   * answers have come. It gets the earliest deadline of their cores, or Infinity.
   */
  settle(done: (deadline: TimeMs) => void): void;
  record<Name extends keyof LabEventDetails>(name: Name, detail: LabEventDetails[Name]): void;
  onChange(): void;
}
