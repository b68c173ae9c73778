/**
 * The pages of a what-if: which part of which run each slide shows. A part is drawn on trial, and made shorter until
 * its labels have room. The runs stand above each other if half a slide is enough for the lesson's run. Otherwise the
 * changed run comes first, and the lesson's run follows on a slide of its own.
 */
import type { Said } from "../../../scenario/schema/pictures/diagram.ts";
import type { Both, Side } from "../../../trace/compare/comparison.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import type { Work } from "../../../work.ts";
import type { Story } from "../../story/types.ts";
import type { Script } from "../diagram/script.ts";
import { tell } from "../diagram/story.ts";
import { sizeFor, slideWords } from "../draw-slide.ts";
import { Moments } from "../shot.ts";
import { type Canvas, sizeMin } from "../types.ts";
import type { Outcome } from "./outcome.ts";
import { RunDiagram } from "./run-diagram.ts";
import type { WhatIfRuns } from "./runs.ts";
import { drawnIn, onBoth, type Scripts, withDrawn } from "./scripts.ts";

/** The columns of one run that a slide shows: from an index up to the one before `end`. */
export interface Part {
  readonly side: Side;
  readonly begin: number;
  readonly end: number;
  readonly isLast: boolean;
  readonly figure: RunDiagram;
}

/** The numbers of columns that are tried for a slide. */
const sizes = [25, 19, 14, 10, 7];
/** The first slide has at least so many columns from the difference on. */
const effectsMin = 4;
/** A longer run goes from its first slides straight to its last one. */
const slidesMax = 4;

/** A deck knows neither its screen nor its font. These are usual ones. */
const screen: Canvas = { ...sizeFor(16, 9), measure: (text, { size }) => text.length * size * 0.53 };
/** A panel's heading, and its share of the slide's lower margin. */
const headingHeight = 44;
/** In font sizes: the least distance of two lanes, and the least unit of the axis. */
const least = { pitch: 2.7, unit: 0.95 };

/** `height`: the room below the words of the slide, which so many panels share. */
function fits({ figure }: Part, height: number, panels = 1): boolean {
  const canvas = { ...screen, height: height / panels - headingHeight };
  const { missing, strays, omissions, crossings, rows, unit, plot, labels } = figure.draw(canvas, null);
  const pitch = (rows[1]?.y ?? Infinity) - rows[0]!.y;
  // Low cards become wide, and take the room of the lanes.
  const suitsHalf = pitch >= least.pitch * sizeMin && plot.right >= canvas.width * 0.6;
  // A picture may leave out the usual name of a message, but not many of them.
  const named = figure.story.arrows.filter(({ isOptional, label }) => isOptional === true && label !== null);
  const unnamed = named.filter(
    ({ from, label }) =>
      !labels.some(({ label: { way } }) => way?.part.from === from && way.part.label === label),
  );
  if (unnamed.length > Math.max(1, named.length / 5)) return false;
  const isRoomy = unit >= least.unit * sizeMin && (panels === 1 || suitsHalf);
  return isRoomy && missing.length === 0 && strays * 3 + omissions * 2 + crossings <= (panels === 1 ? 5 : 2);
}

/** One run, from which parts are cut. */
class Pager {
  readonly #side: Side;
  readonly #script: Script;
  readonly #story: Story;
  readonly #moments: Moments;
  /** The event of each column. */
  readonly #events: readonly RecordedEvent[];
  readonly #parts = new Map<string, Part>();

  constructor(side: Side, eventLog: EventLog, script: Script) {
    this.#side = side;
    this.#script = script;
    this.#story = tell(eventLog, script);
    this.#moments = new Moments(eventLog);
    this.#events = this.#story.columns
      .flatMap(({ id }) => eventLog.event(id) ?? [])
      .filter((event) => timeOrder(event, script.from!) >= 0);
  }

  get count(): number {
    return this.#events.length;
  }

  /** The number of columns before this event. */
  indexOf(event: RecordedEvent): number {
    return this.#events.filter((each) => timeOrder(each, event) < 0).length;
  }

  eventAt(index: number): RecordedEvent {
    return index <= 0 ? this.#script.from! : this.#events[index]!;
  }

