/**
 * The view on the axis: how it moves, and how it follows the present.
 *
 * If a live view moves away from the right edge, it stops following. Moves are animated, so that the eye can follow
 * them. With reduced motion they jump.
 */
import { shallow } from "zustand/shallow";
import type { TimeMs } from "../../../shared/ids.ts";
import { handPeriod, momentAfter } from "../../../shared/trace/hand.ts";
import { labLane, type RecordedEvent } from "../../../shared/events/event.ts";
import { isPlayedInSteps, type Scale } from "../../../shared/trace/waits.ts";
import { labClock } from "../../base/lab-clock.ts";
import { selectedEvent } from "../../base/store.ts";
import { viewAround } from "./navigate.ts";
import type { Tracks } from "../lanes/tracks.ts";
import type { AxisKind, EngineInput, View } from "../types.ts";
import { blend, clampView, fitView, type Limits, panView, spanOf, zoomView } from "./view.ts";

/** The parts of the timeline that the camera needs. */
interface Stage {
  readonly input: EngineInput;
  readonly tracks: Tracks;
  /** Width of the lanes in px. */
  readonly plot: number;
  readonly radius: number;
  valueAtPx(x: number): number;
  /** Requests a new frame. */
  stale(): void;
}

/** Width of the first view of a live session. */
const liveSpanMs = 8_000;
/** Under reduced motion a live view moves on in steps. */
const stillStepMs = 500;
const moveMs = 200;
/**
 * A click may become a double click within this time. The view must not move before, so that the second click hits the
 * same event.
 */
const doubleClickMs = 350;

/** On axis 2, lanes may drift this many events apart before they are aligned again. Moving them always would flicker. */
const driftMax = 4;

const medianOf = (values: readonly number[]) => [...values].sort((a, b) => a - b)[values.length >> 1];

export class Camera {
  readonly #stage: Stage;
  readonly #onFollowChange: (follow: boolean) => void;
  readonly #still = window.matchMedia("(prefers-reduced-motion: reduce)");
  view: View = { from: 0, to: liveSpanMs };
  /** The last view on each axis. */
  #views = new Map<AxisKind, View>();
  /** The moment that stays in view when the axis changes, and the view that was chosen for it. */
  #kept: { readonly moment: TimeMs; readonly view: View; readonly hasMoved: boolean } | null = null;
  #move: { from: View; to: View; start: number } | null = null;
  #isLaid = false;
  /** The first view of a recording, and the end that it was made for. It grows while the rest is read. */
  #opening: { readonly view: View; readonly end: number } | null = null;
  #clockOffset = Number.NEGATIVE_INFINITY;
  /** What the lanes of axis 2 were last aligned for. */
  #alignedFor: { readonly selected: RecordedEvent | undefined; readonly stand: readonly unknown[] } | null =
    null;

  constructor(stage: Stage, onFollowChange: (follow: boolean) => void) {
    this.#stage = stage;
    this.#onFollowChange = onFollowChange;
  }

  get isMoving(): boolean {
    return this.#move !== null;
  }

  /** Forgets everything, because another session is shown. */
  forget(): void {
    this.#kept = null;
    this.#views.clear();
    this.#isLaid = false;
    this.#clockOffset = Number.NEGATIVE_INFINITY;
  }

  /**
   * Keeps the present moment in view when the axis changes. Must be called while the tracks still have the old axis.
   */
  leaveAxis(axis: AxisKind): void {
    this.#views.set(axis, this.view);
    const hasMoved = this.#kept?.view !== this.view;
    const moment = hasMoved ? this.#momentInSight() : this.#kept!.moment;
    this.#kept = { moment, view: this.view, hasMoved };
    this.#isLaid = false;
  }

  /**
   * The moment of the selected event if it is in view, otherwise the moment in the middle. On axes 2 and 3 that is the
   * median over the lanes.
   */
  #momentInSight(): TimeMs {
    const { tracks } = this.#stage;
    const { from, to } = this.view;
    const selected = selectedEvent(this.#stage.input);
    if (selected !== undefined) {
      const x = tracks.xOf(selected);
      if (x >= from && x <= to) return selected.at;
    }
    const middle = (from + to) / 2;
    if (tracks.axis === 1) return tracks.timeAt(middle);
    const moments = [...tracks.all()].flatMap((track) => track.events[track.indexAt(middle)]?.at ?? []);
    return medianOf(moments) ?? tracks.timeAt(middle);
  }

