import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { readExecutions } from "../../../../../shared/formats/import/read.ts";
import type { Span } from "../../../../../shared/formats/import/spans/span.ts";
import type { Detail } from "../../../../../shared/events/event.ts";
import {
  failureOf,
  guessedOrder,
  guessesOf,
  isUnanswered,
  writtenAt,
} from "../../../../../shared/trace/imported/imported.ts";
import { isOfRequest } from "../../../../../shared/trace/search/matcher.ts";
import { recorded } from "../../../trace/events.ts";
import {
  arrowsOf,
  epoch,
  guessesBetween,
  imported,
  lanesOf,
  named,
  relationOf,
  span,
  timesOf,
} from "./spans.ts";

function sample(name: string) {
  const text = readFileSync(join(import.meta.dirname, "../../../../samples", `${name}.otlp.json`), "utf8");
  return readExecutions([{ name, text }], { inTime: () => true })[0]!;
}

const call = (start: number, end: number, more: Partial<Span> = {}) =>
  span("Call", "shop", start, end, { kind: "client", ...more });
const serve = (start: number, end: number, more: Partial<Span> = {}) =>
  span("Serve", "bank", start, end, { kind: "server", parent: "Call", ...more });
const [request, answer] = ["Call > Serve", "end of Serve > end of Call"];

const uuid = (sign: string) => `${sign.repeat(8)}-1111-2222-3333-444444444444`;
const twice = (process: Detail) =>
  imported([span("A", process, 0, 1), span("B", process, 2, 3, { trace: "u" })]);
const http = (code: number, error: string | null = "") => ({
  error,
  attributes: { "http.response.status_code": code },
});
const grpc = (code: number | string) => ({ error: "", attributes: { "rpc.grpc.status_code": code } });
const other = (start: number, end: number) =>
  span("Other", "spare", start, end, { kind: "server", parent: "Call" });
const put = (name: string, at: number) => span(name, "shop", at, at + 1, { kind: "producer", trace: name });

const onPort = (port: number) => ({ "service.name": "kv", ipv4: "10.0.0.1", port });

