/** The words above the later slides of a what-if. The first slide has all sentences, and each other one those that it draws. */
import { timeOrder } from "../../../trace/event-log.ts";
import type { Slide } from "../types.ts";
import type { Outcome } from "./outcome.ts";
import { draws, type Part } from "./pages.ts";

export type Caption = Pick<Slide, "caption" | "text">;

/** One for each part of the changed run. `change`: the sentence for the first part, if it has no other. */
export function captionsOf(parts: readonly Part[], { told, headline }: Outcome, change: string): Caption[] {
  const places = told.map(({ sentence, events, isNew }) => {
    const last = events.toSorted(timeOrder).at(-1);
    if (last !== undefined) return parts.findIndex(({ figure }) => draws(figure, last));
    // A reason without events speaks of the change itself.
    return isNew && !headline.includes(sentence) && !sentence.startsWith("(") ? 0 : -1;
  });
  return parts.map((_, index) => {
    const own = told.filter((_each, place) => places[place] === index);
    const [caption = index === 0 ? change : "The run goes on.", ...others] = own
      .sort((a, b) => Number(b.isNew) - Number(a.isNew))
      .map(({ sentence }) => sentence);
    return { caption, text: others.join(" ") || null };
  });
}
