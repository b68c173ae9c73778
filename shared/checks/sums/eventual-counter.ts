/**
 * Checks a counter that may be stale for a while. A final read must be the sum of all additions that were acknowledged
 * before it, and of any of the others. Every other read must be the sum of some of the additions that had begun. A
 * number in the answer to an addition is such a read too, unless it repeats the request.
 *
 * Maelstrom marks the final reads, which it makes after the network has healed, and judges only those. In a history
 * without marks, a read is final if it is the last operation of its process and began after all additions.
 *
 * Source: Kingsbury, Maelstrom's workloads `g-counter` and `pn-counter`, which have the same checker.
 */
import { asSentence, plural } from "../../text/phrases.ts";
import { lowerBound } from "../../trace/event-log.ts";
import { saysMore, unjudgedAnswers } from "../answers/acknowledgements.ts";
import { blamed, did, verdictsOf, withNotes } from "../describe.ts";
import { amountIn, type Fraction, Unit } from "./exact.ts";
import { isAnsweredRead } from "../functions.ts";
import { inTime, type Tick } from "../in-time.ts";
import { wrongInitial, wrongShape } from "../models/model.ts";
import { SubsetSums } from "./subset-sums.ts";
import type { History, Limits, ModelOptions, Operation, Refutation, Verdict } from "../types.ts";
import { canonical, inShort } from "../value.ts";

export const eventualCounterFunctions = ["add", "inc", "read"] as const;

/**
 * Most reads are not stale. Where at most so many additions are under way, among so many recent ones, trying only those
 * spares the sums of all additions, which may be very many.
 */
const openMax = 12;
const recentMax = 200;

/** `checker` is the name of the model. */
export function checkEventualCounter(
  checker: string,
  history: History,
  limits: Limits,
  { initial = 0, maelstromRules = false, onGap }: ModelOptions,
): Verdict {
  const first = amountIn(initial);
  if (first === null) throw wrongInitial("a number", initial);
  const verdicts = verdictsOf(checker, history.length);
  const isMarked = history.some(({ isFinal }) => isFinal);
  return inTime(verdicts, limits, (tick) => {
    const counters = Array.from(
      Map.groupBy(history, ({ key }) => key).values(),
      (operations) => new Counter(operations, first, isMarked, limits, tick),
    );
    const notes = notesOn(checker, history);
    // A wrong final read says the most, and the search for a stale sum may be long.
    const searches = ["wrongFinal", "outOfRange", "wrongSum"] as const;
    for (const search of searches.slice(0, maelstromRules ? 1 : undefined)) {
      for (const counter of counters) {
        const wrong = counter[search]();
        if (wrong !== null) return withNotes(verdicts.refuted(wrong), notes);
      }
    }
    const finals = counters.flatMap((counter) => counter.finals).length;
    if (finals === 0)
      return verdicts.withGap("No final read succeeded; let each client read once more at the end.", onGap);
    const doubt = maelstromRules ? null : doubtAbout(counters);
    if (doubt !== null) return withNotes(verdicts.withGap(doubt, onGap), notes);
    const others = maelstromRules ? 0 : counters.flatMap(({ answers }) => answers).length - finals;
    const rest = others === 0 ? "" : `, and ${plural(others, "other response")} that may be stale`;
    return withNotes(verdicts.valid(`The additions explain ${plural(finals, "final read")}${rest}.`), notes);
  });
}

function doubtAbout(counters: readonly Counter[]): string | null {
  if (counters.every(({ changes }) => changes.length === 0))
    return "No acknowledged addition changed the counter, so the counter was not tested; an addition of a number other than 0 must succeed.";
  for (const { changes, finals } of counters) {
    const unread = changes.findLast(({ returned }) => returned > (finals.at(-1)?.invoked ?? -Infinity));
    if (unread === undefined) continue;
    const ofKey = unread.key === null ? "" : ` of key ${unread.key}`;
    return `No final read${ofKey} succeeded after ${did(unread)}; read it once more at the end.`;
  }
  return null;
}

