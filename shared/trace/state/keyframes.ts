/**
 * Keyframes: states of a session that are kept while it is recorded. A window that opens late begins with the newest
 * one, and then reads the past piece by piece.
 *
 * A keyframe is the state of the cluster (state.ts) after every event up to a moment. Events arrive nearly in the order
 * of time, so the newest ones are held back until their order is certain. To continue from a keyframe, a reader needs
 * all events from the keyframe's id on.
 *
 * A kept keyframe is JSON in a spill store. So its size is that of its text, whatever fields the state has.
 */
import type { NodeId, TimeMs } from "../../ids.ts";
import { areSame } from "../../lists.ts";
import { setsConditions } from "../conditions.ts";
import { labLane, type EventOperation, type RecordedEvent } from "../../events/event.ts";
import { insertSorted, type Keyframe, lowerBound, type Opening, timeOrder } from "../event-log.ts";
import { memorySpill, type SpillStore } from "./spill.ts";
import { emptyState, fold, lastingSubjectOf, pack, packedIn, unpack } from "./state.ts";
import { isCut } from "../order/mismatch.ts";
import { isBlindSpot } from "../outside.ts";
import { isDown, turnOf } from "../faults/processes.ts";
import { isProof } from "../proof.ts";
import { isLab } from "../../events/typed.ts";
import { changesFaults } from "../faults/intervals.ts";
import { RunningCount } from "../diagram/running-count.ts";
import { packDiagram } from "../diagram/state.ts";
import { isTurnOfTime } from "../hand.ts";

/** The state that comes with a piece of a session. */
export interface PieceStart {
  readonly keyframe: Keyframe;
  /** Only with a piece that a reader can begin with: the newest one, and the one around a moment. */
  readonly opening: Opening | null;
}

/** An event may be recorded up to this long after a later one. */
const usualDelayMs = 2_000;
/**
 * In a busy lab, the nodes' events lag further behind the lab's own. Each would then invalidate the newest keyframe, so
 * the delay follows them, up to this limit, and shrinks again by the factor.
 */
const delayMsMax = 60_000;
const delayDecay = 0.8;
/** A window must take in the present at once, so it has about this many events at most, whatever the delay. */
const presentEventsMax = 40_000;
/** Number of events between two keyframes that are kept. A jump to any moment reads about this many. */
const usualInterval = 1_000;
/** In a busy session, a keyframe is due after so many events, although more have become certain at once. */
const settledAtOnce = 5_000;
/** A large state is kept less often, so that the work for each event has a limit. */
const charsPerEventMax = 250;
/** Beyond this number, or the size that the spill store takes, every second keyframe is dropped. */
const usualKeptMax = 8_192;

interface Start {
  readonly keyframe: Keyframe;
  readonly opening: Opening;
}

/** What stays in memory of a keyframe. */
interface Kept extends Pick<Keyframe, "from" | "after"> {
  readonly chars: number;
  readonly lasting: () => Opening["lasting"];
}

const nameOf = ({ from }: Pick<Kept, "from">): string => `keyframe ${from}`;

export interface KeyframeOptions {
  readonly delayMs?: number;
  readonly interval?: number;
  readonly keptMax?: number;
  readonly spill?: SpillStore;
}

export class Keyframes {
  #state = emptyState();
  readonly #diagram = new RunningCount();
  #after: Keyframe["after"] = { at: Number.NEGATIVE_INFINITY, id: 0 };
  /** The events up to here were in the state with which it began. */
  #begunAfter = this.#after;
  /** Events that are not in the state yet, in the order of time. */
  #unsettled: RecordedEvent[] = [];
  /** Every event from the first unsettled one on, in the order of ids. */
  #recent: RecordedEvent[] = [];
  readonly #summary = new Summary();
  #newest: TimeMs = Number.NEGATIVE_INFINITY;
  #kept: Kept[] = [];
  readonly #keptMax: number;
  readonly #spill: SpillStore;
  #interval: number;
  readonly #delayMsMin: number;
  #delayMs: number;

  constructor(options: KeyframeOptions = {}) {
    const { delayMs = usualDelayMs, interval = usualInterval, keptMax = usualKeptMax } = options;
    this.#spill = options.spill ?? memorySpill();
    this.#keptMax = keptMax;
    this.#delayMs = this.#delayMsMin = delayMs;
    this.#interval = interval;
  }

