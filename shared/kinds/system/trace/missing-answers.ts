/** Why the recording has no answer to a statement. It says that there was none only if the lab would have seen one. */
import type { EventLog } from "../../../trace/event-log.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { lastingList } from "../../../trace/outside.ts";
import { detailOf } from "../../../events/typed.ts";

const decodingEndsIn = lastingList(
  (event) => event.type === "send" && detailOf(event, "send").undecoded !== undefined,
);
const limitsIn = lastingList(
  (event) => event.name === "limited" && detailOf(event, "limited").what !== "log",
);

/** Whether the decoder has given up on the connection. */
export const isUndecoded = (eventLog: EventLog, connection: number | undefined): boolean =>
  decodingEndsIn(eventLog).some((end) => detailOf(end, "send").undecoded === connection);

/** `number` is that of the statement, which `send` has carried. */
export function describeMissingAnswer(eventLog: EventLog, send: RecordedEvent, number: number): string {
  if (eventLog.lost(send.message!) !== undefined) return "no answer";
  const { connection, statements = [] } = detailOf(send, "send");
  if (
    statements.some((each) => each.number === number && each.unpaired === true) ||
    isUndecoded(eventLog, connection)
  )
    return "answer not decoded";
  const lastLimits = new Map(limitsIn(eventLog).map((event) => [detailOf(event, "limited").what, event]));
  const hasGap = lastLimits
    .values()
    .some((last) => last.at >= send.at || detailOf(last, "limited").isOver !== true);
  return hasGap ? "answer not recorded" : "no answer";
}
