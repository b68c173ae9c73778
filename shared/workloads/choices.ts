/**
 * The choices of a user's workload for one operation: its random numbers, and the earlier answers that it has used.
 *
 * A smaller run must not copy an input, which may hold an id that only the first run gave out. It calls the user's
 * functions again, with the same choices where they still fit, and with all the true answers of the new run. So the
 * workload could have drawn each repeated operation. A wrong guess of what an input has used only costs a try.
 */
import { type Draw, shuffledBy } from "../draw.ts";
import { memoise } from "../memoise.ts";
import type { WorkloadDraw } from "./define.ts";
import type { Invocation, Origin } from "./types.ts";

export type Answer = ReturnType<WorkloadDraw["answered"]>[number];

/** What the operations of one run share. */
export interface Drawing {
  readonly random: Draw;
  /** The numbers of the answered operations. */
  readonly ids: Map<unknown, number>;
  lastUnique: number;
  /** The numbers that `unique()` has given. A replay may ask for them in another order. */
  readonly given: Set<number>;
  /** `unique()` skips these. */
  readonly taken: Set<number>;
  answered(f: string): readonly Answer[];
}

/** A value is looked for in so many of the latest answers of a kind. */
const searchedMax = 200;

function leavesOf(value: unknown): string[] {
  if (typeof value === "string" || typeof value === "number") return [String(value)];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(leavesOf) : [];
}

const valuesIn = memoise((answer: Answer) => new Set(leavesOf(answer)));

/** Whether the item is the answer, or holds only values of it. */
function belongsTo(item: unknown, answer: Answer): boolean {
  const leaves = item === answer ? null : leavesOf(item);
  return leaves === null || (leaves.length > 0 && leaves.every((leaf) => valuesIn(answer).has(leaf)));
}

/** Draws are whole numbers, so a fraction is kept in these parts of 1. */
const fractionParts = 1_000_000;

export class Choices {
  readonly #drawing: Drawing;
  /** The earlier draws that have not been repeated yet. */
  readonly #earlier: number[];
  readonly #earlierPicks: readonly number[] | undefined;
  /** This run's answers to the operations that were used before, by their ids. */
  readonly #used: Map<number, Answer>;
  readonly #draws: number[] = [];
  readonly #seen = new Set<readonly Answer[]>();
  /** The items that `one` and `two` have picked since the first look at the answers. */
  readonly #picked: unknown[] = [];

  constructor(drawing: Drawing, { draws = [], uses = [], picks }: Origin = {}) {
    const answerTo = (id: number) =>
      [...drawing.ids].flatMap(([answer, own]) => (own === id ? [[id, answer as Answer] as const] : []));
    this.#drawing = drawing;
    this.#earlier = [...draws];
    this.#earlierPicks = picks;
    this.#used = new Map(uses.flatMap(answerTo));
  }

