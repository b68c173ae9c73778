/**
 * The rows of a story in the window. Each lane gets the height of its bands, and a line of text fits between any two.
 * Where that is more than the window has, idle nodes lose their lanes, and then the picture grows and scrolls. A
 * node that was removed before the part that is in sight has no lane.
 */
import type { NodeId } from "../../../ids.ts";
import type { Bar, Story } from "../types.ts";
import { layBars } from "./bar-rows.ts";
import { keyStackOf, stripesMax } from "./key-stack.ts";
import { type BlankSheet, busyNodes, type Lane, type Rows } from "./rows.ts";

/** In multiples of the font size. */
export const heights = { mark: 1.1, band: 1.6, stripe: 1.28, text: 1.65, bar: 1.6, barStep: 1.85 };
const pitches = { most: 5.6, mostStepwise: 8 };
/** So many lanes are always drawn. */
const keptMax = 5;

/** In multiples of the font size: what the room for a line of text can spare. */
const slack = 0.12;
/** The bands of several keys may take more of it, unless each mark has a clock. A label without room gets it back. */
const slackForKeys = 0.75;
/** In the same unit: the margin below the last lane, where the line of its fault lies. */
const marginMin = 0.4;
/** In the same unit: the radius of the ring around a selected mark. */
export const ringReach = 1.2;

const sumOf = (gaps: readonly number[]): number => gaps.reduce((sum, gap) => sum + gap, 0);

export function rowsOf(sheet: BlankSheet): Rows {
  const { story, em } = sheet;
  const { height } = sheet.frame;
  const lanes = memberLanes(sheet);
  const pitchBeside = (height - barsBeside.margins * em) / Math.max(1, lanes.length - 1);
  if (story.look.clientsAtNodes && pitchBeside >= barsBeside.least * em)
    return rowsWithBars(story, lanes, height, em, Math.min(barsBeside.most * em, pitchBeside));
  const { bars, names, count: taken } = layBars(sheet);
  const count = Math.max(Math.min(1, story.bars.length), taken);
  const top = count === 0 ? 0 : (count * heights.barStep + 0.3) * em;
  const yOf = (row: number) => (0.3 + row * heights.barStep + heights.bar / 2) * em;
  const barY = new Map([...bars].map(([bar, { row }]) => [bar, yOf(row)]));
  const idle =
    sumOf(leastOf(sheet, lanes).gaps) > height - top && lanes.length > keptMax ? idleLanes(sheet, lanes) : [];
  const stack = stacked(
    sheet,
    lanes.filter((lane) => !idle.includes(lane)),
    top,
  );
  const rowOf = new Map(stack.rows.flatMap((row) => row.nodes.map((node) => [node, row] as const)));
  return {
    ...stack,
    rowOf,
    top,
    barHeight: heights.bar * em,
    barY,
    bars,
    clients: names.map(({ name, row }) => ({ name, y: yOf(row) })),
    idle: idle.flatMap(({ nodes }) => nodes),
  };
}

/** A node of the same name may be added later, and a message to the removed node may still be in sight. */
function memberLanes(sheet: BlankSheet): readonly Lane[] {
  const { story, plot, frame } = sheet;
  const sighted = { from: sheet.placeAt(plot.left), to: sheet.placeAt(plot.right) };
  const removed = story.faults.flatMap((fault) =>
    fault.isRemoval && fault.from < sighted.from && "node" in fault ? fault.node : [],
  );
  if (removed.length === 0) return frame.lanes;
  const faults = story.faults.filter(({ kind, from }) => kind !== "down" || from >= sighted.from);
  const busy = busyNodes({ ...story, faults }, sighted);
  const hasReturned = (node: NodeId) => {
    const last = story.faults.findLast(
      (fault) => fault.kind === "down" && fault.node === node && fault.from < sighted.from,
    );
    return (last?.to ?? Infinity) <= sighted.to;
  };
  const gone = removed.filter((node) => !busy.has(node) && !hasReturned(node));
  return frame.lanes.filter(({ nodes }) => !nodes.every((node) => gone.includes(node)));
}

const cutsOf = (sheet: BlankSheet) =>
  sheet.story.faults
    .filter((fault) => fault.kind === "partition")
    .filter((cut) => sheet.spanOf(cut) !== null);

/** Each side of a cut keeps a lane, so that the cut can be drawn. In a story without a key, a cut concerns all. */
function idleLanes(sheet: BlankSheet, lanes: readonly Lane[]): Lane[] {
  const busy = busyNodes(sheet.story, {
    from: sheet.placeAt(sheet.plot.left),
    to: sheet.placeAt(sheet.plot.right),
  });
  for (const role of sheet.story.roles) if (sheet.spanOf(role) !== null) busy.add(role.node);
  if (busy.size === 0 || (sheet.story.key === null && cutsOf(sheet).length > 0)) return [];
  for (const side of cutsOf(sheet).flatMap(({ groups }) => groups))
    if (!side.some((node) => busy.has(node))) busy.add(side[0]!);
  return lanes.filter(({ nodes }) => !nodes.some((node) => busy.has(node)));
}

