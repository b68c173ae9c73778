/** The words for what a hunt without a violation has seen, in the terminal and on its page. */
import type { Finding, Row } from "../../../shared/report/types.ts";
import { plural } from "../../../shared/text/phrases.ts";
import type { HuntProgress } from "../../hunt/hunt.ts";
import { neverTrue, type Saw } from "../../hunt/saw.ts";

export type Results = Pick<HuntProgress, "done" | "failures" | "saw" | "untested">;

/** A violation is the news of its hunt, and may have ended it early. */
const sawIfClean = ({ failures, saw }: Results): Saw | null =>
  failures.some(({ verdict }) => verdict === "violated") ? null : saw;

const grouped = (count: number) => count.toLocaleString("en-US");
/** An estimate has two digits. */
const about = (count: number) => `about ${grouped(Number(count.toPrecision(2)))}`;

function statesText({ states, late }: Saw): string {
  const all = `${about(states)} combinations of the nodes' states (an estimate)`;
  if (late === null) return all;
  const last = `the last ${late.seeds === 1 ? "seed" : `${grouped(late.seeds)} seeds`}`;
  if (late.states === 0) return `${all}; ${last} added none, or too few to measure`;
  const percent = Math.round((100 * late.states) / states);
  return `${all}; new ones still turned up: ${percent < 1 ? "under 1" : percent} % came from ${last}`;
}

/** The parts of a line of progress. */
export function sawBriefly(results: Results): string[] {
  const saw = sawIfClean(results);
  if (saw === null) return [];
  const { sometimes, handlers, unreached, states } = saw;
  const wereTrue = sometimes.length - neverTrue(saw).length;
  return [
    `${handlers - unreached.length}/${handlers} handlers`,
    ...(sometimes.length > 0 ? [`${wereTrue}/${sometimes.length} sometimes`] : []),
    `${about(states)} states`,
  ];
}

export function sawRows(results: Results): Row[] {
  const saw = sawIfClean(results);
  if (saw === null) return [];
  const { sometimes, handlers, unreached, labels, hasMoreLabels, searchSteps } = saw;
  const never = unreached.length > 0 ? `; never: ${unreached.join(", ")}` : "";
  const quoted = labels.map((label) => JSON.stringify(label)).join(", ");
  const rows: (Row | false)[] = [
    ...sometimes.map(({ name, seeds }, at): Row => [
      at === 0 ? "sometimes" : "",
      `"${name}" was ${seeds === 0 ? "never true" : `true in ${plural(seeds, "seed")}`}`,
    ]),
    ["handlers", `${handlers - unreached.length} of ${handlers} reached${never}`],
    labels.length > 0 && ["labels", `${quoted}${hasMoreLabels ? " and more" : ""}`],
    searchSteps > 0 && ["searches", `${grouped(searchSteps)} steps`],
    ["states", statesText(saw)],
  ];
  return rows.filter((row) => row !== false);
}

/** One for each property under `sometimes` that keeps the hunt from passing. */
export const neverTrueFindings = (
  results: Results,
): (Pick<Finding, "verdict" | "words" | "notes"> & { readonly found: string })[] =>
  neverTrue(sawIfClean(results)).map((name) => ({
    verdict: "unknown",
    words: `"${name}" is sometimes true`,
    found: `"${name}" was never true in ${plural(results.done, "seed")}, so the hunt has not tested that case.`,
    notes: [],
  }));

/** A warning if runs have passed whose faults tested nothing. */
export function untestedWarnings({ done, failures, untested = 0 }: Results): string[] {
  if (untested === 0 || failures.some(({ verdict }) => verdict === "violated")) return [];
  return [
    `In ${untested} of ${plural(done, "run")}, no fault tested anything, so those runs could not reveal a bug that needs a fault.`,
  ];
}

export function sawLines(results: Results, isShard = false): string[] {
  const rows = sawRows(results);
  const never = neverTrueFindings(results).map(({ found }) => found);
  const advice = isShard
    ? "Another shard may have reached that case: hunt merge checks all shards together."
    : "Try more seeds, or check that the assumptions and the actions allow it.";
  return [
    ...(rows.length > 0 ? ["the hunt saw:"] : []),
    ...rows.map(([label, text]) => `  ${label.padEnd(9)}  ${text}`),
    ...(never.length > 0 ? [...never, advice] : []),
  ];
}
