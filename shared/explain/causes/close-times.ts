/**
 * Leads past the places in an imported lane where times are too close to tell the order.
 *
 * Without this, one such place would turn the order of all that came before it and all that came after it into a guess.
 */
import type { RecordedEvent } from "../../trace/event.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { guessedOrder, orderDoubtMs } from "../../trace/imported.ts";
import { placeOf } from "../explanation.ts";

/** How far the search goes beyond the neighbour of an event. Both limits keep a walk over a session linear. */
const [reachMs, countMax] = [8, 64];

/** The events just beyond such a place that surely follow this one (`step` 1), or surely precede it (`step` −1). */
export function beyondCloseTimes(eventLog: EventLog, event: RecordedEvent, step: 1 | -1): RecordedEvent[] {
  const [lane, place] = [eventLog.lane(event.node), placeOf(eventLog, event)];
  const found: RecordedEvent[] = [];
  let doubtMs = -1;
  for (let count = 1; count <= countMax && doubtMs < Infinity; count++) {
    const other = lane[place + step * count];
    if (other === undefined) break;
    const later = step === 1 ? other : lane[place - count + 1]!;
    if (guessedOrder(later) !== null) doubtMs = Math.max(doubtMs, orderDoubtMs(later));
    if (doubtMs >= 0 && Math.abs(other.at - event.at) > doubtMs) found.push(other);
    if (Math.abs(other.at - lane[place + step]!.at) > reachMs) break;
  }
  return found;
}
