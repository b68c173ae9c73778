/** Draws the marks of a story with their labels, and the clocks of the selected ones. */
import { priorities } from "./priorities.ts";
import { detailOf } from "../../../events/typed.ts";
import { hintsLabel, inLines } from "../labels.ts";
import { shownClock } from "../numbering.ts";
import type { Mark } from "../types.ts";
import { versionText } from "../versions.ts";
import { isNumberedOnBand } from "./band-numbers.ts";
import { dimming } from "./dimming.ts";
import { saysAll } from "./draw-bars.ts";
import { stripeOf } from "./draw-lanes.ts";
import { beside, either, level, type Line, type Places } from "./labels.ts";
import { around, cross, onCircle, type Point, type Shape } from "../../drawing/shapes.ts";
import type { Sheet } from "./sheet.ts";
import { ringReach } from "./window-rows.ts";

/** A hint changes no lane, so it stays in the background. */
export const keepsHint = ({ lead }: Mark): boolean => lead.name === "hint-kept";

/** The bar of a span has the words of its start and its end. */
const labelOf = ({ label, isSpanEdge }: Mark): string | null => (isSpanEdge === true ? null : label);

/** A changed belief with its reason or its incarnation below its label. */
const isNotedBelief = ({ lead, note }: Mark): boolean => lead.op === "membership" && note !== undefined;

const hasNewValue = (mark: Mark): boolean =>
  mark.value !== null && mark.value.tone !== "value-old" && !keepsHint(mark);

function isHighlighted({ focus, story }: Sheet, mark: Mark): boolean {
  if (focus.slide !== undefined) return focus.slide.stress?.has(mark) ?? true;
  if (focus.selected.includes(mark) || focus.marked.has(mark)) return true;
  if (["discard", "failure", "start", "join"].includes(mark.kind)) return true;
  if (story.look.isStepwise)
    return mark.kind === "output" || (mark.kind === "action" && mark.events.length > 1);
  if (story.look.barsNameRequests) return hasNewValue(mark);
  if (mark.isSpanEdge === true) return false;
  if (keepsHint(mark)) return false;
  if (mark.lead.op === "membership")
    return story.key === null && detailOf(mark.lead, "member").status === "dead";
  if (story.key === null)
    return mark.label !== null && focus.selected.length === 0 && focus.marked.size === 0;
  return (
    hasNewValue(mark) || (mark.request !== null && mark.request === focus.request && mark.label !== null)
  );
}

const breaksProperty = ({ story }: Sheet, mark: Mark): boolean =>
  story.breaches.some(({ marks }) => marks.includes(mark));

function colourOf(sheet: Sheet, mark: Mark): string {
  const stressed = sheet.focus.slide?.stress?.get(mark);
  if (stressed !== undefined) return stressed;
  if (mark.kind === "discard" || mark.kind === "failure") return "danger";
  if (sheet.isSlide && detailOf(mark.lead, "reply").ok === false) return "danger";
  if (mark.kind === "start") return detailOf(mark.lead, "start").clock === "lost" ? "danger" : "text-2";
  const read = sheet.focus.selected.includes(mark)
    ? sheet.story.bars.find(({ answered }) => answered === mark)?.value
    : null;
  if (read != null && read.tone !== "value-old") return read.tone;
  return hasNewValue(mark) ? mark.value!.tone : isHighlighted(sheet, mark) ? "text" : "text-3";
}

/** Arrows end at this distance from the middle of a mark. */
export function radiusOf({ focus, em, rows, frame }: Sheet, mark: Mark): number {
  if (focus.selected.includes(mark)) return Math.min(em * ringReach, rows.pitch * 0.48);
  if (focus.marked.has(mark)) return Math.min(em * 0.8, rows.pitch * 0.42);
  if (focus.slide?.stress?.has(mark) === true) return em * (mark.kind === "step" ? 0.55 : 0.68);
  const most = Math.min(rows.pitch * 0.3, frame.unit * 0.5);
  return Math.max(
    2,
    Math.min(most, em * (mark.kind !== "step" ? 0.55 : labelOf(mark) === null ? 0.29 : 0.38)),
  );
}

