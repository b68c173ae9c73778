/** Names the messages that were missing because somebody held them back or dropped them by hand. */
import type { RecordedEvent } from "../../events/event.ts";
import { type EventLog, timeOrder } from "../../trace/event-log.ts";
import { handPeriod, isOutstanding } from "../../trace/hand.ts";
import { detailOf } from "../../events/typed.ts";
import { claiming, type Sentence } from "../claims/sentence.ts";
import { inOrder, is, say } from "../explanation.ts";
import { awaitedBy } from "../../trace/clients/awaited.ts";

/** One sentence if the hand had kept the message from arriving until the event `needed`, and otherwise none. */
export function keptByHand(eventLog: EventLog, send: RecordedEvent, needed: RecordedEvent): Sentence[] {
  const { type, op, name, node: from, peer: to, message } = send;
  // Gossip goes by itself whenever time passes.
  if (type !== "send" || op === "membership" || message === undefined || to === undefined) return [];
  const period = handPeriod(eventLog, send, needed);
  const [[arrival], lost] = [eventLog.receives(message), eventLog.lost(message)];
  if (timeOrder(needed, send) < 0 || (arrival && timeOrder(arrival, needed) <= 0)) return [];
  const what = `${name} from ${from} to ${to}`;
  if (period !== undefined && isOutstanding(eventLog, send, needed)) {
    const held = claiming(
      `${what} was held back by hand${arrival === undefined ? "" : ", and was delivered too late"}.`,
      is(period.began, { name: "hand-mode", has: { on: true } }),
      inOrder(period.began, needed),
      { kind: "unarrived", send: send.id, before: needed.id },
    );
    return [{ ...say(held, send, arrival), byHand: { from, to, fate: "held back" } }];
  }
  if (detailOf(lost, "lost").reason !== "hand" || timeOrder(needed, lost!) < 0) return [];
  const dropped = claiming(`${what} was dropped by hand.`, {
    kind: "dropped",
    send: send.id,
    reason: "hand",
  });
  return [{ ...say(dropped, send, lost), byHand: { from, to, fate: "dropped" } }];
}

/** What an open request needs now, and its messages that wait. Null unless messages are delivered by hand. */
export function describeAwaited(
  eventLog: EventLog,
  began: RecordedEvent,
): { need: Sentence; held: Sentence[] } | null {
  const [{ id, node, request }, awaited] = [began, awaitedBy(eventLog, began, null)];
  if (awaited === null) return null;
  const held = awaited.waiting.map((send): Sentence => {
    const { name, node: from, peer: to = "a node" } = send;
    const waits = claiming(
      `${name} from ${from} to ${to} waits to be delivered.`,
      is(send, { type: "send", name }),
    );
    return { ...say(waits, send), byHand: { from, to, fate: "held back", isStillSo: true } };
  });
  return {
    need: claiming(awaited.sentences, { kind: "none", of: { node, name: "reply", request }, after: id }),
    held,
  };
}
