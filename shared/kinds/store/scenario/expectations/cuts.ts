/**
 * The expectation that the cuts of cluster snapshots are consistent. It uses program order and message edges, not the
 * epochs on the messages. A causal path from behind a cut to before it must have one message that crosses backwards.
 */
import type { MessageId } from "../../../../ids.ts";
import { cutsIn, epochOfCut } from "../../trace/cuts.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { plural } from "../../../../text/phrases.ts";
import { result } from "../../../../scenario/expectations/subject.ts";
import type { Judge } from "./subject.ts";
import { fieldOf } from "../../../../events/typed.ts";

const text = "no message is sent after the cut of a snapshot and received before it";
/** After these acts of the lab, a node cannot know that it has cut. */
const losses: readonly string[] = ["wipe", "old-disk", "damage"];

export const judgeCuts: Judge<"consistent-cuts"> = (_, { eventLog }) => {
  const cuts = cutsIn(eventLog);
  if (cuts.size === 0) return result(text, "violated", "No node made a cut.");
  const sentAfter = cutsBeforeSends(eventLog);
  for (const node of eventLog.lanes) {
    let reached = 0;
    for (const event of eventLog.lane(node)) {
      reached = Math.max(reached, epochOfCut(event) ?? 0);
      const cut = event.type === "receive" ? sentAfter.get(event.message!) : undefined;
      if (cut === undefined || epochOfCut(cut)! <= reached) continue;
      const found = `${cut.node} sent ${event.name} after its cut for snapshot ${epochOfCut(cut)}, and ${node} received it before its own.`;
      return result(text, "violated", found, [cut, eventLog.send(event.message!)!, event]);
    }
  }
  const found = `The nodes recorded cuts for ${plural(cuts.size, "snapshot")}, and no message crossed a cut backwards.`;
  return result(text, "holds", found, [...cuts.get(Math.max(...cuts.keys()))!.values()]);
};

/** For each message: the last cut that its sender had made. */
function cutsBeforeSends(eventLog: EventLog): Map<MessageId, RecordedEvent> {
  const cuts = new Map<MessageId, RecordedEvent>();
  for (const node of eventLog.lanes) {
    const lost = eventLog.lab.filter(
      (event) => losses.includes(event.name) && fieldOf(event, "node") === node,
    );
    let cut: RecordedEvent | null = null;
    let startedAt = -Infinity;
    for (const event of eventLog.lane(node)) {
      if (event.name === "start") {
        if (lost.some(({ at }) => at > startedAt && at <= event.at)) cut = null;
        startedAt = event.at;
      } else if (epochOfCut(event) !== null) cut = event;
      else if (event.type === "send" && cut !== null) cuts.set(event.message!, cut);
    }
  }
  return cuts;
}
