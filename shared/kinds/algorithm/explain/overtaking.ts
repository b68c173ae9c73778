/** Finds the messages that overtake others on their link. The overtaken one may never get an open row of its own. */
import { clusterIn } from "../../../trace/cluster.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { algorithmIn } from "../trace/session.ts";
import type { RunStep } from "./steps.ts";

/** For each step that gets such a message, the "send" of the oldest one that is still on its way. */
export function findOvertaken(eventLog: EventLog, steps: readonly RunStep[]): Map<RunStep, RecordedEvent> {
  const links = clusterIn(eventLog).settings["links"] ?? algorithmIn(eventLog)!.assumptions.links;
  const overtaken = new Map<RunStep, RecordedEvent>();
  if (links === "fifo") return overtaken;
  // On a lossy link, a message that has not arrived may as well be lost.
  const willArrive = ({ type, message }: RecordedEvent) =>
    type === "send" &&
    (eventLog.receives(message!).length > 0 || (links !== "lossy" && eventLog.lost(message!) === undefined));
  const waiting = Map.groupBy(steps.flat().filter(willArrive), ({ node, peer }) => `${node}>${peer}`);
  for (const step of steps) {
    const [{ type, node, peer, message }] = step;
    if (type !== "receive") continue;
    const queue = waiting.get(`${peer}>${node}`) ?? [];
    const position = queue.findIndex((send) => send.message === message);
    if (position > 0) overtaken.set(step, queue[0]!);
    if (position >= 0) queue.splice(position, 1);
  }
  return overtaken;
}
