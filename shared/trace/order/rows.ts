/**
 * The rows of the causality index: for every event, how far its past reaches into each lane.
 *
 * There is one row for each event, with one number for each lane. For a million events this takes most of the memory
 * and time. So the rows of a lane lie side by side in one typed array, which grows when it is full, and nothing is
 * allocated for a single event.
 *
 * Rows are updated as events arrive. A late event (a send after its receive, or the last events of a killed node)
 * changes the rows of exactly its future. These are found by following the edges forward, and are then computed again,
 * each once and causes first. Without this, a live window would show false concurrency until it is reloaded.
 *
 * A piece of the past that is loaded later changes little, because everything in an event's past remains there. So
 * places in a lane are counted from a number in the middle, in both directions, and only rows that reach into a lane
 * for the first time are updated.
 */
import type { NodeId } from "../../ids.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { Following, type EventLog, insertSorted, joined, lowerBound, programOrder } from "../event-log.ts";
import { isCut } from "./mismatch.ts";

/** Place of the first event that was added to a lane. A 0 in a row means that the past has no event of that lane. */
const middle = 2 ** 30;

/** Progress of a pass over all events: those from `done` to `end` are still to be visited. */
interface Stage {
  done: number;
  end: number;
}

/** One lane with its rows. Position p in `chain` has its row at p × stride. */
export class Lane {
  readonly node: NodeId;
  readonly column: number;
  /** All events of the node in program order, without lost messages. */
  chain: RecordedEvent[] = [];
  /** Place of the first event. */
  base = middle;
  /** For each lane: one more than the place of its last event in the past, the event itself included. */
  rows = new Int32Array(0);
  /** Highest own counter up to and including each position: what a later event must exceed. */
  highest = new Float64Array(0);
  /** Number of events on the longest chain of causes that ends here. */
  depths = new Int32Array(0);
  /** Number of events from pieces of the past that lie before the first one with a depth. */
  undeep = 0;
  readonly withRow: Stage = { done: 0, end: 0 };
  readonly withDepth: Stage = { done: 0, end: 0 };
  /** The lowest position whose depth was computed since the last call of `takeFresh`. */
  fresh = 0;
  /** Events after which the lane's stamps lack the entries of some nodes. */
  readonly cuts: RecordedEvent[] = [];

  constructor(node: NodeId, column: number) {
    this.node = node;
    this.column = column;
  }

  /**
   * Makes room for every position of the chain, in rows of `stride` numbers, and for `earlier` rows before the first.
   */
  fit(stride: number, strideBefore: number, earlier = 0): void {
    const { done } = this.withRow;
    const known = this.highest.length;
    if (stride === strideBefore && earlier === 0 && known >= this.chain.length) return;
    const room = known >= this.chain.length ? known : Math.max(256, Math.ceil(this.chain.length * 1.5));
    const rows = stride === strideBefore && room === known ? this.rows : new Int32Array(room * stride);
    if (stride === strideBefore) rows.set(this.rows.subarray(0, done * stride), earlier * stride);
    else
      for (let position = 0; position < done; position++) {
        const start = position * strideBefore;
        rows.set(this.rows.subarray(start, start + strideBefore), (position + earlier) * stride);
      }
    this.rows = rows;
    const highest = room === known ? this.highest : new Float64Array(room);
    highest.set(this.highest.subarray(0, done), earlier);
    this.highest = highest;
    const depths = room === known ? this.depths : new Int32Array(room);
    depths.set(this.depths.subarray(0, this.withDepth.done), earlier);
    this.depths = depths;
  }
}

/** The position of an event in its lane. */
export interface LanePosition {
  readonly lane: Lane;
  readonly position: number;
}

export class CausalRows {
  readonly #eventLog: EventLog;
  readonly #following: Following;
  readonly #isCause: (receive: RecordedEvent) => boolean;
  lanes: readonly Lane[] = [];
  readonly #byNode = new Map<NodeId, Lane>();
  #stride = 8;
  /**
   * The place of each event in its lane, by the lowest bits of its id. The ids of a session have no gaps, so a lookup
   * takes constant time. Any other history falls back on a search.
   */
  #places = new Int32Array(1_024);

