/**
 * Where the context of a write came from. Two versions are concurrent when neither write had the other in its context.
 * That is another matter than concurrent events: a client may send an old context to a node that has the newer version.
 */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf } from "../../events/typed.ts";
import { type EventLog, timeOrder } from "../../trace/event-log.ts";
import type { Write } from "../../trace/keys/versions.ts";
import { eventsOfKey } from "../../trace/search/subjects.ts";

export type ContextSource =
  /** The client sent none, so the write replaces what its coordinator holds. */
  | { readonly kind: "coordinator" }
  /** The client got it before the other write, or sent an empty one without asking. No delivery changes that. */
  | { readonly kind: "older" }
  /** The client got it with this answer, after the other write. */
  | { readonly kind: "answer"; readonly reply: RecordedEvent };

const textOf = (context: readonly string[]): string => context.toSorted().join();

/** `other` is an earlier write of the same key. */
export function contextSourceOf(eventLog: EventLog, write: Write, other: Write): ContextSource {
  const asked = eventLog.event(write.request ?? -1);
  const otherStored = eventLog.event(other.stored);
  const { context, client } = detailOf(asked, "request");
  if (asked?.key === undefined || otherStored === undefined || context === undefined)
    return { kind: "coordinator" };
  const events = eventsOfKey(eventLog, asked.key);
  const ofClient = new Set(
    events
      .filter((each) => each.name === "request" && each.request !== otherStored.request)
      .filter((each) => client === undefined || detailOf(each, "request").client === client)
      .map(({ request }) => request),
  );
  const reply = events.findLast((each) => {
    // Recordings of earlier releases do not have the contexts of answers.
    const { ok, context: given = context } = detailOf(each, "reply");
    return (
      ok === true &&
      ofClient.has(each.request) &&
      timeOrder(each, asked) < 0 &&
      textOf(given) === textOf(context)
    );
  });
  return reply === undefined || timeOrder(reply, otherStored) < 0
    ? { kind: "older" }
    : { kind: "answer", reply };
}