/** In the window, a bar or a band says all about a real server's request, reply or role. Its mark needs no sign. */
export function isSaidBeside({ story, focus, rows }: Sheet, mark: Mark): boolean {
  if (story.look.bands !== "roles" || focus.slide !== undefined || mark.lead.type !== "local") return false;
  if (focus.selected.includes(mark) || focus.marked.has(mark)) return false;
  if (mark.label === null) return true;
  return rows.hasBarsAtLanes === true && story.bars.some((bar) => bar.asked === mark && rows.barY.has(bar));
}

/** The label of an arrival says what the node did, and so does its decision (./draw-decision.ts). */
const isToldByDecision = ({ focus }: Sheet, mark: Mark): boolean =>
  focus.decided?.mark === mark &&
  !focus.selected.includes(mark) &&
  mark.events[0]!.type === "receive" &&
  mark.kind !== "output" &&
  mark.note === undefined;

export function drawMarks(sheet: Sheet): void {
  const { focus, layers, em, thin } = sheet;
  const withBar = new Set(
    sheet.story.bars.filter((bar) => sheet.rows.barY.has(bar)).map(({ asked }) => asked),
  );
  for (const mark of dimming(sheet, sheet.story.marks, (each) => each)) {
    const centre = sheet.pointOf(mark);
    if (centre === null || !sheet.sees(mark.x)) continue;
    const [radius, colour] = [radiusOf(sheet, mark), colourOf(sheet, mark)];
    const [isSelected, isMarked] = [focus.selected.includes(mark), focus.marked.has(mark)];
    const target = { kind: "event", id: mark.lead.id } as const;
    if (isSelected || isMarked)
      layers.rings.push({
        kind: "circle",
        centre,
        radius,
        fill: "surface",
        stroke: isSelected ? colour : breaksProperty(sheet, mark) ? "danger" : "accent",
        width: thin * 1.7,
      });
    const size = isSelected || isMarked ? radius * 0.52 : radius;
    if (!isSaidBeside(sheet, mark)) layers.marks.push(...signOf(mark, centre, size, colour, thin));
    // The pointer finds a small mark too.
    layers.marks.push({
      kind: "circle",
      centre,
      radius: Math.max(radius, Math.min(em * 0.9, sheet.frame.unit * 0.5)),
      target,
    });
    if (isSaidBeside(sheet, mark)) continue;
    // In a compact picture, labels come close enough to touch the points of a star.
    const isPointed = mark.kind === "output" && sheet.frame.slide?.isCompact === true;
    sheet.taken.push(around(centre, Math.max(radius, isPointed ? size * starReach : 0) + 1));
    if (focus.slide !== undefined) {
      labelOnSlide(sheet, mark, centre, radius, { colour, hasBar: withBar.has(mark) && !isMarked });
      continue;
    }
    if (isToldByDecision(sheet, mark)) continue;
    const lines = linesOf(sheet, mark, colour);
    if (lines.length === 0 || (sheet.story.look.barsNameRequests && withBar.has(mark) && !isSelected))
      continue;
    const distance = Math.max(radius, sheet.half) + em * 0.15;
    const places = either(
      // The gap in its lane has room for the lines of a restart.
      ...(mark.kind === "start" && mark.note !== undefined ? [before(centre, distance + em * 0.2)] : []),
      beside(centre, distance),
      beside(centre, Math.max(radius + 1, sheet.rows.rowOf.get(mark.node)!.reach ?? 0) + em * 0.1),
      ...(isSelected ? [level([centre], distance)] : []),
      // Beside the lanes of real servers lie bars and arrowheads.
      ...(sheet.rows.hasBarsAtLanes === true ? [beside(centre, distance + em * 0.7)] : []),
    );
    const priority = isSelected
      ? priorities.selected
      : isMarked
        ? priorities.markedEvent
        : isHighlighted(sheet, mark)
          ? priorities.highlightedEvent
          : withBar.has(mark)
            ? priorities.eventWithBar
            : priorities.event;
    // Among equals, the latest label matters most.
    sheet.labels.push({
      lines,
      ...(isNotedBelief(mark) && { shorter: lines.slice(0, 1), prefersWhole: true }),
      priority: priority + centre[0] / 1e5,
      places,
      target,
      anchor: centre,
      fences: sheet.fencesOf(mark.node),
      // The sentence of a mistake is wider than the room between two marks.
      ...(noteLines(mark).length < 2 && { about: centre }),
    });
  }
}

