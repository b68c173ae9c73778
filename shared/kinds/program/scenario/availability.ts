/**
 * What a program must answer, beyond what its model demands. A history of failures alone is valid for any model, and for
 * other kinds of node it is "unknown". But a program is graded, so here it is a failure, as in Maelstrom.
 */
import { unluckyMax } from "../../../checks/evidence/final-reads.ts";
import type { History } from "../../../checks/types.ts";
import { plural } from "../../../text/phrases.ts";
import { countedIn } from "./figures.ts";

/** Operations that did not succeed, and the sentences that say why this fails the run. */
export interface Unavailable {
  readonly summary: string;
  readonly failed: History;
}

/** The answers that a correct store gives to a read or cas that comes too early, or expects another value. */
export const properErrors: ReadonlySet<string | undefined> = new Set([
  "key-does-not-exist",
  "precondition-failed",
]);

const noneOf = (what: string, failed: History): Unavailable => ({
  summary: `No ${what} succeeded in ${plural(failed.length, "attempt")}.${commonestOf(failed)}`,
  failed,
});

/** Without final polls, the last messages of kafka stay unseen. Maelstrom fails such a run. */
export function withoutFinalPoll(history: History): Unavailable | null {
  const polls = history.filter(({ f, isFinal }) => f === "poll" && isFinal);
  return polls.length > 0 && polls.every(({ outcome }) => outcome !== "ok")
    ? noneOf("final poll", polls)
    : null;
}

// One cas in five succeeds. That `unluckyMax` fail in a row by chance happens once in 70,000 runs.
const isLuck = (failed: History) =>
  failed.length < unluckyMax && failed.every(({ error }) => properErrors.has(error));

/**
 * The attempts of each kind of operation that never succeeded, and not by bad luck. Maelstrom counts the start of its
 * final polls as an assign that has succeeded, so that kind fails no run.
 */
export const failingKinds = (history: History): History[] =>
  [...Map.groupBy(history, ({ f }) => f)].flatMap(([f, all]) =>
    f !== "assign" && all.every(({ outcome }) => outcome !== "ok") && !isLuck(all) ? [all] : [],
  );

export const neverSucceeded = (failed: History): Unavailable => noneOf(failed[0]!.f, failed);

export function belowDemand(history: History, demand: "total" | number = 0): Unavailable | null {
  const all = countedIn(history);
  const failed = all.filter(({ outcome }) => outcome !== "ok");
  const share = (all.length - failed.length) / all.length;
  if (failed.length === 0 || (demand !== "total" && share >= demand)) return null;
  const wanted = demand === "total" ? "all must" : `at least ${Number((demand * 100).toFixed(4))} % must`;
  return {
    summary: `${failed.length} of ${plural(all.length, "operation")} did not succeed, but ${wanted}.${commonestOf(failed)}`,
    failed,
  };
}

/** A request may go unanswered only if some node was paused or down while its client waited. */
export function unanswered(
  history: History,
  stops: readonly (readonly [fromNs: number, toNs: number])[],
): Unavailable | null {
  const isExcused = ({ invokedNs, returnedNs }: History[number]) =>
    stops.some(([fromNs, toNs]) => invokedNs <= toNs && (returnedNs ?? Infinity) >= fromNs);
  return belowDemand(
    history.filter((operation) => operation.outcome === "ok" || !isExcused(operation)),
    "total",
  );
}

export function malformed(history: History): Unavailable | null {
  const failed = history.filter(({ error }) => error === "malformed-reply");
  if (failed.length === 0) return null;
  const summary = `${plural(failed.length, "reply is", "replies are")} malformed. ${failed[0]!.reason}`;
  return { summary, failed };
}

/** Begins with a space, unless it is empty. */
function commonestOf(failed: History): string {
  const errors = failed.filter(({ reason }) => reason !== undefined);
  const [most] = [...Map.groupBy(errors, ({ error }) => error).values()].sort((a, b) => b.length - a.length);
  if (most === undefined) return "";
  return ` ${most.length === errors.length ? "The" : "The most common"} reason: ${most[0]!.reason}`;
}
