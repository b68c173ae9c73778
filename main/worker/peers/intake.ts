/**
 * Backpressure on peers: limits the bytes of messages that one turn of the host takes in. A message stays in memory
 * until its turn is durable, and a few compressed bytes on the wire can be megabytes.
 *
 * A turn may always take a fixed amount, and more while the node has memory to spare, so that a slow disk gets large
 * batches. Above that, a connection is not read until the next turn begins. No message is dropped or reordered. The
 * next turn waits only for this node's disk, and never for a peer, so two overloaded nodes cannot block each other.
 * Each connection also has a small allowance in every turn, so that one busy peer does not delay the heartbeats and
 * votes of the others.
 */
const allowanceBytes = 64 * 1024;

/** One connection's use of the intake. */
export interface Inlet {
  readonly hasRoom: boolean;
  took(bytes: number): void;
  /** Calls `resume` once, soon after the next turn has begun. */
  wait(resume: () => void): void;
}

export class Intake {
  readonly #bytesMin: number;
  readonly #spareBytes: () => number;
  readonly #endTurn: () => void;
  #bytes = 0;
  /** Those of the turn before, which may still wait for the disk. */
  #earlierBytes = 0;
  #turn = 0;
  readonly #waiting: (() => void)[] = [];

  /** `endTurn` must lead to `turnBegan`, even if the messages have changed nothing. */
  constructor(bytesMin: number, spareBytes: () => number, endTurn: () => void) {
    this.#bytesMin = bytesMin;
    this.#spareBytes = spareBytes;
    this.#endTurn = endTurn;
  }

  /** The spare memory that it has taken. */
  get borrowedBytes(): number {
    return Math.max(0, this.#bytes - this.#bytesMin) + Math.max(0, this.#earlierBytes - this.#bytesMin);
  }

  turnBegan(): void {
    this.#earlierBytes = this.#bytes;
    this.#bytes = 0;
    this.#turn += 1;
    if (this.#waiting.length === 0) return;
    // The connection that went first has filled the intake and waited first. It goes last now.
    for (const resume of this.#waiting.splice(0).toReversed()) setImmediate(resume);
  }

  open(): Inlet {
    let [turn, own] = [this.#turn, 0];
    const hasRoom = (): boolean => this.#hasRoom || turn !== this.#turn || own < allowanceBytes;
    return {
      get hasRoom() {
        return hasRoom();
      },
      took: (bytes) => {
        own = (turn === this.#turn ? own : 0) + bytes;
        turn = this.#turn;
        this.#bytes += bytes;
      },
      wait: (resume) => {
        this.#waiting.push(resume);
        this.#endTurn();
      },
    };
  }

  /** Half of the spare memory, because a value may take twice its encoded size. */
  get #hasRoom(): boolean {
    return this.#bytes < this.#bytesMin || this.#bytes < this.#spareBytes() / 2;
  }
}
