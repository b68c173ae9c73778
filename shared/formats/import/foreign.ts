/**
 * Names the texts that people try to import and that Lightcone does not read. Each answer follows the name of the file,
 * and says what the file is and what to do. A wrong name is worse than none, so only distinct signs count.
 */
import { isHistory, onlyHistory } from "../../checks/reading/read-history.ts";
import {
  clusterFileAdvice,
  hasScenarioEnding,
  looksLikeClusterFile,
  looksLikeScenario,
  looksLikeSystemFile,
  systemFileAdvice,
} from "../../scenario/recognise.ts";
import { listed } from "../../text/listed.ts";
import { isRecord, text } from "../../events/detail.ts";
import type { Detail } from "../../events/event.ts";
import { behindSpace, scan } from "./json.ts";
import { valuesIn } from "./json-values.ts";
import { type InputFile, Problems } from "./problems.ts";
import { type Stream, wholeOf } from "./streams.ts";
import { each, record } from "./traces/fields.ts";
import { isMetricsOrLogs } from "./traces/otlp.ts";
import { isZipkin1 } from "./traces/zipkin.ts";

const throughCollector = (receiver: string) =>
  `send the spans to the ${receiver} receiver of an OpenTelemetry Collector, and import what its file exporter writes`;
const asOtlp = "export the spans as OTLP, for example with the file exporter of a Collector";
export const ownTrace =
  "open it at ui.perfetto.dev. If Lightcone wrote it, import the recording or its JSON Lines instead";
export const onlyMetricsOrLogs =
  "has metrics or logs of OpenTelemetry, but no spans: import a file from a pipeline of traces";
export const picture = "is a picture: import the recording, page or sketch that it shows";

const has = (value: Detail, ...names: string[]) => names.every((name) => name in value);
const hasItem = (list: Detail[string] | undefined, isIt: (item: Detail) => boolean) =>
  each(list, isIt).includes(true);

const shapes: readonly (readonly [isIt: (value: Detail) => boolean, is: string])[] = [
  [
    (value) => has(value, "process", "f") && /^:?(invoke|ok|fail|info)$/.test(text(value["type"]) ?? ""),
    onlyHistory,
  ],
  [isMetricsOrLogs, onlyMetricsOrLogs],
  [isZipkin1, "is a trace in version 1 of Zipkin's JSON: download it in version 2, from /api/v2/trace/ID"],
  [
    (value) => has(value, "traceEvents") || (has(value, "ph", "pid") && ("ts" in value || "args" in value)),
    `is a trace in Chrome's format, which is not imported: ${ownTrace}`,
  ],
  [
    (value) => has(record(value["log"]), "entries", "creator"),
    "is an HTTP archive (HAR), which has only the browser's side of each call: import a trace of the servers",
  ],
  [
    (value) =>
      hasItem(value["Traces"] ?? [value], (trace) => has(trace, "Segments")) ||
      (/^1-[\da-f]{8}-[\da-f]{24}$/.test(text(value["trace_id"]) ?? "") && has(value, "start_time")),
    `is a trace of AWS X-Ray, which is not imported: ${throughCollector("awsxray")}`,
  ],
  [
    (value) =>
      has(value, "trace_id", "span_id", "resource", "start") ||
      has(record(value["trace"]), "root_id") ||
      hasItem(value["data"], ({ type }) => type === "spans"),
    `is a trace of Datadog, which is not imported: ${throughCollector("datadog")}`,
  ],
  [
    (value) => has(value, "data", "total", "errors") && [value["data"] ?? []].flat().length === 0,
    "is a Jaeger response without a trace: search again, with a longer time range or another id",
  ],
  [
    (value) => hasItem(value["traces"], (trace) => has(trace, "traceID", "rootServiceName")),
    "is a search result of Tempo, which lists traces without their spans: download one from /api/traces/ID",
  ],
];

export const foreignValue = (value: Detail): string | null =>
  shapes.find(([isIt]) => isIt(value))?.[1] ?? null;

const signs: readonly (readonly [RegExp, string])[] = [
  [
    /^Activity\.TraceId: /m,
    `is the output of the console exporter for .NET, which is not imported: ${asOtlp}`,
  ],
  [
    /' : [\da-f]{32} [\da-f]{16} [A-Z]+ \[tracer: /,
    "is the output of Java's logging exporter, which has no times or parents: set OTEL_TRACES_EXPORTER=logging-otlp",
  ],
  [
    /\b(Traces|TracesExporter)\t\{.{0,600}"#?spans": \d/,
    "is a log of a Collector that only counts the spans: use its file exporter, or give its debug exporter verbosity: detailed",
  ],
  [/^\s*(<\?xml[^>]*>\s*)?(<!--[^>]*>\s*)?(<!DOCTYPE svg[^>]*>\s*)?<svg\b/, picture],
  [
    /^\s*@startuml\b/,
    "is a diagram of PlantUML, which is not imported: write it as a sketch, or as a sequenceDiagram of Mermaid",
  ],
];

const table = /^("?[A-Za-z_][\w .-]{0,60}"?)(?:([,;\t])"?[A-Za-z_][\w .-]{0,60}"?){2,}\r?\n.*\2/;
const headChars = 2 ** 16;

export function foreignText({ name, text }: InputFile, streams: readonly Stream[]): string | null {
  const head = text.slice(0, headChars);
  if (looksLikeScenario(head))
    return "is a scenario, not a recording: play it with lightcone simulate or lightcone run";
  if (looksLikeClusterFile(head)) return `is ${clusterFileAdvice}`;
  if (hasScenarioEnding(name) && looksLikeSystemFile(head)) return `is ${systemFileAdvice}`;
  if (hasScenarioEnding(name))
    return "is YAML, not a recording: if it is a scenario, play it with lightcone simulate or lightcone run";
  if (isHistory(text)) return onlyHistory;
  const heads = streams.slice(0, 100).map((stream) => stream.text.slice(0, headChars));
  const known = signs.find(([sign]) => heads.some((one) => sign.test(one)))?.[1];
  if (known !== undefined) return known;
  return /\.[ct]sv(\.gz)?$/i.test(name) || table.test(head)
    ? 'is a table (CSV): write each row as a line of JSON with "node" and "name", or give a pattern'
    : null;
}

const keysMax = 8;

/** Describes a file that is nothing but valid JSON, and has no value of a known shape; null for other files. */
export function unknownJson(file: InputFile): string | null {
  for (let at = behindSpace(file.text, 0); at < file.text.length;) {
    const { isWhole, end } = scan(file.text, at);
    if (!isWhole) return null;
    at = behindSpace(file.text, end);
  }
  const search = { stream: wholeOf(file), dividedAt: new Set<string>(), charsMax: headChars };
  const first = valuesIn({ ...search, problems: new Problems() }).find(({ value }) => isRecord(value));
  const keys = Object.keys(record(first?.value)).map((key) => JSON.stringify(key.slice(0, 40)));
  if (keys.length === 0) return "is valid JSON, but has no object with keys";
  const named = keys.length > keysMax ? [...keys.slice(0, keysMax), `${keys.length - keysMax} more`] : keys;
  return `is valid JSON of an unknown shape, with the ${keys.length === 1 ? "key" : "keys"} ${listed(named)}`;
}