describe("processes", () => {
  it("gives replicas a lane each, and keeps their resources", () => {
    const run = sample("replicas");
    expect([lanesOf(run), run.notes]).toEqual([["kv-1", "kv-2", "kv-3"], []]);
    expect(arrowsOf(run)).toEqual(["Replicate > Apply red", "end of Apply red > end of Replicate"]);
    expect(relationOf(run, "end of Apply red", "PUT cart=blue")).toBe("concurrent");
    expect(named(run, "Apply red").detail?.["resource"]).toEqual({
      "service.name": "kv",
      "host.name": "kv-2",
    });
  });

  it.each<[Detail[], string[]]>([
    [[{ "service.instance.id": uuid("a") }], ["kv"]],
    [
      [{ "service.instance.id": uuid("a") }, { "service.instance.id": uuid("b") }],
      ["kv-aaaaaaaa", "kv-bbbbbbbb"],
    ],
    [
      [
        { "client-uuid": uuid("a"), hostname: "ant.example.org" },
        { "client-uuid": uuid("b"), hostname: "bee.example.org" },
      ],
      ["kv-ant", "kv-bee"],
    ],
    [
      [{ "host.name": "a.east" }, { "host.name": "a.west" }],
      ["kv-a.east", "kv-a.west"],
    ],
    [
      [
        { "k8s.pod.name": "kv-0", "host.name": "n" },
        { "k8s.pod.name": "kv-1", "host.name": "n" },
      ],
      ["kv-0", "kv-1"],
    ],
    [
      [{ ip: "10.0.0.1" }, { ipv4: "10.0.0.2" }],
      ["kv-10.0.0.1", "kv-10.0.0.2"],
    ],
    [
      [
        { ipv4: "10.0.0.1", port: 80 },
        { ipv4: "10.0.0.1", port: 81 },
      ],
      ["kv-80", "kv-81"],
    ],
    [
      [{ "service.namespace": "a" }, { "service.namespace": "b" }],
      ["kv-a", "kv-b"],
    ],
    [
      [
        { hostname: "a", "process.pid": 7 },
        { hostname: "a", "process.pid": 8 },
        { hostname: "b", "process.pid": 7 },
      ],
      ["kv-a-7", "kv-a-8", "kv-b"],
    ],
    [[{ "host.name": "a", "process.pid": 7 }, { "host.name": "a" }, {}], ["kv"]],
    [
      [{ "host.name": "a" }, { "k8s.pod.name": "b" }],
      ["kv-a", "kv-b"],
    ],
    [
      [{ "host.name": "a" }, { "host.name": "b" }, {}],
      ["kv", "kv-a", "kv-b"],
    ],
    [
      [{ "host.name": "kv-1" }, { "host.name": "kv-2" }, { "service.name": "kv-1" }],
      ["kv-1", "kv-1-2", "kv-2"],
    ],
  ])("%j are the lanes %j", (resources, lanes) => {
    const spans = resources.map((resource, index) =>
      span(`S${index}`, { "service.name": "kv", ...resource }, 0, 1, { kind: "server" }),
    );
    expect(lanesOf(imported(spans))).toEqual(lanes);
  });

  it("puts a client span into the process of its parent, whatever the port of its connection", () => {
    const run = imported([
      span("Put", onPort(80), 0, 9, { kind: "server" }),
      span("Copy", onPort(51_234), 1, 8, { kind: "client", parent: "Put" }),
      span("Apply", onPort(81), 2, 7, { kind: "server", parent: "Copy" }),
    ]);
    expect([named(run, "Copy").node, lanesOf(run)]).toEqual(["kv-80", ["kv-80", "kv-81"]]);
  });

  it("calls the order between requests a guess, if the lane may hold several replicas", () => {
    const unknown = twice({ "service.name": "kv" });
    expect(unknown.events.filter(guessedOrder).map(({ name }) => name)).toEqual(["B"]);
    expect(unknown.notes.join()).toContain("set service.instance.id");
    expect(twice({ "service.name": "kv", "host.name": "a" }).events.flatMap(guessesOf)).toEqual([]);
  });

  it("needs no guess for calls that were made one after the other", () => {
    const bank = { resource: { "service.name": "bank" } };
    const run = imported([
      call(0, 9),
      serve(1, 8, bank),
      call(10, 19, { id: "2" }),
      serve(11, 18, { ...bank, id: "3", parent: "2" }),
    ]);
    expect([run.notes, run.events.flatMap(guessesOf)]).toEqual([[], []]);
  });

  it.each([
    ["replicas", (index: number) => ({ "service.name": "kv", "host.name": `h${index}` }), "kv-others"],
    ["services", (index: number) => ({ "service.name": `s${index}`, "host.name": "h" }), "others"],
  ])("lets the least busy of too many %s share a lane", (_, processOf, lane) => {
    const spans = Array.from({ length: 300 }, (_, index) =>
      span(`S${index}`, processOf(index), index, index + 1),
    );
    const run = imported([...spans, span("Busy", processOf(299), 400, 401)]);
    expect(lanesOf(run)).toHaveLength(256);
    expect([named(run, "S298").node, named(run, "Busy").node === lane]).toEqual([lane, false]);
    expect(guessedOrder(named(run, "S298"))).not.toBeNull();
    expect(run.notes[0]).toContain("the least busy of the 300 processes share");
  });

  it("keeps a long resource once in full, and attributes whose names the import uses", () => {
    const resource = { "service.name": "kv", "host.name": "a", "process.command_args": "x".repeat(500) };
    const run = imported([
      span("A", resource, 0, 1),
      span("B", resource, 2, 3, { attributes: { host: "db", span: 7 } }),
    ]);
    expect(named(run, "A").detail?.["resource"]).toEqual(resource);
    expect(named(run, "B").detail).toMatchObject({ "attribute.host": "db", "attribute.span": 7, span: "B" });
    expect(named(run, "B").detail?.["resource"]).toEqual({ "service.name": "kv", "host.name": "a" });
  });
});

