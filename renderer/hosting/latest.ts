/** The latest requests and lines of output before the cursor. */
import type { TimeMs } from "../../shared/ids.ts";
import { memoise } from "../../shared/memoise.ts";
import { operationOf } from "../../shared/trace/clients/clients.ts";
import { listOf } from "../../shared/trace/event-list.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { type EventLog, lowerBound } from "../../shared/trace/event-log.ts";
import { detailOf, isLocal } from "../../shared/events/typed.ts";
import { linesOf } from "../../shared/trace/words/words.ts";

const logsIn = memoise((eventLog: EventLog) => listOf(eventLog, (event) => isLocal(event, "log")));
const requestsIn = memoise((eventLog: EventLog) =>
  listOf(eventLog, (event) => isLocal(event, "request") && event.op !== "internal"),
);

/** The last `count` events of the list up to the cursor, the newest first. With a node, only those on its lane. */
function latest(
  list: readonly RecordedEvent[],
  cursor: TimeMs | null,
  count: number,
  node?: string,
): RecordedEvent[] {
  const found: RecordedEvent[] = [];
  const end = lowerBound(list, ({ at }) => at <= (cursor ?? Infinity));
  for (let index = end - 1; index >= 0 && found.length < count; index--)
    if (node === undefined || list[index]!.node === node) found.push(list[index]!);
  return found;
}

interface LogLine {
  readonly key: string;
  readonly event: RecordedEvent;
  readonly text: string;
}

/** The oldest first, as in a terminal. */
export function latestLines(
  eventLog: EventLog,
  node: string | undefined,
  cursor: TimeMs | null,
  count: number,
): LogLine[] {
  const shownOf = (event: RecordedEvent): LogLine[] => {
    const { more = 0 } = detailOf(event, "log");
    const lines = linesOf(event).slice(-count);
    if (more > 0) lines.push(`(${more} more not recorded)`);
    return lines.map((line, index) => ({ key: `${event.id} ${index}`, event, text: line }));
  };
  return latest(logsIn(eventLog)(), cursor, count, node).toReversed().flatMap(shownOf).slice(-count);
}

/** The newest first. Those of `init` and the set-up are left out. `reply` is undefined while the client waits. */
export function latestExchanges(eventLog: EventLog, cursor: TimeMs | null, count: number) {
  return latest(requestsIn(eventLog)(), cursor, count).map((request) => {
    const { reply } = operationOf(eventLog, request);
    return { request, reply: reply !== undefined && reply.at <= (cursor ?? Infinity) ? reply : undefined };
  });
}
