/**
 * A counter: clients read and write a decimal integer. The store counts the difference between the written value and
 * the value that the client had read.
 *
 * Each coordinator has its own total, which only its own writes change. When two versions are merged, the later total
 * of each node is used. A write adds to the coordinator's total the difference between the new value and the sum that
 * its client had seen. So if many clients read 7 and write 8, each of them counts, at any node and in any order.
 *
 * A delete clears what its client had seen: for each node's total, it stores the amount that is gone. Two concurrent
 * deletes clear the same amount only once, and additions that the deletes had not seen remain.
 *
 * If two coordinators carried out the same request without knowing of each other, it is in both their totals. The
 * idempotency records of the request contain the amount, and it is subtracted again for all copies but one.
 *
 * What a client with an old context had seen is calculated from earlier totals and deletes, so the newest ones are
 * kept. Older contexts are refused.
 *
 * Source: Shapiro, Preguiça, Baquero, Zawirski 2011, "A comprehensive study of Convergent and Commutative Replicated
 * Data Types", §3.1 (PN-Counter: a vector of totals, joined node by node).
 */
import type { IdempotencyRecord, Version } from "../../../../clock/dotted.ts";
import { merge, type VectorClock } from "../../../../clock/vector-clock.ts";
import type { TimeMs } from "../../../../ids.ts";
import { compareText } from "../../../../text/canonical.ts";
import type { Refusal } from "./behaviour.ts";
import { type DuplicateWrites, merged } from "./merged.ts";

/** The total of a node after its write with this dot counter. */
type Total = readonly [counter: number, total: number];

/**
 * The totals of one node, oldest first. `isWhole`: none before them was dropped. `born`: the write with which they
 * began; 0 when absent. When a key was deleted and forgotten, its totals begin again, and earlier deletions do not
 * apply to them.
 */
type Totals = readonly [node: string, isWhole: boolean, totals: readonly Total[], born?: number];

/** For each node, the total that was cleared, and the write that it belongs to. */
type Cleared = Readonly<Record<string, Total>>;

/** The dot of a delete, its stamp, and the totals that it cleared. */
type Deletion = readonly [node: string, counter: number, at: TimeMs, cleared: Cleared];

interface Facts {
  readonly totals: readonly Totals[];
  /** The newest deletes, oldest first. */
  readonly deletions: readonly Deletion[];
  /** The totals that earlier deletes have cleared. The horizon covers their dots. */
  readonly cleared: Cleared;
  readonly horizon: VectorClock;
}

const totalsMax = 16;
const deletionsMax = 8;

const nothing: Facts = { totals: [], deletions: [], cleared: {}, horizon: {} };

export const counter = merged<Facts>({
  known({ dot, value, facts }) {
    if (Array.isArray((facts as Partial<Facts> | undefined)?.totals)) return facts as Facts;
    if (value === null) return nothing;
    const total = integerOf(value);
    return total === null ? null : { ...nothing, totals: [[dot.node, true, [[dot.counter, total]]]] };
  },

  write(all, version, context, known): Version | Refusal {
    const facts = joined(all);
    const seen = withDeparted(context, known.context, facts);
    const shown = totalsSeen(facts, seen);
    if (shown === null) return contextTooOld;
    if (version.value === null) return { ...version, facts: afterDeletion(facts, version, shown) };
    const target = integerOf(version.value);
    if (target === null) return badValue("A counter takes a whole number of at most 15 digits, like 42.");
    const { deletions, cleared } = facts;
    const seenDeletions = deletions.filter(([node, counter]) => counter <= (seen[node] ?? 0));
    const difference =
      target - sumOf(shown, clearedBy(seenDeletions, cleared), facts.totals, known.duplicates);
    const after = { ...facts, totals: withOwn(facts.totals, version, difference) };
    const sum = valueOf(after, known.duplicates);
    if (
      !Number.isSafeInteger(sum) ||
      !newestTotals(after).every(([, [, total]]) => Number.isSafeInteger(total))
    ) {
      return badValue("The counter would overflow the range of exact integers.");
    }
    return { ...version, value: String(sum), facts: after };
  },

  read: (all, _, duplicates) => String(valueOf(joined(all), duplicates)),
});

/** The amount by which this version has changed the counter. */
export function addedBy({ dot, facts }: Version): number | undefined {
  const own = (facts as Partial<Facts> | undefined)?.totals?.find(([node]) => node === dot.node)?.[2] ?? [];
  const [last, before] = [own.at(-1), own.at(-2)];
  return last?.[0] === dot.counter ? last[1] - (before?.[1] ?? 0) : undefined;
}

const badValue = (message: string): Refusal => ({ code: "bad_value", message });

const contextTooOld: Refusal = {
  code: "bad_context",
  message:
    "The context is older than what this counter remembers: read it again and write with the context you get.",
};

const integerOf = (text: string): number | null =>
  /^[+-]?\d{1,15}$/.test(text.trim()) ? Number(text) + 0 : null;

/** Adds `difference` to the total of this coordinator. */
function withOwn(totals: readonly Totals[], { dot }: Version, difference: number): readonly Totals[] {
  const [node, isWhole, own, born] = totals.find(([node]) => node === dot.node) ?? [
    dot.node,
    true,
    [],
    dot.counter,
  ];
  const total = (own.at(-1)?.[1] ?? 0) + difference;
  const kept = [...own, [dot.counter, total] as const].slice(-totalsMax);
  const isKept = isWhole && kept.length > own.length;
  const mine: Totals = born === undefined ? [node, isKept, kept] : [node, isKept, kept, born];
  return [...totals.filter((each) => each[0] !== node), mine].sort(byNode);
}

