/**
 * The events of one session, live or recorded, indexed for drawing and for reasoning.
 *
 * A session grows while it is shown. Batches arrive a few times a second, and sometimes an event comes late: the last
 * events of a killed node are read from its own file after its next life has begun. So events are only ever added.
 * Usually an event is pushed to the end of each index, without any other allocation; a late one is inserted in program
 * order. Events are kept as they came and never copied, so that a million of them fit into memory.
 *
 * A viewer of a live session wants to see the present first. So an event log may also grow at its beginning, by pieces of
 * the past. Then it has an {@link Opening} that describes the part that is still missing. A long session is held only
 * in part: then events may be missing at both ends.
 *
 * Guarantees: `all` is in the order of ids, and each lane is in program order (life, then seq), whatever the order of
 * arrival. An event that is added twice is kept once.
 */
import { lowerBound } from "../lists.ts";
import type { MessageId, NodeId, TimeMs } from "../ids.ts";
import { labLane, type EventOperation, type RecordedEvent } from "../events/event.ts";
import { typed } from "../events/typed.ts";

/** What is known about a session before all of its events have been read. */
export interface Opening {
  /** Id of the first event that this summary does not cover. */
  readonly from: number;
  /** Time of the session's first event. */
  readonly first: TimeMs;
  /** Every node up to then, with the number of events of each operation in its lane. */
  readonly lanes: Readonly<Record<string, Readonly<Partial<Record<EventOperation, number>>>>>;
  /** The events whose effect may still last (see keyframes.ts), in the order of ids. */
  readonly lasting: readonly RecordedEvent[];
}

/** Both ends of one message. Most have one receive; a duplicated message has more. */
interface Transmission {
  send: RecordedEvent | null;
  receives: RecordedEvent[];
  lost: RecordedEvent | null;
}

const none: readonly RecordedEvent[] = Object.freeze([]);

/** Program order of two events of one lane: negative when `a` comes first. */
export function programOrder(a: RecordedEvent, b: RecordedEvent): number {
  return a.life - b.life || a.seq - b.seq || a.id - b.id;
}

/**
 * The order in which things happened on all lanes. Events with equal times, which are frequent on a simulated cluster,
 * are ordered as they were recorded: an effect is never recorded before its cause.
 */
export const timeOrder = (a: Moment, b: Moment): number => a.at - b.at || a.id - b.id;
export type Moment = Pick<RecordedEvent, "at" | "id">;

export { lowerBound };

/** Inserts into a sorted list; a push when the item belongs at the end. Returns its index. */
export function insertSorted<Item>(items: Item[], item: Item, order: (a: Item, b: Item) => number): number {
  const last = items.at(-1);
  if (last === undefined || order(last, item) < 0) return items.push(item) - 1;
  // A late item is seldom far from the end.
  let reach = 2;
  while (reach < items.length && order(items[items.length - reach]!, item) >= 0) reach *= 2;
  const index = lowerBound(items, (other) => order(other, item) < 0, Math.max(0, items.length - reach));
  items.splice(index, 0, item);
  return index;
}

/** Joins two sorted lists that overlap little, if at all; the earlier one comes first. */
export function joined<Item>(
  earlier: readonly Item[],
  later: readonly Item[],
  order: (a: Item, b: Item) => number,
): Item[] {
  const last = earlier.at(-1);
  const overlap = last === undefined ? 0 : lowerBound(later, (item) => order(item, last) < 0);
  if (overlap === 0) return earlier.concat(later);
  const start = [...earlier];
  for (const item of later.slice(0, overlap)) insertSorted(start, item, order);
  return start.concat(later.slice(overlap));
}

/** node-2 before node-10: digits compare as numbers, everything else as text. */
export function naturalOrder(a: string, b: string): number {
  const left = a.match(/\d+|\D+/g) ?? [];
  const right = b.match(/\d+|\D+/g) ?? [];
  for (let index = 0; index < Math.min(left.length, right.length); index++) {
    const x = left[index]!;
    const y = right[index]!;
    if (x === y) continue;
    const numbers = Number(x) - Number(y);
    if (!Number.isNaN(numbers) && numbers !== 0) return numbers;
    return x < y ? -1 : 1;
  }
  return left.length - right.length || (a < b ? -1 : a > b ? 1 : 0);
}

