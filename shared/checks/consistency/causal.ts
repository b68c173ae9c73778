/**
 * Causal consistency: a client that sees an effect also sees its causes.
 *
 * On histories where no value is written twice to a key, a history is causally consistent exactly when four patterns
 * are absent. With co the causal order (program order and reads-from, transitively):
 *
 * - CyclicCO: co has a cycle, so an operation is its own cause;
 * - ThinAirRead: a read returns a value that nobody wrote;
 * - WriteCOInitRead: a read finds nothing although a write of the key is in its past;
 * - WriteCORead: a read returns a write although another write, itself in the read's past, came causally after it.
 *
 * These allow a client to go back and forth between concurrent writes, which no causal store does. So a read is also
 * wrong if its client has already seen the value replaced (./replaced-values.ts). A read of several concurrent versions
 * is wrong only when every one of them is outdated in one of these ways.
 *
 * Source: Bouajjani, Enea, Guerraoui, Hamza 2017, "On Verifying Causal Consistency", §3 and table 2 (CC).
 */
import { asSentence, plural } from "../../text/phrases.ts";
import { type Access, type Accesses, accessesOf, isWriting } from "./accesses.ts";
import { CausalOrder, type Cyclic, pathBetween, shortestCycle } from "./causal-order.ts";
import { inTime, type Tick, untimed } from "../in-time.ts";
import { placeInFile } from "../place.ts";
import { ReplacedValues } from "./replaced-values.ts";
import { cutShort, shrink } from "../shrink.ts";
import { StaleReads } from "./stale-reads.ts";
import type { Blame, History, Limits, Operation, Refutation, Verdict } from "../types.ts";
import { canonical, inShort, type Value } from "../value.ts";
import {
  asked,
  blamed,
  describeOperation,
  did,
  processName,
  type Verdicts,
  verdictsOf,
} from "../describe.ts";

type Kind = "CyclicCO" | "WriteCOInitRead" | "WriteCORead" | "replaced";

interface Pattern {
  readonly kind: Kind;
  /** The cycle of a CyclicCO pattern. Otherwise empty. */
  readonly cycle: readonly Access[];
  readonly read: Access | null;
  /**
   * For each write that the read returned, a newer write in the read's past. `source` is null when the read found
   * nothing.
   */
  readonly newer: readonly Newer[];
  /** Instead of that, for some of the writes: the earlier read of the same client that showed it replaced. */
  readonly replaced?: readonly { readonly source: Access; readonly by: Access }[];
}

interface Newer {
  readonly source: Access | null;
  readonly write: Access;
}

/** Time and memory grow with accesses × sessions. `limits.states` bounds the memory. */
export function checkCausal(history: History, limits: Limits, initial: Value = null): Verdict {
  const verdicts = verdictsOf("causal", history.length);
  return inTime(verdicts, limits, (tick) => {
    const accesses = accessesOf(history, undefined, initial, tick);
    return judgeCausal(history, accesses, CausalOrder.of(accesses, limits), limits, tick);
  });
}

/** The same for a history whose order has been looked for. */
export function judgeCausal(
  history: History,
  accesses: Accesses,
  order: CausalOrder | Cyclic | null,
  limits: Limits,
  tick: Tick,
): Verdict {
  const verdicts = verdictsOf("causal", history.length);
  const { thinAir, repeated } = accesses;
  if (thinAir) {
    const { operation, value, failed } = thinAir;
    return verdicts.refuted({
      summary: "A read returned a value that nobody wrote (ThinAirRead).",
      proof: [operation],
      why: [
        asSentence(did(operation)),
        failed
          ? asSentence(`${value} was only written by an operation that failed for sure: ${did(failed)}`)
          : `No operation of the history writes ${value} there.`,
      ],
      blame: blamed(
        operation,
        `found ${value}, which ${failed ? "only a failed operation" : "nobody"} wrote`,
      ),
    });
  }
  const again = history.find(
    ({ f, input }) =>
      accesses.writes.initial !== null && isWriting(f) && canonical(input) === accesses.writes.initial,
  );
  if (again) {
    return verdicts.unknown(
      asSentence(`${did(again)}, which stood there at first, so it is not certain which one a read returned`),
    );
  }
  if (repeated) {
    return verdicts.unknown(
      `Two operations ${asked(repeated[0])} (${repeated.map(placeOf).join(" and ")}), so it is not certain which one a read returned; write every value once.`,
    );
  }
  if (order === null) return verdicts.outOfTime();
  const stale = order instanceof CausalOrder ? new StaleReads(accesses, order, null) : null;
  const pattern = findPattern(accesses, limits, order, stale, tick);
  if (pattern === "limit") return verdicts.outOfTime();
  if (pattern !== null) return refute(verdicts, accesses.writes, pattern, stale, limits);
  return verdicts.valid(`Every read agrees with its causal past (${plural(history.length, "operation")}).`);
}

const placeOf = (operation: Operation): string => placeInFile(operation) ?? processName(operation.process);

