/** A simulated run is recorded as a lab that joined it would have, and no claim may rest on what is missing. */
import { describe, expect, it } from "vitest";
import { writers } from "../../../shared/formats/export/writers.ts";
import { asKey, asNodeId } from "../../../shared/ids.ts";
import { summaryOf } from "../../../shared/pictures/story/summary.ts";
import { bands } from "../../../shared/trace/faults/bands.ts";
import { Inquiry } from "../../../shared/explain/explanation.ts";
import { describePair } from "../../../shared/explain/causes/pair.ts";
import { explainPath } from "../../../shared/explain/causes/path.ts";
import { findingsOf, questionsAbout } from "../../../shared/explain/causes/questions.ts";
import { explainCheck } from "../../../shared/explain/causes/check.ts";
import { finish } from "../../../shared/work.ts";
import { type Detail, labLane, type TraceEvent } from "../../../shared/events/event.ts";
import { standingFaults } from "../../../shared/trace/faults/in-force.ts";
import { gapLabels, gapSentence, gapsDuring } from "../../../shared/trace/gaps.ts";
import { copiesAt } from "../../../shared/trace/keys/copies.ts";
import { modelAt } from "../../../shared/trace/state/model.ts";
import { sentenceOf } from "../../../shared/trace/words/sentences.ts";
import { ledgerOf } from "../../../shared/kinds/store/trace/replicas/ledger.ts";
import { exported } from "../formats/export/sessions.ts";
import { drawn, storyOfKeys, textsIn } from "../pictures/story/draw-story.ts";
import { played } from "../explain/causes/played.ts";
import { recorded, TraceBuilder } from "./events.ts";

const nodes = ["A", "B", "C"];
const [B, cart] = [asNodeId("B"), asKey("cart")];

const run = played("old/06-last-write-wins-loses", 1, (source) =>
  Object.assign(source, {
    cluster: { nodes, n: 3, r: 3, w: 3 },
    steps: [
      { do: { put: { node: "A", key: "cart", value: "bread" } } },
      { after: "100ms", do: { put: { node: "A", key: "cart", value: "milk" } } },
      { after: "100ms", do: { put: { node: "B", key: "cart", value: "eggs" } } },
      { after: "100ms", do: { get: { node: "C", key: "cart" } } },
    ],
    label: {},
    expect: [{ operations: { f: "put", outcome: "ok", count: 3 } }],
  }),
);
const [bread, milk, eggs] = run.eventLog.all.filter(({ name }) => name === "request").map(({ at }) => at) as [
  number,
  number,
  number,
];

type Loss = "connection" | "overflow" | "still lost";

/** The run without the events of B between two times. */
function withGap(from: number, to: number, loss: Loss = "connection") {
  const { all, first, lab } = run.eventLog;
  const cluster = lab.find(({ name }) => name === "cluster")!;
  const act = (at: number, name: string, detail: Detail): TraceEvent => ({ ...cluster, at, name, detail });
  const connected = (node: string, at: number) =>
    act(at, "connected", { node, address: "", life: 1, offsetMs: 0 });
  const isHidden = ({ node, at }: TraceEvent) => node === B && at > from && at < to;
  const events = [
    act(first, "cluster", { ...cluster.detail, joined: ["a:1"] }),
    ...nodes.map((node) => connected(node, first)),
    ...all.filter((event) => event.node !== labLane && !isHidden(event)),
    ...(loss === "overflow" ? [] : [act(from, "disconnected", { node: B, reason: "It closed." })]),
    ...(loss === "connection" ? [connected(B, to)] : []),
    ...(loss === "still lost"
      ? []
      : [act(to, "gap", { node: B, from, to, events: all.filter(isHidden).length })]),
  ].sort((a, b) => a.at - b.at);
  const { eventLog, causality } = recorded(
    events.map((each, seq) => (each.node === labLane ? { ...each, seq } : each)),
  );
  return { eventLog, causality, inquiry: new Inquiry(eventLog, causality) };
}

const { eventLog, causality, inquiry } = withGap(milk - 20, eggs + 80);
const named = (name: string, node: string) =>
  eventLog.all.filter((each) => each.name === name && each.node === node);

describe("a gap", () => {
  it("is one band, and neither a fault nor a death", () => {
    expect(bands(eventLog)).toMatchObject([{ kind: "gap", node: B, from: milk - 20, to: eggs + 80 }]);
    expect(standingFaults(eventLog, milk)).toEqual([]);
    expect([milk, null].map((at) => modelAt(eventLog, at).nodes.get(B)?.status)).toEqual([
      "unreachable",
      "running",
    ]);
  });

  it("lasts while the lab has no connection, and goes when the node sends all that was missing", () => {
    const lost = withGap(milk, Infinity, "still lost").eventLog;
    expect(gapsDuring(lost)).toMatchObject([{ from: lost.lane(B).at(-1)!.at, to: null }]);
    const filled = recorded(eventLog.all.filter(({ name }) => name !== "gap")).eventLog;
    expect(gapsDuring(filled)).toEqual([]);
    expect(ledgerOf(filled).heldAt(cart, B, filled.last)).not.toBeNull();
  });

  it("says whether the connection was lost or the node dropped events", () => {
    const overflowed = withGap(milk - 20, milk + 20, "overflow").eventLog;
    expect(sentenceOf(named("gap", labLane)[0]!, eventLog)).toMatch(
      /^The lab had no connection to B for 203 ms/,
    );
    expect(sentenceOf(overflowed.lab.at(-1)!, overflowed)).toMatch(
      /^The lab could not keep up with the events of B/,
    );
  });

  it("blames no overflow for the start of a node that is new, or had left", () => {
    const trace = new TraceBuilder();
    const from = trace.lab("node-added", { node: "B" }).at;
    const to = trace.lab("connected", { node: "B", address: "", life: 1, offsetMs: 0 }).at;
    trace.lab("gap", { node: "B", from, to, events: null });
    const [gap] = gapsDuring(recorded(trace.events).eventLog);
    expect(gapSentence(gap!)).toMatch(/^The lab had no connection to B/);
    expect(gapLabels(gap!)).toContain("not recorded: the lab was not connected yet");
  });

  it("does not open after a node has reported its own end", () => {
    const trace = new TraceBuilder();
    trace.local("B", "stop");
    trace.lab("disconnected", { node: "B", reason: "It closed." });
    expect(bands(recorded(trace.events).eventLog)).toMatchObject([{ kind: "down", how: "stopped" }]);
  });
});

