/** Logs without messages: their order comes from vector clocks, or is inferred from times and request ids. */
import { describe, expect, it } from "vitest";
import type { Execution } from "../../../../shared/formats/import/execution.ts";
import { readExecutions } from "../../../../shared/formats/import/read.ts";
import { Inquiry } from "../../../../shared/explain/explanation.ts";
import { explainPath } from "../../../../shared/explain/causes/path.ts";
import { failureOf, guessedOrder } from "../../../../shared/trace/imported/imported.ts";
import { recorded } from "../../trace/events.ts";
import { arrowsOf, read } from "./logs.ts";

const readFiles = (files: Readonly<Record<string, string>>) =>
  readExecutions(
    Object.entries(files).map(([name, text]) => ({ name, text })),
    { inTime: () => true },
  )[0]!;

const stepsOf = ({ events }: Execution) =>
  events
    .filter(({ name }) => name !== "message")
    .map(({ node, name, request }) => `${node} ${request} ${name}`);

interface Entry {
  readonly node: string;
  readonly id: string;
  readonly words: string;
  readonly second: number;
  /** Like 09:00:01. */
  readonly time: string;
  readonly iso: string;
}

const entries = (
  [
    ["shop", "a1", "asks the bank"],
    ["shop", "b2", "has another order"],
    ["bank", "a1", "charges the card"],
    ["shop", "a1", "has the receipt"],
  ] as const
).map(([node, id, words], second): Entry => {
  const time = `09:00:0${second}`;
  return { node, id, words, second, time, iso: `2026-03-02T${time}.100Z` };
});
const steps = entries.map(({ node, id, words }) => `${node} ${id} ${words}`);
const arrows = ["asks the bank > charges the card?", "charges the card > has the receipt?"];
const logOf = (write: (entry: Entry) => string, some = entries) =>
  some.map((entry) => `${write(entry)}\n`).join("");
const simple = ({ iso, node, id, words }: Entry) => `${iso} ${node} req=${id} ${words}`;
const nameless = ({ iso, id, words }: Entry) => `${iso} INFO ${words} request_id=${id}`;
const ofNode = (name: string) => entries.filter(({ node }) => node === name);
const both = (e: Entry) => `${simple(e)}${e.node === "shop" ? " trace_id=ff" : ""}`;
const atOnce = (e: Entry) => simple({ ...e, iso: entries[0]!.iso });
const clocked = (e: Entry) => `${e.iso} [${e.node}] ${e.words} | {"${e.node}":${e.second}}`;

const shapes: Readonly<Record<string, (entry: Entry) => string>> = {
  "a bare name": simple,
  "a bare name, and the id at the end": (e) => `${e.iso} ${e.node} ${e.words} trace_id=${e.id}`,
  brackets: (e) => `${e.iso} INFO [${e.node}] request_id=${e.id} ${e.words}`,
  "brackets around everything": (e) =>
    `[2026-03-02 ${e.time},100] [info] [main] [${e.node}] [requestId=${e.id}] ${e.words}`,
  "the name first": (e) => `[${e.node}] 2026/03/02 ${e.time} ${e.words} req=${e.id}`,
  Python: (e) => `2026-03-02 ${e.time},100 - ${e.node} - INFO - req=${e.id} ${e.words}`,
  syslog: (e) => `Mar  2 ${e.time} box ${e.node}[71]: req=${e.id} ${e.words}`,
  "syslog of RFC 5424": (e) => `<14>1 ${e.iso} box ${e.node} 71 - - req=${e.id} ${e.words}`,
  logfmt: (e) => `ts=${e.iso} level=info service=${e.node} trace_id=${e.id} msg="${e.words}"`,
  "logfmt behind a time": (e) => `${e.iso} level=info msg="${e.words}" app=${e.node} rid="${e.id}"`,
  Sleuth: (e) => `2026-03-02 ${e.time}.100  INFO [${e.node},${e.id},ff] 71 --- [nio-80-exec-1] ${e.words}`,
  zap: (e) => `${e.iso}\tinfo\t${e.words}\t{"service": "${e.node}", "request_id": "${e.id}"}`,
  "seconds since 1970": (e) => `177244200${e.second}.1 ${e.node}: req=${e.id} ${e.words}`,
  "compose in colour": (e) => `\x1b[36m${e.node}  |\x1b[0m ${nameless(e)}`,
  "a name and a colon": (e) => `2026-03-02 09:0${e.second} INFO ${e.node}: req=${e.id} ${e.words}`,
  "fields like Zipkin's": (e) =>
    JSON.stringify({ timestamp: e.iso, app: e.node, traceId: e.id, id: "x", duration: 1, message: e.words }),
  "Python's NaN": (e) =>
    `{"ts": "${e.iso}", "app": "${e.node}", "rid": "${e.id}", "msg": "${e.words}", "load": NaN}`,
  grep: (e) => `${e.node}.log:${nameless(e)}`,
  tail: (e) => `==> ${e.node}.log <==\n${nameless(e)}`,
  "JSON Lines": (e) =>
    JSON.stringify({ "@timestamp": e.iso, service: { name: e.node }, trace: { id: e.id }, message: e.words }),
  pino: (e) =>
    JSON.stringify({
      level: 30,
      time: 1772442000000 + e.second,
      pid: 1,
      hostname: "box",
      name: e.node,
      reqId: e.id,
      msg: e.words,
    }),
  "the lab's own fields": (e) => JSON.stringify({ node: e.node, name: e.words, at: e.iso, request: e.id }),
};

