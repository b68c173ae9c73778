/** Makes decks. With the parsers and all figures this is large, so it is loaded on demand. */
import type { Source } from "../../shared/contract/source.ts";
import { hasSlides } from "../../shared/scenario/has-slides.ts";
import { parseScenario } from "../../shared/scenario/parse.ts";

export { deckOf } from "../../shared/pictures/slides/deck.ts";

export const hasDeck = ({ kind, text, file }: Source): boolean =>
  kind === "sketch" || hasSlides(parseScenario(text, file));
