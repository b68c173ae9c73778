/**
 * Repeats: the rounds that a node begins again and again while it waits, such as retries and elections that fail. Two
 * of each kind show the pattern. A round that leads to anything new is not a repeat.
 */
import type { RecordedEvent } from "../../../trace/event.ts";
import { timeOrder } from "../../../trace/event-log.ts";
import { isReply } from "../../../trace/requests.ts";
import type { Mark, Story } from "../../story/types.ts";

const roundsShown = 2;

const patternOf = ({ node, kind, label, events }: Mark): string =>
  [node, kind === "step" && label, ...events.map(({ type, name, peer }) => `${type} ${name} ${peer}`)].join();

const isRoutine = ({ kind, events }: Mark): boolean =>
  (kind === "step" || kind === "timer") && !events.some(isReply);

/** The events of the repeats that come after `since`. A round with a needed event stays. */
export function repeatsIn(
  { marks, arrows }: Story,
  since: RecordedEvent,
  needed: readonly RecordedEvent[],
): RecordedEvent[] {
  const senders = new Map(arrows.map(({ from, to }) => [to, from]));
  const later = marks.filter((mark) => timeOrder(mark.events[0]!, since) > 0 && isRoutine(mark));
  const known = new Set(
    [...Map.groupBy(later, patternOf).values()].flatMap((alike) => alike.slice(roundsShown)),
  );
  const beginningOf = (mark: Mark): Mark => (senders.has(mark) ? beginningOf(senders.get(mark)!) : mark);
  return [...Map.groupBy(marks, beginningOf).values()]
    .filter((round) =>
      round.every((mark) => known.has(mark) && !mark.events.some((event) => needed.includes(event))),
    )
    .flatMap((round) => round.flatMap(({ events }) => events.filter(({ name }) => name !== "label")));
}