  /** Goes on from a keyframe of another, or from the beginning, and keeps none. It takes the events from the keyframe's id on. */
  static resuming(start: PieceStart | null): Keyframes {
    const keyframes = new Keyframes({ interval: Number.POSITIVE_INFINITY });
    if (start?.opening == null) return keyframes;
    const { keyframe, opening } = start;
    keyframes.#state = unpack(packedIn(keyframe));
    keyframes.#after = keyframes.#begunAfter = keyframe.after;
    keyframes.#diagram.resume(keyframe.after.at, keyframe.diagram ?? null);
    keyframes.#summary.resume(opening);
    return keyframes;
  }

  /** Takes events as they were recorded, in the order of ids and without gaps. */
  take(events: readonly RecordedEvent[]): void {
    for (const event of events) {
      this.#recent.push(event);
      if (timeOrder(event, this.#begunAfter) > 0) insertSorted(this.#unsettled, event, timeOrder);
      if (event.at > this.#newest) this.#newest = event.at;
    }
    const oldest = this.#unsettled[0]?.at ?? this.#newest;
    if (this.#newest - oldest > 2 * this.#delayMs) this.#settle();
  }

  /** The present: the newest state, and the events since. */
  newest(): { readonly start: PieceStart & { readonly opening: Opening }; readonly events: RecordedEvent[] } {
    if (this.#recent.length > 0) this.#settle(this.#unsettled.at(-presentEventsMax)?.at);
    const { keyframe, opening, lasting } = this.#now(this.#recent[0]?.id ?? this.#after.id + 1);
    return { start: { keyframe, opening: { ...opening, lasting: lasting() } }, events: [...this.#recent] };
  }

  /** The newest keyframe from which a piece can begin that ends before this event. */
  before(id: number): Keyframe | null {
    const kept = this.#kept.findLast(({ from }) => from < id);
    return kept === undefined ? null : this.#startOf(kept).keyframe;
  }

  /**
   * The newest keyframe before this moment, with the opening for a reader that begins there; null for the beginning of
   * the session. `next`: the id at which the next keyframe begins.
   */
  around(at: TimeMs): { readonly start: PieceStart | null; readonly next: number } {
    const index = this.#kept.findLastIndex(({ after }) => after.at <= at);
    const next = this.#kept[index + 1]?.from ?? Number.POSITIVE_INFINITY;
    const kept = this.#kept[index];
    if (kept === undefined) return { start: null, next };
    return { start: this.#startOf(kept), next };
  }

  /** Forgets the keyframes that are not needed to read from this id on. Returns the id at which the oldest one begins. */
  forgetBefore(id: number): number {
    const oldest = this.#kept.findLastIndex(({ from }) => from <= id);
    if (oldest === -1) return 1;
    this.#keepOnly((_kept, index) => index >= oldest);
    return this.#kept[0]!.from;
  }

  /** Every kept keyframe with its opening, oldest first. */
  *all(): Generator<Start> {
    for (const kept of this.#kept) yield this.#startOf(kept);
  }

  #settle(atLeastUntil: TimeMs = Number.NEGATIVE_INFINITY): void {
    const until = Math.max(this.#newest - this.#delayMs, atLeastUntil);
    const [oldest] = this.#unsettled;
    // An event that comes very late is folded when it arrives. The states kept for later moments lack it.
    const isLate = oldest !== undefined && oldest.at < until && timeOrder(oldest, this.#after) <= 0;
    const keptBefore = this.#kept.length;
    if (isLate) this.#keepOnly(({ after }) => timeOrder(after, oldest) < 0);
    this.#delayMs =
      this.#kept.length < keptBefore
        ? Math.min(delayMsMax, 1.5 * (this.#newest - oldest!.at))
        : Math.max(this.#delayMsMin, delayDecay * this.#delayMs);
    for (let end = Number.NEGATIVE_INFINITY; end < until;) {
      // A state must not lack an event from before its moment, so all late events are in the first step.
      const next = this.#unsettled.find(
        ({ at }, index) => index >= settledAtOnce && at > Math.max(end, this.#after.at),
      );
      end = Math.min(until, next?.at ?? until);
      this.#settleBefore(end);
    }
  }

  #settleBefore(end: TimeMs): void {
    const events = this.#unsettled.splice(
      0,
      lowerBound(this.#unsettled, ({ at }) => at < end),
    );
    this.#diagram.take(events);
    for (const event of events) {
      fold(this.#state, event);
      if (timeOrder(event, this.#after) > 0) this.#after = { at: event.at, id: event.id };
    }
    const from = this.#unsettled.reduce((least, { id }) => Math.min(least, id), this.#recent.at(-1)!.id + 1);
    const count = lowerBound(this.#recent, ({ id }) => id < from);
    for (const event of this.#recent.splice(0, count)) this.#summary.take(event);
    const { from: last = 1, chars = 0 } = this.#kept.at(-1) ?? {};
    if (from - last >= Math.max(this.#interval, chars / charsPerEventMax)) this.#keep(from);
  }

  #now(from: number): Marked & Pick<Start, "keyframe"> {
    const diagram = this.#diagram.state && packDiagram(this.#diagram.state);
    const keyframe = { from, after: this.#after, state: pack(this.#state), diagram };
    return { keyframe, ...this.#summary.mark(from, this.#recent[0]?.at ?? Number.POSITIVE_INFINITY) };
  }

  #keep(from: number): void {
    const { lasting, ...spilled } = this.#now(from);
    const text = JSON.stringify(spilled);
    this.#spill.put(nameOf({ from }), text);
    const count = this.#kept.push({ from, after: this.#after, chars: text.length, lasting });
    const chars = this.#kept.reduce((sum, kept) => sum + kept.chars, 0);
    if (count <= this.#keptMax && chars <= this.#spill.charsMax) return;
    this.#keepOnly((_kept, index) => index % 2 === 1);
    this.#interval = Math.max(2 * this.#interval, (2 * (from - (this.#kept[0]?.from ?? 1))) / count);
  }

  #keepOnly(isKept: (kept: Kept, index: number) => boolean): void {
    const { left = [], gone = [] } = Object.groupBy(this.#kept, (kept, index) =>
      isKept(kept, index) ? "left" : "gone",
    );
    for (const kept of gone) this.#spill.delete(nameOf(kept));
    this.#kept = left;
  }

  #startOf(kept: Kept): Start {
    const { keyframe, opening } = JSON.parse(this.#spill.get(nameOf(kept))) as Start;
    return { keyframe, opening: { ...opening, lasting: kept.lasting() } };
  }
}

/** An opening in two parts. Its events are shared with other openings, so they take little memory. */
interface Marked {
  readonly opening: Omit<Opening, "lasting">;
  readonly lasting: () => Opening["lasting"];
}

/** Collects the summary of earlier events for an opening. */
class Summary {
  readonly #lanes = new Map<string, Partial<Record<EventOperation, number>>>();
  readonly #lasting: RecordedEvent[] = [];
  /** The last belief of each process about each other node, by both names, and its last role in each Raft group. */
  readonly #beliefs = new Map<string, RecordedEvent>();
  #markedBeliefs: readonly RecordedEvent[] = [];
  #first: TimeMs = Number.POSITIVE_INFINITY;

  take(event: RecordedEvent): void {
    const { node, op, type, at } = event;
    this.#first = Math.min(this.#first, at);
    const counts = this.#lanes.get(node) ?? {};
    this.#lanes.set(node, counts);
    if (type !== "lost") counts[op] = (counts[op] ?? 0) + 1;
    const subject = lastingSubjectOf(event);
    if (
      setsConditions(event) ||
      changesFaults(event) ||
      isTurnOfTime(event) ||
      isCut(event) ||
      isLab(event, "property-broken", "property-held") ||
      isProof(event) ||
      isBlindSpot(event)
    )
      this.#lasting.push(event);
    else if (subject !== null) this.#beliefs.set(`${node} ${subject}`, event);
    const turn = turnOf(event, () => undefined);
    // The beliefs of a process end with it, and the next process begins with none.
    if (turn !== null && (isDown(turn.status) || node !== labLane)) this.#forget(turn.node);
  }

  resume({ first, lanes, lasting }: Opening): void {
    for (const event of lasting) this.take(event);
    this.#first = first;
    this.#lanes.clear();
    for (const [node, counts] of Object.entries(lanes)) this.#lanes.set(node, { ...counts });
  }

  #forget(observer: NodeId): void {
    for (const name of this.#beliefs.keys()) if (name.startsWith(`${observer} `)) this.#beliefs.delete(name);
  }

  mark(from: number, at: TimeMs): Marked {
    const lanes = Object.fromEntries([...this.#lanes].map(([node, counts]) => [node, { ...counts }]));
    const beliefs = [...this.#beliefs.values()];
    if (!areSame(beliefs, this.#markedBeliefs)) this.#markedBeliefs = beliefs;
    const lasting = lastingOf(this.#lasting, this.#lasting.length, this.#markedBeliefs);
    return { opening: { from, first: Math.min(this.#first, at), lanes }, lasting };
  }
}

const lastingOf =
  (growing: readonly RecordedEvent[], count: number, beliefs: readonly RecordedEvent[]): Marked["lasting"] =>
  () =>
    [...growing.slice(0, count), ...beliefs].sort((a, b) => a.id - b.id);
