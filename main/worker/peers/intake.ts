/**
 * Backpressure on peers: limits the bytes of messages that one turn of the host takes in. A message stays in memory
 * until its turn is durable, and a few compressed bytes on the wire can be megabytes.
 *
 * Above the limit, a connection is not read until the next turn begins. No message is dropped or reordered. The next turn
 * waits only for this node's disk, and never for a peer, so two overloaded nodes cannot block each other. Each connection
 * also has a small allowance in every turn, so that one busy peer does not delay the heartbeats and votes of the others.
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
  readonly #bytesMax: number;
  readonly #endTurn: () => void;
  #bytes = 0;
  #turn = 0;
  readonly #waiting: (() => void)[] = [];

  /** `endTurn` must lead to `turnBegan`, even if the messages have changed nothing. */
  constructor(bytesMax: number, endTurn: () => void) {
    this.#bytesMax = bytesMax;
    this.#endTurn = endTurn;
  }

  turnBegan(): void {
    this.#bytes = 0;
    this.#turn += 1;
    if (this.#waiting.length === 0) return;
    // The connection that went first has filled the intake and waited first. It goes last now.
    for (const resume of this.#waiting.splice(0).reverse()) setImmediate(resume);
  }

  open(): Inlet {
    let [turn, own] = [this.#turn, 0];
    const hasRoom = (): boolean =>
      this.#bytes < this.#bytesMax || turn !== this.#turn || own < allowanceBytes;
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
}
