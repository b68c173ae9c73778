/**
 * Finds the events of one key, one request, one comparison of two nodes, or one member, without a search through all
 * events.
 *
 * Views that tell the story of a key are drawn several times a second while the session grows, and a session may have a
 * million events, few of them about that key. So each event is indexed once, when it arrives, by its key, its request,
 * and the keys that its detail lists (hints, handovers and reaped tombstones are one event for many keys).
 *
 * Guarantee: each list is in the order of time, and within a lane in program order, whatever the order of arrival.
 *
 * The page holds only a part of a long session. For a key that somebody looks at, the events before that part can be
 * given separately ({@link addEarlierEvents}).
 */
import type { Key, NodeId, RequestId } from "../../ids.ts";
import { oncePer } from "../../memoise.ts";
import { texts } from "../../events/detail.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { Following, type EventLog, insertSorted, joined, timeOrder } from "../event-log.ts";
import { changesAllKeys, listsAllKeys } from "../keys/holdings.ts";
import { detailOf, fieldOf } from "../../events/typed.ts";

const none: readonly RecordedEvent[] = Object.freeze([]);

type Lists = Map<string, RecordedEvent[]>;

/** `holdings` has one list, under the empty name. */
const indexNames = ["keys", "requests", "exchanges", "members", "holdings"] as const;
type Indexes = Record<(typeof indexNames)[number], Lists>;
const emptyIndexes = () => Object.fromEntries(indexNames.map((name) => [name, new Map()])) as Indexes;

class Subjects {
  readonly #following: Following;
  #indexes = emptyIndexes();
  readonly #eventLog: EventLog;
  /** By key, what was given separately. */
  readonly #earlier = new Map<Key, readonly RecordedEvent[]>();

  constructor(eventLog: EventLog) {
    this.#eventLog = eventLog;
    this.#following = new Following(eventLog, {
      again: () => (this.#indexes = emptyIndexes()),
      earlier: (events) => this.#fileEarlier(events),
      later: (event) => this.#file(event),
    });
  }

  ofKey(key: Key): readonly RecordedEvent[] {
    const here = this.indexes.keys.get(key) ?? none;
    const given = this.#earlier.get(key);
    if (given === undefined) return here;
    const from = this.#eventLog.all[0]?.id ?? Number.POSITIVE_INFINITY;
    const earlier = given.filter(({ id }) => id < from);
    return earlier.length === 0 ? here : joined(earlier, here, timeOrder);
  }

  addEarlier(key: Key, events: readonly RecordedEvent[]): void {
    this.#earlier.set(key, events.toSorted(timeOrder));
  }

  isComplete(key: Key): boolean {
    return this.#eventLog.wholeFrom === null || this.#earlier.has(key);
  }

  get indexes(): Indexes {
    this.#following.catchUp();
    return this.#indexes;
  }

  /** Indexes a piece of the past separately first, and then puts each list before the existing one as a whole. */
  #fileEarlier(events: readonly RecordedEvent[]): void {
    const later = this.#indexes;
    this.#indexes = emptyIndexes();
    for (const event of events) this.#file(event);
    for (const name of indexNames) putBefore(this.#indexes[name], later[name]);
    this.#indexes = later;
  }

  #file(event: RecordedEvent): void {
    const { keys, requests, exchanges, members, holdings } = this.#indexes;
    if (event.key !== undefined) add(keys, event.key, event);
    if (event.request !== undefined) add(requests, event.request, event);
    else if (event.op === "consensus")
      for (const request of fieldOf(event, "requests") ?? texts([fieldOf(event, "request") ?? null]))
        add(requests, request, event);
    const exchange = fieldOf(event, "exchange");
    if (exchange !== undefined) add(exchanges, exchange, event);
    const { about } = detailOf(event, "member");
    if (about !== undefined) add(members, about, event);
    if (changesAllKeys(event)) add(holdings, "", event);
    const named = fieldOf(event, "keys");
    if (named === undefined) return;
    for (const key of new Set(texts(named))) {
      if (key !== event.key) add(keys, key, event);
    }
  }
}

function add(lists: Lists, subject: string, event: RecordedEvent): void {
  const list = lists.get(subject);
  if (list === undefined) lists.set(subject, [event]);
  else insertSorted(list, event, timeOrder);
}

/** Merges into the larger table, which is the existing one except for the first pieces. */
function putBefore(earlier: Lists, later: Lists): void {
  for (const [subject, list] of earlier) {
    const known = later.get(subject);
    later.set(subject, known === undefined ? list : joined(list, known, timeOrder));
  }
}

const subjectsOf = oncePer((eventLog: EventLog) => new Subjects(eventLog));

/** Everything that names the key, in the order of time. */
export const eventsOfKey = (eventLog: EventLog, key: Key) => subjectsOf(eventLog).ofKey(key);

/** Adds what happened to the key before the events of the event log. */
export const addEarlierEvents = (eventLog: EventLog, key: Key, events: readonly RecordedEvent[]) =>
  subjectsOf(eventLog).addEarlier(key, events);

/** Whether everything that happened to the key is known. */
export const isKeyComplete = (eventLog: EventLog, key: Key) => subjectsOf(eventLog).isComplete(key);

/** Everything done for one client's request, on every node, in the order of time. */
export const eventsOfRequest = (eventLog: EventLog, request: RequestId) =>
  subjectsOf(eventLog).indexes.requests.get(request) ?? none;

/** The events of each comparison between two nodes, by its name. */
export const exchangeEvents = (eventLog: EventLog): ReadonlyMap<string, readonly RecordedEvent[]> =>
  subjectsOf(eventLog).indexes.exchanges;

/** Events in which other nodes changed their belief about a node, in the order of time. */
export const eventsOfMember = (eventLog: EventLog, node: NodeId) =>
  subjectsOf(eventLog).indexes.members.get(node) ?? none;

/** Events that changed everything a node holds at once (see holdings.ts), in the order of time. */
export const holdingsOf = (eventLog: EventLog) => subjectsOf(eventLog).indexes.holdings.get("") ?? none;

/** Those among them that list all keys of a node, with the earlier ones that were given for this key. */
export const listingsFor = (eventLog: EventLog, key: Key): readonly RecordedEvent[] => [
  ...eventsOfKey(eventLog, key).filter(listsAllKeys),
  ...holdingsOf(eventLog).filter(listsAllKeys),
];

/** Merges two lists in the order of time. */
export function inTime(a: readonly RecordedEvent[], b: readonly RecordedEvent[]): readonly RecordedEvent[] {
  const merged: RecordedEvent[] = [];
  let next = 0;
  for (const event of a) {
    while (next < b.length && timeOrder(b[next]!, event) < 0) merged.push(b[next++]!);
    merged.push(event);
  }
  return merged.concat(b.slice(next));
}
