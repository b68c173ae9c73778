/** Writes the slides for `lightcone export`: one file, or a folder with a file for each slide. */
import { mkdirSync, statSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { LabError } from "../../shared/contract/errors.ts";
import type { SlideFormatName } from "../../shared/handouts/formats.ts";
import { plainFileName } from "../../shared/text/session-file-name.ts";
import type { SessionFile } from "../lab/session-file.ts";
import { builtRenderer } from "../transfer/viewer.ts";
import { assertFree, type Work } from "./work.ts";

export interface SlideFlags {
  /** Counted from 1. */
  readonly slide?: number;
  readonly wide?: boolean;
}

export interface SlidesOutput extends SlideFlags {
  readonly format: SlideFormatName;
  readonly output: string;
  readonly force: boolean;
  /** The file that is exported. */
  readonly input: string;
}

/** Returns sentences about what the slides do not show. No file is written unless all of their names are free. */
export async function writeSlides(
  session: SessionFile,
  wish: SlidesOutput,
  work: Work,
): Promise<readonly string[]> {
  const { format, output, force, input, slide, wide } = wish;
  const isFolder =
    statSync(output, { throwIfNoEntry: false })?.isDirectory() ??
    (format !== "pdf" && !output.toLowerCase().endsWith(`.${format}`));
  const { handoutOfSession } = await import("../transfer/slides.ts");
  const { files, notes } = await handoutOfSession(session, {
    format,
    name: plainFileName(basename(session.source?.file ?? "").replace(/\.\w+(\.txt)?$/, "")),
    slide: slide === undefined ? undefined : slide - 1,
    isWide: wide,
    rendererDir: builtRenderer,
    report: work.report,
  });
  if (!isFolder && files.length > 1)
    throw new LabError(
      "bad_input",
      `${output} cannot hold ${files.length} slides: name a folder, as in --format ${format} --output slides, or choose one with --slide.`,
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
      throw new LabError(
        "bad_input",
        `The folder ${path} cannot be made (${message.split(",")[0]!}): choose another place.`,
      );
  }
}
