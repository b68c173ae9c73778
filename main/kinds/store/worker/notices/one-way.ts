/**
 * Reports connections that work in one direction only, which is how a wrong `--advertise` looks.
 *
 * A node answers on a connection of its own, to the address that the other one advertises. If that is wrong, the node
 * with the mistake reaches its seed and never hears anything, and the seed hears a node that it cannot reach.
 */
import type { NodeId } from "../../../../../shared/ids.ts";
import type { Notice } from "../../../../terminal/notices.ts";

/** How long to wait before reporting: a node may be starting, or its name may be new. */
const patienceMs = 5_000;

const lateName = "After a change of address, this lasts until the DNS caches have the new one.";

interface Unreached {
  readonly address: string;
  why: string;
  failedAt: number;
  /** Its messages have arrived from `since` to `heardAt`, without a long pause. */
  since: number;
  heardAt: number;
  isReported: boolean;
}

export class OneWay {
  readonly #node: NodeId;
  readonly #address: string;
  readonly #notice: Notice;
  /** The first address at which a node answered, as long as no message has arrived from anybody. */
  #unanswered: { readonly address: string; readonly since: number; isReported: boolean } | null = null;
  #hasHeard = false;
  readonly #unreached = new Map<NodeId, Unreached>();

  constructor(node: NodeId, address: string, notice: Notice) {
    this.#node = node;
    this.#address = address;
    this.#notice = notice;
  }

  /** A connection to `node` has been opened at this address. */
  reached(node: NodeId, address: string, now: number): void {
    if (node === this.#node) return;
    if (!this.#hasHeard) this.#unanswered ??= { address, since: now, isReported: false };
    if (this.#unreached.get(node)?.isReported)
      this.#notice(`${node} can be reached at ${address} now.`, { level: "info" });
    this.#unreached.delete(node);
  }

  /** An attempt to reach `node` at this address has failed; `why` says how. */
  failed(node: NodeId, address: string, why: string, now: number): void {
    const known = this.#unreached.get(node);
    const failure = { address, why, failedAt: now };
    if (known?.address === address) Object.assign(known, failure);
    else this.#unreached.set(node, { ...failure, since: now, heardAt: -Infinity, isReported: false });
  }

  /** A message of `node` has arrived. `now` is asked only in the rare case that the time matters. */
  received(node: NodeId, now: () => number): void {
    if (node === this.#node) return;
    if (this.#unanswered?.isReported)
      this.#notice(`Messages arrive at ${this.#address} now.`, { level: "info" });
    this.#hasHeard = true;
    this.#unanswered = null;
    const known = this.#unreached.size === 0 ? undefined : this.#unreached.get(node);
    if (known === undefined || known.isReported) return;
    if (now() - known.heardAt > patienceMs) known.since = now();
    known.heardAt = now();
    if (known.failedAt - known.since < patienceMs) return;
    known.isReported = true;
    this.#notice(
      `${node} reaches ${this.#node}, but cannot be reached at ${known.address} (${known.why}). Check the --advertise of ${node}, and the firewall. ${lateName}`,
    );
  }

  /** To be called a few times a second. */
  poll(now: number): void {
    const first = this.#unanswered;
    if (first === null || first.isReported || now - first.since < patienceMs) return;
    first.isReported = true;
    this.#notice(
      `The node at ${first.address} responds, but no message arrives at ${this.#address}, which ${this.#node} advertises. Check --advertise, and the firewall. ${lateName}`,
    );
  }
}
