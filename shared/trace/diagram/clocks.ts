/**
 * The diagram clocks of an event log (./count.ts), and the keys that they count.
 *
 * A long session is held only in part. Each of its keyframes has the count up to its moment, so each stretch between
 * two keyframes is counted by itself, when somebody first asks for it.
 */
import type { VectorClock } from "../../clock/vector-clock.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { Key, NodeId, TimeMs } from "../../ids.ts";
import { readerOf } from "../../kinds/readers.ts";
import { oncePer } from "../../memoise.ts";
import { firstOfLab, startsCluster } from "../cluster.ts";
import { listOf } from "../event-list.ts";
import { type EventLog, Following, insertSorted, lowerBound, timeOrder } from "../event-log.ts";
import { stepOf } from "../steps.ts";
import { countDiagram, type CountedStep, mayBeginCount, sendWaitMs } from "./count.ts";
import { keyOfName } from "./rules.ts";
import { copyOfDiagram, type DiagramState, emptyDiagramState } from "./state.ts";

/** Imports and sketches have none, and neither have most kinds of node. */
export function hasDiagramClock(eventLog: EventLog): boolean {
  const first = firstOfLab(eventLog);
  return first !== undefined && startsCluster(first) && readerOf(eventLog).diagramRules !== undefined;
}

interface Checkpoint {
  readonly after: TimeMs;
  readonly state: object;
  /** The number of steps that its stretch has counted by then. */
  readonly count: number;
}

/** New events are usually at most this late. The count goes on from a checkpoint before them. */
const lateMs = 300;
const checkpointsMax = 16;

/** The count from the beginning or from a keyframe, up to the next keyframe. */
class Stretch {
  readonly after: TimeMs;
  #checkpoints: Checkpoint[];
  /** Null when it must be counted again from the last checkpoint. */
  #end: DiagramState | null = null;
  /** In the order in which they were counted. */
  readonly steps: { readonly step: CountedStep; readonly countedAt: TimeMs }[] = [];

  constructor(after: TimeMs, state: object) {
    this.after = after;
    this.#checkpoints = [{ after, state, count: 0 }];
  }

