/** The geometry of a strip: where its axis lies, and the heights of its bars and lanes. */
import { wrap } from "../../drawing/text.ts";
import { type Lane, type Row, type Rows, withIdleFolded, withSpanRoom } from "../../story/picture/rows.ts";
import type { Box, Measure } from "../../drawing/shapes.ts";
import type { Story } from "../../story/types.ts";
import { bandText } from "../../story/lanes.ts";
import { keyStackOf } from "../../story/picture/key-stack.ts";
import { lastVersions } from "../../story/versions.ts";
import { nudged } from "./nudge.ts";
import { em, fonts } from "./sizes.ts";
import type { Strip } from "./strip.ts";
import { stackBars, type StackedBars } from "../../story/picture/client-rows.ts";
import { namedClients } from "../../story/clients.ts";
import { zonesWidth } from "../../story/picture/draw-zones.ts";

/** What all strips of a diagram share. */
export interface Paper {
  readonly width: number;
  readonly measure: Measure;
  /** From top to bottom. */
  readonly lanes: readonly Lane[];
  /** Where the lanes' lines begin, right of their names. */
  readonly left: number;
  /** The room behind the last mark of a strip, for a lost message or a value. */
  readonly behind: number;
}

export interface Layout {
  /** The strip's story, with the bars and faults that have a place. */
  readonly story: Story;
  readonly plot: Box;
  readonly rows: Rows;
  /** The room of each bar with its words. */
  readonly barBoxes: readonly Box[];
  /** The place at the left edge of the plot, and the pixels for one unit of the axis. */
  readonly left: number;
  readonly unit: number;
  /** Turns a place on the axis into pixels. */
  readonly px: (x: number) => number;
}

export interface Spacing {
  /** The strip is stretched to the paper's width, but not beyond this many pixels for one unit of the axis. */
  readonly unitMax: number;
  /** Multiplies the lanes' distance. */
  readonly air: number;
  /** True if a diagram of one short strip may be narrower than the paper. */
  readonly crops: boolean;
}

/** In pixels: room for an arriving message before the first mark, and the least room behind the last. */
const margins = { before: em * 2.6, behind: em * 4 };
const pitches = { least: em * 2.2, usual: em * 4.2, cut: em * 5.1, role: em * 0.5, most: em * 6 };
/** The height that the lanes of one strip share before they move closer. */
const lanesHeight = em * 52;
/** With more lanes than these, the idle ones share a lane. */
const lanesMax = 8;
/** A diagram of one short strip is cropped, but its caption needs this width. */
const widthMin = em * 36;
const spanStep = em * 1.75;
const barRowsMax = 10;
const [barHeight, barStep] = [em * 1.65, em * 2];

export const namesLeft = em * 0.6;

/** Names that need more than a quarter of the width are broken into lines. */
export function paperOf(story: Story, lanes: readonly Lane[], width: number, measure: Measure): Paper {
  const { bands, roles, columns } = story;
  const clients = namedClients(story).map((name) => Math.min(width / 4, measure(name, fonts.quiet)));
  const lines = lanes.flatMap(({ name }) => wrap(name, fonts.name, width / 4, measure));
  const folded = lanes.length > lanesMax ? measure(`${lanes.length} others`, fonts.quiet) : 0;
  const widest = Math.max(em * 3.3, folded, ...clients, ...lines.map((line) => measure(line, fonts.name)));
  const lastValues = bands.flatMap(({ to, values }) => (to === null ? values : []));
  const forValues = Math.max(
    0,
    ...lastValues.map((value) => measure(bandText(value), fonts.name) + em * 1.6),
  );
  // The episode of an election ends with its winner, whose role must still be named.
  const lastRoles = roles.filter(({ from }) => from >= (columns.at(-1)?.x ?? Infinity));
  const forRoles = Math.max(0, ...lastRoles.map(({ text }) => measure(text, fonts.name) + em));
  const forNumbers = Math.max(0, ...lastVersions(story).map((text) => measure(text, fonts.name) + em * 2));
  const behind = Math.max(
    margins.behind,
    Math.min(Math.max(forRoles, forNumbers), width / 4),
    Math.min(forValues, width / (story.keys === undefined ? 7 : 4)),
  );
  return {
    width,
    measure,
    lanes,
    left: namesLeft + zonesWidth(lanes, fonts.quiet, measure) + widest + em * 0.8,
    behind,
  };
}

export const nameLines = (name: string, { left, lanes, measure }: Paper): string[] =>
  wrap(name, fonts.name, left - namesLeft - zonesWidth(lanes, fonts.quiet, measure), measure);

/** The pixels between the first and the last mark of a full strip. */
export const roomOf = ({ width, left, behind }: Paper): number =>
  width - em * 0.6 - left - margins.before - behind;

