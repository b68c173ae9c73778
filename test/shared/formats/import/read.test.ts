import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { descends, merge, tick, type VectorClock } from "../../../../shared/clock/vector-clock.ts";
import type { LogSyntax } from "../../../../shared/contract/transfer.ts";
import { asNodeId } from "../../../../shared/ids.ts";
import type { Execution } from "../../../../shared/formats/import/execution.ts";
import { readExecutions } from "../../../../shared/formats/import/read.ts";
import { bands } from "../../../../shared/trace/faults/bands.ts";
import { carriesDataIn } from "../../../../shared/trace/order/data-messages.ts";
import { recorded } from "../../trace/events.ts";

const sample = (name: string) => readFileSync(join(import.meta.dirname, "samples", name), "utf8");
const [log, lines, spans] = [sample("commit.txt"), sample("order.jsonl"), sample("checkout.json")];

function inTime(work: () => void): boolean {
  work();
  return true;
}
const readAll = (texts: readonly string[], syntax: LogSyntax = {}) =>
  readExecutions(
    texts.map((text) => ({ name: "in", text })),
    { ...syntax, inTime },
  );
const read = (text: string, syntax?: LogSyntax) => readAll([text], syntax)[0]!;

const entryOf = ({ detail, name }: Execution["events"][number]) => (detail?.["for"] ?? name) as string;

function arrowsOf({ events }: Execution): string[] {
  const { eventLog } = recorded(events);
  const receives = eventLog.all.filter((event) => event.type === "receive" && carriesDataIn(eventLog)(event));
  return receives.map((event) => `${entryOf(eventLog.send(event.message!)!)} > ${entryOf(event)}`).sort();
}

