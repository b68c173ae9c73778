/**
 * The pages of a what-if: which part of which run each slide shows. Short runs are drawn whole, if possible above each
 * other. Of a long run, only the changed one is drawn, and only its rounds with the change or with an event that a
 * sentence names. A part is drawn on trial, and made shorter until its labels have room.
 */
import type { NodeId } from "../../../ids.ts";
import { kindOutcomeOf } from "../../../kinds/outcomes.ts";
import type { Side } from "../../../trace/compare/comparison.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import { fieldOf } from "../../../trace/typed.ts";
import type { Work } from "../../../work.ts";
import { withOtherEnds } from "../../story/chosen.ts";
import { gapToWay } from "../../story/picture/ties.ts";
import { sizeFor, slideWords } from "../draw-slide.ts";
import { type Canvas, sizeMin } from "../types.ts";
import { Excerpts } from "./excerpts.ts";
import { isFailedRequest } from "./failed-requests.ts";
import type { Outcome } from "./outcome.ts";
import { RunDiagram } from "./run-diagram.ts";
import { onBoth, type WhatIfRuns } from "./runs.ts";
import type { Scripts } from "./scripts.ts";

/** The columns of one run that a slide shows: from an index up to the one before `end`. */
export interface Part {
  readonly side: Side;
  readonly begin: number;
  readonly end: number;
  readonly isLast: boolean;
  /** The nodes whose messages are left out. */
  readonly bystanders: readonly NodeId[];
  readonly figure: RunDiagram;
}

/** The numbers of columns that are tried for a slide. */
const sizes = [20, 16, 13, 10, 7];
/** The most columns of a run that is drawn whole. The class can follow more of a diagram that it knows from the lesson. */
const wholeMax = { known: 26, unknown: 15 };
/** A class cannot follow more arrows in a part of a run. Around a crash, no arrow stands out to guide it. */
const arrowsMax = { usual: 17, aroundCrash: 14 };
/** Among more than three lanes, the messages that are not lost cross each other. */
const arrivalsMax = 11;
/** So few columns are drawn rather than skipped. */
const gapMax = 3;
/** A slide gives up or adds so many columns to leave one message less under way. */
const openCost = 6;

/** A deck knows neither its screen nor its font. These are usual ones. */
const screen: Canvas = { ...sizeFor(16, 9), measure: (text, { size }) => text.length * size * 0.53 };
/** A panel's heading, and its share of the slide's lower margin. */
const headingHeight = 44;
/** In font sizes: the least distance of two lanes, and the least unit of the axis. */
const least = { pitch: 2.7, unit: 0.95 };

/** `height`: the room below the words of the slide, which so many panels share. */
function fits({ figure }: Part, height: number, panels = 1): boolean {
  const canvas = { ...screen, height: height / panels - headingHeight };
  const { missing, strays, omissions, crossings, rows, unit, plot, labels, ways } = figure.draw(canvas, null);
  const pitch = (rows[1]?.y ?? Infinity) - rows[0]!.y;
  // Low cards become wide, and take the room of the lanes.
  const suitsHalf = pitch >= least.pitch * sizeMin && plot.right >= canvas.width * 0.7;
  // A picture leaves out the usual name of a message that has no room.
  const named = figure.story.arrows.filter(({ isOptional, label }) => isOptional === true && label !== null);
  const unnamed = named.filter(
    ({ from, label }) =>
      !labels.some(({ label: { way } }) => way?.part.from === from && way.part.label === label),
  );
  if (unnamed.length > (panels === 1 ? Math.floor(named.length / 8) : 0)) return false;
  // The fields of an algorithm's messages are its argument, so a slide is split before it loses them.
  const shortened = labels.filter(({ label: { way, lines } }) =>
    named.some(
      (arrow) =>
        arrow.from === way?.part.from && arrow.label === way.part.label && arrow.label !== lines[0]!.text,
    ),
  );
  if (panels === 1 && figure.story.look.messagesMatterAlike && unnamed.length * 2 + shortened.length > 1)
    return false;
  const onArrows = labels.filter(
    ({ label, box }) => label.about !== undefined && ways.some((way) => gapToWay(box, way) === 0),
  );
  const flaws = strays * 3 + (omissions + onArrows.length) * 2 + crossings;
  const isRoomy = unit >= least.unit * sizeMin && (panels === 1 || suitsHalf);
  return isRoomy && missing.length === 0 && flaws <= (panels === 1 ? 5 : 1);
}

