/**
 * The pages of a session: a summary, and one for each chosen episode. They are A4, and longer only where the words need
 * it. A page that is exported alone ends with its content, so that it fits into another document.
 *
 * The summary of a demonstration has its whole diagram: on the last pages, or below it if it is exported alone.
 */
import { type Account, accountOf, describeMoment } from "../../../explain/episodes/account.ts";
import { type Episode, summaryId, wholeTitle } from "../../../explain/episodes/episodes.ts";
import { describeCluster, explainTerms } from "../../../explain/episodes/summary.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { type Measure, moved } from "../../drawing/shapes.ts";
import { pixelsPerCm, pointsPerPixel } from "../diagram/sizes.ts";
import { type Sheet, sheetOf } from "../sheet.ts";
import { type Block, Column } from "./column.ts";
import { wholeDiagram } from "./demonstration.ts";
import { writeIllustration } from "./illustration.ts";
import {
  asLine,
  type Attempt,
  type Choice,
  fittingDiagram,
  illustrationFor,
  writeAccount,
  writeActs,
  writeOutcome,
  writeConditions,
} from "./sections.ts";
import { counted } from "../../../text/phrases.ts";
import { type ImpactTable, tableOfRow } from "../../../trace/impact/table.ts";

export interface Page {
  /** That of its episode, or `summaryId`. */
  readonly id: string;
  readonly draw: () => Sheet;
}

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
  /** True when the table of a fault's impact is left out, apart from its headline and its notes. */
  readonly lacksTable?: boolean;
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
  { stepsMax: 3, sizes: smallDiagrams, lacksTable: true },
];
/** From the fullest summary to the shortest. */
const summaries = [
  { acts: 60, saysWhy: true, namedMax: 60 },
  ...[60, 50, 42, 34, 26, 20].map((acts) => ({ acts, saysWhy: false, namedMax: 60 })),
  ...[40, 28, 16, 8, 0].map((namedMax) => ({ acts: 16, saysWhy: false, namedMax })),
];

/** With `widthCm`, each page is a figure of that width. */
export function pagesOf(choice: Choice, measure: Measure, widthCm?: number): Page[] {
  const parts = [...(choice.ids.includes(summaryId) ? [null] : []), ...choice.episodes.withIds(choice.ids)];
  const width = widthCm === undefined ? a4.width : Math.floor(widthCm * pixelsPerCm);
  const margin = widthCm === undefined ? a4.margin : figureMargin;
  const heightMin = widthCm === undefined && parts.length > 1 ? a4.height : 0;
  // A figure for another document has no page to fit into.
  const layouts = widthCm === undefined ? episodeLayouts : [];
  const newColumn = () => new Column(width - 2 * margin, measure);
  const isAlone = parts.length === 1;
  const room = { width: width - 2 * margin, height: isAlone ? Infinity : roomHeight - diagramHeadHeight };
  const diagrams = parts[0] === null ? wholeDiagram(choice.episodes, room, measure) : [];
  const placeOf = (index: number) =>
    isAlone ? "" : `page ${index + 1} of ${parts.length + diagrams.length}`;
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
      if (episode !== null) return episodePage(choice, episode, placeOf(index), newColumn, layouts);
      const column = summaryPage(choice, newColumn);
      return isAlone && diagrams[0] !== undefined ? withDiagram(column, diagrams[0]) : column;
    });
  const ofDiagram = (diagram: Block, index: number): Page =>
    pageOf(summaryId, wholeTitle, () => {
      const column = newColumn();
      column.write("quiet", `${asLine(choice.title)} · ${placeOf(parts.length + index)}`);
      return withDiagram(column, diagram);
    });
  return [...parts.map(ofPart), ...(isAlone ? [] : diagrams.map(ofDiagram))];
}

function withDiagram(column: Column, diagram: Block): Column {
  column.write("heading", wholeTitle);
  column.add(diagram, diagramGap);
  return column;
}

