/**
 * The basis of the mergeable values: each item has a tag of the write that added it, and a write removes only items
 * that its client had seen.
 *
 * A client reads and writes a plain value. Its intention is the difference from the value that it had read: missing
 * items were removed, new items were added, and all others were not touched, whatever others did to them meanwhile. So
 * a version contains not only its value, but also its items with their tags, and the context that its writer had seen.
 * Two versions are merged item by item. An item that both have stays. If only one version has it, it depends on the
 * writer of the other: if it had not seen the tag, the item is new and stays, and if it had, it removed the item. An
 * item that is added again has a new tag, so adding wins over a concurrent removal.
 *
 * A context may be old: the version it came from may have been overwritten, perhaps by this node. To know what that
 * client saw, a version also keeps the items that were removed last, each with the dot of its removal. The `horizon`
 * covers removals that were forgotten. A context from before the horizon is refused, because it might be misunderstood.
 *
 * Source: Shapiro, Preguiça, Baquero, Zawirski 2011, "Conflict-free Replicated Data Types", §3.3 (OR-Set); Bieniusa et
 * al. 2012, "An Optimized Conflict-free Replicated Set" (contexts in place of tombstones).
 */
import { type Dot, isSeen, type Version } from "../../../../clock/dotted.ts";
import { merge, type VectorClock } from "../../../../clock/vector-clock.ts";
import type { TimeMs } from "../../../../ids.ts";
import { lowerBound } from "../../../../lists.ts";
import { compareText } from "../../../../text/canonical.ts";

/** An item with its tag: it was the index-th item that the event with this counter of this node added. */
export type Item<Payload> = readonly [node: string, counter: number, index: number, payload: Payload];

/** A removed item, with the dot and the stamp of the write that removed it. */
type Removed<Payload> = readonly [item: Item<Payload>, node: string, counter: number, at: TimeMs];

export interface Facts<Payload> {
  /** The context that the writer had seen. */
  readonly seen: VectorClock;
  readonly items: readonly Item<Payload>[];
  /** The newest removals known to the coordinator, oldest first. */
  readonly removed: readonly Removed<Payload>[];
  /** Covers the older removals, which are not in the list. */
  readonly horizon: VectorClock;
}

/** Most elements, fields or lines of one value. */
export const itemsMax = 10_000;
const removedMax = 256;
const removedCharsMax = 64 * 1024;

const tagOf = ([node, counter, index]: Item<unknown>) => `${node}:${counter}#${index}`;
export const dotOf = ([node, counter]: Item<unknown>) => ({ node, counter }) as Dot;

export const compareTags = (a: Item<unknown>, b: Item<unknown>) =>
  compareText(a[0], b[0]) || a[1] - b[1] || a[2] - b[2];

/**
 * Merges the items of all these versions by their tags. An item stays when every version whose writer had seen it still
 * has it. Both sorts of version are counted, so that no item is compared with each version.
 */
export function joined<Payload>(all: readonly Facts<Payload>[]): Item<Payload>[] {
  if (all.length === 1) return [...all[0]!.items];
  const found = new Map<string, { readonly item: Item<Payload>; readonly keptBy: number }>();
  for (const { items, seen } of all) {
    for (const [tag, item] of new Map(items.map((each) => [tagOf(each), each]))) {
      const keptBy = (found.get(tag)?.keptBy ?? 0) + Number(isSeen(dotOf(item), seen));
      found.set(tag, { item, keptBy });
    }
  }
  const seenBy = countOfSeeing(all.map(({ seen }) => seen));
  return [...found.values()]
    .filter(({ item, keptBy }) => keptBy === seenBy(dotOf(item)))
    .map(({ item }) => item)
    .sort(compareTags);
}

/** Returns a function that says how many of the contexts cover a dot. */
function countOfSeeing(contexts: readonly VectorClock[]): (dot: Dot) => number {
  const entries = contexts.flatMap((context) => Object.entries(context)).sort((a, b) => b[1] - a[1]);
  const highestFirst = Map.groupBy(entries, ([node]) => node);
  return ({ node, counter }) => lowerBound(highestFirst.get(node) ?? [], ([, seen]) => seen >= counter);
}

