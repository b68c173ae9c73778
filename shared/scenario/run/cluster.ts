/**
 * The state of the nodes as the run knows it: which ones run (from the lab's events), which others each sees alive
 * (from "member" events), and which moves of the ring are under way (from "move" events).
 *
 * A world may say that an action is done before it passes on its events. So the run's own actions count too, and the
 * effect of an action is never judged by the state before it.
 */
import type { NodeId } from "../../ids.ts";
import { Beliefs } from "../../trace/store/beliefs.ts";
import { text } from "../../trace/detail.ts";
import { labLane, type RecordedEvent, type TraceEvent } from "../../trace/event.ts";
import { isRaftEvent, type RaftGroups } from "../store/raft-groups.ts";
import type { FaultAction } from "../run.types.ts";

export type NodeStatus = "running" | "paused" | "down";

const statusAfter: Readonly<Record<string, NodeStatus>> = {
  "node-added": "down",
  "node-started": "running",
  pause: "paused",
  resume: "running",
  kill: "down",
  stop: "down",
  exited: "down",
};

export class ClusterWatch {
  /** Every node that ever existed, in the order in which they were added. */
  readonly everyNode = new Set<NodeId>();
  readonly groups: RaftGroups;
  /** True until the last fault of a storm is repaired. */
  isInStorm = false;
  readonly #status = new Map<NodeId, NodeStatus>();
  readonly #beliefs = new Beliefs();
  readonly #isBeliefWanted: boolean;
  #isChanged = true;

  /** A run begins when all of these nodes run and, with `gossip`, see each other alive. */
  constructor(
    nodes: readonly NodeId[],
    groups: RaftGroups,
    options: { readonly gossip: boolean; readonly areBeliefsWanted: boolean },
  ) {
    this.groups = groups;
    this.#isBeliefWanted = options.areBeliefsWanted;
    for (const node of nodes) {
      this.everyNode.add(node);
      this.#status.set(node, "running");
      if (!options.areBeliefsWanted) continue;
      const others = options.gossip ? nodes.filter((other) => other !== node) : [];
      this.#beliefs.assume(node, others);
    }
  }

  /** Returns true once after any change that matters for `unsettled`. */
  takeChanged(): boolean {
    const isChanged = this.#isChanged;
    this.#isChanged = false;
    return isChanged;
  }

  /** Nodes with this status, in the order in which they were added. */
  in(status: NodeStatus): NodeId[] {
    return [...this.#status].filter(([, is]) => is === status).map(([node]) => node);
  }

  /** An action on a process was requested. The beliefs of a process end with it. */
  begin({ name, value }: FaultAction): void {
    const node = name === "restart" ? value.node : name === "kill" || name === "stop" ? value : null;
    if (node !== null) this.groups.forget(node);
    if (node === null || !this.#isBeliefWanted) return;
    this.#beliefs.assume(node, []);
    this.#isChanged = true;
  }

  /** An action has taken effect. */
  done({ name, value }: FaultAction): void {
    switch (name) {
      case "kill":
      case "stop":
        return this.#become(value, "down");
      case "pause":
        return this.#become(value, "paused");
      case "resume":
      case "add":
        return this.#become(value, "running");
      case "restart":
        return this.#become(value.node, "running");
      case "remove":
        return this.#become(value, null);
      default:
    }
  }

  /** Whether `see` uses events of this kind. */
  heeds({ type, op, name }: Pick<TraceEvent, "type" | "op" | "name">, node: NodeId): boolean {
    if (node === labLane || isRaftEvent({ type, op })) return true;
    return this.#isBeliefWanted && this.#beliefs.heeds({ type, name });
  }

  see(event: RecordedEvent): void {
    if (!this.heeds(event, event.node)) return;
    this.groups.see(event);
    if (isRaftEvent(event)) return;
    if (event.node === labLane) return this.#seeLab(event);
    this.#beliefs.observe(event);
    this.#isChanged = true;
  }

  /**
   * Null when every running node sees exactly the nodes in `wanted` alive, and no move is under way. Without `wanted`,
   * all running nodes must be seen alive. Otherwise returns the first difference as a clause.
   */
  unsettled(wanted: readonly NodeId[] | null): string | null {
    const running = this.in("running");
    const expected = new Set<string>(wanted ?? running);
    const absent = [...expected].find((node) => this.#status.get(node as NodeId) !== "running");
    if (absent !== undefined) return `${absent} is not running`;
    for (const node of running) {
      const belief = this.#beliefs.of(node);
      for (const other of expected) {
        const status = other === node ? "alive" : belief?.members.get(other);
        if (status !== "alive") return `${node} sees ${other} ${status ?? "not at all"}`;
      }
      if (!expected.has(node)) return `${node} is running`;
      for (const [other, status] of belief?.members ?? []) {
        if (status === "alive" && !expected.has(other)) return `${node} sees ${other} alive`;
      }
      for (const [about, phase] of belief?.moves ?? []) return `${node} moves ${about}: ${phase}`;
    }
    return null;
  }

  #seeLab({ name, detail }: RecordedEvent): void {
    const node = text(detail?.["node"]) as NodeId | null;
    if (node === null) return;
    if (name === "node-removed") this.#become(node, null);
    else if (Object.hasOwn(statusAfter, name)) this.#become(node, statusAfter[name]!);
  }

  /** Null removes the node from the cluster. */
  #become(node: NodeId, status: NodeStatus | null): void {
    if (status === null) this.#status.delete(node);
    else {
      this.everyNode.add(node);
      this.#status.set(node, status);
    }
    this.#isChanged = true;
  }
}
