/**
 * A diagram for paper: the story of a part of a session, on pages as wide as the text of a paper.
 *
 * Guarantees: no text is smaller than 7 points, a page is as large as its content, and its caption says what it does
 * not show. Lanes and arrows give no order that the session does not have.
 */
import { badInput } from "../../../contract/errors.ts";
import type { Source } from "../../../contract/source.ts";
import { diagramWidthsCm } from "../../../contract/transfer.ts";
import { captionsOf } from "../../part/captions.ts";
import { type PartStory, type StorySource, storyOfPart } from "../../part/story.ts";
import { heightOf, paragraph, wrap } from "../../drawing/text.ts";
import { type Measure, moved, type Shape } from "../../drawing/shapes.ts";
import type { Mark, Story } from "../../story/types.ts";
import { truncated } from "../../../text/phrases.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { conditionRemarks, conditionsIn } from "../../../trace/conditions.ts";
import { describeStepDecision } from "../../../trace/decisions/choice.ts";
import { stepsOf } from "../../../trace/demonstration/steps.ts";
import { outlineOf } from "../../../trace/outline/outline.ts";
import { elapsed } from "../../../text/time.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { isUntimed } from "../../../trace/imported/imported.ts";
import { isSketched } from "../../../trace/imported/sketched.ts";
import { validSketch } from "../../sketch/parse.ts";
import { type FigureChoice, figureOf } from "../sketch/figure.ts";
import type { Sheet } from "../sheet.ts";
import { faultSentences, guessSentences, missingSentences, readingSentences } from "./caption.ts";
import { drawStripAfter, type DrawnStrip, type Job } from "./draw-strip.ts";
import { namesLeft, paperOf } from "./layout.ts";
import { drawLegend } from "./legend.ts";
import { em, fonts, pixelsPerCm, pointsPerPixel } from "./sizes.ts";
import { type Caption, placedCaptions } from "./steps.ts";
import { beginningAt } from "./strip.ts";
import { stripStories } from "./strip-keys.ts";
import { relabel, withNamedArrows } from "./extra-labels.ts";
import { laneOf } from "../../story/picture/rows.ts";

export interface DiagramSource extends StorySource {
  readonly title: string;
  /** The notes and bookmarks of readers. */
  readonly notes?: Job["notes"];
  /** The scenario or sketch that the session was made from, which has the captions. */
  readonly origin?: Source | null;
}

export interface DiagramWish {
  /** Only for a whole sketch. */
  readonly figure?: FigureChoice | undefined;
  readonly widthCm?: number | undefined;
  /** The height of a page, in pixels. Infinity gives one picture. */
  readonly heightMax?: number;
  /** True if a short diagram is stretched to the width, and not cropped. */
  readonly fillsWidth?: boolean;
  /** True for a handout of a demonstration, which has neither times nor conditions. */
  readonly isUntimed?: boolean;
  /** The diagram ends before it has more marks than these. */
  readonly stepsMax?: number;
  /** Words for some marks, in their order. They stand under the rows, like captions. */
  readonly footnotesOf?: (partStory: PartStory) => readonly (readonly [Mark, string])[];
}

export interface Diagram {
  readonly sheets: readonly Sheet[];
  /** Sentences for the person who exports, about what did not fit. */
  readonly notes: readonly string[];
}

/** It leaves room for a caption of the author in the text of LaTeX's `article`, which is 19.3 cm high. */
const usualHeight = 18 * pixelsPerCm;
const stripGap = em * 1.2;
/** About thirty pages. */
const eventsMax = 3_000;

interface Book extends Job {
  readonly eventLog: EventLog;
  readonly partStory: PartStory;
}

