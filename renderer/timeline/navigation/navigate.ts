/**
 * Moves from one event to the next: along a lane, along causes, or to a neighbouring lane. Also chooses the zoom for an
 * event.
 */
import type { NodeId } from "../../../shared/ids.ts";
import type { Causality } from "../../../shared/trace/order/causality.ts";
import { labLane, type RecordedEvent } from "../../../shared/events/event.ts";
import type { EventLog } from "../../../shared/trace/event-log.ts";
import { requestOf } from "../../../shared/trace/clients/requests.ts";
import type { Track, Tracks } from "../lanes/tracks.ts";
import type { View } from "../types.ts";

export type Direction = "previous" | "next" | "cause" | "effect";

interface Paths {
  readonly eventLog: EventLog;
  readonly causality: Causality;
  readonly tracks: Tracks;
}

/** The next event in a direction, among the drawn ones. Null when there is no such event. */
export function stepFrom(
  { eventLog, causality, tracks }: Paths,
  id: number,
  direction: Direction,
): number | null {
  const event = eventLog.event(id);
  if (event === undefined) return null;
  if (direction === "cause" || direction === "effect") {
    const message = direction === "cause" ? messageCause(eventLog, event) : messageEffect(eventLog, event);
    if (message !== undefined) return message.id;
    if (event.type === "lost") return causality.causes(id)[0] ?? null;
  }
  const back = direction === "cause" || direction === "previous";
  if (event.node === labLane) {
    const lane = eventLog.lab;
    return lane[lane.indexOf(event) + (back ? -1 : 1)]?.id ?? null;
  }
  const track = tracks.of(event.node);
  if (track === undefined) return null;
  const index = track.indexOf(event);
  const isShown = track.events[index]?.id === id;
  return track.events[back ? index - 1 : isShown ? index + 1 : index]?.id ?? null;
}

/** The send of a received message. It is preferred to the event before it in the lane, because it says more. */
function messageCause(eventLog: EventLog, event: RecordedEvent): RecordedEvent | undefined {
  if (event.type !== "receive" && event.type !== "lost") return undefined;
  return event.message === undefined ? undefined : eventLog.send(event.message);
}

function messageEffect(eventLog: EventLog, event: RecordedEvent): RecordedEvent | undefined {
  if (event.type !== "send" || event.message === undefined) return undefined;
  return eventLog.receives(event.message)[0] ?? eventLog.lost(event.message);
}

/** The event of a lane that is nearest to a place. */
export function nearestIn(track: Track, x: number): RecordedEvent | null {
  const index = track.indexAt(x);
  const [after, before] = [track.events[index], track.events[index - 1]];
  if (after === undefined || before === undefined) return after ?? before ?? null;
  return track.xs[index]! - x < x - track.xs[index - 1]! ? after : before;
}

/** The nearest event in the lane above or below. */
export function besideOf(
  { eventLog, tracks }: Paths,
  lanes: readonly NodeId[],
  id: number,
  by: -1 | 1,
): number | null {
  const event = eventLog.event(id);
  if (event === undefined) return null;
  for (let index = lanes.indexOf(event.node) + by; index >= 0 && index < lanes.length; index += by) {
    const track = tracks.of(lanes[index]!);
    const nearest = track === undefined ? null : nearestIn(track, tracks.xOf(event));
    if (nearest !== null) return nearest.id;
  }
  return null;
}

/**
 * A view that contains the request of an event, or else its direct causes and effects in other lanes, with the events
 * before and after. It is never empty.
 */
export function viewAround(
  { eventLog, causality, tracks }: Paths,
  event: RecordedEvent,
  spanMin: number,
): View {
  const x = tracks.xOf(event);
  let [from, to] = [x, x];
  const take = (other: number) => {
    [from, to] = [Math.min(from, other), Math.max(to, other)];
  };
  // An action of the lab is not on a lane, so the view shows the events of the nodes around that time.
  if (event.node === labLane)
    for (const track of tracks.all()) {
      const near = track.xs[Math.min(track.indexAt(x), track.placed - 1)];
      if (near !== undefined) take(near);
    }
  // A vote or an entry of Raft makes sense only with the messages of the same step.
  const step =
    event.op === "consensus"
      ? eventLog.lane(event.node).slice(...eventLog.span(event.node, event.at, event.at))
      : [event];
  for (const id of step.flatMap((each) => [...causality.causes(each.id), ...causality.effects(each.id)])) {
    const other = eventLog.event(id)!;
    if (other.node !== event.node) take(tracks.xOf(other));
  }
  const request = requestOf(event);
  if (request !== undefined) {
    for (const track of tracks.all()) {
      const index = track.indexAt(x);
      // A request is short, so its events are near this place in each lane.
      for (
        let near = Math.max(0, index - requestReach);
        near < Math.min(track.placed, index + requestReach);
        near++
      )
        if (track.events[near]!.request === request) take(track.xs[near]!);
    }
  }
  const air = Math.max(spanMin, (to - from) * 0.8);
  return { from: from - air, to: to + air };
}

const requestReach = 60;
