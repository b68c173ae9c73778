/**
 * Lays a diagram out as a space-time figure, in points. Time runs downwards, so that a figure of any length has the
 * width of a text. Each row stands lower than the one before it. Words stand in the margins, where no arrow is, or
 * between two lanes where there is room.
 */
import type { NodeId } from "../../../ids.ts";
import { wrap } from "../../../pictures/slides/wrap.ts";
import { crosses } from "../../../pictures/story/picture/labels.ts";
import { type Box, overlaps, type Point } from "../../../pictures/story/picture/shapes.ts";
import { printable, widthOf } from "../tex.ts";
import type { CaptionRow, Diagram, FaultRow, Message, Row, StepRow, StubRow } from "./types.ts";

export const font = { size: 7, weight: 400 };
export const leading = 8.4;
/** The text of an `article` is 345 points wide. */
export const textWidth = 340;

const margin = { most: 112, least: 76 };
const pitch = { most: 90, least: 9 };
/** Least distances downwards, and that of a label from its point. */
const gaps = { any: 3.5, lane: 8, message: 12, labels: 2.5, act: 9, beside: 9 };

export interface Label {
  readonly lines: readonly string[];
  readonly box: Box;
  /** The side of the box at which the lines begin or end. */
  readonly align: "left" | "right";
  /** A dotted line leads from this point to a label that stands away from it. */
  readonly leader: Point | null;
}

export interface Placed {
  readonly row: Row;
  readonly at: Point;
  /** Where the message that ends here was sent. */
  readonly from: Point | null;
  label: Label | null;
}

export interface Figure {
  readonly width: number;
  /** The distance between two lanes. */
  readonly pitch: number;
  readonly xOf: (node: NodeId) => number;
  readonly placed: readonly Placed[];
  readonly bottom: number;
}

export const broken = (lines: readonly string[], width: number): string[] =>
  lines.flatMap((line) => wrap(printable(line), font, width, widthOf));

export function figureOf(diagram: Diagram): Figure {
  const layout = new Layout(diagram);
  for (const row of diagram.rows) layout.add(row);
  layout.moveLabelsIn();
  return layout;
}

class Layout implements Figure {
  readonly width: number;
  readonly pitch: number;
  readonly placed: Placed[] = [];
  readonly #diagram: Diagram;
  readonly #margin: number;
  #y = 0;
  readonly #lanes = new Map<NodeId, number>();
  readonly #sends = new Map<Message, Point>();
  /** For each message, how many of its ends are still to come. */
  readonly #inFlight = new Map<Message, number>();
  readonly #ends: ReadonlyMap<Message | null, readonly Row[]>;
  /** The lower edge of the last label in each margin. */
  readonly #used = { left: 0, right: 0 };
  readonly #innerLabels = new Map<Placed, readonly string[]>();

