/**
 * The broadcasts of each origin that were delivered here: all up to a number, and some beyond a gap.
 *
 * Deliveries in the sender's order never leave a gap, so one counter per origin is enough for them. Other deliveries
 * may leave gaps, and a lost message leaves one for ever. So the list of numbers beyond a gap has a limit.
 */
import type { VectorClock } from "../../../clock/vector-clock.ts";
import type { NodeId } from "../../../ids.ts";

/**
 * Numbers remembered beyond a gap, per origin. With one more, the gap counts as lost, and its broadcasts are ignored if
 * they still arrive.
 */
const aheadMax = 1_000;

export class Delivered {
  #through: VectorClock;
  #ahead: Readonly<Record<string, readonly number[]>>;

  constructor(through: VectorClock, ahead: Readonly<Record<string, readonly number[]>>) {
    this.#through = through;
    this.#ahead = ahead;
  }

  /** For each origin, the number up to which all broadcasts were delivered. */
  get through(): VectorClock {
    return this.#through;
  }

  get ahead(): Readonly<Record<string, readonly number[]>> {
    return this.#ahead;
  }

  has(origin: NodeId, number: number): boolean {
    return number <= (this.#through[origin] ?? 0) || (this.#ahead[origin]?.includes(number) ?? false);
  }

  /** The highest delivered number for each origin. */
  highest(): VectorClock {
    const highest: Record<string, number> = { ...this.#through };
    for (const [origin, numbers] of Object.entries(this.#ahead)) highest[origin] = numbers.at(-1)!;
    return highest;
  }

  add(origin: NodeId, number: number): void {
    if (this.has(origin, number)) return;
    const { [origin]: numbers = [], ...others } = this.#ahead;
    const ahead = [...numbers, number].sort((a, b) => a - b);
    let through = this.#through[origin] ?? 0;
    if (ahead.length > aheadMax) through = ahead[0]! - 1;
    while (ahead[0] === through + 1) through = ahead.shift()!;
    if (through > 0) this.#through = { ...this.#through, [origin]: through };
    this.#ahead = ahead.length === 0 ? others : { ...others, [origin]: ahead };
  }
}
