/** Draws random values from one random source. */
import { memoise } from "./memoise.ts";
import { createRandom, type Random } from "./random.ts";

export interface Draw {
  /** A whole number from 0 up to, but not including, `end`. */
  below(end: number): number;
  /** A whole number from `low` to `high`, for example milliseconds. */
  between(low: number, high: number): number;
  /** A share from `low` to `high` in whole hundredths, so that it is short in a file. */
  share(low: number, high: number): number;
  /** True with this probability. */
  chance(probability: number): boolean;
  exponential(mean: number): number;
  one<Item>(items: readonly Item[]): Item;
  /** Two different items. */
  two<Item>(items: readonly Item[]): readonly [Item, Item];
  shuffled<Item>(items: readonly Item[]): Item[];
  /** A name, with a probability according to its weight. At least one weight must be above zero. */
  weighted<Name extends string>(weights: Readonly<Record<Name, number>>): Name;
}

const weightsAboveZero = memoise((weights: Readonly<Record<string, number>>) =>
  Object.entries(weights).filter(([, weight]) => weight > 0),
);

/** Source: Fisher and Yates; Durstenfeld 1964, "Algorithm 235: Random permutation". */
export function shuffledBy<Item>(below: Draw["below"], items: readonly Item[]): Item[] {
  const mixed = [...items];
  for (let last = mixed.length - 1; last > 0; last--) {
    const other = below(last + 1);
    [mixed[last], mixed[other]] = [mixed[other]!, mixed[last]!];
  }
  return mixed;
}

export const drawFrom = (seed: number): Draw => drawOf(createRandom(seed));

export function drawOf(random: Random): Draw {
  const below = (end: number) => Math.floor(random() * end);
  const between = (low: number, high: number) => {
    const least = Math.ceil(low);
    return least + below(Math.max(1, Math.floor(high) - least + 1));
  };
  return {
    below,
    between,
    share: (low, high) => between(Math.round(low * 100), Math.round(high * 100)) / 100,
    chance: (probability) => random() < probability,
    exponential: (mean) => -mean * Math.log(1 - random()),
    one: (items) => items[below(items.length)]!,
    two: (items) => {
      const first = below(items.length);
      const second = (first + 1 + below(items.length - 1)) % items.length;
      return [items[first]!, items[second]!];
    },
    shuffled: (items) => shuffledBy(below, items),
    weighted: (weights) => {
      const names = weightsAboveZero(weights);
      let rest = random() * names.reduce((sum, [, weight]) => sum + weight, 0);
      for (const [name, weight] of names) {
        rest -= weight;
        if (rest < 0) return name as keyof typeof weights;
      }
      return names.at(-1)![0] as keyof typeof weights;
    },
  };
}
