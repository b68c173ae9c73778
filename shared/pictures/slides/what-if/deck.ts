/** The slides of a what-if: the original run above the changed one, at one scale. A long story takes several. */
import type { Source } from "../../../contract/source.ts";
import type { WhatIf } from "../../../scenario/schema/what-if.ts";
import { listed } from "../../../text/listed.ts";
import { plural } from "../../../text/phrases.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import type { Work } from "../../../work.ts";
import { type Both, type Side, sides } from "../../../trace/compare/comparison.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { moved, type Shape } from "../../drawing/shapes.ts";
import type { Mark } from "../../story/types.ts";
import { Diagram, type DrawnDiagram } from "../diagram/diagram.ts";
import type { Script } from "../diagram/script.ts";
import { tell } from "../diagram/story.ts";
import { panelsOf } from "../figures.ts";
import { movedHandle } from "../handles.ts";
import { Moments, Run } from "../shot.ts";
import { type Canvas, type Deck, type Panel, sizeMin, type Slide } from "../types.ts";
import { describeWhatIf, hitBy } from "./aims.ts";
import { type Outcome, outcomeOf } from "./outcome.ts";
import { playingWhatIfs, whatIfFile, type WhatIfRuns } from "./runs.ts";
import { onBoth, type Scripts, scriptsOf } from "./scripts.ts";

export interface WhatIfDeck {
  readonly runs: WhatIfRuns;
  readonly outcome: Outcome;
  readonly deck: Deck;
  /** The text of a scenario with the changed run. */
  file(): string;
}

/** More marks than these cannot be told apart on half a slide. */
const marksMax = 22;
/** If the story needs several slides, the first one has at most so many marks before the difference. */
const marksBefore = 8;
/** A longer story goes from its first slides straight to its last one. */
const slidesMax = 5;

/** The marks of one run that a slide shows: from an index up to the one before `end`. */
interface Part {
  readonly begin: number;
  readonly end: number;
}

function partsOf(count: number, begin: number, slides: number): Part[] {
  const needed = Math.max(1, Math.ceil((count - begin) / marksMax));
  const size = needed > slides ? marksMax : Math.ceil((count - begin) / needed);
  return Array.from({ length: slides }, (_, slide) => {
    // The run that has ended first stays as it is.
    const first = begin + Math.min(slide, needed - 1) * size;
    const isCut = needed > slides && slide === slides - 1;
    return isCut ? { begin: count - size, end: count } : { begin: first, end: Math.min(count, first + size) };
  });
}

const nameOf = (runs: WhatIfRuns, side: Side): string =>
  side === "left" ? "The lesson's run" : questionOf(runs);

/** Says what a slide leaves out of one run. `count`: the number of its marks. */
function remarksOn(parts: readonly Part[], slide: number, count: number): string[] {
  const [part, last] = [parts[slide]!, parts[slide - 1]];
  const skipped = part.begin - (last?.end ?? 0);
  return [
    ...(skipped > 0 ? [`after ${plural(skipped, "step")} not drawn`] : []),
    ...(last === undefined || skipped > 0 ? [] : [skipped === 0 ? "continued" : "it has ended"]),
    ...(part.end < count ? ["more on the next slide"] : []),
  ];
}

interface Marking {
  readonly isChanged: boolean;
  /** The send or the kill behind which the runs differ. Null when it is on an earlier slide. */
  readonly split: RecordedEvent | null;
  readonly other: () => Diagram;
}

/** The height of the words above the changed run. */
const wordsHeight = 22;
/** On the axis: the distance of the line from the last column before a crash, and from the first of all. */
const [behind, ahead] = [0.3, -0.8];

/** The diagram of one run of a what-if: at the scale of the other run, and with a line at their first difference. */
class MarkedDiagram extends Diagram {
  readonly #marking: Marking;

  constructor(eventLog: EventLog, script: Script, marking: Marking) {
    super(eventLog, script);
    this.#marking = marking;
  }

