/**
 * A sample of the states in which a bound has cut a run that may be stuck. It has those with the least fingerprints, so it
 * does not depend on the order in which threads find them.
 */
import type { Fingerprint } from "./fingerprints.ts";

const sampleMax = 20;

const order = (a: Fingerprint, b: Fingerprint): number => a[0] - b[0] || a[1] - b[1];

export class CutStates {
  #all: readonly Fingerprint[] = [];

  get all(): readonly Fingerprint[] {
    return this.#all;
  }

  /** False for nearly every state, so ask this before anything that costs time. */
  wants(low: number): boolean {
    return this.#all.length < sampleMax || low < this.#all.at(-1)![0];
  }

  add(state: Fingerprint): void {
    if (this.#all.every((other) => order(other, state) !== 0))
      this.#all = [...this.#all, state].sort(order).slice(0, sampleMax);
  }
}
