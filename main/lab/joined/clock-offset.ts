/**
 * The offset of a node's clock from the lab's, estimated from pings.
 *
 * The node read its clock somewhere between the ping and the pong, so half of the round trip bounds the error. Queues
 * only ever lengthen a trip, so the shortest of the recent trips is the best. Old ones are dropped, because clocks drift.
 *
 * Source: Cristian 1989, "Probabilistic clock synchronization"; the clock filter of NTP (RFC 5905, §10).
 */
export interface ClockOffset {
  /** The node's time minus the lab's. */
  readonly ms: number;
  /** The true offset is within this of `ms`. */
  readonly errorMs: number;
}

const samplesMax = 30;

export class OffsetEstimate {
  readonly #samples: ClockOffset[] = [];

  get count(): number {
    return this.#samples.length;
  }

  /** It needs at least one sample. */
  get best(): ClockOffset {
    return this.#samples.reduce((best, each) => (each.errorMs < best.errorMs ? each : best));
  }

  /** `sentAt` and `receivedAt` are times of the lab. */
  add(sentAt: number, nodeAt: number, receivedAt: number): void {
    this.#samples.push({ ms: nodeAt - (sentAt + receivedAt) / 2, errorMs: (receivedAt - sentAt) / 2 });
    if (this.#samples.length > samplesMax) this.#samples.shift();
  }
}
