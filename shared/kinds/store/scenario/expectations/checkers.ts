/**
 * Expectations that are judged by checkers: for the histories of clients, the final states, and the trace of
 * membership.
 */
import { checkConvergence } from "../../checks/convergence.ts";
import { checkBeliefs } from "../../checks/beliefs.ts";
import { checkAccuracy, checkCompleteness, type MembershipBounds } from "../../checks/membership.ts";
import { checkUniqueIds } from "../../../../checks/unique-ids.ts";
import { type Dot, formatDot } from "../../../../clock/dotted.ts";
import type { Key } from "../../../../ids.ts";
import { storeHistoryOf } from "../client.ts";
import { quorumOf } from "../quorum.ts";
import type { CallRecord, ExpectationResult } from "../../../../scenario/run.types.ts";
import { commonRing } from "./replicas.ts";
import { asResult, result } from "../../../../scenario/expectations/subject.ts";
import { type Judge, membershipOf, type Subject } from "./subject.ts";
import { detailOf } from "../../../../events/typed.ts";

const isMint = ({ call: { request } }: CallRecord) => request.kind === "act" && request.act.kind === "mint";

export const judgeUniqueIds: Judge<"unique-ids"> = (areUnique, subject) => {
  const label = areUnique ? "no id is handed out twice" : "an id is handed out twice";
  const calls = subject.record.calls.filter(isMint);
  if (!calls.some((call) => call.outcome === "ok")) {
    return result(label, "unknown", "No id was handed out.");
  }
  const verdict = checkUniqueIds(storeHistoryOf({ ...subject.record, calls }));
  const judged = asResult(label, verdict, subject, areUnique ? "valid" : "invalid");
  const twice = verdict.counterExample?.operations[0]?.output;
  if (twice === undefined) return { ...judged, proof: [] };
  const minted = subject.inTime.filter(
    (event) => event.name === "minted" && detailOf(event, "minted").id === twice,
  );
  return { ...judged, proof: minted.map((event) => event.id) };
};

/** The number of replicas: that of the scenario, unless a step gave all nodes another one. */
function replicasAtEnd({ scenario, ofLab }: Subject): number {
  const changes = ofLab.map((event) => detailOf(event, "settings"));
  return (
    changes.findLast(({ n, node }) => n !== undefined && node === undefined)?.n ??
    quorumOf(scenario.cluster).n
  );
}

export const judgeConverged: Judge<"converged"> = (_, subject) => {
  const label = "at the end all running replicas of every key agree";
  const ring = commonRing(subject.running);
  if (ring === null) {
    const why =
      subject.running.length === 0
        ? "No node was running at the end."
        : "At the end the running nodes do not agree who is on the ring.";
    return result(label, "unknown", why);
  }
  const n = replicasAtEnd(subject);
  return asResult(
    label,
    checkConvergence(subject.running, (key) => ring.owners(key as Key, n), forgettingIn(subject)),
    subject,
  );
};

/** A node has forgotten a version when it reaped the key after the version was first stored. */
const forgettingIn = (subject: Subject) => (node: string, key: string, dot: Dot) => {
  const stored = subject.inTime.find(
    (event) =>
      event.name === "stored" && event.key === key && detailOf(event, "stored").dot === formatDot(dot),
  );
  const reaped = subject.inTime.findLast(
    (event) => event.node === node && detailOf(event, "reaped").keys?.includes(key),
  );
  return stored !== undefined && reaped !== undefined && stored.at < reaped.at;
};

/**
 * The time limits for membership. They are twice the sum of three times: until it is a node's turn to be probed (SWIM,
 * §4.3: at most 2n − 1 intervals), the longest suspicion, and the spread of the rumour.
 */
function boundsOf(subject: Subject): MembershipBounds {
  const {
    probeInterval,
    probeTimeout,
    suspicionMult,
    suspicionMaxTimeoutMult,
    gossipInterval,
    retransmitMult,
  } = membershipOf(subject);
  const n = subject.record.nodes.length;
  const probing = (2 * n - 1) * probeInterval;
  const suspicion = suspicionMult * Math.max(1, Math.log10(n)) * probeInterval * suspicionMaxTimeoutMult;
  const spreading = retransmitMult * Math.ceil(Math.log10(n + 1)) * gossipInterval;
  const bound = 2 * (probing + suspicion + spreading);
  // A probe and its answer must both arrive within the time-out.
  return { settleMs: bound, noticeMs: bound, slowMs: probeTimeout / 2 };
}

export const judgeMembership: Judge<"membership"> = (which, subject) => {
  const bounds = boundsOf(subject);
  const seconds = `${(bounds.noticeMs / 1_000).toFixed(1)} s`;
  const judged: ExpectationResult[] = [];
  if (which !== "complete") {
    const label = "nobody convicts a node that runs and can be reached";
    judged.push(asResult(label, checkAccuracy(subject.record.events, bounds), subject));
    const steady = "nobody takes back a belief without a higher incarnation";
    judged.push(asResult(steady, checkBeliefs(subject.inTime), subject));
  }
  if (which !== "accurate") {
    const label = `everybody notices within ${seconds} that a node is down`;
    const verdict = checkCompleteness(subject.record.events, bounds);
    const isIdle = verdict.verdict === "valid" && verdict.operations === 0;
    judged.push(
      isIdle
        ? result(label, "unknown", `No node was down for ${seconds}.`)
        : asResult(label, verdict, subject),
    );
  }
  const worst = (verdict: string) => judged.find((one) => one.verdict === verdict);
  const { verdict } = worst("violated") ?? worst("unknown") ?? judged[0]!;
  const proof = judged.flatMap((one) => one.proof);
  return result(
    judged.map((one) => one.words).join(", and "),
    verdict,
    judged.map((one) => one.found).join(" "),
    proof,
  );
};
