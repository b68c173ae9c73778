/** The presenter's window: the slide, the next one, the notes and a clock. The audience does not see it. */
import { ChevronLeft, ChevronRight, EyeOff, RotateCcw, X } from "lucide-react";
import { useEffect, useState } from "react";
import { createPortal } from "react-dom";
import { runCommand } from "../base/commands.ts";
import { useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { useStudio, watchScenarios } from "../scenarios/studio.ts";
import { go, neighbourLesson } from "./moves.ts";
import { usePresenting } from "./present.ts";
import styles from "./presenter.module.css";
import { SlideView } from "./slide-view.tsx";
import { deckIn, onStage, useSlides } from "./store.ts";
import { describePath } from "./describe.ts";

function Clock() {
  const [now, setNow] = useState(Date.now);
  const [since, setSince] = useState(now);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 500);
    return () => clearInterval(timer);
  }, []);
  const seconds = Math.floor((now - since) / 1_000);
  return (
    <div className={styles["clock"]}>
      <b role="timer" aria-label="Time since the start">
        {Math.floor(seconds / 60)}:{String(seconds % 60).padStart(2, "0")}
      </b>
      <Button variant="quiet" icon={RotateCcw} aria-label="Reset the time" onClick={() => setSince(now)} />
      <time>{new Date(now).toLocaleTimeString([], { timeStyle: "short" })}</time>
    </div>
  );
}

function Next() {
  const state = useSlides();
  const deck = deckIn(state);
  const lesson = neighbourLesson(state, 1);
  const name = useStudio(({ scenarios }) => scenarios?.find(({ id }) => id === lesson)?.name ?? lesson);
  useEffect(() => (state.path === null ? undefined : watchScenarios()), [state.path]);
  if (deck === null) return null;
  if (state.slide + 1 === deck.slides.length)
    return <p>{name === undefined ? "The end" : `Next lesson: ${name}`}</p>;
  return (
    <div inert>
      <SlideView deck={deck} slide={state.slide + 1} chosen={state.chosen} selected={null} />
    </div>
  );
}

function Desk() {
  const state = useSlides();
  const { slide, chosen, selected, isAtEnd } = state;
  const deck = deckIn(state);
  const isBlank = useLab(({ lecture }) => lecture === "blank");
  const isFullScreen = usePresenting((presenting) => presenting.isFullScreen);
  const place = [describePath(state), deck && `Slide ${slide + 1} of ${deck.slides.length}`];
  return (
    <main className={styles["desk"]} aria-label="Presenter">
      <header>
        <h1>{place.filter(Boolean).join(" · ")}</h1>
        <Clock />
      </header>
      <section className={styles["now"]} aria-label="On the screen" data-blank={isBlank}>
        {deck === null || isAtEnd ? (
          <p>{isAtEnd ? "The end" : "Opening the slides…"}</p>
        ) : (
          <SlideView {...onStage(state)!} chosen={chosen} selected={selected} />
        )}
      </section>
      <section className={styles["next"]} aria-label="Next">
        <Next />
      </section>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex */}
      <section className={styles["notes"]} aria-label="Notes" tabIndex={0}>
        {deck?.right != null && <b>Answer: {deck.choices[deck.right]}</b>}
        <p>{deck === null ? "" : (deck.notes ?? "These slides have no notes.")}</p>
      </section>
      <footer>
        <Button icon={ChevronLeft} onClick={() => go(-1)}>
          Previous slide
        </Button>
        <Button variant="primary" icon={ChevronRight} onClick={() => go(1)}>
          Next slide
        </Button>
        <Button icon={EyeOff} aria-pressed={isBlank} onClick={() => runCommand("lecture.blank")}>
          Blank the screen
        </Button>
        <p>{!isFullScreen && "Drag the window with the slides to the projector, and press F there."}</p>
        <Button icon={X} onClick={() => runCommand("lecture")}>
          Stop presenting
        </Button>
      </footer>
    </main>
  );
}

export function Presenter() {
  const notes = usePresenting((state) => state.notes);
  const theme = useLab((state) => state.theme);
  useEffect(() => {
    const shown = document.documentElement.dataset["theme"] ?? theme;
    notes?.document.documentElement.setAttribute("data-theme", shown);
  }, [notes, theme]);
  return notes === null ? null : createPortal(<Desk />, notes.document.body);
}
