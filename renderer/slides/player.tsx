/** The player of decks. It has the whole window. */
import { ArrowLeft } from "lucide-react";
import { runCommand } from "../base/commands.ts";
import { useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { go } from "./moves.ts";
import { closeDeck } from "./open.ts";
import styles from "./player.module.css";
import { SlideView } from "./slide-view.tsx";
import { deckIn, useSlides } from "./store.ts";

export function Player() {
  const state = useSlides();
  const deck = deckIn(state);
  const isPresenting = useLab(({ lecture }) => lecture !== "off");
  return (
    <main className={styles["player"]} aria-label="Slides">
      {!isPresenting && (
        <header className={styles["bar"]}>
          <Button variant="quiet" icon={ArrowLeft} onClick={closeDeck}>
            Back
          </Button>
          <Button onClick={() => go(-1)}>Previous slide</Button>
          <Button onClick={() => go(1)}>Next slide</Button>
          <Button onClick={() => runCommand("lecture")}>Present</Button>
        </header>
      )}
      <div className={styles["stage"]} data-idle={deck !== null}>
        {deck !== null && <SlideView {...state} deck={deck} />}
      </div>
    </main>
  );
}
