/**
 * The ledger: which versions each node holds of each key, at any moment, according to the recorded events.
 *
 * ./key-history.ts tells the whole story of one key. Comparing two replicas needs little about every key, several times
 * a second. So each report is filed once, by key and node, and a moment is found by binary search.
 * The order in which events arrive does not matter.
 *
 * A copy that the events do not tell is unknown, never "nothing": the page may hold only a part of a long session, and
 * a node that starts with many keys does not list them all, and a copy may change in a gap.
 */
import type { Key, NodeId, TimeMs } from "../../../../ids.ts";
import { none } from "../../../../lists.ts";
import { oncePer } from "../../../../memoise.ts";
import { isJoined } from "../../../../trace/cluster.ts";
import { labLane, type RecordedEvent } from "../../../../events/event.ts";
import {
  Following,
  type EventLog,
  insertSorted,
  type Keyframe,
  lowerBound,
  timeOrder,
} from "../../../../trace/event-log.ts";
import { holderOf, isEmptying } from "../../../../trace/keys/holdings.ts";
import { packedIn } from "../../../../trace/state/state.ts";
import { justBefore } from "../../../../trace/search/subject.ts";
import { detailOf, fieldOf } from "../../../../events/typed.ts";
import type { Carrier } from "../../../../trace/keys/versions.ts";
import { dottedCopiesAt } from "./key-history.ts";
import { inferReason } from "./old-recordings.ts";
import { ownCopyIn, type Reason, type Report, reportOf } from "./reports.ts";

/** The dots of a copy, sorted and joined by spaces, so that equal copies are equal texts. Null when unknown. */
export type StoredDots = string | null;

export interface Change {
  readonly event: RecordedEvent;
  readonly key: Key;
  readonly by: Carrier;
  /** The node whose message brought it, where that is known. */
  readonly from?: NodeId | undefined;
  /** Undefined until somebody asks, where an old recording does not name the versions. */
  held: StoredDots | undefined;
}

/** A report about all keys of a node. */
interface Listing {
  readonly event: RecordedEvent;
  readonly report: Report;
}

const carriers: Partial<Record<Reason, Carrier>> = {
  "hinted handoff": "hint",
  "read repair": "read repair",
  "anti-entropy": "comparison",
  handover: "handover",
};

interface Entry {
  readonly changes: Map<NodeId, Change[]>;
  /** For each node, the times at which a write of the key failed to reach it. */
  missed: Map<NodeId, TimeMs[]> | null;
  /** The time of the newest change. */
  last: TimeMs;
  /** The last answer of `heldBy` for a moment after every change. Most keys rest, and are asked about again and again. */
  resting: { readonly nodes: readonly NodeId[]; readonly held: readonly StoredDots[] } | null;
}

/** Of a part with more earlier keys than this, they are not listed: placing them would take seconds. */
const earlierKeysMax = 50_000;

const inTime = (a: { readonly event: RecordedEvent }, b: { readonly event: RecordedEvent }) =>
  timeOrder(a.event, b.event);
const countUntil = (items: readonly { readonly event: RecordedEvent }[], at: TimeMs) =>
  (items.at(-1)?.event.at ?? at) <= at ? items.length : lowerBound(items, ({ event }) => event.at <= at);
const joinedDots = (dots: readonly string[]) => (dots.length === 1 ? dots[0]! : dots.toSorted().join(" "));
const pairName = (a: string, b: string) => (a < b ? `${a} ${b}` : `${b} ${a}`);

export const dotsOf = (held: string): string[] => (held === "" ? [] : held.split(" "));

export class Ledger {
  /** Grows whenever an answer may have changed. */
  revision = 0;
  /** The time of the newest event that was filed. */
  last: TimeMs = Number.NEGATIVE_INFINITY;
  readonly #eventLog: EventLog;
  readonly #following: Following;
  readonly #entries = new Map<Key, Entry>();
  readonly #listings = new Map<NodeId, Listing[]>();
  /** Changes that a hint, a read repair, a comparison or a handover made. */
  #mends: Change[] = [];
  /** By pair, the ends of comparisons that went through both trees. */
  readonly #agreements = new Map<string, { readonly event: RecordedEvent }[]>();
  /** The message that each node is handling. */
  readonly #received = new Map<NodeId, RecordedEvent>();
  /** The time of the newest listing. */
  #listedAt: TimeMs = Number.NEGATIVE_INFINITY;
  #hasTombstones = true;
  /** For a part of a session: the keys that were stored before it, and the nodes that can hold no others. */
  #earlier = { keyframe: null as Keyframe | null, keys: new Set<Key>(), nodes: new Set<NodeId>() };