describe("answers", () => {
  it("gives none to a call that timed out, which keeps its time", () => {
    const run = sample("call-timed-out");
    expect([arrowsOf(run), run.notes]).toEqual([["call bank > charge card"], []]);
    expect([timesOf(run, "shop"), timesOf(run, "bank")]).toEqual([
      [0, 100],
      [150, 160],
    ]);
    const end = named(run, "end of call bank");
    expect([failureOf(end), isUnanswered(end), end.request]).toEqual([
      "deadline exceeded",
      true,
      end.detail?.["trace"],
    ]);
    expect(relationOf(run, "charge card", "end of call bank")).toBe("concurrent");
  });

  it("gives one to a call that succeeded, although the server closed its span later", () => {
    const run = sample("answer-outlasts-call");
    expect(arrowsOf(run)).toEqual(["answer of charge card > end of call bank ?", "call bank > charge card"]);
    expect([timesOf(run, "shop"), timesOf(run, "bank")]).toEqual([
      [0, 20, 30, 35],
      [2, 5, 10, 20, 22.4],
    ]);
    expect(relationOf(run, "end of write ledger", "ship order")).toBe("before");
    expect(relationOf(run, "end of charge card", "ship order")).toBe("concurrent");
  });

  it("is sure of an early answer that only follows the start of its span", () =>
    expect(arrowsOf(imported([call(0, 20), serve(2, 90)]))).toEqual([
      request,
      "answer of Serve > end of Call",
    ]));

  const thrown = {
    error: "",
    events: [{ name: "Threw", at: epoch + 99, attributes: { "exception.type": "SocketTimeoutException" } }],
  };
  it.each<[string, Partial<Span>, Partial<Span>, string[]]>([
    ["HTTP 500", http(500), http(500), [answer]],
    ["HTTP 404", http(404), http(404, null), [answer]],
    ["HTTP 503 of the server", http(503), http(503), [answer]],
    ["HTTP 504 of a proxy", http(504), http(200, null), []],
    ["Envoy's status 0", http(0, null), {}, []],
    ["gRPC's NOT_FOUND", grpc(5), {}, [answer]],
    ["gRPC's DEADLINE_EXCEEDED", grpc(4), {}, []],
    ["gRPC's CANCELLED on both sides", grpc("CANCELLED"), grpc(1), []],
    ["gRPC's UNAVAILABLE of the library", grpc(14), grpc(0), []],
    ["a time-out", { error: "Read timed out" }, {}, []],
    ["a lost connection", { error: "", attributes: { "error.type": "ECONNRESET" } }, {}, []],
    ["an exception that names a time-out", thrown, {}, []],
    ["a time-out that the server reported", http(500, "database timeout"), {}, [answer]],
    ["an error of the server that the caller did not see", {}, { error: "" }, [answer]],
    ["an error on both sides", { error: "card refused" }, { error: "" }, [`${answer} ?`]],
    ["an error long after the server ended", { error: "" }, {}, []],
    ["a call that has no end", { end: Number.NaN }, {}, []],
    ["a message to a queue", { kind: "producer" }, { kind: "consumer" }, []],
    ["a consumer below a client span", {}, { kind: "consumer" }, []],
    ["a proxy below a client span", {}, { kind: "client" }, [`${answer} ?`]],
    ["a server below a span that is not a call", { kind: "server" }, {}, [`${answer} ?`]],
  ])("follows the status with %s", (_, ofCall, ofServer, answers) => {
    const run = imported([call(0, 100, ofCall), serve(10, 20, ofServer)]);
    expect([arrowsOf(run), run.notes]).toEqual([[request, ...answers], []]);
  });

  it("says so where it is not sure that there was none", () => {
    const run = imported([call(0, 100, { error: "" }), serve(10, 20)]);
    expect(guessesOf(named(run, "end of Serve")).join()).toContain("does not rule out");
    expect(isUnanswered(named(run, "end of Call"))).toBe(false);
  });

  it.each<[string, Span[], string[]]>([
    [
      "a retry after an error",
      [serve(1, 5, { error: "" }), other(10, 18)],
      ["end of Other > end of Call", `${answer} ?`],
    ],
    ["a hedged call", [serve(1, 90), other(10, 18)], ["end of Other > end of Call ?"]],
    ["a call to all replicas", [serve(1, 15), other(2, 18)], ["end of Other > end of Call ?", `${answer} ?`]],
    ["servers that all close late", [serve(1, 21), other(10, 90)], ["answer of Serve > end of Call ?"]],
  ])("guesses whose answer arrived in %s", (_, servers, answers) =>
    expect(arrowsOf(imported([call(0, 20), ...servers]))).toEqual(["Call > Other", request, ...answers]),
  );
});

