/**
 * Lets the window look at any part of a long session, although the page holds only one part of it.
 *
 * Of the live session, the page holds the newest part. When somebody looks at an older one, the events around it are
 * read, and shown instead. The cursor is then always set, so that the panels show that time too. Without a cursor, the
 * present is shown. A long recorded session is opened at its beginning.
 *
 * The newest part is replaced when it gets too long, and after a skip. If somebody looks at what the new one lacks, the
 * old one stays in view, like any other older part.
 *
 * Events in the page are objects: a part is bounded, so columns would save little, and every view reads events. The
 * lab's process reads the file, because a Web Worker would copy each event once more.
 */
import { create } from "zustand";
import type { SessionInfo } from "../../../shared/contract/state.ts";
import type { TimeMs } from "../../../shared/ids.ts";
import { hasBusyClients, ownRequests, subjectOfEvent } from "../../../shared/trace/clients/latest-request.ts";
import type { EventLog } from "../../../shared/trace/event-log.ts";
import type { TimeSpan } from "../../../shared/trace/search/subject.ts";
import type { Feed, FeedSink, FeedSource, SessionFeed } from "./feed.ts";
import type { Reading } from "./reading.ts";
import { labStore, type LabStore, selectedId } from "../store.ts";
import { PartFeed } from "./part-feed.ts";

type Changes = Partial<Pick<LabStore, "cursor" | "following" | "subject">>;

/** What is read and shown at the moment. */
export interface Readings {
  /** The newest part of the session that is shown, if that is being recorded. */
  readonly present: Reading<Feed> | null;
  readonly shown: Reading | null;
  readonly begin: (session: string, makeFeed: (source: FeedSource, sink: FeedSink) => SessionFeed) => Reading;
  /** Shows another part of the same session. What is selected stays, and so does the view. */
  readonly showPart: (reading: Reading, changes?: Changes) => void;
}

/** The feed of a part that has all its events. */
const stillFeed = (_source: FeedSource, sink: FeedSink): SessionFeed => ({
  isBehind: false,
  read: async () => sink.progress(null),
  stop: () => undefined,
  disconnected: () => undefined,
});

const middleOf = ({ from, to }: TimeSpan): TimeMs => (from + to) / 2;

/** While another part of the session is being read: the function that cancels it. */
export const useComingPart = create<{ readonly cancel: (() => void) | null }>()(() => ({ cancel: null }));

/** Resolves when no other part is being read: it has arrived, or was given up. */
export async function noPartComing(): Promise<void> {
  if (useComingPart.getState().cancel === null) return;
  await new Promise<void>((resolve) => {
    const unsubscribe = useComingPart.subscribe(() => {
      unsubscribe();
      resolve();
    });
  });
}

export class SessionPager {
  readonly #readings: Readings;
  /** The number of events that are read before and after a moment. */
  readonly #reach: number;
  /** The recorded session that is shown in parts, and when it ends. */
  #recorded: { readonly id: string; readonly events: number; readonly end: TimeMs } | null = null;
  /** What somebody looked at last, while the view did not follow the present. */
  #viewed: TimeSpan | null = null;
  /** The part that is read because of that, until its first events are here. */
  #coming: { readonly reading: Reading; readonly at: TimeMs } | null = null;

  constructor(readings: Readings, reach: number) {
    this.#readings = readings;
    this.#reach = reach;
  }

  /** Begins to read a long recorded session. `end`: the time of its last event. */
  open({ id, events }: SessionInfo, end: TimeMs): Reading {
    this.#recorded = { id, events, end };
    return this.#begin(id, 0);
  }

  get isPartComing(): boolean {
    return this.#coming !== null;
  }

  waitsFor(reading: Reading): boolean {
    return this.#coming?.reading === reading;
  }

