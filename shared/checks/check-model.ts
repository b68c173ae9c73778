/**
 * The verdict on a history, with its evidence.
 *
 * The model must explain every answer. A load that Lightcone drives must also leave no gap in the evidence, because it
 * could have made the missing reads. Nobody can add reads to a stored history, so there most gaps are warnings
 * (./evidence/least.ts).
 */
import { checkAnswers } from "./check-answers.ts";
import { comparedWithRequests } from "./answers/compare-answers.ts";
import { withNotes } from "./describe.ts";
import { evidenceOf } from "./evidence/evidence.ts";
import { mayPassWithGaps } from "./evidence/least.ts";
import { hasAnsweredRead } from "./evidence/missing.ts";
import type { Circumstances } from "./evidence/types.ts";
import { type ModelName, models } from "./model-table.ts";
import type { Evidence, History, Limits, ModelOptions, Verdict } from "./types.ts";

export { type ModelName, models };

const isModelName = (name: string): name is ModelName => Object.hasOwn(models, name);

export const stricterThanMaelstrom =
  "This verdict is stricter than Maelstrom's, whose rules would pass it. Use --maelstrom-rules to apply Maelstrom's rules.";

/**
 * Checks a history under the model with this name. A gap in the evidence makes "valid" "unknown", unless `allowsGaps`.
 *
 * Throws a RangeError when there is no such model. Throws an Error when the model does not understand an operation of
 * the history or takes no initial value. Each has one sentence.
 */
export function checkModel(
  name: string,
  history: History,
  limits: Limits,
  options: ModelOptions & Circumstances = {},
): Verdict {
  if (!isModelName(name)) {
    throw new RangeError(`There is no model "${name}"; choose one of ${Object.keys(models).join(", ")}.`);
  }
  const { maelstromRules = false } = options;
  const allowsGaps = options.allowsGaps === true && !maelstromRules;
  const gaps: string[] = [];
  const onGap = allowsGaps ? (gap: string) => void gaps.push(gap) : undefined;
  const verdict = checkAnswers(name, history, limits, { ...options, onGap });
  // An answer that the model has ignored is no evidence.
  const { history: compared } = comparedWithRequests(history, name);
  const found = evidenceOf(name, compared, options);
  if (maelstromRules && hasAnsweredRead(compared)) return weighed(verdict, { ...found, missing: [] });
  const evidence = { ...found, missing: [...found.missing, ...gaps] };
  const onlyWarns = allowsGaps && evidence.missing.length > 0 && mayPassWithGaps(name, compared, options);
  return weighed(verdict, evidence, onlyWarns);
}

/** Adds the evidence to a verdict. Its gaps make "valid" "unknown", or become warnings if they are allowed. */
export function weighed(verdict: Verdict, evidence: Evidence, allowsGaps = false): Verdict {
  if (verdict.verdict === "invalid" || evidence.missing.length === 0) return { ...verdict, evidence };
  if (allowsGaps) {
    const warnings = evidence.missing.map((gap) => `Warning: ${gap}`);
    return withNotes({ ...verdict, evidence }, warnings);
  }
  const unknown = { ...verdict, verdict: "unknown" as const, summary: evidence.missing.join(" "), evidence };
  // A checker that gave up has a reason of its own.
  return verdict.verdict === "valid" ? unknown : withNotes(unknown, [verdict.summary]);
}

/**
 * Whether the proof is a cycle that Elle finds too, so that {@link passesMaelstrom} need not check the history again.
 * On lists it infers the same edges. It may miss a G0 among reads that disagree.
 */
export function isCycleOfElle(name: ModelName, { counterExample }: Verdict): boolean {
  const anomaly = counterExample?.anomaly;
  return name === "txn-list-append" && anomaly?.cycle !== undefined && /^G(?!0)/.test(anomaly.name ?? "");
}

/** Whether a history that has not passed is valid by Maelstrom's rules. It makes no proof. */
export function passesMaelstrom(
  name: ModelName,
  history: History,
  limits: Limits,
  options: ModelOptions,
): boolean {
  const refuted = new Error("The history is invalid.");
  const onInvalid = () => {
    throw refuted;
  };
  try {
    return (
      checkModel(name, history, limits, { ...options, maelstromRules: true, onInvalid }).verdict === "valid"
    );
  } catch (error) {
    if (error === refuted) return false;
    throw error;
  }
}
