/** Turns the lab's message rules into steps. The lab makes some when two replicas are made to differ. */
import type { MessageRule } from "../../faults/network.ts";
import { EventLog } from "../../trace/event-log.ts";
import { faultIntervals } from "../../trace/faults/intervals.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import type { TimedStep } from "./types.ts";

/** Rules that follow each other with the same name are one step. */
export function ruleSteps(events: readonly RecordedEvent[]): TimedStep[] {
  const acts = EventLog.of(events.filter(({ node }) => node === labLane));
  const rules = faultIntervals(acts).filter((each) => each.kind === "rule");
  const groups = Map.groupBy(rules, ({ rule, endEvent }) => `${endEvent} ${rule.name}`);
  return [...groups.values()].flatMap((same): TimedStep[] => {
    const { from, to, rule } = same[0]!;
    const actions = same.map((each) => ({ name: "rule", value: each.rule as MessageRule }) as const);
    const end = { name: "end-rule", value: rule.name ?? "" } as const;
    return [{ at: from, actions }, ...(to === null ? [] : [{ at: to, actions: [end] }])];
  });
}
