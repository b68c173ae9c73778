import { describe, expect, it } from "vitest";
import { asNodeId } from "../../../../shared/ids.ts";
import { newsOf } from "../../../../shared/trace/state/news.ts";
import { recorded, TraceBuilder } from "../events.ts";

const x = asNodeId("X");

describe("news of a member", () => {
  const trace = new TraceBuilder();
  const hears = (node: string, status: string, incarnation: number) =>
    trace.local(node, "member", { op: "membership", detail: { about: "X", status, incarnation } }).at;
  const joined = hears("A", "alive", 0);
  hears("B", "alive", 0);
  const all = hears("C", "alive", 0);
  const suspected = hears("B", "suspect", 0);
  hears("X", "alive", 1);
  const refuted = hears("C", "alive", 1);
  // Told late: C knows better by now.
  hears("A", "suspect", 0);
  const { eventLog } = recorded(trace.events);
  const heardAt = (at: number | null) => {
    const news = newsOf(eventLog, x, at);
    return news === null ? null : [news.status, ...news.heard.map(({ node }) => node)];
  };

  it("spreads from one to the next", () => {
    expect(heardAt(joined - 1)).toBeNull();
    expect(heardAt(joined)).toEqual(["alive", "A"]);
    expect(heardAt(all)).toEqual(["alive", "A", "B", "C"]);
  });

  it("begins anew with each newer claim, and an older one that arrives late changes nothing", () => {
    expect(heardAt(suspected)).toEqual(["suspect", "B"]);
    expect(heardAt(refuted)).toEqual(["alive", "C"]);
    expect(heardAt(null)).toEqual(["alive", "C"]);
  });

  it("is nothing where nobody has spoken of the node", () => {
    expect(newsOf(eventLog, asNodeId("Y"), null)).toBeNull();
  });
});