  constructor(diagram: Diagram) {
    const spaces = Math.max(1, diagram.lanes.length - 1);
    this.#diagram = diagram;
    this.#margin = Math.max(margin.least, Math.min(margin.most, (textWidth - spaces * 34) / 2));
    this.pitch = Math.max(pitch.least, Math.min(pitch.most, (textWidth - 2 * this.#margin) / spaces));
    this.width = Math.max(textWidth, 2 * this.#margin + spaces * this.pitch);
    this.#ends = Map.groupBy(diagram.rows, endedBy);
  }

  get bottom(): number {
    return Math.max(this.#y + gaps.message, this.#used.left, this.#used.right) + 2;
  }

  readonly xOf = (node: NodeId): number =>
    this.#xAt(this.#diagram.lanes.findIndex((lane) => lane.node === node));

  #xAt(place: number): number {
    return this.width / 2 + (place - (this.#diagram.lanes.length - 1) / 2) * this.pitch;
  }

  add(row: Row): void {
    if (row.kind === "step") this.#step(row);
    else if (row.kind === "stub") this.#stub(row);
    else if (row.kind === "fault") this.#fault(row);
    else this.#caption(row);
    const ended = endedBy(row);
    if (ended === null) return;
    if (this.#inFlight.get(ended) === 1) this.#inFlight.delete(ended);
    else this.#inFlight.set(ended, this.#inFlight.get(ended)! - 1);
  }

  #step(row: StepRow): void {
    const { node, received, lines, sent } = row;
    const from = received && this.#sends.get(received)!;
    const phrase = [
      ...(received?.atArrival ? [received.atArrival] : []),
      ...(received?.isGuessed === true ? ["(guessed message)"] : []),
      ...lines,
      ...new Set(sent.flatMap(({ atSend }) => atSend || [])),
    ];
    const least = Math.max((this.#lanes.get(node) ?? 0) + gaps.lane, (from?.[1] ?? -Infinity) + gaps.message);
    const at = this.#place(row, this.xOf(node), least, from, phrase);
    this.#lanes.set(node, at[1]);
    for (const message of sent) {
      this.#sends.set(message, at);
      this.#inFlight.set(message, this.#ends.get(message)!.length);
    }
  }

  /** A stub ends between two lanes: on a lane, it would seem to arrive. */
  #stub(row: StubRow): void {
    const { message, fate } = row;
    const [from, goal] = [this.#sends.get(message)!, this.xOf(message.to)];
    const x = goal - (Math.sign(goal - from[0]) || -1) * this.pitch * 0.5;
    const name = this.#diagram.lanes.find(({ node }) => node === message.to)!.name;
    const phrase = `${message.atSend === null ? message.phrase : ""} to ${name}: ${fate}`;
    this.#place(row, x, from[1] + gaps.lane, from, [phrase]);
  }

  #fault(row: FaultRow): void {
    const x = row.node === null ? this.#xAt(0) : this.xOf(row.node);
    const [, y] = this.#place(row, x, this.#y + gaps.act, null, row.lines);
    if (row.node !== null) this.#lanes.set(row.node, y);
    this.#y += gaps.any;
  }

  /** A caption has a strip of its own. Its words run across the lanes, unless they would cover a message on its way. */
  #caption(row: CaptionRow): void {
    const isAcross = this.#inFlight.size === 0;
    const right = isAcross ? this.width - 3 : this.#xAt(0) - gaps.beside;
    const lines = broken([row.text], right - 3);
    const top = Math.max(this.#y + 5, this.#used.left, this.#used.right) + gaps.labels;
    const box = { left: 3, right, top, bottom: top + lines.length * leading };
    const label = { lines, box, align: "left", leader: null } as const;
    this.placed.push({ row, at: [0, top + leading / 2], from: null, label });
    [this.#y, this.#used.left, this.#used.right] = [box.bottom + gaps.any, box.bottom + 1, box.bottom + 1];
  }

  #place(row: Row, x: number, least: number, from: Point | null, phrase: readonly string[]): Point {
    const off = x - this.width / 2;
    const isLeft = Math.abs(off) < 1 ? this.#used.left < this.#used.right : off < 0;
    const side = isLeft ? "left" : "right";
    const outer = this.#xAt(isLeft ? 0 : this.#diagram.lanes.length - 1);
    const edge = outer + (isLeft ? -gaps.beside : gaps.beside);
    const room = (isLeft ? edge : this.width - edge) - 1;
    const isInner = Math.abs(x - outer) > 1;
    const lines = broken(isInner && row.kind === "step" ? this.#named(row, phrase) : phrase, room);
    const free = lines.length === 0 ? 0 : this.#used[side] + gaps.labels + leading / 2;
    this.#y = Math.max(this.#y + gaps.any, least, free);
    const at: Point = [x, this.#y];
    const label = lines.length === 0 ? null : labelAt([edge, this.#y], lines, isLeft, isInner ? at : null);
    if (label !== null) this.#used[side] = label.box.bottom;
    const placed = { row, at, from, label };
    this.placed.push(placed);
    if (label?.leader) this.#innerLabels.set(placed, phrase);
    return at;
  }

  /** In the margin, the words of an inner lane begin with its name. */
  #named({ node }: StepRow, [first, ...rest]: readonly string[]): string[] {
    const { name } = this.#diagram.lanes.find((lane) => lane.node === node)!;
    return first === undefined ? [] : [`${name}: ${first}`, ...rest];
  }

  /** Moves the words of inner lanes from the margin to their marks, wherever they cover nothing. */
  moveLabelsIn(): void {
    const lines = this.placed.flatMap(({ from, at }) => (from === null ? [] : [[from, at] as const]));
    const taken = this.placed.flatMap(({ row, at: [x, y], label }): Box[] => [
      ...(label === null ? [] : [row.kind === "caption" ? { ...label.box, right: this.width } : label.box]),
      row.kind === "fault" || label?.leader
        ? { left: 0, right: this.width, top: y - 0.5, bottom: y + 0.5 }
        : { left: x - 4, right: x + 4, top: y - 4, bottom: y + 4 },
    ]);
    for (const [placed, phrase] of this.#innerLabels) {
      const [[x, y], inner] = [placed.at, broken(phrase, this.pitch - gaps.beside - 3)];
      if (placed.row.kind !== "step" || inner.length > phrase.length) continue;
      const others = taken.filter((box) => box.top !== y - 0.5);
      const label = [false, true]
        .map((isLeft) => labelAt([x + (isLeft ? -gaps.beside : 6), y], inner, isLeft, null))
        .find(({ box }) => {
          const wider = {
            left: box.left - 2,
            right: box.right + 2,
            top: box.top - 1,
            bottom: box.bottom + 1,
          };
          return !others.some((other) => overlaps(other, box)) && !lines.some((line) => crosses(line, wider));
        });
      if (label === undefined) continue;
      placed.label = label;
      taken.push(label.box);
    }
  }
}

const endedBy = (row: Row): Message | null =>
  row.kind === "step" ? row.received : row.kind === "stub" ? row.message : null;

/** The first line stands at the height of the point. */
function labelAt([x, y]: Point, lines: readonly string[], isLeft: boolean, leader: Point | null): Label {
  const width = Math.max(...lines.map((line) => widthOf(line, font)));
  const [left, top] = [isLeft ? x - width : x, y - leading / 2];
  const box = { left, top, right: left + width, bottom: top + lines.length * leading };
  return { lines, box, align: isLeft ? "right" : "left", leader };
}
