/** Keeps an exported page and its address in step, so that the address is always a link to the moment that is shown. */
import type { PageView } from "../../shared/contract/transfer.ts";
import { drawn } from "../base/idle.ts";
import { labStore } from "../base/store.ts";
import { showView, shownView } from "../transfer/view.ts";
import { fragmentOf, viewIn } from "./fragment.ts";

/** Safari refuses more than 100 changes of the address in 30 seconds. */
const writeEveryMs = 400;

/** `saved` is the view at the time of the export. A fragment replaces its selection and its times. */
export function followAddress(saved: PageView): void {
  const { marked, axis, membership, detail, why } = saved;
  const show = () => showView({ marked, axis, membership, detail, why, ...(viewIn(location.hash) ?? saved) });
  let written = "";
  const write = () => {
    const [before, now] = [written, fragmentOf(shownView(labStore.getState()))];
    written = now;
    if (before !== now) history.replaceState(null, "", now);
  };
  const begin = () => {
    show();
    addEventListener("hashchange", ({ newURL }) => {
      // The timer may have written over the new address before this event arrived.
      history.replaceState(null, "", newURL);
      show();
    });
    setInterval(write, writeEveryMs);
  };
  const stop = labStore.subscribe(({ loading, history: events }) => {
    if (loading !== null || events.size === 0) return;
    stop();
    // The timeline can go to a place only after it has laid out the events.
    void drawn().then(begin);
  });
}
