/**
 * The count of the diagram clock in the lab, for keyframes.
 *
 * The last events of a paused or killed node may be recorded long after later ones. The count then goes back, and
 * takes the recent events again in their order. Otherwise a window that begins with a keyframe would show other numbers
 * than one that has read the whole session.
 */
import type { RecordedEvent } from "../../events/event.ts";
import type { TimeMs } from "../../ids.ts";
import { joined, timeOrder } from "../event-log.ts";
import { countDiagram, type CountedStep } from "./count.ts";
import { mayBeOwn } from "./own-requests.ts";
import { copyOfDiagram, type DiagramState, emptyDiagramState } from "./state.ts";

/** The count can go back by at least so many events. */
const usualKept = 20_000;

interface Start {
  readonly after: TimeMs;
  readonly state: DiagramState;
}

export class RunningCount {
  readonly #kept: number;
  readonly #counted: ((step: CountedStep) => void) | undefined;
  #state: DiagramState | null = emptyDiagramState();
  /** Two earlier states, and the events since the first of them. */
  #older: Start = { after: -Infinity, state: emptyDiagramState() };
  #newer = this.#older;
  #events: RecordedEvent[] = [];
  #countAtNewer = 0;

  /** `counted` may get a step again, with its correct clock, after the count has gone back. */
  constructor({ kept = usualKept, counted }: { kept?: number; counted?: (step: CountedStep) => void } = {}) {
    this.#kept = kept;
    this.#counted = counted;
  }

  /** Makes a new count go on from the packed state of a keyframe. */
  resume(after: TimeMs, packed: object | null): void {
    this.#state = packed && copyOfDiagram(packed);
    if (packed !== null) this.#older = this.#newer = { after, state: copyOfDiagram(packed) };
  }

  /** Null once an event that counts has come too late. Do not change it. */
  get state(): DiagramState | null {
    return this.#state;
  }

  /** Takes events in the order of time. */
  take(events: readonly RecordedEvent[]): void {
    if (this.#state === null || events.length === 0) return;
    if (events[0]!.at > (this.#events.at(-1)?.at ?? this.#older.after)) {
      countDiagram(this.#state, events, this.#counted);
      for (const event of events) this.#events.push(event);
    } else this.#goBack(this.#state, events);
    if (this.#state === null || this.#events.length - this.#countAtNewer < this.#kept) return;
    this.#older = this.#newer;
    this.#events = this.#events.filter(({ at }) => at > this.#older.after);
    this.#newer = { after: this.#events.at(-1)!.at, state: copyOfDiagram(this.#state) };
    this.#countAtNewer = this.#events.length;
  }

  #goBack({ keys }: DiagramState, events: readonly RecordedEvent[]): void {
    const { after, state } = this.#older;
    const names = new Set([...keys.keys()].map((name) => name.slice(1)));
    const counts = (event: RecordedEvent) =>
      mayBeOwn(event) || (event.key !== undefined && names.has(event.key));
    if (events.some((event) => event.at <= after && counts(event))) {
      [this.#state, this.#events] = [null, []];
      return;
    }
    const recent = events.filter(({ at }) => at > after);
    this.#events = joined(this.#events, recent, timeOrder);
    this.#state = copyOfDiagram(state);
    countDiagram(this.#state, this.#events, this.#counted);
    // The newer state may lack the late events.
    [this.#newer, this.#countAtNewer] = [this.#older, 0];
  }
}