  get start(): DiagramState {
    return copyOfDiagram(this.#checkpoints[0]!.state);
  }

  forgetFrom(at: TimeMs): void {
    this.#checkpoints = this.#checkpoints.filter(({ after }, index) => index === 0 || after < at);
    this.#end = null;
  }

  /** `read` returns the events after a time, up to the end of the stretch. */
  count(read: (after: TimeMs, state: DiagramState) => readonly RecordedEvent[]): DiagramState {
    if (this.#end !== null) return this.#end;
    const last = this.#checkpoints.at(-1)!;
    const state = copyOfDiagram(last.state);
    const events = read(last.after, state);
    const after = (events.at(-1)?.at ?? -Infinity) - lateMs;
    const settled = lowerBound(events, ({ at }) => at <= after);
    const counted = (step: CountedStep, countedAt: TimeMs) => void this.steps.push({ step, countedAt });
    this.steps.length = last.count;
    if (settled > 0 && after > last.after + lateMs) {
      countDiagram(state, events.slice(0, settled), counted);
      this.#checkpoints.push({ after, state: copyOfDiagram(state), count: this.steps.length });
      if (this.#checkpoints.length > checkpointsMax) this.#checkpoints.splice(1, 1);
      countDiagram(state, events.slice(settled), counted);
    } else countDiagram(state, events, counted);
    return (this.#end = state);
  }
}

class Stretches {
  readonly #eventLog: EventLog;
  readonly #following: Following;
  readonly #requests: () => readonly RecordedEvent[];
  /** In the order of time. */
  #all: Stretch[] = [];
  #keyframes = 0;
  /** The time of the earliest event that was added since the last question. */
  #changedFrom: TimeMs = Infinity;

  constructor(eventLog: EventLog) {
    this.#eventLog = eventLog;
    this.#requests = listOf(eventLog, mayBeginCount);
    this.#following = new Following(eventLog, {
      again: () => ([this.#all, this.#keyframes] = [[], 0]),
      // A piece of the past brings its keyframe, and changes nothing behind the next one.
      earlier: () => undefined,
      later: ({ at }) => (this.#changedFrom = Math.min(this.#changedFrom, at)),
    });
  }

  #catchUp(): void {
    const { keyframes, wholeFrom } = this.#eventLog;
    this.#following.catchUp();
    if (this.#changedFrom < Infinity && this.#all.length > 0) {
      // Keyframes that came before a very late event lack it.
      const index = Math.max(0, this.#indexAt(this.#changedFrom));
      this.#all.length = index + 1;
      this.#all[index]!.forgetFrom(this.#changedFrom);
    }
    this.#changedFrom = Infinity;
    for (const { after, diagram } of keyframes.slice(this.#keyframes))
      if (diagram != null) this.#add(new Stretch(after.at ?? -Infinity, diagram));
    this.#keyframes = keyframes.length;
    if (wholeFrom === null && this.#all[0]?.after !== -Infinity)
      this.#add(new Stretch(-Infinity, emptyDiagramState()));
  }

  #add(stretch: Stretch): void {
    const index = insertSorted(this.#all, stretch, (a, b) => (a.after < b.after ? -1 : 1));
    this.#all[index - 1]?.forgetFrom(stretch.after);
  }

  #indexAt(at: TimeMs): number {
    return lowerBound(this.#all, ({ after }) => after < at) - 1;
  }

  #count(index: number): DiagramState {
    const until = this.#all[index + 1]?.after ?? Infinity;
    return this.#all[index]!.count((after, { keys }) => {
      // Until a key counts, only the acts of the lab matter.
      const requests = this.#requests();
      const from =
        keys.size > 0 ? after : (requests[lowerBound(requests, ({ at }) => at <= after)]?.at ?? Infinity);
      const acts = this.#eventLog.lab.filter(({ at }) => after < at && at < from && at <= until);
      return [...acts.sort(timeOrder), ...this.#eventLog.between(from, until).filter(({ at }) => at > after)];
    });
  }

  between(from: TimeMs, to: TimeMs): CountedStep[] {
    this.#catchUp();
    const found: CountedStep[] = [];
    const last = this.#indexAt(to + sendWaitMs);
    for (let index = Math.max(0, this.#indexAt(from)); index <= last; index++) {
      this.#count(index);
      const { steps } = this.#all[index]!;
      for (
        let place = lowerBound(steps, ({ countedAt }) => countedAt < from);
        place < steps.length;
        place++
      ) {
        const { step } = steps[place]!;
        if (step.first.at > to + sendWaitMs) break;
        if (from <= step.first.at && step.first.at <= to) found.push(step);
      }
    }
    return found;
  }

  clockAt(node: NodeId, at: TimeMs): VectorClock | null {
    this.#catchUp();
    const index = this.#indexAt(at);
    if (index === -1) return null;
    const [end, stretch] = [this.#count(index), this.#all[index]!];
    const { unknownFrom } = end.lanes.get(node) ?? {};
    if (unknownFrom !== undefined && at >= unknownFrom) return null;
    // A part may lack the latest step.
    if (end.isPart) return null;
    const own = stretch.steps.findLast(({ step: { first } }) => first.node === node && first.at <= at);
    const { clock = {} } = own?.step ?? stretch.start.lanes.get(node) ?? {};
    return clock;
  }

  get keys(): ReadonlyMap<string, TimeMs> {
    this.#catchUp();
    return this.#all.length === 0 ? new Map() : this.#count(this.#all.length - 1).keys;
  }
}

const stretchesOf = oncePer((eventLog: EventLog) => new Stretches(eventLog));

/** The counted steps with from ≤ time ≤ to, causes first. */
export const countedSteps = (eventLog: EventLog, from: TimeMs, to: TimeMs): readonly CountedStep[] =>
  hasDiagramClock(eventLog) ? stretchesOf(eventLog).between(from, to) : [];

/** That of the event's step. Null if the step is not counted. */
export function diagramClockOf(eventLog: EventLog, event: RecordedEvent): VectorClock | null {
  const steps = event.type === "lost" ? [] : countedSteps(eventLog, event.at, event.at);
  const first = steps.length === 0 ? undefined : stepOf(eventLog, event)[0];
  return steps.find((step) => step.first.id === first?.id)?.clock ?? null;
}

/** That of the node's latest counted step, and empty before its first. Null where it is not known, as after a gap. */
export const diagramClockAt = (eventLog: EventLog, node: NodeId, at: TimeMs): VectorClock | null =>
  hasDiagramClock(eventLog) ? stretchesOf(eventLog).clockAt(node, at) : null;

export interface UserKey {
  readonly key: Key;
  readonly isStrong: boolean;
  /** The time of the first request with which it counts. */
  readonly since: TimeMs;
}

/** The keys that count by that time, in the order of their first requests. Null means the end. */
export function userKeys(eventLog: EventLog, until: TimeMs | null): readonly UserKey[] {
  const keys = hasDiagramClock(eventLog) ? [...stretchesOf(eventLog).keys] : [];
  return keys.flatMap(([name, since]) => (since <= (until ?? Infinity) ? { ...keyOfName(name), since } : []));
}
