/**
 * The writes of one key, each with its context, as a lab's nodes have recorded them.
 *
 * The counter in a dot counts all events of its node, gossip included. A textbook counts only the writes of the key. Both
 * give the same order, so a counter can be replaced by its place among the node's writes of the key. That needs all of
 * these writes. So this module also finds the moment from which they cannot be counted any more. A node with a new actor
 * name is a new writer, whose writes count from 1.
 *
 * The timeline asks about a busy key several times a second, so only the new events are read. An event that arrives late
 * undoes those after it.
 */
import type { Stamp } from "../../../../clock/hybrid.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, isLocal } from "../../../../events/typed.ts";
import type { Key, TimeMs } from "../../../../ids.ts";
import { oncePer } from "../../../../memoise.ts";
import { firstOfLab, isJoined } from "../../../../trace/cluster.ts";
import { type EventLog, lowerBound } from "../../../../trace/event-log.ts";
import { actorLabel } from "../../../../trace/keys/actor-labels.ts";
import { reportedValues } from "../../../../trace/keys/holdings.ts";
import { type Content, writeOf } from "../../../../trace/keys/versions.ts";
import { eventsOfKey, holdingsOf, isKeyComplete, listingsFor } from "../../../../trace/search/subjects.ts";
import type { ConflictStrategy } from "../../replication/settings.ts";
import { type Context, isSeen, merged, noContext, partsOf } from "./contexts.ts";
import { isNewAt } from "./new-key.ts";
import { strategyOf } from "./write-basis.ts";

interface RecordedWrite {
  readonly dot: string;
  /** The event in which its coordinator has stored it. */
  readonly event: RecordedEvent;
  /** What it had seen. */
  readonly context: Context;
  /** Its place among the writes of the key by the same writer, from 1. */
  readonly place: number;
  /** The write before it by the same writer. */
  readonly previous: RecordedWrite | undefined;
  /**
   * True when its coordinator had forgotten that write, after a purge for example. Replicas then take all earlier writes
   * of this writer for replaced, whatever the context says.
   */
  readonly hasForgotten: boolean;
  /** From this moment on, its dot and context do not tell what replicas do with it, because a clock was lost. */
  misleadsFrom: TimeMs;
}

export class KeyWrites {
  readonly key: Key;
  readonly strategy: ConflictStrategy;
  /** From this moment on, the writes cannot be counted: one is not recorded, or a writer has used a counter again. */
  #uncountedFrom: TimeMs = Infinity;
  /** From this moment on, a plain vector would be false for some write. */
  #dottedFrom: TimeMs = Infinity;
  /** Whether the recording begins before the first write of the key. */
  #hasBeginning = false;
  /** The first write and the number of listings, on which that depends. */
  #beginningBasis = "";
  readonly #eventLog: EventLog;
  /** The events of the key that have been read. */
  readonly #events: RecordedEvent[] = [];
  readonly #writes = new Map<string, RecordedWrite>();
  /** By writer. */
  readonly #latest = new Map<string, RecordedWrite | undefined>();
  readonly #requests = new Map<string | undefined, RecordedEvent>();
  /** For each write: all that it and the earlier writes of its writer have seen. */
  readonly #pasts = new Map<string, Context>();
  /** For each dot whose write is not recorded: when it was first named. The write may still arrive. */
  readonly #missing = new Map<string, TimeMs>();

  constructor(eventLog: EventLog, key: Key, strategy: ConflictStrategy) {
    this.#eventLog = eventLog;
    this.key = key;
    this.strategy = strategy;
  }

  /** Undefined when the recording lacks the write, or its context. */
  get(dot: string): RecordedWrite | undefined {
    return this.#writes.get(dot);
  }

