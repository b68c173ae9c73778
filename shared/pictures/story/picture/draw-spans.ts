/** Draws the spans of an imported trace as bars on their lanes, each with its name, its duration and how it ended. */
import { priorities } from "./priorities.ts";
import type { SpanBar } from "../types.ts";
import { dimming } from "./dimming.ts";
import { radiusOf } from "./draw-marks.ts";
import { beside, either, level, type Places } from "./labels.ts";
import { type Box, type Look, middleOf, overlaps, type Point } from "../../drawing/shapes.ts";
import type { Sheet } from "./sheet.ts";
import { barBox, besideBar, insideBar, paintBar } from "./bar.ts";

export function drawSpans(sheet: Sheet): void {
  const called = new Map(
    sheet.story.arrows.filter(({ role }) => role === "call").map((arrow) => [arrow.from, arrow]),
  );
  const boxes: Box[] = [];
  for (const bar of dimming(sheet, sheet.story.spans, ({ marks }) => marks[0]!)) {
    const [point, span] = [sheet.pointOf(bar.marks[0]!), sheet.spanOf(bar)];
    if (point === null || span === null || bar.depth > (sheet.rows.spans?.depthMax ?? -1)) continue;
    const box = barBox(span, point[1], 2 * halfOf(sheet));
    boxes.push(box);
    sheet.lines.push([
      [box.left, point[1]],
      [box.right, point[1]],
    ]);
    const isCall = bar.isCall ?? called.has(bar.marks[0]!);
    drawSpan(sheet, bar, box, isCall);
    drawName(sheet, bar, box, point[1], isCall);
    if (bar.ending !== null && !bar.repeatsFailure && sheet.sees(bar.to!))
      drawEnding(sheet, bar, [span[1], point[1]], boxes);
  }
}

/** Words on a bar are taken for that bar's. */
const offBars =
  (places: Places, bars: readonly Box[]): Places =>
  (width, height) =>
    places(width, height).filter(
      ([left, top]) =>
        !bars.some((bar) => overlaps(bar, { left, top, right: left + width, bottom: top + height })),
    );

const hasFailed = ({ outcome }: SpanBar): boolean => outcome === "failed" || outcome === "no answer";

const halfOf = ({ rows }: Sheet): number => rows.spans!.step * 0.45;

const targetOf = ({ marks }: SpanBar) => ({ kind: "event", id: marks.at(-1)!.lead.id }) as const;

/** A call is hollow, because its process only waits. */
function drawSpan(sheet: Sheet, bar: SpanBar, box: Box, isCall: boolean): void {
  const tone = sheet.story.tones.get(bar.node)!;
  const paint = (look: Look) => paintBar(sheet, box, { ...look, target: targetOf(bar) }, 0.25);
  paint({ fill: "surface" });
  if (!isCall) paint(hasFailed(bar) ? { fill: "danger-soft" } : { fill: `${tone}-soft`, opacity: 0.6 });
  if (hasFailed(bar)) paint({ stroke: "danger", width: sheet.thin * 1.3 });
  else if (isCall) paint({ stroke: tone, width: sheet.thin * 0.8 });
}

/** The name of a call stands at its arrow. */
function drawName(sheet: Sheet, bar: SpanBar, box: Box, y: number, isCall: boolean): void {
  const { em, frame } = sheet;
  const text = [isCall ? null : bar.name, bar.duration].filter((part) => part !== null).join(" · ");
  if (text === "") return;
  const usual = sheet.font(Math.min(1.05, (halfOf(sheet) * 2) / em / 1.26), isCall ? 500 : 620);
  // Words that are a little too long for their bar are set smaller.
  const share = Math.min(1, (box.right - box.left - em * 1.4) / frame.measure(text, usual));
  const isInside =
    share === 1 || (share >= 0.8 && usual.size * share >= Math.max(13, frame.slide?.sizeMin ?? 0));
  const font = isInside ? { ...usual, size: usual.size * share } : usual;
  const inside = insideBar(box, [0, 0.5, 1, 0.25, 0.75], em * 0.7);
  const around = beside(middleOf(box), halfOf(sheet) + 1, bar.depth > 0);
  sheet.labels.push({
    lines: [{ text, fill: isCall ? "text-2" : "text", font }],
    priority: isInside ? priorities.spanInside : isCall ? priorities.request : priorities.spanOutside,
    places: isInside ? either(inside, around) : either(around, besideBar(box, em * 0.7)),
    target: targetOf(bar),
    isOptional: isCall,
    ...(isInside && { halo: null, onBar: y }),
  });
}

function drawEnding(sheet: Sheet, bar: SpanBar, end: Point, bars: readonly Box[]): void {
  const gap = Math.max(halfOf(sheet), radiusOf(sheet, bar.marks.at(-1)!)) + sheet.em * 0.2;
  // Arrows run between the lanes, so the outer side of a lane is free.
  const isTop = sheet.rows.rows[0]!.y === end[1];
  sheet.labels.push({
    lines: [{ text: bar.ending!, fill: hasFailed(bar) ? "danger" : "warning", font: sheet.font(1.15, 700) }],
    // The first failure is often the cause of the others.
    priority: priorities.spanEnding - end[0] / 1e5,
    places: offBars(either(beside(end, gap, !isTop), level([end], gap)), bars),
    target: targetOf(bar),
  });
}
