/** What exports take of a recording's added slides: whether they are played, their title, and the events of each. */
import type { AddedDeck, AddedSlide } from "../../contract/added-slides.ts";
import type { Annotations } from "../../contract/annotations.ts";
import { badInput } from "../../contract/errors.ts";
import type { Source } from "../../contract/source.ts";
import type { EpisodesWish, PictureFormatName, SessionPart } from "../../contract/transfer.ts";
import { asKey } from "../../ids.ts";
import { type Paged, pieceAround, pieceBefore } from "../../lab/pieces.ts";
import { hasSlides } from "../../scenario/has-slides.ts";
import { parseScenario } from "../../scenario/parse.ts";
import { plainFileName } from "../../text/session-file-name.ts";
import { EventLog } from "../../trace/event-log.ts";
import { addEarlierEvents } from "../../trace/search/subjects.ts";
import { SessionIndex } from "../../trace/state/session-index.ts";
import { type FormatName, isPictureFormat } from "./formats.ts";
import { isWholePart } from "./part.ts";

interface Annotated {
  readonly source: Source | null;
  readonly annotations: Annotations;
}

/** `name` is that of the recording. */
export const exportTitle = ({ deck }: Annotations, name: string): string => deck?.title || name;

/** A file's name has up to 255 bytes, and a letter up to three. */
const nameLettersMax = 75;

/** The beginning of the name of each file in a folder. */
export const exportFileName = ({ deck }: Annotations, name: string): string =>
  plainFileName(deck?.title.slice(0, nameLettersMax) || name);

/** Whether it is a lesson or a sketch. Throws ScenarioError when its scenario has a mistake. */
export const hasWrittenDeck = (source: Source | null): boolean =>
  source !== null && (source.kind !== "scenario" || hasSlides(parseScenario(source.text, source.file)));

/** A lesson or a sketch keeps its own deck. */
export const playsAddedSlides = ({ source, annotations }: Annotated): boolean =>
  (annotations.deck?.slides.length ?? 0) > 0 && !hasWrittenDeck(source);

/** Whether a web page has only what the added slides show. A filter is a choice of its own, except that of membership. */
export const isPageOfSlides = (session: Annotated, part: SessionPart): boolean =>
  playsAddedSlides(session) && isWholePart({ ...part, membership: true });

/** Throws LabError unless the recording plays added slides. */
export function playedDeckOf(session: Annotated): AddedDeck {
  if (playsAddedSlides(session)) return session.annotations.deck!;
  throw badInput(
    hasWrittenDeck(session.source)
      ? "A lesson or sketch has slides of its own: export those instead of added slides."
      : "This recording has no slides yet: add some in the window first.",
  );
}

/** Throws LabError unless added slides can be exported in this way. */
export function assertTakesAddedSlides(
  format: FormatName,
  part: SessionPart,
  episodes?: EpisodesWish,
): asserts format is PictureFormatName | "tikz" {
  if (!isPictureFormat(format) && format !== "tikz")
    throw badInput("addedSlides is only for pictures: choose pdf, svg, png or tikz, or leave it out.");
  if (!isWholePart(part))
    throw badInput("Slides are drawn from the whole recording: choose either slides or a part.");
  if (episodes !== undefined && (format !== "pdf" || episodes.slides !== undefined))
    throw badInput("Only the pages of a PDF hold both episodes and added slides: leave out one of them.");
}

/** In events. Of a longer recording than `whole`, a slide gets at least `reach` on each side of its moment. */
const usualLimits = { whole: 250_000, reach: 40_000 };
/** At most one keyframe is kept for each page. */
const pageEvents = 1_000;
const pagesPerPause = 10;

/**
 * Reads a recording once, and returns a function that gives the events from which a slide is drawn. Of a long recording
 * only its index stays in memory, and each slide gets the part around its moment, as the window does.
 */
export async function readSlideEvents(
  session: Paged,
  pause: (share: number) => Promise<void>,
  { whole, reach } = usualLimits,
): Promise<(slide: AddedSlide) => EventLog> {
  const [eventLog, index] = [new EventLog(), new SessionIndex({ hasOutline: false })];
  for (let after = 0; after < session.last; after += pageEvents) {
    if (after % (pagesPerPause * pageEvents) === 0) await pause(after / session.last);
    if (session.last <= whole) eventLog.append(session.page(after, pageEvents));
    else index.take(session.page(after, pageEvents));
  }
  if (session.last <= whole) return () => eventLog;
  const { keyframes } = index;
  return ({ at, span, subject, keys = [] }) => {
    const { events, start } = pieceAround(session, keyframes, at);
    const part = new EventLog(start?.opening ?? null);
    part.append(events, start?.keyframe ?? null);
    part.append(session.page(events.at(-1)!.id, reach));
    if (part.all.at(-1)!.id < session.last) part.goesOnUntil(session.page(session.last - 1, 1)[0]!.at);
    for (let [oldest] = events; oldest!.id > 1; [oldest] = part.all) {
      const earlier = events[0]!.id - oldest!.id;
      if (earlier >= (oldest!.at > (span?.from ?? at) ? whole : reach)) break;
      const piece = pieceBefore(session, keyframes, oldest!.id);
      part.append(piece.events, piece.start?.keyframe ?? null);
    }
    // Version vectors count all writes of their key.
    for (const key of new Set([subject ?? [], keys].flat().map((each) => asKey(each.key)))) {
      const earlier = index.ofKey(key, part.all[0]!.id).flatMap((id) => session.page(id - 1, 1));
      addEarlierEvents(part, key, earlier);
    }
    return part;
  };
}
