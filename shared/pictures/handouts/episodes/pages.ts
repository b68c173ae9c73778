/**
 * The pages of a session: a summary, and one for each chosen episode. They are A4, and longer only where the words need
 * it. A page that is exported alone ends with its content, so that it fits into another document.
 *
 * The summary brings further pages. The table of phases of a session with a load comes before it. Added slides follow it. The steps of a
 * demonstration come last, and then its whole diagram, unless the last step shows all of it.
 */
import { type Account, accountOf } from "../../../explain/episodes/account.ts";
import { type Episode, type Episodes, summaryId, wholeTitle } from "../../../explain/episodes/episodes.ts";
import { describeCounts, explainTerms } from "../../../explain/episodes/summary.ts";
import { type DemonstrationStep, isDemonstration } from "../../../trace/demonstration/steps.ts";
import { type Measure, moved } from "../../drawing/shapes.ts";
import { pixelsPerCm, pointsPerPixel } from "../diagram/sizes.ts";
import { type Sheet, sheetOf } from "../sheet.ts";
import { type Block, Column } from "./column.ts";
import { outgrowsStepPage, stepsByPage, stepsTitle, wholeDiagram, writeStepPage } from "./demonstration.ts";
import { writeIllustration } from "./illustration.ts";
import { phaseTables, phaseTablesTitle } from "./phase-tables.ts";
import {
  asLine,
  type Attempt,
  type Choice,
  clusterLine,
  fittingDiagram,
  illustrationFor,
  momentLabel,
  writeAccount,
  writeActs,
  writeOutcome,
  writeConditions,
  writeVerdict,
} from "./sections.ts";
import { slidesByPage, slidesTitle, writeSlides } from "./slide-pages.ts";
import { counted } from "../../../text/phrases.ts";

export interface Page {
  /** That of its episode, `summaryId` or `slidesId`. */
  readonly id: string;
  readonly draw: () => Sheet;
}

const slidesId = "slides";

const a4 = { width: 1190, height: 1684, margin: 80 };
const roomHeight = a4.height - 2 * a4.margin;
const figureMargin = 8;
const diagramGap = 24;
const diagramHeadHeight = 130;
const termsGap = 16;
const diagramSizes = [
  { events: 120, zoom: 1.25 },
  { events: 120 },
  { events: 50 },
  { events: 24 },
  { events: 10 },
];

interface EpisodeLayout {
  readonly stepsMax: number;
  readonly sizes: readonly Attempt[];
}

const smallDiagrams = [10, 2].map((events) => ({ events, zoom: 0.86 }));
/** From the fullest page of an episode to the shortest. Only many lanes need more than the first. */
const episodeLayouts: readonly EpisodeLayout[] = [
  { stepsMax: 18, sizes: diagramSizes },
  { stepsMax: 12, sizes: [{ events: 10 }] },
  { stepsMax: 6, sizes: [{ events: 10 }, { events: 5 }, { events: 2 }] },
  { stepsMax: 3, sizes: [{ events: 10 }, { events: 2 }] },
  // Text of 6 points, in which the diagram may need a row less.
  { stepsMax: 3, sizes: smallDiagrams },
  { stepsMax: 0, sizes: smallDiagrams },
];
/** From the fullest summary to the shortest. */
const summaries = [
  { acts: 60, saysWhy: true, namedMax: 60 },
  ...[60, 50, 42, 34, 26, 20].map((acts) => ({ acts, saysWhy: false, namedMax: 60 })),
  ...[40, 28, 16, 8, 0].map((namedMax) => ({ acts: 16, saysWhy: false, namedMax })),
];

/**
 * With `widthCm`, each page is a figure of that width. Figures and `arePictures` get neither the table of phases nor steps,
 * because a single picture must be able to hold the summary.
 */
