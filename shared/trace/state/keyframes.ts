/**
 * Keyframes: states of a session that are kept while it is recorded. A window that opens late begins with the newest
 * one, and then reads the past piece by piece.
 *
 * A keyframe is the state of the cluster (state.ts) after every event up to a moment. Events arrive nearly in the order
 * of time, so the newest ones are held back until their order is certain. To continue from a keyframe, a reader needs
 * all events from the keyframe's id on.
 */
import type { NodeId, TimeMs } from "../../ids.ts";
import { setsConditions } from "../conditions.ts";
import { labLane, type EventOperation, type RecordedEvent } from "../../events/event.ts";
import { insertSorted, type Keyframe, lowerBound, type Opening, timeOrder } from "../event-log.ts";
import { copyOf, emptyState, fold, lastingSubjectOf, pack, type State } from "./state.ts";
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
/** Number of events between two keyframes that are kept. A jump to any moment reads about this many. */
const usualInterval = 1_000;
/** Total number of rows in all kept states, which limits them to some hundred megabytes. */
const rowsMax = 1_000_000;
const rowsOf = ({ keys, losses, siblings, served, digests }: State) =>
  keys.size + losses.size + siblings.size + served.size + digests.size;

interface Kept extends Omit<Keyframe, "state"> {
  readonly state: State;
  readonly opening: () => Opening;
}

const keyframeOf = ({ opening: _opening, ...kept }: Kept): Keyframe => ({ ...kept, state: pack(kept.state) });

function startOf(kept: Kept): { keyframe: Keyframe; opening: Opening } {
  return { keyframe: keyframeOf(kept), opening: kept.opening() };
}

export class Keyframes {
  readonly #state = emptyState();
  readonly #diagram = new RunningCount();
  #after: Keyframe["after"] = { at: Number.NEGATIVE_INFINITY, id: 0 };
  /** Events that are not in the state yet, in the order of time. */
  #unsettled: RecordedEvent[] = [];
  /** Every event from the first unsettled one on, in the order of ids. */
  #recent: RecordedEvent[] = [];
  readonly #summary = new Summary();
  #newest: TimeMs = Number.NEGATIVE_INFINITY;
  #kept: Kept[] = [];
  #interval: number;
  readonly #delayMsMin: number;
  #delayMs: number;

  constructor({ delayMs = usualDelayMs, interval = usualInterval } = {}) {
    this.#delayMs = this.#delayMsMin = delayMs;
    this.#interval = interval;
  }

  /** Takes events as they were recorded, in the order of ids and without gaps. */
  take(events: readonly RecordedEvent[]): void {
    for (const event of events) {
      this.#recent.push(event);
      insertSorted(this.#unsettled, event, timeOrder);
      if (event.at > this.#newest) this.#newest = event.at;
    }
    const oldest = this.#unsettled[0]?.at ?? this.#newest;
    if (this.#newest - oldest > 2 * this.#delayMs) this.#settle();
  }

  /** The present: the newest state, and the events since. */
  newest(): { readonly start: PieceStart & { readonly opening: Opening }; readonly events: RecordedEvent[] } {
    if (this.#recent.length > 0) this.#settle();
    const from = this.#recent[0]?.id ?? this.#after.id + 1;
    const keyframe = { from, after: this.#after, state: pack(this.#state), diagram: this.#packedDiagram() };
    const opening = this.#summary.opening(from, this.#recent[0]?.at ?? Number.POSITIVE_INFINITY);
    return { start: { keyframe, opening }, events: [...this.#recent] };
  }

  /** The newest keyframe from which a piece can begin that ends before this event. */
  before(id: number): Keyframe | null {
    const kept = this.#kept.findLast(({ from }) => from < id);
    return kept === undefined ? null : keyframeOf(kept);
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
    return { start: startOf(kept), next };
  }

  /** Forgets the keyframes that are not needed to read from this id on. Returns the id at which the oldest one begins. */
  forgetBefore(id: number): number {
    const oldest = this.#kept.findLastIndex(({ from }) => from <= id);
    if (oldest === -1) return 1;
    this.#kept = this.#kept.slice(oldest);
    return this.#kept[0]!.from;
  }

  /** Every kept keyframe with its opening, oldest first. */
  *all(): Generator<ReturnType<typeof startOf>> {
    for (const kept of this.#kept) yield startOf(kept);
  }

  #settle(): void {
    const until = this.#newest - this.#delayMs;
    const settled = lowerBound(this.#unsettled, ({ at }) => at < until);
    const [keptBefore, lagMs] = [this.#kept.length, this.#newest - (this.#unsettled[0]?.at ?? until)];
    const events = this.#unsettled.splice(0, settled);
    this.#diagram.take(events);
    for (const event of events) {
      fold(this.#state, event);
      if (timeOrder(event, this.#after) > 0) this.#after = { at: event.at, id: event.id };
      // An event that comes very late is folded when it arrives. The states kept for later moments lack it.
      else this.#kept = this.#kept.filter(({ after }) => timeOrder(after, event) < 0);
    }
    this.#delayMs =
      this.#kept.length < keptBefore
        ? Math.min(delayMsMax, 1.5 * lagMs)
        : Math.max(this.#delayMsMin, delayDecay * this.#delayMs);
    const from = this.#unsettled.reduce((least, { id }) => Math.min(least, id), this.#recent.at(-1)!.id + 1);
    const count = lowerBound(this.#recent, ({ id }) => id < from);
    for (const event of this.#recent.splice(0, count)) this.#summary.take(event);
    if (from - (this.#kept.at(-1)?.from ?? 1) >= this.#interval) this.#keep(from);
  }

  #packedDiagram(): object | null {
    return this.#diagram.state && packDiagram(this.#diagram.state);
  }

  #keep(from: number): void {
    const opening = this.#summary.mark(from, this.#recent[0]?.at ?? Number.POSITIVE_INFINITY);
    this.#kept.push({
      from,
      after: this.#after,
      state: copyOf(this.#state),
      diagram: this.#packedDiagram(),
      opening,
    });
    if (this.#kept.reduce((sum, { state }) => sum + rowsOf(state), 0) <= rowsMax) return;
    this.#kept = this.#kept.filter((_kept, index) => index % 2 === 1);
    this.#interval *= 2;
  }
}

/** Collects the summary of earlier events for an opening. */
class Summary {
  readonly #lanes = new Map<string, Partial<Record<EventOperation, number>>>();
  readonly #lasting: RecordedEvent[] = [];
  /** The last belief of each process about each other node, by both names, and its last role in each Raft group. */
  readonly #beliefs = new Map<string, RecordedEvent>();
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

  #forget(observer: NodeId): void {
    for (const name of this.#beliefs.keys()) if (name.startsWith(`${observer} `)) this.#beliefs.delete(name);
  }

  opening(from: number, at: TimeMs): Opening {
    return this.mark(from, at)();
  }

  /** Remembers how it is now, in little memory. The function returns the opening for it. */
  mark(from: number, at: TimeMs): () => Opening {
    const count = this.#lasting.length;
    const beliefs = [...this.#beliefs.values()];
    const lanes = Object.fromEntries([...this.#lanes].map(([node, counts]) => [node, { ...counts }]));
    const first = Math.min(this.#first, at);
    return () => {
      const lasting = [...this.#lasting.slice(0, count), ...beliefs].sort((a, b) => a.id - b.id);
      return { from, first, lanes, lasting };
    };
  }
}