/** A whole sketch gives its figure. Throws LabError when `figure` is asked of anything else. */
export function diagramOf(source: DiagramSource, wish: DiagramWish, measure: Measure): Diagram {
  const { origin, eventLog, isWanted, title, notes = [] } = source;
  if (origin?.kind === "sketch" && eventLog.all.every(isWanted)) {
    const page = {
      title,
      widthCm: wish.widthCm,
      heightMax: wish.heightMax ?? usualHeight,
    };
    const figure = figureOf(
      validSketch(origin.text, origin.file).sketch,
      { ...page, ...wish.figure },
      measure,
    );
    return notes.length === 0
      ? figure
      : withNote(figure, "The figure of a sketch leaves out the recording's notes.");
  }
  if (wish.figure !== undefined)
    throw badInput(
      "An exam, a solution and a selection need a whole sketch: export a sketch, and choose no part of it.",
    );
  const diagram = storyDiagramOf(source, wish, measure);
  return isSketched(eventLog)
    ? withNote(
        diagram,
        "A part of a sketch has no clocks and no cut: export the whole sketch to include them.",
      )
    : diagram;
}

const withNote = (diagram: Diagram, note: string): Diagram => ({
  ...diagram,
  notes: [...diagram.notes, note],
});

function storyDiagramOf(source: DiagramSource, wish: DiagramWish, measure: Measure): Diagram {
  const { eventLog, notes = [] } = source;
  const partStory = partStoryOf(source, wish);
  const forPaper = (told: Story) => withNamedArrows(beginningAt(told, partStory.from));
  const story = forPaper(partStory.story);
  const lanes = story.order.map((node) => laneOf(story, node, story.nameOf(node)));
  const book: Book = {
    eventLog,
    partStory: wish.isUntimed === true ? withoutConditions(eventLog, partStory) : partStory,
    story,
    storyOfStrip: stripStories(eventLog, partStory, forPaper),
    paper: paperOf(story, lanes, Math.floor((wish.widthCm ?? diagramWidthsCm.usual) * pixelsPerCm), measure),
    notes: notes.filter(({ at }) => partStory.from <= at && at <= partStory.to),
    captions: placedCaptions(captionsIn(source, partStory, wish), story.columns),
    timeText: wish.isUntimed === true ? null : timeTextOf(eventLog, story),
    fillsWidth: wish.fillsWidth,
  };
  const pages = pagesOf(book, wish.heightMax ?? usualHeight);
  const { cut } = partStory;
  return {
    sheets: pages.map((page, index) => ({
      ...sheetOf(page, book, pages.length === 1 ? [] : [`Page ${index + 1} of ${pages.length}.`]),
      caption: pages.length === 1 ? source.title : `${source.title}, page ${index + 1}`,
    })),
    notes: [
      ...(cut === null ? [] : [`${cut} Choose an episode or a shorter part.`]),
      ...missingSentences(pages.flat()),
    ],
  };
}

function withoutConditions(eventLog: EventLog, partStory: PartStory): PartStory {
  const remarks = conditionRemarks(conditionsIn(eventLog, partStory));
  return { ...partStory, leftOut: partStory.leftOut.filter((sentence) => !remarks.includes(sentence)) };
}

function partStoryOf(source: DiagramSource, { stepsMax = Infinity }: DiagramWish): PartStory {
  for (let most = eventsMax; ;) {
    const partStory = storyOfPart(source, { eventsMax: most, coloursAll: true, relabel });
    const { length } = partStory.story.marks;
    if (length <= stepsMax) return partStory;
    most = Math.floor((Math.min(most, partStory.drawn.size) * stepsMax) / length);
  }
}

const stepCaptions = (
  { eventLog, isWanted }: DiagramSource,
  isDrawn: (event: RecordedEvent) => boolean,
): Caption[] =>
  stepsOf(outlineOf(eventLog)).flatMap((step): Caption[] => {
    const event = eventLog.event(Math.min(...step.row.events));
    // Its title may name a key that was not chosen.
    if (event === undefined || !isDrawn(event) || !eventLog.withIds(step.row.events).some(isWanted))
      return [];
    const parts = [step.row.title, describeStepDecision(eventLog, step)].filter((part) => part !== null);
    return [[event, parts.map((part) => truncated(part, 240)).join(". "), step.number]];
  });

