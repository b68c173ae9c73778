/**
 * The writes of one key, each with its context, as a lab's nodes have recorded them.
 *
 * The counter in a dot counts all events of its node, gossip included. A textbook counts only the writes of the key. Both
 * give the same order, so a counter can be replaced by its place among the node's writes of the key. That needs all of
 * these writes. So this module also finds the moment from which they cannot be counted any more.
 */
import { nodeOf } from "../../../../clock/dotted.ts";
import type { Stamp } from "../../../../clock/hybrid.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, isLocal } from "../../../../events/typed.ts";
import type { Key, TimeMs } from "../../../../ids.ts";
import { oncePer } from "../../../../memoise.ts";
import { firstOfLab, isJoined } from "../../../../trace/cluster.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { reportedValues } from "../../../../trace/keys/holdings.ts";
import { type Content, writeOf } from "../../../../trace/keys/versions.ts";
import { eventsOfKey, isKeyComplete, listingsFor } from "../../../../trace/search/subjects.ts";
import type { ConflictStrategy } from "../../replication/settings.ts";
import { type Context, isSeen, merged, noContext, partsOf } from "./contexts.ts";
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
  /** From this moment on, the writes cannot be counted: one is not recorded, or a node writes under a new name. */
  uncountedFrom: TimeMs = Infinity;
  /** From this moment on, some write has seen another one, but not all that this one had seen. No plain vector says that. */
  unorderedFrom: TimeMs = Infinity;
  readonly #eventLog: EventLog;
  readonly #writes = new Map<string, RecordedWrite>();
  readonly #requests = new Map<string | undefined, RecordedEvent>();
  /** For each write: all that it and the earlier writes of its writer have seen. */
  readonly #pasts = new Map<string, Context>();

  constructor(eventLog: EventLog, key: Key) {
    this.#eventLog = eventLog;
    this.key = key;
    this.strategy = strategyOf(eventLog, key);
    const isResumed = detailOf(firstOfLab(eventLog), "cluster").resumed === true;
    if (isResumed || isJoined(eventLog) || !isKeyComplete(eventLog, key)) this.uncountedFrom = -Infinity;
    const events = eventsOfKey(eventLog, key);
    for (const event of events) if (isLocal(event, "request")) this.#requests.set(event.request, event);
    const stores = events.filter((event) => isLocal(event, "stored"));
    const latest = new Map<string, RecordedWrite>();
    for (const event of stores) this.#add(event, latest);
    for (const event of stores) this.#check(event);
  }

  /** Undefined when the recording lacks the write, or its context. */
  get(dot: string): RecordedWrite | undefined {
    return this.#writes.get(dot);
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

  #add(event: RecordedEvent, latest: Map<string, RecordedWrite>): void {
    const { dot, context: entries, had = [] } = detailOf(event, "stored");
    if (dot === undefined || entries === undefined) return;
    const [writer, counter] = partsOf(dot);
    const previous = latest.get(writer);
    const isCounterLost = previous !== undefined && counter <= partsOf(previous.dot)[1];
    if (isCounterLost || nodeOf(writer) !== writer) this.#stopCounting(event);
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
    if (!isCounterLost) latest.set(writer, write);
    this.#pasts.set(dot, merged([this.#pasts.get(previous?.dot ?? "") ?? noContext, this.replacedBy(write)]));
  }

  #seenBy(dot: string): Context {
    const write = this.#writes.get(dot);
    return write === undefined ? noContext : this.replacedBy(write);
  }

  /** Every dot that an event names must be a recorded write. So must each entry of a context. */
  #check(event: RecordedEvent): void {
    const { dots = [], had = [], context = [], dot = "" } = detailOf(event, "stored");
    if ([dot, ...dots, ...had, ...context].some((each) => !this.#writes.has(each))) this.#stopCounting(event);
    const write = this.#writes.get(dot);
    if (write?.event !== event || event.at >= this.unorderedFrom) return;
    const seen = this.replacedBy(write);
    const isCovered = ([writer, counter]: readonly [string, number]) => counter <= (seen.get(writer) ?? 0);
    const pasts = [...seen].map(([writer, counter]) => this.#pasts.get(`${writer}:${counter}`) ?? noContext);
    if (!pasts.every((past) => past.entries().every(isCovered))) this.unorderedFrom = event.at;
  }

  #stopCounting({ at }: RecordedEvent): void {
    this.uncountedFrom = Math.min(this.uncountedFrom, at);
  }
}

const cacheOf = oncePer((_eventLog: EventLog) => new Map<Key, { revision: string; writes: KeyWrites }>());

/** It is made anew only when the key has new events. */
export function keyWrites(eventLog: EventLog, key: Key): KeyWrites {
  const revision = `${eventsOfKey(eventLog, key).length} ${isKeyComplete(eventLog, key)} ${eventLog.epoch}`;
  const cache = cacheOf(eventLog);
  if (cache.get(key)?.revision !== revision)
    cache.set(key, { revision, writes: new KeyWrites(eventLog, key) });
  return cache.get(key)!.writes;
}
