/**
 * Delivery by hand, as a recording shows it: when it was on, which messages waited, and how much time the nodes felt.
 *
 * The times of events run on meanwhile. So the age of a request or a message says nothing about its fate.
 */
import type { TimeMs } from "../ids.ts";
import { oncePer } from "../memoise.ts";
import { listOf } from "./event-list.ts";
import { labLane, type RecordedEvent } from "../events/event.ts";
import { type EventLog, type Moment, timeOrder } from "./event-log.ts";
import { detailOf, fieldOf, isLab } from "../events/typed.ts";
import { lifetimesOf } from "./faults/intervals.ts";

/** Whether the event stops or starts the nodes' time. */
export const isTurnOfTime = (event: RecordedEvent): boolean =>
  event.node === labLane && isLab(event, "hand-mode", "hand-pass", "hand-passed");

const listsOf = oncePer((eventLog: EventLog) => ({
  earlier: eventLog.lasting.filter(isTurnOfTime),
  turns: listOf(eventLog, isTurnOfTime),
  choices: listOf(eventLog, (event) => event.node === labLane && isLab(event, "hand-choice", "hand-all")),
}));

function turnsIn(eventLog: EventLog): readonly RecordedEvent[] {
  const { earlier, turns } = listsOf(eventLog);
  return [...earlier.filter(({ id }) => eventLog.event(id) === undefined), ...turns()];
}

/** Whether the mode was on at any time. */
export const wasByHand = (eventLog: EventLog): boolean => {
  const { earlier, turns } = listsOf(eventLog);
  return earlier.length + turns().length > 0;
};

/** The moment after all events of this time. Null means the end of the event log. */
export const momentAfter = (at: TimeMs | null): Moment => ({ at: at ?? Infinity, id: Infinity });

interface HandPeriod {
  readonly began: RecordedEvent;
  readonly ended: RecordedEvent | undefined;
}

/** The latest period of delivery by hand that was in force at some time between two moments. */
export function handPeriod(eventLog: EventLog, from: Moment, to = from): HandPeriod | undefined {
  const modes = turnsIn(eventLog).filter((turn) => isLab(turn, "hand-mode"));
  const place = modes.findLastIndex((mode) => fieldOf(mode, "on") === true && timeOrder(mode, to) <= 0);
  const [began, ended] = [modes[place], modes[place + 1]];
  return began === undefined || (ended && timeOrder(ended, from) < 0) ? undefined : { began, ended };
}

/** Null means the end of the event log. */
export const isByHandAt = (eventLog: EventLog, at: TimeMs | null): boolean =>
  handPeriod(eventLog, momentAfter(at)) !== undefined;

/**
 * How much time passed for the nodes between two times. By hand it passes in jumps that are not recorded. So each
 * "hand-pass" that begins between them counts as a whole.
 */
export function passedMs(eventLog: EventLog, from: TimeMs, to: TimeMs): number {
  return turnsIn(eventLog).reduce((sum, turn, index, turns) => {
    if (fieldOf(turn, "on") === false) return sum;
    const next = turns[index + 1];
    const byHandMs = Math.max(0, Math.min(to, next?.at ?? to) - Math.max(from, turn.at));
    const isBetween = from <= turn.at && turn.at <= to;
    return sum - byHandMs + (isBetween ? (detailOf(next, "hand-passed").ms ?? 0) : 0);
  }, to - from);
}

/** Whether the message, or a duplicate of it, had neither arrived nor been lost at a moment. */
export function isOutstanding(eventLog: EventLog, send: RecordedEvent, moment: Moment): boolean {
  const isPast = (event: RecordedEvent | undefined) => event !== undefined && timeOrder(event, moment) <= 0;
  if (send.type !== "send" || send.message === undefined || !isPast(send)) return false;
  if (isPast(eventLog.lost(send.message))) return false;
  const arrivals = eventLog.receives(send.message).filter(isPast).length;
  if (arrivals === 0) return true;
  // Once it has arrived, the loss of a duplicate has no event.
  let copies = 1 - arrivals;
  for (const act of listsOf(eventLog).choices()) {
    if (act.at < send.at || !isPast(act)) continue;
    if (act.name === "hand-all") return false;
    const { choice = "deliver", messageId } = detailOf(act, "hand-choice");
    if (messageId === send.message) copies += { duplicate: 1, drop: -1, deliver: 0 }[choice];
  }
  return copies > 0;
}

/** Whether the lab kept the message at this time. Null means the end of the event log. */
export function waitsByHand(eventLog: EventLog, send: RecordedEvent, at: TimeMs | null): boolean {
  const now = momentAfter(at);
  const period = handPeriod(eventLog, now);
  if (period === undefined) return false;
  // The lab also takes over what is under way when the mode begins, unless one of its ends had died by then.
  const hasDied = (node = ""): boolean =>
    lifetimesOf(eventLog)
      .exitsOf(node)
      .some((exit) => send.at <= exit.at && exit.at < period.began.at);
  if (send.at < period.began.at && (hasDied(send.node) || hasDied(send.peer))) return false;
  return isOutstanding(eventLog, send, now);
}
