/** `lightcone export`: a session, lesson or sketch as a web page, as slides or a diagram, as a scenario, or in the format of another tool. */
import { basename } from "node:path";
import { type Command, InvalidArgumentError, Option } from "commander";
import { badInput } from "../../../shared/contract/errors.ts";
import {
  diagramWidthsCm,
  type EpisodesWish,
  exportFormatNames,
  pictureFormatNames,
  type SessionPart,
} from "../../../shared/contract/transfer.ts";
import { assertTakesEpisodes } from "../../../shared/formats/export/episodes.ts";
import { isWholePart } from "../../../shared/formats/export/part.ts";
import { allFormats, type FormatName, isPictureFormat } from "../../../shared/formats/export/formats.ts";
import { parseDuration } from "../../../shared/text/parse-duration.ts";
import type { RedactedSession } from "../../sessions/redacted.ts";
import { Output } from "../../terminal/output.ts";
import { tell } from "../../terminal/print.ts";
import { exportTo, piecesOf } from "../../transfer/export.ts";
import { readEpisodes, readPart } from "../../transfer/part.ts";
import { builtRenderer } from "../../transfer/viewer.ts";
import { allowCodeOption, type CodeFlags } from "../run/allow-code.ts";
import { episodeNumbers, idsOf, outlineText } from "./episodes.ts";
import { examOption, figureOption, selectOption, solutionOption } from "./figure.ts";
import { inputOffer, inputPath, usualSeed, withSessionOf } from "./input.ts";
import { diagramOption, type PictureFlags, slideOption, writePictures } from "./pictures.ts";
import { lessonWarnings } from "../run/lesson-warnings.ts";
import { parsed, parseSeed, wholeNumber } from "../typed-values.ts";
import { assertFree, Work } from "./work.ts";
import { ScenarioCommand } from "../run/shipped-names.ts";
import { texPage } from "../../../shared/pictures/handouts/sheets-tikz.ts";

const formatNames = [...exportFormatNames, ...pictureFormatNames];

interface ExportFlags extends SessionPart, PictureFlags, CodeFlags {
  readonly format?: FormatName;
  readonly seed?: number;
  readonly output?: string;
  readonly force?: boolean;
  readonly outline?: boolean;
  readonly unfold?: boolean;
  readonly wholeRecording?: boolean;
}

const about = formatNames
  .map((name) => `  ${name.padEnd(9)} .${allFormats[name].extension.padEnd(11)} ${allFormats[name].about}`)
  .join("\n");
const pictures = `A lesson, a sketch or a recording with added slides gives its slides as pdf, svg and png. Any
other recording gives a summary and a page for each episode that matters. --diagram, --width and
every option that chooses a part give one diagram instead, and so does a single svg or png file
of a recording without slides. A part keeps only the added slides that it can draw unchanged.
A web page of added slides has only their keys and time. Every export hides the secrets of real
servers and programs, and has relative paths.`;

