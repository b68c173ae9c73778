/**
 * Explains why a run of programs has failed: from a judge's finding and the events to sentences and a proof.
 *
 * A verdict comes from the clients' operations alone, and no explanation changes it. An explanation says only what the
 * recording shows. Where bodies cannot be read or messages were not recorded, it says less, and says why. The method
 * and its limits are in docs/design/explanations.md.
 */
import type { Verdict } from "../../../checks/types.ts";
import { messageOf } from "../../../text/phrases.ts";
import type { Proof } from "../../../trace/proof.ts";
import { explainDoubledId, explainEcho } from "./answers.ts";
import { explainCrash, explainStorm, withOverload } from "./breakdowns.ts";
import { explainContradiction } from "./contradictions.ts";
import { explainMiscount } from "./counters.ts";
import { Evidence } from "./evidence.ts";
import { explainLostElement } from "./sets.ts";
import type { FailedRun, Failure } from "./types.ts";
import { explainUnanswered } from "./unanswered.ts";

/** Null when the workload has no explanation of its own for this anomaly. */
function explainAnomaly(evidence: Evidence, { counterExample }: Verdict): Proof | null {
  const { workload } = evidence.run;
  const anomaly = counterExample?.anomaly;
  if (anomaly === undefined) return null;
  if (workload === "echo") return explainEcho(evidence, anomaly);
  if (workload === "unique-ids" && anomaly.kind === "doubled") return explainDoubledId(evidence);
  if (anomaly.kind === "miscounted") return explainMiscount(evidence, anomaly);
  const isOfSet = workload === "broadcast" || workload === "g-set";
  return isOfSet && anomaly.kind === "lost" ? explainLostElement(evidence, anomaly) : null;
}

function explain(evidence: Evidence, failure: Failure): Proof {
  switch (failure.kind) {
    case "invalid":
      return withOverload(
        evidence,
        explainAnomaly(evidence, failure.verdict) ?? explainContradiction(evidence, failure.verdict),
      );
    case "unavailable":
      return withOverload(evidence, explainUnanswered(evidence, failure));
    case "crash":
      return explainCrash(evidence, failure.summary, failure.event);
    case "storm":
      return explainStorm(evidence, failure.summary);
  }
}

/** Never throws: a mistake in the reading of a stranger's messages must not cost the run its verdict and its folder. */
export function explainFailure(run: FailedRun, failure: Failure): Proof {
  try {
    return explain(new Evidence(run), failure);
  } catch (error) {
    const summary = failure.kind === "invalid" ? failure.verdict.summary : failure.summary;
    const text = `${summary} Lightcone could not explain this, because of a bug of its own: ${messageOf(error)}`;
    return { headline: summary.replace(/\.$/, ""), text, value: null, steps: [], nodes: [] };
  }
}
