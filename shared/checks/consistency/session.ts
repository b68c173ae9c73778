/**
 * The four session guarantees: what one client may rely on in a store that is only eventually consistent.
 *
 * - read your writes: after a session wrote, it reads that write or a newer one;
 * - monotonic reads: after a session read a version, it never reads an older one;
 * - monotonic writes: a client that has seen a session's later write sees its earlier ones;
 * - writes follow reads: a client that has seen a write sees what the writing session had read before.
 *
 * Each guarantee names writes that a read must know of, and the read must not return an older value. "Older" means the
 * causal order, which the four guarantees together imply. A write that is only concurrent may always have been ordered
 * later, but not once the session has seen it replaced. Together, the guarantees also hold over chains of sessions, where each session has seen what the one before it
 * wrote. That is checked last.
 *
 * Source: Terry, Demers, Petersen, Spreitzer, Theimer, Welch 1994, "Session Guarantees for Weakly Consistent Replicated
 * Data"; Brzezinski, Sobaniec, Wawrzyniak 2004, "From Session Causality to Causal Consistency" (the four are
 * causality).
 */
import { asSentence, plural } from "../../text/phrases.ts";
import { lowerBound } from "../../trace/event-log.ts";
import { type Access, type Accesses, accessesOf } from "./accesses.ts";
import { abridged, along, blameAlong, foundIn, judgeCausal, minimal, unlimited } from "./causal.ts";
import { CausalOrder, pathBetween } from "./causal-order.ts";
import { inTime, type Tick, untimed } from "../in-time.ts";
import { StaleReads } from "./stale-reads.ts";
import type { History, Limits, Verdict } from "../types.ts";
import type { Value } from "../value.ts";
import { asked, did, processName, type Verdicts, verdictsOf } from "../describe.ts";

const checker = "session";

const guarantees = [
  "read your writes",
  "monotonic reads",
  "monotonic writes",
  "writes follow reads",
] as const;
type Guarantee = (typeof guarantees)[number];

interface Breach {
  readonly guarantee: Guarantee;
  readonly read: Access;
  /** The write that the read must know of. The read may also return a newer one. */
  readonly write: Access;
  /**
   * Why the read must know of `write`: a path from `write` to the read. Each access comes before the next one in its
   * session, or was returned by it.
   */
  readonly because: readonly Access[];
}

/** As for ./causal.ts, no value may be written twice to a key; otherwise the verdict is unknown. */
export function checkSession(history: History, limits: Limits, initial: Value = null): Verdict {
  const verdicts = verdictsOf(checker, history.length);
  return inTime(verdicts, limits, (tick) => {
    const accesses = accessesOf(history, undefined, initial, tick);
    const order = CausalOrder.of(accesses, limits);
    const causal = () => judgeCausal(history, accesses, order, limits, tick);
    // "Older" has no meaning when it is not certain which write a read returned, or when an operation comes before
    // itself.
    if (accesses.thinAir || accesses.repeated || !(order instanceof CausalOrder))
      return { ...causal(), checker };
    const stale = new StaleReads(accesses, order, null);
    const breach = findBreach(accesses, order, stale, tick);
    return breach === null ? ofChains(causal()) : refute(verdicts, accesses.writes, breach, stale, limits);
  });
}

/** The causal check finds what no single guarantee shows: over several sessions, an effect was seen without its cause. */
function ofChains({ counterExample, ...causal }: Verdict): Verdict {
  if (causal.verdict === "valid") {
    const summary = `All four session guarantees hold (${plural(causal.operations, "operation")}).`;
    return { ...causal, checker, summary };
  }
  if (counterExample === undefined) return { ...causal, checker };
  // Only a value that has come back has an anomaly, and its summary names the guarantee.
  if (counterExample.anomaly !== undefined) return { ...causal, checker, counterExample };
  const why = [
    ...counterExample.why,
    "No guarantee is broken by itself, but together they promise this: whoever sees an effect sees its causes.",
  ];
  return { ...causal, checker, counterExample: { ...counterExample, why } };
}

/** What each session has read so far, while its accesses are gone through in the order of invocation. */
class Sessions {
  readonly #order: CausalOrder;
  /** By lane and key: the newest writes returned by reads, with the lane's position at each change. */
  readonly #read = new Map<string, { readonly at: number; readonly newest: readonly Seen[] }[]>();
  /** By lane: the last write of every other lane that it has read from, for any key. */
  readonly #seen = new Map<number, Map<number, Seen>>();

  constructor(order: CausalOrder) {
    this.#order = order;
  }