  override draw(canvas: Canvas, selected: number | null): DrawnDiagram {
    const { isChanged, split, other } = this.#marking;
    const top = isChanged && split !== null ? wordsHeight : 0;
    const drawn = this.drawBeside(other(), { ...canvas, height: canvas.height - top }, selected);
    const [ground = [], ...layers] = drawn.layers.map((layer) =>
      layer.map((shape) => moved(shape, [0, top])),
    );
    const line = split === null ? [] : lineAt(drawn.px(this.#placeOf(split)), canvas, isChanged);
    const handles = (drawn.handles ?? []).map((handle) => movedHandle(handle, [0, top]));
    return { ...drawn, layers: [ground, line, ...layers], handles };
  }

  #placeOf(split: RecordedEvent): number {
    const { markOf, columns } = this.story;
    const before = columns.findLast((column) => timeOrder(column, split) < 0);
    const sender = split.node === labLane ? undefined : markOf.get(split.id);
    return sender?.x ?? (before === undefined ? ahead : before.x + behind);
  }
}

function lineAt(x: number, { width, height, measure }: Canvas, hasWords: boolean): Shape[] {
  const [text, font] = ["first difference", { size: sizeMin, weight: 650 }];
  const left = x + 8 + measure(text, font) < width ? x + 8 : x - 8 - measure(text, font);
  const points = [4, height - 4].map((y) => [x, y] as const);
  return [
    { kind: "path", points, stroke: "accent", width: 2, dash: [6, 6] },
    ...(hasWords ? [{ kind: "text", at: [left, 15], text, font, fill: "accent" } as const] : []),
  ];
}

/** The two panels of each slide. */
function* diagramsOf(runs: WhatIfRuns, scripts: Scripts): Work<Panel[][]> {
  const marks = onBoth((side) => tell(runs[side].eventLog, scripts[side]).marks);
  const moments = onBoth((side) => new Moments(runs[side].eventLog));
  const most = Math.max(marks.left.length, marks.right.length);
  const isEarlier = ({ events }: Mark) => timeOrder(events[0]!, scripts.first) <= 0;
  const begin = most <= marksMax ? 0 : Math.max(0, marks.right.filter(isEarlier).length - marksBefore);
  const count = Math.min(slidesMax, Math.max(1, Math.ceil((most - begin) / marksMax)));
  const parts = onBoth((side) => partsOf(marks[side].length, begin, count));
  const opening = begin === 0 ? scripts.right.from! : marks.right[begin]!.events[0]!;
  const slides: Panel[][] = [];
  for (let slide = 0; slide < count; slide++) {
    yield 1;
    const panels: Both<Panel & { figure: Diagram }> = onBoth((side) => {
      const [part, all, isChanged] = [parts[side][slide]!, marks[side], side === "right"];
      const eventLog = moments[side].until(part.end < all.length ? all[part.end - 1]!.events[0] : undefined);
      const from = part.begin === begin ? opening : all[part.begin]!.events[0]!;
      const split = part.begin === begin ? scripts.first : null;
      const other = () => panels[isChanged ? "left" : "right"].figure;
      const figure = new MarkedDiagram(
        eventLog,
        { ...scripts[side], whole: eventLog, from },
        { isChanged, split, other },
      );
      const remarks = remarksOn(parts[side], slide, all.length);
      if (scripts.undrawn > 0) remarks.push(`without ${plural(scripts.undrawn, "node")}`);
      const heading = `${nameOf(runs, side)}${remarks.length === 0 ? "" : `: ${remarks.join(", ")}`}`;
      return { heading, figure, isChanged };
    });
    slides.push([panels.left, panels.right]);
  }
  return slides;
}

/** A lesson's own figures, such as Raft's logs, at the end of both runs. They have none of the author's words. */
function figuresOf(runs: WhatIfRuns): Panel[][] {
  const { scenario } = runs;
  const { diagram: _, ...figures } = scenario.picture ?? {};
  return Object.entries(figures).map(([name, options]) =>
    sides.map((side) => {
      const { eventLog } = runs[side];
      const { start } = new Run(scenario, eventLog);
      const shot = { scenario, eventLog, whole: eventLog, start, look: [], labelled: () => undefined };
      const { figure } = panelsOf({ [name]: options }, undefined, shot)[0]!;
      return { heading: `${nameOf(runs, side)}: at its end`, figure, isChanged: side === "right" };
    }),
  );
}

function questionOf({ scenario, whatIfs, right }: WhatIfRuns): string {
  const met = whatIfs.filter((whatIf) => hitBy(right.eventLog, whatIf) !== undefined);
  return `What if ${listed(met.map((whatIf) => describeWhatIf(whatIf, scenario, right.eventLog)))}`;
}

/** `recorded`: the run that the slides show. Throws an error with a sentence when there is no such what-if. */
export function* whatIfDeck(
  source: Source,
  recorded: EventLog,
  whatIfs: readonly WhatIf[],
): Work<WhatIfDeck> {
  const runs = yield* playingWhatIfs(source, recorded, whatIfs);
  const scripts = yield* scriptsOf(runs);
  yield 1;
  const outcome = outcomeOf(runs);
  const { headline: caption, text } = outcome;
  const slides = [...(yield* diagramsOf(runs, scripts)), ...figuresOf(runs)].map((panels): Slide => ({
    kind: "what-if",
    caption,
    text,
    events: [],
    at: null,
    panels: () => panels,
  }));
  // The name of a lesson waits for its answer. Its summary need not be true of the changed run.
  const title = `In the lesson: ${runs.scenario.summary ?? runs.scenario.name}`;
  const deck = { title, notes: null, choices: [], right: null, slides, problems: [] };
  return { runs, outcome, deck, file: () => whatIfFile(runs) };
}
