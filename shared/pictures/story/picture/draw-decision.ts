/** Writes what a node has decided, such as "keeps both", at the mark of that step. */
import { shortened } from "../labels.ts";
import { radiusOf } from "./draw-marks.ts";
import { beside, either, level } from "./labels.ts";
import { priorities } from "./priorities.ts";
import type { Sheet } from "./sheet.ts";

const lettersMax = 36;

export function drawDecision(sheet: Sheet): void {
  const { decided } = sheet.focus;
  if (decided === undefined) return;
  const { mark, action } = decided;
  const centre = sheet.pointOf(mark);
  if (centre === null || !sheet.sees(mark.x)) return;
  const { em, half, rows } = sheet;
  const near = Math.max(radiusOf(sheet, mark), half) + em * 0.15;
  const far = Math.max(near, rows.rowOf.get(mark.node)!.reach ?? 0) + em * 0.3;
  // It has no anchor, so the lanes do not move apart for it. The panel of the step says the same.
  sheet.labels.push({
    lines: [{ text: shortened(action, lettersMax), fill: "text", font: sheet.font(1.05, 700) }],
    priority: priorities.decision,
    places: either(beside(centre, near, true), beside(centre, far, true), level([centre], near)),
    target: { kind: "event", id: mark.lead.id },
    isOptional: true,
  });
}
