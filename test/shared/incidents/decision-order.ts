/** Checks the order of each step's decisions against the protocols' own descriptions, such as figure 2 of Raft's paper. */
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { decisionsAt } from "../../../shared/trace/decisions/decisions.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";

const rules: readonly (readonly [earlier: RegExp, later: RegExp])[] = [
  [/^(stepped-down|election-given-up)$/, /^(vote-|entries-)/],
  [/^entries-(accepted|overwritten|known)$/, /^commit/],
  [/^election-begun$/, /^election-won$/],
  [/^(version-|hint-kept)/, /^quorum-reached$/],
];

/** The pairs of decisions that share a step and have a rule, as "first, second" in the order in which they are shown. */
export function decisionPairs(events: readonly RecordedEvent[]): { right: string[]; wrong: string[] } {
  const eventLog = EventLog.of(events);
  const [right, wrong] = [new Set<string>(), new Set<string>()];
  for (const event of events.filter(({ type, op }) => type === "local" && op !== "membership")) {
    // A read responds first, and repairs afterwards.
    const kinds = decisionsAt(eventLog, event).flatMap((each) => (each.event.op === "get" ? [] : each.kind));
    for (const [place, first] of kinds.entries())
      for (const second of kinds.slice(place + 1))
        for (const [earlier, later] of rules) {
          if (earlier.test(first) && later.test(second)) right.add(`${first}, ${second}`);
          if (earlier.test(second) && later.test(first)) wrong.add(`${first}, ${second}`);
        }
  }
  return { right: [...right], wrong: [...wrong] };
}