  /** What the user's functions get. */
  get draw(): WorkloadDraw & Draw {
    const drawing = this.#drawing;
    const { random } = drawing;
    return {
      below: (end) => this.#below(end),
      between: (low, high) => this.#number(low, high, random.between(low, high)),
      share: (low, high) => this.#fraction(low, high, random.share(low, high)),
      exponential: (mean) => this.#fraction(0, Infinity, random.exponential(mean)),
      chance: (share) => this.#number(Math.floor(share), Math.ceil(share), Number(random.chance(share))) > 0,
      weighted: (weights) => {
        const fresh = random.weighted(weights);
        const names = (Object.keys(weights) as (typeof fresh)[]).filter((name) => weights[name] > 0);
        return names[this.#number(0, names.length - 1, names.indexOf(fresh))]!;
      },
      one: (items) => items[this.#indexIn(items)]!,
      two: (items) => {
        const first = this.#indexIn(items);
        const others = [...items.slice(first + 1), ...items.slice(0, first)];
        return [items[first]!, [...others, items[first]!][this.#indexIn(others)]!];
      },
      shuffled: (items) => this.#shuffled(items),
      unique: () => this.#unique(),
      answered: (f) => {
        this.#seen.add(drawing.answered(f));
        return [...drawing.answered(f)];
      },
    };
  }

  /** It has used the answers that it picked, or else those that have its values, or else the latest that it saw. */
  originOf({ key, value }: Invocation): Origin {
    const { ids } = this.#drawing;
    const seen = [...this.#seen];
    const recent = seen.flatMap((answers) => answers.slice(-searchedMax));
    const alike = leavesOf([key, value]).map((leaf) => recent.findLast((each) => valuesIn(each).has(leaf)));
    const used = [this.#picked, alike, seen.map((answers) => answers.at(-1))]
      .map((items) => [...new Set(items)].filter((item): item is Answer => ids.has(item)))
      .find((answers) => answers.length > 0);
    if (used === undefined) return { draws: this.#draws };
    const picks = this.#picked.map(
      (item) => ids.get(item) ?? ids.get(used.find((answer) => belongsTo(item, answer))) ?? 0,
    );
    const uses = used.map((answer) => ids.get(answer)!);
    return { draws: this.#draws, uses, ...(picks.length > 0 && { picks }) };
  }

  #recorded(draw: number): number {
    this.#draws.push(draw);
    return draw;
  }

  /** The earlier choice if it lies within the bounds, or else `fresh`. */
  #number(low: number, high: number, fresh: number): number {
    const earlier = this.#earlier.shift();
    return this.#recorded(earlier !== undefined && earlier >= low && earlier <= high ? earlier : fresh);
  }

  #fraction(low: number, high: number, fresh: number): number {
    const parts = (value: number) => Math.round(value * fractionParts);
    return this.#number(parts(low), parts(high), parts(fresh)) / fractionParts;
  }

  #below(end: number): number {
    return this.#number(0, end - 1, this.#drawing.random.below(end));
  }

  #unique(): number {
    const drawing = this.#drawing;
    let number = this.#earlier.shift() ?? 0;
    if (number < 1 || drawing.given.has(number)) {
      number = drawing.lastUnique + 1;
      while (drawing.taken.has(number)) number += 1;
    }
    drawing.given.add(number);
    drawing.lastUnique = Math.max(drawing.lastUnique, number);
    return this.#recorded(number);
  }

  /** A list of answers is shorter in a smaller run, so an answer is found by what it is, and not by its place. */
  #indexIn(items: readonly unknown[]): number {
    const earlier = this.#earlier[0];
    const drawn = this.#below(items.length);
    if (this.#seen.size === 0) return drawn;
    const places = this.#placesOfPick(items);
    // A list may join the parts of many answers, such as the two members of each team.
    const place = earlier ?? drawn;
    const index = places.includes(place) ? place : (places[place % places.length] ?? drawn);
    this.#draws[this.#draws.length - 1] = index;
    this.#picked.push(items[index]);
    return index;
  }

  /** Where the list has the answer from which this pick has come before, or parts of it. */
  #placesOfPick(items: readonly unknown[]): number[] {
    const id = this.#earlierPicks?.[this.#picked.length];
    // Scenarios of earlier releases have no `picks`. Then each used answer is picked once.
    const answers = [...this.#used].filter(([own, answer]) =>
      id === undefined ? !this.#picked.some((item) => belongsTo(item, answer)) : own === id,
    );
    for (const [, answer] of answers) {
      if (items.includes(answer)) return [items.indexOf(answer)];
      const places = [...items.keys()].filter((index) => belongsTo(items[index], answer));
      if (places.length > 0) return places;
    }
    return [];
  }

  /**
   * A shuffle takes a draw for each item but one, and a list of answers has another length in another run. So a
   * negative draw comes first, which tells the length. Without it, all later choices would get the wrong draws.
   */
  #shuffled<Item>(items: readonly Item[]): Item[] {
    const [mark = 0] = this.#earlier;
    const earlierLength = mark < 0 && this.#seen.size > 0 ? -this.#earlier.shift()! - 1 : items.length;
    if (this.#seen.size > 0) this.#recorded(-items.length - 1);
    if (earlierLength === items.length) return shuffledBy((end) => this.#below(end), items);
    this.#earlier.splice(0, Math.max(0, earlierLength - 1));
    // The earlier order does not fit. An input mostly takes the first items, so the used answers come first.
    const used = [...this.#used.values()];
    const rankOf = (item: Item) => {
      const rank = used.findIndex((answer) => belongsTo(item, answer));
      return rank < 0 ? used.length : rank;
    };
    const ranked = items.toSorted((a, b) => rankOf(a) - rankOf(b));
    // The draws of a shuffle that gives this order, for the next replay.
    const mixed = [...items];
    for (let last = mixed.length - 1; last > 0; last--) {
      const other = this.#recorded(mixed.indexOf(ranked[last]!));
      [mixed[last], mixed[other]] = [mixed[other]!, mixed[last]!];
    }
    return mixed;
  }
}
