import type { VectorClock } from "../../shared/clock/vector-clock.ts";
import type { Annotations } from "../../shared/contract/annotations.ts";
import type { NodeId, TimeMs } from "../../shared/ids.ts";
import type { EventTones } from "../../shared/pictures/story/event-tones.ts";
import type { View as StoryView } from "../../shared/pictures/story/picture/view.ts";
import type { ValueTone } from "../../shared/pictures/story/tones.ts";
import type { Causality } from "../../shared/trace/order/causality.ts";
import type { Density } from "../../shared/trace/state/density.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import type { EventClock } from "../../shared/trace/diagram/names.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import type { ModelNodeStatus } from "../../shared/trace/faults/processes.ts";
import type { Scale } from "../../shared/trace/waits.ts";
import type { Selection } from "../base/store.ts";
import type { StoryOrder } from "./lanes/lane-order.ts";
import type { TimelineTokens } from "./paint/tokens.ts";
import type { Scene } from "./story/scene.ts";

/** What the horizontal axis counts: 1 real time, 2 events of each lane (aligned at the selection), 3 causal depth (Lamport's order). */
export type AxisKind = 1 | 2 | 3;

/** The visible stretch of the axis, in its own units: milliseconds since the epoch, or events. */
export interface View {
  readonly from: number;
  readonly to: number;
}

export interface TimelineFilter {
  /** True when messages of membership (probes, rumours) are drawn. */
  readonly membership: boolean;
  /** With a key, only events about that key are drawn, and the starts and stops of nodes. */
  readonly key?: string | null;
}

export type TimelineSelection = Selection;

export type TimelineTarget =
  | { readonly kind: "event"; readonly id: number }
  | { readonly kind: "node"; readonly node: string }
  | { readonly kind: "time"; readonly at: TimeMs };

/** The functions with which keys and menus control the timeline. */
export interface TimelineHandle {
  /** Shows all events. */
  fit(): void;
  /** Shows everything from a moment on. */
  showFrom(moment: TimeMs): void;
  /** Shows the range between two moments. */
  showSpan(from: TimeMs, to: TimeMs): void;
  /** Shows the last seconds of a live session. */
  showPresent(): void;
  /** Zooms. A factor above 1 zooms in. */
  zoomBy(factor: number): void;
  /** Moves the view by a share of its width. A negative share goes back in time. */
  panBy(share: number): void;
  /** Centres the event and zooms in until it can be told from its neighbours. */
  centreOn(id: number): void;
  /** Shows the event with its request, unless both are clearly visible already. */
  showSelected(id: number): void;
  /** Zooms in on the event, but never out. */
  zoomTo(id: number): void;
  /** Shows all these events. */
  showAll(ids: Iterable<number>): void;
  /** Selects another event: along the lane (previous, next) or along causes (cause, effect). */
  step(direction: "previous" | "next" | "cause" | "effect"): void;
  /** Brings a moment into view without zooming. */
  revealMoment(at: TimeMs): void;
  /** The times in view. */
  shownSpan(): { readonly from: TimeMs; readonly to: TimeMs } | null;
  /** All lanes from top to bottom, hidden ones included. */
  laneOrder(): readonly string[];
  focus(): void;
  /** The clock that the timeline shows for an event; null when it shows none. */
  clockOf(event: RecordedEvent): VectorClock | null;
  /** The colour of the value of an event. Only the finer levels tell it. */
  toneOf?(event: RecordedEvent): ValueTone | undefined;
  /** The span that was chosen with Shift and drag; null when there is none. */
  chosenSpan(): { readonly from: TimeMs; readonly to: TimeMs } | null;
  /** Only the story has one, as soon as it has a size. */
  scene?(): Scene | null;
  /** Only the story: returns to a view that it had. */
  showView?(view: StoryView): void;
  /** Only the finer levels of detail are painted on a canvas. */
  readonly canvas?: TimelineCanvas;
}

export interface TimelineCanvas {
  /** The size of the view in px. */
  size(): { readonly width: number; readonly height: number };
  /** Paints the view with its selection on another surface, for a picture. */
  paintOn(ctx: CanvasRenderingContext2D): void;
}

/** The clock of a node at the time cursor. */
export interface SeenClock {
  /** False before the node's first drawn event. */
  readonly hasEvent: boolean;
  /** Null when it cannot be counted. */
  readonly text: string | null;
}

export interface EngineInput {
  /** Id of the session. Another part of the same session keeps the view. */
  readonly session: string | null;
  /** The events. The object grows in place, and the timeline watches its version. */
  readonly eventLog: EventLog;
  /** The number of events over time, for the parts that are not here. */
  readonly density: Density | null;
  readonly causality: Causality;
  /** The order of events for the light cone and the counted clocks. */
  readonly cones: Causality;
  /** The clock that labels show. Null in a session that has none of the two, whose clocks are counted from the picture. */
  readonly eventClock: EventClock | null;
  /** The moment from which clocks are counted. When null, the first request of a client. */
  readonly clocksFrom: TimeMs | null;
  /** It must be a new object when the theme changes. */
  readonly tokens: TimelineTokens;
  /** True while the session is being recorded, so that time goes on. */
  readonly live: boolean;
  /** True when a live view keeps the present at its right edge. */
  readonly follow: boolean;
  readonly axis: AxisKind;
  /** How waits are drawn on the axis of time. */
  readonly scale: Scale;
  readonly filter: TimelineFilter;
  /** The keys that the story draws, with the colours and bands of their values. */
  readonly followed: EventTones | null;
  /** Null when the story of this session has not been shown. */
  readonly storyOrder: StoryOrder | null;
  readonly selection: TimelineSelection | null;
  /** The node whose causal past at the cursor is drawn, in place of the cone of the selection. */
  readonly seenBy: NodeId | null;
  /** The event from which the ruler measures to the selected one. */
  readonly anchor: number | null;
  readonly annotations: Annotations;
  /** The nodes that are down or paused now, although the events do not say so. */
  readonly halts?: ReadonlyMap<string, ModelNodeStatus> | undefined;
  /** The moment that the panels show; null for the present. */
  readonly cursor: TimeMs | null;
  /** True when events after the cursor are not drawn. */
  readonly unfolding: boolean;
  /** Ids of the events that match the search. */
  readonly matches: ReadonlySet<number>;
}
