/** The rows of the outline with a tick for each that is exported, and a preview of their pages. It is loaded on demand. */
import { type ReactNode, useDeferredValue, useMemo, useState } from "react";
import type { EpisodesWish } from "../../shared/contract/transfer.ts";
import { describeMoment } from "../../shared/explain/episodes/account.ts";
import { type Episodes, findEpisodes, summaryId } from "../../shared/explain/episodes/episodes.ts";
import type { FormatName } from "../../shared/formats/export/formats.ts";
import { episodeDeck } from "../../shared/pictures/handouts/episodes/deck.ts";
import { type Page, pagesOf } from "../../shared/pictures/handouts/episodes/pages.ts";
import type { Choice } from "../../shared/pictures/handouts/episodes/sections.ts";
import { sheetOf } from "../../shared/pictures/handouts/sheet.ts";
import { drawSlide, sizeFor } from "../../shared/pictures/slides/draw-slide.ts";
import type { Work } from "../../shared/work.ts";
import { useAnnotations } from "../base/session/annotations.ts";
import { currentOutline } from "../base/session/use-outline.ts";
import { labStore } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { useScrollFocus } from "../base/ui/use-scroll-focus.ts";
import { readTokens } from "../timeline/paint/tokens.ts";
import { measureIn, Shapes } from "../timeline/story/shapes.tsx";
import { sessionName } from "./export.ts";
import styles from "./transfer.module.css";

export interface PickerProps extends EpisodesWish {
  readonly format: FormatName;
  /** Null when one row is exported, and there is nothing to choose. */
  readonly onChange: ((ids: string[]) => void) | null;
}

function previewPagesOf(choice: Choice, slides: EpisodesWish["slides"]): Page[] {
  const measure = measureIn(readTokens(document.body));
  if (slides === undefined) return pagesOf(choice, measure);
  const deck = episodeDeck(choice);
  const size = slides === "16:9" ? sizeFor(16, 9) : sizeFor(4, 3);
  return deck.slides.map(({ id, caption }, index) => ({
    id,
    draw: () => sheetOf({ caption, ...size }, drawSlide(deck, index, { ...size, measure }).layers),
  }));
}

export const findShownEpisodes = (): Work<Episodes> =>
  findEpisodes(labStore.getState(), useAnnotations.getState().notes, currentOutline());

export function EpisodePicker({
  episodes,
  ids: given,
  slides,
  format,
  onChange,
}: PickerProps & { readonly episodes: Episodes }) {
  const { eventLog } = episodes.inquiry;
  const ids = given ?? (format === "pdf" && slides === undefined ? episodes.pdfIds : episodes.defaultIds);
  const pages = useMemo(
    () => previewPagesOf({ title: sessionName(), episodes, ids }, slides),
    [episodes, ids, slides],
  );
  // The number of a page, or the id of the row that was ticked last.
  const [shown, show] = useState<number | string>(0);
  const wanted = typeof shown === "number" ? shown : pages.findIndex(({ id }) => id === shown);
  const index = Math.max(0, Math.min(wanted, pages.length - 1));
  const tick = (id: string, isTicked: boolean) => {
    onChange!(isTicked ? [...ids, id] : ids.filter((other) => other !== id));
    show(isTicked ? id : index);
  };
  return (
    <div className={styles["picker"]}>
      {onChange !== null && (
        <fieldset>
          <legend>Episodes</legend>
          {[{ id: summaryId, title: "Summary", at: null }, ...episodes.all].map(({ id, title, at }) => (
            <label key={id}>
              <input
                type="checkbox"
                checked={ids.includes(id)}
                onChange={({ target }) => tick(id, target.checked)}
              />
              <span>{at !== null && describeMoment(eventLog, at)}</span> {title}
            </label>
          ))}
        </fieldset>
      )}
      <section aria-label="Preview">
        {pages.length === 0 ? (
          <p>Select at least one row.</p>
        ) : (
          <Preview {...{ pages, index, show }} noun={slides === undefined ? "Page" : "Slide"} />
        )}
        {eventLog.isPart && (
          <p>
            The preview has only the loaded part of this long recording. The export covers the whole
            recording. It may therefore split a group of failed requests by cause, and draw a different
            request than the preview does.
          </p>
        )}
      </section>
    </div>
  );
}

function Preview(props: {
  readonly pages: readonly Page[];
  readonly index: number;
  readonly noun: string;
  readonly show: (index: number) => void;
}) {
  const { pages, index, noun, show } = props;
  const page = useDeferredValue(pages[index]!);
  const { caption, width, height, shapes } = useMemo(() => page.draw(), [page]);
  return (
    <>
      {pages.length > 1 && (
        <div className={styles["pager"]}>
          <Button onClick={() => show((index + pages.length - 1) % pages.length)}>Previous</Button>
          <output>
            {noun} {index + 1} of {pages.length}
          </output>
          <Button onClick={() => show((index + 1) % pages.length)}>Next</Button>
        </div>
      )}
      <Paper key={caption}>
        <svg
          viewBox={`0 0 ${width} ${height}`}
          aria-label={caption}
          strokeLinecap="round"
          strokeLinejoin="round"
        >
          <Shapes layers={shapes.map((shape) => [shape])} />
        </svg>
      </Paper>
    </>
  );
}

function Paper({ children }: { readonly children: ReactNode }) {
  return (
    <div ref={useScrollFocus<HTMLDivElement>()} className={styles["paper"]}>
      {children}
    </div>
  );
}
