/** Sequence diagrams, read as a person reads them: down the lanes and along the arrows. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { writers } from "../../../shared/export/writers.ts";
import type { RecordedEvent } from "../../../shared/trace/event.ts";
import { recorded, TraceBuilder } from "../trace/events.ts";

const lineSyntax = {
  mermaid: /^ {2}(?:Note over (?<over>n\d+)|(?<from>n\d+)--?>>(?<to>n\d+)): (?<text>.*)$/,
  plantuml: /^ {2}(?:note over (?<over>n\d+)|(?<from>n\d+) --?> (?<to>n\d+)) : (?<text>.*)$/,
};
type Format = keyof typeof lineSyntax;

const exported = (format: Format, events: readonly RecordedEvent[]) =>
  [...writers[format]({ name: "", ...recorded(events), isWanted: () => true, warn: () => undefined })].join(
    "",
  );

/** For each event by its words, those from which the diagram leads to it. */
function pastsIn(format: Format, diagram: string): Map<string, Set<string>> {
  const [pasts, lanes] = [new Map<string, Set<string>>(), new Map<string, Set<string>>()];
  const marked = new Map<string, Set<string>>();
  const add = (lane: string, name: string, told: ReadonlySet<string> = new Set()) => {
    const past = new Set([...(lanes.get(lane) ?? []), ...told, name]);
    pasts.set(name, past);
    lanes.set(lane, past);
    return past;
  };
  for (const line of diagram.split("\n")) {
    const { over, from, to, text } = lineSyntax[format].exec(line)?.groups ?? {};
    if (text === undefined) continue;
    const [number, name] = [/^\((\d+)\)/.exec(text)?.[1], /\b[em]\d+/.exec(text)![0]];
    if (over === undefined)
      add(to!, `receive ${name}`, number === undefined ? add(from!, `send ${name}`) : marked.get(number)!);
    else marked.set(number ?? "", add(over, `${name.startsWith("m") ? "send" : "local"} ${name}`));
  }
  return pasts;
}

const nodes = ["A", "B", "C"];
const acts = fc.array(fc.tuple(fc.constantFrom("local", "send", "receive"), fc.nat(2), fc.nat(50)), {
  maxLength: 30,
});

describe.each(["mermaid", "plantuml"] as const)("a diagram for %s", (format) => {
  it("has exactly the order of its session", () => {
    fc.assert(
      fc.property(acts, (list) => {
        const trace = new TraceBuilder();
        const open: { to: string; name: string }[] = [];
        for (const [index, [act, node, pick]] of list.entries()) {
          if (act === "local") trace.local(nodes[node]!, `e${index}`);
          else if (act === "send") {
            const [to, name] = [nodes[(node + 1 + (pick % 2)) % 3]!, `m${index}`];
            trace.send(nodes[node]!, to, name, { name });
            open.push({ to, name });
          } else
            for (const { to, name } of open.splice(pick % (open.length || 1), 1))
              trace.receive(to, name, { name });
        }
        const { causality } = recorded(trace.events);
        const pasts = pastsIn(format, exported(format, trace.events));
        for (const event of trace.events) {
          const truth = trace.events.filter(
            ({ id }) => id === event.id || causality.relation(id, event.id) === "before",
          );
          expect(pasts.get(`${event.type} ${event.name}`)).toEqual(
            new Set(truth.map(({ type, name }) => `${type} ${name}`)),
          );
        }
      }),
    );
  });
});

it("a message that arrives at once is one plain arrow", () => {
  const trace = new TraceBuilder();
  trace.send("A", "B", "m1", { name: "m1" });
  trace.receive("B", "m1", { name: "m1" });
  expect(exported("mermaid", trace.events)).toMatch(/as B\n {2}n0->>n1: m1\n$/);
});

it("a node does not send below the note that it was killed", () => {
  const trace = new TraceBuilder();
  trace.send("A", "B", "m1", { name: "m1" });
  trace.lab("kill", { node: "A" });
  trace.receive("B", "m1", { name: "m1" });
  expect(exported("mermaid", trace.events)).toMatch(
    /\(1\) sends m1 to B\n[^]*A killed\n {2}n1-->>n2: \(1\) m1\n$/,
  );
});

it("a lost message is drawn once, where it was sent", () => {
  const trace = new TraceBuilder();
  trace.send("A", "B", "m1", { name: "m1" });
  trace.local("A", "e1");
  trace.lost("m1", "loss");
  trace.local("B", "e2");
  expect(exported("mermaid", trace.events)).toMatch(
    /as B\n {2}n0-xn1: m1 \(lost\)\n {2}Note over n0: e1\n {2}Note over n1: e2\n$/,
  );
});