describe("the analysis", () => {
  it("explains both kinds of message that have one end in the gap", () => {
    const sent = named("REPLICATE", "A").findLast(({ type, peer }) => type === "send" && peer === B)!;
    const received = named("REPLICATE", "A").find(({ type }) => type === "receive")!;
    expect(sentenceOf(sent, eventLog)).toContain("it may have arrived in a gap of B");
    expect(sentenceOf(received, eventLog)).toContain("it was sent in a gap of B");
  });

  it("calls no two events concurrent that the whole run orders", () => {
    const [whole, byPlace] = [
      run.inquiry,
      Map.groupBy(run.eventLog.all, ({ node, seq }) => `${node} ${seq}`),
    ];
    const idOf = ({ node, seq }: TraceEvent) => byPlace.get(`${node} ${seq}`)![0]!.id;
    const events = eventLog.all.filter(({ node, at }) => node !== labLane && at >= milk && at < eggs + 20);
    const hidden = events
      .flatMap((a) => events.map((b) => [a, b] as const))
      .filter(([a, b]) => causality.relation(a.id, b.id) === "concurrent")
      .filter(([a, b]) => whole.causality.relation(idOf(a), idOf(b)) === "before");
    expect(hidden.length).toBeGreaterThan(0);
    for (const [a, b] of hidden) {
      const pair = [a, b].map((event) => ({ event, name: event.name })) as never;
      expect(explainPath(inquiry, a, b).answer).toMatch(/^Not known: .* a gap of B may hide one\.$/);
      expect(describePair(eventLog, causality, pair, "concurrent", null).title).toBe(
        "The order is not known",
      );
    }
  });

  it("does not take the last recorded copy for what the node holds", () => {
    expect(copiesAt(eventLog, cart, bread + 50).copies.map(({ isUnknown }) => isUnknown)).not.toContain(true);
    expect(copiesAt(eventLog, cart, null).copies[1]).toEqual({
      node: B,
      versions: [],
      missing: [],
      isUnknown: true,
    });
    expect(ledgerOf(eventLog).heldAt(cart, B, bread + 50)).toMatch(/^A:/);
    expect(ledgerOf(eventLog).heldAt(cart, B, eventLog.last)).toBeNull();
  });

  it("finds no wrong clock and no stale read, and names the gap in an answer that spans it", () => {
    expect(eventLog.all.flatMap(({ id }) => causality.mismatch(id) ?? [])).toEqual([]);
    expect(finish(findingsOf(inquiry))).toEqual([]);
    const [origin] = questionsAbout(inquiry, named("stored", "C")[1]!);
    expect(origin!.explain().answer).toContain("This answer is limited by a gap of B");
  });

  it("does not call a read wrong whose write lies in the gap", () => {
    const limits = { states: 1_000, isTimeUp: () => false };
    expect(explainCheck(run.inquiry, "run", "kv", limits).question).toMatch(/^Why does this hold/);
    expect(explainCheck(inquiry, "run", "kv", limits)).toMatchObject({
      question: expect.stringMatching(/^Why is this undecided/),
      answer: expect.stringContaining("The recording has gaps at B"),
    });
  });
});

describe("the pictures", () => {
  it("of the story end the value at the gap, label it, and cross out no message", () => {
    const story = storyOfKeys(eventLog, ["cart"]);
    const [gap] = story.faults;
    expect(story.bands.filter(({ node }) => node === B)).toMatchObject([{ to: gap!.from }]);
    expect(new Set(story.stubs.map(({ fate }) => fate))).toEqual(new Set(["unknown"]));
    expect(summaryOf(story)).toContain(
      "A part of B is not recorded for 203 ms: the lab lost its connection.",
    );
    const { shapes } = drawn(story, {}, undefined, { width: 2_400, height: 400 });
    expect(
      textsIn(shapes)
        .map(({ text }) => text)
        .join(" "),
    ).toContain(gap!.text);
    expect(shapes.filter(({ stroke }) => stroke === "cut" || stroke === "danger")).toEqual([]);
  });

  it.each(["mermaid", "plantuml"] as const)("in %s say where it begins and ends", (format) => {
    const source = { name: "run", eventLog, causality, isWanted: () => true, warn: () => undefined };
    const text = [...writers[format](source)].join("").replaceAll(/<br\/?>|\\n|\\\\|\s+/g, " ");
    expect(text).toMatch(/not recorded for 203.*arrival not recorded.*recorded again/);
    expect(text).not.toMatch(
      /has bread|\(lost|: lost|\(under way|: under way|\(in flight|: in flight|: pending/,
    );
  });

  it("in tikz are drawn, and no message seems lost in them", () => {
    const text = exported("tikz", { name: "run", eventLog, causality, isWanted: () => true });
    expect(text).toMatch(/not recorded/);
    expect(text).not.toMatch(/lost|under way|in flight|pending/);
  });
});
