/**
 * The hashes that two nodes have exchanged, as far as they are still those of their trees.
 *
 * The lab computes no hash. It takes them from the pair's recorded comparisons, and drops each one under which either
 * node's data may have changed since that comparison began. A hash also covers a key's causal context, which a merge
 * can change without an event. So a message that brings a key's state counts as a change, too.
 */
import { asKey, type Key, type NodeId, type TimeMs } from "../../../../ids.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, fieldOf, isLab, isLocal } from "../../../../events/typed.ts";
import { texts } from "../../../../events/detail.ts";
import { memoise } from "../../../../memoise.ts";
import { listOf } from "../../../../trace/event-list.ts";
import { type EventLog, lowerBound } from "../../../../trace/event-log.ts";
import { blindSpot } from "../../../../trace/gaps.ts";
import { changesAllKeys, endsProcess, holderOf } from "../../../../trace/keys/holdings.ts";
import { type Branch, exchangeOf, type KeyPair, treesAfter } from "../exchange.ts";
import { keysBelow, type Level, type TreeNode } from "./levels.ts";
import { isOwnedBy, isSamePair, type LeafPosition, type Pair, type Placement } from "./placement.ts";

/** Older comparisons are not looked at. */
const comparisonsMax = 3;
const changesMax = 5_000;

const stateMessages: ReadonlySet<string> = new Set([
  "REPLICATE",
  "READ_REPLY",
  "REPAIR",
  "REPAIRED",
  "CATCH_UP",
]);

/** Whether the event may change the keys that it names. */
const changesKeys = (event: RecordedEvent): boolean =>
  event.type === "receive"
    ? stateMessages.has(event.name)
    : isLocal(event, "stored", "overtaken", "discarded", "handover", "reaped", "cleaned-up", "pruned");

/** Whether the event may change any tree of its node. A batch of hints does not name its keys. */
const changesTrees = (event: RecordedEvent): boolean =>
  event.type === "receive"
    ? ["HINTS", "TOPOLOGY", "TOPOLOGY_ACK"].includes(event.name)
    : isLocal(event, "start", "stop", "move") || changesAllKeys(event) || endsProcess(event);

const changesMembers = (event: RecordedEvent): boolean => isLab(event, "node-added", "node-removed");

const eventsIn = memoise((eventLog: EventLog) =>
  listOf(
    eventLog,
    (event) =>
      changesKeys(event) || changesTrees(event) || changesMembers(event) || isLocal(event, "exchange"),
  ),
);

interface Comparison {
  readonly began: RecordedEvent;
  /** The shared keys that may have changed since. */
  readonly changed: readonly LeafPosition[];
}

/** The pair's latest comparisons since the last event that may have changed all their hashes, newest first. */
function comparisonsOf(eventLog: EventLog, placement: Placement, pair: Pair, at: TimeMs): Comparison[] {
  const events = eventsIn(eventLog)();
  const end = lowerBound(events, (event) => event.at <= at);
  const found: Comparison[] = [];
  const changed = new Set<Key>();
  for (
    let index = end - 1;
    index >= Math.max(0, end - changesMax) && found.length < comparisonsMax;
    index--
  ) {
    const event = events[index]!;
    if (changesMembers(event)) break;
    if (!pair.includes(holderOf(event))) continue;
    if (changesTrees(event)) break;
    if (changesKeys(event))
      for (const key of event.key === undefined ? texts(fieldOf(event, "keys")) : [event.key])
        changed.add(asKey(key));
    else if (isSamePair(pair, [event.node, detailOf(event, "exchange").peer as NodeId])) {
      const places = Array.from(changed, (key) => placement.of(key));
      found.push({ began: event, changed: places.filter(({ range }) => isOwnedBy(range, pair)) });
    }
  }
  return found.filter(
    ({ began }) =>
      eventLog.holds(began.at) && pair.every((node) => blindSpot(eventLog, node, began.at, at) === null),
  );
}

/** The levels with the hashes that are current at this moment, in the order of the pair. */
export function withHashes(
  levels: readonly Level[],
  eventLog: EventLog,
  placement: Placement,
  pair: Pair,
  at: TimeMs,
): readonly Level[] {
  const shared = placement.sharedBy(pair).map(({ name }) => name);
  const ranges = levels.find(({ kind }) => kind === "ranges");
  const range = ranges === undefined ? shared[0] : ranges.treeNodes[ranges.way]?.name;
  let result = levels;
  for (const { began, changed } of comparisonsOf(eventLog, placement, pair, at)) {
    const exchange = exchangeOf(eventLog, detailOf(began, "exchange").exchange ?? "", at);
    // On another ring, the same names stand for other keys.
    if (exchange === null || !exchange.ranges.every((name) => shared.includes(name))) continue;
    const root = treesAfter(exchange, exchange.messages.length, (key) => placement.of(asKey(key)).digits);
    if (root === null) continue;
    result = result.map((level) => {
      const current = currentIn(root, level.kind, range, changed);
      const treeNodes = level.treeNodes.map((treeNode): TreeNode => {
        const sent = treeNode.hashes === undefined ? current(treeNode.name) : undefined;
        // The picture may be of an earlier moment, and the nodes compare more than the versions.
        if (sent === undefined || sent.answered === null || sent.verdict !== treeNode.verdict)
          return treeNode;
        const { asked, answered } = sent;
        return { ...treeNode, hashes: began.node === pair[0] ? [asked, answered] : [answered, asked] };
      });
      return { ...level, treeNodes };
    });
  }
  return result;
}

const branchesBelow = ({ branches }: Branch): Branch[] =>
  branches.flatMap((branch) => [branch, ...branchesBelow(branch)]);

/** Finds a tree node of one level in a comparison, unless a key below it has changed. */
function currentIn(
  root: Branch,
  kind: Level["kind"],
  range: string | undefined,
  changed: readonly LeafPosition[],
): (name: string) => Branch | KeyPair | undefined {
  if (kind === "root") return () => (changed.length === 0 ? root : undefined);
  const branchAt = (within: string | undefined, prefix: string, among: readonly Branch[]) =>
    changed.some((place) => place.range.name === within && place.digits.startsWith(prefix))
      ? undefined
      : among.find((branch) => branch.range === within && branch.prefix === prefix);
  if (kind === "ranges") return (name) => branchAt(name, "", root.branches);
  const [branches, keys] = [branchesBelow(root), keysBelow(root)];
  if (kind === "branches") return (name) => branchAt(range, name, branches);
  return (name) =>
    changed.some(({ key }) => key === name) ? undefined : keys.find(({ key }) => key === name);
}
