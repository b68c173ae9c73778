/**
 * The figure of a sketch for paper: the diagram that the place Sketch shows, with its clocks, cut and selection. An exam
 * has the question and nothing that answers it. Its solution has the answer too.
 */
import { badInput } from "../../../contract/errors.ts";
import { diagramWidthsCm } from "../../../contract/transfer.ts";
import { quotedList } from "../../../text/listed.ts";
import { type Measure, moved } from "../../drawing/shapes.ts";
import { heightOf, paragraph, wrap } from "../../drawing/text.ts";
import { answerOf } from "../../sketch/answer.ts";
import { itemCalled } from "../../sketch/names.ts";
import type { Item, Sketch } from "../../sketch/types.ts";
import type { Script } from "../../slides/diagram/script.ts";
import { runOf, selectionScript } from "../../slides/sketch/diagram.ts";
import { pixelsPerCm, pointsPerPixel } from "../diagram/sizes.ts";
import { type Sheet, sheetOf } from "../sheet.ts";
import { type Block, rowsOf } from "./rows.ts";

export interface FigureChoice {
  readonly version?: "exam" | "solution" | undefined;
  /** One event for its cone, or two for their relation: each by its name, or by its index among the items. */
  readonly selected?: readonly (string | number)[] | undefined;
}

interface FigureWish extends FigureChoice {
  readonly title: string;
  readonly widthCm?: number | undefined;
  /** In pixels. Further rows go to the next page. */
  readonly heightMax: number;
}

const textSize = 18;

/** Throws LabError when the selection names no event. */
export function figureOf(
  sketch: Sketch,
  wish: FigureWish,
  measure: Measure,
): { sheets: Sheet[]; notes: string[] } {
  const run = runOf(sketch);
  const width = Math.floor((wish.widthCm ?? diagramWidthsCm.usual) * pixelsPerCm);
  const selected = selectionOf(sketch, wish);
  const script: Script = {
    ...selectionScript(run, selected),
    ...(wish.version === "exam" && { clocks: "none", hidesVerdict: true }),
  };
  const { rows, missing } = rowsOf(run, script, selected, { width, measure });
  const written = (text: string | null | undefined, weight: number): Block[] => {
    if (text == null) return [];
    const font = { size: textSize, weight };
    const lines = wrap(text, font, width - textSize * 2, measure);
    return [
      {
        shapes: paragraph(lines, textSize, textSize / 4, font, "text"),
        height: heightOf(lines, font) + textSize / 2,
      },
    ];
  };
  const blocks = [
    ...(wish.version === undefined
      ? []
      : [...written(sketch.title, 700), ...written(sketch.question?.text, 500)]),
    ...rows,
    ...(wish.version === "solution" ? answersOf(sketch).flatMap((text) => written(text, 500)) : []),
  ];
  const sheets = pagesOf(blocks, wish.heightMax).map(({ shapes, height }) => ({
    ...sheetOf({ caption: wish.title, width, height: Math.ceil(height) }, [shapes]),
    pointsPerPixel,
  }));
  return { sheets, notes: notesOf(sketch, wish, missing) };
}

/** A solution selects the two events of its question. */
function selectionOf({ items, question }: Sketch, { version, selected = [] }: FigureChoice): readonly Item[] {
  if (selected.length === 0)
    return version === "solution" && question?.topic.kind === "order" ? question.topic.pair : [];
  const found = selected.map((each) => {
    const item = typeof each === "number" ? items[each]! : itemCalled(each, items, "send");
    if (typeof item === "string") throw badInput(item);
    return item;
  });
  return [...new Set(found)];
}

function answersOf(sketch: Sketch): string[] {
  const answer = answerOf(sketch);
  return [answer?.sentence.replace(/^the /, "The "), answer?.why, sketch.question?.answer].filter(
    (text) => text != null,
  );
}

function notesOf(sketch: Sketch, { version }: FigureChoice, missing: readonly string[]): string[] {
  const notes: string[] = [];
  if (missing.length > 0)
    notes.push(`The figure has no room for ${quotedList(missing)}: make it wider, or shorten the names.`);
  if (sketch.captions.length > 0) notes.push("The figure leaves out the captions. The slides have them.");
  if (version === "solution" && sketch.question !== null && answersOf(sketch).length === 0)
    notes.push('The answer to this question cannot be computed. To print one, add a line "answer: Text".');
  return notes;
}

function pagesOf(blocks: readonly Block[], heightMax: number): Block[] {
  const pages: Block[] = [];
  for (const block of blocks) {
    const last = pages.at(-1);
    if (last === undefined || last.height + block.height > heightMax) pages.push(block);
    else
      pages[pages.length - 1] = {
        shapes: [...last.shapes, ...block.shapes.map((shape) => moved(shape, [0, last.height]))],
        height: last.height + block.height,
      };
  }
  return pages;
}
