/** The way from a lesson to the code that it is about. */
import { kindIn } from "../base/kind-views.ts";
import { labStore } from "../base/store.ts";
import { useSlides } from "./store.ts";

/** The function that opens the code. Null when the slides have none. */
export function codeOfLesson({ own, recorded } = useSlides.getState()): (() => void) | null {
  if (own !== null || recorded?.eventLog === undefined || labStore.getState().isPage) return null;
  const { eventLog, source, deck } = recorded;
  if (source.kind !== "scenario") return null;
  const lesson = { name: deck.title, scenario: source.text, seed: source.seed };
  return kindIn(eventLog).place?.openerOf(eventLog, lesson) ?? null;
}
