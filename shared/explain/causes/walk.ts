/** Describes an event as a place in the causal graph, for people who walk it with keys and hear it read out. */
import { listed } from "../../text/listed.ts";
import { elapsed } from "../../text/time.ts";
import type { Causality } from "../../trace/order/causality.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { sentenceOf } from "../../trace/words/sentences.ts";
import { laneName } from "../../trace/imported/sketched.ts";
import { isTimed } from "../../trace/imported/times.ts";
import { guessesBefore } from "./guesses.ts";
import { readerOf } from "../../kinds/readers.ts";

/** The direct causes and effects of an event. Of real servers, the lab knows only the two ends of a message. */
export function neighboursOf(
  event: RecordedEvent,
  eventLog: EventLog,
  causality: Causality,
): Record<"causes" | "effects", number[]> {
  const isKnown = (id: number) =>
    readerOf(eventLog).seesInside ||
    (event.message !== undefined && eventLog.event(id)?.message === event.message);
  return {
    causes: causality.causes(event.id).filter(isKnown),
    effects: causality.effects(event.id).filter(isKnown),
  };
}

/** What happened comes first, because a listener who has heard enough presses the next key. */
export function walkSentence(event: RecordedEvent, eventLog: EventLog, causality: Causality): string {
  const neighbours = (verb: string, ids: readonly number[]) => {
    const names = ids
      .flatMap((id) => eventLog.event(id) ?? [])
      .map(({ id, node }) => `event ${id} at ${laneName(eventLog, node)}`);
    return names.length === 0 ? "" : ` ${verb} ${listed(names)}.`;
  };
  const { causes, effects } = neighboursOf(event, eventLog, causality);
  const time = isTimed(eventLog, event) ? `, at ${elapsed(event.at - eventLog.first, 1)}` : "";
  return (
    `${sentenceOf(event, eventLog)} Event ${event.id}${time}.` +
    neighbours("It follows", causes) +
    neighbours("It leads to", effects) +
    guessesBefore(eventLog, event)
      .map(({ words }) => ` ${words}`)
      .join("")
  );
}
