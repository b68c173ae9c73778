/** The words for the smallest plan of a failure on real processes. They say what was seen, and promise no repetition. */
import { formatDuration } from "../../../shared/text/settings/phrases.ts";
import type { Reduction } from "../../../shared/scenario/smaller/reduction.ts";
import { plural, shrunkCount } from "../../../shared/text/phrases.ts";
import type { MinimisedFailure, SmallestPlan } from "../../hunt/ledger-file.ts";

const delayText = ({ delayMs }: Reduction): string =>
  delayMs === undefined ? "" : `, links delayed by ${formatDuration(delayMs)}`;

export function cutText(cut: Reduction): string {
  const { faults, from, to, operations, overlaps } = cut;
  const text = faults.length === 0 ? "no faults" : plural(faults.length, "fault");
  const order = overlaps === "in-turn" ? " in turn" : "";
  if (operations !== undefined)
    return `${text}, ${plural(operations.length, "operation")}${order}${delayText(cut)}`;
  return `${text}${to > from ? `, load for ${formatDuration(to - from)}` : ""}${delayText(cut)}`;
}

const searchEnds: Record<SmallestPlan["searchEnd"], string> = {
  done: "",
  budget: "; a larger --budget would try more",
  time: "; its share of --time was spent first",
  stopped: "; the hunt ended first",
};

function rateText(plan: SmallestPlan): string {
  const { runs, failed, failedOtherwise, unjudged, otherRuns = 0, isCutShort } = plan;
  if (runs === 0) return "how often it fails was not measured yet: --resume does that";
  return [
    `it failed in the same way in ${failed} of ${plural(runs, "new run")}`,
    failedOtherwise > 0 && `${failedOtherwise} failed in another way`,
    unjudged > 0 && `${unjudged} had no verdict`,
    failed < runs && otherRuns > 0 && `other plans did no better in ${plural(otherRuns, "run")}`,
    isCutShort && "--resume adds more runs",
  ]
    .filter((part) => part !== false)
    .join("; ");
}

const reasonLettersMax = 400;

/** On one line. A reason may end with the output of a process. */
export function briefReason(reason: string): string {
  const line = reason.replaceAll(/\s+/gu, " ").trim();
  return line.length > reasonLettersMax ? `${line.slice(0, reasonLettersMax).toWellFormed()}…` : line;
}

/** A line for each reason why new runs of the plan had no verdict. */
export function unjudgedTexts(plan: Pick<SmallestPlan, "unjudged" | "unjudgedReasons">): string[] {
  const { unjudged, unjudgedReasons = [] } = plan;
  const unexplained = unjudgedReasons.reduce((left, { runs }) => left - runs, unjudged);
  const earlier = { runs: unexplained, reason: "The version that ran the hunt did not record why." };
  return [...unjudgedReasons, ...(unexplained > 0 ? [earlier] : [])].map(
    ({ runs, reason }) => `${plural(runs, "run")} had no verdict: ${briefReason(reason)}`,
  );
}

/** A warning if the plan has not failed in all of its new runs. */
export function flakyWarnings(plan: Pick<SmallestPlan, "runs" | "failed"> | undefined): string[] {
  if (plan === undefined || plan.failed === plan.runs) return [];
  const count = plan.failed === 0 ? "none" : `only ${plan.failed}`;
  return [
    `The plan failed in the same way in ${count} of ${plural(plan.runs, "new run")}, so as a test it may miss the bug.`,
  ];
}

/** Nothing for a simulated run. */
export function smallestTexts(small: MinimisedFailure | null): string[] {
  if (small?.real === undefined) return [];
  const { before, after, real } = small;
  const [was, is] = real.loadMs.map(formatDuration);
  const load = real.loadMs[0] > 0 ? `, load for ${was!} → ${is!}` : "";
  const { operations } = real.cut;
  const replayed = operations ? ` with ${plural(operations.length, "operation")}` : "";
  const search = `${plural(real.tried, "run")} of smaller plans${searchEnds[real.searchEnd]}`;
  return [
    `smallest plan: ${shrunkCount([before.faults, after.faults], "fault")}${load}${replayed}${delayText(real.cut)} (${search})`,
    rateText(real),
    ...unjudgedTexts(real),
  ];
}
