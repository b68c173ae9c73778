/** The kind of a key in the form. A strong and an eventual key of one name are separate, so the wrong kind reads nothing. */
import { asKey } from "../../shared/ids.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { beginsStrong, isRequest } from "../../shared/trace/clients/requests.ts";
import { eventsOfKey } from "../../shared/trace/search/subjects.ts";
import { kindIn } from "../base/kind-views.ts";

const kindName = (isStrong: boolean) => (isStrong ? "strong" : "eventual");

/** What to know before a request of this kind; null for an ordinary eventual key. */
export function kindNote(eventLog: EventLog, key: string, isStrong: boolean): string | null {
  const hasOther = eventsOfKey(eventLog, asKey(key)).some(
    (event) => isRequest(event) && event.op === "put" && beginsStrong(event) !== isStrong,
  );
  if (hasOther)
    return `Strong and eventual keys are separate. This request is for the ${kindName(isStrong)} ${key}, and does not affect the value that was written as ${kindName(!isStrong)}.`;
  return isStrong ? "A strong key: the request goes through Raft’s leader." : null;
}

export const strategyOf = (eventLog: EventLog, key: string): string =>
  kindIn(eventLog).strategyOf?.(eventLog, key) ?? "siblings";
