/** The focus of the Merkle diff, corrected by the nodes' digests, which also show differences beside the versions. */
import type { Key, TimeMs } from "../../../../shared/ids.ts";
import { surveyAt } from "../../../../shared/kinds/store/trace/divergence/differences.ts";
import {
  type DigestSurvey,
  surveyDigests,
} from "../../../../shared/kinds/store/trace/divergence/digest-survey.ts";
import { type Focus, focusAt, type Wishes } from "../../../../shared/kinds/store/trace/divergence/focus.ts";
import { isSamePair, type Pair } from "../../../../shared/kinds/store/trace/divergence/placement.ts";
import type { EventLog } from "../../../../shared/trace/event-log.ts";
import type { SessionModel } from "../../../../shared/trace/state/model.ts";

export const keysOfPair = ({ differences }: DigestSurvey, pair: Pair): readonly Key[] =>
  differences.find((each) => isSamePair(each.pair, pair))?.keys ?? [];

/** The focus with the cluster's verdict and the other keys of this survey. */
export const surveyed = (focus: Focus, { differences, agreement }: DigestSurvey): Focus => ({
  ...focus,
  cluster: agreement,
  others: [...new Set(differences.flatMap(({ keys }) => keys))].filter((key) => key !== focus.key),
});

export function hashedFocusAt(
  eventLog: EventLog,
  model: SessionModel,
  at: TimeMs | null,
  wishes: Wishes,
): Focus | null {
  const first = focusAt(eventLog, model, at, wishes);
  if (first === null) return null;
  const { placement } = first;
  const byVersions = surveyAt(eventLog, placement, at, at !== null);
  const survey = surveyDigests(eventLog, model, byVersions);
  const pairs = survey.differences
    .filter(({ keys }) => wishes.key === null || keys.includes(wishes.key))
    .map(({ pair }) => pair);
  const isFree = wishes.pair === null && first.exchange === null && first.repair === null;
  const pair = pairs.some((each) => isSamePair(each, first.diff.pair))
    ? undefined
    : (pairs.find((each) => isSamePair(each, wishes.before)) ?? pairs[0]);
  const focus = isFree && pair !== undefined ? focusAt(eventLog, model, at, { ...wishes, pair })! : first;
  const differingNow = keysOfPair(survey, focus.diff.pair).map((key) => placement.of(key));
  const endedAt = wishes.exchange === null ? focus.exchange?.ended?.event.at : undefined;
  const hasChanged = focus.diff.pair.some(
    (node) => (model.trees.get(node)?.at ?? -Infinity) > (endedAt ?? Infinity),
  );
  // The result of a comparison must not hide a newer difference.
  const present = hasChanged &&
    differingNow.length > 0 && {
      exchange: null,
      repair: null,
      at: model.at,
      diff: byVersions.diffOf(focus.diff.pair),
    };
  return { ...surveyed(focus, survey), differingNow, ...present };
}
