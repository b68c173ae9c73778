/** What other tools read from an exported session, compared with the session itself. */
import { describe, expect, it } from "vitest";
import { HistoryReader } from "../../../../shared/checks/reading/read-history.ts";
import { SessionHistory } from "../../../../shared/checks/recorded/session-history.ts";
import { writers } from "../../../../shared/formats/export/writers.ts";
import { Causality } from "../../../../shared/trace/order/causality.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { storm } from "../../simulation/storm.ts";
import { recorded, TraceBuilder } from "../../trace/events.ts";
import { Message } from "./protobuf.ts";
import { lettersOf } from "./reader.ts";
import { exported as diagramOf } from "./sessions.ts";

const lab = storm({ seed: 7, nodes: 4, stormMs: 1_500, buggify: false });
const eventLog = new EventLog();
eventLog.append(lab.events.map((event, index) => ({ ...event, id: index + 1 })));
const causality = new Causality(eventLog);
const isData = ({ op }: RecordedEvent) => op !== "membership";

const factsOf = (all: ReturnType<HistoryReader["end"]>) => all.map(({ f, outcome }) => ({ f, outcome }));

function exported(format: keyof typeof writers, isWanted = isData, from = { eventLog, causality }): string {
  return [...writers[format]({ name: "a storm", ...from, isWanted, warn: () => undefined })].join("");
}

it("gives ShiViz the true order, with clocks that count every host's events from 1", () => {
  const found = [...exported("shiviz").matchAll(/(?<event>.*)\n(?<host>\S*) (?<clock>{.*})/g)].map(
    ({ groups }) => ({
      host: groups!["host"]!,
      clock: JSON.parse(groups!["clock"]!) as Record<string, number>,
    }),
  );
  const wanted = eventLog.all.filter((event) => isData(event) && event.type !== "lost");
  expect(found.length).toBe(wanted.length);
  expect(found.length).toBeGreaterThan(500);
  const counts = new Map<string, number>();
  for (const { host, clock } of found.toSorted((a, b) => a.clock[a.host]! - b.clock[b.host]!)) {
    counts.set(host, (counts.get(host) ?? 0) + 1);
    expect(clock[host]).toBe(counts.get(host));
  }
  for (let one = 0; one < wanted.length; one += 17)
    for (let other = 0; other < wanted.length; other += 23) {
      if (one === other) continue;
      const [a, b] = [found[one]!, found[other]!];
      const isBefore = a.clock[a.host]! <= (b.clock[a.host] ?? 0);
      expect(isBefore).toBe(causality.relation(wanted[one]!.id, wanted[other]!.id) === "before");
    }
});

it("writes JSON Lines that hold every event as it was recorded", () => {
  const lines = exported("jsonl", () => true)
    .trimEnd()
    .split("\n");
  expect(lines.map((line) => JSON.parse(line) as unknown)).toMatchObject(eventLog.all);
});

it("writes a Jepsen history with the operations that the clients saw", () => {
  const reader = new HistoryReader("history.edn");
  reader.push(exported("edn"));
  const session = new SessionHistory("session");
  for (const event of eventLog.all) session.add(event);
  const operations = session.finish(false);
  expect(operations.length).toBeGreaterThan(20);
  expect(factsOf(reader.end())).toEqual(factsOf(operations));
});

describe("Chrome's trace format", () => {
  interface Entry {
    ph: string;
    tid: number;
    ts: number;
    dur: number;
    id: number | string;
  }
  const { traceEvents: entries } = JSON.parse(exported("chrome")) as { traceEvents: Entry[] };

  it("has no slices that overlap, and an arrow for each message that arrived", () => {
    const slices = entries.filter(({ ph }) => ph === "X");
    for (const own of Map.groupBy(slices, ({ tid }) => tid).values()) {
      const ordered = own.toSorted((a, b) => a.ts - b.ts);
      for (const [index, { ts, dur }] of ordered.entries())
        expect(ordered[index + 1]?.ts ?? Infinity).toBeGreaterThanOrEqual(ts + dur);
    }
    const places = new Set(slices.map(({ tid, ts }) => `${tid} ${ts}`));
    const arrows = entries.filter(({ ph }) => ph === "s" || ph === "f");
    const received = eventLog.all.filter(
      (event) => isData(event) && event.type === "receive" && eventLog.send(event.message!) !== undefined,
    );
    expect(arrows.length).toBe(2 * received.length);
    expect(received.length).toBeGreaterThan(100);
    expect(arrows.every(({ tid, ts }) => places.has(`${tid} ${ts}`))).toBe(true);
    // Each has one tail and one head.
    for (const ends of Map.groupBy(arrows, ({ id }) => id).values())
      expect(ends.map(({ ph }) => ph)).toEqual(["s", "f"]);
  });
});

