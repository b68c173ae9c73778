/**
 * OpenTelemetry's OTLP JSON. Each node is a service and each event a span. A request is a trace whose path consists of
 * parents and children. Every other direct cause is a link at both ends, because viewers show a link only on the span
 * that has it. The attribute `lightcone.event` holds the whole event, so that an import loses nothing.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";
import { jsonOf } from "../../text/escape.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { guessesOf } from "../../trace/imported/imported.ts";
import { laneName } from "../../trace/imported/sketched.ts";
import { errorOf, requestEnds } from "./requests.ts";
import { conditionsText, inOrder, sendOf, type Source } from "./source.ts";
import { eventText, faultsText } from "./labels.ts";

export const eventAttribute = "lightcone.event";

const kinds = { local: 1, lost: 1, request: 2, send: 4, receive: 5 } as const;
const errorCode = 2;

/** Makes the JSON of an attribute. An empty value gives none. */
const attribute =
  (key: string) =>
  (value: string): string =>
    value && `{"key":"${key}","value":{"stringValue":${jsonOf(value)}}}`;

const attributes = {
  service: attribute("service.name"),
  namespace: attribute("service.namespace"),
  conditions: attribute("lightcone.conditions"),
  operation: attribute("lightcone.operation"),
  key: attribute("lightcone.key"),
  faults: attribute("lightcone.faults"),
  guess: attribute("lightcone.guess"),
  event: attribute(eventAttribute),
  link: attribute("lightcone.link"),
};

const attributesOf = (...all: readonly string[]): string => `"attributes":[${all.filter(Boolean).join()}]`;

const linkRoles = {
  cause: attributesOf(attributes.link("cause")),
  effect: attributesOf(attributes.link("effect")),
};

interface Span {
  readonly event: RecordedEvent;
  /** Id of the first event of its trace. */
  readonly root: number;
  readonly parent: Span | undefined;
  readonly links: (readonly [Span, "cause" | "effect"])[];
  readonly isRequest: boolean;
  end: number;
  /** That of its event, or of the reply or the loss that ends it. */
  error: string | null;
}

export function* otel(source: Source): Generator<string> {
  const { name, eventLog } = source;
  // Traces of different sessions must not have the same ids in one backend.
  const salt = bytesToHex(sha256(utf8ToBytes(jsonOf([name, eventLog.first, eventLog.last])))).slice(0, 16);
  const conditions = conditionsText(source);
  yield `{"resourceSpans":[`;
  for (const [index, [node, spans]] of [
    ...Map.groupBy(spansOf(source), ({ event }) => event.node),
  ].entries()) {
    const resource = attributesOf(
      attributes.service(laneName(eventLog, node)),
      attributes.namespace(name),
      attributes.conditions(conditions),
    );
    yield `${index > 0 ? "," : ""}\n{"resource":{${resource}},"scopeSpans":[{"scope":{"name":"lightcone"},"spans":[`;
    for (const span of spans) yield `${span === spans[0] ? "" : ","}\n${spanText(eventLog, span, salt)}`;
    yield "\n]}]}";
  }
  yield "\n]}\n";
}

/** The JSON is joined from texts, because making objects and serialising them takes twice as long. */
function spanText(eventLog: EventLog, span: Span, salt: string): string {
  const { event, parent, links, end, error } = span;
  const idsOf = (each: Span) => `"traceId":"${salt}${hex(each.root)}","spanId":"${hex(each.event.id)}"`;
  const ofParent = parent === undefined ? "" : `,"parentSpanId":"${hex(parent.event.id)}"`;
  const named = `"name":${jsonOf(eventText(eventLog, event))},"kind":${kinds[span.isRequest ? "request" : event.type]}`;
  const times = `"startTimeUnixNano":"${nanoseconds(event.at)}","endTimeUnixNano":"${nanoseconds(end)}"`;
  const facts = attributesOf(
    attributes.operation(event.op),
    attributes.key(event.key ?? ""),
    attributes.faults(faultsText(eventLog, event)),
    attributes.guess(guessesOf(event).join(" ")),
    attributes.event(jsonOf(event)),
  );
  const linked = links.map(([other, role]) => `{${idsOf(other)},${linkRoles[role]}}`).join();
  const status = error === null ? "" : `,"status":${jsonOf({ code: errorCode, message: error })}`;
  return `{${idsOf(span)}${ofParent},${named},${times},${facts},"links":[${linked}]${status}}`;
}

/** A request lasts until its reply, and a send until its message arrives. */
function spansOf(source: Source): Iterable<Span> {
  const spans = new Map<number | undefined, Span>();
  const lastOfLane = new Map<string, Span>();
  const requests = new Map<string | undefined, Span>();
  /** By node and request: the span that last brought the request to the node. */
  const arrivals = new Map<string, Span>();
  const events = inOrder(source);
  const ends = requestEnds(source.eventLog, events);
  for (const event of events) {
    const { id, node, type, at } = event;
    const end = ends.get(id);
    const request = event.request ?? end?.id;
    const [send, first] = [spans.get(sendOf(source, event)?.id), requests.get(request)];
    const parent = send ?? arrivals.get(`${node} ${request}`) ?? first;
    const span: Span = {
      event,
      root: parent?.root ?? id,
      parent,
      links: [],
      isRequest: end?.end === "request",
      end: at,
      error: errorOf(event),
    };
    spans.set(id, span);
    const ended = end?.end === "reply" ? spans.get(end.request.id) : send;
    if (ended !== undefined) ended.end = Math.max(ended.end, at);
    if (ended !== undefined && type !== "receive") ended.error ??= span.error;
    if (request !== undefined && first === undefined) requests.set(request, span);
    if (request !== undefined && type === "receive") arrivals.set(`${node} ${request}`, span);
    if (type === "lost") continue;
    const before = lastOfLane.get(node);
    lastOfLane.set(node, span);
    if (before === undefined || before === parent) continue;
    span.links.push([before, "cause"]);
    before.links.push([span, "effect"]);
  }
  return spans.values();
}

const hex = (id: number) => id.toString(16).padStart(16, "0");
const nanoseconds = (ms: number) => String(BigInt(Math.max(0, Math.round(ms * 1_000))) * 1_000n);
