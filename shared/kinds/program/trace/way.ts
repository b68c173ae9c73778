/** The way of one request through the cluster, for a picture: the messages that carried its value, or that followed it. */
import { oncePer } from "../../../memoise.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { type EventLog, lowerBound, programOrder, timeOrder } from "../../../trace/event-log.ts";
import { Carriers, elementOf } from "./carriers.ts";
import type { ProofStep } from "../../../trace/proof.ts";
import { spreadOf } from "../../../explain/anomalies/spread.ts";

/** Only so many events are read, so that a click is answered at once in a session of any length. */
const eventsMax = 100_000;
const droppedMax = 6;
const followedMax = 8;

const learnt = oncePer<EventLog, { size: number; carriers: Carriers | null }>(() => ({
  size: 0,
  carriers: null,
}));

/** What was learnt is kept until the session has doubled. */
function carriersOf(eventLog: EventLog): Carriers {
  const kept = learnt(eventLog);
  const size = Math.min(eventLog.size, eventsMax);
  if (kept.carriers === null || size >= 2 * kept.size) {
    kept.carriers = new Carriers(eventLog.all.slice(0, size).sort(timeOrder));
    kept.size = size;
  }
  return kept.carriers;
}

function wayOfElement(eventLog: EventLog, request: RecordedEvent, element: string): ProofStep[] {
  const from = lowerBound(eventLog.all, ({ id }) => id < request.id);
  const events = eventLog.all.slice(from, from + eventsMax).sort(timeOrder);
  const carriers = carriersOf(eventLog);
  const { holdings, attempts } = spreadOf(eventLog, events, request, {
    carries: (send) => carriers.carries(send, element),
  });
  const dropped = attempts.filter(({ send, isSure }) => isSure && eventLog.lost(send.message!) !== undefined);
  const firstOfLinks = Map.groupBy(dropped, ({ send }) => `${send.node}>${send.peer}`).values();
  return [
    ...holdings.flatMap(({ via }): ProofStep[] =>
      via === null ? [] : [{ event: via.send.id, role: "hop", label: element, holds: element }],
    ),
    ...firstOfLinks
      .take(droppedMax)
      .map(([first]): ProofStep => ({ event: first!.send.id, role: "dropped", label: `${element} dropped` })),
  ];
}

/** The messages that the node sent and got until it answered, or got the next request. */
function messagesAfter(eventLog: EventLog, request: RecordedEvent): ProofStep[] {
  const lane = eventLog.lane(request.node);
  const from = lowerBound(lane, (event) => programOrder(event, request) <= 0);
  const steps: ProofStep[] = [];
  for (const event of lane.slice(from, from + 10 * followedMax)) {
    const isEnd = event.name === "request" || (event.name === "reply" && event.request === request.request);
    if ((isEnd && event.type === "local") || steps.length === followedMax) break;
    const send =
      event.type === "send" || event.type === "receive" ? eventLog.send(event.message!) : undefined;
    if (send === undefined) continue;
    const role = eventLog.lost(send.message!) === undefined ? "hop" : "dropped";
    steps.push({ event: send.id, role, label: send.name });
  }
  return steps;
}

/** `request`: the event "request". It is not among the steps. `value` is null unless it adds an element to a set. */
export function wayOfRequest(
  eventLog: EventLog,
  request: RecordedEvent,
): { readonly value: string | null; readonly steps: ProofStep[] } {
  const value = elementOf(request);
  const steps = value === null ? messagesAfter(eventLog, request) : wayOfElement(eventLog, request, value);
  return {
    value,
    steps: steps.sort((a, b) => timeOrder(eventLog.event(a.event)!, eventLog.event(b.event)!)),
  };
}
