/**
 * Decides whether a cluster is ready: every running node sees all others alive, and no node is still entering the ring.
 *
 * It is not enough that all processes serve HTTP. After that, nodes find each other and enter the ring step by step,
 * and until then writes are refused. A user who begins with a write would get an error.
 *
 * The decision uses the events of the nodes themselves. So when the cluster is ready, the recording shows why.
 */
import type { NodeStatus } from "../../../contract/state.ts";
import { Beliefs } from "../trace/beliefs.ts";
import type { RecordedEvent } from "../../../events/event.ts";

export class Readiness {
  readonly #gossip: boolean;
  readonly #beliefs = new Beliefs();

  constructor(gossip: boolean) {
    this.#gossip = gossip;
  }

  observe(events: readonly RecordedEvent[]): void {
    for (const event of events) this.#beliefs.observe(event);
  }

  isReady(nodes: readonly { readonly id: string; readonly status: NodeStatus }[]): boolean {
    const running = nodes.filter(({ status }) => status === "running");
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
