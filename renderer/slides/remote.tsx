/** The buttons over a presented slide. They appear when the pointer moves, and when they have the focus. */
import { ChevronLeft, ChevronRight, EyeOff, Maximize, NotebookText, Split, X } from "lucide-react";
import { type RefObject, useEffect } from "react";
import { runCommand } from "../base/commands.ts";
import { IconButton } from "../base/ui/button.tsx";
import styles from "./player.module.css";
import { usePresenting } from "./present.ts";
import { useSlides } from "./store.ts";
import { canAsk } from "./what-if/trying.ts";

const restMs = 2_500;

/** Says on the player whether the pointer has moved lately. Its styles hide the buttons and the pointer otherwise. */
function useAwake(player: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const element = player.current!;
    const setMoving = (isMoving: boolean) => element.setAttribute("data-awake", String(isMoving));
    setMoving(false);
    let timer: ReturnType<typeof setTimeout> | undefined;
    const ending = new AbortController();
    const wake = () => {
      setMoving(true);
      clearTimeout(timer);
      timer = setTimeout(() => setMoving(false), restMs);
    };
    for (const name of ["pointermove", "pointerdown"])
      addEventListener(name, wake, { signal: ending.signal });
    return () => {
      ending.abort();
      clearTimeout(timer);
      element.removeAttribute("data-awake");
    };
  }, [player]);
}

const runs = (id: string) => () => void runCommand(id);

export function Remote({ player }: { readonly player: RefObject<HTMLElement | null> }) {
  useAwake(player);
  const { isFullScreen, notes } = usePresenting();
  const hasWhatIf = useSlides((state) => canAsk(state) && !state.isAtEnd);
  return (
    <nav className={styles["remote"]} aria-label="Clicker">
      <IconButton
        icon={ChevronLeft}
        label="Previous slide"
        keys="ArrowLeft"
        onClick={runs("slide.previous")}
      />
      <IconButton icon={ChevronRight} label="Next slide" keys="ArrowRight" onClick={runs("slide.next")} />
      {hasWhatIf && (
        <IconButton
          icon={Split}
          label="What if?"
          keys="W"
          data-part="what-if"
          onClick={runs("slide.what-if")}
        />
      )}
      <IconButton icon={EyeOff} label="Blank the screen" keys="B" onClick={runs("lecture.blank")} />
      {notes === null && (
        <IconButton icon={NotebookText} label="Present with notes" keys="N" onClick={runs("slide.notes")} />
      )}
      {!isFullScreen && document.fullscreenEnabled && (
        <IconButton icon={Maximize} label="Full screen" keys="F" onClick={runs("slide.full")} />
      )}
      <IconButton icon={X} label="Stop presenting" keys="Escape" onClick={runs("lecture")} />
    </nav>
  );
}