/** A step of a lesson that was under way when the part begins has no place in it. */
function captionsIn(source: DiagramSource, partStory: PartStory, { footnotesOf }: DiagramWish) {
  const { eventLog, part, origin = null } = source;
  const from = eventLog.first + (part?.from ?? 0);
  const until = partStory.cut === null ? eventLog.first + (part?.to ?? Infinity) : partStory.to;
  const written = [...captionsOf(origin, eventLog)];
  const isDrawn = ({ at }: RecordedEvent): boolean => from <= at && at <= until;
  const captions: readonly Caption[] =
    written.length > 0 || source.tell
      ? written.filter(([event]) => isDrawn(event))
      : stepCaptions(source, isDrawn);
  const footnotes = (footnotesOf?.(partStory) ?? []).map(([{ events }, text]) => [events[0]!, text] as const);
  return [...captions, ...footnotes].sort(([a], [b]) => timeOrder(a, b));
}

/** The steps of a sketch or of a log without times have only an order. */
function timeTextOf(eventLog: EventLog, { marks, columns }: Story): Job["timeText"] {
  if (isSketched(eventLog) || marks.some(({ lead }) => isUntimed(lead))) return null;
  const lengthMs = (columns.at(-1)?.at ?? 0) - (columns[0]?.at ?? 0);
  // No line may end between a number and its unit.
  return (at) => elapsed(at - eventLog.first, lengthMs < 10 ? 0.1 : 1).replace(" ", "\u00a0");
}

type Page = readonly DrawnStrip[];

function pagesOf(book: Book, heightMax: number): Page[] {
  const pages: Page[] = [[drawStripAfter(undefined, book)]];
  for (let page = pages[0]!; page.at(-1)!.end < book.story.columns.length; page = pages.at(-1)!) {
    const strip = drawStripAfter(page.at(-1), book);
    if (heightMax === Infinity || sheetOf([...page, strip], book, ["Page 99 of 99."]).height <= heightMax)
      pages[pages.length - 1] = [...page, strip];
    else pages.push([strip]);
  }
  return pages;
}

function sentencesOf(page: Page, book: Book): string[] {
  const { eventLog, partStory, timeText } = book;
  const span = {
    from: page[0]!.columns[0]?.at ?? partStory.from,
    to: page.at(-1)!.columns.at(-1)?.at ?? partStory.to,
  };
  return [
    ...readingSentences(page),
    ...(timeText === null ? [] : faultSentences(eventLog, span, timeText)),
    ...guessSentences(page),
    ...partStory.leftOut.filter((sentence) => sentence !== partStory.cut),
    ...missingSentences(page),
  ];
}

/** The strips, then the note of a cut, the legend and the caption. */
function sheetOf(page: Page, book: Book, opening: readonly string[]): Omit<Sheet, "caption"> {
  const { measure } = book.paper;
  const width = Math.ceil(Math.max(...page.map((strip) => strip.width)));
  const shapes: Shape[] = [];
  let top = 0;
  const add = (
    block: { readonly shapes: readonly Shape[]; readonly height: number },
    left: number,
    gap: number,
  ) => {
    shapes.push(...block.shapes.map((shape) => moved(shape, [left, top + gap])));
    top += block.height + gap;
  };
  const write = (text: string, weight: number, fill: string) => {
    const font = { ...fonts.quiet, weight };
    const lines = wrap(text, font, width - namesLeft * 2, measure);
    add({ shapes: paragraph(lines, 0, 0, font, fill), height: heightOf(lines, font) }, namesLeft, em * 0.3);
  };
  for (const [index, strip] of page.entries()) {
    top += index === 0 ? em * 0.2 : stripGap;
    if (book.storyOfStrip !== null) write(`Values of ${strip.story.key}`, 700, "text-2");
    add(strip, 0, 0);
  }
  const { cut } = book.partStory;
  if (cut !== null && page.at(-1)!.end === book.story.columns.length) write(cut, 700, "text");
  const stories = page.map(({ story }) => story);
  add(drawLegend(stories, width - namesLeft * 2, measure), namesLeft, em * 0.4);
  write([...opening, ...sentencesOf(page, book)].join(" "), 500, "text-2");
  const height = Math.ceil(top + em * 0.3);
  const ground: Shape = {
    kind: "box",
    box: { left: 0, top: 0, right: width, bottom: height },
    fill: "surface",
  };
  return { width, height, shapes: [ground, ...shapes], pointsPerPixel };
}
