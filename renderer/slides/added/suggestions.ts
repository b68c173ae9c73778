/** Fills the strip with slides that the lab chooses. This needs the explanations and all pictures, so it is loaded on demand. */
import { slidesMax } from "../../../shared/contract/added-slides.ts";
import { findEpisodes } from "../../../shared/explain/episodes/episodes.ts";
import { stepSlidesOf } from "../../../shared/pictures/slides/added/steps.ts";
import { slidesOfEpisodes } from "../../../shared/pictures/slides/added/suggest.ts";
import { plural } from "../../base/format.ts";
import { useAnnotations } from "../../base/session/annotations.ts";
import { currentOutline } from "../../base/session/use-outline.ts";
import { inSlices } from "../../base/slices.ts";
import { labStore } from "../../base/store.ts";
import { showToast } from "../../base/toasts.ts";
import { withSummaries } from "../../requests/slide-summary.ts";
import { allSlides, insertSlides, type NewSlide } from "./edits.ts";

/** A row that has a slide of the same view gets no second one. */
const isNew = ({ row, view }: NewSlide): boolean =>
  !allSlides().some((each) => each.row === row && each.view === view);

/** `none` says why nothing was found. */
async function addNew(found: readonly NewSlide[], none: string): Promise<void> {
  const slides = found.filter(isNew);
  if (slides.length > 0) await insertSlides(`add ${plural(slides.length, "slide")}`, slides);
  else
    showToast({ level: "info", text: found.length === 0 ? none : "The strip has all these slides already." });
}

const fits = (slides: readonly NewSlide[]): boolean =>
  allSlides().length + slides.filter(isNew).length <= slidesMax;

export async function addSteps(signal: AbortSignal): Promise<void> {
  if (signal.aborted) return;
  const all = stepSlidesOf(labStore.getState().eventLog);
  const steps = all.filter(({ view }) => view === "timeline");
  await addNew(fits(all) ? all : steps, "There are no steps yet: send a request by hand.");
  if (!fits(all) && fits(steps))
    showToast({
      level: "warning",
      text: `The steps have only their timeline slides, because a recording holds ${slidesMax} slides.`,
    });
}

export async function addSuggested(signal: AbortSignal): Promise<void> {
  const state = labStore.getState();
  const work = findEpisodes(state, useAnnotations.getState().notes, currentOutline());
  const episodes = await inSlices(work, signal, () => undefined);
  if (episodes === null) return;
  const slides = await withSummaries(slidesOfEpisodes(episodes), state);
  if (signal.aborted || labStore.getState().session !== state.session) return;
  await addNew(slides, "There is nothing to suggest yet: send a request, or cause a fault.");
}
