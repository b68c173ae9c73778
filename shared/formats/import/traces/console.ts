/** Reads the spans that the console exporters of OpenTelemetry's SDKs for Python, Go and JavaScript print. */
import { isRecord, number, text } from "../../../events/detail.ts";
import type { Detail, Json } from "../../../events/event.ts";
import { parseJson } from "../json.ts";
import type { Found } from "../json-values.ts";
import {
  attributesIn,
  attributesOf,
  each,
  errorOf,
  idOf,
  kindOf,
  msOf,
  msOfDate,
  record,
  type SpanReader,
  timesOf,
} from "./fields.ts";
import { withRest } from "./omissions.ts";

const pythonIds = ({ trace_id, span_id }: Detail) => ({ trace: idOf(trace_id), id: idOf(span_id) });

export const pythonSpans: SpanReader = (fields, placeOf) => {
  const context = record(fields["context"]);
  if (!("span_id" in context && "start_time" in fields)) return null;
  const { status_code, description } = record(fields["status"]);
  const resource = record(fields["resource"]);
  return [
    withRest(
      {
        ...pythonIds(context),
        parent: idOf(fields["parent_id"]),
        links: each(fields["links"], (link) => pythonIds(record(link["context"]))),
        kind: kindOf(fields["kind"]),
        name: text(fields["name"]) ?? "span",
        start: msOfDate(fields["start_time"]),
        end: msOfDate(fields["end_time"]),
        error: errorOf(status_code, description),
        attributes: attributesIn(fields["attributes"]),
        events: each(fields["events"], ({ name, timestamp, attributes }) => ({
          name: text(name) ?? "event",
          at: msOfDate(timestamp),
          attributes: attributesIn(attributes),
        })),
        // Older versions print only the attributes.
        resource: attributesIn(resource["attributes"] ?? resource),
        shared: false,
        place: placeOf(context["span_id"]),
      },
      fields,
    ),
  ];
};

const goAttributes = (list: Json | undefined) =>
  attributesOf(each(list, ({ Key, Value }) => [Key, record(Value)["Value"]] as const));

const goIds = ({ TraceID, SpanID }: Detail) => ({ trace: idOf(TraceID), id: idOf(SpanID) });

export const goSpans: SpanReader = (fields, placeOf) => {
  const context = record(fields["SpanContext"]);
  if (!("SpanID" in context && "StartTime" in fields)) return null;
  const { Code, Description } = record(fields["Status"]);
  return [
    withRest(
      {
        ...goIds(context),
        parent: goIds(record(fields["Parent"])).id,
        links: each(fields["Links"], (link) => goIds(record(link["SpanContext"]))),
        kind: kindOf(fields["SpanKind"]),
        name: text(fields["Name"]) ?? "span",
        start: msOfDate(fields["StartTime"]),
        end: msOfDate(fields["EndTime"]),
        error: errorOf(Code, Description),
        attributes: goAttributes(fields["Attributes"]),
        events: each(fields["Events"], ({ Name, Time, Attributes }) => ({
          name: text(Name) ?? "event",
          at: msOfDate(Time),
          attributes: goAttributes(Attributes),
        })),
        resource: goAttributes(fields["Resource"]),
        shared: false,
        place: placeOf(context["SpanID"]),
      },
      fields,
    ),
  ];
};

/** Its time is a pair of seconds and nanoseconds. */
function msOfPair(time: Json | undefined): number {
  const [seconds, nanoseconds] = Array.isArray(time) ? (time as Json[]).map(number) : [];
  return msOf(`${seconds}${String(nanoseconds).padStart(9, "0")}`, 6);
}

const javascriptIds = ({ traceId, spanId }: Detail) => ({ trace: idOf(traceId), id: idOf(spanId) });

export const javascriptSpans: SpanReader = (fields, placeOf) => {
  // The fields are nearly those of Zipkin, but the kind is a number.
  const kind = number(fields["kind"]);
  if (kind === null || !("traceId" in fields && "id" in fields && isRecord(fields["status"]))) return null;
  const { code, message } = fields["status"];
  return [
    withRest(
      {
        trace: idOf(fields["traceId"]),
        id: idOf(fields["id"]),
        parent: idOf(record(fields["parentSpanContext"])["spanId"] ?? fields["parentId"]),
        links: each(fields["links"], (link) => javascriptIds(record(link["context"]))),
        // This SDK has no number for "unspecified".
        kind: kindOf(kind + 1),
        name: text(fields["name"]) ?? "span",
        ...timesOf(fields["timestamp"], fields["duration"]),
        error: errorOf(code, message),
        attributes: attributesIn(fields["attributes"]),
        events: each(fields["events"], ({ name, time, attributes }) => ({
          name: text(name) ?? "event",
          at: msOfPair(time),
          attributes: attributesIn(attributes),
        })),
        resource: attributesIn(record(fields["resource"])["attributes"]),
        shared: false,
        place: placeOf(fields["id"]),
      },
      fields,
    ),
  ];
};

export const hasInspectedSpans = (printed: string): boolean =>
  /^ {2}id: '[\da-f]{16}',\s+kind: \d/m.test(printed);

const inspectedToken =
  /(['"`])((?:(?!\1)[^\\\n]|\\.)*)\1(?:\.\.\. \d+ more characters?)?|\[(?:Array|Object)\]|\.\.\. \d+ more items?|(?<![\w.])[A-Za-z_$][\w$]*:?/g;

function asJson(token: string, mark: string | undefined, inner: string | undefined): string {
  if (mark !== undefined) return `"${inner!.replaceAll(/\\x|\\.|"/g, (sign) => jsonEscapes[sign] ?? sign)}"`;
  if (token.endsWith(":")) return `"${token.slice(0, -1)}":`;
  return token === "undefined"
    ? "null"
    : token === "true" || token === "false" || token === "null"
      ? token
      : `"${token}"`;
}

const jsonEscapes: Readonly<Record<string, string>> = { "\\x": "\\u00", "\\'": "'", '"': '\\"' };

/** Finds the objects that Node has printed over several lines, in the notation of JavaScript. Nothing in them is run. */
export function* inspectedIn(
  printed: string,
  charsMax: number,
  onOtherLine: (offset: number) => void,
): Generator<Partial<Found> & { offset: number }> {
  let [offset, reached] = [-1, 0];
  const skipTo = (end: number) => {
    for (const { index } of printed.slice(reached, end).matchAll(/\S.*/g)) onOtherLine(reached + index);
  };
  for (const { 0: brace, index } of printed.matchAll(/^[{}](?=[ \t]*$)/gm)) {
    if (brace === "}" && offset !== -1) {
      skipTo(offset);
      reached = index + 1;
      // A text with line ends is printed as a sum of its lines.
      const lines = printed.slice(offset, Math.min(index + 1, offset + charsMax));
      const value = parseJson(lines.replaceAll(inspectedToken, asJson).replaceAll(/" \+\s+"/g, ""));
      yield value === undefined ? { offset } : { value, offset };
    }
    offset = brace === "{" ? index : -1;
  }
  skipTo(printed.length);
}
