/** What the readers of traces have in common. A field of the wrong type counts as missing. */
import { isRecord, number, text } from "../../../events/detail.ts";
import type { Detail, Json } from "../../../events/event.ts";
import type { FileLocation } from "../problems.ts";
import { noAttributes, none, type Span, type SpanKind } from "../spans/span.ts";
import { shifted, timeOf } from "../time.ts";

/** Finds a span in its file by its id, as that is written there. */
export type PlaceOf = (id: Json | undefined) => FileLocation;

/** Returns the spans in a JSON object, or null if the object does not have the shape of its format. */
export type SpanReader = (value: Detail, placeOf: PlaceOf) => Span[] | null;

export const record = (value: Json | undefined): Detail => (isRecord(value) ? value : noAttributes);

/** Converts each object in a list. */
export function each<Result>(list: Json | undefined, convert: (item: Detail) => Result): readonly Result[] {
  return Array.isArray(list) && list.length > 0 ? list.filter(isRecord).map(convert) : none;
}

/** Deeper values of attributes are kept as text, because an event cannot be stored at any depth. */
const depthMax = 16;

function shallow(value: Json, depth: number): Json {
  if (typeof value !== "object" || value === null) return value;
  if (depth === depthMax) return JSON.stringify(value);
  return isRecord(value)
    ? Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, shallow(inner, depth + 1)]))
    : value.map((inner) => shallow(inner, depth + 1));
}

export const attributesOf = (pairs: readonly (readonly [Json | undefined, Json | undefined])[]): Detail =>
  pairs.length === 0
    ? noAttributes
    : Object.fromEntries(pairs.map(([name, value = null]) => [text(name) ?? "", shallow(value, 0)]));

/** For attributes that are written as one object. */
export const attributesIn = (value: Json | undefined): Detail => attributesOf(Object.entries(record(value)));

export const idOf = (value: Json | undefined): string => (text(value) ?? "").toLowerCase().replace(/^0x/, "");

const sinceEpoch = (ms: number) => (ms > 0 && ms < 1e14 ? ms : Number.NaN);

/** Milliseconds of a number since 1970 that has `digits` more digits than they have. */
export const msOf = (value: Json | undefined, digits: number): number =>
  sinceEpoch(shifted(String(number(value) ?? text(value)), -digits));

export const msOfDate = (value: Json | undefined): number => sinceEpoch(timeOf(text(value) ?? ""));

/** For formats that give a start and a duration in microseconds. */
export const timesOf = (
  start: Json | undefined,
  duration: Json | undefined,
): Pick<Span, "start" | "end"> => ({
  start: msOf(start, 3),
  end: msOf(Number(start) + Number(duration ?? Number.NaN), 3),
});

/** In the order of OTLP's numbers, which begin with "unspecified". */
const kinds: readonly SpanKind[] = ["internal", "internal", "server", "client", "producer", "consumer"];

/** Takes OTLP's number, or a name like SERVER, SPAN_KIND_SERVER or SpanKind.SERVER. */
export function kindOf(kind: Json | undefined): SpanKind {
  const name = text(kind)?.toLowerCase();
  return kinds[Number(number(kind) ?? name)] ?? kinds.find((known) => name?.endsWith(known)) ?? "internal";
}

/** Takes OTLP's number of a status, or a name like Error or STATUS_CODE_ERROR. */
export const errorOf = (code: Json | undefined, message: Json | undefined): string | null =>
  /^2$|error$/i.test(String(number(code) ?? text(code))) ? (text(message) ?? "") : null;

/** Jaeger and Zipkin keep the status in tags. The tag `error` is a flag in one and the message in the other. */
export function errorInTags(tags: Detail): string | null {
  const { error = false, "otel.status_code": code, "otel.status_description": description } = tags;
  const isFlagged = error !== false && error !== "false";
  const message = description ?? tags["error.message"] ?? (isFlagged && error !== "true" ? error : null);
  return errorOf(isFlagged ? "error" : code, message);
}
