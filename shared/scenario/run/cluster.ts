/**
 * The state of the nodes as the run knows it: which ones run, from the lab's events, and what their kind follows.
 *
 * A world may say that an action is done before it passes on its events. So the run's own actions count too, and the
 * effect of an action is never judged by the state before it.
 */
import type { NodeId } from "../../ids.ts";
import { labLane, type RecordedEvent, type TraceEvent } from "../../events/event.ts";
import type { FaultAction } from "../run.types.ts";
import type { KindWatch } from "./kind-watch.ts";
import { fieldOf } from "../../events/typed.ts";
import { restart } from "../../faults/process.ts";
import { actsOnNode } from "../../faults/table.ts";
import { actsOnZone, zoneActs } from "../../faults/zone.ts";
import { firstZones } from "../../faults/zone-layout.ts";
import { zoneToldBy } from "../../trace/zones.ts";
import type { Scenario } from "../schema.ts";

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
  readonly firstMembers: readonly NodeId[];
  /** Every node that ever existed, in the order in which they were added. */
  readonly everyNode = new Set<NodeId>();
  /** The nodes that the run has started again. */
  readonly restarted = new Set<NodeId>();
  readonly kind: KindWatch;
  /** True until the last fault of a storm is repaired. */
  isInStorm = false;
  readonly #status = new Map<NodeId, NodeStatus>();
  /** The nodes that the scenario has ended, or whose disks it has broken, since their last start. */
  readonly #mayBeDown = new Set<NodeId>();
  /** The nodes that were added, until their first start. */
  readonly #unstarted = new Set<NodeId>();
  readonly #zones: Map<string, string>;
  #isChanged = true;

  /** A run begins when all of these nodes run. */
  constructor({ nodes, zones }: Pick<Scenario["cluster"], "nodes" | "zones">, kind: KindWatch) {
    this.#zones = firstZones(zones, nodes);
    this.kind = kind;
    this.firstMembers = nodes;
    for (const node of nodes) this.#become(node, "running");
  }

  /** Returns true once after any change that a condition may depend on. */
  takeChanged(): boolean {
    const isChanged = this.#isChanged;
    this.#isChanged = false;
    return isChanged;
  }

  /** Nodes with this status, in the order in which they were added. */
  in(status: NodeStatus): NodeId[] {
    return [...this.#status].filter(([, is]) => is === status).map(([node]) => node);
  }

  /** Whatever their status. */
  get members(): NodeId[] {
    return [...this.#status.keys()];
  }

  /** The members that clients can know of: all but the new ones that are still starting. */
  get startedMembers(): NodeId[] {
    return this.members.filter((node) => !this.#unstarted.has(node));
  }

  /** All nodes but those that are down on purpose. */
  get shouldBeUp(): NodeId[] {
    return [...this.#status].flatMap(([node, is]) =>
      is === "down" && this.#mayBeDown.has(node) ? [] : node,
    );
  }

  /** An action on a process was requested. */
  begin(action: FaultAction): void {
    for (const part of this.#partsOf(action)) this.begin(part);
    const { name, value } = action;
    if (name === "kill" || name === "stop") this.#mayBeDown.add(value);
    else if (name === "disk") this.#mayBeDown.add(value.node);
    else if (name === "restart") this.#mayBeDown.delete(value.node);
    const node = name === "restart" ? value.node : name === "kill" || name === "stop" ? value : null;
    if (node === null) return;
    this.kind.forget(node);
    this.#isChanged = true;
  }

  /** An action has taken effect. */
  done(action: FaultAction): void {
    for (const part of this.#partsOf(action)) this.done(part);
    const { name, value } = action;
    if (name === "restart") this.restarted.add(value.node);
    if (name === "restart" || name === "add") this.#become(name === "add" ? value : value.node, "running");
    else if (name === "remove") this.#become(value, null);
    else if (actsOnNode(action) && name in statusAfter) this.#become(action.value, statusAfter[name]!);
  }

  /** Whether `see` uses events of this kind. */
  usesEvent(event: Pick<TraceEvent, "type" | "op" | "name">, node: NodeId): boolean {
    return node === labLane || this.kind.usesEvent(event);
  }

  see(event: RecordedEvent): void {
    if (!this.usesEvent(event, event.node)) return;
    this.kind.see(event);
    this.#isChanged = true;
    if (event.node === labLane) this.#seeLab(event);
  }

  /** What an action on a zone does to each node. None for any other action. */
  #partsOf(action: FaultAction): FaultAction[] {
    if (!actsOnZone(action)) return [];
    const name = zoneActs[action.name];
    const nodes =
      name === "pause" ? this.in("running") : name === "resume" ? this.in("paused") : this.members;
    return nodes
      .filter((node) => this.#zones.get(node) === action.value)
      .map((node) => (name === "restart" ? restart(node) : { name, value: node }));
  }

  #seeLab(event: RecordedEvent): void {
    const told = zoneToldBy(event);
    if (told !== null) this.#zones.set(...told);
    const { name } = event;
    const node = fieldOf(event, "node") as NodeId | undefined;
    if (node === undefined) return;
    if (name === "node-removed") this.#become(node, null);
    else if (Object.hasOwn(statusAfter, name)) this.#become(node, statusAfter[name]!);
  }

  /** Null removes the node from the cluster. */
  #become(node: NodeId, status: NodeStatus | null): void {
    if (status === "running") this.#unstarted.delete(node);
    else if (!this.#status.has(node)) this.#unstarted.add(node);
    if (status === null) this.#status.delete(node);
    else {
      this.everyNode.add(node);
      this.#status.set(node, status);
    }
    this.#isChanged = true;
  }
}