describe("parents and links", () => {
  it("takes spans with one id in two processes as the ends of a call", () => {
    const run = sample("shared-span-id");
    expect([arrowsOf(run), run.notes]).toEqual([
      ["call bank > charge card", "end of charge card > end of call bank"],
      [],
    ]);
  });

  it("gives the children of a shared id to the side in their process", () => {
    const run = imported([
      span("Query", "bank", 3, 7, { kind: "client", parent: "Call" }),
      span("Select", "db", 4, 6, { kind: "server", id: "Query", parent: "Call", shared: true }),
      serve(2, 8, { id: "Call", parent: "", shared: true }),
      span("Connect", "shop", 0.5, 1, { parent: "Call" }),
      call(0, 10),
    ]);
    expect(arrowsOf(run)).toEqual([request, "Query > Select", "end of Select > end of Query", answer]);
  });

  it("keeps a duplicate once, a span without its parent, and spans that are each other's parents", () => {
    const run = imported([
      call(0, 9, { parent: "gone" }),
      serve(1, 8),
      serve(1, 8),
      span("A", "x", 0, 1, { parent: "B" }),
      span("B", "x", 0, 1, { parent: "A" }),
    ]);
    expect(run.events).toHaveLength(8);
    expect(run.notes.join()).toMatch(/twice.*parent of the span is missing.*its own ancestor/);
  });

  const doubled = "another span of the trace has the same id";
  const root = span("Root", "web", 0, 20);
  it.each<[string, Partial<Span>, Partial<Span>]>([
    ["without kinds", {}, {}],
    ["that are both servers", { kind: "server" }, { kind: "server" }],
    ["that are both clients", { kind: "client" }, { kind: "client" }],
    ["of which one is a server", {}, { kind: "server" }],
    ["that are a client and a much earlier server", { kind: "server" }, { kind: "client" }],
  ])("reports two spans with one id %s, and joins neither them nor their clocks", (_, left, right) => {
    const run = imported([
      root,
      span("Left", "left", 1, 2, { id: "Twin", parent: "Root", ...left }),
      span("Right", "right", 5, 6, { id: "Twin", parent: "Root", ...right }),
    ]);
    expect(run.notes).toEqual([expect.stringContaining(doubled)]);
    expect(arrowsOf(run).filter((arrow) => !arrow.includes("Root"))).toEqual([]);
    expect([timesOf(run, "left"), timesOf(run, "right")]).toEqual([
      [1, 2],
      [5, 6],
    ]);
  });

  it("draws no call and no link from a doubled id, but keeps the work inside of a process", () => {
    const run = imported([
      span("Left", "left", 0, 9, { id: "Twin", kind: "client" }),
      span("Right", "right", 20, 29, { id: "Twin", kind: "client" }),
      span("Inner", "right", 21, 22, { parent: "Twin" }),
      span("Remote", "db", 1, 8, { parent: "Twin", kind: "server" }),
      span("Linked", "mail", 30, 31, { links: [{ trace: "t", id: "Twin" }] }),
    ]);
    expect(arrowsOf(run)).toEqual([]);
    expect(named(run, "Inner").detail?.["span.parent"]).toBe(named(run, "Right").detail?.["span"]);
    expect(run.notes.join()).toMatch(/same id.*shown without one.*an id that several spans have/);
  });

  it("keeps two spans of one process that have one id and one start", () => {
    const run = imported([span("A", "x", 0, 1, { id: "Twin" }), span("B", "x", 0, 2, { id: "Twin" })]);
    expect(run.notes).toEqual([expect.stringContaining(doubled)]);
    expect(new Set(run.events.map(({ detail }) => detail?.["span"])).size).toBe(2);
  });

  it("keeps the fuller copy of a span that was sent while it ran, and again at its end", () => {
    const run = imported([serve(1, Number.NaN), call(0, 9), serve(1.0004, 8)]);
    expect(arrowsOf(run)).toEqual([request, answer]);
    expect(run.notes).toEqual([expect.stringContaining("twice with different contents")]);
  });

  it("orders equal times by nesting, also in spans without length", () => {
    const run = imported([
      span("Next", "shop", 0, 5),
      span("Work", "bank", 0, 0, { parent: "Serve" }),
      serve(0, 0),
      call(0, 0),
    ]);
    expect(run.notes).toEqual([]);
    expect(run.events.map(({ name }) => name).join()).toBe(
      "Call,Serve,Work,end of Work,end of Serve,end of Call,Next,end of Next",
    );
  });

  it("draws a batch, whose poll may start before a message is sent", () => {
    const links = ["A", "B"].map((id) => ({ trace: id, id }));
    const poll = span("Poll", "mail", 10, 50, {
      kind: "consumer",
      links,
      attributes: { "messaging.operation.type": "receive" },
    });
    const run = imported([put("A", 0), put("B", 40), poll]);
    expect([arrowsOf(run), run.notes]).toEqual([["A > end of Poll", "B > end of Poll"], []]);
  });

  it("calls a link a guess, unless it leads to a consumer or a root", () => {
    const links = [{ trace: "u", id: "Other" }];
    const run = imported([
      span("Other", "mail", 0, 1, { trace: "u" }),
      span("Root", "shop", 2, 9, { links }),
      span("Inner", "shop", 3, 8, { parent: "Root", links }),
    ]);
    expect(arrowsOf(run)).toEqual(["Other > Inner ?", "Other > Root"]);
  });

  it("invents no end for a span that has none", () => {
    const run = imported([
      call(0, 20),
      serve(2, Number.NaN),
      span("Work", "bank", 3, 4, { parent: "Serve" }),
    ]);
    expect(timesOf(run, "bank")).toEqual([2, 3, 4, 20]);
    expect(arrowsOf(run)).toEqual([request, "answer of Serve > end of Call ?"]);
    expect(guessesOf(named(run, "Serve")).join()).toContain("no end");
  });

  it("keeps the written end of a span that ends before it starts", () => {
    const run = imported([span("A", "shop", 5, 3)]);
    expect([timesOf(run, "shop"), writtenAt(named(run, "end of A"))]).toEqual([[5, 5], epoch + 3]);
    expect(run.notes).toEqual([expect.stringContaining("the end of the span is earlier than its start")]);
  });

  it("draws no answer between spans without kinds, and says that there may have been one", () => {
    const run = imported([call(0, 20, { kind: "internal" }), serve(2, 9, { kind: "internal" })]);
    expect(arrowsOf(run)).toEqual([request]);
    expect(guessesOf(named(run, "end of Serve")).join()).toContain("does not rule out");
  });

  it("takes a chain of any depth", () => {
    const chain = Array.from({ length: 20_000 }, (_, index) =>
      span(`S${index + 1}`, "shop", 0, 1, { parent: index === 0 ? "" : `S${index}` }),
    );
    expect(imported(chain).events.at(-1)!.name).toBe("end of S1");
  });
});