  /** `isCause` decides by the receive event which messages count. */
  constructor(eventLog: EventLog, isCause: (receive: RecordedEvent) => boolean) {
    this.#eventLog = eventLog;
    this.#isCause = isCause;
    this.#following = new Following(eventLog, {
      again: () => this.#clear(),
      earlier: (events) => this.#putBefore(events),
      later: (event) => this.#take(event),
    });
    this.#clear();
  }

  catchUp(): void {
    this.#fitPlaces();
    this.#following.catchUp();
    this.#fit();
    this.#spoil();
    this.#inOrder("withRow", (lane, position, from) => this.#compute(lane, position, from));
  }

  /** Number of events of `lane` in the past of the event at `place`, that event included. */
  count(place: LanePosition, lane: Lane): number {
    const reached = place.lane.rows[place.position * this.#stride + lane.column]!;
    return reached === 0 ? 0 : reached - lane.base;
  }

  /**
   * The first position of `lane` whose past contains the event at `place`. In its own lane that is the event itself.
   */
  reached(place: LanePosition, lane: Lane): number {
    const wanted = place.lane.base + place.position;
    let low = 0;
    let high = lane.chain.length;
    while (low < high) {
      const between = (low + high) >>> 1;
      if (lane.rows[between * this.#stride + place.lane.column]! > wanted) high = between;
      else low = between + 1;
    }
    return low;
  }

  place(event: RecordedEvent): LanePosition | null {
    const lane = this.#byNode.get(event.node);
    if (lane === undefined) return null;
    const noted = this.#places[event.id & (this.#places.length - 1)]! - lane.base;
    if (noted >= 0 && lane.chain[noted] === event) return { lane, position: noted };
    const position = lowerBound(lane.chain, (other) => programOrder(other, event) < 0);
    return lane.chain[position]?.id === event.id ? { lane, position } : null;
  }

  #notePlace(lane: Lane, position: number): void {
    this.#places[lane.chain[position]!.id & (this.#places.length - 1)] = lane.base + position;
  }

  /** Doubling repeats the table, so each id still finds its entry. */
  #fitPlaces(): void {
    while (this.#places.length < this.#eventLog.size) {
      const places = new Int32Array(2 * this.#places.length);
      places.set(this.#places);
      places.set(this.#places, this.#places.length);
      this.#places = places;
    }
  }

  sendOf(event: RecordedEvent): RecordedEvent | undefined {
    if (event.message === undefined || (event.type !== "receive" && event.type !== "lost")) return undefined;
    if (event.type === "receive" && !this.#isCause(event)) return undefined;
    return this.#eventLog.send(event.message);
  }

  /** Length of the longest chain of causes that ends here. */
  depth({ lane, position }: LanePosition): number {
    this.#deepen(position < lane.undeep);
    return lane.depths[position]!;
  }

  takeFresh(isAnew: boolean): ReadonlyMap<NodeId, RecordedEvent> {
    this.#deepen(isAnew && this.lanes.some(({ undeep }) => undeep > 0));
    const fresh = new Map<NodeId, RecordedEvent>();
    for (const lane of this.lanes) {
      const event = lane.chain[lane.fresh];
      if (event !== undefined) fresh.set(lane.node, event);
      lane.fresh = lane.chain.length;
    }
    return fresh;
  }

  /** Depths are computed only on request: few callers need them, and a piece of the past changes all of them. */
  #deepen(isAnew: boolean): void {
    if (isAnew) for (const lane of this.lanes) lane.undeep = lane.withDepth.done = 0;
    this.#inOrder("withDepth", (lane, position, from) => {
      const before = position === 0 ? 0 : lane.depths[position - 1]!;
      lane.depths[position] = Math.max(before, from === null ? 0 : from.lane.depths[from.position]!) + 1;
      lane.fresh = Math.min(lane.fresh, position);
    });
  }

  #clear(): void {
    this.lanes = [];
    this.#byNode.clear();
    for (const event of this.#eventLog.lasting) if (isCut(event)) this.#laneOf(event.node).cuts.push(event);
  }

  #laneOf(node: NodeId): Lane {
    let lane = this.#byNode.get(node);
    if (lane !== undefined) return lane;
    lane = new Lane(node, this.lanes.length);
    this.lanes = [...this.lanes, lane];
    this.#byNode.set(node, lane);
    return lane;
  }

  #fit(): void {
    const strideBefore = this.#stride;
    while (this.#stride < this.lanes.length) this.#stride += Math.max(2, this.#stride >> 3);
    for (const lane of this.lanes) lane.fit(this.#stride, strideBefore);
  }

  /** Adds an event to its chain. Rows from there on, and those of its receives, are no longer valid. */
  #take(event: RecordedEvent): void {
    if (event.type === "lost") return;
    const lane = this.#laneOf(event.node);
    if (isCut(event) && !this.#eventLog.isLasting(event)) lane.cuts.push(event);
    const position = insertSorted(lane.chain, event, programOrder);
    this.#notePlace(lane, position);
    spoilFrom(lane, position);
    lane.withRow.end = lane.withDepth.end = lane.chain.length;
  }

  /** Marks everything in the future of the new events as invalid, by following all edges forward. */
  #spoil(): void {
    if (this.lanes.every(({ withRow, withDepth }) => withRow.done + withDepth.done === 0)) return;
    const scanned = new Map(this.lanes.map((lane) => [lane, lane.chain.length]));
    for (let isStable = false; !isStable;) {
      isStable = true;
      for (const lane of this.lanes) {
        const end = scanned.get(lane)!;
        const { done } = lane.withRow;
        if (done >= end) continue;
        isStable = false;
        scanned.set(lane, done);
        for (let position = done; position < end; position++)
          for (const place of this.#receives(lane.chain[position]!)) spoilFrom(place.lane, place.position);
      }
    }
  }

  #receives(event: RecordedEvent): readonly LanePosition[] {
    if (event.type !== "send" || event.message === undefined) return [];
    const places = this.#eventLog.receives(event.message).map((receive) => this.place(receive));
    return places.filter((place) => place !== null);
  }

  /** Visits the open events, causes first. If the trace contradicts itself (a cycle), one edge is left out. */
  #inOrder(
    stage: "withRow" | "withDepth",
    visit: (lane: Lane, position: number, from: LanePosition | null) => void,
  ): void {
    const isOpen = ({ lane, position }: LanePosition) =>
      position >= lane[stage].done && position < lane[stage].end;
    for (;;) {
      let progress = false;
      let stuck: Lane | null = null;
      for (const lane of this.lanes) {
        const walk = lane[stage];
        for (; walk.done < walk.end; walk.done++) {
          const send = this.sendOf(lane.chain[walk.done]!);
          const from = send === undefined ? null : this.place(send);
          if (from !== null && isOpen(from)) {
            stuck ??= lane;
            break;
          }
          visit(lane, walk.done, from);
          progress = true;
        }
      }
      if (stuck === null) return;
      if (!progress) visit(stuck, stuck[stage].done++, null);
    }
  }

  #compute(lane: Lane, position: number, from: LanePosition | null): void {
    const stride = this.#stride;
    const row = position * stride;
    const { rows } = lane;
    this.#notePlace(lane, position);
    for (let at = row; at < row + stride; at++) rows[at] = position === 0 ? 0 : rows[at - stride]!;
    if (from !== null) this.#learn(lane, row, from.lane, from.position * stride);
    lane.rows[row + lane.column] = lane.base + position + 1;
    const counter = lane.chain[position]!.clock?.[lane.node] ?? 0;
    lane.highest[position] = Math.max(counter, position === 0 ? 0 : lane.highest[position - 1]!);
  }

  /** Adds the past of one event to that of another. Returns whether that was new. */
  #learn(lane: Lane, row: number, from: Lane, cause: number): boolean {
    let isNew = false;
    for (let column = 0; column < this.lanes.length; column++) {
      const reached = from.rows[cause + column]!;
      if (reached <= lane.rows[row + column]!) continue;
      lane.rows[row + column] = reached;
      isNew = true;
    }
    return isNew;
  }

  #putBefore(events: readonly RecordedEvent[]): void {
    const pieces = new Map<Lane, RecordedEvent[]>();
    for (const event of events) {
      if (event.type === "lost") continue;
      const lane = this.#laneOf(event.node);
      if (isCut(event) && !this.#eventLog.isLasting(event)) lane.cuts.push(event);
      const piece = pieces.get(lane);
      if (piece === undefined) pieces.set(lane, [event]);
      else insertSorted(piece, event, programOrder);
    }
    this.#fit();
    let isApart = true;
    for (const [lane, piece] of pieces) isApart = extend(lane, piece, this.#stride) && isApart;
    if (isApart) this.#inOrder("withRow", (lane, position, from) => this.#compute(lane, position, from));
    for (const { withRow, withDepth, chain } of this.lanes) {
      // If late events of the piece lie among the existing ones, everything is computed again.
      withRow.done = isApart ? chain.length : 0;
      withRow.end = chain.length;
      if (!isApart) withDepth.done = 0;
    }
    if (isApart) this.#spread(events, pieces);
  }

  /** Carries new entries in the rows of a piece along every edge, until nothing changes any more. */
  #spread(events: readonly RecordedEvent[], pieces: ReadonlyMap<Lane, readonly RecordedEvent[]>): void {
    const { all } = this.#eventLog;
    const learners = new Set<number>();
    for (const [{ chain }, { length }] of pieces) if (length < chain.length) learners.add(chain[length]!.id);
    for (const event of events)
      for (const { lane, position } of this.#receives(event))
        if (position >= (pieces.get(lane)?.length ?? 0)) learners.add(lane.chain[position]!.id);
    // Most causes have lower ids. For the few others, some events are visited twice.
    for (let start = events.length; learners.size > 0; start = 0)
      for (let index = start; index < all.length && learners.size > 0; index++) {
        if (!learners.delete(all[index]!.id)) continue;
        for (const id of this.#teach(all[index]!)) learners.add(id);
      }
  }

  /** Passes on what an event has learned. Returns the events that learned something from it. */
  #teach(event: RecordedEvent): readonly number[] {
    const { lane, position } = this.place(event)!;
    const row = position * this.#stride;
    const send = this.sendOf(event);
    const from = send === undefined ? null : this.place(send);
    let isNew = position > 0 && this.#learn(lane, row, lane, row - this.#stride);
    if (from !== null) isNew = this.#learn(lane, row, from.lane, from.position * this.#stride) || isNew;
    if (!isNew) return [];
    const next = lane.chain[position + 1];
    const receives = this.#receives(event).map((place) => place.lane.chain[place.position]!.id);
    return next === undefined ? receives : [next.id, ...receives];
  }
}

function spoilFrom(lane: Lane, position: number): void {
  lane.withRow.done = Math.min(lane.withRow.done, position);
  lane.withDepth.done = Math.min(lane.withDepth.done, position);
}

/** Puts a piece of the past before a lane. Returns false when late events of it lie among the existing ones. */
function extend(lane: Lane, piece: readonly RecordedEvent[], stride: number): boolean {
  const [next] = lane.chain;
  const count = piece.length;
  lane.chain = joined(piece, lane.chain, programOrder);
  lane.base -= count;
  lane.fit(stride, stride, count);
  lane.withRow.done = 0;
  lane.withRow.end = count;
  lane.undeep += count;
  lane.fresh += count;
  lane.withDepth.done += count;
  lane.withDepth.end = lane.chain.length;
  const highest = piece.reduce((most, { clock }) => Math.max(most, clock?.[lane.node] ?? 0), 0);
  for (let position = count; position < lane.chain.length && lane.highest[position]! < highest; position++)
    lane.highest[position] = highest;
  return next === undefined || lane.chain[count] === next;
}
