import { type Ref, useEffect, useImperativeHandle, useLayoutEffect, useRef, useState } from "react";
import { noAnnotations } from "../../shared/contract/annotations.ts";
import type { TimeMs } from "../../shared/ids.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { evenScale } from "../../shared/trace/waits.ts";
import { plural } from "../base/format.ts";
import { useFeature } from "../base/features.ts";
import { selectedId, selectedEvent } from "../base/store.ts";
import { Aloud } from "../base/ui/aloud.tsx";
import { walkSentence } from "../../shared/explain/causes/walk.ts";
import { Engine } from "./engine.ts";
import { attachGestures, type Edits, type Hands } from "./navigation/gestures.ts";
import { Signs } from "./legend.tsx";
import { measureOf } from "./measure.ts";
import { besideOf, nearestIn, stepFrom } from "./navigation/navigate.ts";
import styles from "./timeline.module.css";
import { type ShowHover, Tooltip } from "./tooltip.tsx";
import type { EngineInput, SeenClock, TimelineHandle, TimelineSelection, TimelineTarget } from "./types.ts";

/** The parts of the input for which {@link inputOf} has a default. */
type Optional =
  | "session"
  | "density"
  | "cones"
  | "eventClock"
  | "clocksFrom"
  | "scale"
  | "anchor"
  | "seenBy"
  | "followed"
  | "storyOrder"
  | "annotations"
  | "unfolding";

export interface DiagramProps extends Omit<EngineInput, Optional>, Partial<Pick<EngineInput, Optional>> {
  /** Why events may be missing. Null or absent when all are here. */
  readonly waitsFor?: string | null;
  readonly onFollowChange: (follow: boolean) => void;
  /** Is called whenever another range of time is in view. */
  readonly onLook?: (from: TimeMs, to: TimeMs) => void;
  readonly onSeen?: (clock: SeenClock) => void;
  readonly onSelect: (selection: TimelineSelection | null) => void;
  /** When absent, lanes and notes cannot be changed with the pointer. */
  readonly edits?: Edits;
  readonly onCursor: (at: TimeMs | null) => void;
  readonly onContextMenu: (target: TimelineTarget) => void;
  readonly ref?: Ref<TimelineHandle>;
}

/** The space-time diagram. `data-idle="true"` on its root element means that all events have been drawn. */
export function Diagram({ ref, ...props }: DiagramProps) {
  const root = useRef<HTMLDivElement>(null);
  const base = useRef<HTMLCanvasElement>(null);
  const overlay = useRef<HTMLCanvasElement>(null);
  const minimap = useRef<HTMLCanvasElement>(null);
  const engine = useRef<Engine | null>(null);
  const latest = useRef<Given>(props);
  const hover = useRef<ShowHover>(null);
  const isEmpty = useIsEmpty(props.eventLog);

  useLayoutEffect(() => {
    // On another axis, the event under the pointer is at another place.
    if (latest.current.axis !== props.axis) hover.current?.show(null);
    latest.current = props;
    engine.current?.set(inputOf(props));
  });

  useEffect(() => {
    const sheets = {
      root: root.current!,
      base: base.current!,
      overlay: overlay.current!,
      minimap: minimap.current!,
    };
    const made = new Engine(sheets, inputOf(latest.current), {
      onFollowChange: (follow) => latest.current.onFollowChange(follow),
      onLook: (from, to) => latest.current.onLook?.(from, to),
      onSeen: (clock) => latest.current.onSeen?.(clock),
    });
    engine.current = made;
    const letGo = attachGestures(sheets, made, handsOf(latest, hover));
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return;
      if (onKey(event.key, made, latest.current)) event.preventDefault();
    };
    sheets.overlay.addEventListener("keydown", onKeyDown);
    const observer = new ResizeObserver(() => made.resize());
    // The minimap is hidden in a small window, and its height grows with the font.
    for (const element of [sheets.root, sheets.base.parentElement!]) observer.observe(element);
    return () => {
      observer.disconnect();
      letGo();
      made.destroy();
      engine.current = null;
    };
  }, []);

  useImperativeHandle(ref, () => handleOf(engine, latest, overlay), []);

  const { eventLog, causality, live } = props;
  const selected = selectedEvent(props);
  return (
    <div ref={root} className={styles["timeline"]} data-idle="false">
      <div className={styles["minimap"]}>
        <canvas ref={minimap} aria-hidden="true" />
      </div>
      <div className={styles["plot"]}>
        <canvas ref={base} aria-hidden="true" />
        <canvas
          ref={overlay}
          className={styles["hands"]}
          tabIndex={0}
          aria-roledescription="space-time diagram"
          aria-label={`Timeline of ${plural(eventLog.lanes.length, "node")}. Arrow keys go along a lane and between lanes. Bracket keys go to causes and effects.`}
        />
        {isEmpty && <Empty live={live} waitsFor={props.waitsFor ?? null} />}
        {live && !props.follow && !isEmpty && (
          <button type="button" className={styles["follow"]} onClick={() => props.onFollowChange(true)}>
            Follow the present
          </button>
        )}
        <Tooltip
          ref={hover}
          eventLog={eventLog}
          causality={causality}
          hasEventClocks={props.eventClock != null}
          countedOf={(event) => engine.current?.countedClock(event) ?? null}
        />
      </div>
      <div className={styles["announced"]} aria-live="polite">
        <Aloud>{selected === undefined ? "" : walkSentence(selected, eventLog, causality)}</Aloud>
        <Aloud>{measureOf(inputOf(props)) ?? ""}</Aloud>
      </div>
    </div>
  );
}

