/**
 * Searches for an order of the runs of each key under which the transactions form no forbidden cycle.
 *
 * The problem is NP-complete (Papadimitriou 1979), but the order in which the answers came is nearly right for most
 * databases. So the search keeps one order of all transactions, begins with that one, and looks only at pairs of runs
 * that overlap in it. It chooses which of the two comes first, and the edges of that choice repair the order. When no
 * runs overlap, the order explains every answer.
 *
 * A cycle shows that some choices exclude each other. The search learns that as a SAT solver does, and goes back to the
 * latest choice that has a part in it. Since the order stays when choices are taken back, the work on independent parts
 * of the history is not lost.
 *
 * Source: Tan and others 2020, "Cobra"; Huang and others 2023, "Efficient Black-box Checking of Snapshot Isolation in
 * Databases"; Marques-Silva and Sakallah 1999, "GRASP".
 */
import type { Rules } from "./consistency.ts";
import { closed, type Link, Nodes, type Timing } from "./dependencies.ts";
import { type Effort, LimitReached } from "./effort.ts";
import { edgesTo, type Run, type Runs } from "./runs.ts";
import { TopologicalOrder } from "./topological-order.ts";
import type { Edge, Transaction } from "./transaction.ts";

/** That one run of a key comes before another. */
class Choice {
  readonly earlier: Run;
  readonly later: Run;
  readonly opposite: Choice;
  readonly exclusions: Exclusion[] = [];
  /** The position among the choices that hold now. -1 when it does not hold. */
  position = -1;
  /** For a guess, how many guesses hold up to it. For another choice, the highest level among those that forced it. */
  level = 0;
  /** What forced it. Null for a guess. */
  reason: Exclusion | null = null;
  /** The number of edges before its own. */
  edgeCount = 0;

  constructor(earlier: Run, later: Run, opposite?: Choice) {
    this.earlier = earlier;
    this.later = later;
    this.opposite = opposite ?? new Choice(later, earlier, this);
  }
}

/** Choices that cannot all hold: because they make a cycle, or as other exclusions show. */
interface Exclusion {
  readonly choices: readonly Choice[];
  readonly cycle?: readonly Label[];
  readonly sources?: readonly Exclusion[];
}

/** A choice to make, and what forces it. */
type Due = readonly [Choice, Exclusion | null];

type Label = Link & { readonly choice?: Choice };

/** If these choices hold, there is this cycle. */
export interface Case {
  readonly choices: readonly Choice[];
  readonly cycle: readonly Edge[];
}

/** The states that a search with more demands may spend on each transaction. */
const trialStatesMax = 50;

/**
 * Null when an order exists. Otherwise cases of which one holds in every order. Throws LimitReached.
 *
 * Most databases keep to real time more than the model demands. With that demand the search has few choices, and an
 * order that it finds will do. So it is tried first.
 */
export function searchOrders(
  transactions: readonly Transaction[],
  runs: Runs,
  rules: Rules,
  effort: Effort,
): readonly Case[] | null {
  const search = (timing: Timing, allowed: Effort) =>
    new Search(transactions, runs, rules, timing, allowed).run();
  const trials = { time: [], session: ["time"], none: ["time", "writes", "session"] } as const;
  for (const timing of trials[rules.order ?? "none"]) {
    try {
      if (search(timing, effort.part(trialStatesMax * transactions.length)) === null) return null;
    } catch (error) {
      if (!(error instanceof LimitReached) || error.limit === "time") throw error;
    }
  }
  return search(rules.order, effort);
}

/** A place in the row of a key's runs. The search has succeeded when each run ends before the next one begins. */
interface Seat {
  run: Run;
  readonly previous: Seat | undefined;
  next: Seat | undefined;
  /** True while its run may overlap the next, or follow it. */
  isDoubted: boolean;
}

class Search {
  readonly #transactions: readonly Transaction[];
  readonly #effort: Effort;
  readonly #nodes: Nodes;
  readonly #order: TopologicalOrder<Label>;
  readonly #runs: Runs;
  readonly #choices = new Map<number, Choice>();
  readonly #held: Choice[] = [];
  readonly #guesses: Choice[] = [];
  /** By the id of the run. */
  readonly #seats = new Map<number, Seat>();
  /** The newest is looked at first, so that one part of the history is finished before the next. */
  readonly #doubted: Seat[] = [];