describe("clocks", () => {
  it("shifts a lane as a whole, into the middle of the call", () => {
    const run = sample("clock-ahead");
    expect([timesOf(run, "shop"), timesOf(run, "bank")]).toEqual([
      [0, 20, 100, 400, 500, 900],
      [5, 15],
    ]);
    expect(run.notes).toEqual([expect.stringContaining("the clock of bank seems to be 2 s ahead")]);
    expect(run.events.map(writtenAt).filter((at) => at !== null)).toEqual([epoch + 2_005, epoch + 2_015]);
    expect(run.events.flatMap(guessesOf)).toEqual([]);
  });

  it.each<[string, Span[], number[], string[]]>([
    ["behind", [call(0, 20), serve(-995, -985)], [5, 15], [answer]],
    ["a little behind, in a long call", [call(0, 900), serve(-3, 7)], [0, 10], [answer]],
    ["ahead by less than the call takes", [call(0, 50), serve(35, 75)], [5, 45], [`${answer} ?`]],
    [
      "ahead, and closes late",
      [call(0, 20), serve(2_002, 2_030)],
      [0, 20, 28],
      ["answer of Serve > end of Call"],
    ],
    [
      "behind, in a call that timed out",
      [call(0, 100, { error: "timeout" }), serve(-990, -980)],
      [0, 10],
      [],
    ],
  ])("finds a server that is %s", (_, spans, times, answers) => {
    const run = imported(spans);
    expect([timesOf(run, "bank"), arrowsOf(run)]).toEqual([times, [request, ...answers]]);
    expect(timesOf(run, "shop")[0]).toBe(0);
  });

  it("shifts the caller, if the others agree with each other", () => {
    const run = imported([
      call(3_000, 3_020),
      serve(5, 15),
      span("Query", "bank", 6, 14, { kind: "client", parent: "Serve" }),
      span("Select", "db", 8, 12, { kind: "server", parent: "Query" }),
    ]);
    expect([timesOf(run, "shop"), timesOf(run, "db")]).toEqual([
      [0, 20],
      [8, 12],
    ]);
  });

  it("moves a whole request where a clock has jumped, and still shifts the other lanes", () => {
    const run = imported([
      call(0, 20),
      serve(5, 15),
      span("Again", "shop", 5_000, 5_020, { kind: "client" }),
      span("Later", "bank", 4_005, 4_015, { kind: "server", parent: "Again" }),
      span("Work", "bank", 4_006, 4_008, { parent: "Later" }),
      span("Ask", "shop", 100, 120, { kind: "client" }),
      span("Tell", "mail", 9_105, 9_115, { kind: "server", parent: "Ask" }),
    ]);
    expect([timesOf(run, "bank"), timesOf(run, "mail")]).toEqual([
      [5, 15, 5_005, 5_006, 5_008, 5_015],
      [105, 115],
    ]);
    expect(writtenAt(named(run, "Work"))).toBe(epoch + 4_006);
    expect(run.notes.join()).toMatch(/mail seems to be 9 s ahead.*no constant offset/);
  });

  it("keeps the caller's times when a clock is ahead in only some calls, and marks what it guesses", () => {
    const run = imported([
      call(0, 20),
      serve(2_005, 2_015),
      ...[100, 200].flatMap((at) => [
        span(`Ask${at}`, "shop", at, at + 20, { kind: "client" }),
        span(`Tell${at}`, "bank", at + 5, at + 15, { kind: "server", parent: `Ask${at}` }),
      ]),
    ]);
    expect([timesOf(run, "shop"), timesOf(run, "bank")]).toEqual([
      [0, 20, 100, 120, 200, 220],
      [5, 15, 105, 115, 205, 215],
    ]);
    expect(arrowsOf(run)).toContain(`${answer} ?`);
    expect(guessedOrder(named(run, "Tell100"))).toContain("moved to fit its caller");
  });

  it("does not move a server that has the clock of its caller", () => {
    const run = imported([
      call(0, 20),
      span("Own", "shop", 21, 24, { kind: "server", parent: "Call" }),
      serve(1_005, 1_015),
    ]);
    expect([timesOf(run, "shop"), timesOf(run, "bank")]).toEqual([
      [0, 20, 21, 24],
      [5, 15],
    ]);
  });

  it("does not take the rounding of a server for a wrong clock", () => {
    const run = imported([call(0.5, 4.25), serve(0, 2.5)]);
    expect([timesOf(run, "bank"), run.notes]).toEqual([[0.5, 3], [expect.stringContaining("rounded")]]);
  });

  it("doubts the order of two requests at the same time, but not that of their earlier and later steps", () => {
    const run = imported([span("A", "shop", 0, 5), span("B", "shop", 5, 9, { trace: "u" })]);
    const isGuess = (from: string, to: string) => guessesBetween(run, from, to).length > 0;
    expect([isGuess("end of A", "B"), isGuess("A", "B"), isGuess("end of A", "end of B")]).toEqual([
      true,
      false,
      false,
    ]);
  });

  it("puts spans in order whose starts were cut to milliseconds", () => {
    const run = imported([call(0, 3.75), serve(1, 3.25), span("Next", "shop", 3, 4.5)]);
    expect(timesOf(run, "shop")).toEqual([0, 3.75, 3.75, 5.25]);
    expect(guessedOrder(named(run, "Next"))).toContain("rounded");
  });

  it("shifts a lane of JSON Lines too", () => {
    const lines = [
      { node: "a", name: "Ask", type: "send", message: "1", at: epoch },
      { node: "b", name: "Hear", type: "receive", message: "1", at: epoch + 60_005 },
      { node: "b", name: "Tell", type: "send", message: "2", at: epoch + 60_015 },
      { node: "a", name: "Learn", type: "receive", message: "2", at: epoch + 20 },
    ];
    const text = lines.map((line) => JSON.stringify(line)).join("\n");
    const run = readExecutions([{ name: "in", text }], { inTime: () => true })[0]!;
    expect([timesOf(run, "a"), timesOf(run, "b")]).toEqual([
      [0, 20],
      [5, 15],
    ]);
    expect(run.notes).toEqual([expect.stringContaining("the clock of b seems to be 1 min ahead")]);
    expect(writtenAt(named(run, "Hear"))).toBe(epoch + 60_005);
  });
});

