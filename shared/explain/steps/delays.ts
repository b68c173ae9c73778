/** Delays among the lab's acts. They lose nothing, and a proof shows them quietly, so that they hide no other fault. */
import { describeLink } from "../../faults/describe-network.ts";
import type { Detail, RecordedEvent } from "../../events/event.ts";
import { detailOf } from "../../events/typed.ts";
import { type EventLog, lowerBound, programOrder } from "../../trace/event-log.ts";
import { linkOf } from "../../trace/faults/network.ts";

const settingsOf = (event: RecordedEvent | undefined): Detail => detailOf(event, "link").settings ?? {};

const hasOnlyDelay = ({ latency, ...others }: Detail): boolean =>
  latency !== undefined && describeLink(others) === "";

function lastBefore(
  { lab }: EventLog,
  event: RecordedEvent,
  test: (each: RecordedEvent) => boolean,
): RecordedEvent | undefined {
  let index = lowerBound(lab, (each) => programOrder(each, event) < 0) - 1;
  while (index >= 0 && !test(lab[index]!)) index -= 1;
  return lab[index];
}

/** Whether the event gives a link a delay and no other fault, or heals such a link. */
export function isOfDelay(eventLog: EventLog, event: RecordedEvent): boolean {
  if (event.name !== "link") return false;
  const link = linkOf(detailOf(event, "link"));
  const before = lastBefore(
    eventLog,
    event,
    (each) => each.name === "link" && linkOf(detailOf(each, "link")) === link,
  );
  const faults = [before, event].map(settingsOf).filter((settings) => describeLink(settings) !== "");
  return faults.length > 0 && faults.every(hasOnlyDelay);
}

const healsLink = (each: RecordedEvent): boolean =>
  each.name === "link" && describeLink(settingsOf(each)) === "";

/** Whether the event ends a delay as a part of the run's last heal of the whole network. */
export function endsDelayInHeal(eventLog: EventLog, event: RecordedEvent): boolean {
  if (!healsLink(event) || !isOfDelay(eventLog, event)) return false;
  const act = lastBefore(eventLog, event, (each) => !healsLink(each));
  return act !== undefined && act === eventLog.lab.findLast(({ name }) => name === "heal");
}