export class EventLog {
  readonly #opening: Opening | null;
  readonly #lasting: ReadonlySet<number>;
  #all: RecordedEvent[] = [];
  #lanes = new Map<NodeId, RecordedEvent[]>();
  #names: NodeId[] = [];
  #lab: RecordedEvent[] = [];
  #messages = new Map<MessageId, Transmission>();
  /** Sends and receives that were not matched yet: this is done only when somebody asks for a message. */
  #untied: RecordedEvent[] = [];
  #first: TimeMs;
  #last: TimeMs = Number.NEGATIVE_INFINITY;
  #end: TimeMs | null = null;
  #keyframes: readonly Keyframe[] = [];
  #version = 0;
  #epoch = 0;
  #earlier = 0;

  /** `opening` is given when the event log does not begin with the first event of the session. */
  constructor(opening: Opening | null = null) {
    this.#opening = opening;
    this.#lasting = new Set(opening?.lasting.map(({ id }) => id));
    this.#first = opening?.first ?? Number.POSITIVE_INFINITY;
    for (const node of Object.keys(opening?.lanes ?? {})) if (node !== labLane) this.#laneOf(node as NodeId);
  }

  static of(events: readonly RecordedEvent[]): EventLog {
    const eventLog = new EventLog();
    eventLog.append(events);
    return eventLog;
  }

  /**
   * Adds events in any order; known ones (with the same id) are ignored. `keyframe` is the state before the first of
   * them.
   */
  append(events: readonly RecordedEvent[], keyframe: Keyframe | null = null): void {
    if (keyframe !== null) this.#keyframes = [...this.#keyframes, keyframe];
    const [newest, oldest] = [events.at(-1), this.#all[0]];
    if (newest !== undefined && oldest !== undefined && newest.id < oldest.id && isInOrder(events)) {
      this.#prepend(events);
      this.#version += 1;
      return;
    }
    let added = 0;
    for (const event of events) if (this.#add(event)) added += 1;
    if (added > 0) this.#version += 1;
  }

  /**
   * Adds a piece of the past. Whole lists are put before the existing ones, because one event at a time would take too
   * long.
   */
  #prepend(events: readonly RecordedEvent[]): void {
    this.#all = events.concat(this.#all);
    this.#earlier += events.length;
    for (const event of events) {
      this.#measure(event);
      if (event.node === labLane) this.#announce(event);
    }
    for (const [node, lane] of Map.groupBy(events, ({ node }) => node)) {
      lane.sort(programOrder);
      if (node === labLane) this.#lab = joined(lane, this.#lab, programOrder);
      else this.#lanes.set(node, joined(lane, this.#laneOf(node), programOrder));
    }
  }

  #add(event: RecordedEvent): boolean {
    const all = this.#all;
    const newest = all.at(-1);
    if (newest === undefined || event.id > newest.id) all.push(event);
    else {
      const index = lowerBound(all, (other) => other.id < event.id);
      if (all[index]!.id === event.id) return false;
      all.splice(index, 0, event);
      this.#epoch += 1;
    }
    this.#measure(event);
    if (event.node === labLane) {
      insertSorted(this.#lab, event, programOrder);
      this.#announce(event);
    } else insertSorted(this.#laneOf(event.node), event, programOrder);
    return true;
  }

  #measure(event: RecordedEvent): void {
    if (event.at < this.#first) this.#first = event.at;
    if (event.at > this.#last) this.#last = event.at;
    if (event.message !== undefined) this.#untied.push(event);
  }

  /** A lane exists as soon as the lab names its node, before the node has done anything. */
  #announce(event: RecordedEvent): void {
    const { name, detail } = typed(event);
    if (name === "cluster" || name === "sketch")
      for (const node of detail.nodes ?? []) this.#laneOf(node as NodeId);
    if (name === "node-added" && detail.node !== undefined) this.#laneOf(detail.node as NodeId);
  }

  #laneOf(node: NodeId): RecordedEvent[] {
    let lane = this.#lanes.get(node);
    if (lane === undefined) {
      lane = [];
      this.#lanes.set(node, lane);
      this.#names = [...this.#names, node].sort(naturalOrder);
    }
    return lane;
  }

  #transmission(message: MessageId): Transmission | undefined {
    if (this.#untied.length > 0) {
      for (const event of this.#untied) this.#tie(event, event.message!);
      this.#untied = [];
    }
    return this.#messages.get(message);
  }

  #tie(event: RecordedEvent, message: MessageId): void {
    let transmission = this.#messages.get(message);
    if (transmission === undefined) {
      transmission = { send: null, receives: [], lost: null };
      this.#messages.set(message, transmission);
    }
    if (event.type === "send") transmission.send = event;
    // An array that is pushed to reserves room for 16 more, and most messages arrive once.
    else if (event.type === "receive" && transmission.receives.length === 0) transmission.receives = [event];
    else if (event.type === "receive") insertSorted(transmission.receives, event, (a, b) => a.id - b.id);
    else if (event.type === "lost") transmission.lost = event;
  }

