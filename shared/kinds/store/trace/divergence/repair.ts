/**
 * The repair of two replicas as a whole. Hints, reads and comparisons repair key after key, so the moment before one
 * key's repair shows only the keys that were still left.
 */
import type { TimeMs } from "../../../../ids.ts";
import { isLab, isLocal } from "../../../../events/typed.ts";
import { memoise } from "../../../../memoise.ts";
import { listOf } from "../../../../trace/event-list.ts";
import { holderOf } from "../../../../trace/keys/holdings.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import type { Carrier } from "../../../../trace/keys/versions.ts";
import { type PairDiff, Survey, surveyAt } from "./differences.ts";
import { justBefore } from "../../../../trace/search/subject.ts";
import { type Change, ledgerOf } from "../replicas/ledger.ts";
import { isOwnedBy, type Pair } from "./placement.ts";

export interface Repair {
  /** The moment before the first key was repaired, and the two replicas then. */
  readonly at: TimeMs;
  readonly diff: PairDiff;
  /** What has made the keys equal. */
  readonly by: readonly Carrier[];
}

/** Earlier changes belong to another repair. */
const repairMsMax = 30_000;

/**
 * The last time until `until` at which one of the nodes lost its disk or started again. It may hold other versions
 * afterwards, so a repair from before that time says nothing about it.
 */
export function lastReset(eventLog: EventLog, nodes: readonly string[], until: TimeMs): TimeMs {
  const reset = resetsIn(eventLog)().findLast(
    (event) => event.at <= until && nodes.includes(holderOf(event)),
  );
  return reset?.at ?? Number.NEGATIVE_INFINITY;
}

const resetsIn = memoise((eventLog: EventLog) =>
  listOf(eventLog, (event) => isLocal(event, "start") || isLab(event, "wipe", "old-disk")),
);

/** The repair of which `mend` is a part. Null while one of its keys still differs in the survey, which is of `now`. */
export function repairWith(
  eventLog: EventLog,
  survey: Survey,
  pair: Pair,
  mend: Change,
  now: TimeMs,
): Repair | null {
  const { placement, isExact } = survey;
  const ledger = ledgerOf(eventLog);
  const isPart = (change: Change) => {
    const place = placement.of(change.key);
    if (!pair.includes(change.event.node) || !isOwnedBy(place.range, pair)) return false;
    const before = new Survey(eventLog, placement, justBefore(change.event.at), isExact);
    return [place, placement.of(mend.key)].every((each) => before.keyOf(each, pair).verdict === "differs");
  };
  const earlier = pair.flatMap((node) => ledger.changeAt(mend.key, node, justBefore(mend.event.at)) ?? []);
  const writtenAt = earlier.filter(({ by }) => by === "write").map(({ event }) => event.at);
  const resetAt = lastReset(eventLog, pair, mend.event.at);
  const from = Math.max(mend.event.at - repairMsMax, resetAt, ...writtenAt);
  // A mend after which both had the same versions of this key has ended an earlier repair.
  const hasEqualised = ({ key, event }: Change) =>
    key === mend.key &&
    event.at < mend.event.at &&
    ledger.heldAt(key, pair[0], event.at) === ledger.heldAt(key, pair[1], event.at);
  const mends = ledger.mendsBetween(from, mend.event.at);
  const first = mends.slice(mends.findLastIndex(hasEqualised) + 1).find(isPart) ?? mend;
  const at = justBefore(first.event.at);
  const diff = surveyAt(eventLog, placement, at, isExact).diffOf(pair);
  if (diff.differing.some((place) => survey.keyOf(place, pair).verdict === "differs")) return null;
  const changes = diff.differing.flatMap(({ key }) =>
    pair.flatMap((node) => ledger.changeAt(key, node, now) ?? []),
  );
  const carriers = [mend, ...changes].filter(({ event }) => event.at > at).map(({ by }) => by);
  return { at, diff, by: [...new Set(carriers)].sort() };
}
