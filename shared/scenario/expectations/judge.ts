/**
 * Judges a run: compares each expectation of the scenario with the record.
 *
 * An expectation holds, is violated, or cannot be judged. Each result has one sentence about what was found, and the
 * events that prove it. Happened-before always comes from message edges and never from clocks, because a run with wrong
 * clocks must not be judged by them. This code is pure, and the same for real processes and the simulator.
 */
import type { Limits } from "../../checks/types.ts";
import type { ExpectationResult, RunRecord, RunVerdict } from "../run.types.ts";
import type { Expectation, Scenario } from "../schema.ts";
import { isStrongCall } from "../store/strong.ts";
import { judgeDeliveryViolations, judgeHeld } from "../store/expectations/broadcasts.ts";
import {
  judgeCheck,
  judgeConverged,
  judgeMembership,
  judgeUniqueIds,
} from "../store/expectations/checkers.ts";
import { judgeOperations } from "./clients.ts";
import {
  judgeEarlierByWallClock,
  judgeLamportWithoutCause,
  judgeSortedBy,
  judgeStamps,
} from "../store/expectations/clocks.ts";
import { judgeCuts } from "../store/expectations/cuts.ts";
import { judgeExchange } from "../store/expectations/exchanges.ts";
import { judgeCaughtUp, judgeLeader, judgeNewTerms, judgeNextWrite } from "../store/expectations/leaders.ts";
import { judgeRaftInvariants } from "../store/expectations/raft-invariants.ts";
import {
  judgeFreshReads,
  judgeLostWrites,
  judgeNoLostWrites,
  judgeStaleReads,
} from "../store/expectations/losses.ts";
import { judgeBefore, judgeConcurrent, judgeEvent, judgeOrder, judgePast } from "./order.ts";
import { judgeMoved, judgeState } from "../store/expectations/replicas.ts";
import { judgeSpread } from "../store/expectations/spread.ts";
import { Subject, type ExpectationName, type Judge } from "./subject.ts";
import { judgeCausalSessions } from "../store/expectations/sessions.ts";
import { judgeExplainedReads } from "../store/expectations/explained-reads.ts";
import { judgeLatestValues } from "../store/expectations/values.ts";
import { judgeSameView, judgeSettled } from "../store/expectations/views.ts";

const judges: { readonly [Name in ExpectationName]: Judge<Name> } = {
  event: judgeEvent,
  order: judgeOrder,
  before: judgeBefore,
  concurrent: judgeConcurrent,
  past: judgePast,
  stamps: judgeStamps,
  "earlier-by-wall-clock": judgeEarlierByWallClock,
  "sorted-by": judgeSortedBy,
  "lamport-without-cause": judgeLamportWithoutCause,
  "delivery-violations": judgeDeliveryViolations,
  held: judgeHeld,
  operations: judgeOperations,
  "unique-ids": judgeUniqueIds,
  check: judgeCheck,
  "no-lost-writes": judgeNoLostWrites,
  "latest-values": judgeLatestValues,
  "explained-reads": judgeExplainedReads,
  "causal-sessions": judgeCausalSessions,
  "lost-writes": judgeLostWrites,
  "fresh-reads": judgeFreshReads,
  "stale-reads": judgeStaleReads,
  exchange: judgeExchange,
  converged: judgeConverged,
  membership: judgeMembership,
  settled: judgeSettled,
  "same-view": judgeSameView,
  state: judgeState,
  moved: judgeMoved,
  spread: judgeSpread,
  "raft-invariants": judgeRaftInvariants,
  leader: judgeLeader,
  "new-terms": judgeNewTerms,
  "next-write": judgeNextWrite,
  "caught-up": judgeCaughtUp,
  "consistent-cuts": judgeCuts,
};

/** Expectations that look at the replicas of eventual keys. They would take every strong write for lost. */
const ofEventualKeys: ReadonlySet<ExpectationName> = new Set([
  "no-lost-writes",
  "lost-writes",
  "latest-values",
  "explained-reads",
  "causal-sessions",
  "converged",
  "state",
]);

/** Expectations that can be judged without events. */
const withoutEvents: ReadonlySet<ExpectationName> = new Set([
  "operations",
  "check",
  "no-lost-writes",
  "latest-values",
  "explained-reads",
  "causal-sessions",
  "fresh-reads",
  "stale-reads",
  "converged",
  "settled",
  "state",
  "moved",
  "unique-ids",
]);

/** False when the expectation has the same result without the events of sends and receives. */
export function readsMessages(expectation: Expectation): boolean {
  if ("event" in expectation) return expectation.event.type !== "local";
  if ("raft-invariants" in expectation || "leader" in expectation || "caught-up" in expectation) return false;
  return !withoutEvents.has(Object.keys(expectation)[0] as ExpectationName);
}

/**
 * Judges every expectation. `limits` bounds searches and comparisons, and results beyond them are unknown. The verdict
 * is "violated" if any expectation is violated, otherwise "unknown" if any is unknown, and otherwise "holds".
 */
export function judge(scenario: Scenario, record: RunRecord, limits: Limits): RunVerdict {
  const subject = new Subject(scenario, record, limits);
  const results = scenario.expect.map((expectation) => judgeOne(expectation, subject));
  const has = (verdict: ExpectationResult["verdict"]) => results.some((one) => one.verdict === verdict);
  return {
    verdict: has("violated") ? "violated" : has("unknown") ? "unknown" : "holds",
    results,
    broken: null,
  };
}

/**
 * The verdict on a run that ended early for the reason `why`. The missing part might have met an expectation. So only
 * violations that nothing can undo remain, and everything else is unknown.
 */
export function judgeEndedEarly({ expect }: Scenario, { results }: RunVerdict, why: string): RunVerdict {
  const kept = results.map((result, index) =>
    result.verdict === "violated" && !isForGood(expect[index]!)
      ? { ...result, verdict: "unknown" as const }
      : result,
  );
  const isViolated = kept.some(({ verdict }) => verdict === "violated");
  return { verdict: isViolated ? "violated" : "unknown", results: kept, broken: why };
}

/** True when a violation of this expectation cannot be undone by later events. */
function isForGood(expectation: Expectation): boolean {
  if ("check" in expectation) return expectation.check.is === "valid";
  if ("raft-invariants" in expectation) return expectation["raft-invariants"] === "hold";
  return "fresh-reads" in expectation || ("unique-ids" in expectation && expectation["unique-ids"]);
}

function judgeOne(expectation: Expectation, subject: Subject): ExpectationResult {
  const [name, value] = Object.entries(expectation)[0] as [ExpectationName, never];
  if (subject.record.events.length === 0 && !withoutEvents.has(name)) {
    return { words: name, verdict: "unknown", found: "No events were kept.", proof: [] };
  }
  // The type of the table connects each name with its judge, but TypeScript cannot follow a name that is chosen at run
  // time.
  const judgeIt = judges[name] as Judge<never>;
  const { scenario, record, limits } = subject;
  const calls = ofEventualKeys.has(name)
    ? record.calls.filter((call) => !isStrongCall(call, scenario.cluster))
    : record.calls;
  if (calls.length === record.calls.length) return judgeIt(value, subject);
  if (calls.length > 0) return judgeIt(value, new Subject(scenario, { ...record, calls }, limits));
  const found = `It judges eventual keys, and all requests were strong. Use "check: { model: kv }" or "caught-up".`;
  return { words: name, verdict: "unknown", found, proof: [] };
}