  get size(): number {
    return this.#all.length;
  }

  /** In the order in which they were added. */
  get keyframes(): readonly Keyframe[] {
    return this.#keyframes;
  }

  /** Increases with every append that added something. */
  get version(): number {
    return this.#version;
  }

  /** Increases when an event was inserted among existing ones. Then readers that follow `all` must start again. */
  get epoch(): number {
    return this.#epoch;
  }

  /** Number of events that were added before the first original one. */
  get earlier(): number {
    return this.#earlier;
  }

  /** Events from the missing part that were given in advance because their effect lasts. */
  get lasting(): readonly RecordedEvent[] {
    return this.#opening?.lasting ?? none;
  }

  /**
   * Whether the event was already given in advance. Readers that have processed it then must skip it when its piece
   * arrives.
   */
  isLasting({ id }: RecordedEvent): boolean {
    return id < (this.#opening?.from ?? 0) && this.#lasting.has(id);
  }

  get opening(): Opening | null {
    return this.#opening;
  }

  /** The event log has every event from this time on; null when it is complete. */
  get wholeFrom(): TimeMs | null {
    const [oldest] = this.#all;
    if (this.#opening === null || (oldest?.id ?? this.#opening.from) === 1) return null;
    return oldest?.at ?? this.#opening.first;
  }

  /** The event log has every event up to this time; null when it has the newest ones. */
  get wholeTo(): TimeMs | null {
    return this.#end === null ? null : this.#last;
  }

  /** Tells when the session ends, if it goes on after the events that are here; otherwise null. */
  goesOnUntil(end: TimeMs | null): void {
    this.#end = end;
  }

  /** Whether the session has events that are not here. */
  get isPart(): boolean {
    return this.wholeFrom !== null || this.wholeTo !== null;
  }

  /** Whether the events around this moment are here. */
  holds(at: TimeMs): boolean {
    return at >= (this.wholeFrom ?? this.first) && at <= (this.wholeTo ?? Number.POSITIVE_INFINITY);
  }

  /** The nodes in natural order, without the lab. The same array as long as no lane is added. */
  get lanes(): readonly NodeId[] {
    return this.#names;
  }

  /** Every event in the order of ids. */
  get all(): readonly RecordedEvent[] {
    return this.#all;
  }

  /** The lab's own acts, in their order. */
  get lab(): readonly RecordedEvent[] {
    return this.#lab;
  }

  /** The state of the cluster is known from this time on; null when it is known from the beginning. */
  get knownFrom(): TimeMs | null {
    return this.wholeFrom === null ? null : (this.#keyframes.at(-1)?.after.at ?? this.wholeFrom);
  }

  /** Time of the session's first event; 0 in an empty history. */
  get first(): TimeMs {
    return this.#all.length === 0 ? 0 : this.#first;
  }

  /** Time of the session's latest event; 0 in an empty history. */
  get last(): TimeMs {
    return this.#all.length === 0 ? 0 : Math.max(this.#last, this.#end ?? this.#last);
  }

  /** Those of these events that it holds, each once and in the order of time. */
  withIds(ids: readonly number[]): RecordedEvent[] {
    return [...new Set(ids)].flatMap((id) => this.event(id) ?? []).sort(timeOrder);
  }

  event(id: number): RecordedEvent | undefined {
    const oldest = this.#all[0];
    if (oldest === undefined) return undefined;
    const guess = this.#all[id - oldest.id];
    if (guess?.id === id) return guess;
    const found = this.#all[lowerBound(this.#all, (event) => event.id < id)];
    return found?.id === id ? found : undefined;
  }

  /** The events of one node in program order, over all its lives; those of the lab for the lab's lane. */
  lane(node: NodeId): readonly RecordedEvent[] {
    return node === labLane ? this.#lab : (this.#lanes.get(node) ?? none);
  }

  send(message: MessageId): RecordedEvent | undefined {
    return this.#transmission(message)?.send ?? undefined;
  }

  /** The receives of a message, in the order they were recorded; more than one for a duplicated message. */
  receives(message: MessageId): readonly RecordedEvent[] {
    return this.#transmission(message)?.receives ?? none;
  }

  lost(message: MessageId): RecordedEvent | undefined {
    return this.#transmission(message)?.lost ?? undefined;
  }

  /** The range of a lane with from ≤ at ≤ to: first index, and one past the last. O(log n). */
  span(node: NodeId, from: TimeMs, to: TimeMs): readonly [start: number, end: number] {
    const lane = this.lane(node);
    return [lowerBound(lane, (event) => event.at < from), lowerBound(lane, (event) => event.at <= to)];
  }

  /** The events of all lanes, the lab's included, with from ≤ at ≤ to, in the order of time. */
  between(from: TimeMs, to: TimeMs): RecordedEvent[] {
    const found: RecordedEvent[] = [];
    for (const node of [labLane, ...this.#names]) {
      const [start, end] = this.span(node, from, to);
      const lane = this.lane(node);
      for (let index = start; index < end; index++) found.push(lane[index]!);
    }
    return found.sort(timeOrder);
  }
}

const isInOrder = (events: readonly RecordedEvent[]) =>
  events.every((event, index) => index === 0 || event.id > events[index - 1]!.id);

/** Processes the events of an event log while the event log grows. */
export interface Follower {
  /** Drops all results: every event will be passed again. */
  again?(): void;
  /** Takes a piece of the past, older than everything so far, in the order of ids. By default `later` takes each. */
  earlier?(events: readonly RecordedEvent[]): void;
  later(event: RecordedEvent): void;
}

/** How far a follower has come. Positions count from the first event that was added to the event log. */
export class Following {
  readonly #eventLog: EventLog;
  readonly #follower: Follower;
  #epoch = 0;
  #start = 0;
  #end = 0;

  constructor(eventLog: EventLog, follower: Follower) {
    this.#eventLog = eventLog;
    this.#follower = follower;
  }

  /**
   * Passes new events to the follower. `isPatient`: the past is passed only when it is complete, or as long as
   * everything passed so far. This is for followers to which each piece of the past means much work.
   */
  catchUp({ isPatient = false } = {}): void {
    const { all, earlier, epoch, size, wholeFrom } = this.#eventLog;
    if (epoch !== this.#epoch) this.#follower.again?.();
    if (epoch !== this.#epoch || this.#start === this.#end) this.#start = this.#end = -earlier;
    this.#epoch = epoch;
    const [before, after] = [this.#start + earlier, this.#end + earlier];
    if (before > 0 && !(isPatient && wholeFrom !== null && before < after - before)) {
      this.#start = -earlier;
      if (this.#follower.earlier) this.#follower.earlier(all.slice(0, before));
      else for (const event of all.slice(0, before)) this.#follower.later(event);
    }
    this.#end = size - earlier;
    for (let index = after; index < size; index++) this.#follower.later(all[index]!);
  }
}

export interface Keyframe {
  /** A reader that has all events from this id on can continue from here. */
  readonly from: number;
  /** The last event in the state, in the order of time. */
  readonly after: Pick<RecordedEvent, "at" | "id">;
  /** Only ./state/state.ts knows its fields. */
  readonly state: object;
  /** The count of the diagram clock (./diagram/state.ts). Null if the lab has lost it. */
  readonly diagram?: object | null;
}
