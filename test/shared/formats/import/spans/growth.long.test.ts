/** The time that spans take grows with their number, whatever the shape of the trace. */
import { expect, it } from "vitest";
import type { Span } from "../../../../../shared/formats/import/spans/span.ts";
import { imported, span } from "./spans.ts";

const hosts = Array.from({ length: 256 }, (_, index) => ({ "service.name": "kv", "host.name": `h${index}` }));
const [a, b] = [hosts[0]!, hosts[1]!];

/** Each shape makes the two spans with an index. */
const shapes: Record<string, (index: number, count: number) => Span[]> = {
  "calls among 256 processes with wrong clocks": (index) => {
    const [from, to, trace] = [index % 256, (index * 7 + (index >> 8)) % 256, `t${index}`];
    const [sent, served] = [10 * index + 37 * from, 10 * index + 37 * to + 1];
    return [
      span("Call", hosts[from]!, sent, sent + 8.25, { kind: "client", trace }),
      span("Serve", hosts[to]!, served, served + 6.5, { kind: "server", parent: "Call", trace }),
    ];
  },
  "one call to many servers": (index) => [
    span(`C${index}`, a, 0, 99, index === 0 ? { kind: "client" } : { parent: "C0" }),
    span(`S${index}`, b, 1, 50.5, { kind: "server", parent: "C0" }),
  ],
  "one batch of many messages": (index, count) => [
    span(`P${index}`, a, index, index + 1, { kind: "producer" }),
    span(`B${index}`, b, count + index, count + index + 1, {
      kind: "consumer",
      links: Array.from({ length: index === 0 ? count : 0 }, (_, other) => ({ trace: "t", id: `P${other}` })),
    }),
  ],
  "one id for all spans": (index) => [
    span("Same", a, index, index + 1, { kind: "client" }),
    span("Same", b, index, index + 1, { kind: "server" }),
  ],
};

it.each(Object.entries(shapes))("%s", (_, shape) => {
  const [few, many] = [10_000, 80_000].map((count) => {
    const spans = Array.from({ length: count }, (_, index) => shape(index, count)).flat();
    const before = process.cpuUsage();
    expect(imported(spans).events.length).toBeGreaterThanOrEqual(4 * count);
    return process.cpuUsage(before).user / count;
  });
  // Quadratic growth would make it 8.
  expect(many! / few!).toBeLessThan(3);
});
