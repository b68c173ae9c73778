/** Makes the handouts of a session, without a browser. This module is large, so it is loaded on demand. */
import { LabError } from "../../shared/contract/errors.ts";
import { type Handout, handoutOf, type HandoutWish } from "../../shared/handouts/handout.ts";
import { playChanges } from "../../shared/slides/changes.ts";
import { deckOf } from "../../shared/slides/deck.ts";
import type { Deck } from "../../shared/slides/types.ts";
import type { SessionFile } from "../lab/session-file.ts";
import { readPart } from "./part.ts";
import type { Report } from "./recording.ts";
import { systemFonts } from "./system-fonts.ts";
import { styleIn } from "./viewer.ts";

export interface SlidesWish extends HandoutWish {
  readonly rendererDir: string;
  readonly report: Report;
}

/** Throws LabError when the session has no slides, and ScenarioError when its scenario has a mistake. */
export async function handoutOfSession(session: SessionFile, wish: SlidesWish): Promise<Handout> {
  const { slide, rendererDir, report } = wish;
  const deck = await deckOfSession(session, report);
  if (slide !== undefined && slide >= deck.slides.length)
    throw new LabError(
      "bad_input",
      `There is no slide ${slide + 1}: choose one from 1 to ${deck.slides.length}.`,
    );
  const handout = await handoutOf(deck, wish, {
    style: styleIn(rendererDir),
    otherScripts: { fontWith: systemFonts() },
    async rasterise(svg, scale) {
      await report({ words: "Drawing the slides", share: null });
      return (await import("./rasterise.ts")).rasterise(svg, scale);
    },
  });
  if (session.source!.holds) return handout;
  const unexpected = "Not all expectations of this run hold, so the slides do not show the answer.";
  return { ...handout, notes: [unexpected, ...handout.notes] };
}

async function deckOfSession(session: SessionFile, report: Report): Promise<Deck> {
  const { source } = session;
  if (source === null)
    throw new LabError(
      "bad_input",
      "This session has no slides: export a lesson, a sketch, or the whole run of a scenario with captions.",
    );
  const { history } = await readPart(session, {}, true, report);
  await report({ words: "Making the slides", share: null });
  const deck = deckOf(source, history, source.holds ? playChanges(source) : []);
  if (deck === null)
    throw new LabError(
      "bad_input",
      `${source.file} has no slides: give its steps a "caption", or its answer a "proof".`,
    );
  return deck;
}
