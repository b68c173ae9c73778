/** Reads the spans that the debug exporter of OpenTelemetry's Collector prints with `verbosity: detailed`. */
import type { Detail, Json } from "../../../events/event.ts";
import { parseJson } from "../json.ts";
import type { Problems } from "../problems.ts";
import type { Span } from "../spans/span.ts";
import type { Stream } from "../streams.ts";
import { attributesOf, errorOf, idOf, kindOf, msOfDate } from "./fields.ts";
import { notOfSpan, omissions, otherSignals } from "./omissions.ts";

export const hasDebugSpans = (printed: string): boolean => /^Span #\d+\s+Trace ID +:/m.test(printed);

/** A heading with the lines below it. */
interface Block {
  readonly heading: string;
  readonly offset: number;
  readonly fields: Map<string, string>;
  readonly attributes: [string, Json][];
}

const line =
  /^(?:(?<heading>Resource|Span|SpanEvent|SpanLink|ScopeSpans|ScopeLogs|ScopeMetrics|InstrumentationLibrary\w*)(?: #\d| attributes:| labels:).*|(?<indent> +(?:-> )?)(?<name>[^\s:][^\n:]*): ?(?<value>.*))/gm;

const isOtherSignal = ({ heading }: Block) => /(Logs|Metrics)$/.test(heading);

/** The lines that only frame the blocks, and those in which the exporter counts them. */
const frame =
  /^\s*(?:Attributes:|Events:|Links:|\w+ SchemaURL:|InstrumentationScope|\{"(?:otelcol|kind|resource))|\bResource(?:Spans|Logs?|Metrics) #\d|\t(?:Traces|TracesExporter)\t/;

function* blocksOf(stream: Stream, problems: Problems): Generator<Block> {
  const printed = stream.text;
  let reached = 0;
  const skipTo = (end: number) => {
    if (!isOtherSignal(block))
      for (const { 0: other, index } of printed.slice(reached, end).matchAll(/(?<=^|\n)[^\S\n]*\S.*/g))
        if (!frame.test(other.replaceAll("\u00a0", " ")))
          problems.add(stream.placeAt(reached + index), notOfSpan);
  };
  let block: Block = { heading: "", offset: 0, fields: new Map(), attributes: [] };
  for (const { 0: whole, groups, index: offset } of printed.matchAll(line)) {
    skipTo(offset);
    reached = offset + whole.length;
    const { heading, indent = "", name: label = "", value = "" } = groups!;
    // A text that was copied from a web page may have no-break spaces.
    const name = label.replaceAll(/\s/g, " ").trim();
    const [, type, written] =
      /^(Str(?:ing)?|Int|Double|Bool|Slice|Map|Bytes|Empty)\((.*?)\)?$/i.exec(value.trimEnd()) ?? [];
    if (heading !== undefined) {
      yield block;
      block = { heading, offset, fields: new Map(), attributes: [] };
    } else if (type !== undefined && indent.endsWith("-> "))
      block.attributes.push([name, /^str/i.test(type) ? written! : (parseJson(written!) ?? written!)]);
    else if (!block.fields.has(name)) block.fields.set(name, value.trim());
  }
  skipTo(printed.length);
  yield block;
}

/** Go prints a time as "2025-01-31 12:00:00.25 +0000 UTC". */
const timeIn = ({ fields }: Block, name: string) => msOfDate(fields.get(name)?.replace(/ [A-Z]+$/, ""));
const idsIn = ({ fields }: Block) => ({ trace: idOf(fields.get("Trace ID")), id: idOf(fields.get("ID")) });
const hasDropped = ({ fields }: Block) =>
  fields.entries().some(([name, count]) => name.startsWith("Dropped") && Number(count) > 0);

function spanOf([block, ...parts]: readonly [Block, ...Block[]], resource: Detail, stream: Stream): Span {
  const { fields } = block;
  return {
    ...idsIn(block),
    parent: idOf(fields.get("Parent ID")),
    links: parts.filter(({ heading }) => heading === "SpanLink").map(idsIn),
    kind: kindOf(fields.get("Kind")),
    name: fields.get("Name") || "span",
    start: timeIn(block, "Start time"),
    end: timeIn(block, "End time"),
    error: errorOf(fields.get("Status code"), fields.get("Status message")),
    attributes: attributesOf(block.attributes),
    events: parts
      .filter(({ heading }) => heading === "SpanEvent")
      .map((event) => ({
        name: event.fields.get("Name") || "event",
        at: timeIn(event, "Timestamp"),
        attributes: attributesOf(event.attributes),
      })),
    resource,
    shared: false,
    omitted: [
      ...([block, ...parts].some(hasDropped) ? [omissions.dropped] : []),
      ...(parts.some(({ heading, attributes }) => heading === "SpanLink" && attributes.length > 0)
        ? [omissions.linkAttributes]
        : []),
    ],
    place: stream.placeAt(block.offset),
  };
}

export function* debugSpans(stream: Stream, problems: Problems): Generator<Span> {
  let resource: Detail = {};
  let span: [Block, ...Block[]] | null = null;
  for (const block of blocksOf(stream, problems)) {
    if (isOtherSignal(block)) problems.add(stream.placeAt(block.offset), otherSignals);
    if (block.heading === "SpanEvent" || block.heading === "SpanLink") {
      span?.push(block);
      continue;
    }
    if (span !== null) yield spanOf(span, resource, stream);
    span = block.heading === "Span" ? [block] : null;
    if (block.heading === "Resource") resource = attributesOf(block.attributes);
  }
  if (span !== null) yield spanOf(span, resource, stream);
}
