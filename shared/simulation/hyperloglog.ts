/**
 * A sketch estimates how many different things were added to it, in 1,024 characters: HyperLogLog (Flajolet, Fusy,
 * Gandouet and Meunier 2007). The standard error is 3 %. The union of sketches is the sketch of all their things, in any
 * order and with any overlap, so batches and shards can each keep their own.
 */
const size = 1_024;
/** A register is written as one character, from "0" on. */
const zero = 48;

export const sketchPattern = new RegExp(`^[0-Q]{${size}}$`);

export class HyperLogLog {
  readonly #registers = new Uint8Array(size);

  /** A thing is known by two independent hashes of 32 bits. */
  add(first: number, second: number): void {
    this.#raise(first & (size - 1), Math.clz32(second) + 1);
  }

  /** Adds all things of the sketch that has this text. */
  addAll(text: string): void {
    for (let at = 0; at < size; at++) this.#raise(at, text.charCodeAt(at) - zero);
  }

  #raise(at: number, rank: number): void {
    if (rank > this.#registers[at]!) this.#registers[at] = rank;
  }

  get text(): string {
    return String.fromCharCode(...this.#registers.map((rank) => rank + zero));
  }

  /** Ertl's estimator (2017, section 3), which needs no other formula for small counts, and never falls as things are added. */
  get estimate(): number {
    let [empty, sum] = [0, 0];
    for (const rank of this.#registers) {
      if (rank === 0) empty += 1;
      else sum += 2 ** -rank;
    }
    return empty === size ? 0 : Math.round(size ** 2 / (2 * Math.LN2) / (size * sigma(empty / size) + sum));
  }
}

function sigma(share: number): number {
  let sum = share;
  for (let [power, weight] = [share ** 2, 1]; power > 0; power **= 2, weight *= 2) sum += power * weight;
  return sum;
}
