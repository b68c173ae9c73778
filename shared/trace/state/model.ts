/**
 * The state of the cluster at a moment: all events up to then, folded.
 *
 * Panels never keep their own state of the cluster. They ask for the model at the cursor, or at the end for "now", so
 * live view, time travel and recordings work in the same way. Folding from the beginning each time would make a step
 * back through 100,000 events slow, and keeping every state would take too much memory. So the folded state is copied
 * at intervals. There are at most {@link checkpointsMax} copies: beyond that, every second one is dropped and the
 * interval doubles.
 *
 * Events are folded in the order of time, not of arrival. A late event drops the copies after it.
 *
 * For a session that was opened with the present, the first copy arrives with its events (keyframes.ts), and so does
 * one with each piece of its past.
 */
import type { NodeId, TimeMs } from "../../ids.ts";
import { none } from "../../lists.ts";
import { memoise } from "../../memoise.ts";
import type { DataOperation } from "../../node/types.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { Following, type EventLog, insertSorted, joined, lowerBound, timeOrder } from "../event-log.ts";
import { type ModelNode, type OperationCounts, rateWindowMs } from "./fold.ts";
import {
  copyOf,
  emptyState,
  fold,
  modelOf,
  packedIn,
  type SessionModel,
  type State,
  unpack,
} from "./state.ts";

export type { SessionModel };

const checkpointsMax = 128;
const intervalMin = 1_000;
/** This many of the newest events are folded again each time, so that slightly late ones cause no extra work. */
const unsettled = 500;

interface Checkpoint {
  /** Number of events, in the order of time, that are folded into the state. */
  events: number;
  readonly state: State;
}

/** All events of an event log in the order of time, with copies of the folded state. */
class Folding {
  readonly #eventLog: EventLog;
  readonly #following: Following;
  #order: RecordedEvent[] = [];
  /** Copies made here, and those that came with pieces of the past. */
  #checkpoints: Checkpoint[] = [];
  #keyframes = 0;
  #interval = intervalMin;
  /** The end of a live history, folded in place; null when folding must start from a checkpoint again. */
  #tip: Checkpoint | null = null;
  #last: { version: number; at: TimeMs | null; more: readonly RecordedEvent[]; model: SessionModel } | null =
    null;

