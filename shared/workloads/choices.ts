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

export class Choices {
  readonly #drawing: Drawing;
  readonly #earlier: readonly number[];
  /** This run's answers to the operations that were used before, until they are picked. */
  readonly #wanted: Set<Answer>;
  readonly #draws: number[] = [];
  readonly #seen = new Set<readonly Answer[]>();
  readonly #picked: unknown[] = [];

  constructor(drawing: Drawing, { draws = [], uses = [] }: Origin = {}) {
    const answerTo = (id: number) =>
      [...drawing.ids].flatMap(([answer, own]) => (own === id ? [answer] : []));
    this.#drawing = drawing;
    this.#earlier = draws;
    this.#wanted = new Set(uses.flatMap(answerTo) as Answer[]);
  }

  /** What the user's functions get. */
  get draw(): WorkloadDraw {
    const drawing = this.#drawing;
    const { random } = drawing;
    return {
      ...random,
      below: (end) => this.#below(end),
      between: (low, high) => this.#number(low, high, random.between(low, high)),
      chance: (share) => this.#number(Math.floor(share), Math.ceil(share), Number(random.chance(share))) > 0,
      one: (items) => items[this.#indexIn(items)]!,
      two: (items) => {
        const first = this.#indexIn(items);
        const others = [...items.slice(first + 1), ...items.slice(0, first)];
        return [items[first]!, [...others, items[first]!][this.#indexIn(others)]!];
      },
      shuffled: (items) => shuffledBy((end) => this.#below(end), items),
      unique: () => {
        let fresh = drawing.lastUnique + 1;
        while (drawing.taken.has(fresh)) fresh += 1;
        return (drawing.lastUnique = this.#number(drawing.lastUnique + 1, Infinity, fresh));
      },
      answered: (f) => {
        this.#seen.add(drawing.answered(f));
        return [...drawing.answered(f)];
      },
    };
  }

  /** It has used the answers that it picked, or else those that have its values, or else the latest that it saw. */
  originOf({ key, value }: Invocation): Origin {
    const seen = [...this.#seen];
    const recent = seen.flatMap((answers) => answers.slice(-searchedMax));
    const alike = leavesOf([key, value]).map((leaf) => recent.findLast((each) => valuesIn(each).has(leaf)));
    const uses = [this.#picked, alike, seen.map((answers) => answers.at(-1))]
      .map((answers) => answers.flatMap((answer) => this.#drawing.ids.get(answer) ?? []))
      .find((ids) => ids.length > 0);
    return { draws: this.#draws, ...(uses && { uses: [...new Set(uses)] }) };
  }

  /** The earlier choice if it lies within the bounds, or else `fresh`. */
  #number(low: number, high: number, fresh: number): number {
    const earlier = this.#earlier[this.#draws.length];
    this.#draws.push(earlier !== undefined && earlier >= low && earlier <= high ? earlier : fresh);
    return this.#draws.at(-1)!;
  }

  #below(end: number): number {
    return this.#number(0, end - 1, this.#drawing.random.below(end));
  }

  /** A list of answers is shorter in a smaller run, so an answer is found by what it is, and not by its place. */
  #indexIn(items: readonly unknown[]): number {
    let index = this.#below(items.length);
    for (const answer of this.#seen.size > 0 ? this.#wanted : []) {
      const isPart = (item: unknown) => leavesOf(item).every((leaf) => valuesIn(answer).has(leaf));
      const found = items.includes(answer) ? items.indexOf(answer) : items.findIndex(isPart);
      if (found < 0) continue;
      this.#wanted.delete(answer);
      index = found;
      break;
    }
    this.#picked.push(items[index]);
    return index;
  }
}