/** `stale` is null when `order` is a cycle. */
function findPattern(
  accesses: Accesses,
  limits: Limits,
  order: CausalOrder | Cyclic,
  stale: StaleReads | null,
  tick: Tick,
): Pattern | "limit" | null {
  if (!(order instanceof CausalOrder)) {
    const cycle = shortestCycle(order.cyclic, limits);
    return cycle === null ? "limit" : { kind: "CyclicCO", cycle, read: null, newer: [] };
  }
  if (stale === null) return null;
  const replacements = new ReplacedValues(accesses, order, tick);
  // The four patterns come first, because they need no argument about concurrent writes.
  let returning: (() => Pattern) | undefined;
  for (const read of accesses.all) {
    if (read.kind !== "read") continue;
    const { sources } = read;
    tick(1 + accesses.lanes * Math.max(1, sources.length));
    const past = [...stale.lastWrites(read.key, (lane) => order.reach(read, lane))];
    const newerThan = (source: Access | null) => nearest(read, source, order, stale, tick);
    if (read.isAbsent && past.some((write) => stale.isOlder(read, write, tick)))
      return { kind: "WriteCOInitRead", cycle: [], read, newer: [newerThan(null)] };
    if (sources.length === 0) continue;
    const { overwritten = [], others = [] } = Object.groupBy(sources, (source) =>
      past.some((write) => order.isBefore(source, write)) ? "overwritten" : "others",
    );
    if (others.length === 0) return { kind: "WriteCORead", cycle: [], read, newer: sources.map(newerThan) };
    if (others.some((source) => replacements.shownBy(read, source) === null)) continue;
    const replaced = others.map((source) => ({ source, by: replacements.shownBy(read, source)! }));
    returning ??= () => ({ kind: "replaced", cycle: [], read, newer: overwritten.map(newerThan), replaced });
  }
  return returning?.() ?? null;
}

/** The search for a path may go through the whole history, so only so many are compared. */
const chainsMax = 16;

/**
 * Among the writes that make the read outdated, the one with the shortest explanation. At least one such write exists.
 */
function nearest(
  read: Access,
  source: Access | null,
  order: CausalOrder,
  stale: StaleReads,
  tick: Tick,
): Newer {
  const isNewer = (write: Access) =>
    source ? order.isBefore(source, write) : stale.isOlder(read, write, tick);
  const writes = stale.firstWrites(read.key, (lane) => order.reach(read, lane), isNewer);
  const chains = [...writes.take(chainsMax)].map((write) => {
    tick(Infinity);
    const before = source ? pathBetween(source, write)! : [];
    return { write, length: before.length + pathBetween(write, read)!.length };
  });
  return { source, write: chains.reduce((a, b) => (b.length < a.length ? b : a)).write };
}

/** No limits: for the few operations of one anomaly. */
export const unlimited: Limits = { states: Number.POSITIVE_INFINITY, isTimeUp: () => false };

/** Shrinking takes a check for each operation, and leaves a long chain of causes as long as it is. */
const shrunkMax = 60;
const shownMax = 20;

/** The fewest of these operations from which `find` still finds something, and what it finds there. */
export function minimal<Found>(
  involved: ReadonlySet<Operation>,
  find: (operations: History) => Found | null,
  limits: Limits,
): Pick<Refutation, "notes" | "isCutShort"> & { readonly operations: History; readonly found: Found | null } {
  const all = [...involved].sort((a, b) => a.invoked - b.invoked);
  if (all.length > shrunkMax) return { operations: all, found: null };
  let isLate = false;
  const operations = shrink(
    all,
    (part) => find(part) !== null,
    () => (isLate = limits.isTimeUp()),
  );
  const found = find(operations);
  return isLate ? { operations, found, notes: [cutShort.time], isCutShort: true } : { operations, found };
}

/** Leaves out the middle of a long chain of causes. The guilty read stays. */
export function abridged(refutation: Refutation): Refutation {
  const { proof, why } = refutation;
  if (proof.length <= shownMax) return refutation;
  const half = shownMax / 2;
  const gap = `The chain goes on like this; it has ${proof.length} operations in all.`;
  const { blame, ...rest } = refutation;
  const guilty = proof.filter(({ id }) => id === blame?.operation);
  return {
    ...rest,
    isAbridged: true,
    ...(blame && { blame: { operation: blame.operation, reason: blame.reason } }),
    proof: [...proof.slice(0, half), ...proof.slice(-half), ...guilty],
    why: why.length <= shownMax ? why : [...why.slice(0, half), gap, ...why.slice(-half)],
  };
}

