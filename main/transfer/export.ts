/** Exports a session file, or a part of it. The command line and the window both use this. */
import { closeSync, openSync, writeFileSync } from "node:fs";
import { badInput } from "../../shared/contract/errors.ts";
import type { AddedSlidesWish, EpisodesWish, PageView, SessionPart } from "../../shared/contract/transfer.ts";
import { episodesIn } from "../../shared/explain/episodes/episodes.ts";
import {
  assertTakesAddedSlides,
  exportFileName,
  exportTitle,
  isPageOfSlides,
} from "../../shared/formats/export/added-slides.ts";
import {
  assertTakesEpisodes,
  pageEpisodesOf,
  sourceOfEpisode,
} from "../../shared/formats/export/episodes.ts";
import { isWholePart } from "../../shared/formats/export/part.ts";
import { tikz } from "../../shared/formats/export/tikz.ts";
import { needsOrder, writers } from "../../shared/formats/export/writers.ts";
import { type FormatName, isPictureFormat } from "../../shared/formats/export/formats.ts";
import { bytesText } from "../../shared/text/size.ts";
import type { RedactedSession } from "../sessions/redacted.ts";
import { pageOf } from "./page-file.ts";
import { asRecording, readPart, slidesRecording } from "./part.ts";
import { type Report, writeRecording } from "./recording.ts";
import { scenarioOf } from "./scenario.ts";
import { styleIn } from "./viewer.ts";

export interface ExportWish {
  /** The formats of pictures give the diagram, unless `episodes` is given. */
  readonly format: FormatName;
  readonly widthCm?: number | undefined;
  readonly part: SessionPart;
  readonly episodes?: EpisodesWish | undefined;
  readonly addedSlides?: AddedSlidesWish | undefined;
  /** A web page of added slides then has all events, and not only those of its slides. */
  readonly wholeRecording?: boolean | undefined;
  readonly view: PageView;
  readonly rendererDir: string;
  readonly report: Report;
  /** Takes a sentence about something that was left out. */
  readonly warn: (sentence: string) => void;
}

const bufferBytes = 2 ** 20;

/** The exported file, piece by piece. Throws LabError. */
export async function piecesOf(
  session: RedactedSession,
  wish: ExportWish,
): Promise<Iterable<string | Uint8Array>> {
  const { format, part, report, warn } = wish;
  const name = exportTitle(session.annotations, session.meta.name);
  if (wish.addedSlides !== undefined) {
    assertTakesAddedSlides(format, part, wish.episodes);
    if (wish.episodes === undefined) {
      const { addedSlidesOfSession, packedOf } = await import("./handouts.ts");
      const { slide, wide: isWide } = wish.addedSlides;
      const choice = {
        format,
        name: exportFileName(session.annotations, name),
        slide: slide && slide - 1,
        isWide,
      };
      const handout = await addedSlidesOfSession(session, { ...wish, ...choice });
      for (const note of handout.notes) warn(note);
      return [packedOf(handout)];
    }
  }
  if (format === "html" && wish.wholeRecording !== true && isPageOfSlides(session, part)) {
    if (wish.episodes?.ids !== undefined)
      throw badInput(
        "A page of slides has only what they show, and episodes need the whole recording: include it (--whole-recording), or choose no episodes.",
      );
    return pageOf(await slidesRecording(session, part, report), {}, wish.rendererDir);
  }
  if (wish.episodes !== undefined) return episodePiecesOf(session, wish, wish.episodes);
  if (format === "session") throw badInput("A recording file cannot be printed: name a file for it.");
  if (format === "scenario") return [await scenarioOf(session, part, report, warn)];
  if (isPictureFormat(format)) {
    const { diagramOfSession } = await import("./handouts.ts");
    const { files, notes } = await diagramOfSession(session, { ...wish, format, name: "diagram" });
    for (const note of notes) warn(note);
    return files.map(({ content }) => content);
  }
  const chosen = await readPart(session, part, needsOrder(format), report);
  const source = { ...chosen, name, origin: session.source, warn };
  if (format === "tikz") return [tikz(source, { style: styleIn(wish.rendererDir) }, wish.widthCm)];
  if (format !== "html") return writers[format](source);
  const { recording, view } = await asRecording(session, chosen, wish);
  return pageOf(recording, view, wish.rendererDir);
}

async function episodePiecesOf(
  session: RedactedSession,
  wish: ExportWish,
  choice: EpisodesWish,
): Promise<Iterable<string | Uint8Array>> {
  const { format, part, report, warn } = wish;
  assertTakesEpisodes(format, part);
  const chosen = await readPart(session, {}, true, report);
  const episodes = episodesIn(chosen, session.annotations.notes);
  if (format === "mermaid" || format === "plantuml")
    return writers[format](sourceOfEpisode(episodes, warn, choice.ids));
  if (format === "html") {
    const { recording, view } = await asRecording(session, chosen, wish);
    return pageOf(recording, { ...view, episodes: pageEpisodesOf(episodes, choice.ids) }, wish.rendererDir);
  }
  const { pagesOfSession } = await import("./handouts.ts");
  const { files, notes } = await pagesOfSession(session, episodes, {
    ...wish,
    ...choice,
    format,
    name: "",
    hasSlides: wish.addedSlides !== undefined,
  });
  for (const note of notes) warn(note);
  return files.map(({ content }) => content);
}

/** Collects small pieces in one buffer. A chunk is valid only until the next one is asked for. */
function* inChunks(pieces: Iterable<string | Uint8Array>): Generator<Uint8Array> {
  const buffer = Buffer.allocUnsafe(bufferBytes);
  let filled = 0;
  for (const piece of pieces) {
    // A unit of UTF-16 takes up to three bytes.
    const mostBytes = typeof piece === "string" ? 3 * piece.length : piece.length;
    if (filled + mostBytes > bufferBytes) {
      yield buffer.subarray(0, filled);
      filled = 0;
    }
    if (mostBytes > bufferBytes) yield typeof piece === "string" ? Buffer.from(piece) : piece;
    else if (typeof piece === "string") filled += buffer.write(piece, filled);
    else {
      buffer.set(piece, filled);
      filled += piece.length;
    }
  }
  yield buffer.subarray(0, filled);
}

export async function exportTo(path: string, session: RedactedSession, wish: ExportWish): Promise<void> {
  const { format, part, report } = wish;
  if (format === "session" && (wish.episodes ?? wish.addedSlides) === undefined) {
    if (isWholePart(part))
      return session.copyTo(path, (share) => report({ words: "Writing the recording", share }));
    const { recording } = await asRecording(session, await readPart(session, part, false, report), wish);
    return writeRecording(path, recording, report);
  }
  const pieces = await piecesOf(session, wish);
  const file = openSync(path, "w");
  try {
    let written = 0;
    for (const chunk of inChunks(pieces)) {
      writeFileSync(file, chunk);
      written += chunk.length;
      await report({ words: `Writing the file: ${bytesText(written)}`, share: null });
    }
  } finally {
    closeSync(file);
  }
}
