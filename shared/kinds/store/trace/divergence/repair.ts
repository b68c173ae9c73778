/**
 * The repair of two replicas as a whole. Hints, reads and comparisons repair key after key, so the moment before one
 * key's repair shows only the keys that were still left.
 */
import type { TimeMs } from "../../../../ids.ts";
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
  const from = Math.max(mend.event.at - repairMsMax, ...writtenAt);
  const first = ledger.mendsBetween(from, mend.event.at).find(isPart) ?? mend;
  const at = justBefore(first.event.at);
  const diff = surveyAt(eventLog, placement, at, isExact).diffOf(pair);
  if (diff.differing.some((place) => survey.keyOf(place, pair).verdict === "differs")) return null;
  const changes = diff.differing.flatMap(({ key }) =>
    pair.flatMap((node) => ledger.changeAt(key, node, now) ?? []),
  );
  const carriers = [mend, ...changes].filter(({ event }) => event.at > at).map(({ by }) => by);
  return { at, diff, by: [...new Set(carriers)].sort() };
}
