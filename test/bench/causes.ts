/** Explaining, searching and comparing, over two simulated storms of about 100,000 events each. */
import { Inquiry } from "../../shared/explain/explanation.ts";
import { explainPath } from "../../shared/explain/causes/path.ts";
import { findingsOf, questionsAbout } from "../../shared/explain/causes/questions.ts";
import { finish } from "../../shared/work.ts";
import { compareRuns } from "../../shared/trace/compare/comparison.ts";
import { played } from "../shared/explain/causes/played.ts";
import { report } from "./report.ts";

const storm = (seed: number) =>
  played("storm-kv", seed, (source) => {
    source.load!.for = source.storm!.for = "140s";
    source.expect = [];
  });

export function causes(): Promise<void> {
  const [{ eventLog, inquiry, find }, other] = [storm(1), storm(2)];
  const measure = (bench: string, target: number, work: () => unknown) => {
    const start = performance.now();
    work();
    report({
      bench,
      value: performance.now() - start,
      unit: "ms",
      target,
      better: "lower",
      detail: { events: eventLog.size },
    });
  };
  const reads = find("kind:reply kind:get values");
  const [first, last] = [reads[0]!, reads.findLast(({ node }) => node !== reads[0]!.node)!];
  inquiry.causality.catchUp();
  measure("causes-findings", 2_000, () => finish(findingsOf(inquiry)));
  measure("causes-why", 50, () =>
    questionsAbout(new Inquiry(eventLog, inquiry.causality), last)[0]!.explain(),
  );
  measure("causes-path", 50, () => explainPath(inquiry, first, last));
  measure("causes-search", 100, () => find("node:n2 kind:put key:k* after:12s"));
  measure("causes-compare", 2_000, () => finish(compareRuns({ left: eventLog, right: other.eventLog })));
  return Promise.resolve();
}
