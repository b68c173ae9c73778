/** The decisions that follow one choice by hand. A choice such as "deliver all" makes many nodes take many steps. */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, isLab } from "../../events/typed.ts";
import { beginningOf, type DemonstrationStep } from "../demonstration/steps.ts";
import { type EventLog, lowerBound, timeOrder } from "../event-log.ts";
import { stepOf } from "../steps.ts";
import type { Decision } from "./decision.ts";
import { byWeight, decisionsAt, describeDecision } from "./decisions.ts";

export interface ChoiceDecisions {
  /** In the order of the nodes' steps, and within a step in the protocol's order. */
  readonly all: readonly Decision[];
  /** The one that stands for the choice. Null when there is none. */
  readonly main: Decision | null;
}

/** Of a choice with more events, only the last ones are read. */
const eventsMax = 2_000;

/**
 * Unless a decision is marked as the main one, that is the weightiest of one step: the last that ends a request or an
 * election, or else simply the last. If only one node decides, its first step is the one that was chosen, and the others
 * follow from it.
 */
function decisionsAmong(eventLog: EventLog, events: readonly RecordedEvent[]): ChoiceDecisions {
  const read = new Set<RecordedEvent>();
  const steps: (readonly Decision[])[] = [];
  for (const event of events.toSorted(timeOrder).slice(-eventsMax)) {
    if (event.type === "lost" || read.has(event)) continue;
    for (const each of stepOf(eventLog, event)) read.add(each);
    const decisions = decisionsAt(eventLog, event);
    if (decisions.length > 0) steps.push(decisions);
  }
  const all = steps.flat();
  const main = all.find(({ isMain }) => isMain);
  if (main !== undefined) return { all, main };
  const isOneNode = all.every(({ event }) => event.node === all[0]!.event.node);
  const ending = steps.findLast((decisions) => decisions.some(({ ends }) => ends !== undefined));
  return { all, main: byWeight(ending ?? steps.at(isOneNode ? 0 : -1) ?? [])[0] ?? null };
}

/** When the mode ends, the waiting messages arrive. That is not a part of the step before. */
export function decisionsOfStep(eventLog: EventLog, { row, until }: DemonstrationStep): ChoiceDecisions {
  const from = beginningOf(row);
  const release = eventLog.lab.find((act) => act.at > from && detailOf(act, "hand-mode").on === false);
  const isInTime = (event: RecordedEvent): boolean =>
    event.at <= (until ?? Infinity) && (release === undefined || timeOrder(event, release) < 0);
  const events = eventLog.lanes.flatMap((node) => {
    const lane = eventLog.lane(node);
    const [start, end] = [lowerBound(lane, ({ at }) => at < from), lowerBound(lane, isInTime)];
    return lane.slice(Math.max(start, end - eventsMax), end);
  });
  return decisionsAmong(eventLog, events);
}

/** For an algorithm by hand, whose run ends with the step that is shown. */
export function decisionsOfLastStep(eventLog: EventLog): ChoiceDecisions {
  const began = eventLog.lab.findLast((act) => isLab(act, "step"))?.id ?? 0;
  return decisionsAmong(
    eventLog,
    eventLog.all.slice(-eventsMax).filter(({ id }) => id > began),
  );
}

/** The sentence of the main decision. Null when the step has none. */
export function describeStepDecision(eventLog: EventLog, step: DemonstrationStep): string | null {
  const { main } = decisionsOfStep(eventLog, step);
  return main && describeDecision(eventLog, main);
}