  constructor(
    transactions: readonly Transaction[],
    runs: Runs,
    rules: Rules,
    timing: Timing,
    effort: Effort,
  ) {
    this.#transactions = transactions;
    this.#effort = effort;
    this.#runs = runs;
    this.#nodes = new Nodes(transactions, rules);
    this.#order = new TopologicalOrder<Label>(this.#nodes.count, effort);
    this.#nodes.connect(this.#order, runs.edges, timing);
    this.#order.onMove = (node) => {
      for (const { id } of runs.bounded[this.#nodes.indexAt(node)] ?? [])
        this.#doubtAround(this.#seats.get(id)!);
    };
  }

  run(): readonly Case[] | null {
    const answered = this.#transactions.toSorted((a, b) => likelyEnd(a) - likelyEnd(b));
    const cycle = this.#order.sort(answered.map((each) => this.#nodes.commitOf(each)));
    if (cycle !== null) return casesOf({ choices: [], cycle });
    this.#seatRuns();
    for (let seat = this.#doubted.pop(); seat !== undefined; seat = this.#doubted.pop()) {
      const { run, next } = seat;
      seat.isDoubted = false;
      if (next === undefined || this.#overlap(run, next.run) < 0) continue;
      this.#doubt(seat);
      if (this.#overlap(next.run, run) < 0) this.#swap(seat, next);
      else {
        const contradiction = this.#settle(this.#guess(run, next.run));
        if (contradiction !== null) return casesOf(contradiction);
      }
    }
    return null;
  }

  #seatRuns(): void {
    const placeOf = ({ isFirst, writes }: Run) =>
      isFirst ? 0 : this.#order.placeOf(this.#nodes.commitOf(writes[0]!.by));
    const latest = new Map<string, Seat>();
    for (const run of this.#runs.all.toSorted((a, b) => placeOf(a) - placeOf(b))) {
      this.#effort.step();
      const previous = latest.get(run.key);
      const seat: Seat = { run, previous, next: undefined, isDoubted: false };
      if (previous !== undefined) previous.next = seat;
      this.#doubt(previous);
      this.#seats.set(run.id, seat);
      latest.set(run.key, seat);
    }
    this.#doubted.reverse();
  }

  #swap(seat: Seat, next: Seat): void {
    [seat.run, next.run] = [next.run, seat.run];
    for (const each of [next, seat]) {
      this.#seats.set(each.run.id, each);
      this.#doubtAround(each);
    }
  }

  #doubtAround(seat: Seat): void {
    this.#doubt(seat);
    this.#doubt(seat.previous);
  }