const before =
  ([x, y]: Point, gap: number): Places =>
  (width, height) =>
    [0.5, 0.2, 0.8].map((share) => [x - gap - width, y - height * share]);

/** Whether the band that begins at a mark has the mark's words already. */
const isOnBand = ({ labels }: Sheet, { label, value }: Mark, [, y]: Point): boolean =>
  label === value?.text && labels.some(({ onBar, lines }) => onBar === y && lines[0]!.text === label);

/** Every label of a slide must find a place, so it may stand further away. A clock joins it, or takes the other side of the lane. */
function labelOnSlide(
  sheet: Sheet,
  mark: Mark,
  centre: Point,
  radius: number,
  { colour, hasBar }: { readonly colour: string; readonly hasBar: boolean },
): void {
  const { em, story, rows } = sheet;
  const { stress, clocks, clockTones, isSketch } = sheet.focus.slide!;
  const isStressed = stress?.has(mark) === true;
  const isFaint = stress !== null && !isStressed;
  const label = labelOf(mark);
  const fill = colour === "text-3" || colour === "faint" ? "text-2" : colour;
  const lines = [
    ...(label === null || hasBar || (isFaint && isOnBand(sheet, mark, centre))
      ? []
      : [
          {
            text: label,
            fill,
            font: isStressed ? sheet.font(1.25, 700) : sheet.font(1.05, stress === null ? 650 : 500),
          },
        ]),
    ...noteLines(mark).map((text) => ({ text, fill, font: sheet.font(1, isStressed ? 550 : 450) })),
  ];
  const stripes = Math.max(
    0,
    ...story.bands.flatMap(({ node, values }) => (node === mark.node ? values.length : [])),
  );
  const hasRole = sheet.isSlide && story.roles.some(({ node }) => node === mark.node);
  const gap =
    Math.max(
      radius,
      hasRole ? sheet.half + em * 0.1 : 0,
      rows.rowOf.get(mark.node)!.reach ?? 0,
      stripes === 0 ? 0 : (stripeOf(sheet, stripes) * Math.min(3, stripes)) / 2,
    ) +
    em * 0.2;
  const isLast = centre[1] === rows.rows.at(-1)!.y && rows.rows.length > 1;
  // Further away, a label must still be nearer to its own lane than to the next.
  const distances = rows.pitch > gap * 2 + em * 4 ? [gap, gap + em * 1.3] : [gap];
  const places = either(...distances.map((distance) => beside(centre, distance, isLast)));
  const common = {
    target: { kind: "event", id: mark.lead.id },
    about: centre,
    anchor: centre,
    places,
  } as const;
  const clock = clocks.get(mark);
  const font = { ...sheet.font(isStressed ? 1.15 : 0.95, isStressed ? 700 : 500), isMono: true };
  const clockLines =
    clock === undefined ? [] : [{ text: clock, fill: clockTones?.get(mark) ?? "accent", font }];
  if (isSketch === true && clock !== undefined && lines.length > 0) {
    // Between lanes that are close together there is room for one line only.
    const isLow = rows.pitch < em * 3.4;
    sheet.labels.push({
      ...common,
      lines: isLow ? [{ ...lines[0]!, text: `${label} ${clock}` }] : [...lines, ...clockLines],
      margin: em * 0.5,
      priority: isStressed ? priorities.selected : priorities.markedEvent,
    });
    return;
  }
  if (lines.length > 0)
    sheet.labels.push({
      ...common,
      lines,
      priority: isStressed ? priorities.selected : priorities.highlightedEvent,
    });
  if (clock === undefined) return;
  sheet.labels.push({
    ...common,
    lines: clockLines,
    priority: isStressed || sheet.focus.selected.includes(mark) ? priorities.selectedClock : priorities.clock,
  });
}

