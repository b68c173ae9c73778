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

/** What happened comes first, because a listener who has heard enough presses the next key. */
export function walkSentence(event: RecordedEvent, history: History, causality: Causality): string {
  const neighbours = (verb: string, ids: readonly number[]) => {
    const names = ids
      .flatMap((id) => history.event(id) ?? [])
      .map(({ id, node }) => `event ${id} at ${laneName(history, node)}`);
    return names.length === 0 ? "" : ` ${verb} ${listed(names)}.`;
  };
  const time = isTimed(history, event) ? `, at ${elapsed(event.at - history.first, 1)}` : "";
  return (
    `${sentenceOf(event, history)} Event ${event.id}${time}.` +
    neighbours("It follows", causality.causes(event.id)) +
    neighbours("It leads to", causality.effects(event.id)) +
    guessesBefore(history, event)
      .map(({ words }) => ` ${words}`)
      .join("")
  );
}