export function exportCommand(version: string): Command {
  return new ScenarioCommand("export", inputOffer)
    .argument(
      "<file>",
      "a recording, the folder of a run, a scenario file, an algorithm, the name of a lesson, or a sketch",
    )
    .addOption(
      new Option("--format <name>", "the format (default: by the ending of --output)").choices(formatNames),
    )
    .option(
      "--output <file>",
      "write into this file instead of the terminal; for several slides or pages, a folder",
    )
    .option("--force", "replace the file")
    .option(
      "--seed <number>",
      `the seed with which a scenario is simulated (default: ${usualSeed})`,
      parseSeed,
    )
    .addOption(allowCodeOption())
    .addOption(
      new Option("--outline", "list the episodes with their numbers, and export nothing").conflicts([
        "output",
        "format",
      ]),
    )
    .addOption(
      new Option("--unfold", "like --outline, with the rows inside loads and groups").implies({
        outline: true,
      }),
    )
    .option("--episodes <numbers>", "only these episodes, like 0,4,7; 0 is the summary", episodeNumbers)
    .option("--slides", "the episodes as slides instead of pages")
    .option("--slide <number>", "only this slide, counted from 1", wholeNumber(1))
    .option("--wide", "slides in 16:9 instead of 4:3")
    .option("--whole-recording", "for a web page of added slides: include all keys and events")
    .option("--diagram", "a diagram for a paper, even if the recording has slides")
    .option(
      "--width <length>",
      `the width of the diagram, in cm, mm, in or pt (default: ${diagramWidthsCm.usual}cm, and ${texPage.widthCm}cm for tikz)`,
      widthCm,
    )
    .addOption(examOption())
    .addOption(solutionOption())
    .addOption(selectOption())
    .option("--node <id>", "only this node")
    .option("--key <key>", "only this key")
    .option("--request <id>", "only the events of this request or trace")
    .option("--from <time>", "begin this long after the first event, for example 12s", moment)
    .option("--to <time>", "end this long after the first event", moment)
    .option(
      "--filter <query>",
      "only events that match a query, as in the window's search, for example 'kind:put key:user:*'",
    )
    .option("--no-membership", "leave out probes and rumours, or the heartbeats of real servers")
    .option("--load", "for a scenario: include the requests of the background load")
    .addHelpText("after", `\nFormats:\n${about}\n\n${pictures}`)
    .action((file: string, flags: ExportFlags) =>
      Work.run((work) => (flags.outline ? printOutline : run)(file, flags, version, work)),
    );
}

const moment = parsed(parseDuration, "a duration like 250ms, 12s or 2m");

const cmPer: Readonly<Record<string, number>> = { cm: 1, mm: 0.1, in: 2.54, pt: 2.54 / 72.27 };

/** The point is that of TeX, so that the width which LaTeX prints can be given as it is. */
function widthCm(text: string): number {
  const [, number, unit = ""] = /^(\d+(?:\.\d+)?) ?([a-z]+)$/.exec(text) ?? [];
  const [cm, { least, most }] = [Number(number) * (cmPer[unit] ?? Number.NaN), diagramWidthsCm];
  if (cm >= least && cm <= most) return cm;
  throw new InvalidArgumentError(
    `It takes a length from ${least}cm to ${most}cm, like 8.5cm, 3.3in or 345pt.`,
  );
}

function printOutline(file: string, flags: ExportFlags, version: string, work: Work): Promise<void> {
  const { seed, allowCode, unfold = false } = flags;
  return withSessionOf(inputPath(file), { seed, version, work, allowCode }, async (session) => {
    const episodes = await readEpisodes(session, work.report);
    await printAll([outlineText(episodes, unfold, flags.episodes && idsOf(episodes, flags.episodes))], work);
  });
}

/** A web page of a whole session has its episodes, also if none are chosen. */
async function episodesWish(
  session: RedactedSession,
  { episodes }: ExportFlags,
  isWholePage: boolean,
  work: Work,
): Promise<EpisodesWish | undefined> {
  if (episodes !== undefined) return { ids: idsOf(await readEpisodes(session, work.report), episodes) };
  return isWholePage ? {} : undefined;
}

