/** What a file is taken for, and that each format of traces tells the same story. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { Execution } from "../../../../shared/formats/import/execution.ts";
import { readExecutions } from "../../../../shared/formats/import/read.ts";
import { MemoryBudget } from "../../../../shared/formats/import/room.ts";

const sample = (name: string) => readFileSync(join(import.meta.dirname, "../../../samples", name), "utf8");

function inTime(work: () => void): boolean {
  work();
  return true;
}

const readFiles = (files: Readonly<Record<string, string>>, room = new MemoryBudget()) =>
  readExecutions(
    Object.entries(files).map(([name, text]) => ({ name, text })),
    { inTime, room },
  )[0]!;
const read = (text: string, room?: MemoryBudget) => readFiles({ in: text }, room);

const storyOf = ({ events }: Execution) =>
  events.map(({ node, type, name, at }) => `${at - 1735732800000} ${node} ${type} ${name}`);
const detailsOf = ({ events }: Execution, name: string) =>
  events.find((event) => event.name === name)?.detail;

const call = [
  "0 shop send call bank",
  "5 bank receive charge card",
  "15 bank send end of charge card",
  "20 shop receive end of call bank",
];
const otlp = sample("two-spans.otlp.json");
const otlpLines = otlp.trim().split("\n") as [string, string];
const python = sample("python-console.json");
const jaeger = JSON.parse(sample("jaeger-download.json")) as {
  data: [{ spans: object[]; processes: object }];
};
const zipkin = JSON.parse(sample("zipkin.json")) as [object, object];
const eachLine = (text: string, frame: (line: string) => string) =>
  text.trimEnd().split("\n").map(frame).join("\n");

describe("a call and its answer", () => {
  it.each([
    "two-spans.otlp.json",
    "jaeger-download.json",
    "zipkin.json",
    "python-console.json",
    "metrics-first.otlp.json",
    "without-wrapper.otlp.json",
    "through-jq.otlp.json",
  ])("are read from %s", (name) => {
    expect(storyOf(read(sample(name)))).toEqual(call);
    expect(storyOf(read(sample(name).replaceAll("\n", "\r\n")))).toEqual(call);
  });

  const [trace] = jaeger.data;
  const time = "2025-01-01T12:00:01.123456789Z";
  it.each(
    Object.entries({
      "a list of documents": `[${otlpLines.join(",")}]`,
      "documents without line ends": otlpLines.join(""),
      "fields in snake_case": otlp.replaceAll(/"[a-z]+[A-Z]\w*":/g, (name) =>
        name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`),
      ),
      "kinds as names": otlp
        .replace('"kind":3', '"kind":"SPAN_KIND_CLIENT"')
        .replace('"kind":2', '"kind":"Server"'),
      "times as numbers": otlp.replaceAll(/"(\d{19})"/g, "$1"),
      "Tempo's answer": eachLine(otlp, (line) => `{"trace":${line},"metrics":{}}`),
      "Grafana's download": otlp
        .replaceAll("resourceSpans", "batches")
        .replaceAll("scopeSpans", "instrumentationLibrarySpans"),
      "Java's logger": eachLine(
        sample("without-wrapper.otlp.json"),
        (line) => `[otel.javaagent 12:00] [main] INFO - ${line}`,
      ),
      "a logger that writes JSON": eachLine(otlp, (message) => JSON.stringify({ level: "INFO", message })),
      "one trace of Jaeger": JSON.stringify(trace),
      "Jaeger's ids without zeros": JSON.stringify(jaeger).replace(
        '"spanID":"0000000000000001"',
        '"spanID":"1"',
      ),
      "Zipkin's list of traces": JSON.stringify([zipkin]),
      "Zipkin's spans in lines": zipkin.map((span) => JSON.stringify(span)).join("\n"),
      "kubectl logs --timestamps": eachLine(python, (line) => `${time} ${line}`),
      "docker compose logs in colour": eachLine(python, (line) => `\x1b[36mapp-1  |\x1b[0m ${line}`),
      "jq in colour": python.replaceAll(/"\w+"(?=:)/g, "\x1b[34;1m$&\x1b[0m"),
      "the journal of systemd": eachLine(python, (line) => `Jan 01 12:00:01 host python[7]: ${line}`),
      "Docker's log file": eachLine(python, (line) =>
        JSON.stringify({ log: `${line}\n`, stream: "stdout", time }),
      ),
      "a runtime that divides lines": eachLine(
        otlp,
        (line) => `${time} stdout P ${line.slice(0, 99)}\n${time} stdout F ${line.slice(99)}`,
      ),
    }),
  )("are read from %s", (_, text) => {
    expect(storyOf(read(text))).toEqual(call);
    expect(read(text).notes).toEqual([]);
  });

  it("are read from containers whose lines alternate, and a note has the line of the file", () => {
    const [bank = [], shop = []] = python.split(/^(?=\{)/m).map((span) => span.trimEnd().split("\n"));
    const lines = bank.flatMap((line, index) => [`bank  | ${line}`, `shop  | ${shop[index]}`]);
    const found = read([...lines, "shop  | Bye"].join("\n"));
    expect(storyOf(found)).toEqual(call);
    expect(found.notes).toEqual([
      `in, line ${lines.length + 1}, column 9: the line holds no JSON object and was left out.`,
    ]);
  });

  it("are read behind any amount of other lines", () => {
    const noise = '{"level":"info","node":"a","msg":"ready"}\nlistening {port 80}\n'.repeat(500);
    expect(storyOf(read(noise + python))).toEqual(call);
  });

  it("may be in files of different formats, with a short trace id in one, beside a file of metrics", () => {
    const files = {
      metrics: '{"resourceMetrics":[]}',
      shop: JSON.stringify([{ ...zipkin[0], traceId: "0000000000abc001" }]),
      bank: otlpLines[1],
    };
    expect(storyOf(readFiles(files))).toEqual(call);
    expect(readFiles(files).notes).toEqual(["metrics, line 1, column 1: metrics and logs are not imported."]);
  });
});

describe("status, attributes and events", () => {
  const failed = [...call.slice(0, 2), "8 bank local card checked", ...call.slice(2)];
  // Jaeger, zipkin-js and the SDKs for JavaScript and Python have written their samples.
  it.each([
    "jaeger-api.json",
    "zipkin-js.json",
    "javascript-sdk.otlp.json",
    "javascript-sdk.zipkin.json",
    "javascript-console.log",
    "python-console.log",
    "go-console.log",
    "collector-debug.log",
  ])("are read from %s", (name) => {
    const found = read(sample(name));
    expect(storyOf(found)).toEqual(failed);
    expect(storyOf(read(sample(name).replaceAll("\n", "\r\n")))).toEqual(failed);
    expect(Number(detailsOf(found, "charge card")?.["amount"])).toBe(12.5);
    expect(detailsOf(found, "end of charge card")).toMatchObject({ error: "card refused" });
  });

  it.each(["javascript-sdk.otlp.json", "javascript-console.log"])("keep lists and odd texts in %s", (name) =>
    expect(detailsOf(read(sample(name)), "call bank")).toMatchObject({
      items: ["tea", "milk"],
      note: 'it\'s "urgent": {a: 1}\nsecond line',
    }),
  );

  it("are read from the OTLP that Jaeger answers, with ids in base64", () =>
    expect(storyOf(read(sample("jaeger-api.otlp.json")))).toEqual(failed));

  it("are read from a Collector's log that was copied from a web page", () => {
    const copied = sample("collector-debug.log").replaceAll("Status message", "Status\u00a0message");
    expect(read(copied).events).toEqual(read(sample("collector-debug.log")).events);
  });

  it("are read from a span of Jaeger that has no name", () =>
    expect(read(sample("jaeger-api.json").replace('"operationName":"call bank",', "")).events).toHaveLength(
      5,
    ));

  it("keep the nested values of OTLP", () => {
    const value = {
      kvlistValue: { values: [{ key: "ids", value: { arrayValue: { values: [{ intValue: "7" }] } } }] },
    };
    const text = otlp.replace(
      '"kind":3',
      `"kind":3,"attributes":${JSON.stringify([{ key: "cart", value }])}`,
    );
    expect(detailsOf(read(text), "call bank")).toMatchObject({ cart: { ids: [7] } });
  });

  it.each([
    [{ error: true }, true],
    [{ "otel.status_code": "ERROR", "otel.status_description": "card refused" }, "card refused"],
    [{ error: false }, undefined],
  ])("are read from Jaeger's logs and its tags %j", (tags, error) => {
    const [{ spans, processes }] = jaeger.data;
    const server = {
      ...spans[1],
      tags: Object.entries({ "span.kind": "server", ...tags }).map(([key, value]) => ({ key, value })),
      logs: [{ timestamp: 1735732800008000, fields: [{ key: "event", value: "card checked" }] }],
    };
    const found = read(JSON.stringify({ data: [{ spans: [spans[0], server], processes }] }));
    expect(storyOf(found)).toEqual(failed);
    expect(detailsOf(found, "end of charge card")?.["error"]).toBe(error);
  });
});

describe("what is not imported", () => {
  const inSpan = (fields: string) => otlp.replace('"kind":3', `"kind":3,${fields}`);
  const link = `{"traceId":"${"ab".repeat(16)}","spanId":"${"cd".repeat(8)}"}`;
  const [debug, inspected] = [sample("collector-debug.log"), sample("javascript-console.log")];
  it.each([
    [inSpan(`"links":[${link},${link}]`), "and 1 more: the span links to a span that is missing"],
    [sample("every-field.otlp.json"), "the attributes of links are not imported"],
    [inSpan('"droppedEventsCount":2'), "the program has dropped attributes, events or links"],
    [inSpan('"events":["retry"]'), "have an unknown shape and were left out"],
    [inSpan('"attributes":"a=1"'), "have an unknown shape and were left out"],
    [otlp.replace('"spans":[', '"spans":[7,'), "an item in a list of spans"],
    [otlp.replace("{", '{"resourceLogs":[{}],'), "metrics and logs are not imported"],
    [JSON.stringify(jaeger).replace('"spans":[', '"spans":[{"name":"x"},'), "a span has no valid id"],
    [JSON.stringify({ ...jaeger, errors: [{ code: 404 }] }), "the server's response lists errors"],
    [`${debug}ScopeLogs #0\nLogRecord #0\nBody: Str(ready)\n`, "metrics and logs are not imported"],
    [`Starting\n${debug}Stopping\n`, "line 1, column 1 and 1 more: the line is not a part of a span"],
    [debug.replace("Count: 0", "Count: 3"), "the program has dropped"],
    [`Starting\n${inspected}Stopping\n`, "line 1, column 1 and 1 more: the line is not a part of a span"],
  ])("is reported (%#)", (text, note) =>
    expect(read(text).notes).toContainEqual(expect.stringContaining(note)),
  );

  it("is nothing in a Collector's log that has only spans", () => expect(read(debug).notes).toEqual([]));

  it("is not a field that only some writers have", () => {
    const { events, notes } = read(inSpan('"traceState":"a=1","attributes":{"amount":5}'));
    expect([events[0]!.detail, notes]).toMatchObject([{ traceState: "a=1", amount: 5 }, []]);
    expect(detailsOf(read(sample("every-field.otlp.json")), "call bank")?.["scope"]).toEqual({
      name: "checkout",
      version: "1.2",
    });
    const old = otlp.replaceAll('"scopeSpans"', '"scopeSpans":[],"instrumentationLibrarySpans"');
    expect(storyOf(read(old))).toEqual(call);
  });

  it("is named if it is an empty file", () =>
    expect(readFiles({ a: otlp, b: "\n" }).notes).toEqual(["b is empty."]));
});

describe("a log with vector clocks", () => {
  const log = sample("description-is-json.log");
  it.each([
    log,
    log.replace('"op"', '"name"'),
    log.replace(/^\{.*/m, otlpLines[0]),
    log.replaceAll(/(.*)\n(.*)\n/g, "$2\n$1\n").replace("Initialization Complete", '{"node":"a","name":"b"}'),
  ])("stays one when a description is JSON (%#)", (text) => {
    expect(read(text).events.map(({ node, clock }) => [node, clock])).toEqual([
      ["shop", { shop: 1 }],
      ["shop", { shop: 2 }],
      ["bank", { bank: 1, shop: 2 }],
    ]);
  });
});

