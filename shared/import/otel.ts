/**
 * Reads spans in OpenTelemetry's OTLP JSON: one document, or one on each line as the Collector writes them.
 *
 * Each instance of a service is a node, and a span is two steps on it, its start and its end. A span starts after its
 * parent and the spans that it links to have started. The answer of a server span reaches the end of its parent, unless
 * the parent was shorter: then it did not wait for the answer.
 */
import { eventAttribute } from "../export/otel.ts";
import { isRecord, number, text } from "../trace/detail.ts";
import type { Detail, Json } from "../trace/event.ts";
import { ownDrafts } from "./events.ts";
import { brokenPlace, jsonLinesOf, parseJson } from "./json.ts";
import { type InputFile, type Place, type Problems, refusal } from "./problems.ts";
import type { Draft } from "./settle.ts";
import { draftsOf, type Step } from "./steps.ts";
import { shifted } from "./time.ts";

interface Span {
  readonly fields: Detail;
  readonly attributes: Detail;
  readonly host: string;
  readonly place: Place;
}

const record = (value: Json | undefined): Detail => (isRecord(value) ? value : {});
const records = (value: Json | undefined): Detail[] => (Array.isArray(value) ? value.filter(isRecord) : []);

export function spanDrafts(files: readonly InputFile[], problems: Problems): Draft[] {
  const spans = files.flatMap((file) => [...spansOf(file, problems)]);
  if (!spans.every(({ attributes }) => eventAttribute in attributes))
    return draftsOf(stepsOf(spans, problems));
  return ownDrafts(
    spans.map(({ attributes, place }) => [parseJson(text(attributes[eventAttribute]) ?? ""), place] as const),
    problems,
  );
}

function documentsOf(file: InputFile, problems: Problems): Detail[] {
  const whole = parseJson(file.text);
  if (whole !== undefined) return records([whole].flat());
  if (parseJson(/\S.*/.exec(file.text)![0]) === undefined)
    throw refusal(brokenPlace(file.text, { file, offset: 0 }), "the file is not valid JSON from here on");
  return [...jsonLinesOf(file, problems)].map(([value]) => record(value));
}

function* spansOf(file: InputFile, problems: Problems): Generator<Span> {
  for (const outer of documentsOf(file, problems)) {
    // The query APIs of Jaeger and Tempo wrap the document.
    const document = record(outer["result"] ?? outer["trace"] ?? outer);
    for (const group of records(document["resourceSpans"] ?? document["batches"])) {
      const resource = attributesOf(record(group["resource"]));
      const host = [
        text(resource["service.name"]) ?? "unknown_service",
        text(resource["service.instance.id"]) ?? [],
      ]
        .flat()
        .join("-");
      for (const scope of records(group["scopeSpans"] ?? group["instrumentationLibrarySpans"]))
        for (const fields of records(scope["spans"]))
          yield { fields, attributes: attributesOf(fields), host, place: placeOf(file, fields["spanId"]) };
    }
  }
}

/** JSON.parse keeps no positions, so a span is searched by its id when it has a problem. */
const placeOf = (file: InputFile, id: Json | undefined): Place => ({
  file,
  get offset() {
    return file.text.matchAll(/"spanId"\s*:\s*"([^"]*)"/g).find(([, each]) => each === id)?.index ?? 0;
  },
});

const valueOf = (wrapped: Json | undefined): Json => {
  const [value = null] = Object.values(record(wrapped));
  return typeof value === "object" ? JSON.stringify(value) : value;
};

function attributesOf({ attributes }: Detail): Detail {
  return Object.fromEntries(records(attributes).map(({ key, value }) => [text(key) ?? "", valueOf(value)]));
}

const base64Signs = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

/** OTLP writes ids in hexadecimal, but some servers answer in base64. */
function hexOf(value: Json | undefined): string {
  const id = text(value) ?? "";
  if (!/^[A-Za-z0-9+/]{1,64}=+$/.test(id)) return id.toLowerCase();
  const bits = id.replaceAll(/./g, (sign) =>
    sign === "=" ? "" : base64Signs.indexOf(sign).toString(2).padStart(6, "0"),
  );
  return (bits.match(/.{8}/g) ?? [])
    .map((byte) => Number.parseInt(byte, 2).toString(16).padStart(2, "0"))
    .join("");
}

const keyOf = (fields: Detail, name = "spanId") => `${hexOf(fields["traceId"])} ${hexOf(fields[name])}`;

function msOf(nanoseconds: Json | undefined): number {
  const ms = shifted(String(number(nanoseconds) ?? text(nanoseconds)), -6);
  return ms > 0 && ms < 1e14 ? ms : Number.NaN;
}

function stepsOf(spans: readonly Span[], problems: Problems): Step[] {
  const known = new Map<string, { readonly fields: Detail; readonly start: Step; readonly end: Step }>();
  const steps: Step[] = [];
  for (const { fields, attributes, host, place } of spans) {
    const [from, name] = [msOf(fields["startTimeUnixNano"]), text(fields["name"]) ?? "span"];
    const ids = { trace: hexOf(fields["traceId"]), span: hexOf(fields["spanId"]) };
    const add = (words: string, time: Json | undefined, detail: Detail): Step => {
      const at = Math.max(from, msOf(time) || from);
      steps.push({ host, text: words, at, clock: null, detail: { ...detail, ...ids }, place, causes: [] });
      return steps.at(-1)!;
    };
    if (Number.isNaN(from) || ids.span === "")
      problems.add(place, "a span has no valid spanId or startTimeUnixNano and was left out");
    else if (known.has(keyOf(fields))) problems.add(place, "the span is in the file twice and was kept once");
    else {
      const start = add(name, fields["startTimeUnixNano"], attributes);
      for (const event of records(fields["events"]))
        add(text(event["name"]) ?? "event", event["timeUnixNano"], attributesOf(event));
      const { code, message } = record(fields["status"]);
      const failure =
        Number(code) === 2 || code === "STATUS_CODE_ERROR" ? { error: text(message) ?? true } : {};
      known.set(keyOf(fields), {
        fields,
        start,
        end: add(`end of ${name}`, fields["endTimeUnixNano"], failure),
      });
    }
  }
  for (const { fields, start, end } of known.values()) {
    const parent = known.get(keyOf(fields, "parentSpanId"));
    if (parent === undefined && /[^0]/.test(hexOf(fields["parentSpanId"])))
      problems.add(start.place, "the parent of the span is missing");
    for (const cause of new Set([parent, ...records(fields["links"]).map((link) => known.get(keyOf(link)))]))
      if (cause !== undefined && cause.start.host !== start.host) start.causes.push(cause.start);
    const isServer = Number(fields["kind"]) === 2 || fields["kind"] === "SPAN_KIND_SERVER";
    if (!isServer || parent === undefined || parent.end.host === end.host) continue;
    if (end.at - start.at <= parent.end.at - parent.start.at) parent.end.causes.push(end);
  }
  return steps.sort((a, b) => a.at - b.at);
}
