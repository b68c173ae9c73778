import { describe, expect, it } from "vitest";
import { sentenceOf } from "../../../shared/trace/words/sentences.ts";
import { shortName, stampOf } from "../../../renderer/timeline/paint/paint-labels.ts";
import { asKey } from "../../../shared/ids.ts";
import type { Detail, RecordedEvent } from "../../../shared/events/event.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { TraceBuilder } from "../../shared/trace/events.ts";

function told(name: string, detail: Record<string, string | number | Record<string, number>>): RecordedEvent {
  const trace = new TraceBuilder();
  trace.local("A", name, { op: "internal", detail });
  return trace.events.at(-1)!;
}

const sentence = (event: RecordedEvent) => sentenceOf(event, new EventLog());

describe("the words beside an event", () => {
  it("say what the application said, and the number it gave out", () => {
    expect(shortName(told("event", { text: "a" }))).toBe("a");
    expect(shortName(told("delivered", { text: "m2", origin: "B" }))).toBe("delivered m2");
    expect(shortName(told("minted", { id: "A:1" }))).toBe("minted A:1");
    expect(shortName(told("broadcast", { text: "x".repeat(60) }))).toHaveLength("broadcast ".length + 24);
  });

  it("say what a client wrote, and what it was shown", () => {
    const trace = new TraceBuilder();
    const key = asKey("k");
    const named = (name: string, op: "put" | "get", detail: Detail) => {
      trace.local("A", name, { op, key, detail });
      return shortName(trace.events.at(-1)!);
    };
    expect(named("request", "put", { value: "v" })).toBe("write k = v");
    expect(named("request", "get", {})).toBe("read k");
    expect(named("reply", "get", { ok: true, values: ["red", "blue"] })).toBe("read k: red and blue");
    expect(named("reply", "get", { ok: true, values: [] })).toBe("read k: nothing");
    expect(named("reply", "get", { ok: false })).toBe("read k: failed");
    expect(named("reply", "put", { ok: false, error: "timed_out" })).toBe("write k: timed out");
    expect(named("reply", "put", { ok: true })).toBe("write k: ok");
    expect(named("stored", "put", { dot: "A:1" })).toBe("stored");
  });

  it("show the application's own clock, and none for what it has not yet delivered", () => {
    expect(stampOf(told("event", { text: "a", vector: { A: 1 } }))).toEqual({ A: 1 });
    expect(stampOf(told("held", { text: "m2", origin: "B" }))).toBeNull();
    const start = told("start", { clock: "new" });
    expect(stampOf(start)).toBe(start.clock);
  });

  it("make sentences of them", () => {
    expect(sentence(told("held", { text: "m2", waitsFor: "m1 of A" }))).toBe(
      "A has received “m2” and holds it back: it waits for m1 of A.",
    );
    expect(sentence(told("minted", { id: "A:1" }))).toBe("A gave out the number A:1.");
  });
});
