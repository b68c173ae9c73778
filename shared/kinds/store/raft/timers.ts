/** The periods of Raft. All follow from the election timeout, so they cannot be set against each other. */
import type { TimeMs } from "../../../ids.ts";

/** One failed election is an ordinary split vote. */
const failuresTolerated = 1;
const backoffMax = 8;

export class Timers {
  #configured: TimeMs;
  /** The shortest time that a follower waits for its leader. */
  election: TimeMs;
  /** How many terms in a row, before the present one, ended without a commit. */
  failedElections = 0;

  constructor(electionTimeout: TimeMs) {
    this.#configured = this.election = electionTimeout;
  }

  /** Two heartbeats in a row may be lost without an election. */
  get heartbeat(): TimeMs {
    return this.election / 4;
  }

  /**
   * How long a follower waits in this term. Where a vote takes longer than the election timeout, as on slow disks, no
   * election ends in time, so the wait doubles. It stays so for the winner's term, whose entries are just as slow.
   * Heartbeats keep their pace, because other members may have counted fewer failures.
   */
  get patience(): TimeMs {
    if (this.failedElections <= failuresTolerated) return this.election;
    return this.election * Math.min(backoffMax, 2 ** (this.failedElections - failuresTolerated));
  }

  /** How long a leader waits for a quorum: as long as the most patient follower waits for the leader. */
  get quorum(): TimeMs {
    return 2 * this.patience;
  }

  /** Lowers the configured timeout. It takes effect with the next `allowFor`. */
  limit(electionTimeout: TimeMs): void {
    this.#configured = Math.min(this.#configured, electionTimeout);
  }

  /** Makes the periods long enough for slow links. They never get shorter than configured, which a lease relies on. */
  allowFor(roundTrip: TimeMs): void {
    this.election = Math.max(this.#configured, 3 * roundTrip);
  }
}
