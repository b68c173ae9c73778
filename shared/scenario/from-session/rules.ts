/** Turns the lab's message rules into steps. The lab makes some when two replicas are made to differ. */
import type { MessageRule } from "../../faults/network.ts";
import type { Action } from "../schema.ts";
import { typed } from "../../trace/typed.ts";
import { labLane, type RecordedEvent } from "../../trace/event.ts";
import type { TimedStep } from "./types.ts";

/** Rules that follow each other with the same name are one step. */
export function ruleSteps(events: readonly RecordedEvent[]): TimedStep[] {
  const steps: TimedStep[] = [];
  const inForce = new Map<string, Action[]>();
  for (const event of events) {
    if (event.node !== labLane) continue;
    const { at } = event;
    const { name, detail } = typed(event);
    const ruleName = name === "rule" || name === "end-rule" ? (detail.name ?? "") : "";
    if (name === "rule") {
      const actions = inForce.get(ruleName) ?? [];
      if (actions.length === 0) steps.push({ at, actions });
      actions.push({ name, value: detail as MessageRule });
      inForce.set(ruleName, actions);
    }
    const endsAll = name === "heal" && detail.rules === true;
    for (const ended of inForce.keys()) {
      if (!endsAll && (name !== "end-rule" || ended !== ruleName)) continue;
      inForce.delete(ended);
      steps.push({ at, actions: [{ name: "end-rule", value: ended }] });
    }
  }
  return steps;
}