/** All properties except the handle, because they change from one rendering to the next. */
type Given = Omit<DiagramProps, "ref">;

function inputOf(props: Given): EngineInput {
  const { eventLog, causality, tokens, live, follow, axis, filter, selection, cursor, matches } = props;
  return {
    session: props.session ?? null,
    density: props.density ?? null,
    eventLog,
    causality,
    cones: props.cones ?? causality,
    eventClock: props.eventClock ?? null,
    clocksFrom: props.clocksFrom ?? null,
    tokens,
    live,
    follow,
    axis,
    scale: props.scale ?? evenScale,
    filter,
    selection,
    cursor,
    unfolding: props.unfolding === true,
    matches,
    anchor: props.anchor ?? null,
    seenBy: props.seenBy ?? null,
    followed: props.followed ?? null,
    halts: props.halts,
    storyOrder: props.storyOrder ?? null,
    annotations: props.annotations ?? noAnnotations,
  };
}

interface Holder<Value> {
  readonly current: Value;
}

function handsOf(latest: Holder<Given>, hover: Holder<ShowHover | null>): Hands {
  return {
    edits: () => latest.current.edits,
    onSelect: (selection) => latest.current.onSelect(selection),
    onCursor: (at) => latest.current.onCursor(at),
    onContextMenu: (target) => latest.current.onContextMenu(target),
    onHover: (hit, x, y, width) => hover.current?.show(hit === null ? null : { hit, x, y, width }),
  };
}

function handleOf(
  engine: Holder<Engine | null>,
  latest: Holder<Given>,
  overlay: Holder<HTMLCanvasElement | null>,
): TimelineHandle {
  return {
    fit: () => engine.current?.camera.fit(),
    zoomBy: (factor) => engine.current?.camera.zoomBy(factor),
    panBy: (share) => engine.current?.camera.panShare(share),
    showFrom: (moment) => engine.current?.camera.showFrom(moment),
    showSpan: (from, to) => engine.current?.camera.showSpan(from, to),
    showPresent: () => engine.current?.camera.showPresent(),
    centreOn: (id) => engine.current?.camera.centreOn(id),
    showSelected: (id) => engine.current?.camera.showSelected(id),
    zoomTo: (id) => engine.current?.camera.zoomTo(id),
    showAll: (ids) => engine.current?.camera.showAll(ids),
    step: (direction) => {
      if (engine.current !== null) step(engine.current, latest.current, direction);
    },
    canvas: {
      size: () => engine.current?.layout ?? { width: 0, height: 0 },
      paintOn: (ctx) => engine.current?.paintOn(ctx),
    },
    chosenSpan() {
      const ends = engine.current?.chosen?.map((place) => engine.current!.tracks.timeAt(place));
      return ends === undefined ? null : { from: Math.min(...ends), to: Math.max(...ends) };
    },
    revealMoment: (at) => engine.current?.camera.revealPlace(engine.current.camera.placeOf(at)),
    shownSpan() {
      if (engine.current === null) return null;
      const { camera, tracks } = engine.current;
      return { from: tracks.timeAt(camera.view.from), to: tracks.timeAt(camera.view.to) };
    },
    laneOrder: () => engine.current?.stack.order ?? [],
    focus: () => overlay.current?.focus(),
    toneOf: ({ id }) => latest.current.followed?.marks.get(id),
    clockOf: (event) => engine.current?.countedClock(event) ?? null,
  };
}

