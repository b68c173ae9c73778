/** Writes the diagram of a part of a session in TikZ. */
import type { Measure } from "../../pictures/drawing/shapes.ts";
import { diagramOf } from "../../pictures/handouts/diagram/diagram.ts";
import { pointsPerPixel } from "../../pictures/handouts/diagram/sizes.ts";
import type { Style } from "../../pictures/handouts/press.ts";
import { texPage, tikzOf } from "../../pictures/handouts/sheets-tikz.ts";
import { printable, widthOf } from "../../pictures/handouts/tex.ts";
import type { PartStory } from "../../pictures/part/story.ts";
import { shortened } from "../../pictures/story/labels.ts";
import type { Mark } from "../../pictures/story/types.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { hasOwnText, lineLettersMax } from "./labels.ts";
import { isRestart, wholeText } from "./sequence/quoted.ts";
import { Wording } from "./sequence/wording.ts";
import type { Source } from "./source.ts";

const stepsMax = 300;

const measure: Measure = (text, { size }) => widthOf(printable(text), size);

export function tikz(source: Source, style: Style, widthCm = texPage.widthCm): string {
  const { name, eventLog, warn } = source;
  const diagram = diagramOf(
    { ...source, title: name },
    { widthCm, stepsMax, footnotesOf: (partStory) => footnotesOf(eventLog, partStory) },
    measure,
  );
  // A single row with its footnotes may be higher than a page.
  const sheets = diagram.sheets.map((sheet) => ({
    ...sheet,
    pointsPerPixel: Math.min(pointsPerPixel, texPage.points / sheet.height),
  }));
  const { text, notes } = tikzOf(sheets, style, measure);
  for (const note of [...diagram.notes, ...notes]) warn(note);
  if (sheets.some((sheet) => sheet.pointsPerPixel < pointsPerPixel))
    warn("A row is higher than a page, so the row and its text are scaled down: choose a shorter part.");
  return text;
}

/** A row shows the values of one key, and a label has few letters. Footnotes say the rest. */
function footnotesOf(eventLog: EventLog, { story, keys }: PartStory): [Mark, string][] {
  const wording = new Wording(eventLog, keys);
  const phrasesOf = (mark: Mark): (string | null)[] =>
    hasOwnText(eventLog, mark.lead)
      ? [isRestart(eventLog, mark.events[0]!) ? "after a restart" : null, wholeText(eventLog, mark)]
      : mark.events
          .flatMap((event) => wording.holdingsFrom(event))
          .map((holding) =>
            keys.length === 1 && holding.key === story.key ? null : wording.describeStoring(holding),
          );
  return story.marks.flatMap((mark): [Mark, string][] => {
    const text = shortened(phrasesOf(mark).filter(Boolean).join("; "), lineLettersMax);
    return text === "" ? [] : [[mark, `${story.nameOf(mark.node)}: ${text}`]];
  });
}
