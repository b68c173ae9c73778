/**
 * "causal-sessions": checks the guarantees of `consistency: causal` by the values that clients read.
 *
 * Other clients may use the same keys without sessions. Their reads have no guarantees, and their writes do not follow
 * their earlier operations. So their reads are left out, and each of their writes counts as the only operation of a
 * separate client. The same holds for a named write whose client made other causal requests before it succeeded: a retry
 * has the session of its first try, and the client keeps the newer one.
 */
import { oneWritePerToken } from "../../../../checks/answers/attempts.ts";
import { checkSession } from "../../../../checks/consistency/session.ts";
import { Strategies } from "../../replication/strategies/behaviours.ts";
import { storeHistoryOf } from "../client.ts";
import type { CallRecord, DataRequest } from "../../../../scenario/run.types.ts";
import { asResult, result } from "../../../../scenario/expectations/subject.ts";
import type { Judge } from "./subject.ts";

const text = "who asks for causal consistency is never shown less than it has seen or done";

const isCausal = ({ call: { request } }: CallRecord) =>
  request.kind === "data" && request.consistency === "causal";

export const judgeCausalSessions: Judge<"causal-sessions"> = (_, subject) => {
  const { record, scenario, limits } = subject;
  const strategies = new Strategies(scenario.cluster.replication?.conflicts ?? {});
  const calls = record.calls
    .filter(({ call: { request } }) => request.kind === "data" && strategies.of(request.key) === "siblings")
    .sort((a, b) => a.invoked - b.invoked);
  if (!calls.some((call) => isCausal(call) && call.outcome === "ok")) {
    return result(text, "unknown", "No causal request succeeded.");
  }
  const left = leftBehind(record.calls.filter(isCausal));
  const doubled = writtenTwice(calls);
  const history = storeHistoryOf({ calls, events: record.events }).flatMap((operation, index) => {
    const call = calls[index]!;
    if (operation.f === "get" && call.answer?.ok && call.answer.values.some((value) => doubled.has(value)))
      return [];
    if (isCausal(call) && !left.has(call)) return operation;
    const { process } = operation;
    return operation.f === "get" ? [] : { ...operation, process: `${process} (${operation.id})` };
  });
  return asResult(text, checkSession(oneWritePerToken(history), limits), subject);
};

/**
 * The values of named writes that may have been carried out twice. A retry is recognised only by a replica that has the
 * first attempt, so with small quorums a value may rightly come back, and a read of it proves nothing.
 */
function writtenTwice(calls: readonly CallRecord[]): ReadonlySet<string> {
  const named = calls.flatMap(({ call: { request }, outcome, answer }) =>
    request.kind === "data" &&
    request.token !== undefined &&
    request.value !== undefined &&
    outcome !== "fail"
      ? { value: request.value, dot: answer?.ok ? answer.dots?.[0] : ownWriteOf(request) }
      : [],
  );
  const isOnce = (attempts: typeof named) => new Set(attempts.flatMap(({ dot }) => dot ?? [])).size < 2;
  return new Set(
    [...Map.groupBy(named, ({ value }) => value)].flatMap(([value, all]) => (isOnce(all) ? [] : value)),
  );
}

/** Stands for the unknown dot of an attempt that may take effect by itself. */
const ownWriteOf = ({ attempt }: DataRequest): string | undefined =>
  attempt?.mayRepeat ? attempt.id : undefined;

/** All attempts of the named writes that are not part of their client's session. */
function leftBehind(causal: readonly CallRecord[]): ReadonlySet<CallRecord> {
  const byName = Map.groupBy(causal, ({ call: { client, request } }) =>
    request.kind === "data" && request.token !== undefined
      ? JSON.stringify([client, request.key, request.token])
      : null,
  );
  const left = new Set<CallRecord>();
  for (const [name, attempts] of byName) {
    if (name === null) continue;
    const first = attempts[0]!;
    const answered = attempts.find(({ outcome }) => outcome === "ok");
    const hasGoneOn = causal.some(
      (other) =>
        other.call.client === first.call.client &&
        !attempts.includes(other) &&
        other.invoked > first.invoked &&
        other.invoked < (answered?.returned ?? Infinity),
    );
    if (answered === undefined || hasGoneOn) for (const attempt of attempts) left.add(attempt);
  }
  return left;
}