function afterDeletion(facts: Facts, { dot, at }: Version, shown: Cleared): Facts {
  const deletions: Deletion[] = [...facts.deletions, [dot.node, dot.counter, at, shown]];
  const folded = deletions.slice(0, -deletionsMax);
  const horizon = folded.reduce((known, [node, counter]) => merge(known, { [node]: counter }), facts.horizon);
  return {
    totals: facts.totals,
    deletions: deletions.slice(-deletionsMax),
    cleared: clearedBy(folded, facts.cleared),
    horizon: sorted(horizon),
  };
}

/** Merges the facts of several versions. */
function joined(all: readonly Facts[]): Facts {
  const totals = new Map<string, Totals>();
  const deletions = new Map<string, Deletion>();
  let { cleared, horizon }: Pick<Facts, "cleared" | "horizon"> = nothing;
  for (const facts of all) {
    for (const each of facts.totals) {
      const other = totals.get(each[0]);
      if (other === undefined || newest(each)[0] > newest(other)[0]) totals.set(each[0], each);
    }
    for (const each of facts.deletions) deletions.set(`${each[0]}:${each[1]}`, each);
    cleared = later(cleared, facts.cleared);
    horizon = merge(horizon, facts.horizon);
  }
  return {
    totals: [...totals.values()].sort(byNode),
    deletions: [...deletions.values()].sort((a, b) => a[2] - b[2] || byNode(a, b) || a[1] - b[1]),
    cleared,
    horizon,
  };
}

const newest = ([, , totals]: Totals): Total => totals.at(-1)!;
const newestTotals = ({ totals }: Facts) => totals.map((each) => [each[0], newest(each)] as const);
const byNode = (a: readonly [string, ...unknown[]], b: readonly [string, ...unknown[]]) =>
  compareText(a[0], b[0]);
const sorted = <Value>(record: Readonly<Record<string, Value>>): Readonly<Record<string, Value>> =>
  Object.fromEntries(Object.entries(record).sort(byNode));

const clearedBy = (deletions: readonly Deletion[], cleared: Cleared): Cleared =>
  deletions.reduce((known, [, , , each]) => later(known, each), cleared);

/** For each node, the total with the later write. */
function later(a: Cleared, b: Cleared): Cleared {
  const both = { ...a };
  for (const [node, total] of Object.entries(b)) if (total[0] > (a[node]?.[0] ?? 0)) both[node] = total;
  return sorted(both);
}

/** The sum of all totals, without the amounts that were cleared or counted several times. */
function sumOf(
  totals: Cleared,
  cleared: Cleared,
  all: readonly Totals[],
  duplicates: DuplicateWrites,
): number {
  let sum = -overcount(totals, cleared, all, duplicates);
  for (const [node, [, total]] of Object.entries(totals)) {
    const born = all.find((each) => each[0] === node)?.[3] ?? 0;
    const gone = cleared[node];
    sum += gone !== undefined && gone[0] >= born ? total - gone[1] : total;
  }
  return sum;
}

/**
 * The amount that repeated requests have added too much. Of each request, one write counts, or none if a delete has
 * seen any of them.
 */
function overcount(
  totals: Cleared,
  cleared: Cleared,
  all: readonly Totals[],
  duplicates: DuplicateWrites,
): number {
  let sum = 0;
  for (const marks of duplicates) {
    const isCleared = ({ dot: { node, counter } }: IdempotencyRecord) => counter <= (cleared[node]?.[0] ?? 0);
    const there = marks.filter(({ dot: { node, counter } }) => {
      const born = all.find((each) => each[0] === node)?.[3] ?? 0;
      return counter >= born && counter <= (totals[node]?.[0] ?? 0);
    });
    if (there.length < 2) continue;
    const counted = there.filter((mark) => !isCleared(mark));
    const right = counted.length === there.length ? counted.slice(1) : counted;
    for (const { added = 0 } of right) sum += added;
  }
  return sum;
}

function valueOf(facts: Facts, duplicates: DuplicateWrites): number {
  const cleared = clearedBy(facts.deletions, facts.cleared);
  return sumOf(Object.fromEntries(newestTotals(facts)), cleared, facts.totals, duplicates);
}

/** The totals that a client with context `seen` had read. Null when they are older than the remembered ones. */
function totalsSeen({ totals, horizon }: Facts, seen: VectorClock): Cleared | null {
  const shown: Record<string, Total> = {};
  if (Object.keys(seen).length === 0) return shown;
  for (const node in horizon) if (horizon[node]! > (seen[node] ?? 0)) return null;
  for (const [node, isWhole, all] of totals) {
    const latest = seen[node] ?? 0;
    const total = all.findLast(([counter]) => counter <= latest);
    if (total !== undefined) shown[node] = total;
    else if (!isWhole && latest > 0) return null;
  }
  return shown;
}

/**
 * Adds nodes that left for good and whose entries were removed from contexts. All members have seen their writes, so
 * the client has too.
 */
function withDeparted(context: VectorClock, known: VectorClock, { totals, deletions, horizon }: Facts) {
  if (Object.keys(context).length === 0) return context;
  let seen = context;
  const meet = (node: string, counter: number) => {
    if (known[node] === undefined) seen = merge(seen, { [node]: counter });
  };
  for (const each of totals) meet(each[0], newest(each)[0]);
  for (const [node, counter] of deletions) meet(node, counter);
  for (const node in horizon) meet(node, horizon[node]!);
  return seen;
}