describe("a log with times and request ids", () => {
  it.each(Object.entries(shapes))("is read with %s, in one file or in one for each node", (_, write) => {
    const apart = { "a.log": logOf(write, ofNode("shop")), "b.log": logOf(write, ofNode("bank")) };
    for (const run of [read(logOf(write)), read(logOf(write).replaceAll("\n", "\r\n")), readFiles(apart)]) {
      expect([stepsOf(run), arrowsOf(run)]).toEqual([steps, arrows]);
      expect(run.notes[0]).toContain("inferred from request ids and times: 2 arrows are guesses");
      expect(run.notes.filter((note) => /, line \d/.test(note))).toEqual([]);
    }
  });

  it("is read from a list in JSON", () => {
    const list = entries.map(({ iso, node, id, words }) => ({
      time: iso,
      app: node,
      request_id: id,
      msg: words,
    }));
    expect(stepsOf(read(JSON.stringify(list, null, 2)))).toEqual(steps);
  });

  it("is read with a pattern, whose other lines are counted", () => {
    const text = `one\ntwo\n${logOf((e) => `${e.id}~${e.node}~${e.time}~${e.words}`)}`;
    const run = read(text, { pattern: "^(?<request>\\w+)~(?<host>\\w+)~(?<time>.*?)~(?<event>.*)" });
    expect([stepsOf(run), arrowsOf(run)]).toEqual([steps, arrows]);
    expect(run.notes[1]).toContain("line 1, column 1 and 1 more: the text does not match");
    const loose = read(logOf(simple), { pattern: "^(?<timestamp>\\S+) (?<host>\\S+) \\S+ (?<event>.*)" });
    expect(stepsOf(loose)).toEqual(steps);
  });

  it("names lanes after files, and joins a rotated one with a guess", () => {
    const [first, ...rest] = ofNode("shop");
    const run = readFiles({
      "shop.log": logOf(nameless, rest),
      "shop.log.1": logOf(nameless, [first!]),
      "bank.log": logOf(nameless, ofNode("bank")),
    });
    expect([stepsOf(run), arrowsOf(run)]).toEqual([steps, arrows]);
    expect(run.events.filter(guessedOrder).map(({ name }) => name)).toEqual(["has another order"]);
  });

  it("takes neither a first word nor a service that is called for a lane", () => {
    const words = ["Starting up", "Received order", "calling service=bank", "Sending mail"];
    const run = readFiles({ "shop.log": logOf((e) => `${e.iso} INFO ${words[e.second]} req=${e.id}`) });
    expect(stepsOf(run)).toEqual(entries.map(({ id, second }) => `shop ${id} ${words[second]}`));
  });

  it("does not take the other end of each call for the lane", () => {
    const run = read(logOf((e) => `${simple(e)} service=${e.node === "shop" ? "bank" : "shop"}`));
    expect(stepsOf(run).map((step) => step.replace(/ service=.*/, ""))).toEqual(steps);
  });

  it("calls a line without words after its fields", () =>
    expect(stepsOf(read("time=09:00:00 app=shop req=a1 method=GET status=200"))).toEqual([
      "shop a1 method=GET status=200",
    ]));

  it("keeps the replicas of a service apart", () => {
    const run = read(logOf((e) => `ts=${e.iso} service=kv host=${e.node} req=${e.id} msg="${e.words}"`));
    expect(stepsOf(run)).toEqual(steps.map((step) => `kv-${step}`));
  });

  it("joins syslog, which has no year, with a log that has one", () => {
    const run = readFiles({
      a: logOf(shapes["logfmt"]!, ofNode("shop")),
      b: logOf(shapes["syslog"]!, ofNode("bank")),
    });
    expect(arrowsOf(run)).toEqual(arrows);
    expect(run.notes.join()).toContain("the time has no year");
  });

  it("follows the id that most lanes know, and no placeholder", () => {
    expect(arrowsOf(read(logOf(both)))).toHaveLength(2);
    const run = read(logOf((e) => simple({ ...e, id: "-" })));
    expect([arrowsOf(run), run.notes[0]]).toEqual([[], expect.stringContaining("No request id was found")]);
  });

  it("draws no arrow between equal times in different files", () => {
    const run = readFiles({ a: logOf(atOnce, ofNode("shop")), b: logOf(atOnce, ofNode("bank")) });
    expect([arrowsOf(run), run.notes.at(-1)]).toEqual([[], expect.stringContaining("with the same time")]);
    expect(arrowsOf(read(logOf(atOnce)))).toEqual(arrows);
  });

  it.each([
    ["in order", logOf(simple), 3],
    ["newest first", logOf(simple, entries.toReversed()), 0],
    ["of changing processes", logOf((e) => `${simple(e)} pid=${e.second}`), 0],
  ])("proves no order but that of one process in its file: %s", (_, text, facts) => {
    const { eventLog, causality } = recorded(read(text).events);
    const inquiry = new Inquiry(eventLog, causality);
    const lines = eventLog.all.filter(({ name }) => name !== "message");
    const pairs = lines.flatMap((a, index) => lines.slice(index + 1).map((b) => [a, b] as const));
    const proven = pairs.filter(([a, b]) => explainPath(inquiry, a, b).answer.startsWith("Yes"));
    expect(proven.map(([a, b]) => a.node === b.node)).toEqual(Array.from({ length: facts }, () => true));
    expect(pairs.map(([a, b]) => explainPath(inquiry, a, b).answer).join()).not.toContain("concurrent");
  });

  it("keeps a stack trace with its entry, marks an error, and counts what it leaves out", () => {
    const { events, notes } = read(
      `Log of today\n${logOf(simple)}2026-03-02T09:00:09Z ERROR bank req=a1 broke down\n  at pay()\n  at main()\n{"a\n`,
    );
    expect(events.at(-1)!.detail?.["text"]).toBe("broke down\n  at pay()\n  at main()");
    expect(events.map(failureOf).filter((failure) => failure !== null)).toHaveLength(1);
    expect(notes.slice(2)).toEqual([
      "1, line 1, column 1: the line has no time and was left out.",
      "1, line 7, column 1 and 1 more: the line has no time and was added to the entry before it.",
      "1, line 9, column 1: the line is not valid JSON and was left out.",
    ]);
  });

  it("does not hide vector clocks that need a pattern", () => {
    expect(() => read(logOf(clocked))).toThrow("give a pattern with the groups host, clock and event");
    expect(read(logOf((e) => `${clocked(e)} req=${e.id}`)).notes.join()).toContain(
      "seems to have a vector clock",
    );
  });

  it("says that a delimiter was not used", () =>
    expect(read(logOf(simple), { delimiter: "^-$" }).notes[0]).toContain("The delimiter was not used"));
});