  took(read: Access): void {
    for (const write of read.sources) {
      const seen = { write, read };
      const lanes = this.#seen.get(read.lane) ?? new Map<number, Seen>();
      this.#seen.set(read.lane, lanes);
      if ((lanes.get(write.lane)?.write.at ?? 0) < write.at) lanes.set(write.lane, seen);
      const name = `${read.lane} ${read.key}`;
      const steps = this.#read.get(name) ?? [];
      this.#read.set(name, steps);
      const before = steps.at(-1)?.newest ?? [];
      if (before.some((other) => other.write === write || this.#order.isBefore(write, other.write))) continue;
      const newest = [...before.filter((other) => !this.#order.isBefore(other.write, write)), seen];
      steps.push({ at: read.at, newest });
    }
  }

  /** The newest versions of `key` that the lane had read before it reached position `at`. */
  readBefore(lane: number, key: string, at: number): readonly Seen[] {
    const steps = this.#read.get(`${lane} ${key}`) ?? [];
    return steps[lowerBound(steps, (step) => step.at < at) - 1]?.newest ?? [];
  }

  /** For each lane that this lane has read from, the last write that it read. */
  seenBy(lane: number): Iterable<Seen> {
    return this.#seen.get(lane)?.values() ?? [];
  }
}

interface Seen {
  readonly write: Access;
  readonly read: Access;
}

function findBreach(
  { all, lanes }: Accesses,
  order: CausalOrder,
  stale: StaleReads,
  tick: Tick,
): Breach | null {
  const sessions = new Sessions(order);
  // `taken` knows all reads from the beginning, because a writing session may be further on than the reads checked so
  // far.
  const reads = all.filter((access) => access.kind === "read");
  const taken = new Sessions(order);
  for (const read of reads) {
    tick(1 + lanes * read.sources.length);
    taken.took(read);
  }
  for (const read of reads) {
    tick(lanes * (1 + read.sources.length));
    for (const breach of owed(read, sessions, taken, stale)) {
      tick(read.sources.length + 1);
      if (stale.isOlder(read, breach.write, tick)) return breach;
    }
    sessions.took(read);
  }
  return null;
}

/** The writes that a read must know of, each with the guarantee that requires it. */
function* owed(read: Access, sessions: Sessions, taken: Sessions, stale: StaleReads): Generator<Breach> {
  const { key, lane, at } = read;
  for (const write of stale.lastWrites(key, (other) => (other === lane ? at : 0))) {
    yield { guarantee: "read your writes", read, write, because: [write, read] };
  }
  for (const seen of sessions.readBefore(lane, key, at)) {
    yield { guarantee: "monotonic reads", read, write: seen.write, because: [seen.write, seen.read, read] };
  }
  for (const seen of sessions.seenBy(lane)) {
    const last = seen.write;
    for (const write of earlierWrites(last, key, stale)) {
      yield { guarantee: "monotonic writes", read, write, because: [write, last, seen.read, read] };
    }
    const session = last.before;
    if (session === null) continue;
    for (const known of taken.readBefore(session.lane, key, session.at + 1)) {
      yield {
        guarantee: "writes follow reads",
        read,
        write: known.write,
        because: [known.write, known.read, last, seen.read, read],
      };
    }
  }
}

/** The last write of `key` that the session of `write` made before `write`. */
function* earlierWrites({ before }: Access, key: string, stale: StaleReads): Generator<Access> {
  if (before !== null) yield* stale.lastWrites(key, (lane) => (lane === before.lane ? before.at : 0));
}

function refute(
  verdicts: Verdicts,
  writes: Accesses["writes"],
  breach: Breach,
  whole: StaleReads,
  limits: Limits,
): Verdict {
  const { read, write } = breach;
  const involved = new Set(breach.because.map((access) => access.operation));
  for (const source of read.sources) {
    for (const access of pathBetween(source, write) ?? []) involved.add(access.operation);
  }
  const shows = (operations: History) => {
    const part = accessesOf(operations, writes);
    const order = CausalOrder.of(part, unlimited);
    if (!(order instanceof CausalOrder)) return null;
    return findBreach(part, order, new StaleReads(part, order, whole), untimed);
  };
  const { operations, found, ...cut } = minimal(involved, shows, limits);
  const shown = found ?? breach;
  const summary = asSentence(`${did(shown.read.operation)}, which breaks ${shown.guarantee}`);
  const reason = `${foundIn(shown.read)}, but by ${shown.guarantee} it must see "${asked(shown.write.operation)}" or something newer`;
  const blame = blameAlong([...new Set(shown.because)], reason);
  return verdicts.refuted(abridged({ summary, proof: operations, why: explain(shown), blame, ...cut }));
}

function explain({ guarantee, read, write, because }: Breach): string[] {
  const older = read.sources.flatMap((source) => along(pathBetween(source, write) ?? []));
  const { process } = read.operation;
  return [
    ...new Set([...older, ...along(because)]),
    read.isAbsent
      ? `By ${guarantee}, ${processName(process)} must find "${asked(write.operation)}" or something newer, yet it found ${read.operation.output === null ? "nothing" : "what had been there at first"}.`
      : `By ${guarantee}, ${processName(process)} must read "${asked(write.operation)}" or something newer, yet it read what came before.`,
  ];
}
