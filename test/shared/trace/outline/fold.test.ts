import { expect, it } from "vitest";
import { drawFrom } from "../../../../shared/draw.ts";
import { asKey, asRequestId } from "../../../../shared/ids.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { OutlineFold } from "../../../../shared/trace/outline/fold.ts";
import { outlineOf } from "../../../../shared/trace/outline/outline.ts";
import { updated } from "../../../../shared/trace/outline/revisions.ts";
import { emptyOutline } from "../../../../shared/trace/outline/types.ts";
import { harshSession } from "../../improvised/outline/harsh.ts";
import { improvise } from "../../improvised/session.ts";
import { TraceBuilder } from "../events.ts";

it.each([1, 2, 3, 4, 8, 9])(
  "depends neither on the order of arrival nor on batches: seed %i",
  async (seed) => {
    const [{ events }, draw] = [await (seed % 2 === 0 ? harshSession : improvise)(seed), drawFrom(seed)];
    const arriving = [...Map.groupBy(events, ({ at }) => Math.floor(at / 3_000)).values()].flatMap((some) =>
      draw.shuffled([...Map.groupBy(some, ({ node }) => node).values()]).flat(),
    );
    const fold = new OutlineFold(events[0]!);
    let [sent, revision] = [emptyOutline, 0];
    while (arriving.length > 0) {
      fold.take(arriving.splice(0, draw.between(1, 100)));
      const update = structuredClone(fold.read().since(revision));
      [sent, revision] = [updated(sent, update), update.revision];
    }
    expect(sent).toEqual(outlineOf(EventLog.of(events)));
  },
);

function ask(trace: TraceBuilder, ok = true, key = "k"): void {
  const about = { op: "get", key: asKey(key), request: asRequestId(`r${trace.now}`) } as const;
  trace.local("A", "request", about);
  trace.local("A", "reply", { ...about, detail: { ok } });
}

it("keeps the objects of what has not changed", () => {
  const [trace, eventLog] = [new TraceBuilder(), new EventLog()];
  const read = () => (eventLog.append(trace.events), outlineOf(eventLog));
  ask(trace);
  const first = read();
  trace.now += 60_000;
  trace.send("A", "B", "m1");
  expect(read()).toBe(first);
  trace.now = 0;
  ask(trace);
  expect(read().rows[1]).toBe(first.rows[0]);
});

it("counts all of a long load, lists its rare failures, and places a very late event", () => {
  const trace = new TraceBuilder();
  for (let number = 0; number < 8_000; number++, trace.now += 100) ask(trace, number % 100 !== 0);
  const eventLog = EventLog.of(trace.events);
  const { rows, counts, buckets } = outlineOf(eventLog);
  expect(counts).toMatchObject({ requests: 8_000, failed: 80 });
  expect(rows).toMatchObject([{ title: "Load: 8,000 requests", outcome: "80 failed" }]);
  const { rows: listed = [], leftOut = 0 } = rows[0]!;
  expect(listed.length + leftOut).toBe(8_000);
  expect(listed.filter(({ status }) => status === "failed")).toHaveLength(80);
  expect(Math.max(listed.length, buckets!.length)).toBeLessThan(1_100);
  trace.now = 500;
  ask(trace, false);
  eventLog.append(trace.events.slice(-2));
  expect(outlineOf(eventLog)).toEqual(outlineOf(EventLog.of(trace.events)));
});

it.each([-30, 30])(
  "keeps a request by hand out of a joined cluster's traffic, with a clock %i ms off",
  (skew) => {
    const trace = new TraceBuilder();
    for (let number = 0; number < 30; number++, trace.now += 100) ask(trace);
    trace.lab("request-sent", { node: "A", op: "get", key: "mine" });
    trace.now += skew;
    ask(trace, true, "mine");
    expect(outlineOf(EventLog.of(trace.events)).rows).toMatchObject([
      { title: "Load: 30 requests" },
      { title: "read mine, at A", status: "ok" },
    ]);
  },
);