async function run(file: string, flags: ExportFlags, version: string, work: Work): Promise<void> {
  const {
    output,
    force = false,
    format = formatOf(output),
    seed,
    allowCode,
    wholeRecording,
    ...rest
  } = flags;
  const {
    slide: _slide,
    slides: _slides,
    episodes: _episodes,
    wide: _wide,
    diagram: _diagram,
    width: _width,
    exam: _exam,
    solution: _solution,
    select: _select,
    ...part
  } = rest;
  assertFitting(format, flags, part);
  const input = inputPath(file);
  await withSessionOf(input, { seed, version, work, allowCode }, async (session) => {
    const notes = session.note === null ? [] : [`${basename(file)}: ${session.note}`];
    if (
      isPictureFormat(format) ||
      (format === "tikz" && (slideOption(flags) ?? figureOption(flags)) !== undefined)
    )
      notes.push(
        ...(await writePictures(session, { ...flags, format, part, output: output!, force, input }, work)),
      );
    else {
      const warn = (note: string) => notes.push(note);
      const wish = {
        format,
        part,
        widthCm: flags.width,
        wholeRecording,
        episodes: await episodesWish(session, flags, format === "html" && isWholePart(part), work),
        view: {},
        rendererDir: builtRenderer,
        report: work.report,
        warn,
      };
      if (output === undefined) await printAll(await piecesOf(session, wish), work);
      else {
        assertFree(output, force, [input]);
        await work.writeFile(output, (unfinished) => exportTo(unfinished, session, wish));
      }
    }
    const isSlides =
      (format === "html" || isPictureFormat(format)) && diagramOption(flags, part) === undefined;
    const historyOf = async () => (await readPart(session, {}, true, work.report)).eventLog;
    if (isSlides && flags.episodes === undefined)
      notes.push(...(await lessonWarnings(session.source, historyOf)));
    for (const note of new Set(notes)) tell(note);
  });
}

/** Throws LabError when the format needs an option that is missing, or cannot use one that is given. */
function assertFitting(format: FormatName, flags: ExportFlags, part: SessionPart): void {
  if (flags.load === true && format !== "scenario")
    throw badInput("--load is only for a scenario: leave it out, or add --output NAME.yaml.");
  if (flags.wholeRecording === true && format !== "html")
    throw badInput("--whole-recording is only for a web page: leave it out, or add --output NAME.html.");
  const { membership: _, ...filters } = part;
  if (flags.wholeRecording === true && !isWholePart(filters))
    throw badInput(
      `--whole-recording asks for all events, and ${diagramOption({}, filters)} for a part: leave out one of them.`,
    );
  if (flags.episodes !== undefined) assertTakesEpisodes(format, part);
  if (flags.episodes !== undefined && flags.diagram === true)
    throw badInput("--episodes asks for pages, and --diagram for one diagram: leave out one of them.");
  const isPicture =
    isPictureFormat(format) ||
    (format === "tikz" && (slideOption(flags) ?? figureOption(flags)) !== undefined);
  const isBinary = isPicture || format === "session" || format === "perfetto";
  const orFolder = format === "svg" || format === "png" ? ", or --output FOLDER for several" : "";
  if (flags.output === undefined && (isBinary || (format === "html" && process.stdout.isTTY)))
    throw badInput(
      `The format ${format} needs a file: add --output NAME.${allFormats[format].extension}${orFolder}.`,
    );
  const [forSlides, forDiagram] = [slideOption(flags), diagramOption(flags, isPicture ? part : {})];
  const unfit = forSlides ?? forDiagram;
  if (!isPicture && format !== "tikz" && unfit !== undefined)
    throw badInput(`${unfit} is only for pictures: choose ${pictureFormatNames.join(", ")}, tikz.`);
  if (forSlides !== undefined && forDiagram !== undefined)
    throw badInput(`${forSlides} asks for slides, and ${forDiagram} for a diagram: leave out one of them.`);
}

/** `.knossos.edn` stands behind `.edn`, with which it ends too. */
function formatOf(output = ""): FormatName {
  const format = formatNames.findLast((name) =>
    output
      .toLowerCase()
      .replace(/\.yml$/, ".yaml")
      .endsWith(`.${allFormats[name].extension}`),
  );
  if (format === undefined) throw badInput(`Choose a format with --format: ${formatNames.join(", ")}.`);
  return format;
}

async function printAll(pieces: Iterable<string | Uint8Array>, work: Work): Promise<void> {
  work.clear();
  const output = new Output();
  let rest = "";
  for (const piece of pieces) {
    if (!output.isOpen) return;
    const lines = (rest + String(piece)).split(/\r?\n/);
    rest = lines.pop()!;
    for (const line of lines) await output.line(line);
  }
}