/** The items that a client with `context` had seen. Null when the context is older than the remembered removals. */
export function itemsSeen<Payload>(
  all: readonly Facts<Payload>[],
  context: VectorClock,
): Item<Payload>[] | null {
  const remembered = all.every(({ horizon }) =>
    Object.entries(horizon).every(([node, counter]) => counter <= (context[node] ?? 0)),
  );
  if (!remembered && Object.keys(context).length > 0) return null;
  const found = new Map<string, Item<Payload>>();
  const keep = (item: Item<Payload>) => {
    if (isSeen(dotOf(item), context)) found.set(tagOf(item), item);
  };
  for (const { items, removed } of all) {
    for (const item of items) keep(item);
    for (const [item] of removed) keep(item);
  }
  for (const { removed } of all) {
    for (const [item, node, counter] of removed) {
      if (counter <= (context[node] ?? 0)) found.delete(tagOf(item));
    }
  }
  return [...found.values()].sort(compareTags);
}

/**
 * The facts of a new version. Its writer had seen the items in `shown`, kept those in `kept`, and added the payloads.
 */
export function factsOf<Payload>(
  all: readonly Facts<Payload>[],
  { dot, at }: Pick<Version, "dot" | "at">,
  seen: VectorClock,
  shown: readonly Item<Payload>[],
  kept: readonly Item<Payload>[],
  added: readonly Payload[],
): Facts<Payload> {
  const stays = new Set(kept.map(tagOf));
  const removed = new Map<string, Removed<Payload>>();
  const keep = (entry: Removed<Payload>) => removed.set(`${tagOf(entry[0])} ${entry[1]}:${entry[2]}`, entry);
  for (const facts of all) facts.removed.forEach(keep);
  for (const item of shown) if (!stays.has(tagOf(item))) keep([item, dot.node, dot.counter, at]);
  const items = [...kept, ...added.map((payload, index) => [dot.node, dot.counter, index, payload] as const)];
  const horizon = all.reduce((known, facts) => merge(known, facts.horizon), {} as VectorClock);
  return { seen, items: items.sort(compareTags), ...bounded([...removed.values()], horizon) };
}

/** Keeps the newest removals, and a horizon that covers the others. */
function bounded<Payload>(removed: readonly Removed<Payload>[], horizon: VectorClock) {
  const newestFirst = removed.toSorted(
    (a, b) => b[3] - a[3] || compareRemovers(b, a) || compareTags(b[0], a[0]),
  );
  let count = 0;
  for (let chars = 0; count < newestFirst.length && count < removedMax; count++) {
    chars += JSON.stringify(newestFirst[count]![0][3]).length;
    if (chars > removedCharsMax) break;
  }
  const forgotten = newestFirst.slice(count);
  return {
    removed: newestFirst.slice(0, count).toReversed(),
    horizon: forgotten.reduce((known, [, node, counter]) => merge(known, { [node]: counter }), horizon),
  };
}

const compareRemovers = (a: Removed<unknown>, b: Removed<unknown>) => compareText(a[1], b[1]) || a[2] - b[2];

/**
 * `context` with all entries of nodes that `known` does not contain. The entries of nodes that left for good are
 * removed from contexts when all members have seen their writes, so a client has seen them too. But an empty context
 * stays empty.
 */
export function withDeparted(
  context: VectorClock,
  known: VectorClock,
  all: readonly Facts<unknown>[],
): VectorClock {
  if (Object.keys(context).length === 0) return context;
  const departed: Record<string, number> = {};
  const meet = (node: string, counter: number) => {
    if (known[node] === undefined) departed[node] = Math.max(departed[node] ?? 0, counter);
  };
  for (const { items, removed, horizon } of all) {
    for (const [node, counter] of items) meet(node, counter);
    for (const [[tagNode, tagCounter], node, counter] of removed) {
      meet(tagNode, tagCounter);
      meet(node, counter);
    }
    for (const node in horizon) meet(node, horizon[node]!);
  }
  return merge(context, departed);
}
