/** Reads Jaeger's JSON: the download of its window, an answer of its HTTP API, or single traces and spans of them. */
import { memoise } from "../../../memoise.ts";
import { isRecord, text } from "../../../events/detail.ts";
import type { Detail, Json } from "../../../events/event.ts";
import { none, type Span, type SpanEvent } from "../spans/span.ts";
import {
  attributesOf,
  each,
  errorInTags,
  idOf,
  kindOf,
  msOf,
  type PlaceOf,
  record,
  type SpanReader,
  timesOf,
} from "./fields.ts";
import { withRest } from "./omissions.ts";

/** The fields that lead from a document to its spans. */
export const jaegerPath: readonly string[] = ["data", "spans"];

const isSpan = (fields: Detail) => "spanID" in fields && ("operationName" in fields || "processID" in fields);

export const jaegerSpans: SpanReader = (value, placeOf) => {
  // Jaeger's storage keeps each span with its process.
  if (isSpan(value)) return isRecord(value["process"]) ? [spanOf(value, {}, placeOf)] : null;
  const spans = each(value["data"] ?? [value], (trace) =>
    "processes" in trace || each(trace["spans"], isSpan).includes(true)
      ? each(trace["spans"], (fields) => spanOf(fields, record(trace["processes"]), placeOf))
      : [],
  ).flat();
  return spans.length > 0 ? spans : null;
};

const pairsOf = (tags: Json | undefined) => each(tags, ({ key, value }) => [key, value] as const);

const resourceOf = memoise(({ serviceName, tags }: Detail) =>
  attributesOf([["service.name", serviceName], ...pairsOf(tags)]),
);

/** Older versions leave out the zeros at the beginning. */
const spanIdOf = (value: Json | undefined) => (value ? idOf(value).padStart(16, "0") : "");

function eventOf({ timestamp, fields }: Detail): SpanEvent {
  const { event, ...attributes } = attributesOf(pairsOf(fields));
  return { name: text(event) ?? text(attributes["message"]) ?? "log", at: msOf(timestamp, 3), attributes };
}

function spanOf(fields: Detail, processes: Detail, placeOf: PlaceOf): Span {
  const trace = idOf(fields["traceID"]);
  const references = each(fields["references"], ({ refType = "CHILD_OF", traceID, spanID }) => ({
    trace: idOf(traceID) || trace,
    id: spanIdOf(spanID),
    isChild: refType === "CHILD_OF",
  }));
  const parent = references.find((reference) => reference.isChild && reference.trace === trace);
  const links = references.filter((reference) => reference !== parent);
  const { "span.kind": kind, ...attributes } = attributesOf(pairsOf(fields["tags"]));
  const processId = text(fields["processID"]) ?? "process";
  // The processes stand behind the spans, so a file that is cut off lacks them. Their ids hold only within a trace.
  const process = fields["process"] ?? processes[processId];
  return withRest(
    {
      trace,
      id: spanIdOf(fields["spanID"]),
      parent: parent?.id ?? spanIdOf(fields["parentSpanID"]),
      links: links.length > 0 ? links : none,
      kind: kindOf(kind),
      name: text(fields["operationName"]) ?? "span",
      ...timesOf(fields["startTime"], fields["duration"]),
      error: errorInTags(attributes),
      attributes,
      events: each(fields["logs"], eventOf),
      resource: isRecord(process)
        ? resourceOf(process)
        : { "service.name": `${processId}-of-${trace.slice(-7)}` },
      shared: false,
      place: placeOf(fields["spanID"]),
    },
    fields,
  );
}
