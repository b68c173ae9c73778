/** Lets the palette find each lesson by its name. */
import { useEffect } from "react";
import { registerCommands } from "../base/commands.ts";
import { useLab } from "../base/store.ts";
import { useStudio, watchScenarios } from "../scenarios/studio.ts";
import { playLessons } from "../slides/open.ts";

export function useLessonCommands(): void {
  const scenarios = useStudio((state) => state.scenarios);
  const isNeeded = useLab(({ overlay, isPage }) => overlay === "palette" && !isPage) && scenarios === null;
  useEffect(() => (isNeeded ? watchScenarios() : undefined), [isNeeded]);
  useEffect(
    () =>
      registerCommands(
        (scenarios ?? [])
          .filter(({ hasSlides }) => hasSlides)
          .map(({ id, lesson, name }) => ({
            id: `lesson.play.${id}`,
            title: `Lesson${lesson === null ? "" : ` ${lesson}`}: ${name}`,
            group: "Lessons",
            words: "play slides",
            slides: "too",
            run: () => playLessons([id]),
          })),
      ),
    [scenarios],
  );
}
