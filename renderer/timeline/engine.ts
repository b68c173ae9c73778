/**
 * The timeline without React. It holds the view, decides what must be painted again, and paints at most once per frame.
 *
 * There are two canvases. The lower one is painted again when events, view, theme or selection change. The upper one
 * follows the pointer. The history grows in place, so the engine checks its version in every frame.
 */
import { shallow } from "zustand/shallow";
import type { Note } from "../../shared/contract/annotations.ts";
import type { NodeId, TimeMs } from "../../shared/ids.ts";
import { type Band, bands, bandsUntil } from "../../shared/trace/faults/bands.ts";
import { labLane, type RecordedEvent } from "../../shared/events/event.ts";
import { lowerBound } from "../../shared/trace/event-log.ts";
import { selectedId, selectedEvent } from "../base/store.ts";
import { BeliefIndex } from "./belief-index.ts";
import { Camera } from "./navigation/camera.ts";
import { cursorMovedTo } from "./navigation/cursor.ts";
import type { VectorClock } from "../../shared/clock/vector-clock.ts";
import { latestEventOf } from "../../shared/pictures/story/true-past.ts";
import { eventClockOf } from "../base/event-clock.ts";
import { countedClock } from "./counted-clock.ts";
import { hitAt, type Hit } from "./navigation/hit.ts";
import { type Layout, layoutLanes } from "./lanes/layout.ts";
import { goneDuring } from "../../shared/trace/faults/sides.ts";
import { laneName } from "../../shared/trace/imported/sketched.ts";
import { tracesOf } from "../../shared/trace/imported/traces.ts";
import { runDueWork } from "../base/next-frame.ts";
import { laneOrder } from "./lanes/lane-order.ts";
import { LaneStack } from "./lanes/lane-stack.ts";
import { measureOf } from "./measure.ts";
import { Minimap } from "./navigation/minimap.ts";
import { type NoteBox, paintNotes } from "./paint/paint-notes.ts";
import type { LaneEnd, Picture } from "./paint/picture.ts";
import { Thinning } from "./thinning.ts";
import { paintOverlay } from "./paint/paint-overlay.ts";
import { clockParts } from "./paint/paint-labels.ts";
import { paintScene } from "./paint/paint.ts";
import { type Scene, sceneOf } from "./scene.ts";
import { duration, elapsed } from "../base/format.ts";
import { ticksOf } from "./navigation/ticks.ts";
import type { Unread } from "./paint/paint-unread.ts";
import { Tracks } from "./lanes/tracks.ts";
import { pxOf, valueAt } from "./navigation/view.ts";
import type { EngineInput, SeenClock } from "./types.ts";
import { zonesOf } from "../../shared/trace/zones.ts";

export interface Sheets {
  readonly root: HTMLElement;
  readonly base: HTMLCanvasElement;
  readonly overlay: HTMLCanvasElement;
  readonly minimap: HTMLCanvasElement;
}

/** Receives what the person does with the view. */
export interface Watcher {
  onFollowChange(follow: boolean): void;
  /** This range of time is in view. */
  onLook(from: TimeMs, to: TimeMs): void;
  /** Is called after each picture in the perspective of one node. */
  onSeen?(clock: SeenClock): void;
}

const emptyScene: Scene = {
  marks: [],
  columns: [],
  columnPx: 1,
  hasLabels: true,
  arrows: [],
  flags: [],
  isDense: false,
  cone: null,
};

/** A picture that has not changed for this long is at rest, and is painted with all detail. */
const restMs = 120;

export class Engine {
  readonly #sheets: Sheets;
  readonly #watcher: Watcher;
  #input: EngineInput;
  tracks: Tracks;
  #beliefs: BeliefIndex;
  #warned = new Map<RecordedEvent, boolean>();
  readonly camera: Camera;
  readonly stack = new LaneStack();
  readonly #minimap = new Minimap();
  readonly #thinning = new Thinning();
  #notes: readonly NoteBox[] = [];
  #dropY: number | null = null;
  layout: Layout = layoutLanes([], { width: 1, height: 1, em: 13, scroll: 0 });
  scene: Scene = emptyScene;
  #hover: Hit = null;
  /** A hit is in px, so it holds only until the picture moves. */
  #hoveredIn: readonly number[] = [];
  #span: readonly [number, number] | null = null;
  #seenEarlier = 0;
  #isStale = true;
  #isOverlayStale = true;
  #paintedNowX = 0;
  #tickedAt = 0;
  #paintedAt = Number.NEGATIVE_INFINITY;
  /** True when the last picture left something out because it was moving. */
  #isRough = false;
  #moved: { readonly stand: readonly unknown[]; readonly time: number } = { stand: [], time: 0 };
  #dpr = 1;
  #frame = 0;

