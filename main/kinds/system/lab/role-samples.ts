/** Asks the driver for the role of one node, again and again, and records each change. One question is open at a time. */
import { setTimeout as wait } from "node:timers/promises";
import type { NodeId } from "../../../../shared/ids.ts";
import type { DriverHost } from "./driver/types.ts";
import type { SystemTrace } from "./trace.ts";

const restMs = 120;

export class RoleSamples {
  /** Null while the node does not answer. */
  latest: string | null = null;
  /** Resolves after the first sample. */
  readonly first: Promise<void>;
  readonly #node: NodeId;
  readonly #driver: DriverHost;
  readonly #trace: SystemTrace;
  readonly #signal: AbortSignal;
  #isPaused = false;
  #pauses = 0;

  /** It goes on until `signal` aborts. */
  constructor(node: NodeId, driver: DriverHost, trace: SystemTrace, signal: AbortSignal) {
    this.#node = node;
    this.#driver = driver;
    this.#trace = trace;
    this.#signal = signal;
    this.first = this.#sample();
    void this.#keepSampling();
  }

  /** A paused node keeps its belief. Questions would only pile up before it. */
  setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused;
    this.#pauses += 1;
  }

  async #keepSampling(): Promise<void> {
    await this.first;
    while (!this.#signal.aborted) {
      await wait(restMs, undefined, { ref: false });
      if (!this.#isPaused && !this.#signal.aborted) await this.#sample();
    }
  }

  async #sample(): Promise<void> {
    const pauses = this.#pauses;
    const role = await this.#driver.role(this.#node);
    if (this.#signal.aborted || pauses !== this.#pauses || role === this.latest) return;
    this.latest = role;
    this.#trace.local(this.#node, "role", { role });
  }
}
