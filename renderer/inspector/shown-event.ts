/** An event as the timeline shows it, so that the inspector uses the same words, colour and clock. */
import type { VectorClock } from "../../shared/clock/vector-clock.ts";
import { whyNoDiagramClock } from "../../shared/explain/causes/event-clocks.ts";
import { readerOf } from "../../shared/kinds/readers.ts";
import type { ValueTone } from "../../shared/pictures/story/tones.ts";
import type { Mark, Story } from "../../shared/pictures/story/types.ts";
import { labLane, type RecordedEvent } from "../../shared/events/event.ts";
import { diagramClockOf } from "../../shared/trace/diagram/clocks.ts";
import type { EventClock } from "../../shared/trace/diagram/names.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { isWritten } from "../../shared/trace/imported/imported.ts";
import { laneName } from "../../shared/trace/imported/sketched.ts";
import { eventClockOf, isOfNode } from "../base/event-clock.ts";
import { kindIn } from "../base/kind-views.ts";
import { labStore } from "../base/store.ts";
import { subjectOf } from "../base/subject.ts";
import { shortName } from "../timeline/paint/paint-labels.ts";
import { shownTimeline } from "../timeline/shown.ts";

export interface ShownEvent {
  readonly event: RecordedEvent;
  readonly mark: Mark | undefined;
  /** A few words, for a sentence. */
  readonly name: string;
  /** The same as a heading. */
  readonly title: string;
  readonly tone: ValueTone;
  readonly clock: VectorClock | null;
  /** The event that the node's clock is read from: the lead of its mark, or else the event itself. */
  readonly stamped: RecordedEvent;
  /** Why it lacks a diagram clock, where other events of the session have one. */
  readonly whyUncounted: string | null;
}

function nameOf(
  eventLog: EventLog,
  story: Story | null,
  mark: Mark | undefined,
  event: RecordedEvent,
): string {
  const fault = story?.faults.find((each) => each.event === event.id);
  if (fault !== undefined)
    return fault.kind === "partition" || fault.kind === "link" || fault.kind === "rule"
      ? fault.text
      : `${story!.nameOf(fault.node)} ${fault.text}`;
  if (mark === undefined || isWritten(event))
    return shortName(event, eventLog, subjectOf(labStore.getState()).key);
  if (event.type === "lost") return "message lost";
  const own = kindIn(eventLog).event?.markName(event, eventLog, mark);
  if (own !== undefined) return own;
  const answer = story?.bars.find(({ answered }) => answered === mark)?.text;
  const otherwise =
    mark.value !== null
      ? `store ${mark.value.text}`
      : mark.events[0]!.type === "receive"
        ? "receive a message"
        : "send a message";
  return mark.label ?? answer ?? otherwise;
}

/** `eventClock` is null in a session that has a numbering of its own. */
export function shownEvent(
  eventLog: EventLog,
  story: Story | null,
  event: RecordedEvent,
  eventClock: EventClock | null,
): ShownEvent {
  const mark = story?.markOf.get(event.id);
  const name = nameOf(eventLog, story, mark, event);
  const lane = laneName(eventLog, event.node);
  const isCounted = isOfNode(event) && readerOf(eventLog).seesInside;
  const stamped = isCounted ? (mark?.events[0] ?? event) : event;
  const isUncounted = eventClock !== null && isCounted && diagramClockOf(eventLog, event) === null;
  return {
    event,
    mark,
    name,
    title: name.startsWith(lane) || event.node === labLane ? name : `${lane}: ${name}`,
    tone: mark?.value?.tone ?? shownTimeline.current?.toneOf?.(event) ?? "value-old",
    clock: !isCounted
      ? null
      : eventClock !== null
        ? eventClockOf(eventLog, stamped, eventClock)
        : story === null
          ? (shownTimeline.current?.clockOf(event) ?? null)
          : (mark?.clock ?? null),
    stamped,
    whyUncounted: isUncounted ? whyNoDiagramClock(eventLog, stamped) : null,
  };
}

/** Two events in the order of time. If they have the same name, their lanes tell them apart, or else their order. */
export function namedApart<Shown extends Pick<ShownEvent, "name" | "title">>(a: Shown, b: Shown): Shown[] {
  if (a.name !== b.name) return [a, b];
  if (a.title !== b.title) return [a, b].map((each) => ({ ...each, name: each.title }));
  return [a, b].map((each, place) => ({
    ...each,
    name: `${each.name} (${place === 0 ? "first" : "second"})`,
  }));
}

/** Says which events the node's clocks are of, where a mark stands for several. Otherwise "". */
export function describeStamped(shown: readonly ShownEvent[]): string {
  if (shown.every(({ mark }) => mark === undefined || mark.events.length === 1)) return "";
  const names = shown.map(
    ({ stamped: { type, name } }) => `“${type === "local" ? name : `${type} ${name}`}”`,
  );
  return `Recorded at ${names.length === 1 ? "this step's event" : "the events"} ${names.join(" and ")}.`;
}