describe("a file that is not read", () => {
  it.each([
    [
      sample("write-then-read.edn"),
      "is a history, which has operations but no messages: drop it on the window, or check it with lightcone check",
    ],
    ['{"process":0,"type":"invoke","f":"read","node":"a","name":"first"}', "is a history"],
    [sample("history.txt"), "is a history"],
    ["[{:process 0,\n  :type :invoke, :f :read}]", "is a history"],
    ['{"process":0,"type":"invoke","f":"read","node":"node-1"}', "is a history"],
    [sample("metrics-first.otlp.json").split("\n")[0]!, "has metrics or logs of OpenTelemetry, but no spans"],
    ['{"resourceLogs":[{"scopeLogs":[]}]}', "has metrics or logs"],
    [sample("zipkin-js-v1.json"), "is a trace in version 1 of Zipkin's"],
    ['{"traceEvents":[{"ph":"X","name":"a"}]}', "is a trace in Chrome's format"],
    ['[{"name":"a","ph":"B","pid":1,"ts":5},\n', "is a trace in Chrome's format"],
    ['{"log":{"version":"1.2","creator":{},"entries":[]}}', "is an HTTP archive (HAR)"],
    [
      '[[{"trace_id":1,"span_id":2,"name":"a","resource":"/","service":"s","start":1}]]',
      "is a trace of Datadog",
    ],
    ['{"Traces":[{"Id":"1","Segments":[{"Document":"{}"}]}]}', "is a trace of AWS X-Ray"],
    ['{"data":null,"total":0,"errors":[{"code":404}]}', "is a Jaeger response without a trace"],
    ['{"traces":[{"traceID":"a1","rootServiceName":"shop"}]}', "is a search result of Tempo"],
    ["Activity.TraceId:  a1\nActivity.SpanId:  a1\n", "is the output of the console exporter for .NET"],
    [sample("collector-debug.log").split("\n")[0]!, "is a log of a Collector that only counts the spans"],
    ["time;node;name\n1;shop;order\n", "is a table (CSV)"],
    ['<?xml version="1.0"?>\n<svg></svg>', "is a picture"],
    ["# Three copies\nreplication:\n  factor: 3\nstorage: { log: file }\n", "is a cluster file"],
    ['{"replication":{"factor":3}}', "is a cluster file"],
    [sample("write-then-read.yaml"), "is a scenario"],
    [
      '{"data":[{"id":1}],"batches":[1]}',
      'is valid JSON of an unknown shape, with the keys "data" and "batches".',
    ],
    ["[1, 2]", "is valid JSON, but has no object with keys."],
  ])("%# is named for what it is", (text, is) => expect(() => read(text)).toThrow(`in ${is}`));

  it("is named among files that are read", () => {
    expect(() => readFiles({ a: otlp, b: sample("history.txt") })).toThrow("b is a history");
    expect(() => readFiles({ a: otlp, b: sample("own-words.log") })).toThrow(
      "b has another format than a, a log with vector clocks and not a trace",
    );
  });

  it.each(["[INFO] started\n", "Hello, dear diary\nToday, nothing\n", '{main} up {"port": 80}\n'])(
    "gets no wrong name: %j",
    (text) => expect(() => read(text)).toThrow("No event was found in in. For a log with vector clocks"),
  );
});

