/** The episodes of an exported page. A lab has none. */
import { create } from "zustand";
import type { PageView } from "../../../shared/contract/transfer.ts";
import { summaryId } from "../../../shared/explain/episodes/episodes.ts";
import type { Subject } from "../../../shared/trace/search/subject.ts";
import { currentSteps, goToRow, goToStep, showsDemonstration } from "../demonstration.ts";
import { labStore } from "../store.ts";
import { chooseSubject, showRow } from "../subject.ts";
import { currentOutline } from "./use-outline.ts";

type PageEpisode = NonNullable<PageView["episodes"]>[number];

export const usePageEpisodes = create<{ readonly episodes: readonly PageEpisode[] }>()(() => ({
  episodes: [],
}));

export function showEpisode({ subject, row, events }: PageEpisode): void {
  if (showsDemonstration(labStore.getState())) {
    const own = currentOutline()
      .rows.flatMap((each) => [each, ...(each.rows ?? [])])
      .find(({ id }) => id === row);
    if (own !== undefined) return goToRow(own);
    if (row === summaryId) return goToStep(currentSteps().length);
  }
  const fault = currentOutline().rows.find(({ id, kind }) => id === row && kind === "fault");
  if (fault === undefined) chooseSubject({ ...(subject as Subject), row }, events);
  else showRow(fault);
}
