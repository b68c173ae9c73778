/** The pictures, sentences and axis of imported sessions. */
import { expect, it } from "vitest";
import type { Span } from "../../../../shared/formats/import/spans/span.ts";
import { abbreviate } from "../../../../shared/text/abbreviate.ts";
import { firstTrace } from "../../../../shared/trace/imported/highlights.ts";
import { queryOf, termsOf } from "../../../../shared/trace/search/query.ts";
import { sentenceOf } from "../../../../shared/trace/words/sentences.ts";
import { evenScale, scaleOf } from "../../../../shared/trace/waits.ts";
import { read, sample } from "../../formats/import/logs.ts";
import { epoch, imported, span } from "../../formats/import/spans/spans.ts";
import { recorded } from "../../trace/events.ts";
import { drawn, textsIn, storyOfKeys } from "./draw-story.ts";

const ofSpans = (spans: readonly Span[]) => recorded(imported(spans).events).eventLog;
const ofText = (text: string) => recorded(read(text).events).eventLog;

/** A call of 2 s, over a network that takes 1 ms. */
const call = (trace: string, at: number, error: string | null = null): Span[] => [
  span(`Call ${trace}`, "shop", at, at + 2_000, { trace, kind: "client", error }),
  span(`Serve ${trace}`, "bank", at + 1, at + 1_999, {
    trace,
    kind: "server",
    parent: `Call ${trace}`,
    error,
  }),
];
const polls = Array.from({ length: 4 }, (_, index) =>
  span(`Poll ${index}`, "shop", index * 60_000, index * 60_000 + 1, { trace: `poll ${index}` }),
);

it("opens with the trace that has messages, and of these with one that failed", () => {
  expect(firstTrace(ofSpans([...polls, ...call("a", 70_000)]))?.id).toBe("a");
  expect(firstTrace(ofSpans([...polls, ...call("a", 70_000), ...call("b", 80_000, "no")]))?.id).toBe("b");
});

it("folds the time between traces, and never the time within one", () => {
  const { waits } = scaleOf(ofSpans([...polls, ...call("a", 70_000)]));
  expect(waits.map(({ from, to }) => [from - epoch, to - epoch])).toEqual([
    [1, 60_000],
    [60_001, 70_000],
    [72_000, 120_000],
    [120_001, 180_000],
  ]);
  expect(scaleOf(ofSpans(call("a", 0)))).toBe(evenScale);
});

it("folds the pauses of a log", () => {
  const lines = [0, 2, 4, 600_000, 600_002].map((at) => JSON.stringify({ node: "a", name: "Step", at }));
  expect(scaleOf(ofText(lines.join("\n"))).waits.map(({ from, to }) => to - from)).toEqual([599_996]);
});

it("names a failure once, where it began", () => {
  const { shapes, missing } = drawn(storyOfKeys(ofSpans(call("a", 0, "no funds")), []));
  expect(textsIn(shapes).filter(({ text }) => text === "failed: no funds")).toHaveLength(1);
  expect(missing).toEqual([]);
});

it.each([
  ["shop", 0],
  [{ "service.name": "shop" }, 1],
])("marks the order in the lane of %j as a guess %i times", (process, count) => {
  const eventLog = ofSpans([span("A", process, 0, 1), span("B", process, 5, 6, { trace: "u" })]);
  expect(textsIn(drawn(storyOfKeys(eventLog, [])).shapes).filter(({ text }) => text === "?")).toHaveLength(
    count,
  );
});

it("leaves the words of a log as they are, and states no delay without times", () => {
  const eventLog = ofText(sample("own-words.log"));
  expect(eventLog.all.map((event) => sentenceOf(event, eventLog))).toEqual([
    "storefront-1: Sending order to storefront-2. Message to storefront-2.",
    "storefront-2: Received order from storefront-1. Message from storefront-1.",
  ]);
});

it.each([
  ["hosts-in-other-scripts.log", "node:订单", ["开始"]],
  ["hosts-in-other-scripts.log", "peer:клиент", ["Ответ"]],
  ["one-request-then-idle.otlp.json", "kind:failed", ["end of charge card"]],
  ["replicas.otlp.json", "request:* node:kv-3", ["PUT cart=blue", "end of PUT cart=blue"]],
])("in %s, %s finds %j", (file, query, names) => {
  const { eventLog, causality } = recorded(read(sample(file)).events);
  const { isMatch } = queryOf(termsOf(query), { eventLog, order: causality });
  expect(eventLog.all.filter(isMatch).map(({ name }) => name)).toEqual(names);
});

it.each([
  [["storefront-eu-west-1", "storefront-eu-west-2"]],
  [["cart-7d9f8b6c5d-aaaaa.example.org", "cart-7d9f8b6c5d-bbbbb.example.org", "cart"]],
  [["订单服务订单服务订单服务订单服务甲", "订单服务订单服务订单服务订单服务乙"]],
  [["kv-replica-east-1.internal.org", "kv-replica-east-2.internal.org", "kv-replica-west-1.internal.org"]],
  [["service-east-cluster-1", "service-east-cluster-2", "service-west-cluster-1", "service-west-cluster-2"]],
])("shortens %j so that they still differ", (names) => {
  const short = names.map((name) => abbreviate(name, names, 12));
  expect(new Set(short).size).toBe(names.length);
  expect(short.filter((name) => Array.from(name).length > 12)).toEqual([]);
});
