/** The way of one request through the cluster, for a picture: the messages that carried its value, or that followed it. */
import { oncePer } from "../../../memoise.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { type EventLog, lowerBound, programOrder, timeOrder } from "../../../trace/event-log.ts";
import { Carriers, elementOf } from "./carriers.ts";
import { bands } from "../../../trace/faults/bands.ts";

/** Only so many events are read, so that a click is answered at once in a session of any length. */
const eventsMax = 100_000;
const droppedMax = 6;
const followedMax = 8;

const learnt = oncePer<EventLog, { size: number; carriers: Carriers | null }>(() => ({
  size: 0,
  carriers: null,
}));

/** What was learnt is kept until the session has doubled. */
export function carriersOf(eventLog: EventLog): Carriers {
  const kept = learnt(eventLog);
  const size = Math.min(eventLog.size, eventsMax);
  if (kept.carriers === null || size >= 2 * kept.size) {
    kept.carriers = new Carriers(eventLog.all.slice(0, size).sort(timeOrder));
    kept.size = size;
  }
  return kept.carriers;
}

/** The message that first brought the element to each node, and the first that each link dropped on its way. */
function wayOfElement(eventLog: EventLog, request: RecordedEvent, element: string): RecordedEvent[] {
  const from = lowerBound(eventLog.all, ({ id }) => id < request.id);
  const events = eventLog.all.slice(from, from + eventsMax).sort(timeOrder);
  const carriers = carriersOf(eventLog);
  const holders = new Set<unknown>([request.node]);
  const underWay = new Map<unknown, RecordedEvent>();
  const ended = new Map(
    bands(eventLog).flatMap((band) => (band.kind === "down" ? [[band.event, band.node]] : [])),
  );
  const lossyLinks = new Set<string>();
  const sends: RecordedEvent[] = [];
  for (const event of events) {
    const { type, node, peer, message } = event;
    // A program starts again without memory.
    holders.delete(ended.get(event.id));
    if (type === "receive" && underWay.has(message) && !holders.has(node)) {
      holders.add(node);
      sends.push(underWay.get(message)!);
    }
    if (type !== "send" || !holders.has(node) || holders.has(peer)) continue;
    if (carriers.carries(event, element) !== "yes") continue;
    underWay.set(message, event);
    const link = `${node}>${peer}`;
    if (eventLog.lost(message!) === undefined || lossyLinks.has(link) || lossyLinks.size === droppedMax)
      continue;
    lossyLinks.add(link);
    sends.push(event);
  }
  return sends;
}

/** The messages that the node sent and got until it answered, or got the next request. */
function messagesAfter(eventLog: EventLog, request: RecordedEvent): RecordedEvent[] {
  const lane = eventLog.lane(request.node);
  const from = lowerBound(lane, (event) => programOrder(event, request) <= 0);
  const sends: RecordedEvent[] = [];
  for (const event of lane.slice(from, from + 10 * followedMax)) {
    const isEnd = event.name === "request" || (event.name === "reply" && event.request === request.request);
    if ((isEnd && event.type === "local") || sends.length === followedMax) break;
    const send =
      event.type === "send" || event.type === "receive" ? eventLog.send(event.message!) : undefined;
    if (send !== undefined) sends.push(send);
  }
  return sends;
}

/** `request`: the event "request". `value` is null unless it adds an element to a set. */
export function wayOfRequest(
  eventLog: EventLog,
  request: RecordedEvent,
): { readonly value: string | null; readonly sends: RecordedEvent[] } {
  const value = elementOf(request);
  const sends = value === null ? messagesAfter(eventLog, request) : wayOfElement(eventLog, request, value);
  return { value, sends: sends.sort(timeOrder) };
}