  #doubt(seat: Seat | undefined): void {
    if (seat === undefined || seat.isDoubted) return;
    seat.isDoubted = true;
    this.#doubted.push(seat);
  }

  /** How far the order is from having `earlier` before `later`. Negative when it has. */
  #overlap({ writes, readers }: Run, later: Run): number {
    if (later.isFirst) return Infinity;
    const [nodes, order] = [this.#nodes, this.#order];
    const { by } = later.writes[0]!;
    const last = writes.at(-1)?.by;
    let overlap = last === undefined ? -1 : order.placeOf(nodes.commitOf(last)) - order.placeOf(by.index);
    const commit = order.placeOf(nodes.commitOf(by));
    for (const { index } of readers) overlap = Math.max(overlap, order.placeOf(index) - commit);
    this.#effort.step(1 + readers.length);
    return overlap;
  }

  /** The likelier order of two runs that overlap. */
  #guess(a: Run, b: Run): Choice {
    const pair = Math.min(a.id, b.id) * 2 ** 26 + Math.max(a.id, b.id);
    this.#effort.store(1);
    const choice = this.#choices.get(pair) ?? new Choice(a, b);
    this.#choices.set(pair, choice);
    const isForward =
      a.isFirst || (!isOver(b, a) && (isOver(a, b) || this.#overlap(a, b) <= this.#overlap(b, a)));
    return (choice.earlier === a) === isForward ? choice : choice.opposite;
  }

  /** Makes the guess, and mends what follows from it. Returns an exclusion without choices when nothing can. */
  #settle(guess: Choice): Exclusion | null {
    let broken = this.#choose([[guess, guess.earlier.isFirst ? { choices: [guess.opposite] } : null]]);
    while (broken !== null) {
      const learned = this.#learn(broken);
      const [latest] = learned.choices;
      if (latest === undefined) return learned;
      for (const choice of learned.choices) choice.exclusions.push(learned);
      broken = this.#choose([...this.#takeBack(latest.level), [latest.opposite, learned]]);
    }
    return null;
  }

  /** Makes the choices, and all that the known exclusions then force. Returns an exclusion whose choices all hold. */
  #choose(due: Due[]): Exclusion | null {
    for (const [choice, reason] of due) {
      if (choice.position !== -1) continue;
      if (choice.opposite.position !== -1) return reason;
      const broken = this.#hold(choice, reason);
      if (broken !== null) return broken;
      for (const exclusion of choice.exclusions) {
        this.#effort.step(exclusion.choices.length);
        const open = exclusion.choices.filter(({ position }) => position === -1);
        if (open.length === 0) return exclusion;
        if (open.length === 1) due.push([open[0]!.opposite, exclusion]);
      }
    }
    return null;
  }

  #hold(choice: Choice, reason: Exclusion | null): Exclusion | null {
    const { earlier, later } = choice;
    choice.level = reason === null ? this.#guesses.push(choice) : levelOf(reason);
    choice.position = this.#held.push(choice) - 1;
    choice.reason = reason;
    choice.edgeCount = this.#order.edgeCount;
    if (later.isFirst) return { choices: [choice] };
    for (const edge of edgesTo(later.writes[0]!, earlier.writes.at(-1), earlier.readers)) {
      const cycle = this.#order.insert(...this.#nodes.endsOf(edge), { ...edge, choice });
      if (cycle === null) continue;
      this.#effort.store(cycle.length / 8);
      return { choices: [...new Set(cycle.flatMap((label) => label.choice ?? []))], cycle };
    }
    return null;
  }

  /** Replaces choices by what forced them, until the latest is alone on its level. That one comes first. */
  #learn(broken: Exclusion): Exclusion {
    const sources = [broken];
    let choices = broken.choices;
    for (;;) {
      this.#effort.step(choices.length);
      const [latest, ...others] = choices.toSorted((a, b) => b.level - a.level || b.position - a.position);
      if (latest === undefined) return { choices, sources };
      if (latest.level > (others[0]?.level ?? 0)) {
        this.#effort.store((choices.length + sources.length) / 8);
        return { choices: [latest, ...others], sources };
      }
      sources.push(latest.reason!);
      choices = [...new Set([...others, ...latest.reason!.choices])].filter(
        (each) => each !== latest.opposite,
      );
    }
  }

  /** Takes back the guess of this level and all choices after it. Returns those that earlier guesses still force. */
  #takeBack(level: number): Due[] {
    const guess = this.#guesses.splice(level - 1)[0]!;
    const taken = this.#held.splice(guess.position);
    this.#effort.step(taken.length);
    this.#order.truncate(guess.edgeCount);
    for (const choice of taken) choice.position = -1;
    return taken.filter((choice) => choice.level < level).map((choice) => [choice, choice.reason]);
  }
}

const levelOf = ({ choices }: Exclusion) =>
  choices.reduce((highest, { position, level }) => (position === -1 ? highest : Math.max(highest, level)), 0);

/** A transaction without an answer has probably run soon after its request. */
const likelyEnd = ({ operation }: Transaction) =>
  operation.outcome === "unknown" ? operation.invoked : operation.returned;

/** True when the first writer of one run had returned before that of the other began. */
const isOver = (a: Run, b: Run) => a.writes[0]!.by.operation.returned < b.writes[0]!.by.operation.invoked;

function casesOf(contradiction: Exclusion): Case[] {
  const used = new Set([contradiction]);
  for (const { sources = [] } of used) for (const source of sources) used.add(source);
  return [...used].flatMap(({ choices, cycle }) => (cycle ? [{ choices, cycle: closed(cycle) }] : []));
}