/** The verdict for a pattern, with the fewest of its operations that still show a pattern. */
function refute(
  verdicts: Verdicts,
  writes: Accesses["writes"],
  pattern: Pattern,
  whole: StaleReads | null,
  limits: Limits,
): Verdict {
  const { cycle, replaced = [] } = pattern;
  const involved = [...cycle, ...pathsOf(pattern).flat(), ...replaced.flatMap(({ by }) => by.sources)];
  const shows = (operations: History) => {
    const part = accessesOf(operations, writes);
    const order = CausalOrder.of(part, unlimited)!;
    const stale = whole !== null && order instanceof CausalOrder ? new StaleReads(part, order, whole) : null;
    const found = findPattern(part, unlimited, order, stale, untimed);
    return found === "limit" ? null : found;
  };
  const { operations, found, ...cut } = minimal(
    new Set(involved.map(({ operation }) => operation)),
    shows,
    limits,
  );
  const shown = found ?? pattern;
  const refutation = {
    summary: summaryOf(shown),
    proof: operations,
    why: explain(shown),
    ...anomalyOf(shown),
    blame: blameOf(shown),
    ...cut,
  };
  return verdicts.refuted(abridged(refutation));
}

/** The chains of causes that make the read outdated. */
function pathsOf({ read, newer, replaced = [] }: Pattern): (readonly Access[])[] {
  return [
    ...newer.flatMap(({ source, write }) => [
      source ? (pathBetween(source, write) ?? []) : [],
      pathBetween(write, read!) ?? [],
    ]),
    ...replaced.flatMap(({ source, by }) => [pathBetween(source, by)!, [by, read!]]),
  ];
}

function anomalyOf({ read, replaced }: Pattern): Pick<Refutation, "anomaly"> {
  if (replaced === undefined) return {};
  const { key, input, id } = replaced[0]!.source.operation;
  return { anomaly: { kind: "reordered", key, value: input, wrote: id, saw: read!.operation.id } };
}

/** `path` leads to the guilty read. Its first access is the one that the read contradicts, unless `against` is given. */
export function blameAlong(path: readonly Access[], reason: string, against = path[0]!): Blame {
  const causes = path.slice(0, -1).map(({ operation }) => operation.id);
  return { ...blamed(path.at(-1)!.operation, reason, against.operation), causes };
}

function blameOf({ kind, cycle, read, newer, replaced }: Pattern): Blame {
  if (kind === "CyclicCO") {
    const at = cycle.findIndex((access, index) => access.sources.includes(cycle.at(index - 1)!));
    const path = [...cycle.slice(at + 1), ...cycle.slice(0, at + 1)];
    return blameAlong(path, `${foundIn(cycle[at]!)}, from a write that the read itself led to`, path.at(-2));
  }
  if (replaced !== undefined) {
    const { source, by } = replaced[0]!;
    const reason = `${foundIn(read!)}, which its client had already seen replaced`;
    return blameAlong([...pathBetween(source, by)!, read!], reason, by);
  }
  const { write } = newer[0]!;
  const reason = `${foundIn(read!)}, although the newer "${asked(write.operation)}" is in its causal past`;
  return blameAlong(pathBetween(write, read!)!, reason);
}

export const foundIn = ({ operation: { output } }: Access): string =>
  `found ${output === null ? "nothing" : inShort(output)}`;

function summaryOf({ kind, read }: Pattern): string {
  switch (kind) {
    case "CyclicCO":
      return "An operation is its own cause (CyclicCO).";
    case "WriteCOInitRead":
      return asSentence(`${did(read!.operation)}, although a write is in its causal past (WriteCOInitRead)`);
    case "WriteCORead":
      return asSentence(
        `${did(read!.operation)}, which had been overwritten in its causal past (WriteCORead)`,
      );
    case "replaced":
      return asSentence(
        `${did(read!.operation)} after it had seen that replaced, which breaks monotonic reads`,
      );
  }
}

function explain(pattern: Pattern): string[] {
  const { kind, cycle, read, newer } = pattern;
  if (kind === "CyclicCO") {
    return [
      ...along([...cycle, cycle[0]!]),
      "So each of them happened before itself, which no execution can do.",
    ];
  }
  const why = new Set(pathsOf(pattern).flatMap(along));
  const last = read!.operation;
  if (kind === "replaced")
    return [
      ...why,
      "Concurrent writes may be seen in either order, but a client must keep to the order that it has seen.",
    ];
  const found = last.output === null ? "nothing" : "what had been there at first";
  const newest = newer.map(({ write }) => `"${asked(write.operation)}"`).join(" and ");
  return [
    ...why,
    kind === "WriteCORead"
      ? `So ${processName(last.process)} had ${newest} in its past, yet was given what came before.`
      : `So ${processName(last.process)} had ${newest} in its past, yet found ${found}.`,
  ];
}

/** One sentence for each step of a path: either within one process, or from a write to the read that returned it. */
export function along(path: readonly Access[]): string[] {
  return path.slice(1).map((to, index) => {
    const from = path[index]!;
    return to.sources.includes(from)
      ? asSentence(`${did(to.operation)}, which ${processName(from.operation.process)} had written`)
      : asSentence(`${did(from.operation)} before it ${describeOperation(to.operation)}`);
  });
}