function partOf(
  side: Side,
  run: Excerpts,
  begin = 0,
  end = run.count,
  isOpening = true,
  bystanders: readonly NodeId[] = [],
): Part {
  return {
    side,
    begin,
    end,
    isLast: run.lastOf(end) === run.count - 1,
    bystanders,
    figure: run.figureOf(begin, end, isOpening, bystanders),
  };
}

/** Where a slide about this event begins: with its round, and with as many of their causes as a third of a slide holds. */
function beginFor(run: Excerpts, event: RecordedEvent, shown: number, size: number): number {
  const index = run.indexOf(event);
  // A fault has no cause, but it needs something to come after.
  const anchor = event.node === labLane ? Math.max(0, index - 1) : index;
  const origins = run
    .originsOf(anchor)
    .filter(
      (origin, step) => index - origin < (run.isInFan(event) ? size / 5 : step === 0 ? size : size / 3),
    );
  const begin = origins.at(-1) ?? anchor;
  // The slide before has drawn the ends of its rounds.
  const next = Math.max(shown, Math.min(begin, run.lastOf(shown) + 1));
  return shown > 0 && begin - shown <= gapMax && index - shown < size ? next : Math.max(begin, shown);
}

/** Where it ends: behind as many needed events as possible, and where little is under way. */
function endFor(
  run: Excerpts,
  needed: readonly RecordedEvent[],
  { begin, size, endMin }: Record<"begin" | "size" | "endMin", number>,
): number {
  const ends = needed.map((event) => run.endFor(event)).sort((a, b) => a - b);
  const first = Math.max(begin + 1, ends[0]!, endMin);
  const scoreOf = (end: number) => {
    const useful = ends.findLast((each) => each <= end)!;
    return useful - (run.lastOf(end) - useful) / 2 - run.openAt(end) * openCost;
  };
  return Array.from({ length: size }, (_, step) => first + step)
    .filter((end) => end === first || (end <= run.count && run.lastOf(end) < begin + size))
    .map((end) => ({ end, score: scoreOf(end) }))
    .sort((a, b) => b.score - a.score)[0]!.end;
}

/** The parts of the changed run that have the needed events. Each is the largest that fits, or else the smallest. */
function* excerptsOf(
  run: Excerpts,
  scripts: Scripts,
  { must, may }: Record<"must" | "may", readonly RecordedEvent[]>,
  height: number,
  bystanders: readonly NodeId[],
): Work<Part[]> {
  const parts: Part[] = [];
  const change = run.indexOf(scripts.first);
  let needed = must
    .filter((event) => event.node === labLane || run.hasMark(event))
    .sort((a, b) => run.endFor(a) - run.endFor(b));
  while (needed.length > 0) {
    let part: Part | undefined;
    let best: Part | undefined;
    for (const size of sizes) {
      yield 1;
      // The class has seen the run up to the change, so that gives way first.
      if (parts.length === 0) needed = needed.filter((event) => run.indexOf(event) > change - size * 0.7);
      const begin = beginFor(run, needed[0]!, parts.at(-1)?.end ?? 0, size);
      // A slide that is half empty goes on to what else is named.
      const near = may.filter(
        (event) =>
          run.hasMark(event) &&
          run.endFor(event) > run.endFor(needed[0]!) &&
          run.endFor(event) < begin + size / 2,
      );
      const end = endFor(run, [...needed, ...near], { begin, size, endMin: run.endFor(scripts.first) });
      if (part?.begin === begin && part.end === end) continue;
      part = partOf("right", run, begin, end, parts.length === 0, bystanders);
      if (parts.length === 0) part.figure.divideAt(scripts.first);
      const { arrows, stubs } = part.figure.story;
      const most =
        parts.length === 0 && scripts.first.node === labLane ? arrowsMax.aroundCrash : arrowsMax.usual;
      const underWay = stubs.filter(({ fate }) => fate === "under way");
      const isTangled = part.figure.nodes.length > 3 && arrows.length + underWay.length > arrivalsMax;
      if (arrows.length + stubs.length > most || !fits(part, height)) continue;
      // A tangled part gives way only to one that is not tangled.
      if (best === undefined || !isTangled) best = part;
      if (!isTangled) break;
    }
    part = best ?? part;
    parts.push(part!);
    needed = needed.filter((event) => !isIn(part!, run, event));
  }
  return parts;
}

