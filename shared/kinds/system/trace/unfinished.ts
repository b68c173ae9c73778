/** Unfinished transactions: those that an application has begun, and never committed or rolled back. */
import type { TimeMs } from "../../../ids.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { bands } from "../../../trace/faults/bands.ts";
import { resetsLink } from "../../../trace/faults/hits.ts";
import { blindnessOf } from "../../../trace/outside.ts";
import { isUndecoded } from "./missing-answers.ts";
import type { Statement } from "./statements.ts";

export interface Unfinished {
  /** When its connection may have ended, or else the end of the recording. */
  readonly until: TimeMs;
  readonly words: string;
}

/** By the name of the transaction. It leaves out those whose end the recording may lack. */
export function findUnfinished(
  eventLog: EventLog,
  statements: readonly Statement[],
): Map<string, Unfinished> {
  const found = new Map<string, Unfinished>();
  for (const [unit, members] of Map.groupBy(statements, (each) => each.unit)) {
    const last = members.at(-1)!;
    if (!last.leavesOpen || !members[0]!.awaitsAnswer || mayHideEnd(eventLog, members)) continue;
    const ends = /^(?:MULTI|WATCH)\b/iu.test(members[0]!.text) ? "EXEC or DISCARD" : "COMMIT or ROLLBACK";
    const words = `this transaction is never finished: no ${ends} follows on its connection`;
    found.set(unit, { until: endOfConnection(eventLog, last), words });
  }
  return found;
}

function mayHideEnd(eventLog: EventLog, members: readonly Statement[]): boolean {
  const { send, connection } = members.at(-1)!;
  return (
    members.some(({ text }) => text.endsWith("…")) ||
    blindnessOf(eventLog, send.at) !== null ||
    isUndecoded(eventLog, connection)
  );
}

/** The server rolls a transaction back when its connection ends. A TERMINATE does not say which connection it is on. */
function endOfConnection(eventLog: EventLog, { send, answers }: Statement): TimeMs {
  const { node, peer = "", at } = send;
  const losses = [send, ...answers.map((answer) => answer.send)].flatMap(
    ({ message }) => eventLog.lost(message!) ?? [],
  );
  const isGoodbye = (event: RecordedEvent) =>
    event.type === "send" && event.name === "TERMINATE" && event.peer === peer;
  const events = [
    ...losses,
    ...eventLog.lab.filter((event) => resetsLink(event, node, peer)),
    ...eventLog.lane(node).filter(isGoodbye),
  ];
  const crashes = bands(eventLog).filter((band) => band.kind === "down" && [node, peer].includes(band.node));
  return [...events.map((event) => event.at), ...crashes.map(({ from }) => from)]
    .filter((time) => time >= at)
    .reduce((first, time) => Math.min(first, time), eventLog.last);
}
