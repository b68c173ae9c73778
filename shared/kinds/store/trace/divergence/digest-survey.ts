/** The keys whose digests differ between their owners. Unlike ./differences.ts, it also sees contexts and old keys. */
import type { Key } from "../../../../ids.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import type { SessionModel } from "../../../../trace/state/model.ts";
import type { Agreement, Difference, Survey } from "./differences.ts";
import { heldBy, knownTree } from "./digests.ts";
import type { Pair } from "./placement.ts";

export interface DigestSurvey {
  /** Without the keys whose writes are still in flight. */
  readonly differences: readonly Difference[];
  readonly agreement: Agreement;
}

/** `survey` is of the model's moment. It tells which writes are in flight, and stands in for unknown digests. */
export function surveyDigests(eventLog: EventLog, model: SessionModel, survey: Survey): DigestSurvey {
  const { placement } = survey;
  const unknown = new Set(
    placement.nodes.filter((node) => typeof knownTree(eventLog, model, node) === "string"),
  );
  const isKnown = (pair: Pair): boolean => pair.every((node) => !unknown.has(node));
  const found = new Map(placement.pairs.map((pair): [Pair, Key[]] => [pair, []]));
  let hasWritesInFlight = unknown.size > 0 && survey.agreement.hasWritesInFlight;
  for (const [key, held] of model.digests) {
    const place = placement.of(key);
    if (held.length === 1 && place.range.owners.every((owner) => held[0]![2].includes(owner))) continue;
    for (const pair of place.range.pairs) {
      if (!isKnown(pair) || heldBy(held, pair[0]) === heldBy(held, pair[1])) continue;
      if (survey.keyOf(place, pair).verdict === "under way") hasWritesInFlight = true;
      else found.get(pair)!.push(key);
    }
  }
  const byVersions = unknown.size === 0 ? [] : survey.differences.filter(({ pair }) => !isKnown(pair));
  const byDigests = Array.from(found, ([pair, keys]) => ({ pair, keys })).filter(
    ({ keys }) => keys.length > 0,
  );
  const differences = [...byDigests, ...byVersions];
  const differing = new Set(differences.flatMap(({ keys }) => keys)).size;
  return {
    differences,
    agreement: { differing, hasWritesInFlight, isKnown: unknown.size === 0 || survey.agreement.isKnown },
  };
}
