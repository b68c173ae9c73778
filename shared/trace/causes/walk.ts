/** Describes an event as a place in the causal graph, for people who walk it with keys and hear it read out. */
import { listed } from "../../text/listed.ts";
import { elapsed } from "../../text/time.ts";
import type { Causality } from "../causality.ts";
import type { RecordedEvent } from "../event.ts";
import type { History } from "../history.ts";
import { sentenceOf } from "../sentences.ts";
import { laneName } from "../sketched.ts";
import { isTimed } from "../times.ts";
import { guessesBefore } from "./guesses.ts";
import { readerOf } from "../../kinds/readers.ts";

/** The direct causes and effects of an event. Of real servers, the lab knows only the two ends of a message. */
export function neighboursOf(
  event: RecordedEvent,
  history: History,
  causality: Causality,
): Record<"causes" | "effects", number[]> {
  const isKnown = (id: number) =>
    readerOf(history).seesInside ||
    (event.message !== undefined && history.event(id)?.message === event.message);
  return {
    causes: causality.causes(event.id).filter(isKnown),
    effects: causality.effects(event.id).filter(isKnown),
  };
}

/** What happened comes first, because a listener who has heard enough presses the next key. */
export function walkSentence(event: RecordedEvent, history: History, causality: Causality): string {
  const neighbours = (verb: string, ids: readonly number[]) => {
    const names = ids
      .flatMap((id) => history.event(id) ?? [])
      .map(({ id, node }) => `event ${id} at ${laneName(history, node)}`);
    return names.length === 0 ? "" : ` ${verb} ${listed(names)}.`;
  };
  const { causes, effects } = neighboursOf(event, history, causality);
  const time = isTimed(history, event) ? `, at ${elapsed(event.at - history.first, 1)}` : "";
  return (
    `${sentenceOf(event, history)} Event ${event.id}${time}.` +
    neighbours("It follows", causes) +
    neighbours("It leads to", effects) +
    guessesBefore(history, event)
      .map(({ words }) => ` ${words}`)
      .join("")
  );
}
