/**
 * Reads OpenTelemetry's OTLP JSON, as the Collector, the SDKs, Jaeger's API, Tempo and Grafana write it. Writers that
 * use a general library for protobuf differ from the specification: they have fields in snake_case, ids in base64, and
 * names instead of numbers.
 */
import { memoise } from "../../../memoise.ts";
import { isRecord, text } from "../../../events/detail.ts";
import type { Detail, Json } from "../../../events/event.ts";
import type { Span, SpanEvent } from "../spans/span.ts";
import {
  attributesIn,
  attributesOf,
  each,
  errorOf,
  idOf,
  kindOf,
  msOf,
  type PlaceOf,
  record,
  type SpanReader,
} from "./fields.ts";
import { withRest } from "./omissions.ts";

const groupFields = ["resourceSpans", "resource_spans", "batches"];
const scopeFields = [
  "scopeSpans",
  "scope_spans",
  "instrumentationLibrarySpans",
  "instrumentation_library_spans",
];
const libraryFields = ["scope", "instrumentationLibrary", "instrumentation_library"];
/** The query APIs of Jaeger and Tempo wrap the document. */
const wrapperFields = ["result", "trace"];

/** The fields that lead from a document to its spans. */
export const otlpPath: readonly string[] = [...wrapperFields, ...groupFields, ...scopeFields, "spans"];

/** A writer may leave the list empty under its new name, and fill it under the old one. */
function firstOf(fields: Detail, names: readonly string[]): Json | undefined {
  const found = names.map((name) => fields[name]).filter((value) => typeof value === "object");
  return found.find((value) => value !== null && (!Array.isArray(value) || value.length > 0)) ?? found[0];
}

export const otlpSpans: SpanReader = (value, placeOf) => {
  const document = record(firstOf(value, wrapperFields) ?? value);
  // Java's logging exporter writes each group without a document around it.
  const groups = firstOf(document, scopeFields) === undefined ? firstOf(document, groupFields) : [document];
  if (!Array.isArray(groups)) return null;
  const spans = each(groups, (group) => {
    const resource = resourceOf(record(group["resource"]));
    return each(firstOf(group, scopeFields), (scope) => {
      const library = scopeOf(record(firstOf(scope, libraryFields)));
      return each(scope["spans"], (fields) =>
        withRest(spanOf(fields, resource, placeOf), { scope: library, ...fields }),
      );
    });
  }).flat(2);
  // Other programs have "batches" too.
  return spans.length === 0 && "batches" in document ? null : spans;
};

/** Whether the object has OTLP's other signals, which stand between the spans in a Collector's file. */
export const isMetricsOrLogs = (value: Detail): boolean =>
  Object.keys(value).some((name) => /^(resource|scope)_?(metrics|logs|profiles)$/i.test(name));

const pairsOf = (list: Json | undefined) => each(list, ({ key, value }) => [key, valueOf(value)] as const);

/** Converters sometimes write attributes as one object. */
const attributesAt = ({ attributes }: Detail) =>
  isRecord(attributes) ? attributesIn(attributes) : attributesOf(pairsOf(attributes));
const resourceOf = memoise(attributesAt);

/** The library that made the spans. */
const scopeOf = memoise((scope: Detail): Detail => {
  const { name, version } = scope;
  return { ...attributesAt(scope), ...(text(name) && { name }), ...(text(version) && { version }) };
});

function valueOf(wrapped: Json | undefined): Json {
  if (!isRecord(wrapped)) return wrapped ?? null;
  const [type = ""] = Object.keys(wrapped);
  const value = wrapped[type] ?? null;
  if (type.startsWith("array")) return each(record(value)["values"], valueOf);
  if (type.startsWith("kvlist")) return attributesOf(pairsOf(record(value)["values"]));
  // A whole number is written as a text, because it may have 64 bits.
  return type.startsWith("int") && Number.isSafeInteger(Number(text(value) ?? Number.NaN))
    ? Number(value)
    : value;
}

const base64Signs = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

function hexOf(value: Json | undefined): string {
  const id = text(value) ?? "";
  if (!/^[A-Za-z0-9+/]{1,64}=+$/.test(id)) return idOf(id);
  const bits = id.replaceAll(/./g, (sign) =>
    sign === "=" ? "" : base64Signs.indexOf(sign).toString(2).padStart(6, "0"),
  );
  return (bits.match(/.{8}/g) ?? [])
    .map((byte) => Number.parseInt(byte, 2).toString(16).padStart(2, "0"))
    .join("");
}

const idsOf = (fields: Detail) => ({
  trace: hexOf(fields["traceId"] ?? fields["trace_id"]),
  id: hexOf(fields["spanId"] ?? fields["span_id"]),
});

function eventOf(fields: Detail): SpanEvent {
  const attributes = attributesAt(fields);
  return {
    // Jaeger leaves the name of a log among its attributes.
    name: text(fields["name"]) ?? text(attributes["event"]) ?? "event",
    at: msOf(fields["timeUnixNano"] ?? fields["time_unix_nano"], 6),
    attributes,
  };
}

function spanOf(fields: Detail, resource: Detail, placeOf: PlaceOf): Span {
  const { code, message } = record(fields["status"]);
  return {
    ...idsOf(fields),
    parent: hexOf(fields["parentSpanId"] ?? fields["parent_span_id"]),
    links: each(fields["links"], idsOf),
    kind: kindOf(fields["kind"]),
    name: text(fields["name"]) ?? "span",
    start: msOf(fields["startTimeUnixNano"] ?? fields["start_time_unix_nano"], 6),
    end: msOf(fields["endTimeUnixNano"] ?? fields["end_time_unix_nano"], 6),
    error: errorOf(code, message),
    attributes: attributesAt(fields),
    events: each(fields["events"], eventOf),
    resource,
    shared: false,
    place: placeOf(fields["spanId"] ?? fields["span_id"]),
  };
}
