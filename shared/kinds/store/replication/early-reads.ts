/**
 * Causal reads that came too early: no reachable replica has all writes that their client has seen.
 *
 * Each read is repeated regularly, because a write that is under way arrives soon. After some time it is given up,
 * because a replica that has the write may be cut off for long.
 *
 * Source: Terry et al. 1994, "Session Guarantees for Weakly Consistent Replicated Data", §4 (a server that is not yet
 * recent enough waits, or says so).
 */
import type { TimeMs } from "../../../ids.ts";
import { none } from "../../../lists.ts";
import type { Pending } from "./pending.ts";
import type { ReplicationConfig } from "./types.ts";

const askAgainAfter: TimeMs = 50;

export interface EarlyRead extends Pending {
  /** When the read is repeated; null when it did not come too early. */
  askAt: TimeMs | null;
}

export class EarlyReads<Read extends EarlyRead> {
  readonly #config: ReplicationConfig;
  readonly #reads = new Set<Read>();
  /** A lower bound of the next `askAt`; Infinity when no read waits. */
  #deadline: TimeMs = Infinity;

  constructor(config: ReplicationConfig) {
    this.#config = config;
  }

  get deadline(): TimeMs {
    return this.#deadline;
  }

  /** Repeats the read after `askAgainAfter`. */
  wait(read: Read, now: TimeMs): void {
    this.#reads.add(read);
    read.askAt = Math.min(now + askAgainAfter, this.#waitEndsAt(read));
    this.#deadline = Math.min(this.#deadline, read.askAt);
  }

  /** The read has its result or was given up. */
  delete(read: Read): void {
    if (read.askAt === null) return;
    this.#reads.delete(read);
    read.askAt = null;
  }

  isOverFor(read: Read, now: TimeMs): boolean {
    return now >= this.#waitEndsAt(read);
  }

  /** The reads that must be repeated or given up now. */
  due(now: TimeMs): readonly Read[] {
    if (now < this.#deadline) return none;
    const due: Read[] = [];
    let earliest = Infinity;
    for (const read of this.#reads) {
      if (read.askAt! <= now) due.push(read);
      else earliest = Math.min(earliest, read.askAt!);
    }
    this.#deadline = earliest;
    return due;
  }

  #waitEndsAt({ deadline, request }: Read): TimeMs {
    const longest = this.#config.requestTimeout;
    return deadline - longest + Math.min(request.waitFor ?? longest, longest);
  }
}
