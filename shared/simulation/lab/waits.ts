/** Promises and timers on virtual time. They go on only while the host advances the time. */
import { LabError } from "../../contract/errors.ts";
import type { VirtualTime } from "../virtual-time.ts";

type Begin<Value> = (resolve: (value: Value) => void, reject: (error: LabError) => void) => void;

const ended = () => new LabError("wrong_state", "The cluster has ended before this was done.", false);

export class Waits {
  readonly #time: VirtualTime;
  readonly #rejects = new Set<(error: LabError) => void>();
  #isEnded = false;

  constructor(time: VirtualTime) {
    this.#time = time;
  }

  /** Like `new Promise`, but it is rejected when the time ends first. */
  async until<Value>(begin: Begin<Value>): Promise<Value> {
    if (this.#isEnded) throw ended();
    const { promise, resolve, reject } = Promise.withResolvers<Value>();
    this.#rejects.add(reject);
    try {
      begin(resolve, reject);
      return await promise;
    } finally {
      this.#rejects.delete(reject);
    }
  }

  readonly sleep = (ms: number): Promise<void> => this.until((resolve) => this.#after(ms, resolve));

  /** Calls `beat` at this interval, until the returned function is called. */
  readonly every = (ms: number, beat: () => void): (() => void) => {
    let isOver = false;
    const next = () => {
      if (isOver) return;
      beat();
      this.#after(ms, next);
    };
    this.#after(ms, next);
    return () => void (isOver = true);
  };

  /** The time will not be advanced any more. */
  end(): void {
    this.#isEnded = true;
    for (const reject of this.#rejects) reject(ended());
  }

  #after(ms: number, action: () => void): void {
    this.#time.after(Math.round(ms * 1_000), action);
  }
}