export function layOut(strip: Strip, paper: Paper, { unitMax, air, crops }: Spacing): Layout {
  const [first, last] = [strip.columns[0]?.x ?? 0, strip.columns.at(-1)?.x ?? 0];
  const unit = Math.min(unitMax, roomOf(paper) / (last - first));
  const left = first - margins.before / unit;
  const needed = Math.max(widthMin, paper.left + (last - left) * unit + paper.behind + margins.behind);
  const isOnly = strip.from === -Infinity && strip.to === Infinity;
  const right = Math.min(paper.width - em * 0.6, isOnly && crops ? needed : Infinity);
  const lanes = lanesOf(strip, paper.lanes);
  const alone = new Set<string>(lanes.flatMap(({ nodes }) => (nodes.length === 1 ? nodes : [])));
  const bars = strip.story.bars.map((bar) => ({ ...bar, from: Math.max(left, bar.from) }));
  const { rowOf } = rowsOf(strip.story, lanes, { bars: new Map(), names: [], count: 0 }, paper, air);
  const px = nudged(
    strip,
    (x) => paper.left + (x - left) * unit,
    ({ node }) => rowOf.get(node)?.y,
  );
  const places = packed({ ...strip.story, bars }, (x) => Math.min(right, px(x)), paper);
  const plain = rowsOf(strip.story, lanes, places, paper, air);
  const bottom =
    (plain.rows.at(-1)?.y ?? plain.top) +
    marginOf(air) +
    beyondBand(plain.rows.at(-1)?.reach) +
    spansHeightOf(strip.story, lanes.length * plain.pitch);
  const rows = withSpanRoom(plain, strip.story, bottom, em);
  const faults = strip.story.faults.filter((fault) => !("node" in fault) || alone.has(fault.node));
  return {
    story: { ...strip.story, bars, faults },
    plot: { left: paper.left, right, top: 0, bottom },
    rows,
    barBoxes: [...places.bars.values()].map(({ row, ...span }) => ({
      ...span,
      top: row * barStep,
      bottom: (row + 1) * barStep,
    })),
    left,
    unit,
    px,
  };
}

/** A node is idle unless it takes a step, holds a value, or stops in this strip. */
function lanesOf({ story, from, to }: Strip, lanes: readonly Lane[]): readonly Lane[] {
  if (lanes.length <= lanesMax) return lanes;
  const faults = story.faults.filter((fault) => fault.kind === "partition" || Number.isFinite(fault.from));
  // A span that passes through the strip has no mark in it.
  const bands = [...story.bands, ...story.spans.map((span) => ({ ...span, values: [], since: 0 }))];
  return withIdleFolded({ ...story, faults, bands }, lanes, { from, to: Math.min(to, Number.MAX_VALUE) });
}

/** The room for the spans that lie below the first row of their lanes, as far as a page has it. */
function spansHeightOf({ spans }: Story, taken: number): number {
  const depths = [...Map.groupBy(spans, ({ node }) => node).values()].map((own) =>
    Math.max(...own.map(({ depth }) => depth)),
  );
  const wanted = depths.reduce((sum, depth) => sum + depth, 0) * spanStep;
  return Math.min(wanted, Math.max(0, lanesHeight * 1.2 - taken));
}

/** Labels need room above the first lane and below the last one. */
const marginOf = (air: number): number => em * 2.7 * Math.sqrt(air);

/** How much further the bands of several keys reach from their lane than a single band. */
const beyondBand = (reach = 0): number => Math.max(0, reach - em * 0.88);

function rowsOf(
  story: Story,
  lanes: readonly Lane[],
  { bars, names, count }: StackedBars<BarPlace>,
  paper: Paper,
  air: number,
): Rows {
  const clients = names.map(({ name, row }) => ({ name, y: (row + 0.5) * barStep }));
  const barY = new Map([...bars].map(([bar, { row }]) => [bar, (row + 0.5) * barStep]));
  const top = count * barStep + (count === 0 ? 0 : em * 0.2);
  const lines = Math.max(1, ...lanes.map(({ name }) => nameLines(name, paper).length));
  // The words of a cut stand between its line and the next band.
  const hasCut = story.faults.some(({ kind }) => kind === "partition" || kind === "link");
  const wanted = (hasCut ? pitches.cut : pitches.usual) + (story.roles.length > 0 ? pitches.role : 0);
  const pitch = Math.max(
    pitches.least,
    (lines + 0.4) * fonts.name.size * 1.25,
    Math.min(wanted * air, pitches.most, lanesHeight / lanes.length),
  );
  let added = 0;
  const rows = lanes.map((lane, index): Row => {
    const y = top + marginOf(air) + index * pitch;
    if (story.keys === undefined) return { ...lane, y };
    const own = story.bands.filter(({ node }) => lane.nodes.includes(node));
    const reach = (keyStackOf(story, own).height * em) / 2;
    added += beyondBand(reach) * 2;
    return { ...lane, y: y + added - beyondBand(reach), reach };
  });
  const rowOf = new Map(rows.flatMap((row) => row.nodes.map((node) => [node, row] as const)));
  return { rows, rowOf, pitch, top, barHeight, barY, clients };
}

interface BarPlace {
  readonly left: number;
  readonly right: number;
}

/** Bars share a row if they and their words do not touch. Words that do not fit into a bar stand beside it. */
function packed(story: Story, px: (x: number) => number, paper: Paper): StackedBars<BarPlace> {
  const wanted = story.bars.map((bar) => {
    const label = paper.measure(bar.text, fonts.bar) + em;
    let [left, right] = [px(bar.from), Math.max(px(bar.from) + em, px(bar.to ?? Infinity))];
    if (paper.measure(bar.text, fonts.bar) + em * 0.5 > right - left)
      [left, right] = right + label < px(Infinity) ? [left, right + label] : [left - label, right];
    return { bar, from: left, to: right + em * 0.4, place: { left, right } };
  });
  return stackBars(story, wanted, barRowsMax);
}