  /** "node-2′" for a new actor name of node-2. */
  labelOf(writer: string): string {
    return actorLabel(this.#eventLog, writer);
  }

  isCountedAt(at: TimeMs): boolean {
    return this.#hasBeginning && at < this.#uncountedFrom;
  }

  /** Once one version needs its dot and context, all versions of the key are written that way. */
  needsDotsAt(at: TimeMs): boolean {
    return this.strategy !== "server-vectors" && (!this.isCountedAt(at) || this.#dottedFrom <= at);
  }

  contentOf(dot: string, at: TimeMs): Content | undefined {
    const write = this.#writes.get(dot);
    if (write !== undefined)
      return write.misleadsFrom <= at && write.misleadsFrom > write.event.at
        ? undefined
        : writeOf(write.event, dot, this.#requests.get(write.event.request));
    const listed = listingsFor(this.#eventLog, this.key).filter((event) => event.at <= at);
    const found = listed.flatMap((event) => reportedValues(event, this.key)).find(([each]) => each === dot);
    return found && { op: found[1] === null ? "delete" : "put", value: found[1] };
  }

  /** Only a write under last-write-wins has one. */
  stampOf(dot: string, moment: TimeMs): Stamp | undefined {
    const write = this.#writes.get(dot);
    if (write === undefined || write.misleadsFrom <= moment) return undefined;
    const { at, tick = 0 } = detailOf(write.event, "stored").writeStamp ?? {};
    return at === undefined ? undefined : { at, tick };
  }

  /** The writes that replicas drop for this one. */
  replacedBy({ context, previous, hasForgotten }: RecordedWrite): Context {
    // A server's vector has no dot, so it covers every earlier write of its node.
    const coversOwn = hasForgotten || this.strategy === "server-vectors";
    return previous !== undefined && coversOwn ? merged([context, [partsOf(previous.dot)]]) : context;
  }

  /** `events` are all those of the key. It reads the ones that are new. */
  catchUp(events: readonly RecordedEvent[]): void {
    let same = this.#events.length;
    while (same > 0 && this.#events[same - 1]!.id !== events[same - 1]?.id) same--;
    if (same === events.length) return this.#findBeginning();
    this.#undoFrom(
      events.slice(same).reduce((moment, event) => {
        const { dot = "", context } = detailOf(event, "stored");
        return Math.min(moment, (context && this.#missing.get(dot)) ?? Infinity);
      }, events[same]!.at),
    );
    const gained = events.slice(this.#events.length);
    for (const event of gained) {
      this.#events.push(event);
      if (isLocal(event, "request")) this.#requests.set(event.request, event);
    }
    const stores = gained.filter((event) => isLocal(event, "stored"));
    for (const event of stores) this.#add(event);
    for (const event of stores) this.#check(event);
    this.#findBeginning();
  }

  #findBeginning(): void {
    const [first] = this.#writes.values();
    const basis = `${first?.event.id} ${holdingsOf(this.#eventLog).length}`;
    if (basis !== this.#beginningBasis) this.#hasBeginning = this.#isBeginning(first);
    this.#beginningBasis = basis;
  }

  #isBeginning(first: RecordedWrite | undefined): boolean {
    const eventLog = this.#eventLog;
    if (isJoined(eventLog) || !isKeyComplete(eventLog, this.key)) return false;
    if (detailOf(firstOfLab(eventLog), "cluster").resumed !== true) return true;
    return first !== undefined && isNewAt(eventLog, this.key, first.event);
  }

  #undoFrom(moment: TimeMs): void {
    const before = (at: TimeMs): TimeMs => (at < moment ? at : Infinity);
    const undone = this.#events.splice(lowerBound(this.#events, ({ at }) => at < moment));
    for (const event of undone.toReversed()) {
      const write = this.#writes.get(detailOf(event, "stored").dot ?? "");
      if (write === undefined) continue;
      write.misleadsFrom = before(write.misleadsFrom);
      if (write.event !== event) continue;
      this.#writes.delete(write.dot);
      this.#pasts.delete(write.dot);
      this.#latest.set(partsOf(write.dot)[0], write.previous);
    }
    for (const [dot, at] of this.#missing) if (at >= moment) this.#missing.delete(dot);
    this.#uncountedFrom = before(this.#uncountedFrom);
    this.#dottedFrom = before(this.#dottedFrom);
  }

  #add(event: RecordedEvent): void {
    const { dot, context: entries, had = [] } = detailOf(event, "stored");
    if (dot === undefined || entries === undefined) return;
    const [writer, counter] = partsOf(dot);
    const previous = this.#latest.get(writer);
    const isCounterLost = previous !== undefined && counter <= partsOf(previous.dot)[1];
    if (isCounterLost) this.#stopCounting(event);
    const namesake = this.#writes.get(dot);
    if (namesake !== undefined) {
      namesake.misleadsFrom = Math.min(namesake.misleadsFrom, event.at);
      return;
    }
    const context = new Map(entries.map(partsOf));
    const known = merged([context, had.map(partsOf), ...had.map((each) => this.#seenBy(each))]);
    const write = {
      dot,
      event,
      context,
      place: (previous?.place ?? 0) + 1,
      previous,
      hasForgotten: previous !== undefined && !isSeen(previous.dot, known),
      misleadsFrom: isCounterLost ? event.at : Infinity,
    };
    this.#writes.set(dot, write);
    if (!isCounterLost) this.#latest.set(writer, write);
    this.#pasts.set(dot, merged([this.#pasts.get(previous?.dot ?? "") ?? noContext, this.replacedBy(write)]));
  }

  #seenBy(dot: string): Context {
    const write = this.#writes.get(dot);
    return write === undefined ? noContext : this.replacedBy(write);
  }

  /** Every dot that an event names must be a recorded write. So must each entry of a context. */
  #check(event: RecordedEvent): void {
    const { dots = [], had = [], context = [], dot = "" } = detailOf(event, "stored");
    for (const each of [dot, ...dots, ...had, ...context]) {
      if (this.#writes.has(each) || this.#missing.has(each)) continue;
      this.#missing.set(each, event.at);
      this.#stopCounting(event);
    }
    const write = this.#writes.get(dot);
    if (write?.event === event && event.at < this.#dottedFrom && !this.#isPlain(write))
      this.#dottedFrom = event.at;
  }

  /** A plain vector says that a write has seen the previous one of its writer, and all that the writes it covers had seen. */
  #isPlain(write: RecordedWrite): boolean {
    const seen = this.replacedBy(write);
    if (write.previous !== undefined && !isSeen(write.previous.dot, seen)) return false;
    const isCovered = ([writer, counter]: readonly [string, number]) => counter <= (seen.get(writer) ?? 0);
    const pasts = [...seen].map(([writer, counter]) => this.#pasts.get(`${writer}:${counter}`) ?? noContext);
    return pasts.every((past) => past.entries().every(isCovered));
  }

  #stopCounting({ at }: RecordedEvent): void {
    this.#uncountedFrom = Math.min(this.#uncountedFrom, at);
  }
}

interface Cached {
  readonly writes: KeyWrites;
  /** It changes when events are added before or among the known ones. */
  readonly past: string;
  /** The version of the event log, and the number of the key's events in it. */
  readonly version: number;
  readonly count: number;
}

const cacheOf = oncePer((_eventLog: EventLog) => new Map<Key, Cached>());

export function keyWrites(eventLog: EventLog, key: Key): KeyWrites {
  const { version, epoch, earlier } = eventLog;
  const past = `${isKeyComplete(eventLog, key)} ${epoch} ${earlier}`;
  const cache = cacheOf(eventLog);
  const known = cache.get(key)?.past === past ? cache.get(key) : undefined;
  if (known?.version === version) return known.writes;
  const events = eventsOfKey(eventLog, key);
  const strategy = known?.count === events.length ? known.writes.strategy : strategyOf(eventLog, key);
  const writes = known?.writes.strategy === strategy ? known.writes : new KeyWrites(eventLog, key, strategy);
  writes.catchUp(events);
  cache.set(key, { writes, past, version, count: events.length });
  return writes;
}