function notesOn(checker: string, history: History): string[] {
  const additions = history.filter(({ f }) => f !== "read");
  const [negative] = additions.filter((addition) => deltaOf(addition).count < 0n && checker === "g-counter");
  const counts = additions.filter(hasCount).length;
  return [
    ...(negative ? [`A g-counter only grows, but ${did(negative)}. It was judged as a pn-counter.`] : []),
    ...(counts === 0
      ? []
      : [
          `${plural(counts, "addition was", "additions were")} acknowledged with a count. This model allows stale counts, so two additions may return the same count. The model "counter" is stricter.`,
        ]),
    ...unjudgedAnswers(additions.filter((addition) => !hasCount(addition))),
  ];
}

const hasCount = (addition: Operation): boolean => saysMore(addition) && amountIn(addition.output) !== null;

function deltaOf(addition: Operation): Fraction {
  const delta = amountIn(addition.f === "inc" ? (addition.input ?? 1) : addition.input);
  if (delta === null) throw wrongShape(addition, "input", "a number");
  return delta;
}

function countOf(read: Operation): Fraction {
  const count = amountIn(read.output);
  if (count === null) throw wrongShape(read, "output", "a number");
  return count;
}

/** The operations of one key. Amounts are counted in one unit, from the initial value. */
class Counter {
  /** The acknowledged additions of something other than 0. */
  readonly changes: History;
  readonly finals: History;
  /** All operations that answered a count, in the order of their returns. */
  readonly answers: History;
  /** The additions that did not fail. */
  readonly #additions: History;
  readonly #deltas: readonly bigint[];
  /** For each number of additions from the first on: their sum, and when the last of them returned. */
  readonly #before = [{ sum: 0n, returned: -Infinity }];
  readonly #unit: Unit;
  readonly #initial: bigint;
  readonly #sumsOf: (amounts: readonly bigint[]) => SubsetSums;
  readonly #tick: Tick;

