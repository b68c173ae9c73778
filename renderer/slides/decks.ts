/** Makes decks. With the parsers and all figures this is large, so it is loaded on demand. */
import type { Source } from "../../shared/contract/source.ts";
import { deckOf } from "../../shared/pictures/slides/deck.ts";
import { defaultDeck, hasDefaultDeck } from "../../shared/pictures/slides/default-deck.ts";
import type { ChangedRun } from "../../shared/pictures/slides/lesson-deck.ts";
import type { Deck } from "../../shared/pictures/slides/types.ts";
import { codeFilesOf } from "../../shared/scenario/code-files.ts";
import { hasSlides } from "../../shared/scenario/has-slides.ts";
import { parseScenario } from "../../shared/scenario/parse.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";

export { codeFilesOf, parseScenario };

/**
 * Whether a recording opens with its deck. A default deck opens only for the lab's last run, and a run that has failed
 * opens in the lab, unless it asks a question first.
 */
export function opensWithDeck({ kind, text, file, holds }: Source, isLastRun: boolean): boolean {
  if (kind === "sketch") return true;
  const scenario = parseScenario(text, file);
  if (hasSlides(scenario)) return true;
  return isLastRun && hasDefaultDeck(scenario) && (holds || scenario.predict !== undefined);
}

/** The slides that the author has written, or else the default deck. Null when the recording has neither. */
export function deckFor(source: Source, eventLog: EventLog, changes: readonly ChangedRun[]): Deck | null {
  const written = deckOf(source, eventLog, changes);
  if (written !== null || eventLog.isPart) return written;
  const scenario = parseScenario(source.text, source.file);
  return hasDefaultDeck(scenario) ? defaultDeck(scenario, source, eventLog) : null;
}