export function pagesOf(choice: Choice, measure: Measure, widthCm?: number, arePictures = false): Page[] {
  const { episodes, ids, slides } = choice;
  const hasSummary = ids.includes(summaryId);
  const parts = [...(hasSummary ? [null] : []), ...episodes.withIds(ids)];
  const width = widthCm === undefined ? a4.width : Math.floor(widthCm * pixelsPerCm);
  const margin = widthCm === undefined ? a4.margin : figureMargin;
  // A figure for another document has no page to fit into.
  const layouts = widthCm === undefined ? episodeLayouts : [];
  const newColumn = () => new Column(width - 2 * margin, measure);
  const isDocument = hasSummary && widthCm === undefined && !arePictures;
  const tables = isDocument ? tablePages(choice, newColumn) : [];
  const steps = isDocument ? stepsByPage(episodes, choice.mergeDrops) : [];
  const ofSlides = slides === undefined ? [] : slidesByPage(slides);
  const before = tables.length + ofSlides.length + parts.length + steps.length;
  const isAlone = before === 1;
  const heightMin = widthCm === undefined && !isAlone ? a4.height : 0;
  const room = { width: width - 2 * margin, height: isAlone ? Infinity : roomHeight - diagramHeadHeight };
  const hasWhole = hasSummary && (steps.length === 0 || outgrowsStepPage(episodes));
  const diagrams = hasWhole ? wholeDiagram(episodes, room, measure) : [];
  const placeOf = (index: number) => (isAlone ? "" : `page ${index + 1} of ${before + diagrams.length}`);
  const pageOf = (id: string, title: string, write: () => Column): Page => ({
    id,
    draw() {
      const column = write();
      const height = Math.max(heightMin, Math.ceil(column.height) + 2 * margin);
      const shapes = column.shapes.map((shape) => moved(shape, [margin, margin]));
      return { ...sheetOf({ caption: asLine(title), width, height }, [shapes]), pointsPerPixel };
    },
  });
  const ofPart = (episode: Episode | null, index: number): Page =>
    pageOf(episode?.id ?? summaryId, (episode ?? choice).title, () => {
      if (episode !== null)
        return episodePage(
          choice,
          episode,
          placeOf(tables.length + ofSlides.length + index),
          newColumn,
          layouts,
        );
      const column = summaryPage(choice, newColumn, tables.length === 0, tables.length + ofSlides.length + 2);
      return isAlone && diagrams[0] !== undefined ? withDiagram(column, diagrams[0]) : column;
    });
  const slidePages = ofSlides.map((indexes, index) =>
    pageOf(slidesId, slidesTitle(slides!, indexes), () => {
      const column = newColumn();
      const place = placeOf(tables.length + Number(hasSummary) + index);
      column.write("quiet", [asLine(choice.title), place].filter(Boolean).join(" · "));
      writeSlides(column, slides!, indexes, roomHeight);
      return column;
    }),
  );
  const ofSteps = (some: readonly DemonstrationStep[]): Page =>
    pageOf(summaryId, stepsTitle(some), () => {
      const column = newColumn();
      column.write("quiet", asLine(choice.title));
      writeStepPage(column, episodes.inquiry.eventLog, some, roomHeight);
      return column;
    });
  const ofDiagram = (diagram: Block, index: number): Page =>
    pageOf(summaryId, wholeTitle, () => {
      const column = newColumn();
      column.write("quiet", `${asLine(choice.title)} · ${placeOf(before + index)}`);
      return withDiagram(column, diagram);
    });
  return [
    ...tables.map((column) => pageOf(summaryId, phaseTablesTitle, () => column)),
    ...parts.map(ofPart).toSpliced(Number(hasSummary), 0, ...slidePages),
    ...steps.map(ofSteps),
    ...(isAlone ? [] : diagrams.map(ofDiagram)),
  ];
}

function tablePages({ title, episodes }: Choice, newColumn: () => Column): Column[] {
  const first = newColumn();
  const blocks = phaseTables(episodes, first.width, first.measure);
  if (blocks.length === 0) return [];
  first.write("quiet", `${asLine(title)} · ${clusterLine(episodes)}`);
  writeConditions(first, episodes);
  writeVerdict(first, episodes);
  first.write("title", phaseTablesTitle);
  first.write("body", describeCounts(episodes.inquiry.eventLog, episodes.outline));
  const pages = [first];
  for (const block of blocks) {
    if (pages.at(-1)!.height + block.height > roomHeight) pages.push(newColumn());
    pages.at(-1)!.add(block);
  }
  return pages;
}

