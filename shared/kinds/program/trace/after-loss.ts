/**
 * The messages after a loss: what two nodes told each other after the last attempt to pass an element on was lost.
 *
 * A proof lists the messages that name the element. But retries may stop because of one that does not, such as an
 * acknowledgement of too much. The lab cannot know which that is. So it picks the first of each type in each direction.
 */
import type { RecordedEvent } from "../../../events/event.ts";
import type { TracedOperation } from "../../../explain/steps/source.ts";
import type { EventLog } from "../../../trace/event-log.ts";

/** Maximum number of types of message in each direction. */
const typesMax = 3;

/**
 * Returns the sends of these messages, on one pair of links. `events` are in the order of time, and so are `carrying`,
 * the sends that name the element. Empty if each node to which the element was sent has got it.
 */
export function deliveredAfterLoss(
  eventLog: EventLog,
  events: readonly RecordedEvent[],
  carrying: readonly RecordedEvent[],
  operations: readonly TracedOperation[],
): Set<RecordedEvent> {
  const hasArrived = ({ message }: RecordedEvent) => eventLog.receives(message!).length > 0;
  const holders = new Set(
    carrying.flatMap((send) => (hasArrived(send) ? [send.node, send.peer] : send.node)),
  );
  const losses = carrying.filter(({ peer, message }) => !holders.has(peer) && eventLog.lost(message!));
  // A node that lacks the element has an operation in the proof only if its answer is the wrong one.
  const asked = new Set<string | undefined>(operations.map(({ node }) => node));
  const loss = losses.findLast(({ peer }) => asked.has(peer)) ?? losses.at(-1);
  if (loss === undefined) return new Set();
  const later = events.slice(events.indexOf(loss) + 1);
  const firstOfEachType = (from: string, to: string): RecordedEvent[] => {
    const sends = later.filter(({ type, node, peer }) => type === "send" && node === from && peer === to);
    const byType = Map.groupBy(sends.filter(hasArrived), ({ name }) => name);
    return [...byType.values()].slice(0, typesMax).map(([first]) => first!);
  };
  return new Set([...firstOfEachType(loss.node, loss.peer!), ...firstOfEachType(loss.peer!, loss.node)]);
}
