/**
 * Two lines for each event, as ShiViz reads them without any setting: a description, then the host and its vector clock.
 *
 * The clocks are those of the true order and not of the nodes, because ShiViz refuses clocks that repeat or leave out a
 * number, and those of a node that lost its clock do. They count only the events that are written.
 */
import { hasGuessedOrder } from "../../trace/imported/highlights.ts";
import { readerOf } from "../../kinds/readers.ts";
import { escapeLine } from "../../text/escape.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { coneCaveat } from "../../trace/outside.ts";
import { laneName } from "../../trace/imported/sketched.ts";
import { Wording } from "./sequence/wording.ts";
import { lanesOf, type Source } from "./source.ts";
import { keysOf } from "../../pictures/part/story.ts";
import { eventText, faultsText, hasOwnText, noteText, describeInStory } from "./labels.ts";

/** In a file, ShiViz takes the first line for the pattern of events, and the second for the delimiter of executions. */
const head = "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})\n\n";

/** The words of another program stand as they were written. The lab's own events have those of the window. */
function descriptionOf(eventLog: EventLog, wording: Wording, event: RecordedEvent): string {
  if (hasOwnText(eventLog, event)) return eventText(eventLog, event);
  const { seesInside } = readerOf(eventLog);
  if (!seesInside && event.name === "cluster") return eventText(eventLog, event);
  if (event.type === "local")
    return describeInStory(eventLog, event)?.replaceAll("\n", " ") || noteText(eventLog, event);
  const { type, message, peer } = event;
  const send = message === undefined ? undefined : eventLog.send(message);
  if (send === undefined || peer === undefined) return eventText(eventLog, event);
  const { phrase } = wording.message(send, send.peer ?? event.node);
  const [verb, way] = type === "send" ? ["sends", "to"] : [seesInside ? "receives" : "is delivered", "from"];
  return [verb, phrase && `“${phrase}”`, way, laneName(eventLog, peer)].filter(Boolean).join(" ");
}

export function* shiviz({ eventLog, causality, isWanted, warn }: Source): Generator<string> {
  if (!readerOf(eventLog).seesInside) warn(coneCaveat(eventLog));
  if (hasGuessedOrder(eventLog))
    warn("The import has guessed a part of the order. The clocks of this file state it as a fact.");
  /** For each lane: how many of its first events are written. */
  const written = new Map<string, readonly number[]>();
  for (const node of lanesOf(eventLog)) {
    const counts = [0];
    for (const event of eventLog.lane(node))
      if (event.type !== "lost") counts.push(counts.at(-1)! + Number(isWanted(event)));
    written.set(node, counts);
  }
  const wording = new Wording(eventLog, keysOf(eventLog.all.filter(isWanted)));
  yield head;
  for (const event of eventLog.all) {
    // No node knows that a message was lost.
    if (event.type === "lost" || !isWanted(event)) continue;
    const clock: Record<string, number> = {};
    for (const [node, count] of Object.entries(causality.truth(event.id))) {
      const known = written.get(node)![count]!;
      if (known > 0) clock[node] = known;
    }
    const faults = escapeLine(faultsText(eventLog, event));
    // A second space keeps a description like "stored {a}" from being read as a host and its clock.
    const phrase = escapeLine(descriptionOf(eventLog, wording, event)).replace(/^(\S*) \{/, "$1  {");
    yield `${phrase}${faults === "" ? "" : ` [faults: ${faults}]`}\n${event.node} ${JSON.stringify(clock)}\n`;
  }
}