function withDiagram(column: Column, diagram: Block): Column {
  column.write("heading", wholeTitle);
  column.add(diagram, diagramGap);
  return column;
}

const fitsPage = ({ height }: Block): boolean => height <= roomHeight;

/** `next`: the number of the first episode's page. The verdict is on the first page. */
function summaryPage(choice: Choice, newColumn: () => Column, isFirst: boolean, next: number): Column {
  const { episodes } = choice;
  const write = ({ acts, ...detail }: (typeof summaries)[number]): Column => {
    const column = newColumn();
    column.write("title", choice.title);
    column.write("body", clusterLine(episodes));
    writeConditions(column, episodes);
    if (isFirst) writeVerdict(column, episodes);
    column.write("heading", "What was done");
    writeActs(column, episodes, acts);
    column.write("heading", "Results");
    writeOutcome(column, choice, (index) => `page ${index + next}`, detail);
    writeTerms(column, episodes);
    return column;
  };
  return summaries.values().map(write).find(fitsPage) ?? write(summaries.at(-1)!);
}

function episodePage(
  choice: Choice,
  episode: Episode,
  place: string,
  newColumn: () => Column,
  layouts: readonly EpisodeLayout[],
): Column {
  const { episodes } = choice;
  const { inquiry } = episodes;
  const account = accountOf(inquiry, episode);
  const illustration = illustrationFor(inquiry, episode);
  const around = (diagram: Block | null, { stepsMax }: EpisodeLayout): Column => {
    const column = newColumn();
    column.write("quiet", [choice.title, clusterLine(episodes), place].filter(Boolean).join(" · "));
    writeConditions(column, episodes, episode);
    column.write("title", asLine(episode.title));
    writeAccount(column, inquiry, episode, account);
    const { impact } = episode.example;
    if (impact !== undefined) column.write("finding", asLine(impact.sentence));
    if (illustration !== null) writeIllustration(column, illustration);
    if (diagram !== null) column.add(diagram, diagramGap);
    writeSteps(column, episodes, account, stepsMax);
    writeTerms(column, episodes);
    return column;
  };
  const write = (layout: EpisodeLayout): Column => {
    if (illustration?.replacesDiagram === true) return around(null, layout);
    const hasRoom = (diagram: Block) => fitsPage(around(diagram, layout));
    return around(fittingDiagram({ episodes, episode, account }, newColumn(), hasRoom, layout.sizes), layout);
  };
  // A page that must grow anyway leaves out no more than usual.
  return layouts.values().map(write).find(fitsPage) ?? write(episodeLayouts[0]!);
}

/** Each page explains the terms that it uses, so that it can be read alone. In a demonstration, the teacher does. */
function writeTerms(column: Column, { outline, inquiry: { eventLog } }: Episodes): void {
  if (isDemonstration(outline)) return;
  const words = column.shapes.flatMap((shape) => (shape.kind === "text" ? shape.text : []));
  const meanings = explainTerms(eventLog, words.join(" "));
  if (meanings === "") return;
  column.add({ shapes: [], height: termsGap });
  column.write("quiet", meanings);
}

/** A long list keeps its beginning, which has the causes, and its end. */
function writeSteps(column: Column, episodes: Episodes, { steps }: Account, stepsMax: number): void {
  if (steps.length === 0) return;
  const write = (some: Account["steps"]) => {
    for (const { words, events } of some) {
      const event = episodes.inquiry.eventLog.event(events.at(-1) ?? 0);
      column.write("item", asLine(words), event === undefined ? "" : momentLabel(episodes, event.at));
    }
  };
  const omission = `Not listed: ${counted(steps.length - stepsMax, "step")}. The web page lists all steps.`;
  if (stepsMax === 0) return column.write("quiet", omission);
  column.write("heading", "Step by step");
  if (steps.length <= stepsMax + 1) return write(steps);
  write(steps.slice(0, stepsMax / 3));
  column.write("quiet", omission, "");
  write(steps.slice(stepsMax / 3 - stepsMax));
}
