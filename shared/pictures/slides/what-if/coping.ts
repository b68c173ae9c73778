/** Coping: reasons why a lost or late message does no harm, for any kind of node. Each is read from the changed run. */
import type { RecordedEvent } from "../../../trace/event.ts";
import { fieldOf } from "../../../trace/typed.ts";
import { localsOf, type SettledRun } from "./facts.ts";

/** The id of the event in which a message arrives, or infinity. */
export const arrivalOf = ({ eventLog }: SettledRun, send: RecordedEvent): number =>
  eventLog.receives(send.message!)[0]?.id ?? Infinity;

/** The later sends on the same link that arrive before this one does. */
export const overtakersOf = (run: SettledRun, send: RecordedEvent): RecordedEvent[] =>
  run.eventLog
    .lane(send.node)
    .filter(({ type, peer, id }) => type === "send" && peer === send.peer && id > send.id)
    .filter((later) => arrivalOf(run, later) < arrivalOf(run, send));

const contentOf = ({ name, key, request, detail }: RecordedEvent): string =>
  JSON.stringify([name, key, request, detail]);

export const sentAgain = (run: SettledRun, send: RecordedEvent): string | null =>
  overtakersOf(run, send).some((later) => contentOf(later) === contentOf(send))
    ? `${send.node} sends the same message again, and ${send.peer} gets that one.`
    : null;

/** For a message of a request that succeeds. */
export function answeredAnyway(run: SettledRun, send: RecordedEvent): string | null {
  if (send.request === undefined) return null;
  const reply = localsOf(run, "reply").find(({ request }) => request === send.request);
  if (reply === undefined || fieldOf(reply, "ok") !== true) return null;
  return reply.id < arrivalOf(run, send)
    ? `${reply.node} does not need this message to answer its client.`
    : "The message still arrives before the request times out.";
}
