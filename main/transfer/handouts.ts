/** Makes the slides, pages or diagram of a session, without a browser. It is large, so it is loaded on demand. */
import type { SessionPart } from "../../shared/contract/transfer.ts";
import { exportTitle, playedDeckOf, readSlideEvents } from "../../shared/formats/export/added-slides.ts";
import { notesIn } from "../../shared/formats/export/part.ts";
import {
  addedHandoutOf,
  diagramHandoutOf,
  type DiagramHandoutWish,
  episodesHandoutOf,
  type EpisodesHandoutWish,
  handoutOf,
  type HandoutWish,
} from "../../shared/pictures/handouts/handout.ts";
import { type Handout, packedOf } from "../../shared/pictures/handouts/files.ts";
import type { Episodes } from "../../shared/explain/episodes/episodes.ts";
import type { Press } from "../../shared/pictures/handouts/press.ts";
import { addedDeckOf } from "../../shared/pictures/slides/added/deck.ts";
import { playChanges } from "../../shared/pictures/slides/changes.ts";
import { deckOf } from "../../shared/pictures/slides/deck.ts";
import type { RedactedSession } from "../sessions/redacted.ts";
import { readEpisodes, readPart } from "./part.ts";
import type { Report } from "./recording.ts";
import { systemFonts } from "./system-fonts.ts";
import { styleIn } from "./viewer.ts";

/** The command's bundle has its own copy of the code and its caches. With that, the pages would fold the outline again. */
export { packedOf, readEpisodes };

interface Host {
  readonly rendererDir: string;
  readonly report: Report;
}

const pressOf = ({ rendererDir, report }: Host): Press => ({
  style: styleIn(rendererDir),
  otherScripts: { fontWith: systemFonts() },
  async rasterise(svg, scale) {
    await report({ words: "Drawing the pictures", share: null });
    return (await import("./rasterise.ts")).rasterise(svg, scale);
  },
});

/** Throws LabError when the part has no events. */
export async function diagramOfSession(
  session: RedactedSession,
  wish: DiagramHandoutWish & Host & { readonly part: SessionPart },
): Promise<Handout> {
  const chosen = await readPart(session, wish.part, true, wish.report);
  await wish.report({ words: "Making the diagram", share: null });
  const source = {
    ...chosen,
    title: exportTitle(session.annotations, session.meta.name),
    origin: session.source,
    notes: notesIn(chosen, session.annotations.notes),
  };
  return diagramHandoutOf(source, wish, pressOf(wish));
}

export async function pagesOfSession(
  session: RedactedSession,
  episodes: Episodes,
  wish: EpisodesHandoutWish & Host & { readonly hasSlides?: boolean },
): Promise<Handout> {
  await wish.report({ words: "Making the pages", share: null });
  const title = exportTitle(session.annotations, session.meta.name);
  const slides =
    wish.hasSlides === true
      ? addedDeckOf(playedDeckOf(session), title, episodes.inquiry.eventLog)
      : undefined;
  return episodesHandoutOf({ title, episodes, slides }, wish, pressOf(wish));
}

/** Throws LabError unless the session plays added slides. */
export async function addedSlidesOfSession(
  session: RedactedSession,
  wish: HandoutWish & Host,
): Promise<Handout> {
  const [deck, { report }] = [playedDeckOf(session), wish];
  const eventsOf = await readSlideEvents(session, (share) =>
    report({ words: "Reading the recording", share }),
  );
  const { length } = deck.slides;
  const pause = (index: number) =>
    report({ words: `Drawing slide ${index + 1} of ${length}`, share: index / length });
  return addedHandoutOf({ deck, name: session.meta.name, eventsOf, pause }, wish, pressOf(wish));
}

/** For a lesson or a sketch. Throws ScenarioError when its scenario has a mistake. */
export async function slidesOfSession(session: RedactedSession, wish: HandoutWish & Host): Promise<Handout> {
  const source = session.source!;
  const { eventLog } = await readPart(session, {}, true, wish.report);
  await wish.report({ words: "Making the slides", share: null });
  const deck = deckOf(source, eventLog, source.holds ? playChanges(source) : [])!;
  const handout = await handoutOf(deck, wish, pressOf(wish));
  if (source.holds) return handout;
  const unexpected = "Not all expectations of this run hold, so the slides do not show the answer.";
  return { ...handout, notes: [unexpected, ...handout.notes] };
}
