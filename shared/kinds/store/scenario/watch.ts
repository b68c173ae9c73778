/** Follows the store's nodes in a run: their Raft groups, whom each sees alive, and which keys are moving. */
import type { NodeId } from "../../../ids.ts";
import type { KindActs, KindWatch, Performer } from "../../../scenario/run/kind-watch.ts";
import { labLane, type RecordedEvent, type TraceEvent } from "../../../events/event.ts";
import { Beliefs } from "../trace/beliefs.ts";
import type { Condition, Scenario } from "../../../scenario/schema.ts";
import { StoreActs } from "./acts.ts";
import { isRaftEvent, RaftGroups } from "./raft-groups.ts";
import type { StoreCondition } from "./format.ts";

export class StoreWatch implements KindWatch {
  readonly #cluster: Scenario["cluster"];
  readonly #groups: RaftGroups;
  /** Null unless a step waits for "settled". */
  #beliefs: Beliefs | null = null;

  constructor(cluster: Scenario["cluster"]) {
    this.#cluster = cluster;
    this.#groups = new RaftGroups(cluster);
  }

  get isReady(): boolean {
    return this.#groups.isReady;
  }

  start(conditions: readonly Condition[]): void {
    if (!conditions.some((condition) => "settled" in condition)) return;
    const { nodes, gossip } = this.#cluster;
    this.#beliefs = new Beliefs();
    for (const node of nodes)
      this.#beliefs.assume(node, gossip ? nodes.filter((other) => other !== node) : []);
  }

  usesEvent(event: Pick<TraceEvent, "type" | "op" | "name">): boolean {
    return isRaftEvent(event) || this.#beliefs?.usesEvent(event) === true;
  }

  see(event: RecordedEvent): void {
    this.#groups.see(event);
    if (event.node !== labLane && !isRaftEvent(event)) this.#beliefs?.observe(event);
  }

  forget(node: NodeId): void {
    this.#groups.forget(node);
    this.#beliefs?.assume(node, []);
  }

  missing(condition: StoreCondition, running: readonly NodeId[]): string | null {
    if ("leader" in condition) return this.#groups.unled(condition.leader, condition.group);
    if ("caught-up" in condition) return this.#groups.lag(running);
    return this.#unsettled(new Set(condition.settled === true ? running : condition.settled), running);
  }

  acts(acts: Performer): KindActs {
    return new StoreActs(acts, this.#cluster, this.#groups);
  }

  #unsettled(expected: ReadonlySet<string>, running: readonly NodeId[]): string | null {
    const [absent] = expected.difference(new Set(running));
    if (absent !== undefined) return `${absent} is not running`;
    for (const node of running) {
      const belief = this.#beliefs!.of(node);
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
}