  constructor(sheets: Sheets, input: EngineInput, watcher: Watcher) {
    this.#sheets = sheets;
    this.#watcher = watcher;
    this.#input = input;
    this.tracks = new Tracks(input.eventLog, input.causality);
    this.tracks.scale = input.scale;
    this.#beliefs = new BeliefIndex(input.eventLog);
    this.camera = new Camera(this, (follow) => watcher.onFollowChange(follow));
    this.resize();
    const loop = (time: number) => {
      this.#frame = requestAnimationFrame(loop);
      runDueWork();
      this.#tick(time);
    };
    this.#frame = requestAnimationFrame(loop);
  }

  destroy(): void {
    cancelAnimationFrame(this.#frame);
  }

  nameOf(node: string): string {
    return laneName(this.#input.eventLog, node);
  }

  set(input: EngineInput): void {
    const before = this.#input;
    if (shallow(input, before)) return;
    this.#minimap.isStale = this.#isOverlayStale = true;
    this.#input = input;
    if (input.eventLog !== before.eventLog || input.causality !== before.causality) {
      const isSameSession = input.session !== null && input.session === before.session;
      // On the axis of time, and where the present is followed, the view holds for all parts of the session.
      if (isSameSession && before.axis !== 1 && !input.follow) this.camera.leaveAxis(before.axis);
      this.tracks = new Tracks(input.eventLog, input.causality);
      this.#beliefs = new BeliefIndex(input.eventLog);
      this.#warned.clear();
      if (!isSameSession) this.camera.forget();
      this.#span = null;
    } else if (input.axis !== before.axis) {
      this.camera.leaveAxis(before.axis);
      this.#span = null;
    } else if (input.axis !== 1 && !input.follow && !shallow(input.filter, before.filter)) {
      // The other axes count the drawn events, so another level of detail moves all places.
      this.camera.leaveAxis(before.axis);
      this.#span = null;
    }
    this.tracks.scale = input.scale;
    if (input.scale !== before.scale) {
      this.camera.rescale(before.scale, input.scale);
      this.#span = null;
    }
    const isReordered = !shallow(input.annotations.lanes.order, before.annotations.lanes.order);
    if (input.selection !== before.selection || isReordered)
      this.stack.wanted =
        input.selection?.kind === "node" ? input.selection.node : (selectedEvent(input)?.node ?? null);
    if (input.follow && !before.follow) this.camera.widen();
    const cursor = cursorMovedTo(input, before);
    if (cursor !== null) this.camera.keepInSight(cursor);
    this.stale();
  }

  resize(): void {
    this.#dpr = window.devicePixelRatio;
    for (const canvas of [this.#sheets.base, this.#sheets.overlay, this.#sheets.minimap]) {
      const box = canvas.parentElement!.getBoundingClientRect();
      canvas.width = Math.max(1, Math.round(box.width * this.#dpr));
      canvas.height = Math.max(1, Math.round(box.height * this.#dpr));
    }
    this.#minimap.isStale = this.#isOverlayStale = true;
    this.stale();
  }

  /** Requests a new frame. The diagram is not idle until it has been painted. */
  stale(): void {
    this.#isStale = true;
    this.#say("idle", "false");
  }

  get input(): EngineInput {
    return this.#input;
  }

  get plot(): number {
    return Math.max(1, this.layout.width - this.layout.gutter);
  }

  get radius(): number {
    return Math.min(this.#input.tokens.size * 0.44, Math.max(2, this.layout.lane * 0.28));
  }

  valueAtPx(x: number): number {
    return valueAt(this.camera.view, this.plot, x - this.layout.gutter);
  }

  hitAt(x: number, y: number): Hit {
    const isInNotes = y >= this.layout.flagsBottom && y < this.layout.top;
    const box = isInNotes ? this.#notes.find(({ left, right }) => x >= left && x <= right) : undefined;
    if (box !== undefined) return { kind: "note", note: box.note };
    const isHidden = this.#ends()?.some((end) => x > end.x && y >= end.row.top && y < end.row.bottom);
    if (isHidden === true) return null;
    return hitAt(this.scene, this.layout, x, y, this.radius * 2.2);
  }

  hover(hit: Hit): void {
    this.#hover = hit;
    this.#hoveredIn = this.#position;
    this.#isOverlayStale = true;
  }

  /** Selects a range of the axis, in its units. Null removes it. */
  choose(span: readonly [number, number] | null): void {
    this.#span = span;
    this.#isOverlayStale = true;
  }

  /** Shows the height at which a dragged lane would be dropped. Null removes the line. */
  showDrop(y: number | null): void {
    this.#dropY = y;
    this.#isOverlayStale = true;
  }

  get chosen(): readonly [number, number] | null {
    return this.#span;
  }

  countedClock(event: RecordedEvent): VectorClock | null {
    const { eventLog, eventClock } = this.#input;
    if (eventClock !== null) return eventClockOf(eventLog, event, eventClock);
    return countedClock(event, { ...this.#input, tracks: this.tracks });
  }

  /** Drags the picture by so many px. */
  panPx(dx: number, dy: number): void {
    this.stack.scroll += dy;
    if (dx !== 0) this.camera.panPx(dx);
    this.stale();
  }

  #tick(time: number): void {
    const { eventLog, filter, axis, live } = this.#input;
    if (window.devicePixelRatio !== this.#dpr) this.resize();
    if (this.tracks.sync(filter, axis)) this.#isStale = this.#minimap.isStale = true;
    // Earlier events may change whether a clock counts as wrong.
    if (eventLog.earlier !== this.#seenEarlier) this.#warned.clear();
    this.#seenEarlier = eventLog.earlier;
    if (eventLog.size > 0) this.camera.advance(time);
    if (Math.abs(this.#nowX - this.#paintedNowX) >= 0.5) this.#isOverlayStale = true;
    const wasPainted = this.#paintedAt === this.#tickedAt;
    if (wasPainted) this.#thinning.take(time - this.#tickedAt);
    this.#tickedAt = time;
    const isMoving = wasPainted || time - this.#paintedAt < restMs;
    if (this.#isStale || (this.#isRough && !isMoving)) {
      // Under a live view that stands still, events arrive now and then. Its detail must not come and go with them.
      const thinning = isMoving && this.#isPanning(time) ? this.#thinning.factor : 1;
      this.#paint(this.#pen(this.#sheets.base), thinning);
      this.#paintMinimap(time, isMoving);
      [this.#paintedAt, this.#isRough] = [time, thinning > 1 || this.#minimap.isStale];
    }
    if (this.#isOverlayStale) {
      const ctx = this.#pen(this.#sheets.overlay);
      ctx.clearRect(0, 0, this.layout.width, this.layout.height);
      this.#paintOverlay(ctx);
    }
    const isStill = !this.camera.isMoving && !this.#isStale;
    if (isStill) this.#sayView();
    this.#say("idle", String(isStill && (live || !this.#isRough)));
  }

  /** Whether the view or the cursor has moved a moment ago. */
  #isPanning(time: number): boolean {
    const stand = [this.camera.view, this.#input.cursor, this.stack.scroll];
    if (!shallow(stand, this.#moved.stand)) this.#moved = { stand, time };
    return time - this.#moved.time < restMs;
  }

  #sayView(): void {
    const { from, to } = this.camera.view;
    const [first, last] = [this.tracks.timeAt(from), this.tracks.timeAt(to)];
    const text = `${first} ${last}`;
    if (this.#sheets.root.dataset["shown"] === text) return;
    this.#say("shown", text);
    this.#watcher.onLook(first, last);
  }

  /** Position of the line for the present; 0 when there is no such line. */
  get #nowX(): number {
    const { axis, eventLog, live } = this.#input;
    if (!live || axis !== 1 || eventLog.size === 0) return 0;
    return this.#px(this.camera.limits.to);
  }

  /**
   * Sets a data attribute for programs that control the window. Writing the same text again would make the browser
   * draw.
   */
  #say(name: string, text: string): void {
    const { dataset } = this.#sheets.root;
    if (dataset[name] !== text) dataset[name] = text;
  }

  /** Paints both canvases on another surface, without what follows the pointer. */
  paintOn(ctx: CanvasRenderingContext2D): void {
    this.#hover = null;
    this.#paint(ctx, 1);
    this.#paintOverlay(ctx);
    this.#isOverlayStale = true;
    this.stale();
  }

  #paint(ctx: CanvasRenderingContext2D, thinning: number): void {
    const { annotations, axis, cones, eventLog, matches, selection, tokens } = this.#input;
    this.#isStale = false;
    const { base } = this.#sheets;
    const [width, height] = [base.width / this.#dpr, base.height / this.#dpr];
    const end = this.#end;
    this.tracks.endAt(this.#isUnfolding ? end : null);
    const lasting = this.#bands;
    this.layout = this.#layOut(width, height, lasting);
    const shared = {
      tracks: this.tracks,
      bands: lasting,
      layout: this.layout,
      view: this.camera.view,
      now: end,
      unread: this.#unread(),
      radius: this.radius,
      selection,
    };
    const viewpoint = this.#viewpoint;
    if (viewpoint !== undefined) this.#sayClock(viewpoint);
    this.scene = sceneOf({
      ...shared,
      viewpoint,
      eventLog,
      causality: cones,
      matches,
      thinning,
      foldsChains: annotations.folds.chains,
      isWarned: (event) => this.#isWarned(event),
    });
    const count = Math.max(2, this.plot / (tokens.size * 9));
    const ticks = ticksOf(
      this.camera.view,
      axis,
      eventLog.first,
      count,
      this.#input.scale,
      this.tracks.aligned,
    );
    const picture: Picture = {
      ...shared,
      ctx,
      tokens,
      scene: this.scene,
      eventLog,
      beliefs: this.#beliefs,
      ends: this.#ends(),
      ticks,
      lanes: this.#lanes,
      isWhole: this.#input.filter.membership,
      halts: this.#input.halts,
      followed: this.#input.followed,
      isPerspective: viewpoint !== undefined,
      eventClock: this.#input.eventClock,
      clocksFrom: this.#input.clocksFrom,
      countedOf: (event) => this.countedClock(event),
    };
    paintScene(picture);
    const notes = annotations.notes.filter(({ at }) => !this.#isUnfolding || at <= end);
    this.#notes = paintNotes(
      picture,
      notes.map((note) => ({ note, ...this.#pointOf(note) })),
    );
    if (this.#hasOverlayOnPicture) this.#isOverlayStale = true;
  }

  /** False if the upper canvas has at most the line for the present, which stays while a live picture moves. */
  get #hasOverlayOnPicture(): boolean {
    const { anchor, cursor, selection } = this.#input;
    return [anchor, cursor, selection, this.#hover, this.#span].some((part) => part !== null);
  }

  /** See `SceneInput`. */
  get #viewpoint(): RecordedEvent | null | undefined {
    const { seenBy, cursor, eventLog, eventClock } = this.#input;
    if (seenBy === null) return undefined;
    if (eventClock !== null) return latestEventOf(eventLog, seenBy, cursor) ?? null;
    const events = this.tracks.of(seenBy)?.events ?? [];
    return events[lowerBound(events, ({ at }) => at <= (cursor ?? Infinity)) - 1] ?? null;
  }

  #sayClock(event: RecordedEvent | null): void {
    const clock = event && this.countedClock(event);
    const parts = clock && clockParts(clock, null, this.#lanes);
    this.#watcher.onSeen?.({
      hasEvent: event !== null,
      text: parts && parts.map(({ text }) => text).join(""),
    });
  }

  get #bands(): readonly Band[] {
    const all = bands(this.#input.eventLog);
    return this.#isUnfolding ? bandsUntil(all, this.#end) : all;
  }

  get #position(): readonly number[] {
    return [this.camera.view.from, this.camera.view.to, this.stack.scroll];
  }

  #px(place: number): number {
    return this.layout.gutter + pxOf(this.camera.view, this.plot, place);
  }

  #placeOf({ at, event: id = 0 }: Pick<Note, "at" | "event">): number {
    const event = this.#input.eventLog.event(id);
    return event === undefined || event.node === labLane ? this.camera.placeOf(at) : this.tracks.xOf(event);
  }

  /** Where a moment or an event is drawn. `y` is null unless it is on a lane in sight. */
  #pointOf(what: Pick<Note, "at" | "event">): { x: number; y: number | null } {
    const event = this.#input.eventLog.event(what.event ?? 0);
    const row = this.layout.byNode.get(event?.node ?? "");
    // The sign of an event may stand beside its true place.
    const mark = event && this.scene.marks.find(({ track, start }) => track.events[start] === event);
    return { x: mark?.x1 ?? this.#px(this.#placeOf(what)), y: row?.isInSight === true ? row.y : null };
  }

  /** The last moment that is drawn. */
  get #end(): TimeMs {
    const end = this.#isUnfolding ? this.#input.cursor! : this.camera.now;
    return Math.min(end, this.#input.eventLog.wholeTo ?? end);
  }

  /** The nodes with a lane. A node without events before the end has none. */
  get #lanes(): readonly NodeId[] {
    const { eventLog } = this.#input;
    const startOf = (node: NodeId) => eventLog.lane(node)[0]?.at ?? eventLog.last;
    // As in the story, callers stand above those that they call.
    if (tracesOf(eventLog).length > 0) return eventLog.lanes.toSorted((a, b) => startOf(a) - startOf(b));
    if (!this.#isUnfolding) return eventLog.lanes;
    return eventLog.lanes.filter((node) => eventLog.lane(node)[0]!.at <= this.#end);
  }

  get #isUnfolding(): boolean {
    return this.#input.unfolding && this.#input.cursor !== null;
  }

  /**
   * The ends of the lanes in px, or null while all events are drawn. Events of the same moment may stand side by side,
   * and the lane reaches to the last of them.
   */
  #ends(): readonly LaneEnd[] | null {
    const { cursor } = this.#input;
    if (!this.#isUnfolding || cursor === null) return null;
    const ends = this.layout.rows.map((row) => {
      const x = this.#px(this.tracks.xOfTime(row.node, cursor));
      const last = this.scene.marks.findLast((mark) => mark.row.node === row.node);
      return { row, x: last === undefined ? x : Math.max(x, last.x2 + this.radius * 2) };
    });
    if (this.#input.axis !== 1) return ends;
    // On the axis of time, all lanes end at the same place, because messages under way end there too.
    const x = Math.max(...ends.map((end) => end.x));
    return ends.map(({ row }) => ({ row, x }));
  }

  /** The parts whose events are not here, with what is known of them. */
  #unread(): Unread {
    const { density, filter } = this.#input;
    const isKnown = (filter.key ?? null) === null && this.tracks.axis === 1;
    return { parts: this.tracks.unread(this.camera.limits), density: isKnown ? density : null, filter };
  }

  #paintMinimap(time: number, isMoving: boolean): void {
    const { annotations, eventLog, matches, tokens } = this.#input;
    const { minimap } = this.#sheets;
    const ctx = this.#pen(minimap);
    const [width, height] = [minimap.width / this.#dpr, minimap.height / this.#dpr];
    const { from, to } = this.camera.limits;
    const whole = { from, to: Math.max(to, from + 1) };
    const { tracks } = this;
    const { view } = this.camera;
    const shared = { ctx, width, height, tokens, eventLog, tracks, matches, whole, view };
    const notes = annotations.notes.map((note) => this.#placeOf(note));
    this.#minimap.paint(
      { ...shared, notes, bands: this.#bands, now: this.#end, unread: this.#unread() },
      time,
      isMoving,
    );
  }

  #layOut(width: number, height: number, lasting: readonly Band[]): Layout {
    const { annotations, follow, live, tokens } = this.#input;
    const { from, to } = this.camera.view;
    const [first, last] = [this.tracks.timeAt(from), Math.min(this.#end, this.tracks.timeAt(to))];
    // A node that leaves in good order hands its keys over, so it may have events after its removal.
    const gone = goneDuring(lasting, first, last).filter((node) => {
      const track = this.tracks.of(node);
      return track === undefined || track.indexAt(from) === track.indexAt(to);
    });
    const zones = zonesOf(this.#input.eventLog);
    const present = this.#lanes.filter((node) => !gone.includes(node));
    const lanes = laneOrder(present, zones, lasting, { from: first, to: last }, this.#input.storyOrder);
    // Under the lanes stands the explanation of the light cone, or the way back to the present.
    const hasFoot = (live && !follow) || (selectedEvent(this.#input)?.node ?? labLane) !== labLane;
    const layout = this.stack.layOut(lanes, annotations.lanes, {
      width,
      height,
      nameOf: (node) => this.nameOf(node),
      zones,
      em: tokens.size,
      foot: tokens.size * (hasFoot ? 2.4 : 0.4),
      hasNotes: annotations.notes.length > 0,
    });
    if (this.stack.isMoving) this.stale();
    return layout;
  }

  #paintOverlay(ctx: CanvasRenderingContext2D): void {
    this.#isOverlayStale = false;
    const { cursor, eventLog, tokens } = this.#input;
    this.#paintedNowX = this.#nowX;
    if (!shallow(this.#hoveredIn, this.#position)) this.#hover = null;
    const anchor = eventLog.event(this.#input.anchor ?? 0);
    const measured = anchor === undefined ? [] : [anchor, selectedEvent(this.#input) ?? anchor];
    const [lane] = eventLog.lanes;
    const cursorX = cursor === null || lane === undefined ? null : this.tracks.xOfTime(lane, cursor);
    const span = this.#span;
    paintOverlay({
      ctx,
      tokens,
      layout: this.layout,
      scene: this.scene,
      radius: this.radius,
      selected: selectedId(this.#input),
      place: this.#placeOfSelected(),
      hoveredMark: this.#hover?.kind === "mark" ? this.#hover.mark : null,
      hoveredArrow: this.#hover?.kind === "arrow" ? this.#hover.arrow : null,
      cursor:
        cursorX === null || cursor === null
          ? null
          : { x: this.#px(cursorX), text: elapsed(cursor - eventLog.first, 1), isEnd: this.#isUnfolding },
      span:
        span === null ? null : { x1: this.#px(span[0]), x2: this.#px(span[1]), text: this.#spanText(span) },
      ruler: {
        ends: measured.map(({ at, id }) => this.#pointOf({ at, event: id })),
        text: measureOf(this.#input),
      },
      dropY: this.#dropY,
      now: this.#paintedNowX === 0 ? null : this.#paintedNowX,
    });
  }

  /** The place of the selected event. Null for actions of the lab and lost messages, which are not on a lane. */
  #placeOfSelected(): { x: number; y: number; op: RecordedEvent["op"] } | null {
    const event = selectedEvent(this.#input);
    const row = this.layout.rows.find(({ node }) => node === event?.node);
    if (event === undefined || row === undefined || event.type === "lost") return null;
    const x = this.#px(this.tracks.xOf(event));
    return { x, y: row.y, op: event.op };
  }

  #spanText([a, b]: readonly [number, number]): string {
    const [from, to] = [Math.min(a, b), Math.max(a, b)];
    let events = 0;
    for (const track of this.tracks.all()) events += track.indexAt(to) - track.indexAt(from);
    const length =
      this.#input.axis === 1
        ? duration(this.tracks.timeAt(to) - this.tracks.timeAt(from))
        : `${Math.round(to - from)} steps`;
    return `${length} · ${events} ${events === 1 ? "event" : "events"}`;
  }

  #pen(canvas: HTMLCanvasElement): CanvasRenderingContext2D {
    const ctx = canvas.getContext("2d")!;
    ctx.setTransform(this.#dpr, 0, 0, this.#dpr, 0, 0);
    return ctx;
  }

  /** Whether the event's clock is wrong. The answer is stored, except while a cause may still arrive. */
  #isWarned(event: RecordedEvent): boolean {
    const known = this.#warned.get(event);
    if (known !== undefined) return known;
    const { causality, eventLog } = this.#input;
    const isWarned = causality.mismatch(event.id) !== null;
    if (event.type === "receive" && event.message !== undefined && eventLog.send(event.message) === undefined)
      return isWarned;
    if (this.#warned.size > 100_000) this.#warned.clear();
    this.#warned.set(event, isWarned);
    return isWarned;
  }
}
