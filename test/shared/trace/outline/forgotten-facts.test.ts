import { queryObjects } from "node:v8";
import { expect, it } from "vitest";
import { Facts } from "../../../../shared/trace/outline/facts.ts";
import { Journal } from "../../../../shared/trace/outline/journal.ts";

/** A class, so that its objects can be counted in the heap. */
class Conflict {
  readonly kind = "conflict";
  readonly at: number;

  constructor(at: number) {
    this.at = at;
  }
}

it("frees the forgotten facts of a span that was read, although the span is still in use", () => {
  const journal = new Journal();
  const facts = new Facts(journal, 100, 0);
  const spans = Array.from({ length: 20 }, (_, index) => ({
    from: index * 50_000,
    to: (index + 1) * 50_000,
  }));
  for (const span of spans) {
    for (let at = span.from; at < span.to; at += 1_000) facts.put(String(at), new Conflict(at));
    expect(facts.within(span)?.length).toBe(50);
  }
  journal.forgetBefore(journal.position);
  expect(queryObjects(Conflict, { format: "count" })).toBeLessThan(150);
  expect(spans.map((span) => facts.within(span)?.length).at(-1)).toBe(50);
});