  constructor(eventLog: EventLog) {
    this.#eventLog = eventLog;
    this.#following = new Following(eventLog, {
      again: () => this.#clear(),
      earlier: (events) => this.#fileEarlier(events),
      later: (event) => this.#file(event),
    });
  }

  catchUp(): void {
    this.#following.catchUp();
    const { wholeFrom, keyframes } = this.#eventLog;
    const keyframe = wholeFrom === null ? null : (keyframes.at(-1) ?? null);
    if (keyframe !== this.#earlier.keyframe) this.#begin(keyframe);
  }

  /** Every key that a node has held at some time. */
  get keys(): Iterable<Key> {
    return this.#entries.keys();
  }

  heldAt(key: Key, node: NodeId, at: TimeMs): StoredDots {
    const change = this.changeAt(key, node, at);
    const listings = this.#listings.get(node) ?? [];
    for (let index = countUntil(listings, at) - 1; index >= 0; index--) {
      const listing = listings[index]!;
      if (change !== undefined && inTime(listing, change) < 0) break;
      const copy = ownCopyIn(listing.report, key);
      if (copy !== undefined) return copy && joinedDots(copy.dots!);
    }
    if (change !== undefined) return this.#heldAfter(change);
    return this.#earlier.nodes.has(node) && !this.#earlier.keys.has(key) ? "" : null;
  }

  /** `heldAt` for several nodes. It is fast when `nodes` is the same array each time. */
  heldBy(key: Key, nodes: readonly NodeId[], at: TimeMs): readonly StoredDots[] {
    const entry = this.#entries.get(key);
    const isResting = entry !== undefined && at >= entry.last && at >= this.#listedAt;
    if (isResting && entry.resting?.nodes === nodes) return entry.resting.held;
    const held = nodes.map((node) => this.heldAt(key, node, at));
    if (isResting) entry.resting = { nodes, held };
    return held;
  }

  /** Whether any copy of the key changes after this time. */
  changesAfter(key: Key, at: TimeMs): boolean {
    return (this.#entries.get(key)?.last ?? at) > at;
  }

  /** Everything that the node held of the key at some moment between two times. */
  heldDuring(key: Key, node: NodeId, from: TimeMs, to: TimeMs): StoredDots[] {
    const changes = this.#entries.get(key)?.changes.get(node) ?? [];
    const since = changes.slice(countUntil(changes, from), countUntil(changes, to));
    return [this.heldAt(key, node, from), ...since.map((change) => this.#heldAfter(change))];
  }

  /** The newest change of this copy until then. */
  changeAt(key: Key, node: NodeId, at: TimeMs): Change | undefined {
    const changes = this.#entries.get(key)?.changes.get(node);
    return changes?.[countUntil(changes, at) - 1];
  }

  changeAfter(key: Key, node: NodeId, at: TimeMs): Change | undefined {
    const changes = this.#entries.get(key)?.changes.get(node);
    return changes?.[countUntil(changes, at)];
  }

  /** Whether a write of the key is known to have failed to reach the node between two times. */
  hasMissed(key: Key, node: NodeId, from: TimeMs, to: TimeMs): boolean {
    const times = this.#entries.get(key)?.missed?.get(node) ?? [];
    return (times[lowerBound(times, (time) => time < from)] ?? Number.POSITIVE_INFINITY) <= to;
  }

  /** False when the node may hold keys or versions of which the events do not tell. */
  isListed(node: NodeId, at: TimeMs): boolean {
    const listing = this.#listingAt(node, at);
    return listing === undefined ? this.#earlier.nodes.has(node) : listing.report.otherKeys === "none";
  }

  /** The end of the newest comparison that left both nodes equal, unless one of them has started again since. */
  agreementAt(a: NodeId, b: NodeId, at: TimeMs): RecordedEvent | undefined {
    const ends = this.#agreements.get(pairName(a, b)) ?? [];
    const end = ends[countUntil(ends, at) - 1];
    const isOutdated = (node: NodeId) => (this.#listingAt(node, at)?.event.at ?? -Infinity) > end!.event.at;
    return end === undefined || isOutdated(a) || isOutdated(b) ? undefined : end.event;
  }

  /** What repairs changed between two times, oldest first. */
  mendsBetween(from: TimeMs, to: TimeMs): readonly Change[] {
    const start = lowerBound(this.#mends, ({ event }) => event.at < from);
    return this.#mends.slice(start, countUntil(this.#mends, to));
  }

  #listingAt(node: NodeId, at: TimeMs): Listing | undefined {
    const listings = this.#listings.get(node) ?? [];
    return listings[countUntil(listings, at) - 1];
  }

  #heldAfter(change: Change): StoredDots {
    if (change.held !== undefined) return change.held;
    const { node, at } = change.event;
    const copy = dottedCopiesAt(this.#eventLog, change.key, at).copies.find((each) => each.node === node);
    return (change.held =
      copy === undefined || copy.isUnknown ? null : joinedDots(copy.versions.map(({ dot }) => dot)));
  }

  #clear(): void {
    for (const map of [this.#entries, this.#listings, this.#agreements, this.#received]) map.clear();
    this.#mends = [];
    this.#begin(null);
  }

  #begin(keyframe: Keyframe | null): void {
    this.revision += 1;
    this.#wake();
    this.#earlier = { keyframe, keys: new Set(), nodes: new Set() };
    if (keyframe === null || packedIn(keyframe).keys.length > earlierKeysMax) return;
    for (const [key, { siblings }] of packedIn(keyframe).keys) if (siblings > 0) this.#earlier.keys.add(key);
    for (const key of this.#earlier.keys) this.#entryOf(key);
    const starts = this.#eventLog.lasting.filter(({ name, node }) => name === "start" && node !== labLane);
    const firsts = [...Map.groupBy(starts, ({ node }) => node).values()].map(([first]) => first!);
    // A cluster that was resumed began with keys that no event of this session has stored.
    if (firsts.every(isEmptying) && !isJoined(this.#eventLog))
      for (const { node } of firsts) this.#earlier.nodes.add(node);
  }

  #fileEarlier(events: readonly RecordedEvent[]): void {
    const received = [...this.#received];
    this.#received.clear();
    for (const event of events) this.#file(event);
    for (const [node, event] of received) this.#received.set(node, event);
  }

  #file(event: RecordedEvent): void {
    const { node, type, name, key, peer } = event;
    const report = reportOf(event);
    if (report !== null) this.#fileReport(event, report);
    else if (type === "receive") this.#received.set(node, event);
    else if (type === "lost") {
      if (name === "REPLICATE" && key !== undefined && peer !== undefined) this.#miss(event, key, peer);
    } else if (name === "exchange-ended") this.#compared(event);
    else if (node !== labLane) return;
    else if (name === "gap" || (name === "disconnected" && detailOf(event, name).ended !== true)) {
      const unheard = {
        node: holderOf(event),
        reason: "listing",
        copies: none,
        otherKeys: "unknown",
      } as const;
      this.#list({ ...event, at: detailOf(event, "gap").from ?? event.at }, unheard);
    } else if (name === "connected") this.#heardAgain(event);
    else if (name === "cluster")
      this.#hasTombstones = detailOf(event, name).replication?.["tombstones"] !== false;
  }

  #fileReport(event: RecordedEvent, report: Report): void {
    if (report.reason === "conflict") return;
    if (report.otherKeys !== undefined) return this.#list(event, report);
    if (report.quarantine === "dropped") return;
    if (report.quarantine === "taken back" && fieldOf(event, "held") === undefined)
      return this.#takenBack(event, report);
    const received = this.#received.get(report.node);
    const reason = report.reason === "merge" ? inferReason(event, received) : report.reason;
    const by = carriers[reason] ?? (event.request === undefined ? "other" : "write");
    for (const { key, target, dots } of report.copies) {
      // Old recordings do not say that a tombstone was purged at once.
      const isPurged = !this.#hasTombstones && event.op === "delete" && dots?.length === 1;
      if (target === undefined)
        this.#change({
          event,
          key,
          by,
          from: received?.peer,
          held: isPurged ? "" : dots && joinedDots(dots),
        });
      else if (dots!.length > 0) this.#miss(event, key, target);
    }
  }

  #compared(event: RecordedEvent): void {
    const { outcome, peer = "" } = detailOf(event, "exchange-ended");
    if (outcome === "given up") return;
    insertSorted(listIn(this.#agreements, pairName(event.node, peer)), { event }, inTime);
    this.#touch(event);
  }

  /** The node sends what the lab has missed. If it cannot, an event "gap" says so. */
  #heardAgain(event: RecordedEvent): void {
    const node = holderOf(event);
    const isOver = ({ event: { name, at } }: Listing) => name === "disconnected" && at <= event.at;
    this.#listings.set(node, this.#listings.get(node)?.filter((report) => !isOver(report)) ?? []);
    this.#wake();
    this.#touch(event);
  }

  #change(change: Change): void {
    const entry = this.#entryOf(change.key);
    const { changes } = entry;
    entry.last = Math.max(entry.last, change.event.at);
    entry.resting = null;
    insertSorted(listIn(changes, change.event.node), change, inTime);
    this.#touch(change.event);
    if (change.by !== "write" && change.by !== "other") insertSorted(this.#mends, change, inTime);
    // In old recordings, what a handover brought follows from earlier events, and this may be one that came late.
    for (const list of changes.values()) {
      const newest = list.at(-1)!;
      if (newest.by === "handover" && inTime(newest, change) > 0 && !newest.event.detail?.["held"])
        newest.held = undefined;
    }
  }

  #miss(event: RecordedEvent, key: Key, node: NodeId): void {
    const missed = (this.#entryOf(key).missed ??= new Map<NodeId, TimeMs[]>());
    insertSorted(listIn(missed, node), event.at, (a, b) => a - b);
    this.#touch(event);
  }

  /** In old recordings, a node does not list the keys that it had set aside and takes back. */
  #takenBack(event: RecordedEvent, report: Report): void {
    const { node, at } = event;
    const aside = this.#listings.get(node)?.findLast((listing) => listing.report.quarantine === "set aside");
    const copies = (aside === undefined ? [] : [...this.#entries.keys()]).flatMap((key) => {
      const held = this.heldAt(key, node, at) || this.heldAt(key, node, justBefore(aside!.event.at));
      return held ? { key, dots: dotsOf(held) } : [];
    });
    this.#list(event, { ...report, copies, otherKeys: "unlisted" });
  }

  #list(event: RecordedEvent, report: Report): void {
    for (const { key } of report.copies) this.#entryOf(key);
    insertSorted(listIn(this.#listings, report.node), { event, report }, inTime);
    this.#listedAt = Math.max(this.#listedAt, event.at);
    this.#wake();
    this.#touch(event);
  }

  #wake(): void {
    for (const entry of this.#entries.values()) entry.resting = null;
  }

  #entryOf(key: Key): Entry {
    let entry = this.#entries.get(key);
    if (entry === undefined) {
      entry = { changes: new Map(), missed: null, last: Number.NEGATIVE_INFINITY, resting: null };
      this.#entries.set(key, entry);
    }
    return entry;
  }

  #touch({ at }: RecordedEvent): void {
    this.revision += 1;
    if (at > this.last) this.last = at;
  }
}

function listIn<Name, Item>(lists: Map<Name, Item[]>, name: Name): Item[] {
  let list = lists.get(name);
  if (list === undefined) lists.set(name, (list = []));
  return list;
}

const ledgers = oncePer((eventLog: EventLog) => new Ledger(eventLog));

/** The ledger of a history, with every event that it has now. */
export function ledgerOf(eventLog: EventLog): Ledger {
  const ledger = ledgers(eventLog);
  ledger.catchUp();
  return ledger;
}
