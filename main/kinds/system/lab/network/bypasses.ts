/**
 * The watch for bypasses: connections from one node to a private port of another. They make a healthy cluster that
 * ignores every cut. A server does that when it advertises the port on which it listens, and not the lab's.
 */
import type { Owners } from "./owners/owners.ts";
import type { SocketRow } from "./owners/table.ts";

const intervalMs = 1_000;
/** Where a reading is slow, the watch rests this many times as long. */
const restFactor = 20;

export class BypassWatch {
  readonly #owners: Owners;
  readonly #ports: ReadonlySet<number>;
  readonly #onCaller: (node: string, port: number) => void;
  readonly #lookFurther: () => Promise<void>;
  /** The connections of the last reading, whose owners need no second search. */
  #seen = new Set<string>();
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  /** `onCaller` also hears of a node that dials its own port. `lookFurther` is a part of each look, and must not reject. */
  constructor(
    owners: Owners,
    ports: ReadonlySet<number>,
    onCaller: (node: string, port: number) => void,
    lookFurther: () => Promise<void>,
  ) {
    this.#lookFurther = lookFurther;
    this.#owners = owners;
    this.#ports = ports;
    this.#onCaller = onCaller;
    if (ports.size > 0) this.#rest(intervalMs);
  }

  /** Never rejects: the look-up of senders reports a table that cannot be read. */
  async look(): Promise<void> {
    const seen = new Set<string>();
    const isKnown = ({ localPort, remotePort, holder }: SocketRow) => {
      const key = `${localPort} ${remotePort} ${holder}`;
      seen.add(key);
      return this.#seen.has(key);
    };
    const callers = await this.#owners.callersOf(this.#ports, isKnown).catch(() => []);
    this.#seen = seen;
    if (this.#isClosed) return;
    for (const { node, row } of callers) if (node !== null) this.#onCaller(node, row.remotePort);
    await this.#lookFurther();
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
  }

  #rest(ms: number): void {
    this.#timer = setTimeout(() => void this.#lookAndRest(), ms);
  }

  async #lookAndRest(): Promise<void> {
    const began = performance.now();
    await this.look();
    const restMs = Math.min(10 * intervalMs, restFactor * (performance.now() - began));
    if (!this.#isClosed) this.#rest(Math.max(intervalMs, restMs));
  }
}
