/**
 * The concurrent versions (siblings) of one key, kept with dotted version vectors.
 *
 * With one version vector per value, "the second write of a client that had read nothing" cannot be distinguished from
 * "a write that had read the first one". So plain vectors either lose concurrent writes, or keep overwritten ones
 * (sibling explosion). A dot names the single event that wrote a value. It is separate from the context, which names
 * all writes seen so far. Then exactly the concurrent writes are kept, whatever contexts clients send.
 *
 * Condition: the coordinator of a write holds the key itself, and its dots only grow (a durable counter). Then every
 * dot below `context` that is not among `versions` has been overwritten, and contexts need no holes.
 *
 * Source: Preguiça, Baquero, Almeida, Fonte, Gonçalves 2012, "Dotted Version Vectors: Logical Clocks for Optimistic
 * Replication", §5 (the set representation, DVVSet).
 */
import { none } from "../lists.ts";
import { isNodeId, type NodeId, type TimeMs } from "../ids.ts";
import { copyOf, descends, hasCounters, merge, type VectorClock } from "./vector-clock.ts";

const actorEpochSuffix = /\._[0-9a-z]{7}$/;
const actorEpochLength = 9;

/**
 * The actor under which a node writes after it has lost data; see replication/actor. It is nine characters longer
 * than the id, so it may be too long for a node id.
 */
export const actorName = (node: NodeId, unique: number): NodeId =>
  `${node}._${(unique >>> 0).toString(36).padStart(7, "0")}` as NodeId;

/** The node behind the name in a dot or a context. An id may end like an actor epoch: see {@link isNameOf}. */
export const nodeOf = (writer: string): NodeId =>
  (actorEpochSuffix.test(writer) ? writer.slice(0, -actorEpochLength) : writer) as NodeId;

/** Whether the name in a dot or a context belongs to a node for which `isWanted` is true. */
export const isNameOf = (writer: string, isWanted: (node: NodeId) => boolean): boolean =>
  isWanted(writer as NodeId) || isWanted(nodeOf(writer));

const isActor = (name: string): boolean => isNameOf(name, isNodeId);

/** Checks a context that a client sends. Unlike the clock of a node, it may have actors with an epoch. */
export const isContext = (value: unknown): value is VectorClock => hasCounters(value, isActor);

/** The one event that wrote a version: the counter-th event of the node. */
export interface Dot {
  /** The actor: the node's id, with an epoch after a loss of data; see {@link nodeOf}. */
  readonly node: NodeId;
  readonly counter: number;
}

export interface Version {
  readonly dot: Dot;
  /** null is a tombstone: the key was deleted by this version. */
  readonly value: string | null;
  /** The physical part of the coordinator's hybrid clock. Orders versions under last-write-wins only. */
  readonly at: TimeMs;
  /** Its logical part; absent when 0. */
  readonly tick?: number;
  /** The parts of a mergeable value; see replication/strategies. Clients see `value`. */
  readonly facts?: unknown;
  /** For a causal write: what its client had read and written before, by key. */
  readonly after?: Readonly<Record<string, VectorClock>>;
}

/** A write with an Idempotency-Key that was carried out on a key, so that a retry is not. Stored in `marks`. */
export interface IdempotencyRecord {
  /** The client's own name for the request. */
  readonly token: string;
  readonly dot: Dot;
  /** Time from the stamp of the version. */
  readonly at: TimeMs;
  /** Its logical part; absent when 0. */
  readonly tick?: number;
  /** Tells a retry from another write with the same token. Absent in records of 0.10.7 and earlier. */
  readonly digest?: string;
  /** For a write to a counter: the amount that it added. */
  readonly added?: number;
}

/** Everything that a replica knows about one key. */
export interface KeyState {
  /** Every write of this key that the replica has seen, including all those overwritten since. */
  readonly context: VectorClock;
  /** The concurrent versions, in the order of their dots on every replica. */
  readonly versions: readonly Version[];
  /** Requests with a token, oldest first; see {@link idempotencyWindow}. Absent when there are none. */
  readonly marks?: readonly IdempotencyRecord[];
}

export const absentKey: KeyState = { context: Object.freeze({}), versions: none };

export const isSeen = (dot: Dot, context: VectorClock) => dot.counter <= (context[dot.node] ?? 0);
export const sameDot = (a: Dot, b: Dot) => a.counter === b.counter && a.node === b.node;
export const isAmong = (dot: Dot, items: readonly { readonly dot: Dot }[]) =>
  items.some((other) => sameDot(dot, other.dot));

/** Up to this length, searching a list is faster than indexing it. */
const searchedMax = 8;

/** Like {@link isAmong}, for many questions: each takes constant time. */
export function amongDotsOf(items: readonly { readonly dot: Dot }[]): (dot: Dot) => boolean {
  if (items.length <= searchedMax) return (dot) => isAmong(dot, items);
  const counters = new Map<NodeId, Set<number>>();
  for (const { dot } of items) {
    const ofNode = counters.get(dot.node);
    if (ofNode === undefined) counters.set(dot.node, new Set([dot.counter]));
    else ofNode.add(dot.counter);
  }
  return ({ node, counter }) => counters.get(node)?.has(counter) === true;
}