/** Half the height of each lane, and the least distances from the top to the first lane, and so on to the bottom. */
function leastOf(sheet: BlankSheet, lanes: readonly Lane[]): { reaches: number[]; gaps: number[] } {
  const { story, em, frame } = sheet;
  const [bands, cuts] = [story.bands.filter((band) => sheet.spanOf(band) !== null), cutsOf(sheet)];
  const reaches = lanes.map(({ nodes }) => {
    const own = bands.filter(({ node }) => nodes.includes(node));
    if (story.keys !== undefined) return (Math.max(heights.mark, keyStackOf(story, own).height) * em) / 2;
    const counts = own.map(({ values }) => values.length);
    const stripes = Math.min(stripesMax, Math.max(0, ...counts));
    return (([heights.mark, heights.band][stripes] ?? stripes * heights.stripe) * em) / 2;
  });
  // The first screen shows all of its empty lanes.
  const text = story.columns.length === 0 ? 0 : heights.text * em * (frame.air ?? 1);
  const gaps = [...lanes, undefined].map((lane, index) => {
    const [a, b] = [lanes[index - 1]?.nodes[0], lane?.nodes[0]];
    const isCut = cuts.some(({ cut }) => cut.includes(`${a}>${b}`) || cut.includes(`${b}>${a}`));
    const hasRole = story.roles.some((role) => role.node === a && sheet.spanOf(role) !== null);
    const [above, own] = [reaches[index - 1] ?? 0, reaches[index] ?? 0];
    const usual = above + own + text + (isCut ? heights.text : hasRole ? 0.4 : 0) * em;
    const label = b && frame.headroom?.get(b);
    if (label === undefined) return usual;
    // Further lines of air let it pass the labels of the neighbouring marks.
    const needed = Math.max(own, ringReach * em) + label + marginMin * 2 * em + text - heights.text * em;
    // The line of a partition runs halfway between two lanes.
    return Math.max(usual, isCut ? needed * 2 : above + needed);
  });
  return { reaches, gaps };
}

/** Lanes that nearly fit are made to fit: each gap gives its slack, and the margin below the last lane gives the rest. */
function tightened({ em, frame, story }: BlankSheet, gaps: number[], room: number): number[] {
  const excess = Math.ceil(sumOf(gaps) - room);
  const most = story.keys === undefined || story.clocks === "events" ? slack : slackForKeys;
  const each = Math.min(most * em, excess / gaps.length);
  const rest = excess - each * gaps.length;
  const spare = (heights.text - marginMin) * em;
  if (frame.air !== undefined || story.columns.length === 0 || excess <= 0 || rest + each > spare)
    return gaps;
  return gaps.map((gap, index) => gap - each - (index === gaps.length - 1 ? rest : 0));
}

/** The room that is left over goes to the narrowest gaps, so that the lanes are as even as they can be. */
function stacked(
  sheet: BlankSheet,
  lanes: readonly Lane[],
  top: number,
): Required<Pick<Rows, "rows" | "pitch" | "height">> {
  const [{ story, em, frame }, { reaches, gaps: least }] = [sheet, leastOf(sheet, lanes)];
  const gaps = tightened(sheet, least, frame.height - top);
  // A label of two lines needs room above the first lane and below the last one.
  const margin = story.breaches.length > 0 ? { share: 1, most: 5.5 * em } : { share: 0.85, most: 4.45 * em };
  const gapsAt = (pitch: number) =>
    gaps.map((gap, index) =>
      Math.max(gap, index % lanes.length === 0 ? Math.min(margin.most, pitch * margin.share) : pitch),
    );
  const heightAt = (pitch: number) => top + sumOf(gapsAt(pitch));
  let even = (story.look.isStepwise ? pitches.mostStepwise : pitches.most) * em;
  while (even > 0 && heightAt(even) > frame.height) even -= 1;
  const [widened, height] = [gapsAt(even), Math.max(frame.height, heightAt(even))];
  let y = top + (height - heightAt(even)) / 2;
  const rows = lanes.map((lane, index) => ({ ...lane, y: (y += widened[index]!), reach: reaches[index]! }));
  return { rows, pitch: Math.min(...widened.slice(1, -1), Math.max(even, 3 * em)), height };
}

/** In multiples of the font size: the distances of lanes with bars between them, and of a bar from its lane. */
const barsBeside = { least: 5.4, most: 9.5, margins: 7.2, offset: 1.95, height: 1.75 };

/** The client of a real server is located at a node. Its bar lies beside that lane, on the side with fewer arrows. */
function rowsWithBars(story: Story, lanes: readonly Lane[], height: number, em: number, pitch: number): Rows {
  const first = (height - pitch * (lanes.length - 1)) / 2;
  const rows = lanes.map((lane, index) => ({ ...lane, y: first + index * pitch }));
  const rowOf = new Map(rows.flatMap((row) => row.nodes.map((node) => [node, row] as const)));
  const yOf = (node: NodeId) => rowOf.get(node)?.y ?? NaN;
  const lines = [
    ...story.arrows.map(({ from, to }) => ({ from: from.x, to: to.x, ends: [from.node, to.node].map(yOf) })),
    ...story.stubs.map(({ from, receivers }) => ({
      from: from.x,
      to: from.x + 1,
      ends: [from.node, ...receivers].map(yOf),
    })),
  ];
  const [barY, ends] = [new Map<Bar, number>(), new Map<number, number>()];
  for (const bar of story.bars) {
    const crossings = (y: number) =>
      lines.filter(
        (line) =>
          line.from < (bar.to ?? Infinity) &&
          bar.from < line.to &&
          line.ends.some((end) => end < y) &&
          line.ends.some((end) => end > y),
      ).length;
    const lane = yOf(bar.asked.node);
    const [y] = (lane === rows.at(-1)?.y && rows.length > 1 ? [1, -1] : [-1, 1])
      .map((side) => lane + side * barsBeside.offset * em)
      .filter((place) => !Number.isNaN(place) && (ends.get(place) ?? -Infinity) < bar.from)
      .sort((a, b) => crossings(a) - crossings(b));
    if (y === undefined) continue;
    ends.set(y, bar.to ?? Infinity);
    barY.set(bar, y);
  }
  return { rows, rowOf, pitch, top: 0, barHeight: barsBeside.height * em, barY, hasBarsAtLanes: true };
}