function step(engine: Engine, props: Given, direction: Parameters<typeof stepFrom>[2]): void {
  const id = selectedId(props);
  const next =
    id === null ? firstInSight(engine) : stepFrom({ ...props, tracks: engine.tracks }, id, direction);
  if (next === null) return;
  props.onSelect({ kind: "event", id: next });
  engine.camera.reveal(next);
}

/**
 * The event where stepping begins when none is selected: the one nearest to the middle of the first lane that has any.
 */
function firstInSight(engine: Engine): number | null {
  const middle = (engine.camera.view.from + engine.camera.view.to) / 2;
  for (const row of engine.layout.rows) {
    const track = engine.tracks.of(row.node);
    const nearest = track === undefined ? null : nearestIn(track, middle);
    if (nearest !== null) return nearest.id;
  }
  return null;
}

/** Handles the keys of the diagram while it has the focus. Returns whether the key was handled. */
function onKey(key: string, engine: Engine, props: Given): boolean {
  const id = selectedId(props);
  switch (key) {
    case "ArrowLeft":
    case "ArrowRight":
      step(engine, props, key === "ArrowLeft" ? "previous" : "next");
      return true;
    case "ArrowUp":
    case "ArrowDown": {
      if (id === null) step(engine, props, "next");
      else {
        const lanes = [...engine.layout.byNode.values()].map((row) => row.node);
        const beside = besideOf({ ...props, tracks: engine.tracks }, lanes, id, key === "ArrowUp" ? -1 : 1);
        if (beside !== null) props.onSelect({ kind: "event", id: beside });
      }
      return true;
    }
    case "Enter":
      if (id !== null) engine.camera.centreOn(id);
      return id !== null;
    case "Home":
      engine.camera.fit();
      return true;
    case "End":
      if (props.live) props.onFollowChange(true);
      return props.live;
    case "PageUp":
    case "PageDown":
      engine.camera.panShare(key === "PageUp" ? -0.8 : 0.8);
      return true;
    case "Escape":
      // The window leaves a perspective before it clears the selection.
      if (engine.chosen === null && (props.selection === null || props.seenBy != null)) return false;
      if (engine.chosen === null) props.onSelect(null);
      engine.choose(null);
      return true;
    default:
      return false;
  }
}

/** True until the first event is there. Checks once per frame. */
function useIsEmpty(eventLog: EventLog): boolean {
  const [isEmpty, setEmpty] = useState(eventLog.size === 0);
  useEffect(() => {
    let frame = 0;
    const look = () => {
      setEmpty(eventLog.size === 0);
      if (eventLog.size === 0) frame = requestAnimationFrame(look);
    };
    look();
    return () => cancelAnimationFrame(frame);
  }, [eventLog]);
  return isEmpty;
}

function Empty({ live, waitsFor }: { readonly live: boolean; readonly waitsFor: string | null }) {
  const hasKeys = useFeature("keys");
  const title = live ? "Nothing has happened yet" : "This session holds no events";
  return (
    <div className={styles["empty"]}>
      <h2>{waitsFor ?? title}</h2>
      <p>
        Each node will have a line here, with time running to the right. Its events appear on that line, and
        each message is an arrow from sender to receiver. Two events that no path of lines and arrows connects
        are concurrent: neither could have known of the other.
      </p>
      {live && hasKeys && waitsFor === null && <p>Write a value, or start the load with Space.</p>}
      <Signs />
    </div>
  );
}
