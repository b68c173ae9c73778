/** The kind of a key in the form. A strong and an eventual key of one name are separate, so the wrong kind reads nothing. */
import { asKey } from "../../shared/ids.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { subjectOfKey } from "../../shared/trace/latest-request.ts";
import { beginsStrong, isRequest } from "../../shared/trace/requests.ts";
import { eventsOfKey } from "../../shared/trace/subjects.ts";

const kindName = (isStrong: boolean) => (isStrong ? "strong" : "eventual");

/** Null for a key that no request has named. */
export function kindOfKey(eventLog: EventLog, key: string): "strong" | "eventual" | null {
  if (!eventsOfKey(eventLog, asKey(key)).some(isRequest)) return null;
  return kindName(subjectOfKey(eventLog, asKey(key)).isStrong);
}

/** What to know before a request of this kind; null for an ordinary eventual key. */
export function kindNote(eventLog: EventLog, key: string, isStrong: boolean): string | null {
  const hasOther = eventsOfKey(eventLog, asKey(key)).some(
    (event) => isRequest(event) && event.op === "put" && beginsStrong(event) !== isStrong,
  );
  if (hasOther)
    return `Strong and eventual keys are separate. This request is for the ${kindName(isStrong)} ${key}, and does not reach what was written as ${kindName(!isStrong)}.`;
  return isStrong ? "A strong key: the request goes through Raft’s leader." : null;
}
