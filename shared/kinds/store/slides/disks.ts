/** The figure "disks": one key in the memory and on the disk of each node, with what the clients were told. */
import { sideFigure } from "../../../pictures/slides/side-figure.ts";
import type { Key, NodeId } from "../../../ids.ts";
import type { DisksOptions } from "../scenario/schema/figures.ts";
import { tonesInTurn } from "../../../pictures/story/tones.ts";
import { valueLabel } from "../../../pictures/story/labels.ts";
import { listed } from "../../../text/listed.ts";
import { keyPast } from "../trace/replicas/key-history.ts";
import type { Shot } from "../../../pictures/slides/shot.ts";
import type { Figure } from "../../../pictures/slides/types.ts";
import { type Bands, bandsOf } from "./disks/bands.ts";
import { stripOf } from "./disks/draw-notes.ts";
import {
  drawMoments,
  drawNode,
  drawOutages,
  type Grid,
  type Look,
  pointOf,
  type Row,
} from "./disks/draw-rows.ts";
import { isEnd, type Moment, momentsOf } from "./disks/moments.ts";
import { type Note, notesOf } from "./disks/notes.ts";
import { fonts, type ShapeBuilder } from "../../../pictures/drawing/shape-builder.ts";

interface Scene {
  readonly rows: readonly Row[];
  readonly bands: ReadonlyMap<NodeId, Bands>;
  readonly moments: readonly Moment[];
  /** The number of columns when the answer is shown. */
  readonly columns: number;
  readonly notes: readonly Note[];
  readonly lookOf: Look;
}

export function disksOf(options: DisksOptions, shot: Shot): Figure {
  const scene = sceneOf(options, shot);
  const held = [...scene.bands].map(([node, bands]) => {
    const states = scene.rows.map((row) => {
      const band = bands[row].at(-1)!;
      return `${row} ${scene.lookOf(band).text || "empty"}`;
    });
    return `${node}: ${states.join(", ")}.`;
  });
  const noteTexts = scene.notes.map(
    ({ moment, text, note = "" }) => `At ${moment.node}: ${`${text} ${note}`.trim()}.`,
  );
  const figure = sideFigure([...noteTexts, ...held].join(" "), (builder) => draw(builder, scene));
  return {
    ...figure,
    extent: "main steps only",
    simplifiesMessages: true,
  };
}

function sceneOf({ key: named, memory = true, say }: DisksOptions, shot: Shot): Scene {
  const { scenario, eventLog, whole, start } = shot;
  const longer = whole.size > eventLog.size ? whole : eventLog;
  const key = (named ?? longer.all.find(({ name }) => name === "stored")?.key ?? "") as Key;
  const all = momentsOf(longer, key, start);
  const { nodes, storage } = scenario.cluster;
  const moments = all.filter(
    ({ event, node }) => eventLog.event(event.id) !== undefined && nodes.includes(node),
  );
  const { writes } = keyPast(longer, key);
  const toneOf = tonesInTurn([...writes.keys()]);
  const bandsOfNode = (node: NodeId) =>
    bandsOf(
      moments.filter((each) => each.node === node),
      storage?.sync !== "off",
    );
  // Beside another run, it has half a slide. There, the line from an inner row to its note would seem to hit the rows below.
  const isCompared = shot.other !== undefined;
  const isInnerCrash = ({ moment }: Note) =>
    moment.kind === "killed" && nodes.slice(1, -1).includes(moment.node);
  const off = isCompared ? "down" : "not running";
  return {
    rows: memory ? ["memory", "disk"] : ["disk"],
    bands: new Map(nodes.map((node) => [node, bandsOfNode(node)])),
    moments,
    // The words of a node that has ended are longer than a value.
    columns: Math.max(1, ...all.map((moment) => moment.column + (isEnd(moment) ? 0.5 : 0))),
    notes: notesOf(moments, say, shot).filter((note) => !(isCompared && isInnerCrash(note))),
    lookOf: ({ state, dots }) => {
      if (state !== "held") return { text: state === "off" ? off : state, tone: "danger" };
      const values = dots.map((dot) => valueLabel(writes.get(dot)?.value ?? null));
      return { text: values.length === 0 ? "" : listed(values), tone: toneOf(dots[0] ?? "") };
    },
  };
}

function draw(builder: ShapeBuilder, scene: Scene): void {
  const { bands, moments, notes, lookOf } = scene;
  const [first] = bands.keys();
  const [above, below] = [true, false].map((isAbove) =>
    stripOf(
      builder,
      notes.filter(({ moment }) => (moment.node === first) === isAbove),
    ),
  );
  // The rows stay where they are from slide to slide, unless the notes need more room than this.
  const least = Math.min(builder.height * 0.17, 100);
  const [top, bottom] = [
    Math.max(least, above!.height),
    builder.height - Math.max(least * 1.3, below!.height),
  ];
  const grid = gridOf(builder, scene, top, bottom);
  if (grid.bandHeight < 22) return builder.note(`The rows of ${bands.size} nodes do not fit on this slide.`);
  if (scene.rows.includes("memory")) drawOutages(builder, grid, bands);
  const marks = moments.map((moment) => pointOf(grid, moment));
  for (const [node, own] of bands) drawNode(builder, grid, node, own, lookOf, marks);
  drawMoments(builder, grid, moments, ({ dots }) =>
    dots === undefined ? "text-2" : lookOf({ state: "held", dots, column: 0, moment: null }).tone,
  );
  const nodes = [...bands.keys()];
  const half = grid.bandHeight / 2 + 2;
  above!.draw(grid.yOf(first!, "memory") - half, -1, ({ moment }) => pointOf(grid, moment));
  below!.draw(grid.yOf(nodes.at(-1)!, "disk") + half, 1, ({ moment }) => pointOf(grid, moment));
}

function gridOf(builder: ShapeBuilder, { rows, bands, columns }: Scene, top: number, bottom: number): Grid {
  const nodes = [...bands.keys()];
  const [nameFont, rowFont] = builder.isNarrow ? [fonts.strong, fonts.small] : [fonts.loud, fonts.plain];
  const names = Math.max(...nodes.map((text) => builder.widthOf({ text, font: nameFont })));
  const left =
    builder.margin +
    names +
    (builder.isNarrow ? 18 : 30) +
    builder.widthOf({ text: rows[0]!, font: rowFont });
  const right = builder.width - builder.margin;
  const bandHeight = Math.min(
    rows.length > 1 ? 40 : 52,
    (bottom - top) / (nodes.length * (rows.length + 0.6) - 0.6) - 2,
  );
  // Bands that are there from the start need room for their words before the first column, and all after the last.
  const lead = [...bands.values()].some(({ disk }) => disk[0]!.dots.length > 0) ? 0.15 : 0.7;
  const tail = builder.isNarrow ? 72 : 110;
  const block = rows.length * (bandHeight + 3) - 3;
  const pitch = Math.min(block + 110, (bottom - top - block) / Math.max(1, nodes.length - 1));
  const begin = (top + bottom - block - pitch * (nodes.length - 1)) / 2 + bandHeight / 2;
  return {
    rows,
    bandHeight,
    left,
    right,
    xOf: (column) => left + (Math.max(0, column - lead) * (right - left - tail)) / (columns - lead),
    yOf: (node, row) =>
      begin + nodes.indexOf(node) * pitch + Math.max(0, rows.indexOf(row)) * (bandHeight + 3),
  };
}
