/** The episodes of an exported page. A lab has none. */
import { create } from "zustand";
import type { PageView } from "../../../shared/contract/transfer.ts";
import type { Subject } from "../../../shared/trace/search/subject.ts";
import { chooseSubject } from "../subject.ts";

type PageEpisode = NonNullable<PageView["episodes"]>[number];

export const usePageEpisodes = create<{ readonly episodes: readonly PageEpisode[] }>()(() => ({
  episodes: [],
}));

export const showEpisode = ({ subject, row, events }: PageEpisode): void =>
  chooseSubject({ ...(subject as Subject), row }, events);
