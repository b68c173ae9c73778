/**
 * The outcome of each request, and the anomalies, by the second in which they began. A fact may be corrected later, as
 * when a node has answered and its client has given up all the same.
 *
 * With a limit, the oldest are forgotten. The facts of a span are then either whole or absent, and the sums
 * for the chart stay.
 */
import type { TimeMs } from "../../ids.ts";
import { areSame } from "../../lists.ts";
import { type ClientOutcome, type Fact, isOutcome } from "../impact/figures.ts";
import { type SessionChart, sumRequests } from "../impact/sums.ts";
import type { TimeSpan } from "../search/subject.ts";
import type { Cell, Journal, Table } from "./journal.ts";

/** After this time, each request has ended and its outcome is recorded. */
const settledMs = 30_000;

/** The ids of the facts that have changed in one second, the latest first. So any change makes it another object. */
interface Changes {
  readonly second: number;
  readonly id: string;
  readonly earlier: Changes | undefined;
}

type Summed = Pick<SessionChart, "sums" | "witnesses">;

const secondOf = (at: TimeMs): number => Math.floor(at / 1_000);

/** The id of the fact that the request with this id was a stale read. */
export const staleId = (request: string): string => `stale-${request}`;

export class Facts {
  /** Is called while the facts are still there. `isDue`: a span is about to lose some, and will get no more. */
  beforeForgetting: (isDue: (span: TimeSpan) => boolean) => void = () => undefined;
  readonly #factsMax: number;
  readonly #facts: Table<string, Fact>;
  readonly #seconds: Table<number, Changes>;
  readonly #keptFrom: Cell<TimeMs>;
  readonly #lastSecond: Cell<number>;
  #listed = new WeakMap<TimeSpan, { seconds: readonly Changes[]; facts: readonly Fact[] }>();
  readonly #ofSecond = new WeakMap<Changes, readonly Fact[]>();
  readonly #origin: TimeMs;
  readonly #forgotten: Cell<Summed | null>;

  /** `origin` is the time at which the session began. */
  constructor(journal: Journal, factsMax: number, origin: TimeMs) {
    this.#factsMax = factsMax;
    this.#origin = origin;
    this.#forgotten = journal.cell<Summed | null>(null);
    this.#facts = journal.table();
    this.#seconds = journal.table();
    this.#keptFrom = journal.cell(-Infinity);
    this.#lastSecond = journal.cell(-Infinity);
  }

  /** In no particular order. */
  get all(): Fact[] {
    return [...this.#facts.all.values()];
  }

  get(id: string): Fact | undefined {
    return this.#facts.get(id);
  }

  /** `isNew`: it corrects no earlier fact. Then it counts for the chart, even if it began in a forgotten time. */
  put(id: string, fact: Fact, isNew = false): void {
    if (fact.at < this.#keptFrom.value && !isNew && !this.#facts.all.has(id)) return;
    this.remove(id);
    this.#facts.set(id, fact);
    this.#note(id, fact);
    if (this.#facts.all.size > this.#factsMax) this.#forgetOldest();
  }

  remove(id: string): void {
    const known = this.#facts.delete(id);
    if (known !== undefined) this.#note(id, known);
  }

  /** In the order of time. Null if a part of the span is forgotten. For the same object `span`, the same array until a change. */
  within(span: TimeSpan): readonly Fact[] | null {
    if (span.from < this.#keptFrom.value) return null;
    const [seconds, known] = [this.#secondsIn(span), this.#listed.get(span)];
    if (known !== undefined && areSame(known.seconds, seconds)) return known.facts;
    const isWithin = ({ at }: Fact): boolean => span.from <= at && at < span.to;
    const facts: Fact[] = [];
    for (const [place, second] of seconds.entries()) {
      const own = this.#factsOf(second);
      for (const fact of place === 0 || place === seconds.length - 1 ? own.filter(isWithin) : own)
        facts.push(fact);
    }
    this.#listed.set(span, { seconds, facts });
    return facts;
  }

  /** A fact that was corrected may have moved to another second. */
  #factsOf(latest: Changes): readonly Fact[] {
    const known = this.#ofSecond.get(latest);
    if (known !== undefined) return known;
    const ids = new Set<string>();
    for (let each: Changes | undefined = latest; each !== undefined; each = each.earlier) ids.add(each.id);
    const facts = [...ids]
      .flatMap((id) => this.#facts.get(id) ?? [])
      .filter(({ at }) => secondOf(at) === latest.second)
      .sort((a, b) => a.at - b.at);
    if (latest.earlier !== undefined) this.#ofSecond.delete(latest.earlier);
    this.#ofSecond.set(latest, facts);
    return facts;
  }

  /** All requests of a session that ends at this time, the forgotten ones too. */
  summed(end: TimeMs): Summed {
    return this.#withForgotten(this.all.filter(isOutcome), end);
  }

  #withForgotten(outcomes: readonly ClientOutcome[], end: TimeMs): Summed {
    const [origin, earlier] = [this.#origin, this.#forgotten.value];
    const witnesses = new Set(earlier?.witnesses);
    for (const { witness } of outcomes) witnesses.add(witness);
    return {
      sums: sumRequests(outcomes, { origin, lengthMs: end - origin, finer: 16 }, earlier?.sums),
      witnesses: [...witnesses].sort(),
    };
  }

  #secondsIn({ from, to }: TimeSpan): Changes[] {
    const [first, last] = [secondOf(from), Math.min(secondOf(to), this.#lastSecond.value)];
    const { all } = this.#seconds;
    const seconds =
      last - first < all.size
        ? Array.from({ length: last - first + 1 }, (_, index) => first + index)
        : [...all.keys()].filter((second) => first <= second && second <= last).sort((a, b) => a - b);
    return seconds.flatMap((second) => all.get(second) ?? []);
  }

  #note(id: string, { at }: Fact): void {
    const second = secondOf(at);
    this.#seconds.set(second, { second, id, earlier: this.#seconds.get(second) });
    if (second > this.#lastSecond.value) this.#lastSecond.value = second;
  }

  /** Forgets a tenth at once, so that it is seldom needed. */
  #forgetOldest(): void {
    const last = secondOf(
      new Float64Array(this.all.map(({ at }) => at)).sort()[Math.floor(this.#factsMax / 10)]!,
    );
    this.beforeForgetting(
      ({ from, to }) => secondOf(from) <= last && secondOf(to + settledMs) < this.#lastSecond.value,
    );
    this.#keptFrom.value = Math.max(this.#keptFrom.value, 1_000 * (last + 1));
    const oldest = this.all.filter(({ at }) => secondOf(at) <= last).filter(isOutcome);
    this.#forgotten.value = this.#withForgotten(oldest, 1_000 * last);
    this.#facts.deleteIf(({ at }) => secondOf(at) <= last);
    this.#seconds.deleteIf((_, second) => second <= last);
    // The span of a phase lives as long as the session, and its list would keep the forgotten facts.
    this.#listed = new WeakMap();
  }
}