  lookAt(from: TimeMs, to: TimeMs): void {
    // Ignore view changes that the loading itself caused: the view follows a cursor that waits for its part.
    if (from < to && this.#coming !== null && this.#viewed?.from === this.#viewed?.to) return;
    // A view may reach back before the session began.
    const { first } = labStore.getState().eventLog;
    this.#viewed = { from: Math.max(from, first), to: Math.max(to, first) };
    const [live, shown] = [this.#live, this.#readings.shown];
    const session = this.#recorded?.id ?? live?.session;
    if (session === undefined || shown === null) return;
    const at = middleOf(this.#viewed);
    if (shown.eventLog.holds(at)) this.#cancel();
    if (this.#coming !== null || this.#isEnough(shown, this.#viewed)) return;
    if (live?.eventLog.holds(at) === true) return this.#readings.showPart(live, this.#cursorIn(this.#viewed));
    const reading = this.#begin(session, at);
    // The rest of the part that is being left would only delay the new one.
    if (shown !== live) shown.feed.stop();
    this.#coming = { reading, at };
    useComingPart.setState({ cancel: () => this.#cancel() });
    void reading.feed.read();
  }

  /** If this reading was to show another part, gives it up and returns the function that tries again. */
  failed(reading: Reading): (() => void) | null {
    if (!this.waitsFor(reading)) return null;
    const { from, to } = this.#viewed!;
    this.#cancel();
    return () => {
      if (this.#readings.shown?.session === reading.session) this.lookAt(from, to);
    };
  }

  #cancel(): void {
    if (this.#coming === null) return;
    this.#coming.reading.feed.stop();
    this.#endWait();
    const shown = this.#readings.shown;
    if (shown?.isSettled === false) void shown.feed.read();
  }

  #endWait(): void {
    useComingPart.setState({ cancel: null });
    this.#coming = null;
  }

  /** Processes what has arrived since the last frame. */
  takeIn(): void {
    const coming = this.#coming;
    coming?.reading.takeIn();
    if (coming !== null && coming.reading.eventLog.size > 0) this.#arrive(coming.reading, coming.at);
    else if (coming?.reading.loading === null) this.#cancel();
    this.showReplacement();
    this.#updateEnd();
    this.#deselect();
  }

  /** Must be called when the events of the newest part may have been replaced. */
  showReplacement(): void {
    const [live, state] = [this.#live, labStore.getState()];
    if (live === null || this.#readings.shown !== live || state.eventLog === live.eventLog) return;
    if (this.#lookedAt(state) >= (live.eventLog.knownFrom ?? Number.NEGATIVE_INFINITY))
      return this.#readings.showPart(live, withFollowedKey(state, live.eventLog));
    const { eventLog, causality, dataCausality, eventLogVersion, clocksFrom } = state;
    const older = this.#readings.begin(live.session, stillFeed);
    older.events = { eventLog, causality, dataCausality, eventLogVersion, clocksFrom };
    older.loading = null;
    const cursor = state.cursor ?? eventLog.last;
    eventLog.goesOnUntil(live.eventLog.last);
    this.#readings.showPart(older, { cursor, following: false });
    void older.feed.read();
  }

  /** The earliest moment that must stay in view. */
  #lookedAt(state: LabStore): TimeMs {
    const { cursor, following, stoppedAt, eventLog, anchor, marked } = state;
    const [chosen] = eventLog.withIds([selectedId(state) ?? 0, anchor ?? 0, ...marked]);
    const viewed = following ? [] : [cursor ?? stoppedAt, ...(this.#viewed ? [middleOf(this.#viewed)] : [])];
    return Math.min(chosen?.at ?? Number.POSITIVE_INFINITY, ...viewed);
  }

  /** Must be called when the cursor was removed: shows the present, or the end of a recording. */
  leave(): void {
    this.#cancel();
    this.#viewed = null;
    const { eventLog, setCursor } = labStore.getState();
    const live = this.#live;
    if (live !== null && this.#readings.shown !== live) this.#readings.showPart(live);
    else if (this.#recorded !== null && eventLog.size > 0) setCursor(this.#recorded.end);
  }

  /** Forgets what was asked for, because another session is shown. */
  forget(): void {
    this.#cancel();
    this.#viewed = this.#recorded = null;
  }

  get #live(): Reading<Feed> | null {
    return this.#readings.present;
  }

  #begin(session: string, at: TimeMs): Reading {
    const reach = this.#reach;
    return this.#readings.begin(session, (source, sink) => new PartFeed(source, sink, at, reach));
  }

  /** Tells the part that is shown how the session goes on. */
  #updateEnd(): void {
    const [live, shown] = [this.#live, this.#readings.shown];
    if (shown === null || shown.eventLog.size === 0) return;
    if (live !== null && shown !== live) shown.eventLog.goesOnUntil(live.eventLog.last);
    if (this.#recorded === null) return;
    const { events, end } = this.#recorded;
    shown.eventLog.goesOnUntil(shown.eventLog.all.at(-1)!.id < events ? end : null);
    if (labStore.getState().cursor !== null) return;
    // Before the first answer to a client there would be nothing to see.
    labStore
      .getState()
      .setCursor(shown.eventLog.all.find(({ name }) => name === "reply")?.at ?? shown.eventLog.first);
  }

  /** An event that is not in the part that is shown cannot be selected. */
  #deselect(): void {
    const { eventLog, loading, select, selection } = labStore.getState();
    if (selection?.kind !== "event" || !eventLog.isPart || loading !== null) return;
    if (eventLog.event(selection.id) === undefined) select(null);
  }

  /** Whether nothing needs to be read for this view, or nothing that would fit into the memory. */
  #isEnough({ eventLog, loading }: Reading, { from, to }: TimeSpan): boolean {
    if (eventLog.size === 0 || eventLog.holds(middleOf({ from, to }))) return true;
    // The past that is still being read may fill the view.
    if (from < to && loading !== null) return true;
    const covered = (eventLog.wholeTo ?? eventLog.last) - (eventLog.wholeFrom ?? eventLog.first);
    return (to - from) * (eventLog.size / covered) > 2 * this.#reach;
  }

  /** The cursor, if it is in view, or else the middle of the view. */
  #cursorIn(range: TimeSpan): Pick<LabStore, "cursor" | "following"> {
    const { cursor } = labStore.getState();
    const isInside = cursor !== null && cursor >= range.from && cursor <= range.to;
    return { cursor: isInside ? cursor : middleOf(range), following: false };
  }

  #arrive(reading: Reading, at: TimeMs): void {
    const viewed = this.#viewed!;
    this.#endWait();
    this.#readings.showPart(reading, this.#cursorIn(viewed));
    this.#updateEnd();
    if (middleOf(viewed) !== at) this.lookAt(viewed.from, viewed.to);
  }
}

/** The views follow the user's latest request. If the new events lack it, its key stays the subject. */
function withFollowedKey({ subject, followsLoad, eventLog }: LabStore, next: EventLog): Changes {
  if (subject !== null || followsLoad || ownRequests(next)().length > 0) return {};
  const request = ownRequests(eventLog)().at(-1);
  if (request === undefined || hasBusyClients(eventLog)) return {};
  return { subject: { ...subjectOfEvent(eventLog, request), request: null, row: null } };
}
