/** The commands that add slides and play them. */
import { registerCommands, type WindowCommand } from "../../base/commands.ts";
import { currentSteps } from "../../base/demonstration.ts";
import { useSlideSources } from "../../base/slide-sources.ts";
import { isSessionInFront, type LabStore } from "../../base/store.ts";
import { hasWrittenSlides, useSlides } from "../store.ts";
import { addSlide, sourcesOnScreen } from "./capture.ts";
import { allSlides, insertQuestion, removeSlides } from "./edits.ts";
import { makeSlides } from "./making.ts";
import { hasAddedSlides, playAdded, useAdded } from "./play.ts";

const isInLab = ({ place, eventLog, isCovered }: LabStore): boolean =>
  place === "lab" && eventLog.size > 0 && !isCovered;

const writtenRefusal = (state: LabStore): string | null =>
  isInLab(state) && hasWrittenSlides(useSlides.getState())
    ? "This recording plays the slides of its lesson or sketch. Change those in its text."
    : null;

const hasSteps = (state: LabStore): boolean => isInLab(state) && currentSteps().length > 0;

const adding = (command: Omit<WindowCommand, "group">): WindowCommand => ({
  group: "Slides",
  needsLab: true,
  enabled: isInLab,
  refusal: writtenRefusal,
  ...command,
});

export const addedSlideCommands: readonly WindowCommand[] = [
  adding({
    id: "slides.add",
    title: "Add as a slide",
    keys: ["Shift+S"],
    keywords: "pin keep capture screen lecture handout",
    enabled: (state) => isInLab(state) && sourcesOnScreen(state).length > 0,
    run: (state) => addSlide(sourcesOnScreen(state)[0]!),
  }),
  adding({
    id: "slides.question",
    title: "Add a question as a slide",
    keywords: "ask the class predict",
    enabled: (state) => isInLab(state) && hasAddedSlides(),
    run: () => void insertQuestion(allSlides().length),
  }),
  adding({
    id: "slides.steps",
    title: "Add all steps as slides",
    keywords: "demonstration by hand",
    enabled: hasSteps,
    refusal: (state) =>
      writtenRefusal(state) ??
      (hasSteps(state) && state.eventLog.isPart
        ? "This recording is too long for the window to hold all its steps at once. Go to a step, and choose “Add as a slide”."
        : null),
    run: () => makeSlides("addSteps"),
  }),
  adding({
    id: "slides.suggest",
    title: "Suggest slides",
    keywords: "episodes automatic",
    slides: "too",
    enabled: (state) => isSessionInFront(state) && state.eventLog.size > 0,
    run: () => makeSlides("addSuggested"),
  }),
  adding({
    id: "slides.clear",
    title: "Remove all slides",
    enabled: (state) => isInLab(state) && hasAddedSlides(),
    run: () => removeSlides(allSlides()),
  }),
  {
    id: "slides.play",
    title: "Play the slides in the window",
    group: "Slides",
    keywords: "preview",
    enabled: (state) => isInLab(state) && hasAddedSlides(),
    run: () => playAdded(),
  },
  // Otherwise this key cuts off the selected node of a live cluster, so it is offered here first.
  {
    id: "slides.back",
    title: "Back to the slide",
    group: "Slides",
    keys: ["X"],
    enabled: (state) =>
      isInLab(state) && hasAddedSlides() && (useAdded.getState().isExploring || state.isPage),
    run: () => playAdded(),
  },
  {
    id: "slides.lab",
    title: "Present the lab, without the slides",
    group: "Slides",
    keys: ["Shift+L"],
    keywords: "lecture mode",
    enabled: (state) => isInLab(state) && state.lecture === "off" && hasAddedSlides(),
    run: (state) => state.setLecture("on"),
  },
];

/** Gives each view on screen a command of its own. Returns the function that stops this. */
export function watchSources(): () => void {
  let remove: (() => void) | undefined;
  const register = () => {
    remove?.();
    remove = registerCommands(
      useSlideSources.getState().mounted.map((source) =>
        adding({
          id: `slides.add.${source.current.view}`,
          title: `Add ${source.current.named} as a slide`,
          enabled: (state) => isInLab(state) && sourcesOnScreen(state).includes(source.current),
          run: () => addSlide(source.current),
        }),
      ),
    );
  };
  register();
  const stop = useSlideSources.subscribe(register);
  return () => {
    stop();
    remove?.();
  };
}
