/** A session in the page's memory. It is read in the same pieces as a session file of the installed lab. */
import { type Annotations, noAnnotations } from "../../shared/contract/annotations.ts";
import type { CommandParams, CommandResults } from "../../shared/contract/contract.ts";
import { badInput, LabError } from "../../shared/contract/errors.ts";
import type { Source } from "../../shared/contract/source.ts";
import type { SessionInfo } from "../../shared/contract/state.ts";
import type { TimeMs } from "../../shared/ids.ts";
import { pieceAround, pieceBefore } from "../../shared/lab/pieces.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { plainTermsOf, queryOf, termsOf } from "../../shared/trace/search/query.ts";
import { SessionIndex } from "../../shared/trace/state/session-index.ts";
import type { MemorySession } from "../base/session/memory-session.ts";
import { conditionsOf, describeConditions, setsConditions } from "../../shared/trace/conditions.ts";

export interface RecordingFacts {
  readonly name: string;
  /** The present time when absent. */
  readonly createdAt?: number;
  readonly note?: string | undefined;
  readonly source?: Source | null;
  readonly annotations?: Annotations;
}

type Piece = CommandResults["events.piece"];

/** The index keeps at most one keyframe for each step. */
const indexStep = 1_000;

export class Recording implements MemorySession {
  readonly id: string;
  readonly source: Source | null;
  annotations: Annotations;
  /** True while events are added. */
  isRecording = false;
  readonly #facts: Pick<SessionInfo, "name" | "createdAt" | "note">;
  readonly #events: RecordedEvent[];
  /** The forgotten events that set conditions. */
  readonly #earlierConditions: RecordedEvent[] = [];
  readonly #index = new SessionIndex();
  /** Ids of the last event in the index, and of the last one that was forgotten. */
  #indexed = 0;
  #forgotten = 0;
  /** The time of the first event, once it has been forgotten. */
  #beganAt: TimeMs | undefined;

  /** The ids of the events count from 1 without gaps, here and in `append`. */
  constructor(id: string, facts: RecordingFacts, events: readonly RecordedEvent[]) {
    const { name, createdAt = Date.now(), note, source = null, annotations = noAnnotations } = facts;
    this.id = id;
    this.source = source;
    this.annotations = annotations;
    this.#facts = { name, createdAt, ...(note !== undefined && { note }) };
    this.#events = [...events];
  }

  /** False when its oldest events have been forgotten. */
  get isWhole(): boolean {
    return this.#forgotten === 0;
  }

  /** The number of events in memory. */
  get held(): number {
    return this.#events.length;
  }

  /** All events. Throws LabError when some have been forgotten. */
  get events(): readonly RecordedEvent[] {
    return this.read(0, Infinity);
  }

  /** Throws LabError unless all events after this id are in memory. */
  read(after: number, limit: number): RecordedEvent[] {
    if (after >= this.#forgotten) return this.page(after, limit);
    throw new LabError(
      "refused",
      "The beginning of this long recording is gone: the page keeps only its newest events. Start a new cluster for a complete recording.",
    );
  }

  /** Undefined for one that has been forgotten. */
  event(id: number): RecordedEvent | undefined {
    return this.#events[id - 1 - this.#forgotten];
  }

  /** Forgets older events, up to a keyframe, so that a window can begin to read there. */
  keepNewest(count: number): void {
    this.#beganAt ??= this.#events[0]?.at;
    const first = this.index.forgetBefore(this.last - count + 1);
    const gone = this.#events.splice(0, first - 1 - this.#forgotten);
    this.#forgotten += gone.length;
    this.#earlierConditions.push(...gone.filter(setsConditions));
  }

  get info(): SessionInfo {
    const { id, isRecording: recording } = this;
    return { id, ...this.#facts, path: "this page", events: this.last, bytes: 0, recording };
  }

  /** As `session.list` has it. */
  get listed(): SessionInfo {
    const conditions = describeConditions(conditionsOf(this.#earlierConditions.concat(this.#events)));
    return { ...this.info, ...(conditions.length > 0 && { conditions }) };
  }

  /** Catches up when somebody needs it. Most recordings are read whole, and never need it. */
  get index(): SessionIndex {
    this.#catchUp();
    return this.#index;
  }

  #catchUp(): void {
    for (; this.#indexed < this.last; this.#indexed = Math.min(this.last, this.#indexed + indexStep))
      this.#index.take(this.page(this.#indexed, indexStep));
  }

  append(events: readonly RecordedEvent[]): void {
    for (const event of events) this.#events.push(event);
    // A live recording will need its index, and making it in one go would stop the window.
    this.#catchUp();
  }

  /** The highest id. */
  get last(): number {
    return this.#forgotten + this.#events.length;
  }

  /** Empty when it would begin with an event that has been forgotten. */
  page(after: number, limit: number): RecordedEvent[] {
    const start = after - this.#forgotten;
    return start < 0 ? [] : this.#events.slice(start, start + limit);
  }

  /** The newest events, or those before the event `before`, from one keyframe to the next. */
  piece(before: number | undefined): Piece {
    const { keyframes } = this.index;
    return before === undefined
      ? { ...keyframes.newest(), last: this.last }
      : pieceBefore(this, keyframes, before);
  }

  around(at: TimeMs): Piece {
    return pieceAround(this, this.index.keyframes, at);
  }

  /** The next event after `from`, or before it, that matches. The search goes on from the other end. */
  find({ text, from, backward, query }: CommandParams<"events.find">): CommandResults["events.find"] {
    const events = this.#events;
    const terms = query === true ? termsOf(text) : plainTermsOf(text);
    if (terms.length === 0) return { found: null };
    const eventLog = { first: this.#beganAt ?? events[0]?.at ?? 0, event: (id: number) => this.event(id) };
    const { isMatch, problem } = queryOf(terms, { eventLog });
    if (problem !== null) throw badInput(problem);
    const event =
      backward === true
        ? (events.findLast((each) => each.id < from && isMatch(each)) ??
          events.findLast((each) => isMatch(each)))
        : (events.find((each) => each.id > from && isMatch(each)) ?? events.find((each) => isMatch(each)));
    return { found: event === undefined ? null : { id: event.id, at: event.at } };
  }
}