const starReach = 1.4;
const star = Array.from({ length: 10 }, (_, index) =>
  onCircle([0, 0], index % 2 === 0 ? starReach : 0.65, index / 10),
);

/** The sentence of a mistake needs several lines. */
const noteLines = ({ note = "", kind }: Mark): readonly string[] =>
  kind === "failure" ? inLines(note, 55).slice(0, 4) : note.split("\n").filter((line) => line !== "");

export function signOf(
  { kind }: Pick<Mark, "kind">,
  centre: Point,
  radius: number,
  colour: string,
  thin: number,
): Shape[] {
  const [x, y] = centre;
  const corners = (...points: readonly Point[]): Shape[] => [
    {
      kind: "path",
      points: points.map(([dx, dy]) => [x + dx * radius, y + dy * radius]),
      isClosed: true,
      fill: colour,
    },
  ];
  if (kind === "output") return corners(...star);
  if (kind === "timer") return corners([0, -1], [0.85, 0], [0, 1], [-0.85, 0]);
  if (kind === "write" || kind === "action") return corners([0, -1.1], [1.1, 0.85], [-1.1, 0.85]);
  if (kind === "start" || kind === "join") return corners([-0.8, -1], [1, 0], [-0.8, 1]);
  if (kind === "discard" || kind === "failure")
    return cross(centre, radius * 0.85, { stroke: colour, width: thin * 1.9 });
  if (kind === "read")
    return [
      { kind: "circle", centre, radius: radius * 0.8, fill: "surface", stroke: colour, width: thin * 1.7 },
    ];
  return [{ kind: "circle", centre, radius, fill: colour }];
}

function linesOf(sheet: Sheet, mark: Mark, fill: string): Line[] {
  const { story, focus, em } = sheet;
  const isSelected = focus.selected.includes(mark);
  const answer = story.bars.find(({ answered }) => answered === mark);
  const own = labelOf(mark);
  const bar = own === null ? answer : story.bars.find(({ asked }) => asked === mark);
  const hasBar = bar !== undefined && sheet.rows.barY.has(bar);
  const words = own ?? (isSelected || (focus.marked.has(mark) && !hasBar) ? (answer?.text ?? null) : null);
  const text = bar !== undefined && saysAll(sheet, bar) ? hintsLabel(mark.events) : words;
  const font = isSelected
    ? sheet.font(1.3, 700)
    : isHighlighted(sheet, mark)
      ? sheet.font(1.15, 650)
      : sheet.font(1.05, isNotedBelief(mark) ? 600 : 450);
  const phrase = [
    ...(text === null ? [] : [{ text, fill, font }]),
    ...noteLines(mark).map((line) => ({
      text: line,
      fill,
      font: mark.kind === "start" || isNotedBelief(mark) ? sheet.font(1, 450) : sheet.font(1.05, 550),
    })),
  ];
  const version = isSelected && mark.value && !isNumberedOnBand(sheet, mark.value) ? mark.value : null;
  const numbered = version && versionText(story, version);
  if (numbered !== null) phrase.push({ text: numbered, fill, font: sheet.font(1, 450) });
  if (!isSelected || !story.look.hasClocks) return phrase;
  const clock = shownClock(story, focus.selected, mark);
  const clockFont = clock.isOwn ? sheet.font(1.3, 700) : { size: em * 1.08, weight: 500, isMono: true };
  // Between lanes that are close together there is room for one line only.
  if (text !== null && sheet.rows.pitch < em * 3)
    return [{ text: `${text} ${clock.text}`, fill, font: sheet.font(1.1, 650) }];
  return [...phrase, { text: clock.text, fill, font: clockFont }];
}