  constructor(eventLog: EventLog) {
    this.#eventLog = eventLog;
    this.#following = new Following(eventLog, {
      again: () => this.#forget(),
      earlier: (events) => this.#putBefore(events),
      later: (event) => this.#take(event),
    });
  }

  modelAt(at: TimeMs | null, more: readonly RecordedEvent[] = none): SessionModel {
    const eventLog = this.#eventLog;
    if (this.#last?.version === eventLog.version && this.#last.at === at && this.#last.more === more)
      return this.#last.model;
    this.#following.catchUp();
    this.#takeKeyframes();
    this.#advance(this.#order.length - unsettled);
    const time = at ?? eventLog.last;
    const end = at === null ? this.#order.length : lowerBound(this.#order, (event) => event.at <= time);
    const state = this.#stateAfter(end);
    for (const event of more) fold(state, event);
    const model = seal(state, time, eventLog.lanes);
    this.#last = { version: eventLog.version, at, more, model };
    return model;
  }

  #forget(): void {
    [this.#order, this.#checkpoints, this.#keyframes, this.#tip] = [[], [], 0, null];
  }

  #putBefore(events: readonly RecordedEvent[]): void {
    this.#order = joined(events.toSorted(timeOrder), this.#order, timeOrder);
    if (this.#keyframes === 0) {
      // The part of the past that exists was not in any state.
      [this.#checkpoints, this.#tip] = [[], null];
      return;
    }
    for (const checkpoint of this.#checkpoints) checkpoint.events += events.length;
    if (this.#tip !== null) this.#tip.events += events.length;
  }

  #take(event: RecordedEvent): void {
    const index = insertSorted(this.#order, event, timeOrder);
    if (this.#tip !== null && this.#tip.events > index) this.#tip = null;
    if ((this.#checkpoints.at(-1)?.events ?? 0) <= index) return;
    const isBased = this.#isWhole || this.#checkpoints[0]!.events <= index;
    if (isBased) this.#checkpoints = this.#checkpoints.filter(({ events }) => events <= index);
    else for (const checkpoint of this.#checkpoints) checkpoint.events += 1;
  }

  #takeKeyframes(): void {
    const { keyframes } = this.#eventLog;
    // States that were folded without the first keyframe began with nothing.
    if (this.#keyframes === 0 && keyframes.length > 0) [this.#checkpoints, this.#tip] = [[], null];
    for (const keyframe of keyframes.slice(this.#keyframes)) {
      const events = lowerBound(this.#order, (event) => timeOrder(event, keyframe.after) <= 0);
      const state = unpack(packedIn(keyframe));
      insertSorted(this.#checkpoints, { events, state }, (a, b) => a.events - b.events);
    }
    this.#keyframes = keyframes.length;
  }

  get #isWhole(): boolean {
    return this.#eventLog.wholeFrom === null;
  }

  /** A private copy of the newest checkpoint at or before `end`; of the first one if none is that early. */
  #resume(end: number): Checkpoint {
    const found = this.#checkpoints.findLast(({ events }) => events <= end);
    const checkpoint = found ?? (this.#isWhole ? undefined : this.#checkpoints[0]);
    return checkpoint === undefined
      ? { events: 0, state: emptyState() }
      : { events: checkpoint.events, state: copyOf(checkpoint.state) };
  }

  /** Folds the tip up to `end`, and keeps checkpoints on the way. */
  #advance(end: number): void {
    const tip = (this.#tip ??= this.#resume(end));
    for (; tip.events < end; tip.events++) {
      if (tip.events - (this.#checkpoints.at(-1)?.events ?? 0) >= this.#interval) this.#keep(tip);
      fold(tip.state, this.#order[tip.events]!);
    }
  }

  #keep({ events, state }: Checkpoint): void {
    this.#checkpoints.push({ events, state: copyOf(state) });
    if (this.#checkpoints.length <= checkpointsMax) return;
    this.#interval *= 2;
    this.#checkpoints = this.#checkpoints.filter((_checkpoint, index) => index % 2 === 0);
  }

  #stateAfter(end: number): State {
    const tip = this.#tip!;
    const start = tip.events <= end ? { events: tip.events, state: copyOf(tip.state) } : this.#resume(end);
    for (; start.events < end; start.events++) fold(start.state, this.#order[start.events]!);
    return start.state;
  }
}

function seal(state: State, at: TimeMs, lanes: readonly NodeId[]): SessionModel {
  const known = [...state.nodes.keys()].filter((node) => !lanes.includes(node));
  const nodes = new Map<NodeId, ModelNode>();
  for (const node of [...lanes, ...known]) {
    const value = state.nodes.get(node);
    if (value !== undefined) nodes.set(node, value);
  }
  const { cluster, beliefs, partition, links, effect, load, keys, served } = state;
  const rate = (op: DataOperation): OperationCounts => {
    let recent = 0;
    for (const [bucket, counts] of state.replies) if (bucket > at - rateWindowMs) recent += counts[op];
    return { ...state.counts[op], perSecond: (recent * 1000) / rateWindowMs };
  };
  const operations = { put: rate("put"), get: rate("get"), delete: rate("delete") };
  const common = { at, cluster, nodes, beliefs, partition, links, effect, load, keys, served, operations };
  return modelOf(state, common);
}

const foldingOf = memoise((eventLog: EventLog) => new Folding(eventLog));

/** The model at a moment; null for the end of the event log, which is now while it is live. */
export const modelAt = (eventLog: EventLog, at: TimeMs | null): SessionModel =>
  foldingOf(eventLog).modelAt(at);

/** The model at the end of the event log, if these events followed. */
export const modelAfter = (eventLog: EventLog, more: readonly RecordedEvent[]): SessionModel =>
  foldingOf(eventLog).modelAt(null, more);
