/** Tries what-ifs on the lesson that is played, and takes them back. */
import { useEffect } from "react";
import type { Deck } from "../../../shared/pictures/slides/types.ts";
import type { WhatIf } from "../../../shared/scenario/schema/what-if.ts";
import { epochMs } from "../../../shared/simulation/virtual-time.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import { saveText } from "../../base/host/save.ts";
import { inSlices } from "../../base/slices.ts";
import { labStore } from "../../base/store.ts";
import { showToast } from "../../base/toasts.ts";
import { isExplorable, type Slides, useSlides, withoutWhatIf } from "../store.ts";

/** The heading of the changed run names them all. */
export const whatIfsMax = 4;

/** Whether the slides are those of a scenario's run. */
export const isOfScenario = (state: Slides): boolean =>
  isExplorable(state) && state.recorded!.source.kind === "scenario" && state.recorded!.eventLog !== undefined;

/** Null when the slides can simulate their run again. */
export function whyNoWhatIf({ recorded }: Slides): string | null {
  const server = recorded?.source.recorded?.server;
  if (server !== undefined)
    return `This is a recording of ${server}. Real servers are not deterministic, so the recording has no “What if?”.`;
  if (recorded?.namesCode === true)
    return "This lesson refers to code in other files. Slides never run such code, so the lesson has no “What if?”.";
  if (recorded?.deck.isDefault === true && labStore.getState().isPage)
    return "Only the page of a lesson has the simulator. Import this page into a lab to ask “What if?”.";
  return recorded?.eventLog === undefined || recorded.eventLog.first === epochMs
    ? null
    : "This run was on real processes, which are not deterministic. Simulate the lesson to ask “What if?”.";
}

export const canAsk = (state: Slides): boolean => isOfScenario(state) && whyNoWhatIf(state) === null;

export function tryWhatIfs(whatIfs: readonly WhatIf[]): void {
  useSlides.setState({ whatIfs, selected: null });
}

/** Follows a link on a slide of a what-if. */
export function openView(deck: Deck): void {
  useSlides.setState(({ tried }) => ({ tried: tried && { ...tried, deck }, triedSlide: 0, selected: null }));
}

export function backToLesson(): void {
  useSlides.setState({ ...withoutWhatIf, selected: null });
}

async function simulate(whatIfs: readonly WhatIf[], signal: AbortSignal): Promise<void> {
  const state = useSlides.getState();
  const refusal = whyNoWhatIf(state);
  if (refusal !== null) throw new Error(refusal);
  const { whatIfDeck } = await import("../../../shared/pictures/slides/what-if/deck.ts");
  const { source, eventLog } = state.recorded!;
  const tried = await inSlices(whatIfDeck(source, eventLog!, whatIfs), signal, () => undefined);
  if (tried !== null) useSlides.setState({ tried, triedSlide: 0, whatIfs: tried.runs.whatIfs });
}

/** Simulates the what-ifs that are wanted. Those of a link wait here for their lesson. */
export function useWhatIfRuns(): void {
  const source = useSlides((state) => (isOfScenario(state) ? state.recorded!.source : null));
  const whatIfs = useSlides((state) => state.whatIfs);
  useEffect(() => {
    if (source === null || whatIfs.length === 0 || useSlides.getState().tried?.runs.whatIfs === whatIfs)
      return;
    const ending = new AbortController();
    simulate(whatIfs, ending.signal).catch((error: unknown) => {
      if (ending.signal.aborted) return;
      showToast({ level: "error", text: `This “What if?” cannot be shown. ${messageOf(error)}` });
      useSlides.setState(({ tried }) => ({ whatIfs: tried?.runs.whatIfs ?? [] }));
    });
    return () => ending.abort();
  }, [source, whatIfs]);
}

export function saveWhatIf(): void {
  const { tried, recorded } = useSlides.getState();
  const name = recorded!.source.file.replace(/^.*[/\\]|\.\w+$/g, "");
  saveText(tried!.file(), `${name}-what-if.yaml`);
}
