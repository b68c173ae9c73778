/** Draws a sign at each step in which a program has logged something. A slide has the line too, where it has room. */
import { priorities } from "./priorities.ts";
import { shortened } from "../labels.ts";
import { radiusOf } from "./draw-marks.ts";
import type { Point, Shape } from "../../drawing/shapes.ts";
import type { Sheet } from "./sheet.ts";

const lettersMax = { whole: 64, short: 30 };

export function drawLogs(sheet: Sheet): void {
  const { em, half, layers, thin, frame } = sheet;
  const first = sheet.story.marks.find(({ log }) => log !== undefined);
  for (const mark of sheet.story.marks) {
    const centre = sheet.pointOf(mark);
    if (mark.log === undefined || centre === null || !sheet.sees(mark.x)) continue;
    const [size, reach] = [Math.min(em * 0.62, sheet.rows.pitch * 0.3), radiusOf(sheet, mark) * 0.9];
    const [left, top] = [centre[0] - reach - size, centre[1] + reach * 0.6];
    const box = { left, top, right: left + size, bottom: top + size * 1.15 };
    const target = { kind: "event", id: mark.log.event } as const;
    const rule = (share: number): Shape => ({
      kind: "path",
      points: [0.27, 0.73].map((across): Point => [left + size * across, top + size * share]),
      stroke: "text-2",
      width: thin * 0.55,
    });
    layers.rings.push({
      kind: "box",
      box,
      radius: 1,
      fill: "surface",
      stroke: "text-2",
      width: thin * 0.55,
      target,
    });
    layers.marks.push(rule(0.38), rule(0.77));
    sheet.taken.push(box);
    if (frame.slide === undefined) continue;
    const font = { ...sheet.font(0.72, 500), isMono: true };
    const linesOf = (most: number) => [
      { text: `log: ${shortened(mark.log!.text, most)}`, fill: "text-2", font },
    ];
    const gap = Math.max(half, box.bottom - centre[1]) + em * 0.15;
    sheet.labels.push({
      lines: linesOf(lettersMax.whole),
      shorter: linesOf(lettersMax.short),
      // The first line, and one that the slide names, come before those that only stand at its steps.
      priority:
        mark.lead.id === mark.log.event || mark === first ? priorities.mainLogLine : priorities.logLine,
      isOptional: true,
      needsClearRoom: true,
      // It begins at its sign if it can, and otherwise ends as near to it as possible.
      places: (width, height) =>
        [centre[1] + gap, centre[1] - gap - height].flatMap((y) =>
          [left, centre[0] + em * 0.8, left + size - width, sheet.plot.right - width]
            .filter((x) => x >= sheet.plot.left - em && x <= centre[0] + em)
            .map((x): Point => [x, y]),
        ),
      target,
    });
  }
}
