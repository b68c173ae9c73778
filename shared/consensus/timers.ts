/** The periods of Raft. All follow from the election timeout, so they cannot be set against each other. */
import type { TimeMs } from "../ids.ts";

export class Timers {
  readonly #configured: TimeMs;
  /** The shortest time that a follower waits for its leader. */
  election: TimeMs;

  constructor(electionTimeout: TimeMs) {
    this.#configured = this.election = electionTimeout;
  }

  /** Two heartbeats in a row may be lost without an election. */
  get heartbeat(): TimeMs {
    return this.election / 4;
  }

  /** How long a leader waits for a quorum: as long as the most patient follower waits for the leader. */
  get quorum(): TimeMs {
    return 2 * this.election;
  }

  /** Makes the periods long enough for slow links. They never get shorter than configured, which a lease relies on. */
  allowFor(roundTrip: TimeMs): void {
    this.election = Math.max(this.#configured, 3 * roundTrip);
  }
}
