/** Makes the slides, pages or diagram of a session, without a browser. It is large, so it is loaded on demand. */
import type { SessionPart } from "../../shared/contract/transfer.ts";
import {
  diagramHandoutOf,
  type DiagramHandoutWish,
  episodesHandoutOf,
  type EpisodesHandoutWish,
  handoutOf,
  type HandoutWish,
} from "../../shared/pictures/handouts/handout.ts";
import type { Handout } from "../../shared/pictures/handouts/files.ts";
import type { Episodes } from "../../shared/explain/episodes/episodes.ts";
import type { Press } from "../../shared/pictures/handouts/press.ts";
import { hasSlides } from "../../shared/scenario/has-slides.ts";
import { parseScenario } from "../../shared/scenario/parse.ts";
import { playChanges } from "../../shared/pictures/slides/changes.ts";
import { deckOf } from "../../shared/pictures/slides/deck.ts";
import type { SessionFile } from "../sessions/file.ts";
import { readPart } from "./part.ts";
import type { Report } from "./recording.ts";
import { systemFonts } from "./system-fonts.ts";
import { styleIn } from "./viewer.ts";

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
  session: SessionFile,
  wish: DiagramHandoutWish & Host & { readonly part: SessionPart },
): Promise<Handout> {
  const chosen = await readPart(session, wish.part, true, wish.report);
  await wish.report({ words: "Making the diagram", share: null });
  const source = {
    ...chosen,
    title: session.meta.name,
    origin: session.source,
    notes: session.annotations.notes,
  };
  return diagramHandoutOf(source, wish, pressOf(wish));
}

export async function pagesOfSession(
  session: SessionFile,
  episodes: Episodes,
  wish: EpisodesHandoutWish & Host,
): Promise<Handout> {
  await wish.report({ words: "Making the pages", share: null });
  return episodesHandoutOf({ title: session.meta.name, episodes }, wish, pressOf(wish));
}

/** Throws ScenarioError when the session's scenario has a mistake. */
export const sessionHasSlides = ({ source }: SessionFile): boolean =>
  source !== null && (source.kind !== "scenario" || hasSlides(parseScenario(source.text, source.file)));

/** For a session that has slides. Throws ScenarioError when its scenario has a mistake. */
export async function slidesOfSession(session: SessionFile, wish: HandoutWish & Host): Promise<Handout> {
  const source = session.source!;
  const { eventLog } = await readPart(session, {}, true, wish.report);
  await wish.report({ words: "Making the slides", share: null });
  const deck = deckOf(source, eventLog, source.holds ? playChanges(source) : [])!;
  const handout = await handoutOf(deck, wish, pressOf(wish));
  if (source.holds) return handout;
  const unexpected = "Not all expectations of this run hold, so the slides do not show the answer.";
  return { ...handout, notes: [unexpected, ...handout.notes] };
}
