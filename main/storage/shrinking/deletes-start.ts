/**
 * Follows where in the log the recent deletes began. The log from there stays when a node gives disk space back, so a
 * subscriber that was up to date before them can resume.
 *
 * They began at the point since which the data has lost the most bytes beyond those that the log has gained. So writes
 * between the deletes do not move that point, unless they outweigh them.
 */

/** So much log before that point stays too: a short value frees less than its delete takes. */
const marginBytes = 256 * 1024;
/** Once the space is given back, so many bytes of log and data end the deletes. Until then, further ones belong to them. */
const pauseBytesMax = 4 * 1024 * 1024;

export class DeletesStart {
  readonly #dataBytes: () => number;
  readonly #loggedBytes: () => number;
  /** `loggedBytes` at the start of the deletes. */
  #start: number;
  /** The sum of both sizes at which the start moves on. */
  #limit: number;

  /** `loggedBytes` also counts what was dropped. `bytesSince`: as the last life has left it. */
  constructor(dataBytes: () => number, loggedBytes: () => number, bytesSince: number) {
    this.#dataBytes = dataBytes;
    this.#loggedBytes = loggedBytes;
    this.#start = loggedBytes() - bytesSince;
    this.#limit = this.#sum + pauseBytesMax;
  }

  /** The size of the log since the deletes began. */
  get bytesSince(): number {
    return this.#loggedBytes() - this.#start;
  }

  committed(): void {
    const sum = this.#sum;
    if (sum < this.#limit) return;
    this.#limit = sum;
    this.#start = this.#loggedBytes();
  }

  /** Call it when space is given back. Returns the `loggedBytes` from which the log must stay. */
  settle(): number {
    this.#limit = Math.min(this.#limit, this.#sum + pauseBytesMax);
    return this.#start - marginBytes;
  }

  get #sum(): number {
    return this.#dataBytes() + this.#loggedBytes();
  }
}
