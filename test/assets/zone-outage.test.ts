/** The scenario zone-outage fails no request at a healthy node, and owes that to zone-aware placement. */
import { expect, it } from "vitest";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { runFigures } from "../../shared/trace/outline/run-figures.ts";
import { played } from "../shared/explain/causes/played.ts";
import { complaints } from "./scenarios.ts";

/** During the fault, at the nodes outside eu-c. */
function failedShare(events: readonly RecordedEvent[]): number {
  const { name, figures } = runFigures(events).phases[1]!;
  expect(name).toBe("zone eu-c cut off");
  const counts = [1, 2, 4, 5].map((number) => figures!.byState.running![`node-${number}`]!);
  const sum = (what: "failed" | "requests"): number => counts.reduce((all, each) => all + each[what], 0);
  expect(sum("requests")).toBeGreaterThan(200);
  return sum("failed") / sum("requests");
}

it("holds", () => {
  const { verdict, record } = played("zone-outage");
  expect(complaints(verdict)).toEqual([]);
  expect(failedShare(record.events)).toBe(0);
});

it("fails about a fifth of the requests at healthy nodes without zone-aware placement", () => {
  const { verdict, record } = played("zone-outage", 1, (source) => void (source.cluster.zoneAware = false));
  expect(verdict.results.map((each) => each.verdict)).toEqual([
    ...Array<string>(4).fill("violated"),
    "holds",
  ]);
  expect(Math.abs(failedShare(record.events) - 0.2)).toBeLessThan(0.1);
});
