/** Tells the author of a lesson where its slides break a rule. The list is closed at first, because it quotes answers. */
import { useEffect, useState } from "react";
import type { Deck } from "../../shared/pictures/slides/types.ts";
import { messageOf, plural } from "../../shared/text/phrases.ts";
import { drawn } from "../base/idle.ts";
import { useLab } from "../base/store.ts";
import styles from "./player.module.css";
import { type Slides, useSlides } from "./store.ts";

/** The id of a lesson that comes with Lightcone begins with its number. Tests hold the rules for those. */
function ownDeckIn({ own, recorded, lesson }: Slides): Deck | null {
  const number = recorded?.deck.lesson?.scenario.lesson;
  const isShipped = lesson !== null && !lesson.endsWith(".yaml") && Number.parseInt(lesson, 10) === number;
  return own !== null || recorded?.deck.lesson === undefined || isShipped ? null : recorded.deck;
}

/** The rules draw every slide, so the first one comes before them. */
async function warningsFor(deck: Deck): Promise<readonly string[]> {
  await drawn();
  try {
    return (await import("../../shared/pictures/slides/rules/warnings.ts")).warningsOf(deck);
  } catch (error) {
    return [`The slides could not be checked. ${messageOf(error)}`];
  }
}

export function Warnings() {
  const deck = useSlides(ownDeckIn);
  // An exported page is for the class.
  const isPage = useLab((state) => state.isPage);
  const [found, setFound] = useState<{ deck: Deck; warnings: readonly string[] } | null>(null);
  useEffect(() => {
    if (deck === null || isPage) return undefined;
    let isWanted = true;
    void warningsFor(deck).then((warnings) => isWanted && setFound({ deck, warnings }));
    return () => void (isWanted = false);
  }, [deck, isPage]);
  // A deck is made anew when the runs of its changes are ready. The list stays meanwhile.
  const isOfDeck = found !== null && found.deck.title === deck?.title;
  if (!isOfDeck || found.warnings.length === 0) return null;
  return (
    <details className={styles["warnings"]}>
      <summary>{plural(found.warnings.length, "warning")} for the author</summary>
      <ul>
        {found.warnings.map((warning) => (
          <li key={warning}>{warning}</li>
        ))}
      </ul>
    </details>
  );
}
