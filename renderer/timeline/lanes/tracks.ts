/**
 * The lanes as they are drawn: the events that pass the filter, with their places on the axis.
 *
 * Drawing asks two questions many times per frame: which events lie between two places, and how many of each operation
 * are among them. The places of each lane are in a sorted typed array, so a binary search answers the first question.
 * Operations are counted cumulatively, so a subtraction answers the second. So the cost of a frame depends on its
 * pixels and not on the number of events. The counts may begin at any number. So earlier events can be put before a
 * lane without counting it again.
 */
import type { NodeId, TimeMs } from "../../../shared/ids.ts";
import type { Causality } from "../../../shared/trace/order/causality.ts";
import {
  labLane,
  operations,
  type EventOperation,
  type RecordedEvent,
} from "../../../shared/events/event.ts";
import {
  Following,
  type EventLog,
  insertSorted,
  joined,
  lowerBound,
  programOrder,
} from "../../../shared/trace/event-log.ts";
import { isPlainLine } from "../../../shared/trace/outside.ts";
import { evenScale, type Scale } from "../../../shared/trace/waits.ts";
import type { AxisKind, TimelineFilter, View } from "../types.ts";

const opCount = operations.length;
const opIndex = new Map<EventOperation, number>(operations.map((op, index) => [op, index]));

/** A node does several things in one step, at the same reading of its clock. Their places are this far apart. */
const apartMs = 0.02;
/**
 * Without a limit, the events of a node that is never idle would move further and further away. No event is placed
 * later than this after its true place.
 */
const behindMax = 0.5;

export function passes(
  event: Pick<RecordedEvent, "op" | "key" | "detail"> & { readonly name?: string },
  filter: TimelineFilter,
): boolean {
  if (event.op === "membership" && !filter.membership) return false;
  if (isPlainLine(event)) return false;
  const { key = null } = filter;
  return key === null || event.key === key || event.name === "start" || event.name === "stop";
}

export class Track {
  readonly node: NodeId;
  /** The events on the lane in program order. */
  events: RecordedEvent[] = [];
  /** Messages of this node that the network lost. They are drawn between the lanes. */
  lost: RecordedEvent[] = [];
  /** The number of earlier events that have not been read yet. */
  missing: number;
  /** For axis 2: how far the lane is moved to the right, to be level with the others. */
  offset = 0;
  /** The place of each event on the axis, ascending. The array is longer than `events`. */
  xs = new Float64Array(256);
  /** Cumulative number of events by operation: before each event, and after the last. */
  #counts = new Int32Array(257 * opCount);
  /** Cumulative number of steps. All events of a node at the same reading of its clock are one step. */
  #steps = new Int32Array(257);
  /** Events below this index have a place. */
  placed = 0;
  /** Events from this index on are hidden, because they lie after the cursor. */
  hidden = Number.POSITIVE_INFINITY;
  /** For axis 3: the depths of the first `ranked` events. */
  depths: number[] = [];
  ranked = 0;

  constructor(node: NodeId, missing = 0) {
    this.node = node;
    this.missing = missing;
  }

  add(event: RecordedEvent): void {
    if (event.type === "lost") {
      insertSorted(this.lost, event, programOrder);
      return;
    }
    const index = insertSorted(this.events, event, programOrder);
    this.placed = Math.min(this.placed, index);
    this.ranked = Math.min(this.ranked, index);
  }

  /** Puts earlier events before all others. `piece` must have the same layout as this track. */
  putBefore(piece: Track): void {
    const count = piece.events.length;
    const [next] = this.events;
    this.lost = joined(piece.lost, this.lost, programOrder);
    this.events = joined(piece.events, this.events, programOrder);
    this.missing -= count;
    if (count === 0) return;
    [this.ranked, this.depths] = [0, []];
    if (this.placed === 0 || piece.placed === 0 || this.events[count] !== next) this.placed = 0;
    else this.#shift(piece);
  }