describe("text that users wrote", () => {
  const nasty = '=HYPERLINK("http://x","y");\n# <b>';
  const builder = new TraceBuilder();
  builder.local("A", "request", { op: "put", key: nasty as never, request: "r" as never });
  builder.send("A", "B", "m1", { op: "put", key: nasty as never });
  builder.receive("B", "m1", { key: nasty as never });
  const made = new EventLog();
  made.append(builder.events);
  const small = { eventLog: made, causality: new Causality(made) };

  it("is never a formula in a spreadsheet", () => {
    const text = exported("csv", () => true, small);
    expect(text.startsWith("\uFEFFid,seconds,node")).toBe(true);
    expect(text).toContain(`"'${nasty.replaceAll('"', '""')}"`);
    expect(text).not.toMatch(/(^|,)"?[=+@]/m);
  });

  it("cannot end a line of a diagram or a log", () => {
    const diagram = exported("mermaid", () => true, small);
    expect(diagram).toContain("=HYPERLINK");
    for (const line of diagram.trimEnd().split("\n").slice(1))
      expect(line).toMatch(/^ {2}(title|participant|Note over|(de)?activate|n0->>n1:) /);
    expect(diagram.replaceAll(/#\d+;|->>|<br\/>/g, "")).not.toMatch(/[#;<>]/);
    expect(
      exported("shiviz", () => true, small)
        .trimEnd()
        .split("\n"),
    ).toHaveLength(2 + 6);
  });
});

describe("the faults in force", () => {
  const builder = new TraceBuilder();
  const write = { op: "put", key: "k" as never, request: "r" as never } as const;
  builder.local("A", "early");
  builder.lab("kill", { node: "B" });
  builder.local("A", "request", { ...write, detail: { value: "v" } });
  builder.local("A", "reply", { ...write, detail: { ok: true } });
  const bytesOf = (format: keyof typeof writers, isWanted: typeof isData) => {
    const pieces = writers[format]({
      name: "",
      ...recorded(builder.events),
      isWanted,
      warn: () => undefined,
    });
    return Buffer.concat([...pieces].map((piece) => Buffer.from(piece)));
  };

  it.each(Object.keys(writers) as (keyof typeof writers)[])(
    "are in %s, even if they began before the exported part",
    (format) => {
      expect(bytesOf(format, ({ key }) => key === "k").includes("B killed")).toBe(true);
      if (format !== "edn" && format !== "knossos")
        expect(bytesOf(format, ({ id }) => id === 1).includes("B killed")).toBe(false);
    },
  );

  it("are in tikz too", () => {
    const session = { name: "", ...recorded(builder.events) };
    const lettersIn = (isWanted: typeof isData) =>
      lettersOf("tikz", diagramOf("tikz", { ...session, isWanted }));
    expect(lettersIn(({ key }) => key === "k")).toContain("Bkilled");
    expect(lettersIn(({ id }) => id === 1)).not.toContain("Bkilled");
  });
});

it("gives Perfetto one flow for each message that arrived, forwards in time, and slices that do not overlap", () => {
  const pieces = writers.perfetto({ name: "", eventLog, causality, isWanted: isData, warn: () => undefined });
  const [tracks, open, flows] = [new Set<number>(), new Set<number>(), new Map<string, number>()];
  let arrived = 0;
  for (const packet of new Message(Buffer.concat([...pieces])).messages(1)) {
    for (const track of packet.messages(60)) tracks.add(track.number(1));
    for (const event of packet.messages(11)) {
      const [type, track, time] = [event.number(9), event.number(11), packet.number(8)];
      expect(tracks.has(track)).toBe(true);
      if (type !== 3) expect(open.delete(track)).toBe(type === 2);
      if (type === 1) open.add(track);
      for (const id of event.bytes(47)) flows.set(id.toString("hex"), time);
      for (const id of event.bytes(48)) {
        expect(flows.get(id.toString("hex"))).toBeLessThan(time);
        arrived += Number(flows.delete(id.toString("hex")));
      }
    }
  }
  const received = eventLog.all.filter(
    (event) => isData(event) && event.type === "receive" && eventLog.send(event.message!),
  );
  expect([arrived, flows.size]).toEqual([received.length, 0]);
});

it("gives OpenTelemetry every direct cause as a parent in the same trace, or as a link at both ends", () => {
  interface Span {
    traceId: string;
    spanId: string;
    parentSpanId?: string;
    links: { spanId: string }[];
  }
  const { resourceSpans } = JSON.parse(exported("otel", () => true)) as {
    resourceSpans: { scopeSpans: { spans: Span[] }[] }[];
  };
  const spans = new Map(
    resourceSpans
      .flatMap(({ scopeSpans }) => scopeSpans[0]!.spans)
      .map((span) => [Number.parseInt(span.spanId, 16), span]),
  );
  const links = (from: Span, to: Span) => from.links.some(({ spanId }) => spanId === to.spanId);
  expect(spans.size).toBe(eventLog.size);
  for (const [id, span] of spans) {
    expect(span.traceId + span.spanId).toMatch(/^[0-9a-f]{48}$/);
    for (const cause of causality.causes(id).map((other) => spans.get(other)!))
      expect(
        span.parentSpanId === cause.spanId
          ? span.traceId === cause.traceId
          : links(span, cause) && links(cause, span),
      ).toBe(true);
  }
});
