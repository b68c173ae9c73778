/** What the parts of a story's picture share while they draw: its geometry, its type, and the room that is taken. */
import type { MessageId, NodeId, RequestId, TimeMs } from "../../../ids.ts";
import type { CausalPast } from "../perspective.ts";
import type { Arrow, Bar, Mark, Story, Interval, Stub, Way } from "../types.ts";
import type { Label } from "./labels.ts";
import { type Lane, type Rows, slideRowsOf, withSpanRoom } from "./rows.ts";
import type { Box, Font, Measure, Point, Shape } from "../../drawing/shapes.ts";
import { readableZoom, type Stretch, stretchOf } from "./stretch.ts";
import { heights, rowsOf } from "./window-rows.ts";
import { zoneFont, zonesWidth } from "./draw-zones.ts";

/** What the person asked about. It is drawn loud. */
export interface Focus {
  /** One selected mark, or two that are compared. */
  readonly selected: readonly Mark[];
  /** Marks of a proof or a search. */
  readonly marked: ReadonlySet<Mark>;
  /** The request whose way is drawn in full. */
  readonly request: RequestId | null;
  /** Whether the light cone of the last selected mark is drawn. */
  readonly hasCones: boolean;
  /** Whether the whole trace orders the two selected events, even if no arrows do. */
  readonly isOrdered?: boolean | undefined;
  /** The cones of the one selected mark that rest on guesses of an import. */
  readonly guessedCones?: readonly ("past" | "future")[] | undefined;
  /** In a run by hand: the step at which somebody points. */
  readonly next?: NextStep | null | undefined;
  /** In a run by hand: the mark of the decision that is shown, and what its node did. */
  readonly decided?: { readonly mark: Mark; readonly action: string } | undefined;
  /** In the perspective of one node: its causal past. Everything else is dimmed. */
  readonly past?: CausalPast | null | undefined;
  readonly slide?: SlideFocus;
}

export type Stressed = Mark | Arrow | Stub | Bar;

/** What the author of a slide points at. */
interface SlideFocus {
  /** The parts that are loud, with their colours. Null when the author points at nothing. */
  readonly stress: ReadonlyMap<Stressed, string> | null;
  /** Messages that are loud without making the others faint. */
  readonly accented?: ReadonlySet<Arrow | Stub>;
  /** The messages that the words above the picture speak of. They are never faint. */
  readonly cited?: ReadonlySet<Arrow | Stub>;
  readonly clocks: ReadonlyMap<Mark, string>;
  /** The colours of the clocks that are also rows of a table. */
  readonly clockTones?: ReadonlyMap<Mark, string>;
  /** In a sketch, a mark's words and clock are one label, and no leader line runs through a label. */
  readonly isSketch?: boolean;
  readonly cone: Mark | null;
  /** Two marks whose relation is drawn. */
  readonly pair: readonly [Mark, Mark] | null;
  /** The end of one request, and the beginning of a later one. */
  readonly next: readonly [Mark, Mark] | null;
  /** The last mark of each lane before a cut. */
  readonly cut: readonly Mark[] | null;
  /** Whether the cut is drawn without saying if it is consistent. */
  readonly hidesVerdict: boolean;
}

export interface Crowding {
  readonly lettersMax: number;
  /** The last resort: keys and values that are abbreviated in their middle get shorter too. */
  readonly cutsInside?: true;
}

interface SlideFrame {
  readonly clients: readonly string[];
  readonly sizeMin: number;
  /** On a crowded slide, stressed labels have no larger type, and those that are cut end after so many letters. */
  readonly crowded?: Crowding | undefined;
  /** True when the picture may have only half a slide. Its margins and bars are lower. */
  readonly isCompact?: boolean;
}

export interface Frame {
  readonly width: number;
  readonly height: number;
  /** The font size in pixels. Everything grows with it. */
  readonly em: number;
  /** From top to bottom. Nodes that are not here are hidden. */
  readonly lanes: readonly Lane[];
  /** The place on the axis at the left edge, and the pixels for one unit of the axis. */
  readonly left: number;
  readonly unit: number;
  readonly measure: Measure;
  /** In the window: how many lines of text fit between two lanes at least. By default one, or less if that saves scrolling. */
  readonly air?: number;
  /** In the window: the height in pixels of a label that must fit above a lane, by the lane's first node. */
  readonly headroom?: ReadonlyMap<NodeId, number>;
  readonly notes?: readonly {
    readonly id: string;
    readonly at: TimeMs;
    readonly event?: number | undefined;
    readonly text: string;
  }[];
  /** A moment that is marked by a line. */
  readonly cursor?: TimeMs | null;
  /** On a slide, each client has a row, no lane is folded, and no text is smaller than `sizeMin`. */
  readonly slide?: SlideFrame;
  /** A diagram for paper is drawn like a slide, but it brings its own geometry, and draws the names and edges itself. */
  readonly paper?: {
    readonly plot: Box;
    readonly rows: Rows;
    readonly px: (x: number) => number;
    readonly drawEdges: (sheet: Sheet) => Shape[];
  };
}

/** The type of the names on a slide. */
export const laneFont = (em: number): Font => ({ size: em * 1.35, weight: 700 });
export const clientFont = (em: number): Font => ({ size: em * 1.05, weight: 450 });

