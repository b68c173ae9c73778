/**
 * Explains why a run of programs has failed. The general explanation is in shared/explain/anomalies. This folder adds what
 * only programs show: their bodies, their calls to services, requests without an answer, crashes and storms.
 *
 * A verdict comes from the clients' operations alone, and no explanation changes it. The method and its limits are in
 * docs/design/lab.md.
 *
 * A counter's field counts as a delta only if its numbers add up to exactly the wrong answer. Registers, transactions
 * and logs repeat their values under many keys, so a body counts only when it has key and value together. Nothing is
 * concluded from a body that lacks them.
 */
import type { Verdict } from "../../../checks/types.ts";
import { explainAnomaly } from "../../../explain/anomalies/anomalies.ts";
import { checkedProof } from "../../../explain/anomalies/checked.ts";
import { Evidence } from "../../../explain/anomalies/evidence.ts";
import { explainMiscount } from "../../../explain/anomalies/miscount.ts";
import type { Account } from "../../../explain/anomalies/told.ts";
import type { Proof } from "../../../trace/proof.ts";
import { explainCrash, explainStorm, withOverload } from "./breakdowns.ts";
import { tellMiscount } from "./counters.ts";
import { insightOf } from "./missed.ts";
import { explainLostElement } from "./sets.ts";
import type { FailedRun, Failure, ProgramEvidence } from "./types.ts";
import { explainUnanswered } from "./unanswered.ts";

function explainInvalid(evidence: ProgramEvidence, verdict: Verdict): Account {
  const anomaly = verdict.counterExample?.anomaly;
  const isOfSet = ["broadcast", "g-set"].includes(evidence.run.workload);
  const own =
    anomaly?.kind === "miscounted"
      ? explainMiscount(evidence, anomaly, (miscount) => tellMiscount(evidence, miscount))
      : isOfSet && anomaly?.kind === "lost"
        ? explainLostElement(evidence, anomaly)
        : null;
  return own ?? explainAnomaly(evidence, verdict, insightOf(evidence));
}

function explain(evidence: ProgramEvidence, failure: Failure): Account {
  switch (failure.kind) {
    case "invalid":
      return withOverload(evidence, explainInvalid(evidence, failure.verdict));
    case "unavailable":
      return withOverload(evidence, explainUnanswered(evidence, failure));
    case "crash":
      return explainCrash(evidence, failure.summary, failure.event);
    case "storm":
      return explainStorm(evidence, failure.summary);
  }
}

export function explainFailure(run: FailedRun, failure: Failure): Proof {
  const { summary } = failure.kind === "invalid" ? failure.verdict : failure;
  return checkedProof(run.events, summary, () => explain(new Evidence(run, { forgets: true }), failure));
}