describe("an input that is cut", () => {
  it("keeps the whole spans of a document, wherever it ends", () => {
    for (const name of ["through-jq.otlp.json", "jaeger-download.json", "zipkin.json"]) {
      const text = sample(name).trimEnd();
      for (let length = text.indexOf("charge card"); length < text.length; length += 3) {
        const { events, notes } = read(text.slice(0, length));
        expect(events[0]).toMatchObject({ name: "call bank" });
        expect(notes.join()).toContain("the JSON is cut off here");
      }
    }
  });

  it.each([
    ["JSON Lines", (node: string) => `{"node":"${node}","name":"Step"}\n`],
    ["logs", (node: string, count: number) => `${node} {"${node}":${count}}\nStep\n`],
  ])("keeps the beginning of each of several %s when the memory is full", (_, line) => {
    const fileOf = (node: string) =>
      Array.from({ length: 1_000 }, (_, index) => line(node, index + 1)).join("");
    const { events, notes } = readFiles({ a: fileOf("a"), b: fileOf("b") }, new MemoryBudget(500_000));
    const [a = 0, b = 0] = ["a", "b"].map((name) => events.filter(({ node }) => node === name).length);
    expect(a).toBeGreaterThan(50);
    expect(Math.abs(a - b)).toBeLessThan(2);
    expect(notes[0]).toMatch(/^[ab], line \d+, column 1 and 1 more: the input is too large for the memory/);
  });
});