  /**
   * Copies the places and counts of the earlier events before the present ones. The present numbers do not change, and
   * those of the earlier events are calculated backwards from them.
   */
  #shift(piece: Track): void {
    const { placed: count } = piece;
    this.#grow();
    this.xs.copyWithin(count, 0, this.placed);
    this.xs.set(piece.xs.subarray(0, count));
    this.#steps.copyWithin(count, 0, this.placed + 1);
    // The earlier events may end in the middle of a step.
    if (this.events[count]!.at === this.events[count - 1]!.at) this.#steps[count]! += 1;
    const steps = this.#steps[count]! - piece.#steps[count]!;
    for (let index = 0; index < count; index++) this.#steps[index] = piece.#steps[index]! + steps;
    this.#counts.copyWithin(count * opCount, 0, (this.placed + 1) * opCount);
    for (let op = 0; op < opCount; op++) {
      const before = this.#counts[count * opCount + op]! - piece.#counts[count * opCount + op]!;
      for (let row = 0; row < count * opCount; row += opCount)
        this.#counts[row + op] = piece.#counts[row + op]! + before;
    }
    this.placed += count;
  }

  /** Gives each new event its place, at least `apart` after the one before. */
  place(placeOf: (event: RecordedEvent, index: number) => number, apart = 0): void {
    this.#grow();
    let x = this.placed === 0 ? Number.NEGATIVE_INFINITY : this.xs[this.placed - 1]!;
    for (let index = this.placed; index < this.events.length; index++) {
      const event = this.events[index]!;
      const place = placeOf(event, index);
      x = Math.max(x - place > behindMax ? x : x + apart, place);
      this.xs[index] = x;
      const isStep = index === 0 || event.at !== this.events[index - 1]!.at;
      this.#steps[index + 1] = this.#steps[index]! + Number(isStep);
      const row = index * opCount;
      this.#counts.copyWithin(row + opCount, row, row + opCount);
      this.#counts[row + opCount + opIndex.get(event.op)!]! += 1;
    }
    this.placed = this.events.length;
  }

  #grow(): void {
    if (this.xs.length >= this.events.length) return;
    const room = Math.ceil(this.events.length * 1.25);
    const xs = new Float64Array(room);
    xs.set(this.xs);
    this.xs = xs;
    const steps = new Int32Array(room + 1);
    steps.set(this.#steps);
    this.#steps = steps;
    const counts = new Int32Array((room + 1) * opCount);
    counts.set(this.#counts);
    this.#counts = counts;
  }

  /** The number of events that may be drawn. */
  get shown(): number {
    return Math.min(this.placed, this.hidden);
  }

  /** Index of the first event at or after the place `x`, among the events that may be drawn. */
  indexAt(x: number): number {
    let low = 0;
    let high = this.shown;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.xs[middle]! < x) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Events of one operation with start ≤ index < end. */
  countOf(op: EventOperation, start: number, end: number): number {
    if (end <= start) return 0;
    const column = opIndex.get(op)!;
    return this.#counts[end * opCount + column]! - this.#counts[start * opCount + column]!;
  }

  /** The number of steps among the first `count` events. */
  stepsOf(count: number): number {
    return this.#steps[Math.min(count, this.placed)]! - this.#steps[0]!;
  }

  /** The index of the event in `events`, or the index at which it would be inserted. */
  indexOf(event: RecordedEvent): number {
    return lowerBound(this.events, (other) => programOrder(other, event) < 0);
  }
}

export class Tracks {
  readonly #eventLog: EventLog;
  readonly #causality: Causality;
  readonly #byNode = new Map<NodeId, Track>();
  #following: Following;
  #filter: TimelineFilter = { membership: false };
  #axis: AxisKind = 1;
  #scale = evenScale;
  #version = -1;
  /** For axis 3: the number of drawn events at each depth. */
  #used: number[] = [];
  /** For axis 3: the number of used depths below each depth, so that hidden events leave no gaps. */
  #ranks: number[] = [];
  #end = 0;
  #aligned: number | null = null;
  /** The first request of a client, among the events that have been read. */
  firstRequestAt: TimeMs = Infinity;

  constructor(eventLog: EventLog, causality: Causality) {
    this.#eventLog = eventLog;
    this.#causality = causality;
    this.#following = this.#follow();
  }

  get axis(): AxisKind {
    return this.#axis;
  }

  /** On axis 2, the place at which the lanes were last aligned. Otherwise null. */
  get aligned(): number | null {
    return this.#axis === 2 ? this.#aligned : null;
  }

