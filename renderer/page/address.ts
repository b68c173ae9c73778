/** Keeps an exported page and its address in step, so that the address is always a link to the slide or moment that is shown. */
import type { Source } from "../../shared/contract/source.ts";
import type { PageView } from "../../shared/contract/transfer.ts";
import { drawn } from "../base/idle.ts";
import { labStore } from "../base/store.ts";
import { showSlide, useSlides } from "../slides/store.ts";
import { showView, shownView } from "../transfer/view.ts";
import { fragmentOf, slideFragment, slideIn, viewIn } from "./fragment.ts";

/** Safari refuses more than 100 changes of the address in 30 seconds. */
const writeEveryMs = 400;

const isOnSlides = () => labStore.getState().slides === "shown";

/**
 * A page with slides opens with its question. A link to a moment opens in the lab, and so does a run that has violated
 * an expectation, because its reader wants the proof.
 */
function chooseOpening(source: Source | null): void {
  const linked = slideIn(location.hash);
  const isWanted =
    linked === null ? source?.holds === true && viewIn(location.hash) === null : source !== null;
  // The player gives way to the lab if the source turns out to have no slides.
  labStore.setState({ slides: isWanted ? "shown" : "off" });
  const stop = useSlides.subscribe(({ recorded }) => {
    if (recorded === null) return;
    stop();
    showSlide(linked ?? recorded.deck.slides.findIndex(({ kind }) => kind === "question"));
  });
}

/** `saved` is the view at the time of the export. A fragment replaces its selection and its times. */
export function followAddress(saved: PageView, source: Source | null): void {
  const { marked, axis, membership, detail, why } = saved;
  const linkedView = () => ({ marked, axis, membership, detail, why, ...(viewIn(location.hash) ?? saved) });
  const follow = () => {
    const slide = useSlides.getState().recorded === null ? null : slideIn(location.hash);
    const [wasOnSlides, view] = [isOnSlides(), linkedView()];
    labStore.setState({ slides: slide === null ? "off" : "shown" });
    if (slide !== null) showSlide(slide);
    else if (wasOnSlides) void drawn().then(() => showView(view));
    else showView(view);
  };
  let written = "";
  const write = () => {
    const now = isOnSlides()
      ? slideFragment(useSlides.getState().slide)
      : fragmentOf(shownView(labStore.getState()));
    if (written !== now) history.replaceState(null, "", (written = now));
  };
  const begin = () => {
    if (!isOnSlides()) showView(linkedView());
    addEventListener("hashchange", ({ newURL }) => {
      // The timer may have written over the new address before this event arrived.
      history.replaceState(null, "", newURL);
      follow();
    });
    setInterval(write, writeEveryMs);
  };
  chooseOpening(source);
  const stop = labStore.subscribe(({ loading, history: events }) => {
    if (loading !== null || events.size === 0) return;
    stop();
    // The timeline can go to a place only after it has laid out the events.
    void drawn().then(begin);
  });
}
