/** Draws the next strip of a story, as tight as its labels allow. */
import type { TimeMs } from "../../../ids.ts";
import { placeOf } from "../../story/axis.ts";
import { pictureOf } from "../../story/picture/picture.ts";
import type { Shape } from "../../drawing/shapes.ts";
import type { Focus, Frame } from "../../story/picture/sheet.ts";
import type { Story } from "../../story/types.ts";
import { drawContinued, drawGuides, drawNames, drawTimes, type Numbers, timesHeight } from "./edges.ts";
import { layOut, type Paper, roomOf, type Spacing } from "./layout.ts";
import { em } from "./sizes.ts";
import { drawCaptions, type StepCaption } from "./steps.ts";
import { type Strip, stripFrom } from "./strip.ts";

export interface Job {
  readonly story: Story;
  /** See strip-keys.ts. */
  readonly storyOfStrip: ((strip: Strip) => Story) | null;
  readonly paper: Paper;
  /** The notes and bookmarks of readers. */
  readonly notes: NonNullable<Frame["notes"]>;
  readonly captions: readonly StepCaption[];
  /** True if a short strip is stretched over the whole paper. */
  readonly fillsWidth?: boolean | undefined;
  /** Null when the session has no true times. */
  readonly timeText: ((at: TimeMs) => string) | null;
}

export interface DrawnStrip extends Strip {
  readonly shapes: readonly Shape[];
  readonly width: number;
  readonly height: number;
  /** The words for which there was no room. */
  readonly missing: readonly string[];
  /** Those of the strips before it, and its own. */
  readonly numbers: Numbers;
}

/** From tight to roomy: the least pixels for one unit of the axis, and the factor of the lanes' distance. */
const tries = [
  { unit: em * 1.55, air: 1 },
  { unit: em * 1.55, air: 1.35 },
  { unit: em * 2, air: 1 },
  { unit: em * 2.6, air: 1 },
  { unit: em * 2.6, air: 1.35 },
  { unit: em * 3.6, air: 1.35 },
  { unit: em * 5, air: 1.35 },
];
/** A short strip is stretched up to this unit. */
const unitMax = em * 3.6;
const fillingUnitMax = em * 12;
/** More room must be worth its paper: each further try counts like this many labels on a line, for each step. */
const tryCosts = { asLong: 0.015, shorter: 0.04 };

/** Nothing is selected, and nothing is pointed at. */
const focus: Focus = {
  selected: [],
  marked: new Set(),
  request: null,
  hasCones: false,
  slide: {
    stress: null,
    clocks: new Map(),
    cone: null,
    pair: null,
    next: null,
    cut: null,
    hidesVerdict: false,
  },
};

export function drawStripAfter(before: DrawnStrip | undefined, job: Job): DrawnStrip {
  let best: { drawn: DrawnStrip; cost: number } | null = null;
  let furthest = 0;
  for (const [rank, { unit, air }] of tries.entries()) {
    const stripOf = (story: Story) => stripFrom(story, before?.end ?? 0, roomOf(job.paper) / unit);
    const strip = stripOf(job.storyOfStrip?.(stripOf(job.story)) ?? job.story);
    furthest = Math.max(furthest, strip.end);
    const price = rank * (strip.end < furthest ? tryCosts.shorter : tryCosts.asLong);
    if (best !== null && best.cost <= price) continue;
    const numbers = new Map(before?.numbers);
    for (const id of strip.leaving.map(({ from }) => from.events[0]!.id))
      numbers.set(id, numbers.get(id) ?? numbers.size + 1);
    const spacing = job.fillsWidth
      ? { unitMax: fillingUnitMax, air, crops: false }
      : { unitMax: Math.max(unit, unitMax), air, crops: rank < 2 };
    const { crossings, ...drawn } = draw(strip, numbers, job, spacing);
    const cost = (drawn.missing.length * 8 + crossings) / Math.max(1, strip.columns.length) + price;
    if (best === null || cost < best.cost) best = { drawn, cost };
  }
  return best!.drawn;
}

function draw(strip: Strip, numbers: Numbers, job: Job, spacing: Spacing) {
  const { paper, timeText } = job;
  const { story, plot, rows, barBoxes, left, unit, px } = layOut(strip, paper, spacing);
  const notes = job.notes.filter(({ at, event }) => {
    const x = story.markOf.get(event ?? 0)?.x ?? placeOf(story.columns, at);
    return strip.from <= x && x < strip.to;
  });
  const size = { width: plot.right + em * 0.6, height: plot.bottom };
  const frame: Frame = {
    ...size,
    em,
    left,
    unit,
    notes,
    lanes: paper.lanes,
    measure: paper.measure,
    slide: { clients: [], sizeMin: em },
    paper: {
      plot,
      rows,
      px,
      drawEdges(sheet) {
        drawGuides(sheet, barBoxes);
        drawContinued(sheet, strip, numbers);
        return [...drawNames(sheet, paper), ...(timeText === null ? [] : drawTimes(sheet, strip, timeText))];
      },
    },
  };
  const { layers, missing, crossings } = pictureOf(story, frame, focus);
  const top = size.height + (timeText === null ? 0 : timesHeight);
  const captions = drawCaptions(job.captions, strip, { top, width: size.width, px }, paper);
  return {
    ...strip,
    width: size.width,
    height: top + captions.height,
    // The window also needs shapes that only take clicks.
    shapes: [...layers.flat(), ...captions.shapes].filter(
      ({ fill, stroke }) => (fill ?? stroke) !== undefined,
    ),
    missing: [
      ...missing,
      ...story.bars.filter((bar) => !rows.barY.has(bar)).map(({ text }) => text),
      ...story.spans.filter(({ depth }) => depth > rows.spans!.depthMax).map(({ name }) => name),
    ],
    crossings,
    numbers,
  };
}
