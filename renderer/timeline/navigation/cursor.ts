import type { TimeMs } from "../../../shared/ids.ts";
import type { EventLog } from "../../../shared/trace/event-log.ts";

interface Shown {
  readonly cursor: TimeMs | null;
  readonly eventLog: EventLog;
}

/**
 * The moment to which the view must follow the cursor, if any. When the present moves on to other events, the cursor
 * only marks the end of those in view, and the view stays.
 */
export function cursorMovedTo({ cursor, eventLog }: Shown, before: Shown): TimeMs | null {
  const marksEnd = before.cursor === null && eventLog === before.eventLog && cursor === eventLog.wholeTo;
  return cursor === before.cursor || marksEnd ? null : cursor;
}
