/** What the audience sees: the slide, or the end. A swipe turns it. */
import { type TouchEvent, useRef } from "react";
import type { Handle } from "../../shared/pictures/slides/types.ts";
import { Ending } from "./ending.tsx";
import { go } from "./moves.ts";
import styles from "./player.module.css";
import { SlideView } from "./slide-view.tsx";
import { deckIn, onStage, useSlides } from "./store.ts";
import { ask, WhatIfMenu } from "./what-if/asking.tsx";
import { canAsk, useWhatIfRuns } from "./what-if/trying.ts";

const swipePx = 48;

function useSwipe() {
  const start = useRef<{ readonly x: number; readonly y: number } | null>(null);
  return {
    onTouchStart({ touches }: TouchEvent) {
      // Two fingers zoom, and then one finger moves the enlarged slide.
      const isFree = touches.length === 1 && (visualViewport?.scale ?? 1) < 1.05;
      start.current = isFree ? { x: touches[0]!.clientX, y: touches[0]!.clientY } : null;
    },
    onTouchEnd({ changedTouches }: TouchEvent) {
      if (start.current === null) return;
      const { clientX, clientY } = changedTouches[0]!;
      const [across, down] = [clientX - start.current.x, clientY - start.current.y];
      start.current = null;
      if (Math.abs(across) > Math.max(swipePx, 1.5 * Math.abs(down))) go(across < 0 ? 1 : -1);
    },
  };
}

const keepDrawn = (drawn: readonly number[], handles: readonly Handle[]) =>
  useSlides.setState({ drawn, handles });

export function Stage() {
  const state = useSlides();
  const { slide, chosen, selected, isAtEnd, whatIfs, tried } = state;
  useWhatIfRuns();
  const deck = deckIn(state);
  const shown = deck?.slides[slide];
  const isSimulated =
    whatIfs.length > 0
      ? tried?.runs.whatIfs !== whatIfs
      : !isAtEnd && shown?.kind === "change" && shown.panels().length === 0;
  const waiting = deck === null ? "Opening the slides…" : isSimulated ? "Simulating the changed run…" : null;
  return (
    <div
      className={styles["stage"]}
      data-part="stage"
      data-idle={deck !== null}
      aria-busy={waiting !== null}
      {...useSwipe()}
    >
      {deck !== null && isAtEnd && <Ending deck={deck} />}
      {deck !== null && !isAtEnd && (
        <SlideView
          {...onStage(state)!}
          chosen={chosen}
          selected={selected}
          onDrawn={keepDrawn}
          {...(canAsk(state) && { nodes: state.recorded!.eventLog!.lanes, onHandle: ask })}
        />
      )}
      <WhatIfMenu />
      {waiting !== null && <output className={styles["waiting"]}>{waiting}</output>}
    </div>
  );
}
