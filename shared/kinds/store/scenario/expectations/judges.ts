/** The judge of each of the store's expectations. */
import { type Judges, result, Subject } from "../../../../scenario/expectations/subject.ts";
import type { StoreView } from "../answers.ts";
import type { storeExpectations } from "../schema/expectations.ts";
import { isStrongCall } from "../strong.ts";
import { judgeDeliveryViolations, judgeHeld } from "./broadcasts.ts";
import { judgeConverged, judgeMembership, judgeUniqueIds } from "./checkers.ts";
import { judgeEarlierByWallClock, judgeLamportWithoutCause, judgeSortedBy, judgeStamps } from "./clocks.ts";
import { judgeCuts } from "./cuts.ts";
import { judgeExchange } from "./exchanges.ts";
import { judgeExplainedReads } from "./explained-reads.ts";
import { judgeCaughtUp, judgeLeader, judgeNewTerms } from "./leaders.ts";
import { judgeFreshReads, judgeLostWrites, judgeNoLostWrites, judgeStaleReads } from "./losses.ts";
import { judgeRaftInvariants } from "./raft-invariants.ts";
import { judgeMoved, judgeState } from "./replicas.ts";
import { judgeCausalSessions } from "./sessions.ts";
import { judgeSpread } from "./spread.ts";
import type { Judge } from "./subject.ts";
import { judgeLatestValues } from "./values.ts";
import { judgeSameView, judgeSettled } from "./views.ts";
import type { ExpectationResult, RunRecord } from "../../../../scenario/run.types.ts";

type Name = keyof typeof storeExpectations;

/** Hides strong requests from a judge of eventual replicas, which would take every strong write for lost. */
const eventual =
  <One extends Name>(name: One, judge: Judge<One>): Judge<One> =>
  (value, subject) => {
    const { scenario, record, limits, dialect } = subject;
    const calls = record.calls.filter((call) => !isStrongCall(call, scenario.cluster));
    if (calls.length === record.calls.length) return judge(value, subject);
    if (calls.length > 0) return judge(value, new Subject(scenario, { ...record, calls }, limits, dialect));
    const found = `This check applies only to eventual keys, but all requests were strong. Use "check: { model: kv }" or "caught-up".`;
    return result(name, "unknown", found);
  };

/** For a promise that holds under any timing. */
const never = (): boolean => false;

export const storeJudges: Judges<Name, StoreView> = {
  stamps: { judge: judgeStamps, reads: "messages" },
  "earlier-by-wall-clock": { judge: judgeEarlierByWallClock, reads: "messages" },
  "sorted-by": { judge: judgeSortedBy, reads: "messages" },
  "lamport-without-cause": { judge: judgeLamportWithoutCause, reads: "messages" },
  "delivery-violations": { judge: judgeDeliveryViolations, reads: "messages" },
  held: { judge: judgeHeld, reads: "messages" },
  "unique-ids": { judge: judgeUniqueIds, reads: "calls", weighs: "ids", isFinal: (areUnique) => areUnique },
  "no-lost-writes": {
    judge: eventual("no-lost-writes", judgeNoLostWrites),
    reads: "calls",
    weighs: "keys",
    restsOnTime: never,
  },
  "latest-values": { judge: eventual("latest-values", judgeLatestValues), reads: "calls", weighs: "keys" },
  "explained-reads": {
    judge: eventual("explained-reads", judgeExplainedReads),
    restsOnTime: never,
    reads: "calls",
    weighs: "keys",
  },
  "causal-sessions": {
    judge: eventual("causal-sessions", judgeCausalSessions),
    restsOnTime: never,
    reads: "calls",
    weighs: "keys",
  },
  "lost-writes": { judge: eventual("lost-writes", judgeLostWrites), reads: "messages" },
  "fresh-reads": { judge: judgeFreshReads, reads: "calls", weighs: "keys", isFinal: () => true },
  "stale-reads": { judge: judgeStaleReads, reads: "calls" },
  exchange: { judge: judgeExchange, reads: "messages" },
  converged: { judge: eventual("converged", judgeConverged), reads: "calls", weighs: "keys" },
  membership: { judge: judgeMembership, reads: "messages" },
  settled: { judge: judgeSettled, reads: "calls" },
  "same-view": { judge: judgeSameView, reads: "messages" },
  state: { judge: eventual("state", judgeState), reads: "calls" },
  moved: { judge: judgeMoved, reads: "calls" },
  spread: { judge: judgeSpread, reads: "messages" },
  "raft-invariants": { judge: judgeRaftInvariants, reads: "local", isFinal: (wanted) => wanted === "hold" },
  leader: { judge: judgeLeader, reads: "local" },
  "new-terms": { judge: judgeNewTerms, reads: "messages" },
  "caught-up": { judge: judgeCaughtUp, reads: "local" },
  "consistent-cuts": { judge: judgeCuts, reads: "messages" },
};

/** A bug in a user's module violates every scenario. Otherwise a run would hold although its calls did nothing. */
export function reducerMistake({ calls }: RunRecord): ExpectationResult | null {
  for (const { answer } of calls) {
    if (answer?.ok === false && answer.code === "reducer_failed")
      return result("no reducer or query has a bug", "violated", answer.message);
  }
  return null;
}