/** By node, then by counter. */
const compareDots = (a: Dot, b: Dot) => (a.node < b.node ? -1 : a.node > b.node ? 1 : a.counter - b.counter);
/** The order of the versions of a key. */
export const byDot = (a: { readonly dot: Dot }, b: { readonly dot: Dot }) => compareDots(a.dot, b.dot);

/** `node-1:42`, as events and people write a dot. */
export const formatDot = (dot: Dot) => `${dot.node}:${dot.counter}`;

/**
 * The state after `version` was written by a client that had seen `context`.
 * Throws RangeError when the dot is not newer than everything seen of its node: the counter was lost.
 */
export function write(state: KeyState, version: Version, context: VectorClock): KeyState {
  const { dot } = version;
  if (isSeen(dot, state.context) || isSeen(dot, context)) {
    const seen = Math.max(state.context[dot.node] ?? 0, context[dot.node] ?? 0);
    throw new RangeError(`dot ${formatDot(dot)} is not new: ${dot.node}:${seen} has been seen`);
  }
  const survivors = state.versions.filter((kept) => !isSeen(kept.dot, context));
  const seen = copyOf(merge(state.context, context));
  seen[dot.node] = dot.counter;
  const versions = survivors.length === 0 ? [version] : [...survivors, version].sort(byDot);
  return stateOf(seen, versions, state.marks);
}

/**
 * The combined state of two replicas of one key. Commutative, associative and idempotent. Returns `a` itself when `b`
 * adds nothing, and otherwise `b` itself when `a` adds nothing.
 */
export function sync(a: KeyState, b: KeyState): KeyState {
  if (a === b || covers(a, b)) return a;
  if (covers(b, a)) return b;
  const kept = a.versions.filter(survivesIn(b));
  const gained = gainedVersions(a, b);
  const marks = joinMarks(a.marks, b.marks);
  return stateOf(merge(a.context, b.context), [...kept, ...gained].sort(byDot), marks);
}

/** A test that is true unless `other` knows that the version was overwritten. */
function survivesIn(other: KeyState): (version: Version) => boolean {
  const isKept = amongDotsOf(other.versions);
  return ({ dot }) => !isSeen(dot, other.context) || isKept(dot);
}

/** True when `b` adds nothing to `a`. */
const covers = (a: KeyState, b: KeyState): boolean =>
  descends(a.context, b.context) &&
  a.versions.every(survivesIn(b)) &&
  joinMarks(a.marks, b.marks) === a.marks;

/**
 * The combined state of two replicas when `versions` are the remaining versions of both, in the order of their dots.
 * Returns `a` itself when `b` adds nothing, and otherwise `b` itself when `a` adds nothing.
 */
export function joinedState(a: KeyState, b: KeyState, versions: readonly Version[]): KeyState {
  const context = merge(a.context, b.context);
  const marks = joinMarks(a.marks, b.marks);
  if (context === a.context && marks === a.marks && sameVersions(versions, a.versions)) return a;
  if (descends(b.context, a.context) && sameVersions(versions, b.versions)) {
    if (joinMarks(b.marks, a.marks) === b.marks) return b;
  }
  return stateOf(context, versions, marks);
}

const sameVersions = (a: readonly Version[], b: readonly Version[]) =>
  a.length === b.length && a.every((version, index) => sameDot(version.dot, b[index]!.dot));

/** Leaves out the field for marks when there are none. */
export function stateOf(
  context: VectorClock,
  versions: readonly Version[],
  marks: readonly IdempotencyRecord[] | undefined,
): KeyState {
  return marks === undefined ? { context, versions } : { context, versions, marks };
}

/** How long a key remembers a request, measured by the stamps of its requests: retries come within a day. */
export const idempotencyWindow: TimeMs = 24 * 3_600_000;
/**
 * The newest `marksMin` marks are always kept, however old they are, and of the newest never more than `marksMax`. Older
 * marks of requests that were carried out more than once are kept too, at most `marksMax` of them: without these marks,
 * the repeated writes would count again.
 */
export const marksMin = 16;
export const marksMax = 2_000;

/** The order of the marks of a key. */
export const byAge = (a: IdempotencyRecord, b: IdempotencyRecord) =>
  a.at - b.at || (a.tick ?? 0) - (b.tick ?? 0) || byDot(a, b);

/** The marks that are remembered, from a list sorted by age. It depends only on the marks, so all replicas agree. */
function remembered(marks: readonly IdempotencyRecord[]): readonly IdempotencyRecord[] {
  if (marks.length <= marksMin) return marks;
  const oldest = marks.at(-1)!.at - idempotencyWindow;
  let first = Math.max(0, marks.length - marksMax);
  while (first < marks.length - marksMin && marks[first]!.at < oldest) first += 1;
  if (first === 0) return marks;
  const old = marks.slice(0, first);
  const tokens = new Set(old.map(({ token }) => token));
  const duplicates = duplicateTokens(marks.filter(({ token }) => tokens.has(token)));
  const kept = old.filter(({ token }) => duplicates.has(token)).slice(-marksMax);
  return kept.length === first ? marks : kept.concat(marks.slice(first));
}