  constructor(operations: History, initial: Fraction, isMarked: boolean, limits: Limits, tick: Tick) {
    tick(operations.length);
    this.#tick = tick;
    this.#sumsOf = (amounts) => new SubsetSums(amounts, limits, tick);
    this.#additions = operations.filter(({ f, outcome }) => f !== "read" && outcome !== "fail");
    this.finals = (
      isMarked ? operations.filter(({ isFinal }) => isFinal) : lastOf(operations, this.#additions)
    ).filter(isAnsweredRead);
    this.answers = operations
      .filter((operation) => isAnsweredRead(operation) || hasCount(operation))
      .sort((a, b) => a.returned - b.returned);
    const deltas = this.#additions.map(deltaOf);
    this.#unit = new Unit([initial, ...deltas, ...this.answers.map(countOf)]);
    this.#initial = this.#unit.countOf(initial);
    this.#deltas = deltas.map((delta) => this.#unit.countOf(delta));
    this.changes = this.#additions.filter(({ outcome }, at) => outcome === "ok" && this.#deltas[at] !== 0n);
    for (const [at, addition] of this.#additions.entries()) {
      const { sum, returned } = this.#before[at]!;
      this.#before.push({ sum: sum + this.#deltas[at]!, returned: Math.max(returned, addition.returned) });
    }
  }

  wrongFinal(): Refutation | null {
    let last: { name: string; sums: SubsetSums } | undefined;
    for (const read of this.finals) {
      const { certain, open } = this.#split(read);
      const name = `${this.#begunBy(read)} ${open.length}`;
      if (last?.name !== name) last = { name, sums: this.#sumsOf(open).allow() };
      if (!last.sums.has(this.#sumIn(read) - certain)) return this.#miscount(read, certain, open.length);
    }
    return null;
  }

  outOfRange(): Refutation | null {
    return this.#impossible((sums, read) => sums.mayHave(this.#sumIn(read)));
  }

  wrongSum(): Refutation | null {
    return this.#impossible((sums, read) => this.#isFresh(read) || sums.has(this.#sumIn(read)));
  }

  #sumIn(read: Operation): bigint {
    return this.#unit.countOf(countOf(read)) - this.#initial;
  }

  #begunBy({ returned }: Operation): number {
    return lowerBound(this.#additions, ({ invoked }) => invoked < returned);
  }

  /** So many additions from the first on had all been acknowledged when the read began. */
  #doneBy({ invoked }: Operation): number {
    return lowerBound(this.#before, ({ returned }) => returned < invoked) - 1;
  }

  /** The sum of the additions that were acknowledged before the read, and the others that it may have seen. */
  #split(read: Operation): { certain: bigint; open: bigint[] } {
    const [done, begun] = [this.#doneBy(read), this.#begunBy(read)];
    this.#tick(1 + begun - done);
    const open = this.#deltas
      .slice(done, begun)
      .filter((_, at) => this.#additions[done + at]!.returned > read.invoked);
    return { certain: open.reduce((sum, delta) => sum - delta, this.#before[begun]!.sum), open };
  }

  #isFresh(read: Operation): boolean {
    if (this.#begunBy(read) - this.#doneBy(read) > recentMax) return false;
    const { certain, open } = this.#split(read);
    return (
      open.length <= openMax &&
      this.#sumsOf(open)
        .allow()
        .has(this.#sumIn(read) - certain)
    );
  }

  #impossible(isPossible: (sums: SubsetSums, read: Operation) => boolean): Refutation | null {
    const sums = this.#sumsOf(this.#deltas);
    const finals = new Set(this.finals);
    const read = this.answers.find((each) => {
      this.#tick();
      return !finals.has(each) && !isPossible(sums.allow(this.#begunBy(each)), each);
    });
    if (read === undefined) return null;
    const [least, most] = [sums.least, sums.most].map((sum) =>
      canonical(this.#unit.numberOf(this.#initial + sum)),
    );
    const answer = inShort(read.output);
    return {
      summary: `The counter answered ${answer}${read.node === undefined ? "" : ` on ${read.node}`}, which no choice among the additions so far can give.`,
      proof: [read],
      why: [
        asSentence(did(read)),
        `${plural(this.#begunBy(read), "addition")} had begun by then. Their sums go from ${least} to ${most}, and none is ${answer}.`,
      ],
      anomaly: { kind: "unexpected", key: read.key, value: read.output, saw: read.id },
      blame: blamed(
        read,
        `answered ${answer}, which is not a sum of additions so far: these give from ${least} to ${most}`,
      ),
    };
  }

  #miscount(read: Operation, certain: bigint, open: number): Refutation {
    const expected = this.#unit.numberOf(this.#initial + certain);
    const [total, answer] = [canonical(expected), canonical(read.output)];
    const start = this.#initial === 0n ? "" : "the initial value and ";
    return {
      summary: `A final read answered ${answer}, but ${start}the acknowledged additions make ${total}.`,
      proof: [read],
      anomaly: { kind: "miscounted", key: read.key, value: read.output, expected, saw: read.id },
      blame: blamed(
        read,
        `answered ${answer}, but ${start}${plural(this.#begunBy(read) - open, "acknowledged addition")} before it ${start === "" && this.#begunBy(read) - open === 1 ? "makes" : "make"} ${total}${open === 0 ? "" : ", and the others do not explain the difference"}`,
      ),
      why: [
        asSentence(
          `${did(read)}, ${read.isFinal ? "as a final read" : "as its last operation, after all additions"}`,
        ),
        `The sum of ${start}${plural(this.#begunBy(read) - open, "acknowledged addition")} is ${total}.`,
        ...(open === 0
          ? []
          : [`No choice among ${plural(open, "addition")} without an answer makes it ${answer}.`]),
      ],
    };
  }
}

/** The last operation of each process, if it began after all additions. */
function lastOf(operations: History, additions: History): Operation[] {
  const end = additions.reduce(
    (latest, { outcome, invoked, returned }) => Math.max(latest, outcome === "ok" ? returned : invoked),
    -1,
  );
  const last = new Map(operations.map((operation) => [operation.process, operation]));
  return operations.filter(
    (operation) => last.get(operation.process) === operation && operation.invoked > end,
  );
}