describe("a log with vector clocks", () => {
  it("has a message wherever a clock learns something at first hand", () => {
    expect(arrowsOf(read(log))).toEqual([
      "Ask for votes > Prepare and vote yes",
      "Ask for votes > Prepare order 7",
      "Decide to commit > Commit in Zürich",
      "Prepare and vote yes > Decide to commit",
      "Vote yes > Decide to commit",
    ]);
    expect(bands(recorded(read(log).events).eventLog), "the word stop ends no process").toEqual([]);
  });

  it("keeps exactly the order of the clocks, whatever the order of the lines", async () => {
    const step = fc.record({
      host: fc.constantFrom("a", "b", "c", "d"),
      hears: fc.array(fc.nat(), { maxLength: 3 }),
      line: fc.nat(),
    });
    await fc.assert(
      fc.property(fc.array(step, { minLength: 1, maxLength: 20, size: "max" }), (steps) => {
        const [clocks, latest] = [[] as VectorClock[], new Map<string, VectorClock>()];
        const written = steps.map(({ host, hears, line }, index) => {
          const known = hears.reduce(
            (clock, other) => merge(clock, clocks[other % index] ?? {}),
            latest.get(host) ?? {},
          );
          latest.set(host, (clocks[index] = tick(known, asNodeId(host))));
          return `${line}\n${host} ${JSON.stringify(clocks[index])}\n`;
        });
        const { eventLog, causality } = recorded(read(written.sort().join("")).events);
        const stamped = eventLog.all.filter(({ clock }) => clock !== null);
        expect(stamped).toHaveLength(steps.length);
        expect(eventLog.all.filter(({ id }) => causality.mismatch(id) !== null)).toEqual([]);
        return stamped.every((a) =>
          stamped.every(
            (b) => a === b || (causality.relation(a.id, b.id) === "before") === descends(b.clock!, a.clock!),
          ),
        );
      }),
    );
  });

  const oneLine = log.replaceAll("}\n", "} ");
  const pattern = String.raw`(?P<host>\w+) (?<clock>{.*?}) (?<event>.*)`;
  it.each([
    ["Windows line ends", log.replaceAll("\n", "\r\n"), {}],
    ["the description above the clock", log.replaceAll(/(.*)\n(.*)\n/g, "$2\n$1\n"), {}],
    ["a pattern of the user", oneLine, { pattern }],
    ["a pattern in its first line", `${pattern}\n\n${oneLine}`, {}],
    ["a pattern and no line for the delimiter", `${pattern}\n${oneLine}`, {}],
  ])("is the same with %s", (_, text, syntax) => expect(read(text, syntax)).toEqual(read(log)));

  it("joins the files of processes, and separates executions", () => {
    const files = log
      .split(/(?=^east \{"east":1)/m)
      .map((part) => ` \n=== Monday ===\n${part} \n=== Tuesday ===\n${part}`);
    expect(readAll(files)).toEqual(["Monday", "Tuesday"].map((label) => ({ ...read(log), label })));
    expect(readAll([`${log}--\n${log}`], { delimiter: "^--$" })).toEqual([read(log), read(log)]);
  });

  it("takes GoVector's timestamps", () => {
    expect(read('1738324800250000000 a {"a":1}\nBegin\n').events[0]!.at).toBeCloseTo(1738324800250, 2);
  });

  it("makes a node of its own of every host, whatever its name", () => {
    const hosts = ["<b>x</b>", "b-x-b", "__proto__", "constructor", "lab", "東京", "大阪"];
    const { events } = read(hosts.map((host) => `${host} {"${host}":1}\nHello\n`).join(""));
    expect(recorded(events).eventLog.lanes).toHaveLength(hosts.length);
    expect(events.map(({ node, detail }) => detail?.["host"] ?? node)).toEqual(hosts);
  });
});

it("reads JSON Lines with few fields, dates, and fields of their own", () => {
  expect(arrowsOf(read(lines))).toEqual(["ORDER > ORDER"]);
  expect(read(lines)).toMatchObject({
    notes: [],
    events: [
      { at: 1738324800250, peer: "bank", key: "café" },
      { at: 1738324800300, peer: "shop" },
      { seq: 2, detail: { amount: 12.5 } },
    ],
  });
});

describe("OpenTelemetry", () => {
  it("has messages for calls, answers and links", () => {
    expect(arrowsOf(read(spans))).toEqual([
      "POST /charge > send receipt",
      "call bank > POST /charge",
      "end of POST /charge > end of call bank",
    ]);
  });

  it("takes the kind of a span as a text too", () => {
    for (const kind of ['"2"', '"SPAN_KIND_SERVER"'])
      expect(read(spans.replace('"kind": 2', `"kind": ${kind}`))).toEqual(read(spans));
  });

  it("keeps times exactly", () => expect(read(spans).events[1]!.at).toBe(1738324800010));

  it("has no answer to a caller that gave up", () => {
    const failed = '"kind": 3, "status": { "code": 2, "message": "timeout" }';
    expect(arrowsOf(read(spans.replace('"kind": 3', failed)))).toHaveLength(2);
  });

  it("is the same with ids in base64, and with a document on each line", () => {
    const base64 = spans.replaceAll(/(?<=Id": ")\w+/g, (id) => Buffer.from(id, "hex").toString("base64"));
    const { resourceSpans } = JSON.parse(base64) as { resourceSpans: unknown[] };
    expect(read(resourceSpans.map((one) => JSON.stringify({ batches: [one] })).join("\n"))).toEqual(
      read(spans),
    );
  });
});

describe("bad input", () => {
  const first = 'a {"a":1}\nOne\n';
  it("does not call a file empty of which only a blank beginning was read", () => {
    const blank = { name: "blank", text: "  ", isCut: true } as const;
    expect(() => readExecutions([blank], { inTime })).toThrow(
      /^blank, line 1, column 3: the input is too large[^.]*\.$/,
    );
    expect(readExecutions([blank, { name: "log", text: first }], { inTime })[0]!.notes.join()).not.toContain(
      "empty",
    );
  });

  it.each([
    [`${first}a {"a":x}\nTwo\n`, 1, "line 3, column 8: the clock is not valid JSON"],
    [
      `${first}a {"a":-2}\nTwo\n`,
      1,
      "line 3, column 3: the clock does not consist of hosts and whole numbers",
    ],
    [`${first}b {"a":1}\nTwo\n`, 1, "line 3, column 3: the clock has no entry for its own host"],
    [`${first}a {"a":3}\nThree\n`, 2, "line 3, column 3: events of the host are missing"],
    [first.repeat(3), 1, "line 3, column 3 and 1 more: the event is in the log twice"],
    [
      `${first}a {"a":2}\nTwo\na {"a":2}\nOther\n`,
      3,
      "line 5, column 3: the host has used this number before",
    ],
    [
      `${first}b {"a":5,"b":1}\nTwo\n`,
      2,
      "line 3, column 3: the clock refers to an event that is not in the log",
    ],
    [`  noise\n\n${first}`, 1, "line 1, column 3: the text does not match the pattern"],
    ['a {"a":1,"b":1}\nOne\nb {"a":1,"b":1}\nTwo\n', 4, "line 1, column 3: the event would be its own cause"],
    [`${lines}{"node":"a",}`, 3, "line 4, column 13: the line is not valid JSON"],
    [
      `${lines}{"node":"a","name":"b","at":true}`,
      3,
      'line 4, column 1: the event was left out, because its field "at" must be',
    ],
    [
      `${lines}{"node":"bank","name":"b","seq":2}`,
      3,
      "line 4, column 1: the event has the same node, life and seq",
    ],
    [lines.replace("bank", "Bank "), 3, "line 3, column 1: the node has almost the same name as another"],
    [
      `[${lines.replaceAll("\n", ",\n")} 7]`,
      3,
      "line 4, column 2: the event was left out, because it must be an object",
    ],
    [lines.replace("m1", "m0"), 3, "line 2, column 1: the send of this message is missing"],
    [lines.replace("00.300", "00.100"), 3, "line 2, column 1: the clock of bank seems to be 150 ms behind"],
  ])("%# is shown as far as possible, with its place", (text, count, note) => {
    const { events, notes } = read(text);
    expect(notes[0]).toContain(`in, ${note}`);
    expect(events).toHaveLength(count);
  });

  it.each([
    [" \n", {}, "in is empty."],
    ["[".repeat(5_000) + "]".repeat(5_000), {}, "in, line 1, column 1001: the JSON is nested too deeply"],
    ["Dear diary\n", {}, "No event was found in in. For a log with vector clocks, give a pattern"],
    ['{\n "resourceSpans": [\n  oops', {}, "in, line 3, column 3: the file is not valid JSON"],
    [
      log,
      { pattern: "(?<host>.*) (?<event>.*)" },
      "The pattern needs a group (?<clock>…) or a group (?<timestamp>…).",
    ],
    [log, { delimiter: "(" }, "The delimiter is not a regular expression: unterminated group."],
    [log, { delimiter: "x*" }, "more than 100 executions"],
  ])("%# is refused with a reason", (text, syntax, message) =>
    expect(() => read(text, syntax)).toThrow(message),
  );
});