function duplicateTokens(marks: readonly IdempotencyRecord[]): ReadonlySet<string> {
  const once = new Set<string>();
  const duplicates = new Set<string>();
  for (const { token } of marks) (once.has(token) ? duplicates : once).add(token);
  return duplicates;
}

/**
 * The requests that more than one coordinator carried out, because none had heard of the other. Returns the marks of each
 * request, in the order of their dots. All writes of such a request are known here, so if one of them has no version left,
 * it was overwritten or deleted.
 */
export function findDuplicates(
  marks: readonly IdempotencyRecord[] = [],
): readonly (readonly IdempotencyRecord[])[] {
  if (marks.length < 2) return [];
  const tokens = duplicateTokens(marks);
  if (tokens.size === 0) return [];
  const groups = Map.groupBy(
    marks.filter(({ token }) => tokens.has(token)),
    ({ token }) => token,
  );
  return groups
    .values()
    .flatMap(splitByWrite)
    .filter(({ length }) => length > 1)
    .map((group) => group.sort(byDot))
    .toArray();
}

/** Different writes with one token do not repeat each other. A mark without a digest may belong to any of them. */
const splitByWrite = (marks: IdempotencyRecord[]): Iterable<IdempotencyRecord[]> =>
  marks.some(({ digest }) => digest === undefined)
    ? [marks]
    : Map.groupBy(marks, ({ digest }) => digest).values();

/** The marks that both remember, oldest first. Returns `a` itself when `b` adds nothing. */
export function joinMarks(
  a: readonly IdempotencyRecord[] | undefined,
  b: readonly IdempotencyRecord[] | undefined,
): readonly IdempotencyRecord[] | undefined {
  if (b === undefined || a === b) return a;
  if (a === undefined) return b;
  const added = gainedMarks(a, b);
  if (added.length === 0) return a;
  const newest = remembered(a.concat(added).sort(byAge));
  return newest.length === a.length && newest.every((mark, index) => mark === a[index]) ? a : newest;
}

/** The marks of `b` whose dots `a` lacks. Two replicas nearly always differ only in their oldest and newest marks. */
function gainedMarks(
  a: readonly IdempotencyRecord[],
  b: readonly IdempotencyRecord[],
): readonly IdempotencyRecord[] {
  const unmatched: IdempotencyRecord[] = [];
  let next = 0;
  for (const mark of b) {
    while (next < a.length && a[next]!.dot.counter !== mark.dot.counter && byAge(a[next]!, mark) < 0)
      next += 1;
    if (next < a.length && sameDot(a[next]!.dot, mark.dot)) next += 1;
    else unmatched.push(mark);
  }
  if (unmatched.length === 0) return unmatched;
  // A node that lost its disk may have used a dot again, with another stamp.
  const isKnown = unmatched.length <= searchedMax ? (dot: Dot) => isAmong(dot, a) : amongDotsOf(a);
  return unmatched.filter(({ dot }) => !isKnown(dot));
}

/** The versions of `after` that `before` had never seen. */
export function gainedVersions(before: KeyState, after: KeyState): readonly Version[] {
  return after.versions.filter((version) => !isSeen(version.dot, before.context));
}

/**
 * The versions that a reader sees: live siblings, in the order of their dots. Empty when the key is absent or deleted.
 */
export function liveVersions(state: KeyState): readonly Version[] {
  return deduplicatedVersions(state).filter((version) => version.value !== null);
}

/** True when only tombstones of the key are left. */
export const isDeleted = ({ versions }: KeyState): boolean =>
  versions.length > 0 && versions.every(({ value }) => value === null);

export const liveValues = (state: KeyState): readonly string[] =>
  liveVersions(state).map(({ value }) => value!);

/**
 * The versions without those that repeat a request. Two coordinators that had not heard of each other may both carry
 * out one request. Of its versions, only the one with the highest dot counts, and none when another of them has been
 * overwritten.
 *
 * The repeated version stays in the state, because dropping it there could drop too much. With two requests that were
 * each carried out twice, in opposite orders, one replica would drop the first in favour of the second, and another one
 * the reverse, and nothing would be left. If all versions would be left out, all of them count.
 */
export function deduplicatedVersions({ versions, marks }: KeyState): readonly Version[] {
  if (marks === undefined || versions.length < 2) return versions;
  const isPresent = amongDotsOf(versions);
  const tokens = new Set(marks.filter(({ dot }) => isPresent(dot)).map(({ token }) => token));
  const repeats = findDuplicates(marks.filter(({ token }) => tokens.has(token))).flatMap((writes) =>
    writes.every(({ dot }) => isPresent(dot)) ? writes.slice(0, -1) : writes,
  );
  const isRepeat = amongDotsOf(repeats);
  const distinct = versions.filter(({ dot }) => !isRepeat(dot));
  return distinct.length === 0 ? versions : distinct;
}

/** The inverse of {@link formatDot}. */
export function parseDot(text: string): Dot {
  const colon = text.lastIndexOf(":");
  return { node: text.slice(0, colon) as NodeId, counter: Number(text.slice(colon + 1)) };
}
