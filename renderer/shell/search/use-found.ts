import { useMemo } from "react";
import { sectionOffer, useSections } from "./manual.ts";
import { type Offer, ranked } from "./offers.ts";
import { foundIn } from "./passages.ts";

interface Limits {
  readonly commands: number;
  readonly described: number;
  readonly sections: number;
}

/**
 * What fits the typed words: commands by their titles, then others by their descriptions, then sections of the manual.
 * The sections arrive last, and so do not move an offer that is about to be chosen.
 */
export function useFound(offers: readonly Offer[], typed: string, limits: Limits): readonly Offer[] {
  const sections = useSections(typed.trim() !== "");
  return useMemo(() => {
    const commands = ranked(offers, typed).slice(0, limits.commands);
    const described = offers
      .filter((offer) => offer.command.description !== undefined && !commands.includes(offer))
      .map((offer) => ({
        offer,
        heading: offer.title,
        chapter: "",
        summary: "",
        text: offer.command.description!,
      }));
    return [
      ...commands,
      ...foundIn(described, typed)
        .slice(0, limits.described)
        .map(({ offer }) => offer),
      ...foundIn(sections, typed).slice(0, limits.sections).map(sectionOffer),
    ];
  }, [offers, typed, limits, sections]);
}
