/** When a request was answered, for views of an earlier moment. */
import type { RequestId, TimeMs } from "../../shared/ids.ts";
import { isReply } from "../../shared/trace/clients/requests.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { eventsOfRequest } from "../../shared/trace/search/subjects.ts";

/** Undefined without a reply. A request that was forwarded has several, and the last reaches the client. */
export const answeredAt = (eventLog: EventLog, request: string | null | undefined): TimeMs | undefined =>
  request == null ? undefined : eventsOfRequest(eventLog, request as RequestId).findLast(isReply)?.at;
