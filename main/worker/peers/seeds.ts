/**
 * The addresses that this node was given for other nodes, and whether a node answers there.
 *
 * A wrong port looks like a cluster that is not up yet: the node keeps trying. So it reports
 * in one sentence at which address no node answers, and again when one does.
 */
import type { Notice } from "../../terminal/notices.ts";

/** How long to wait before reporting: the nodes of a cluster may be started together. */
const patienceMs = 5_000;

interface Silence {
  readonly since: number;
  readonly wasRefused: boolean;
  isReported: boolean;
}

export class Seeds {
  readonly #node: string;
  readonly #notice: Notice;
  /** Null while no attempt at this address has failed. */
  readonly #addresses: Map<string, Silence | null>;

  constructor(node: string, addresses: readonly string[], notice: Notice) {
    this.#node = node;
    this.#notice = notice;
    this.#addresses = new Map(addresses.map((address) => [address, null]));
  }

  add(address: string): void {
    if (!this.#addresses.has(address)) this.#addresses.set(address, null);
  }

  /** An attempt ended without reaching a node; `why` says how. A refusal has a notice of its own, elsewhere. */
  failed(address: string, why: string, now: number, wasRefused = false): void {
    const silence = this.#addresses.get(address);
    if (silence === undefined) return;
    if (silence?.wasRefused !== wasRefused) {
      this.#addresses.set(address, { since: now, wasRefused, isReported: silence?.isReported ?? false });
      return;
    }
    if (wasRefused || silence.isReported || now - silence.since < patienceMs) return;
    silence.isReported = true;
    this.#notice(
      `No node responds at ${address} (${why}): ${this.#node} keeps trying. Check the address, and that a node runs there.`,
    );
  }

  answered(address: string): void {
    if (!this.#addresses.has(address)) return;
    if (this.#addresses.get(address)?.isReported)
      this.#notice(`A node responds at ${address} now.`, { level: "info" });
    this.#addresses.set(address, null);
  }

  /** A sentence that explains why this node is alone; "" when the seeds do not explain it. */
  get trouble(): string {
    const silent = [...this.#addresses].filter(([, silence]) => silence !== null).map(([address]) => address);
    if (silent.length === 0) return "";
    const refusing = silent.filter((address) => this.#addresses.get(address)!.wasRefused);
    return refusing.length > 0
      ? ` ${this.#node} is trying to join through ${refusing.join(" and ")}, but the connection is refused: its log says why.`
      : ` ${this.#node} is trying to join through ${silent.join(" and ")}, where no node responds: check the address.`;
  }
}
