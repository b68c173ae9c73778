/** The slide of a node's log. Without a copy of its records, it lists what was recorded of the node's disk. */
import type { AddedSlide } from "../../../../contract/added-slides.ts";
import { elapsed } from "../../../../text/time.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { standingFaults } from "../../../../trace/faults/in-force.ts";
import { storageEvents } from "../../../../trace/faults/storage-events.ts";
import { sentenceOf } from "../../../../trace/words/sentences.ts";
import { diskFaultsOf } from "../../../cluster/node-faults.ts";
import { fonts, ShapeBuilder } from "../../../drawing/shape-builder.ts";
import { heightOf, paragraph } from "../../../drawing/text.ts";
import { type Figure, margin } from "../../types.ts";
import { describeClockRows } from "../clock-rows.ts";
import { fittedLines } from "../fitted-text.ts";
import type { AddedPicture } from "../picture.ts";
import { type LogCopy, logCopySchema } from "./copy.ts";
import { describeLeftOut, drawLog } from "./draw.ts";

function logFigure(copy: LogCopy, lanes: readonly string[]): Figure {
  const { title, summary, notices, lines, clockTitle, clocks } = copy;
  const parts = [
    ...lines.map(({ cells }) => cells.filter(Boolean).join(", ")),
    describeLeftOut(copy),
    clocks && `${clockTitle}: ${describeClockRows(clocks)}`,
  ];
  return {
    isWide: true,
    description: [`${title}.`, summary, ...notices, ...parts.filter(Boolean).map((part) => `${part}.`)].join(
      " ",
    ),
    draw: (canvas) => drawLog(copy, lanes, canvas),
  };
}

const listedMax = 12;

/** The newest event comes first, as in the window. */
function eventsFigure(eventLog: EventLog, { node = eventLog.lanes[0], at }: AddedSlide): Figure | string {
  const events = node === undefined ? [] : storageEvents(eventLog, node, at).slice(0, listedMax);
  if (events.length === 0) return "Nothing was recorded of this disk by this moment.";
  const title = `Latest disk events of ${node}`;
  const faults = diskFaultsOf(standingFaults(eventLog, at)).get(node!) ?? [];
  const summary = `This slide has no copy of its log.${faults.length === 0 ? "" : ` In force: ${faults.join("; ")}.`}`;
  const rows = events.map(
    (event) => [elapsed(event.at - eventLog.first, 1), sentenceOf(event, eventLog)] as const,
  );
  return {
    isWide: true,
    description: [`${title}.`, summary, ...rows.map((row) => row.join(": "))].join(" "),
    draw(canvas) {
      const builder = new ShapeBuilder(canvas);
      const { width, height, measure } = builder;
      const write = (
        text: string,
        font: typeof fonts.plain | typeof fonts.loud,
        fill: string,
        left: number,
        top: number,
      ) => {
        const most = Math.min(4, Math.floor((height - top) / heightOf([""], font)));
        const lines = fittedLines(text, font, width - margin - left, most, measure);
        builder.texts.push(...paragraph(lines, left, top, font, fill));
        return top + heightOf(lines, font);
      };
      const left = margin + 20 + Math.max(...rows.map(([time]) => measure(time, fonts.plain)));
      let top = write(summary, fonts.plain, "text-2", margin, write(title, fonts.loud, "text", margin, 0));
      for (const [time, sentence] of rows) {
        write(time, fonts.plain, "text-3", margin, top + 14);
        top = write(sentence, fonts.plain, "text", left, top + 14);
      }
      return builder.finish(null);
    },
  };
}

export const logPicture: AddedPicture = (eventLog, slide) => {
  const { data: copy } = logCopySchema.safeParse(slide.details);
  if (copy === undefined && slide.details !== undefined)
    return "The records of this slide cannot be read. Add it again.";
  const figure = copy === undefined ? eventsFigure(eventLog, slide) : logFigure(copy, eventLog.lanes);
  return typeof figure === "string" ? figure : [{ heading: null, figure, isChanged: false }];
};