  /**
   * Nodes have events at different rates, so on axis 2 their lanes drift apart. This moves them so that a moment has the
   * same place in all, unless its places differ by at most `slack`.
   */
  alignAt(moment: TimeMs, slack = 0): void {
    const tracks = [...this.#byNode.values()];
    const counts = tracks.map((track) => track.missing + lowerBound(track.events, ({ at }) => at < moment));
    const places = tracks.map((track, index) => counts[index]! + track.offset);
    if (this.#aligned !== null && Math.max(...places) - Math.min(...places) <= slack) return;
    this.#aligned = Math.max(0, ...counts);
    for (const [index, track] of tracks.entries()) {
      const by = this.#aligned - places[index]!;
      track.offset += by;
      if (by !== 0) for (let event = 0; event < track.placed; event++) track.xs[event]! += by;
    }
    this.#place();
  }

  /** How waits are drawn on the axis of time. */
  get scale(): Scale {
    return this.#scale;
  }

  set scale(scale: Scale) {
    if (scale === this.#scale) return;
    const until = scale.sameUntil(this.#scale);
    this.#scale = scale;
    if (this.#axis !== 1) return;
    for (const track of this.#byNode.values())
      track.placed = Math.min(
        track.placed,
        lowerBound(track.events, ({ at }) => at < until),
      );
    this.#place();
  }

  #follow(): Following {
    this.#byNode.clear();
    return new Following(this.#eventLog, {
      again: () => this.#byNode.clear(),
      earlier: (events) => this.#putBefore(events),
      later: (event) => this.#take(event),
    });
  }

  /** Updates the tracks from the history. Returns whether anything changed. */
  sync(filter: TimelineFilter, axis: AxisKind): boolean {
    const eventLog = this.#eventLog;
    const isOther =
      filter.membership !== this.#filter.membership || (filter.key ?? null) !== (this.#filter.key ?? null);
    if (!isOther && axis === this.#axis && eventLog.version === this.#version) return false;
    if (isOther) this.#following = this.#follow();
    if (axis !== this.#axis) {
      for (const track of this.#byNode.values()) track.placed = 0;
      this.#used = [];
    }
    this.#filter = filter;
    this.#axis = axis;
    this.#version = eventLog.version;
    // Earlier events change all depths. So on axis 3 they are only taken in when the number of events has doubled.
    this.#following.catchUp({ isPatient: axis === 3 });
    for (const node of eventLog.lanes) this.#trackOf(node);
    if (this.#used.length === 0)
      for (const track of this.#byNode.values()) [track.ranked, track.depths] = [0, []];
    this.#place();
    return true;
  }

  #trackOf(node: NodeId): Track {
    let track = this.#byNode.get(node);
    if (track === undefined) this.#byNode.set(node, (track = new Track(node, this.#missingOf(node))));
    return track;
  }

  /** The number of events of a lane that pass the filter, in the part of the past that may not have been read. */
  #missingOf(node: NodeId): number {
    const counts = this.#eventLog.opening?.lanes[node] ?? {};
    const { key, ...filter } = this.#filter;
    if (key !== undefined && key !== null) return 0;
    return operations.reduce((sum, op) => sum + (passes({ op }, filter) ? (counts[op] ?? 0) : 0), 0);
  }

  /** Whether the event is drawn. */
  #isShown(event: RecordedEvent): boolean {
    if (event.request !== undefined && event.at < this.firstRequestAt) this.firstRequestAt = event.at;
    return event.node !== labLane && passes(event, this.#filter);
  }

  #take(event: RecordedEvent): void {
    if (!this.#isShown(event)) return;
    const track = this.#trackOf(event.node);
    track.add(event);
    if (event.type !== "lost" && event.id < (this.#eventLog.opening?.from ?? 0)) track.missing -= 1;
  }

  #putBefore(events: readonly RecordedEvent[]): void {
    const piece = new Map<NodeId, Track>();
    for (const event of events) {
      if (!this.#isShown(event)) continue;
      const track = piece.get(event.node) ?? new Track(event.node);
      piece.set(event.node, track);
      track.add(event);
    }
    this.#used = [];
    for (const [node, track] of piece) {
      const after = this.#trackOf(node);
      track.missing = after.missing - track.events.length;
      track.offset = after.offset;
      if (this.#axis !== 3) this.#lay(track);
      after.putBefore(track);
    }
  }

  /** Places the events of a track on axis 1 or 2, where places do not depend on other lanes. */
  #lay(track: Track): void {
    if (this.#axis === 1) track.place((event) => this.#scale.placeOf(event.at), apartMs);
    else track.place((_event, index) => track.offset + track.missing + index);
  }

  #place(): void {
    const tracks = [...this.#byNode.values()];
    if (this.#axis !== 3) for (const track of tracks) this.#lay(track);
    else {
      this.#rank(tracks);
      for (const track of tracks) track.place((_event, index) => this.#ranks[track.depths[index]!]!);
    }
    this.#end = Math.max(0, ...tracks.map((track) => (track.placed === 0 ? 0 : track.xs[track.placed - 1]!)));
  }

  /**
   * Calculates the depths on axis 3 again, beginning with the first event that is new or has new causes. When a depth
   * comes into use or goes out of use, only deeper events move.
   */
  #rank(tracks: readonly Track[]): void {
    const used = this.#used;
    const fresh = this.#causality.takeFresh(used.length === 0);
    let lowest = used.length;
    const count = (depth: number, by: number) => {
      const before = used[depth] ?? 0;
      used[depth] = before + by;
      if (before === 0 || before + by === 0) lowest = Math.min(lowest, depth);
    };
    for (const track of tracks) {
      const first = fresh.get(track.node);
      if (first !== undefined) track.ranked = Math.min(track.ranked, track.indexOf(first));
      for (const depth of track.depths.splice(track.ranked)) count(depth, -1);
      track.placed = Math.min(track.placed, track.ranked);
      for (const event of track.events.slice(track.ranked)) {
        const depth = this.#causality.depth(event.id);
        track.depths.push(depth);
        count(depth, 1);
      }
      track.ranked = track.events.length;
    }
    for (let depth = lowest; depth < used.length; depth++)
      this.#ranks[depth] = depth === 0 ? 0 : this.#ranks[depth - 1]! + ((used[depth - 1] ?? 0) > 0 ? 1 : 0);
    for (const track of tracks)
      track.placed = Math.min(
        track.placed,
        lowerBound(track.depths, (depth) => depth <= lowest),
      );
  }

  /** Hides all events after this moment. Null shows them again. */
  endAt(moment: TimeMs | null): void {
    for (const track of this.#byNode.values()) {
      track.hidden =
        moment === null ? Number.POSITIVE_INFINITY : lowerBound(track.events, (event) => event.at <= moment);
    }
  }

  of(node: NodeId): Track | undefined {
    return this.#byNode.get(node);
  }

  all(): IterableIterator<Track> {
    return this.#byNode.values();
  }

  /** The whole axis: from its first place to its last. */
  extent(now: TimeMs): View {
    if (this.#axis !== 1) return { from: 0, to: this.#end };
    return { from: this.#scale.placeOf(this.#eventLog.first), to: this.#scale.placeOf(now) };
  }

  /** The parts of the axis whose events have not been read. `whole` is the whole axis. */
  unread(whole: View): readonly View[] {
    const { wholeFrom, wholeTo } = this.#eventLog;
    const isInTime = this.#axis === 1;
    const parts: View[] = [];
    if (wholeFrom !== null)
      parts.push({ from: whole.from, to: isInTime ? this.#scale.placeOf(wholeFrom) : this.#firstPlace() });
    if (wholeTo !== null && isInTime) parts.push({ from: this.#scale.placeOf(wholeTo), to: whole.to });
    return parts.filter(({ from, to }) => to > from);
  }

  #firstPlace(): number {
    return Math.min(
      ...[...this.#byNode.values()].map(({ placed, xs }) => (placed === 0 ? Infinity : xs[0]!)),
    );
  }

  /** The place of any event. A hidden event has the place at which it would be drawn. */
  xOf(event: RecordedEvent): number {
    const { message } = event;
    const anchor = event.type === "lost" && message !== undefined ? this.#eventLog.send(message) : undefined;
    if (anchor !== undefined) {
      const sent = this.xOf(anchor);
      return this.#axis === 1 ? Math.max(sent, this.#scale.placeOf(event.at)) : sent + 0.35;
    }
    const track = this.#byNode.get(event.node);
    const index = track?.indexOf(event) ?? -1;
    if (track?.events[index]?.id === event.id) return track.xs[index]!;
    if (this.#axis === 1) return this.#scale.placeOf(event.at);
    if (track === undefined || track.placed === 0) return -0.5;
    return index === 0 ? track.xs[0]! - 0.5 : track.xs[index - 1]! + 0.5;
  }

  /** The place of a moment in a lane. On axes 2 and 3 it lies between the events before and after the moment. */
  xOfTime(node: NodeId, at: TimeMs): number {
    if (this.#axis === 1) return this.#scale.placeOf(at);
    const track = this.#byNode.get(node);
    if (track === undefined || track.placed === 0) return 0;
    const index = lowerBound(track.events, (event) => event.at < at);
    return index === 0 ? track.xs[0]! - 0.5 : track.xs[index - 1]! + 0.5;
  }

  /** The moment at a place. On axes 2 and 3 it is the time of the latest event before it. */
  timeAt(x: number): TimeMs {
    if (this.#axis === 1) return this.#scale.timeAt(x);
    let at = this.#eventLog.first;
    for (const track of this.#byNode.values()) {
      const event = track.events[track.indexAt(x + 0.5) - 1];
      if (event !== undefined && event.at > at) at = event.at;
    }
    return at;
  }
}