describe("five real processes of the JavaScript SDK, of which the bank's clock is 2 s ahead", () => {
  const run = sample("five-processes");

  it("has a lane for each, and names the offset", () => {
    expect(lanesOf(run)).toEqual(["bank", "kv-15155", "kv-15156", "mail", "shop"]);
    expect(run.notes.filter((note) => note.includes("clock"))).toEqual([
      expect.stringMatching(/the clock of bank seems to be 2(\.01)? s ahead/),
    ]);
  });

  it("answers the five calls that got an answer, and not the two that timed out", () => {
    const ends = run.events.filter(({ node, name }) => node === "shop" && name === "end of GET");
    expect(ends.map((end) => (isUnanswered(end) ? `${end.type}, unanswered` : end.type))).toEqual([
      ...Array.from({ length: 5 }, () => "receive"),
      ...Array.from({ length: 2 }, () => "local, unanswered"),
    ]);
    expect(relationOf(run, "end of handle /slow", "end of give up")).toBe("concurrent");
  });

  it("selects a trace by its id, in small letters or capitals", () => {
    const id = named(run, "send receipt").request!;
    const lanesFor = (asked: string) =>
      new Set(
        recorded(run.events).eventLog.all.flatMap((event) => (isOfRequest(event, asked) ? event.node : [])),
      );
    const lanes = new Set(["shop", "bank", "mail"]);
    expect([lanesFor(id), lanesFor(id.toUpperCase())]).toEqual([lanes, lanes]);
  });

  it("draws the message through the queue", () =>
    expect(relationOf(run, "“pay”", "send receipt")).toBe("before"));
});
