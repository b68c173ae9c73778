/** Lets the palette find each lesson by its name and its description. */
import { useEffect, useState } from "react";
import type { ScenarioInfo } from "../../shared/contract/studio.ts";
import { registerCommands, type WindowCommand } from "../base/commands.ts";
import { labStore } from "../base/store.ts";
import { inOrder } from "../scenarios/describe.ts";
import { playLessons } from "./open.ts";

const commandOf = ({ id, lesson, name, aliases = [], summary, about }: ScenarioInfo): WindowCommand => ({
  id: `play.${id}`,
  title: `Lesson${lesson === null ? "" : ` ${lesson}`}: ${name}`,
  group: "Lessons",
  keywords: aliases.join(" "),
  description: `${summary ?? ""} ${about ?? ""}`,
  slides: "too",
  run: () => playLessons([id]),
});

/** Registers a command for each lesson while the component is mounted and wants them. Returns their number. */
export function useLessonCommands(isWanted = true): number {
  const [count, setCount] = useState(0);
  useEffect(() => {
    if (!isWanted) return undefined;
    let remove: (() => void) | null = () => undefined;
    const add = ({ scenarios }: { readonly scenarios: readonly ScenarioInfo[] }) => {
      if (remove === null) return;
      const lessons = inOrder(scenarios).filter(({ hasSlides }) => hasSlides);
      remove = registerCommands(lessons.map(commandOf));
      setCount(lessons.length);
    };
    // An exported page has no lessons, and a lab may be out of reach. The other commands work all the same.
    labStore
      .getState()
      .connection?.call("scenario.list", {})
      .then(add, () => undefined);
    return () => {
      remove?.();
      remove = null;
      setCount(0);
    };
  }, [isWanted]);
  return count;
}
