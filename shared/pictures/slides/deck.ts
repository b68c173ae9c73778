/** The deck of a session, from the source that it keeps. */
import type { Source } from "../../contract/source.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { type ChangedRun, lessonDeck } from "./lesson-deck.ts";
import { sketchDeck } from "./sketch/deck.ts";
import type { Deck } from "./types.ts";

/** Null when the source has no slides. Throws an error with a sentence when its text has a mistake. */
export function deckOf(source: Source, eventLog: EventLog, changes: readonly ChangedRun[] = []): Deck | null {
  return source.kind === "scenario" ? lessonDeck(source, eventLog, changes) : sketchDeck(source);
}