  /** The last of these indexes before which the fewest messages and requests are under way. */
  calmest(first: number, last: number): number {
    const { arrows, bars, columns } = this.#story;
    const spans = [...arrows.map(({ from, to }) => ({ from: from.x, to: to.x })), ...bars];
    const openAt = (index: number) => {
      const { x } = columns.find(({ id }) => id === this.#events[index]!.id)!;
      return spans.filter(({ from, to }) => from < x && x <= (to ?? Infinity)).length;
    };
    const indexes = Array.from({ length: last - first + 1 }, (_, step) => last - step);
    return indexes.sort((a, b) => openAt(a) - openAt(b))[0]!;
  }

  /** At most `size` columns. It leaves more than a few for the next slide, or none. */
  part(from: RecordedEvent, size: number, endMin = 0): Part {
    const begin = this.indexOf(from);
    const isLast = begin + size >= this.count;
    const first = Math.min(begin + size, Math.max(endMin, begin + Math.ceil(size * 0.6)));
    const end = isLast
      ? this.count
      : this.calmest(first, Math.max(first, Math.min(begin + size, this.count - 5)));
    const key = `${from.id} ${end}`;
    if (!this.#parts.has(key)) {
      const eventLog = isLast ? this.#moments.eventLog : this.#runBefore(end);
      // An event may be drawn only as the cause of one on a later slide.
      const drawn = drawnIn(this.#story);
      const figure = new RunDiagram(eventLog, {
        ...withDrawn(this.#script, drawn, eventLog),
        from,
        said: this.#saidFrom(from),
      });
      this.#parts.set(key, { side: this.#side, begin, end, isLast, figure });
    }
    return this.#parts.get(key)!;
  }

  /** With the losses that come before that column, so that a message to a dead node does not stay under way. */
  #runBefore(index: number): EventLog {
    const { all } = this.#moments.eventLog;
    const last = this.#events[index - 1]!;
    const next = this.#events[index]!;
    return this.#moments.until(
      all.findLast(({ type, at }) => type === "lost" && last.at < at && at < next.at) ?? last,
    );
  }

  /** A node that has crashed on an earlier slide must not seem to crash again. */
  #saidFrom(from: RecordedEvent): Map<number, Said> {
    const earlier = new Set(this.#events.slice(0, this.indexOf(from)).map(({ id }) => id));
    const crashes = this.#story.faults.filter(({ kind, event }) => kind === "down" && earlier.has(event));
    return new Map<number, Said>([
      ...this.#script.said!,
      ...crashes.map(({ event }) => [event, { text: "still down" }] as const),
    ]);
  }
}

/** The parts of both runs around their first difference. They begin with the lesson if there is room for that. */
function openingOf(pagers: Both<Pager>, split: RecordedEvent, size: number): Both<Part> {
  const { right } = pagers;
  const index = right.indexOf(split);
  const earliest = Math.min(index - Math.floor(size / 2), right.count - size);
  const begin =
    earliest <= 0 || index + effectsMin <= size
      ? 0
      : right.calmest(earliest, earliest + Math.floor(size / 4));
  const parts = onBoth((side) => pagers[side].part(right.eventAt(begin), size, index + effectsMin));
  RunDiagram.align(
    onBoth((side) => parts[side].figure),
    split,
  );
  return parts;
}

/** The largest that fits, or else the smallest. */
function* largest<Made>(make: (size: number) => Made, isGood: (made: Made) => boolean): Work<Made> {
  for (const size of sizes.slice(0, -1)) {
    yield 1;
    const made = make(size);
    if (isGood(made)) return made;
  }
  return make(sizes.at(-1)!);
}

/** The changed run behind its first part, on whole slides. */
function* continuationOf(pager: Pager, first: Part, height: number): Work<Part[][]> {
  const parts = [first];
  while (!parts.at(-1)!.isLast) {
    const { end } = parts.at(-1)!;
    const beginOf = (size: number) =>
      parts.length + 1 < slidesMax ? end : Math.max(end, pager.count - size);
    parts.push(
      yield* largest(
        (size) => pager.part(pager.eventAt(beginOf(size)), size),
        (part) => fits(part, height),
      ),
    );
  }
  return parts.slice(1).map((part) => [part]);
}

/** The parts on each slide. */
export function* pagesOf(runs: WhatIfRuns, scripts: Scripts, { headline, text }: Outcome): Work<Part[][]> {
  const height = screen.height - slideWords({ kind: "what-if", caption: headline, text }, screen).below;
  const pagers = onBoth((side) => new Pager(side, runs[side].eventLog, scripts[side]));
  const opening = (size: number) => openingOf(pagers, scripts.first, size);
  for (const size of sizes.slice(0, 3)) {
    yield 1;
    const { left, right } = opening(size);
    if (left.begin > 0 || !left.isLast) break;
    if (fits(left, height, 2) && fits(right, height, 2))
      return [[left, right], ...(yield* continuationOf(pagers.right, right, height))];
  }
  const { left, right } = yield* largest(
    opening,
    (parts) => fits(parts.right, height) && fits(parts.left, height),
  );
  return [[right], ...(yield* continuationOf(pagers.right, right, height)), [left]];
}
