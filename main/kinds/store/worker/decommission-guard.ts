/**
 * The guard of a decommission: it keeps the cluster at its replication factor, also when several nodes are asked at once.
 *
 * The ring learns of a decommission only after the shutdown delay, so it cannot decide this. A node first notes its
 * intention, and then asks the others for theirs. It counts only those that answer that they stay. Of all nodes that go,
 * the last to note its intention has counted none of the others, so N nodes remain. Among nodes that are still asking,
 * the first by name waits for the rest to give up.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { NodeId } from "../../../../shared/ids.ts";
import { whyNotRemovable } from "../../../../shared/kinds/store/tables/local-rows.ts";
import { plural } from "../../../../shared/text/phrases.ts";
import type { NodeStore } from "../../../storage/node-store.ts";
import type { Drain } from "../../../worker/http/drain.ts";
import { HttpError } from "../../../worker/http/http.ts";
import type { Intention, Messenger } from "./messenger.ts";
import type { Subject } from "./views.ts";

interface GuardedNode {
  readonly subject: Subject;
  readonly store: NodeStore;
  readonly drain: Drain;
  readonly messenger: Messenger;
  decommission(): void;
}

interface Peer {
  readonly node: NodeId;
  readonly intention: Intention | "silent";
}

const repeatMs = 50;

const whyNotCounted = {
  asking: "is being decommissioned too",
  going: "is about to leave or stop",
  silent: "does not respond",
};

export class DecommissionGuard {
  readonly #node: GuardedNode;
  /** The number of requests that wait for the answers of the others. */
  #asking = 0;

  constructor(node: GuardedNode) {
    this.#node = node;
  }

  get intention(): Intention {
    const { subject, drain } = this.#node;
    if (this.#hasBegun || drain.hasBegun || subject.replica.leave !== null) return "going";
    return this.#asking > 0 ? "asking" : "staying";
  }

  /** Begins the decommission, unless it has begun. Rejects with HttpError when the node is needed. */
  async begin(isForced: boolean): Promise<void> {
    if (this.#hasBegun) return;
    this.#asking += 1;
    try {
      const shortage = this.#obstacle ?? (isForced ? null : await this.#findShortage());
      if (this.#hasBegun) return;
      const refusal = this.#obstacle ?? shortage;
      if (refusal !== null) throw new HttpError("refused", refusal);
      this.#node.store.decommission = { phase: "begun" };
      this.#node.decommission();
    } finally {
      this.#asking -= 1;
    }
  }

  get #hasBegun(): boolean {
    const phase = this.#node.store.decommission?.phase;
    return phase === "begun" || phase === "done";
  }

  /** The other nodes that serve, as far as the ring knows. */
  get #serving(): NodeId[] {
    const { node, replica } = this.#node.subject;
    return replica.topology.nodes
      .filter((other) => other.node !== node && other.phase === "serving")
      .map((other) => other.node);
  }

  /** What forbids even a forced decommission. */
  get #obstacle(): string | null {
    const { node, options, replica } = this.#node.subject;
    if (options.controlFd !== null) return `${node} belongs to a lab: remove it there.`;
    if (this.intention === "going") return `${node} is stopping: start it again first.`;
    if (this.#serving.length > 0) return whyNotRemovable(node, replica.localModules);
    return `No other node serves, so none could take over the keys of ${node}.`;
  }

  /** Says why too few nodes would remain; null when enough do. */
  async #findShortage(): Promise<string | null> {
    const { node, options } = this.#node.subject;
    for (; ; await sleep(repeatMs)) {
      const peers = await Promise.all(this.#serving.map((other) => this.#ask(other)));
      const staying = peers.filter(({ intention }) => intention === "staying");
      if (staying.length >= options.n) return null;
      const yielding = peers.filter((peer) => peer.intention === "asking" && peer.node > node);
      if (staying.length + yielding.length >= options.n) continue;
      return [
        `Without ${node}, ${plural(staying.length, "node")} would serve, and each key should have ${plural(options.n, "replica")}.`,
        ...peers.flatMap((peer) =>
          peer.intention === "staying" ? [] : [`${peer.node} ${whyNotCounted[peer.intention]}.`],
        ),
        `Add a node first, or use --force ({"force": true}).`,
      ].join(" ");
    }
  }

  async #ask(node: NodeId): Promise<Peer> {
    const reply = await this.#node.messenger.ask(node, { kind: "intention" });
    return { node, intention: "answer" in reply ? reply.answer : "silent" };
  }
}