const linesOf = (values: readonly object[]) => values.map((value) => JSON.stringify(value)).join("\n");

describe("JSON Lines with vector clocks", () => {
  const events = [
    { node: "shop", name: "send order", clock: { shop: 1 } },
    { node: "bank", name: "got order", clock: { shop: 1, bank: 1 } },
    { node: "bank", name: "send receipt", clock: { shop: 1, bank: 2 } },
    { node: "shop", name: "got receipt", clock: { shop: 2, bank: 2 } },
  ];
  const messages = ["send order > got order", "send receipt > got receipt"];

  it.each([
    [
      "with quoted counts",
      events.map((each) => JSON.parse(JSON.stringify(each).replaceAll(/\d/g, '"$&"')) as object),
    ],
    ["in any order", events.toReversed()],
    [
      "with types but no ids",
      events.map((each) => ({ ...each, type: each.name.startsWith("got") ? "receive" : "send" })),
    ],
    [
      "under other names",
      events.map(({ node, name, clock }) => ({ host: node, event: name, vector_clock: clock })),
    ],
    [
      "as texts",
      events.map(({ node, name, clock }) => ({ process: node, msg: name, vc: JSON.stringify(clock) })),
    ],
    [
      "beside times that contradict them",
      events.map((each, index) => ({ ...each, request: "r", at: each.node === "bank" ? index : 50 + index })),
    ],
  ])("have the messages that the clocks prove: %s", (_, values) =>
    expect(arrowsOf(read(linesOf(values)))).toEqual(messages),
  );

  it.each([
    [[1, 2], "it is not an object of nodes and whole numbers"],
    [7, "it is not an object of nodes and whole numbers"],
    [{ shop: 1 }, "it has no entry for its own node"],
    [undefined, "the line has no clock"],
  ])("keep a line in its place and report its clock %j", (clock, note) => {
    const run = read(
      linesOf(events.toSpliced(2, 0, { node: "bank", name: "think hard", clock: clock as never })),
    );
    expect(run.events.map(({ name }) => name).slice(1, 4)).toEqual([
      "got order",
      "think hard",
      "send receipt",
    ]);
    expect([arrowsOf(run), run.notes[0]]).toEqual([messages, expect.stringContaining(note)]);
  });

  it("do not take a clock that stands still for a restart", () => {
    const run = read(linesOf(events.toSpliced(1, 0, { ...events[0]!, name: "wait for it" })));
    expect([arrowsOf(run), run.events.map(({ life }) => life)]).toEqual([messages, [1, 1, 1, 1, 1]]);
  });

  it("report a clock that knows more than the messages of the file, and a message without a type", () => {
    const ends = [{ type: "send", message: "m" }, { type: "receive", message: "m" }, { message: "n" }];
    const { notes } = read(linesOf(events.map((each, index) => ({ ...each, ...ends[index] }))));
    expect(notes.join()).toMatch(
      /line 3.*not the type "send".*line 4.*a dependency that no message in the file explains/,
    );
  });
});