/** The part of the picture right of the lanes' names. */
export function plotOf({ lanes, em, measure, width, height, slide }: Omit<Frame, "left" | "unit">): Box {
  const zones = zonesWidth(lanes, zoneFont(em), measure);
  if (slide !== undefined) {
    const names = [
      ...lanes.flatMap(({ name, lines }) => lines ?? name).map((line) => measure(line, laneFont(em))),
      ...slide.clients.map((name) => measure(name, clientFont(em))),
    ];
    const left = zones + Math.min(width / 3, em * 2.8 + Math.max(em, ...names));
    return { left, top: 0, right: width - em * 1.8, bottom: height };
  }
  const widest = Math.max(
    em * 3.4,
    ...lanes.map(({ name }) => measure(name, { size: em * 1.1, weight: 600 })),
  );
  const left = zones + Math.min(width * 0.3, widest + em * 4.3);
  return { left, top: 0, right: width - em * 1.5, bottom: height };
}

/** Later layers cover earlier ones. */
const layers = ["ground", "lanes", "bands", "faint", "loud", "rings", "marks"] as const;

export class Sheet {
  readonly story: Story;
  readonly frame: Frame;
  readonly focus: Focus;
  readonly rows: Rows;
  readonly em: number;
  /** The part right of the lanes' names. */
  readonly plot: Box;
  /** Half the height of a band. */
  readonly half: number;
  /** The width of a thin line. */
  readonly thin: number;
  readonly layers = Object.fromEntries(layers.map((name) => [name, [] as Shape[]])) as Record<
    (typeof layers)[number],
    Shape[]
  >;
  readonly labels: Label[] = [];
  readonly taken: Box[] = [];
  /** The bands of the window. Only their own words stand on them. */
  readonly bands: Box[] = [];
  /** The zigzags of cuts. */
  readonly cuts: Box[] = [];
  readonly lines: (readonly [Point, Point])[] = [];
  /** The line of each message that is drawn. */
  readonly ways: Way[] = [];
  /** By the place of a mark, the row of its span. */
  readonly #depths: ReadonlyMap<number, number>;
  readonly #stretch: Stretch | null;

  constructor(story: Story, frame: Frame, focus: Focus) {
    [this.story, this.frame, this.focus, this.em] = [story, frame, focus, frame.em];
    this.plot = frame.paper?.plot ?? plotOf(frame);
    this.#stretch = frame.slide === undefined ? stretchOf(story) : null;
    const rows = frame.slide === undefined ? rowsOf(this) : slideRowsOf(story, frame, frame.slide);
    if (rows.height !== undefined) this.plot = { ...this.plot, bottom: rows.height };
    this.rows = frame.paper?.rows ?? withSpanRoom(rows, story, this.plot.bottom, frame.em);
    this.#depths = new Map(story.spans.flatMap(({ marks, depth }) => marks.map(({ x }) => [x, depth])));
    this.half = Math.min(
      frame.em * (rows.height === undefined ? 0.88 : heights.band / 2),
      this.rows.pitch * 0.4,
    );
    this.thin = Math.max(1.25, frame.em * 0.11);
  }

  px(x: number): number {
    return (
      this.frame.paper?.px(x) ??
      this.plot.left + ((this.#stretch?.at(x) ?? x) - this.frame.left) * this.frame.unit
    );
  }

  placeAt(px: number): number {
    const place = this.frame.left + (px - this.plot.left) / this.frame.unit;
    return this.#stretch?.placeAt(place) ?? place;
  }

  /** False in the window and on paper. */
  get isSlide(): boolean {
    return this.frame.slide !== undefined && this.frame.paper === undefined;
  }

  /** Whether somebody has zoomed out so far that the words cannot have their room. */
  get isSqueezed(): boolean {
    return this.frame.unit < readableZoom * this.em * 0.7;
  }

  /** Null when the mark's lane is hidden. */
  pointOf({ node, x }: Pick<Mark, "node" | "x">): Point | null {
    const row = this.rows.rowOf.get(node);
    const { step = 0, depthMax = 0 } = this.rows.spans ?? {};
    const depth = Math.min(this.#depths.get(x) ?? 0, depthMax);
    return row === undefined ? null : [this.px(x), row.y + depth * step];
  }

  /** The part of a stretch that is in sight, in pixels; null when there is none. */
  spanOf({ from, to }: Interval): readonly [left: number, right: number] | null {
    const [left, right] = [
      Math.max(this.plot.left, this.px(from)),
      Math.min(this.plot.right, this.px(to ?? Infinity)),
    ];
    return left < right ? [left, right] : null;
  }

  /** The cuts and the other lanes. Beyond them, words about this node would be taken for those of another. */
  fencesOf(node: NodeId): Box[] {
    const others = this.rows.rows.filter(({ nodes }) => !nodes.includes(node));
    return [...this.cuts, ...others.map(({ y }) => ({ ...this.plot, top: y, bottom: y }))];
  }

  sees(x: number): boolean {
    return this.px(x) >= this.plot.left && this.px(x) <= this.plot.right;
  }

  /** `scale` is in multiples of the font size. */
  font(scale: number, weight = 500): Font {
    const { sizeMin = 0, crowded } = this.frame.slide ?? {};
    return { size: crowded === undefined ? Math.max(sizeMin, this.em * scale) : sizeMin, weight };
  }

  get inOrder(): Shape[][] {
    return layers.map((name) => this.layers[name]);
  }
}

export interface NextStep {
  /** Where it would happen. */
  readonly node: NodeId;
  /** The waiting message that it is about. */
  readonly message?: MessageId;
  readonly text: string;
  /** A loss or a crash. */
  readonly isFault?: boolean;
}
