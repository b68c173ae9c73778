/** Behind the last slide: it says that this is the end, and offers the ways on. */
import { ArrowRight, Cpu, FileCode, RotateCcw } from "lucide-react";
import { useEffect } from "react";
import { describeRecorded } from "../../shared/contract/source.ts";
import type { Deck } from "../../shared/pictures/slides/types.ts";
import { commandItem, runCommand } from "../base/commands.ts";
import { labStore, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { useStudio, watchScenarios } from "../scenarios/studio.ts";
import { lessonAfter } from "../scenarios/describe.ts";
import { codeOfLesson } from "./code.ts";
import { closeDeck, playLesson, playLessons } from "./open.ts";
import styles from "./player.module.css";
import { atStart, useSlides } from "./store.ts";

const toLessons = () => labStore.getState().openPlace("lessons");

export function Ending({ deck }: { readonly deck: Deck }) {
  const { lesson, path, own, recorded } = useSlides();
  const origin =
    own === null && path === null && recorded !== null ? describeRecorded(recorded.source) : null;
  const isPage = useLab((state) => state.isPage);
  const scenarios = useStudio((state) => state.scenarios);
  useEffect(() => (lesson === null ? undefined : watchScenarios()), [lesson]);
  const decks = (scenarios ?? []).filter(({ hasSlides }) => hasSlides || deck.isDefault === true);
  const next = lesson === null || path !== null ? null : lessonAfter(decks, lesson);
  const again = () => (path === null ? useSlides.setState(atStart) : void playLesson(path.lessons[0]!));
  return (
    <section className={styles["ending"]} aria-label="The end">
      <p>{path !== null ? "End of the path" : lesson !== null ? "End of the lesson" : "End of the slides"}</p>
      <h2>{path === null ? deck.title : (path.title ?? `${path.lessons.length} lessons`)}</h2>
      {origin !== null && <span>{origin}</span>}
      <div>
        {next !== null && (
          <Button variant="primary" icon={ArrowRight} onClick={() => void playLessons([next.id])}>
            {/* A name may give the answer away. */}
            Next lesson: {next.summary ?? next.name}
          </Button>
        )}
        <Button icon={RotateCcw} onClick={again}>
          From the start
        </Button>
        {codeOfLesson() !== null && (
          <Button icon={FileCode} onClick={() => runCommand("slide.code")}>
            Read and edit the code
          </Button>
        )}
        {origin !== null && commandItem("slide.real", labStore.getState()).disabled !== true && (
          <Button icon={Cpu} onClick={() => runCommand("slide.real")}>
            Run on real processes
          </Button>
        )}
        {own !== null && <Button onClick={closeDeck}>Close the slides</Button>}
        {own === null && !isPage && <Button onClick={toLessons}>All lessons</Button>}
      </div>
    </section>
  );
}
