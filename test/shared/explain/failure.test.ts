/** Stored proofs. ./old has the events of three failed runs, from before lists of steps were stored. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { failuresIn, findReport } from "../../../shared/explain/failure.ts";
import type { Step } from "../../../shared/explain/steps/types.ts";
import { bounded, storedExplanation, withExplanation, withNewIds } from "../../../shared/explain/stored.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { upgraded } from "../../../shared/trace/upgrade.ts";

function oldFailure(name: string) {
  const text = gunzipSync(readFileSync(join(import.meta.dirname, "old", `${name}.json.gz`))).toString();
  return failuresIn(EventLog.of(upgraded(JSON.parse(text) as RecordedEvent[])))[0]!;
}

it.each([
  ["program", "Value 3 never reached n0 and n1.", "BROADCAST"],
  ["servers", 'A stale read: A answered "old" after "new" was acknowledged.', "partitioned the network"],
  ["algorithm", '"one value is chosen" is false.', "ACCEPTED"],
])("an old proof opens as a list: %s", (name, headline, cause) => {
  const { answer, list } = oldFailure(name).explanation;
  expect(answer).toBe(headline);
  expect(list!.steps.map(({ text }) => text).join("\n")).toContain(cause);
  expect(list!.steps.map(({ verdict }) => verdict)).toContain("wrong");
});

it("finds a report by its result or its proof, and by its text only if it names no result", () => {
  const { event } = oldFailure("program");
  const reports = [0, 1].map((result) => ({
    ...event,
    id: result + 1,
    seq: result + 1,
    detail: { headline: "Lost", text: "Lost.", result, checker: "set", steps: [{ event: 7 + result }] },
  }));
  const idOf = (wanted: Parameters<typeof findReport>[1]) => findReport(EventLog.of(reports), wanted)?.id;
  expect([0, 1, 2].map((result) => idOf({ result, found: "Lost." }))).toEqual([1, 2, undefined]);
  expect(["set", "queue"].map((checker) => idOf({ checker, proof: [8], found: "" }))).toEqual([2, undefined]);
  const found = `${event.detail!["text"] as string} More.`;
  expect(findReport(EventLog.of([event]), { result: 0, found })?.id).toBe(event.id);
});

it("a part of a recording has all steps, with the ids of the events that it holds", () => {
  const { event, explanation } = oldFailure("program");
  const { steps } = explanation.list!;
  const moved = withNewIds(withExplanation(event, explanation), new Map([[steps[0]!.events[0], 1]]));
  expect(failuresIn(EventLog.of([moved]))[0]!.explanation.list!.steps).toEqual(
    steps.map((step, index) => ({ ...step, events: index === 0 ? [1] : [] })),
  );
});

it("ignores the fields of a stored list that have a wrong type", () => {
  const steps = [null, { kind: "other", text: { a: 1 }, events: ["1", 2], effects: 3 }];
  const detail = { explanation: { answer: "Lost.", sentences: 1, list: { steps } } };
  expect(storedExplanation({ ...oldFailure("program").event, detail })!.list!.steps).toEqual([
    { kind: "local", events: [2], at: 0, lane: null, text: "" },
  ]);
});

it("ignores the fields of a stored figure that have a wrong type", () => {
  const figure = { bars: [1, { tone: "url(x)", from: "1" }], chains: [{ links: [{ text: {} }] }], notes: 1 };
  const detail = { explanation: { answer: "Lost.", figure } };
  expect(storedExplanation({ ...oldFailure("program").event, detail })!.figure).toEqual({
    bars: [{ text: "", client: "", from: 0, to: null }],
    chains: [{ heading: "", links: [{ text: "", note: "" }], isCycle: false }],
    objections: [],
    notes: [],
  });
});

it("drops folded steps from a list that is too large, and counts them", () => {
  const open: Step = { kind: "local", events: [], at: 0, lane: "A", text: "x".repeat(400_000) };
  const steps: Step[] = [open, { ...open, fold: "stretch" }, { ...open, fold: "unrelated" }];
  const list = bounded({ rule: "", unit: "ms", lanes: ["A"], steps });
  expect(list.steps.map(({ fold }) => fold)).toEqual([undefined, "stretch"]);
  expect(list.omitted).toEqual({ unrelated: 1 });
});