const fitsPage = ({ height }: Block): boolean => height <= roomHeight;

function summaryPage(choice: Choice, newColumn: () => Column): Column {
  const { eventLog } = choice.episodes.inquiry;
  const write = ({ acts, ...detail }: (typeof summaries)[number]): Column => {
    const column = newColumn();
    column.write("title", choice.title);
    column.write("body", describeCluster(eventLog));
    writeConditions(column, eventLog);
    column.write("heading", "What was done");
    writeActs(column, choice.episodes, acts);
    column.write("heading", "What came of it");
    writeOutcome(column, choice, (index) => `page ${index + 2}`, detail);
    writeTerms(column, eventLog);
    return column;
  };
  return summaries.values().map(write).find(fitsPage) ?? write(summaries.at(-1)!);
}

/** The notes stay, because they qualify the headline. */
const withoutFigures = ({ headline, notes }: ImpactTable): ImpactTable => ({
  headline: `${headline} (The web page has the table.)`,
  columns: [],
  rows: [],
  notes,
});

function episodePage(
  choice: Choice,
  episode: Episode,
  place: string,
  newColumn: () => Column,
  layouts: readonly EpisodeLayout[],
): Column {
  const { inquiry } = choice.episodes;
  const account = accountOf(inquiry, episode);
  const { eventLog } = inquiry;
  const illustration = illustrationFor(inquiry, episode);
  const around = (diagram: Block | null, { stepsMax, lacksTable = false }: EpisodeLayout): Column => {
    const column = newColumn();
    column.write("quiet", [choice.title, describeCluster(eventLog), place].filter(Boolean).join(" · "));
    writeConditions(column, eventLog, episode);
    column.write("title", asLine(episode.title));
    writeAccount(column, inquiry, episode, account);
    const table = episode.kind === "fault" ? tableOfRow(episode.example) : null;
    if (table !== null) column.writeTable(lacksTable ? withoutFigures(table) : table);
    if (illustration !== null) writeIllustration(column, illustration);
    if (diagram !== null) column.add(diagram, diagramGap);
    writeSteps(column, eventLog, account, stepsMax);
    writeTerms(column, eventLog);
    return column;
  };
  const write = (layout: EpisodeLayout): Column => {
    if (illustration?.replacesDiagram === true) return around(null, layout);
    const hasRoom = (diagram: Block) => fitsPage(around(diagram, layout));
    return around(fittingDiagram({ inquiry, episode, account }, newColumn(), hasRoom, layout.sizes), layout);
  };
  // A page that must grow anyway leaves out no more than usual.
  return layouts.values().map(write).find(fitsPage) ?? write(episodeLayouts[0]!);
}

/** Each page explains the terms that it uses, so that it can be read alone. */
function writeTerms(column: Column, eventLog: EventLog): void {
  const words = column.shapes.flatMap((shape) => (shape.kind === "text" ? shape.text : []));
  const meanings = explainTerms(eventLog, words.join(" "));
  if (meanings === "") return;
  column.add({ shapes: [], height: termsGap });
  column.write("quiet", meanings);
}

/** A long list keeps its beginning, which has the causes, and its end. */
function writeSteps(column: Column, eventLog: EventLog, { steps }: Account, stepsMax: number): void {
  if (steps.length === 0) return;
  const write = (some: Account["steps"]) => {
    for (const { words, events } of some) {
      const event = eventLog.event(events.at(-1) ?? 0);
      column.write("item", asLine(words), event === undefined ? "" : describeMoment(eventLog, event.at));
    }
  };
  column.write("heading", "Step by step");
  if (steps.length <= stepsMax + 1) return write(steps);
  write(steps.slice(0, stepsMax / 3));
  column.write("quiet", `Not listed: ${counted(steps.length - stepsMax, "step")}. The web page has all.`, "");
  write(steps.slice(stepsMax / 3 - stepsMax));
}
