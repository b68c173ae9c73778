/** The broken properties of a story, each with the steps that broke it and a reason in a few words. */
import { detailOf, fieldOf, isLocal } from "../../../events/typed.ts";
import { nodeAt } from "../trace/states.ts";
import type { Violation } from "../trace/verdicts.ts";
import { localText } from "../trace/words.ts";
import { labLane, type RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { shortened } from "../../../pictures/story/labels.ts";
import { stepOf } from "../../../trace/steps.ts";
import type { Breach, Mark } from "../../../pictures/story/types.ts";

const lettersMax = 160;

/** Nothing when the step that broke it is not drawn. */
export function breachOf(
  eventLog: EventLog,
  violation: Violation,
  markOf: ReadonlyMap<number, Mark>,
): Breach[] {
  const { name, isAtEnd, event } = violation;
  const proof = isAtEnd && violation.blamesNoStep ? [] : violation.proof;
  const marks = proof.flatMap((id) => markOf.get(id) ?? []);
  const events = proof.flatMap((id) => eventLog.event(id) ?? []).toReversed();
  if (!isAtEnd && events.length === 0) return [];
  // One step alone does not say with what it disagrees, so all nodes are named then.
  const isOfSteps = violation.isFalse && (events.length > 1 || (isAtEnd && events.length > 0));
  const parts = events.map((each) => partOf(eventLog, each, violation));
  const reason = isOfSteps && !parts.includes(null) ? parts.join("; ") : violation.reason;
  return [
    {
      event: event.id,
      title: `“${shortened(name, 48)}” is ${isAtEnd ? "false at the end" : "broken"}`,
      reason: shortened(reason, lettersMax),
      marks,
      brokenBy: isAtEnd ? null : events.at(-1)!,
    },
  ];
}

/** "A: inside". Null when neither a label nor an output describes the step. */
function partOf(eventLog: EventLog, event: RecordedEvent, { isAtEnd, at }: Violation): string | null {
  if (event.node === labLane) return `${fieldOf(event, "node") ?? "a node"} crashed`;
  const own = stepOf(eventLog, event).find((each) => isLocal(each, "label"));
  const label = detailOf(own, "label").text ?? "";
  if (isLocal(event, "output") && !label.includes(detailOf(event, "output").text ?? ""))
    return `${event.node}: ${localText(event)}`;
  const lasting = label || nodeAt(eventLog, event.node, isAtEnd ? null : at).label;
  return lasting === "" ? null : `${event.node}: ${lasting}`;
}
