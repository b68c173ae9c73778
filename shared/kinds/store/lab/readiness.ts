/**
 * Decides whether a cluster is ready: every running node sees all others alive, and no node is still entering the ring.
 *
 * It is not enough that all processes serve HTTP. After that, nodes find each other and enter the ring step by step,
 * and until then writes are refused. A user who begins with a write would get an error.
 *
 * With manual elections, a new cluster also waits for its first leader. A resumed one has none until the user starts
 * an election.
 *
 * The decision uses the events of the nodes themselves. So when the cluster is ready, the recording shows why.
 */
import type { NodeStatus } from "../../../contract/state.ts";
import { Beliefs } from "../trace/beliefs.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { detailOf } from "../../../events/typed.ts";
import type { NodeId } from "../../../ids.ts";
import { RaftGroups } from "../scenario/raft-groups.ts";
import type { StoreSettings } from "./settings.ts";

export class Readiness {
  readonly #gossip: boolean;
  readonly #beliefs = new Beliefs();
  /** Null unless the first leader is awaited. */
  #founding: RaftGroups | null;

  constructor({ gossip = true, replication }: Pick<StoreSettings, "gossip" | "replication">) {
    this.#gossip = gossip;
    this.#founding =
      replication.raft?.elections === "manual" ? new RaftGroups({ nodes: [], gossip, replication }) : null;
  }

  observe(events: readonly RecordedEvent[]): void {
    for (const event of events) {
      this.#beliefs.observe(event);
      this.#founding?.see(event);
      const { reason, base = 0, last = 0 } = detailOf(event, "raft-log");
      if (reason === "start" && last > base) this.#founding = null;
    }
  }

  isReady(nodes: readonly { readonly id: string; readonly status: NodeStatus }[]): boolean {
    const running = nodes.filter(({ status }) => status === "running");
    if (this.#founding?.areComplete(running.map(({ id }) => id as NodeId)) === false) return false;
    this.#founding = null;
    return running.every(({ id }) => {
      const belief = this.#beliefs.of(id);
      if (belief === null || belief.moves.size > 0) return false;
      return (
        !this.#gossip ||
        running.every(({ id: other }) => other === id || belief.members.get(other) === "alive")
      );
    });
  }
}
