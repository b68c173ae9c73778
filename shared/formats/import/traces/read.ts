/** Reads the spans in files of any trace format. Each value tells its own format, so one run may mix them. */
import { eventAttribute } from "../../export/otel.ts";
import { memoise } from "../../../memoise.ts";
import { isRecord, text } from "../../../events/detail.ts";
import type { Detail, Json } from "../../../events/event.ts";
import { ownDrafts } from "../events.ts";
import { parseJson } from "../json.ts";
import { valuesIn } from "../json-values.ts";
import type { InputFile, FileLocation, Problems } from "../problems.ts";
import { bytesOf, eventBytes, type MemoryBudget } from "../room.ts";
import type { Draft } from "../settle.ts";
import { draftsOfSpans } from "../spans/drafts.ts";
import { none, type Span, type SpanId } from "../spans/span.ts";
import type { Stream } from "../streams.ts";
import { debugSpans, hasDebugSpans } from "./collector-debug.ts";
import { goSpans, hasInspectedSpans, inspectedIn, javascriptSpans, pythonSpans } from "./console.ts";
import { each, type PlaceOf, record } from "./fields.ts";
import { jaegerPath, jaegerSpans } from "./jaeger.ts";
import { hasStrangeItems, notOfSpan, omissions, otherSignals } from "./omissions.ts";
import { documentsIn } from "./otlp-protobuf.ts";
import { isMetricsOrLogs, otlpPath, otlpSpans } from "./otlp.ts";
import { zipkinSpans } from "./zipkin.ts";

const readers = [otlpSpans, jaegerSpans, javascriptSpans, zipkinSpans, pythonSpans, goSpans];

/** The fields that lead from a document of any format to its spans. */
export const pathsToSpans: ReadonlySet<string> = new Set([...otlpPath, ...jaegerPath]);

/** Returns null for a value that has the shape of no trace format. */
export function spansIn(value: Json | undefined, placeOf: PlaceOf): Span[] | null {
  if (!isRecord(value)) return null;
  for (const read of readers) {
    const spans = read(value, placeOf);
    if (spans !== null) return spans;
  }
  // A logger that writes JSON has what the exporter printed as a text.
  const message = text(value["message"] ?? value["msg"]);
  return message?.startsWith('{"') === true ? spansIn(parseJson(message), placeOf) : null;
}

/** Whether it has spans in a notation other than JSON. */
export const hasPrintedSpans = ({ text }: Stream): boolean => hasDebugSpans(text) || hasInspectedSpans(text);

export function traceDrafts(streams: readonly Stream[], room: MemoryBudget, problems: Problems): Draft[] {
  const repeated = new Repeated();
  const sources = streams.map((stream) =>
    spansOf(stream, room.valueCharsMax, problems).map((span) => repeated.shareIn(span)),
  );
  const spans = room.take(sources, (span) => bytesOfSpan(span) + repeated.newBytes(), problems).flat();
  if (!spans.every(({ attributes }) => eventAttribute in attributes)) {
    for (const { omitted = none, place } of spans) for (const note of omitted) problems.add(place, note);
    return draftsOfSpans(spans, problems);
  }
  return ownDrafts(
    spans.map(({ attributes, place }) => ({
      value: parseJson(text(attributes[eventAttribute]) ?? ""),
      place,
    })),
    problems,
  );
}

function* spansOf(stream: Stream, charsMax: number, problems: Problems): Generator<Span> {
  if (hasDebugSpans(stream.text)) return yield* debugSpans(stream, problems);
  const report = (offset: number, message: string) => problems.add(stream.placeAt(offset), message);
  const { file } = stream.placeAt(0);
  const found =
    file.bytes !== undefined
      ? documentsIn(file, charsMax, report)
      : hasInspectedSpans(stream.text)
        ? inspectedIn(stream.text, charsMax, (offset) => report(offset, notOfSpan))
        : valuesIn({ stream, dividedAt: pathsToSpans, charsMax, problems });
  for (const { value, offset } of found) {
    const spans = spansIn(value, (id) => new SpanPlace(stream, offset, text(id) ?? ""));
    if (isRecord(value) && isMetricsOrLogs(value)) report(offset, otherSignals);
    else if (spans === null) report(offset, "the value is not a span of a known format and was left out");
    if (spans === null) continue;
    if (hasStrangeItems(value, pathsToSpans)) report(offset, omissions.notSpans);
    if (each(record(value)["errors"], Boolean).length > 0) report(offset, omissions.serverErrors);
    yield* spans.map((span) => inContainer(span, stream.container));
  }
}

/** The replicas of a service may differ in nothing but the container that printed their spans. */
const inContainer = (span: Span, container: string): Span =>
  container === "" ? span : { ...span, resource: { "container.name": container, ...span.resource } };

/** A span is its start, its end and its events. Each link can add a send and a receive. */
function bytesOfSpan({ name, attributes, events, links }: Span): number {
  let bytes = (3 + 2 * links.length) * eventBytes + 2 * bytesOf(name) + bytesOf(attributes);
  for (const event of events) bytes += eventBytes + bytesOf(event.name) + bytesOf(event.attributes);
  return bytes;
}

const textOf = memoise((resource: Detail) => JSON.stringify(resource));

/** Makes one of the resources and trace ids that many spans repeat. */
class Repeated {
  readonly #resources = new Map<string, Detail>();
  readonly #traces = new Map<string, string>();
  #newBytes = 0;

  shareIn(span: Span): Span {
    const key = textOf(span.resource);
    if (!this.#resources.has(key)) {
      this.#resources.set(key, span.resource);
      this.#newBytes += bytesOf(key) + bytesOf(span.resource);
    }
    const links = span.links.map((link) => ({ trace: this.#traceOf(link), id: link.id }));
    const resource = this.#resources.get(key)!;
    return { ...span, trace: this.#traceOf(span), resource, ...(links.length > 0 && { links }) };
  }

  /** What the resources take that were added since the last call. */
  newBytes(): number {
    const bytes = this.#newBytes;
    this.#newBytes = 0;
    return bytes;
  }

  /** Jaeger and Zipkin leave out the zeros at the beginning, which OTLP writes. The first spelling counts. */
  #traceOf({ trace }: SpanId): string {
    const key = trace.replace(/^0+/, "");
    if (!this.#traces.has(key)) this.#traces.set(key, trace);
    return this.#traces.get(key)!;
  }
}

/** JSON.parse keeps no positions, so a span is searched by its id when it has a problem. */
class SpanPlace implements FileLocation {
  readonly #stream: Stream;
  /** Where the value with the span begins. */
  readonly #from: number;
  readonly #id: string;

  constructor(stream: Stream, from: number, id: string) {
    this.#stream = stream;
    this.#from = from;
    this.#id = id;
  }

  get file(): InputFile {
    return this.#stream.placeAt(this.#from).file;
  }

  get offset(): number {
    const ids = this.#stream.text.slice(this.#from).matchAll(/"(?:span_?)?id"\s*:\s*"([^"]*)"/gi);
    return this.#stream.placeAt(this.#from + (ids.find(([, id]) => id === this.#id)?.index ?? 0)).offset;
  }
}
