/** Writes slides, pages or a diagram for `lightcone export`: one file, or a folder with a file for each slide or page. */
import { mkdirSync, statSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { badInput } from "../../../shared/contract/errors.ts";
import type { SessionPart } from "../../../shared/contract/transfer.ts";
import {
  exportFileName,
  hasWrittenDeck,
  playsAddedSlides,
} from "../../../shared/formats/export/added-slides.ts";
import type { Handout, SheetFormat } from "../../../shared/pictures/handouts/files.ts";
import type { RedactedSession } from "../../sessions/redacted.ts";
import { builtRenderer } from "../../transfer/viewer.ts";
import { idsOf } from "./episodes.ts";
import { figureChoice, type FigureFlags, figureOption } from "./figure.ts";
import { assertFree, type Work } from "./work.ts";

export interface PictureFlags extends FigureFlags {
  /** Counted from 1. */
  readonly slide?: number;
  readonly slides?: boolean;
  readonly wide?: boolean;
  /** Their numbers in the outline. */
  readonly episodes?: readonly string[];
  readonly diagram?: boolean;
  /** In centimetres. */
  readonly width?: number;
}

export interface PicturesOutput extends PictureFlags {
  readonly format: SheetFormat;
  readonly part: SessionPart;
  readonly output: string;
  readonly force: boolean;
  /** The file that is exported. */
  readonly input: string;
}

/** The first option that only slides take, if one is given. */
export function slideOption({ slide, slides, wide }: PictureFlags): string | undefined {
  if (slide !== undefined) return "--slide";
  return wide === true ? "--wide" : slides === true ? "--slides" : undefined;
}

/** The first option that asks for the diagram, if one is given. Slides are made from the whole session. */
export function diagramOption(flags: PictureFlags, part: SessionPart): string | undefined {
  if (figureOption(flags) !== undefined) return figureOption(flags);
  const [name] = Object.entries(part).find(([, condition]) => condition !== true) ?? [];
  if (name !== undefined) return `--${name === "membership" ? "no-" : ""}${name}`;
  if (flags.diagram === true) return "--diagram";
  return flags.width !== undefined && (slideOption(flags) ?? flags.episodes) === undefined
    ? "--width"
    : undefined;
}

async function handoutFor(
  session: RedactedSession,
  wish: PicturesOutput,
  isFolder: boolean,
  work: Work,
): Promise<Handout> {
  const { format, part, slide, wide, width } = wish;
  const { addedSlidesOfSession, diagramOfSession, pagesOfSession, readEpisodes, slidesOfSession } =
    await import("../../transfer/handouts.ts");
  const file = session.source?.file;
  const own = file === undefined ? session.meta.name : basename(file).replace(/\.\w+(\.txt)?$/, "");
  const name = exportFileName(session.annotations, own);
  const common = {
    format,
    name,
    slide: slide === undefined ? undefined : slide - 1,
    widthCm: width,
    takesSeveral: isFolder,
    rendererDir: builtRenderer,
    report: work.report,
  };
  const diagram = () => diagramOfSession(session, { ...common, part, figure: figureChoice(wish) });
  if (diagramOption(wish, part) !== undefined) return diagram();
  if (wish.episodes === undefined && hasWrittenDeck(session.source))
    return slidesOfSession(session, { ...common, isWide: wide });
  if (wish.episodes === undefined && playsAddedSlides(session))
    return addedSlidesOfSession(session, { ...common, isWide: wide });
  const slides = slideOption(wish) === undefined ? undefined : wide === true ? "16:9" : "4:3";
  const isAsked = (slides ?? wish.episodes) !== undefined;
  // A single picture cannot hold pages, and a log without failures or notes has no outline.
  if (!isAsked && format !== "pdf" && !isFolder) return diagram();
  const episodes = await readEpisodes(session, work.report);
  if (!isAsked && episodes.all.length === 0) return diagram();
  const ids = wish.episodes && idsOf(episodes, wish.episodes);
  return pagesOfSession(session, episodes, { ...common, ids, slides });
}

/** Returns sentences about what the pictures do not show. No file is written unless all of their names are free. */
export async function writePictures(
  session: RedactedSession,
  wish: PicturesOutput,
  work: Work,
): Promise<readonly string[]> {
  const { format, output, force, input } = wish;
  const isFolder =
    statSync(output, { throwIfNoEntry: false })?.isDirectory() ??
    (["svg", "png"].includes(format) && !output.toLowerCase().endsWith(`.${format}`));
  const { files, notes } = await handoutFor(session, wish, isFolder, work);
  if (!isFolder && files.length > 1)
    throw badInput(
      `${output} cannot hold ${files.length} slides: name a folder, as in --format ${format} --output slides, choose one with --slide, or ask for --diagram.`,
    );
  const placed = files.map(({ name, content }) => ({
    path: isFolder ? join(output, name) : output,
    content,
  }));
  for (const { path } of placed) assertFree(path, force, [input]);
  if (isFolder) makeFolder(output);
  for (const { path, content } of placed)
    await work.writeFile(path, async (unfinished) => writeFileSync(unfinished, content));
  return notes;
}

function makeFolder(path: string): void {
  try {
    mkdirSync(path);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code !== "EEXIST")
      throw badInput(`The folder ${path} cannot be made (${message.split(",")[0]!}): choose another place.`);
  }
}
