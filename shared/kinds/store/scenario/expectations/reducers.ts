/** A bug in a user's module violates every scenario. Otherwise a run would hold although its calls did nothing. */
import { result } from "../../../../scenario/expectations/subject.ts";
import type { ExpectationResult, RunRecord } from "../../../../scenario/run.types.ts";

export function reducerMistake({ calls }: RunRecord): ExpectationResult | null {
  for (const { answer } of calls) {
    if (answer?.ok === false && answer.code === "reducer_failed")
      return result("no reducer or query has a bug", "violated", answer.message);
  }
  return null;
}
