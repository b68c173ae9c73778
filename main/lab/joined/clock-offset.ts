/**
 * The offset of a node's clock from the lab's, estimated from pings.
 *
 * The node read its clock somewhere between the ping and the pong, so half of the round trip bounds the error. Queues
 * only ever lengthen a trip, so the shortest trip is kept. Its error grows with its age, because clocks drift. So a
 * connection whose pongs wait behind many events keeps a good estimate, and an idle one renews it often.
 *
 * Source: Cristian 1989, "Probabilistic clock synchronization"; the dispersion of NTP (RFC 5905, §10).
 */
export interface ClockOffset {
  /** The node's time minus the lab's. */
  readonly ms: number;
  /** The true offset is within this of `ms`. */
  readonly errorMs: number;
}

/** How fast two clocks may drift apart: 200 parts per million. */
const driftMax = 2e-4;

export class OffsetEstimate {
  /** The number of pings so far. */
  count = 0;
  best: ClockOffset = { ms: 0, errorMs: Infinity };
  #bestAt = 0;

  /** `sentAt` and `receivedAt` are times of the lab. */
  add(sentAt: number, nodeAt: number, receivedAt: number): void {
    const sample = { ms: nodeAt - (sentAt + receivedAt) / 2, errorMs: (receivedAt - sentAt) / 2 };
    const aged = { ms: this.best.ms, errorMs: this.best.errorMs + (receivedAt - this.#bestAt) * driftMax };
    // One of the clocks has stood still, as in a machine that was suspended.
    const hasJumped = Math.abs(sample.ms - aged.ms) > sample.errorMs + aged.errorMs;
    this.best = hasJumped || sample.errorMs <= aged.errorMs ? sample : aged;
    this.#bestAt = receivedAt;
    this.count += 1;
  }
}
