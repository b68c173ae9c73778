/** The diagrams of one result of a what-if. They show the change, the reason and the result, and then end. */
import type { RecordedEvent } from "../../../events/event.ts";
import { timeOrder } from "../../../trace/event-log.ts";
import type { Diagram } from "../diagram/diagram.ts";
import { eventsOfRow, withChains } from "./chains.ts";
import type { Row } from "./comparison.ts";
import { marksMax, Steps, type Stretch } from "./diagrams.ts";
import { changesIn, type Drawing, scriptFor } from "./script.ts";

/** The messages in the chain that leads to a result. An election with a pre-vote has four. */
const chainMax = 4;
/** A late message is drawn up to its arrival if that is at most so many steps behind the end. */
const arrivalStepsMax = 2;
/** The steps that follow the change in a diagram that has neither the reason nor the result. */
const sequelSteps = 7;
/** Half a slide has room for so many lanes and marks. */
const halfSlideMax = { lanes: 2, marks: 8 };

/** What the words of a slide speak of: its reason, or its result. */
export interface Subject {
  /** In order. The last one must be drawn, and the others are if they have room. */
  readonly events: readonly RecordedEvent[];
  /** The headline of a further slide that ends with it. */
  readonly sentence: string;
}

export interface ResultDiagram extends Stretch {
  /** Those whose last events it shows. */
  readonly subjects: readonly Subject[];
}

const fits = (indexes: readonly number[]): boolean => Math.max(...indexes) - Math.min(...indexes) < marksMax;

/** With as many of the wishes as have room. */
const withWishes = (needed: readonly number[], wishes: readonly (readonly number[])[]): readonly number[] =>
  wishes.reduce((all, wish) => (fits([...all, ...wish]) ? [...all, ...wish] : all), needed);

/** One diagram, unless the subjects are too far from the change. The first of the rows stands out. */
export function resultDiagrams(
  drawing: Drawing,
  rows: readonly Row[],
  subjects: readonly Subject[],
): ResultDiagram[] {
  const { run } = drawing;
  const { eventLog } = run;
  const hits = [...changesIn(drawing).keys()].sort(timeOrder);
  const from = [run.start, ...withChains(run, hits, 0)].sort(timeOrder)[0]!;
  const script = { ...scriptFor(drawing, rows), from };
  const steps = new Steps(run, script);
  const indexesOf = (events: readonly RecordedEvent[]) => events.map((event) => steps.indexOf(event));
  const endOf = ({ events }: Subject) => steps.indexOf(events.at(-1)!);
  const messages = hits.flatMap(({ message }) => message ?? []);
  const losses = indexesOf(messages.flatMap((message) => eventLog.lost(message) ?? []));
  const arrivals = indexesOf(messages.flatMap((message) => eventLog.receives(message)));
  const hit = steps.indexOf(hits[0]!);
  const told = subjects.filter(({ events }) => events.length > 0).sort((a, b) => endOf(a) - endOf(b));

  // Clocks count the drawn events, so a later part of the run would have other numbers than the lesson.
  const isWhole = script.clocks !== undefined;
  const groups = [[hit]];
  for (const end of told.map(endOf).filter((index) => index > hit)) {
    if (isWhole || fits([...groups.at(-1)!, end])) groups.at(-1)!.push(end);
    else groups.push([end]);
  }

  return groups.map((needed, place) => {
    const sequel = needed.length === 1 && place === 0 ? [hit + sequelSteps] : [];
    const changes = [...indexesOf(hits), ...losses, ...sequel].map((index) => [index]);
    const end = Math.max(...withWishes(needed, changes));
    const near = arrivals.filter((index) => index <= end + arrivalStepsMax);
    const last = Math.min(steps.firsts.length - 1, Math.max(...withWishes([...needed, end], [near])));
    const own = told.filter((subject) => endOf(subject) <= last);
    const causes = [
      ...own.map((subject) => [endOf(subject)]),
      ...own.map(({ events }) => indexesOf(withChains(run, events, 1))),
      ...(place === 0 ? [indexesOf(withChains(run, hits.slice(0, 1), 1)), [Math.max(0, hit - 1)]] : []),
      ...own.map(({ events }) => indexesOf(withChains(run, events, chainMax))),
      [0],
    ];
    const first = isWhole ? 0 : Math.min(...withWishes([...needed, last], causes));
    return {
      ...steps.stretch(first, last, place === groups.length - 1),
      subjects: own.filter((subject) => endOf(subject) >= first),
    };
  });
}

const fitsHalfSlide = ({ nodes, story, cards }: Diagram): boolean =>
  nodes.length <= halfSlideMax.lanes &&
  story.marks.length <= halfSlideMax.marks &&
  story.bars.length + cards.length === 0;

/** The lesson's run up to its own result, if it and the changed run are both small enough for half a slide. */
export function lessonAbove(drawing: Drawing, row: Row, changed: Diagram): Diagram | undefined {
  const result = eventsOfRow(drawing.run, row.left).at(-1);
  if (row.difference !== "value" || result === undefined || !fitsHalfSlide(changed)) return undefined;
  const steps = new Steps(drawing.run, scriptFor(drawing, [row]));
  const { figure } = steps.stretch(0, steps.indexOf(result), true);
  return fitsHalfSlide(figure) ? figure : undefined;
}