const isIn = ({ end, figure }: Part, run: Excerpts, event: RecordedEvent): boolean =>
  run.endFor(event) <= end || draws(figure, event);

export function draws(
  { story: { markOf, arrows, stubs, faults } }: RunDiagram,
  event: RecordedEvent,
): boolean {
  if (isFailedRequest(event)) return faults.some((fault) => fault.event === event.id);
  if (event.type !== "send") return markOf.has(event.id);
  const ends = [...arrows.map(({ to }) => to.events[0]!), ...stubs.flatMap(({ events }) => events)];
  return ends.some(({ message }) => message === event.message);
}

/** Whether a lesson that leaves out the leader has an election after all that the sentences name. */
function endsInElection({ scenario, right }: WhatIfRuns, named: readonly RecordedEvent[]): boolean {
  const campaign = right.eventLog.all.findLast((event) => fieldOf(event, "role") === "candidate");
  return (
    scenario.picture?.diagram?.roles === false &&
    campaign !== undefined &&
    named.every(({ id }) => id < campaign.id)
  );
}

/** The parts on each slide. `required`: the events that they must show besides the change. */
export function* pagesOf(
  runs: WhatIfRuns,
  scripts: Scripts,
  { kind, headline, text, events }: Outcome,
  required: readonly RecordedEvent[],
): Work<Part[][]> {
  const height = screen.height - slideWords({ kind: "what-if", caption: headline, text }, screen).below;
  const most = runs.scenario.picture?.diagram === undefined ? wholeMax.unknown : wholeMax.known;
  const mayBeWhole = !endsInElection(runs, [...scripts.hits, ...events]);
  const both = onBoth((side) => new Excerpts(runs[side].eventLog, scripts[side]));
  yield 1;
  if (mayBeWhole && Math.max(both.left.count, both.right.count) <= most) {
    const { left, right } = onBoth((side) => partOf(side, both[side]));
    RunDiagram.align({ left: left.figure, right: right.figure }, scripts.first);
    if (fits(right, height, 2) && fits(left, height, 2)) return [[left, right]];
  }
  yield 1;
  if (mayBeWhole && both.right.count <= most) {
    const whole = partOf("right", both.right);
    whole.figure.divideAt(scripts.first);
    if (fits(whole, height)) return [[whole]];
  }
  // The arrival of a late message needs no slide, unless a sentence names it.
  const ends = required.flatMap((event) =>
    scripts.hits.includes(event) ? [] : withOtherEnds(runs.right.eventLog, event),
  );
  const must = [...scripts.hits, ...ends, ...required.filter(isFailedRequest)];
  const bystanders = kindOutcomeOf(runs.scenario.cluster).bystandersOf?.(runs.right.eventLog, must) ?? [];
  // A figure has shown that the outcome stays. Only a diagram that is thinned out has room to repeat that.
  const isAside = kind === "same" && required !== events && bystanders.length === 0;
  const may = isAside ? [] : [...events, ...scripts.losses];
  return (yield* excerptsOf(both.right, scripts, { must, may }, height, bystanders)).map((part) => [part]);
}
