/** What viewers of traces expect of requests, failures and names. */
import { expect, it } from "vitest";
import { writers } from "../../../../shared/formats/export/writers.ts";
import { lesson, sample, type Session } from "./sessions.ts";

interface Span {
  name: string;
  kind: number;
  status?: { code: number; message: string };
}
interface Entry {
  ph: string;
  name: string;
  id: string;
  args: { name: string };
}

const parsed = (format: "otel" | "chrome", session: Session) =>
  JSON.parse([...writers[format]({ ...session, warn: () => undefined })].join(""));
const entriesOf = (session: Session): Entry[] => parsed("chrome", session).traceEvents;
const spansOf = (session: Session): Span[] =>
  parsed("otel", session).resourceSpans.flatMap(
    (each: { scopeSpans: { spans: Span[] }[] }) => each.scopeSpans[0]!.spans,
  );

const oddKeys = sample("odd-keys.yaml");

it("OpenTelemetry: the span of a request that failed has the error and its reason", () => {
  const failed = spansOf(oddKeys).filter(({ kind, status }) => kind === 2 && status !== undefined);
  expect(failed.map(({ name, status }) => [name, status])).toContainEqual([
    "request put =1+1",
    { code: 2, message: "timed out" },
  ]);
  expect(failed).toHaveLength(
    oddKeys.eventLog.all.filter(({ name, detail }) => name === "reply" && !detail!["ok"]).length,
  );
});

it("OpenTelemetry: a failure of an imported trace stays one", () => {
  const statuses = spansOf(sample("one-request-then-idle.otlp.json")).map(({ status }) => status);
  expect(statuses).toContainEqual({ code: 2, message: "card refused" });
});

it("Chrome: no part has the end of a request without its beginning", () => {
  for (const { id: from } of oddKeys.eventLog.all.filter(({ name }) => name === "reply")) {
    const open = new Set<string>();
    for (const { ph, id, name } of entriesOf({ ...oddKeys, isWanted: (event) => event.id >= from })) {
      if (ph === "b") open.add(id + name);
      if (ph === "e") expect(open.delete(id + name)).toBe(true);
    }
  }
});

it("Chrome: a transaction is a request too", () => {
  const session = lesson("33-consistent-cut");
  const asked = session.eventLog.all.filter(({ name }) => name === "request" || name === "raft-request");
  expect(asked.some(({ name }) => name === "raft-request")).toBe(true);
  expect(entriesOf(session).filter(({ ph }) => ph === "b")).toHaveLength(asked.length);
});

it("Chrome: lanes and events of a log keep their names", () => {
  const threads = entriesOf(sample("hosts-in-other-scripts.log")).filter(
    ({ name }) => name === "thread_name",
  );
  expect(threads.map(({ args }) => args.name).filter((name) => name.startsWith("node"))).toEqual([]);
  expect(entriesOf(sample("own-words.log")).map(({ name }) => name)).toContain(
    "Sending order to storefront-2",
  );
});
