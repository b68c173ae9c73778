/** Draws the clients' requests as bars above the lanes, each with its outcome inside. */
import { priorities } from "./priorities.ts";
import { isRequest } from "../../../trace/clients/requests.ts";
import type { Bar } from "../types.ts";
import { barFont, fitsBar, spanOfBar, withQuorum, wordsBeside } from "./bar-rows.ts";
import { drawClients } from "./draw-clients.ts";
import { beside, either } from "./labels.ts";
import { type Box, middleOf, type Target } from "../../drawing/shapes.ts";
import { dimming } from "./dimming.ts";
import type { Sheet } from "./sheet.ts";
import { centredText, textAt } from "../../drawing/text.ts";
import { barBox, besideBar, drawTie, fittingText, paintBar } from "./bar.ts";

function coloursOf({ outcome, value }: Bar, isAsked: boolean): readonly [strong: string, soft: string] {
  if (outcome === "failed") return ["danger", "danger-soft"];
  if (value !== null && value.tone !== "value-old") return [value.tone, `${value.tone}-soft`];
  return [isAsked ? "text" : "text-3", "surface-2"];
}

/** Whether a bar in the row of the clients has room for its request and its outcome. Its marks then need no words. */
export function saysAll(sheet: Sheet, bar: Bar): boolean {
  const laid = sheet.rows.bars?.get(bar);
  return laid !== undefined && (laid.beside !== null || fitsBar(sheet, bar.text, laid.right - laid.left));
}

/** What a click on a bar selects. One step may answer several requests, and it stands for only one of them. */
const eventOf = ({ request, asked, answered }: Bar): number =>
  (answered !== null && (answered.lead.request ?? request) === request ? answered : asked).lead.id;

export function drawBars(sheet: Sheet): void {
  const { em, rows, thin, focus } = sheet;
  if (focus.slide !== undefined) return drawClients(sheet);
  const { barsNameRequests, clientsAtNodes } = sheet.story.look;
  for (const [bar, y] of dimming(sheet, rows.barY, ([{ asked }]) => asked)) {
    const span = spanOfBar(sheet, bar);
    if (span === null) continue;
    const [left, right] = span;
    const isAtLane = rows.hasBarsAtLanes === true;
    // The end of a bar that has nearly left the picture has no room for words.
    if (clientsAtNodes && !sheet.sees(bar.from) && !fitsBar(sheet, bar.text, right - left)) continue;
    const isAsked =
      bar.request === focus.request ||
      bar.asked === sheet.story.marks.findLast(({ lead }) => isRequest(lead));
    const [strong, soft] = coloursOf(bar, isAsked);
    const box = barBox(span, y, rows.barHeight);
    const target = { kind: "event", id: eventOf(bar) } as const;
    paintBar(sheet, box, {
      fill: soft,
      stroke: isAsked || strong !== "text-3" ? strong : "faint",
      width: thin * (isAsked ? 1.5 : 0.9),
      target,
      ...(bar.outcome === "open" && { dash: [em * 0.4, em * 0.3] }),
    });
    // Dotted lines lead to the steps that took the request and answered it.
    const isWhole = saysAll(sheet, bar);
    const isAnswerMeant = isAsked || (isWhole && focus.selected.some((mark) => mark === bar.answered));
    const joined = isAnswerMeant ? [bar.asked, bar.answered] : barsNameRequests || isWhole ? [bar.asked] : [];
    for (const mark of isAtLane ? [] : new Set(joined)) {
      const isHidden = mark === null || !sheet.sees(mark.x) || (focus.selected.includes(mark) && !isWhole);
      const point = isHidden ? null : sheet.pointOf(mark);
      if (point !== null) drawTie(sheet, box, point, { stroke: "text-3", width: thin * 0.9 });
    }
    sheet.taken.push(box);
    if (clientsAtNodes) nameOperation(sheet, bar, box, { fill: strong, halo: soft, target });
    else nameRequest(sheet, bar, box, { fill: strong, target }, isAsked);
  }
}

/** The request that somebody looks at also tells its quorum, if there is room. */
function nameRequest(
  sheet: Sheet,
  bar: Bar,
  box: Box,
  look: { readonly fill: string; readonly target: Target },
  isAsked: boolean,
): void {
  const { em, frame, rows } = sheet;
  const { left, right } = box;
  const anchor = middleOf(box);
  const font = barFont(em);
  const full = withQuorum(bar);
  const outside = rows.bars?.get(bar)?.beside ?? null;
  const inside = isAsked && fitsBar(sheet, full, right - left) ? full : bar.text;
  const text = outside === null ? inside : wordsBeside(sheet, bar);
  if (!saysAll(sheet, bar)) {
    const places = besideBar(box, em * 0.4);
    const priority = isAsked || bar.outcome === "failed" ? priorities.askedRequest : priorities.request;
    sheet.labels.push({
      lines: [{ text, font, fill: look.fill }],
      priority,
      places,
      anchor,
      target: look.target,
    });
    return;
  }
  // In large type, the words may be wider than the picture.
  const room = outside === null ? Infinity : sheet.plot.right - outside;
  const fitted = { ...font, size: font.size * Math.min(1, room / frame.measure(text, font)) };
  const width = frame.measure(text, fitted);
  const x = outside ?? (left + right - width) / 2;
  sheet.layers.marks.push(
    textAt([x, anchor[1]], { text, font: fitted, ...look, ...(outside !== null && { halo: "surface" }) }),
  );
  sheet.taken.push({ ...box, left: x, right: x + width });
}

/** "put x = 5: timed out (via B)", and ever shorter forms of it. */
function wordsOf({ text, result, outcome, asked }: Bar): string[] {
  const request = asked.label!;
  if (outcome === "open") return [text, `${request}…`];
  if (result === undefined) return [text, text];
  const [verb] = request.split(" ");
  return [text, `${request}: ${result}`, ...(outcome === "failed" ? [`${verb}: ${result}`] : [])];
}

/** The bar of a real server's client always has its words: in smaller type, in a shorter form, or beside it. */
function nameOperation(
  sheet: Sheet,
  bar: Bar,
  box: Box,
  look: { readonly fill: string; readonly halo: string; readonly target: Target },
): void {
  const { em, frame, rows } = sheet;
  const anchor = middleOf(box);
  const texts = wordsOf(bar);
  const fonts = [1.2, 1.1, 0.9].map((scale) => sheet.font(Math.min(scale, rows.barHeight / em / 1.3), 650));
  const line = fittingText(sheet, texts, fonts, box.right - box.left - em * 0.4);
  if (line !== undefined) {
    sheet.layers.marks.push(centredText(anchor, { ...line, ...look }, frame.measure));
    return;
  }
  sheet.labels.push({
    lines: [{ text: texts[1]!, font: barFont(em), fill: look.fill }],
    anchor,
    priority: priorities.operation,
    places: either(besideBar(box, em * 0.3), beside(anchor, rows.barHeight / 2 + 1)),
    target: look.target,
  });
}
