/**
 * Judges a run: compares each expectation of the scenario with the record.
 *
 * An expectation holds, is violated, or cannot be judged. Each result has one sentence about what was found, and the
 * events that prove it. Happened-before always comes from message edges and never from clocks, because a run with wrong
 * clocks must not be judged by them. This code is pure, and the same for real processes and the simulator.
 */
import type { Limits } from "../../checks/types.ts";
import { sentence } from "../../text/settings/problem.ts";
import { isOfClient } from "../../events/event.ts";
import { dialectOf, dialects } from "../../kinds/dialects.ts";
import { featureProblems } from "../parse/features.ts";
import type { ExpectationResult, RunRecord, RunVerdict } from "../run.types.ts";
import type { Expectation, ExpectationName, Scenario } from "../schema.ts";
import { judgeNextWrite, judgeOperations, operationsRestOnTime } from "./clients.ts";
import { judgeBefore, judgeConcurrent, judgeEvent, judgeOrder, judgePast } from "./order.ts";
import { type JudgeEntry, type Judges, result, Subject } from "./subject.ts";
import { checkRestsOnTime, judgeCheck, withEvidence } from "./check.ts";
import { excused, isBreakdownOnWaking, withStandstills } from "./standstills.ts";
import type { kindFormat, LoadedCode } from "../../kinds/formats.ts";

const generalJudges: Judges<Exclude<ExpectationName, keyof typeof kindFormat.expectations>> = {
  event: { judge: judgeEvent, reads: "messages" },
  order: { judge: judgeOrder, reads: "messages" },
  before: { judge: judgeBefore, reads: "messages" },
  concurrent: { judge: judgeConcurrent, reads: "messages" },
  past: { judge: judgePast, reads: "messages" },
  operations: { judge: judgeOperations, reads: "calls", restsOnTime: operationsRestOnTime },
  check: {
    judge: judgeCheck,
    reads: "calls",
    seesEnding: true,
    isFinal: ({ is }) => is === "valid",
    restsOnTime: checkRestsOnTime,
  },
  "next-write": { judge: judgeNextWrite, reads: "messages" },
};
const judges: Judges<ExpectationName> = Object.assign(
  { ...generalJudges },
  ...Object.values(dialects).map((dialect) => dialect.judges),
);

/** The type of the table connects each name with its judge, but TypeScript cannot follow a name chosen at run time. */
function entryOf(
  expectation: Expectation,
): JudgeEntry<never> & { readonly name: string; readonly value: never } {
  const [name, value] = Object.entries(expectation)[0] as [ExpectationName, never];
  return { ...(judges[name] as unknown as JudgeEntry<never>), name, value };
}

/** False when the expectation has the same verdict without the events of messages, those of clients included. */
export function readsMessages(expectation: Expectation): boolean {
  if (!("event" in expectation)) return entryOf(expectation).reads === "messages";
  const { type, name } = expectation.event;
  return type !== "local" || name === undefined || isOfClient(name);
}

/**
 * Judges every expectation. `limits` bounds searches and comparisons, and results beyond them are unknown. The verdict
 * is "violated" if any expectation is violated, otherwise "unknown" if any is unknown, and otherwise "holds".
 *
 * A mistake in an algorithm's or a module's file is one more result, after those of the expectations.
 */
export function judge(
  scenario: Scenario,
  record: RunRecord,
  limits: Limits,
  algorithm?: LoadedCode,
): RunVerdict {
  const dialect = dialectOf(scenario.cluster);
  const subjectOf = (seen: RunRecord) => new Subject(scenario, seen, limits, dialect, algorithm);
  const subject = subjectOf(record);
  const earlier = record.ending?.before === undefined ? subject : subjectOf(beforeEnding(record));
  const hasLoad = scenario.load !== undefined;
  // Parsing refuses such a scenario, but a program can build one without parsing.
  const [lack] = featureProblems(scenario);
  const results = scenario.expect
    .map(entryOf)
    .map(({ name, value, reads, seesEnding, weighs, isFinal, restsOnTime, judge: judgeOne }) => {
      if (lack !== undefined) return result(name, "unknown", sentence(lack.message));
      if (record.events.length === 0 && reads !== "calls")
        return result(name, "unknown", "No events were kept.");
      const seen = seesEnding ? subject : earlier;
      const judged = judgeOne(value, seen);
      // The retries of the ending count, as they do for a check of the same run.
      const weighed =
        weighs !== undefined && hasLoad && value !== false ? withEvidence(judged, weighs, subject) : judged;
      return withStandstills(
        weighed,
        seen,
        () => restsOnTime?.(value, seen, judged) ?? isFinal?.(value) !== true,
      );
    });
  const mistake = dialect.mistakeIn?.(record) ?? null;
  if (mistake !== null && isBreakdownOnWaking(subject)) {
    const cutShort = results.map(({ words }) => result(words, "unknown", "The run ended early."));
    return { verdict: "unknown", results: [...cutShort, excused(mistake, subject)], broken: null };
  }
  // The crash was not planned, so the algorithm is not to blame for what follows from it.
  if (mistake !== null)
    return { verdict: "violated", results: [...results.map(unjudged), mistake], broken: null };
  const has = (verdict: ExpectationResult["verdict"]) => results.some((one) => one.verdict === verdict);
  return {
    verdict: has("violated") ? "violated" : has("unknown") ? "unknown" : "holds",
    results,
    broken: null,
  };
}

/** The run as it was when its ending began. Final reads repair replicas, and would be counted among the operations. */
function beforeEnding({ ending, ...record }: RunRecord): RunRecord {
  const { at, calls, views } = ending!.before!;
  const { from } = record.span!;
  const to = from + at + 0.5;
  const events = record.events.filter((event) => event.at <= to);
  return { ...record, events, calls: record.calls.slice(0, calls), final: views, span: { from, to } };
}

const unjudged = ({ words }: ExpectationResult): ExpectationResult =>
  result(words, "unknown", "It is not judged, because the code has a bug.");

/**
 * The verdict on a run that ended early for the reason `why`. The missing part might have met an expectation. So only
 * violations that nothing can undo remain, and everything else is unknown.
 */
export function judgeEndedEarly({ expect }: Scenario, { results }: RunVerdict, why: string): RunVerdict {
  const kept = results.map((one, index): ExpectationResult => {
    if (index >= expect.length) return one;
    const { isFinal, value } = entryOf(expect[index]!);
    return one.verdict === "violated" && isFinal?.(value) !== true ? { ...one, verdict: "unknown" } : one;
  });
  const isViolated = kept.some(({ verdict }) => verdict === "violated");
  return { verdict: isViolated ? "violated" : "unknown", results: kept, broken: why };
}