  /** Keeps the same moments in view when idle time is folded or unfolded. */
  rescale(before: Scale, after: Scale): void {
    const convert = ({ from, to }: View) => ({
      from: after.placeOf(before.timeAt(from)),
      to: after.placeOf(before.timeAt(to)),
    });
    const { axis, follow, live } = this.#stage.input;
    this.#views.delete(1);
    // A view that follows the present would become narrower with each new wait.
    const isGrowing = live && follow && before.waits.length > 0 && after.waits.length > 0;
    if (axis !== 1 || isGrowing || this.#isUntouched) return;
    this.view = convert(this.view);
    this.#move &&= { ...this.#move, from: convert(this.#move.from), to: convert(this.#move.to) };
  }

  /** Moves the view by one frame. */
  advance(time: number): void {
    if (this.#stage.tracks.axis === 2) this.#align();
    if (!this.#isLaid) this.#firstView();
    else if (this.#isUntouched && this.#opening?.end !== this.limits.to) this.#open();
    if (this.#move !== null) this.#advanceMove(time);
    if (this.#stage.input.live) this.#followNow();
  }

  /**
   * Aligns the lanes of axis 2 at a newly selected event, else at the present or the moment in sight, so that the arrows
   * there are steep. The view moves with that event or moment.
   */
  #align(): void {
    const { input, tracks } = this.#stage;
    const selected = selectedEvent(this.#stage.input);
    const isFollowing = input.live && input.follow;
    const stand = () => [
      tracks,
      input.filter,
      this.#isLaid,
      this.view,
      isFollowing && input.eventLog.version,
    ];
    const isNew = selected !== undefined && selected !== this.#alignedFor?.selected;
    if (!isNew && (this.#move !== null || shallow(stand(), this.#alignedFor?.stand))) return;
    let moment = isFollowing ? Infinity : (this.#kept?.moment ?? selected?.at ?? input.eventLog.first);
    if (isNew) moment = selected.at;
    else if (this.#isLaid && !isFollowing) moment = this.#momentInSight();
    const place = () => (selected?.at === moment ? tracks.xOf(selected) : this.placeOf(moment));
    const [before, aligned] = [place(), tracks.aligned];
    tracks.alignAt(moment, isNew || !this.#isLaid ? 0 : driftMax);
    const by = place() - before;
    const moved = ({ from, to }: View) => ({ from: from + by, to: to + by });
    if (by !== 0 && this.#isLaid) {
      this.view = moved(this.view);
      this.#move &&= { ...this.#move, from: moved(this.#move.from), to: moved(this.#move.to) };
    }
    if (by !== 0 || aligned !== tracks.aligned) this.#stage.stale();
    this.#alignedFor = { selected, stand: stand() };
  }

  /** The present moment, estimated from the events that have arrived. It is never before the newest event. */
  get now(): TimeMs {
    const { eventLog, live } = this.#stage.input;
    // By hand, the picture stands while nothing happens.
    if (!live || eventLog.size === 0 || handPeriod(eventLog, momentAfter(null))) return eventLog.last;
    this.#clockOffset = Math.max(this.#clockOffset, eventLog.last - labClock.now());
    return labClock.now() + this.#clockOffset;
  }

  get limits(): Limits {
    return { ...this.#stage.tracks.extent(this.now), spanMin: this.#stage.input.axis === 1 ? 0.5 : 6 };
  }

  get #isUntouched(): boolean {
    return this.view === this.#opening?.view && this.#move === null && !this.#stage.input.live;
  }

  /** Shows all of a recording. A lesson begins with its first step, and not with the forming of its cluster. */
  #open(): void {
    const { eventLog } = this.#stage.input;
    const { limits } = this;
    const step = isPlayedInSteps(eventLog) ? eventLog.lab.find(({ name }) => name === "step") : undefined;
    const first = Math.min(step?.at ?? eventLog.first, this.#stage.tracks.firstRequestAt);
    this.#setView(fitView({ ...limits, from: this.#stage.tracks.scale.placeOf(first) }));
    this.#opening = { view: this.view, end: limits.to };
  }

  #firstView(): void {
    const { axis, live, follow } = this.#stage.input;
    const limits = this.limits;
    const selected = selectedEvent(this.#stage.input);
    const before = this.#views.get(axis);
    this.#move = null;
    this.#isLaid = true;
    // On axes 2 and 3, one event for every three widths of a sign is comfortable to read.
    const usual = axis === 1 ? liveSpanMs : this.#stage.plot / (this.#stage.radius * 8);
    const around = (x: number, span: number) => clampView({ from: x - span / 2, to: x + span / 2 }, limits);
    if (live && follow) this.view = { from: limits.to - usual, to: limits.to };
    else if (this.#kept !== null) {
      const { moment, hasMoved } = this.#kept;
      const x = selected?.at === moment ? this.#stage.tracks.xOf(selected) : this.placeOf(moment);
      const isSame = !hasMoved && before !== undefined && x >= before.from && x <= before.to;
      this.view = isSame ? before : around(x, before === undefined ? usual : spanOf(before));
      this.#kept = { moment, view: this.view, hasMoved: false };
    } else if (selected !== undefined && axis !== 1)
      this.view = around(this.#stage.tracks.xOf(selected), usual);
    else if (axis === 1) this.#open();
    else this.view = clampView({ from: -1, to: usual - 1 }, limits);
  }

  /** The position of a moment. On axes 2 and 3 it is different in each lane, so this is the median. */
  placeOf(moment: TimeMs): number {
    const { eventLog } = this.#stage.input;
    return medianOf(eventLog.lanes.map((lane) => this.#stage.tracks.xOfTime(lane, moment))) ?? 0;
  }

  #advanceMove(time: number): void {
    const { from, to, start } = this.#move!;
    if (time < start) return;
    const progress = Math.min(1, Math.max(0, (time - start) / moveMs));
    this.view = blend(from, to, progress);
    if (progress === 1) {
      this.view = to;
      this.#move = null;
    }
    this.#stage.stale();
  }

  #followNow(): void {
    const { axis, follow } = this.#stage.input;
    if (!follow) {
      // Lanes grow with time even when the view does not follow.
      if (axis === 1 && this.limits.to < this.view.to) this.#stage.stale();
      return;
    }
    const span = spanOf(this.view);
    const end = this.limits.to;
    const step = this.#still.matches ? (axis === 1 ? stillStepMs : 1) : 0;
    const to = (step > 0 ? Math.ceil(end / step) * step : end) + span * 0.03;
    if (to === this.view.to) return;
    this.view = { from: to - span, to };
    this.#stage.stale();
  }

  /** Widens a view of a few milliseconds, because present events would pass through it too fast to see. */
  widen(): void {
    if (this.#stage.input.axis === 1 && spanOf(this.view) < liveSpanMs / 8)
      this.view = { from: this.view.to - liveSpanMs, to: this.view.to };
  }

  fit(): void {
    this.#leave();
    this.#moveTo(fitView(this.limits));
  }

  show(view: View): void {
    this.#leave();
    this.#moveTo(clampView(view, this.limits));
  }

  /** Shows everything from a moment on. */
  showFrom(moment: TimeMs): void {
    const { axis, eventLog, filter } = this.#stage.input;
    const [lane] = eventLog.lanes;
    if (lane === undefined) return;
    this.#stage.tracks.sync(filter, axis);
    const { to, spanMin } = this.limits;
    this.#goTo(fitView({ from: this.#stage.tracks.xOfTime(lane, moment), to, spanMin }));
  }

  /** Shows the range between two moments. They may lie in the future. */
  showSpan(from: TimeMs, to: TimeMs): void {
    const { axis, eventLog, filter } = this.#stage.input;
    const { tracks } = this.#stage;
    tracks.sync(filter, axis);
    const places = (moment: TimeMs) => eventLog.lanes.map((lane) => tracks.xOfTime(lane, moment));
    if (eventLog.lanes.length === 0) return;
    const [start, end] = [Math.min(...places(from)), Math.max(...places(to))];
    // The text of an event stands to its right and needs room.
    const air = (end - start) * 0.06;
    this.#goTo(fitView({ from: start, to: end + air, spanMin: this.limits.spanMin }));
  }

  /** Shows the last seconds, as in the first view of a live session. */
  showPresent(): void {
    if (this.#stage.input.axis !== 1) return;
    const { to } = this.view;
    this.#setView({ from: to - liveSpanMs, to });
  }

  zoomAt(factor: number, px: number): void {
    const { follow, live } = this.#stage.input;
    const at = follow && live ? this.view.to : this.#stage.valueAtPx(px);
    this.#setView(zoomView(this.view, factor, at, this.limits));
  }

  panPx(dx: number): void {
    this.#leave();
    this.#setView(panView(this.view, (dx / this.#stage.plot) * spanOf(this.view), this.limits));
  }

  panShare(share: number): void {
    this.#leave();
    this.#moveTo(panView(this.#move?.to ?? this.view, share * spanOf(this.view), this.limits));
  }

  zoomBy(factor: number): void {
    const { follow, live } = this.#stage.input;
    const base = this.#move?.to ?? this.view;
    const at = follow && live ? base.to : (base.from + base.to) / 2;
    this.#moveTo(zoomView(base, factor, at, this.limits));
  }

  centreOn(id: number): void {
    const view = this.#viewOf(id);
    if (view === null) return;
    const x = this.#stage.tracks.xOf(this.#stage.input.eventLog.event(id)!);
    const reach = Math.max(x - view.from, view.to - x);
    this.#goTo({ from: x - reach, to: x + reach });
  }

  /**
   * Shows the selected event with its request, unless both are clearly visible already. Waits for a possible double
   * click.
   */
  showSelected(id: number): void {
    const wanted = this.#viewOf(id);
    if (wanted === null) return;
    this.#leave();
    const { from, to } = this.#move?.to ?? this.view;
    const air = spanOf(wanted) / 4;
    const isSeen = wanted.from + air >= from && wanted.to - air <= to && to - from <= 8 * spanOf(wanted);
    if (!isSeen) this.#moveTo(wanted, doubleClickMs);
  }

  zoomTo(id: number): void {
    const near = this.#viewOf(id);
    if (near === null) return;
    const middle = (near.from + near.to) / 2;
    const half = Math.min(spanOf(near), spanOf(this.#move?.to ?? this.view)) / 2;
    this.#goTo({ from: middle - half, to: middle + half });
  }

  /** The view that contains the event with its request or its neighbours. */
  #viewOf(id: number): View | null {
    const { input, tracks } = this.#stage;
    const event = input.eventLog.event(id);
    if (event === undefined) return null;
    tracks.sync(input.filter, input.axis);
    return viewAround({ ...input, tracks }, event, this.limits.spanMin);
  }

  /** Zooms to these events, with a small margin. */
  showAll(ids: Iterable<number>): void {
    const { eventLog, filter, axis } = this.#stage.input;
    const { tracks } = this.#stage;
    tracks.sync(filter, axis);
    let [from, to] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
    const acts: number[] = [];
    for (const id of ids) {
      const event = eventLog.event(id);
      if (event === undefined) continue;
      if (event.node === labLane) acts.push(this.placeOf(event.at));
      else [from, to] = [Math.min(from, tracks.xOf(event)), Math.max(to, tracks.xOf(event))];
    }
    // A fault that began long before would squeeze the rest against the edge, and its band is in view anyway.
    const near = acts.filter((x) => from > to || x >= from - (to - from));
    for (const x of near) [from, to] = [Math.min(from, x), Math.max(to, x)];
    if (from > to) return;
    const air = (to - from) * 0.06;
    this.#goTo(fitView({ from: from - air, to: to + air, spanMin: this.limits.spanMin }));
  }

  /** Brings an event into view without zooming. */
  reveal(id: number): void {
    const event = this.#stage.input.eventLog.event(id);
    if (event !== undefined) this.revealPlace(this.#stage.tracks.xOf(event));
  }

  revealPlace(x: number): void {
    const view = this.#move?.to ?? this.view;
    const margin = spanOf(view) * 0.08;
    if (x >= view.from + margin && x <= view.to - margin) return;
    this.#leave();
    this.#moveTo({ from: x - spanOf(view) / 2, to: x + spanOf(view) / 2 });
  }

  /** Follows the time cursor. When the cursor leaves the view, the view moves on by a whole page. */
  keepInSight(moment: TimeMs): void {
    const { axis, eventLog, filter } = this.#stage.input;
    const [lane] = eventLog.lanes;
    if (!this.#isLaid || lane === undefined) return;
    this.#stage.tracks.sync(filter, axis);
    const x = this.#stage.tracks.xOfTime(lane, moment);
    const { from, to } = this.#move?.to ?? this.view;
    if (x >= from && x <= to) return;
    const span = to - from;
    const start = x > to ? x - span * 0.05 : Math.max(x - span * 0.95, this.limits.from - span * 0.05);
    const next = clampView({ from: start, to: start + span }, this.limits);
    // The eye cannot follow a long way, and scrubbing would only lag.
    if (Math.abs(start - from) > 3 * span) this.#setView(next);
    else this.#moveTo(next);
  }

  /** Follows a drag on the minimap. `share` is the position of the view's middle on the whole axis. */
  showAtShare(share: number): void {
    const { from, to } = this.limits;
    const middle = from + share * (to - from);
    const half = spanOf(this.view) / 2;
    this.#leave();
    this.#setView(clampView({ from: middle - half, to: middle + half }, this.limits));
  }

  #leave(): void {
    if (this.#stage.input.follow) this.#onFollowChange(false);
  }

  /** Goes to a view that does not depend on the previous one. Before the first frame, it becomes the first view. */
  #goTo(view: View): void {
    this.#leave();
    if (this.#isLaid) return this.#moveTo(view);
    this.#isLaid = true;
    this.#setView(view);
  }

  #setView(view: View): void {
    this.view = view;
    this.#move = null;
    this.#stage.stale();
  }

  #moveTo(view: View, afterMs = 0): void {
    const start = performance.now() + afterMs;
    if (!this.#still.matches) this.#move = { from: this.view, to: view, start };
    else if (afterMs > 0) this.#move = { from: view, to: view, start };
    else this.#setView(view);
    this.#stage.stale();
  }
}
