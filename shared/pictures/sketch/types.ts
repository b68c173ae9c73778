/** A sketch: a space-time diagram that somebody has written as text. docs/sketch.md describes the notation. */
import type { NodeId } from "../../ids.ts";
import type { Relation } from "../../trace/order/causality.ts";

export const clockKinds = ["none", "lamport", "vector"] as const;
export type ClockKind = (typeof clockKinds)[number];

/** Sentences and references use a name on one line. Only pictures break it. */
export interface Breakable {
  /** The lines of the name, if it was written with line breaks. */
  readonly lines?: readonly string[] | undefined;
}

export interface SketchLane extends Breakable {
  /** The node of its events. */
  readonly id: NodeId;
  /** What the lines of the text call it. */
  readonly word: string;
  /** What the picture calls it. It differs from `word` only for a participant of Mermaid that has an alias. */
  readonly name: string;
}

interface OnLane extends Breakable {
  /** From 1. A message that arrives at once has both its ends in one line. */
  readonly line: number;
  readonly lane: SketchLane;
  /** The name of a local event, or of the message. It may be empty. */
  readonly text: string;
  /** The name of a send or receive itself, like p1 in Lamport's figures. */
  readonly name?: string | undefined;
}

/** What became of a message for one of its receivers, by the end of the sketch. */
export interface Copy {
  readonly to: SketchLane;
  readonly fate: "arrived" | "lost" | "under way";
  /** The line in which it arrives or is lost. */
  readonly endLine?: number;
}

/** With several copies, it is a broadcast. */
export interface Send extends OnLane {
  readonly kind: "send";
  readonly copies: readonly Copy[];
}

export interface Receive extends OnLane {
  readonly kind: "receive";
  readonly send: Send;
}

/** One point on a lane. Clocks count all of them except crashes. */
export type Item = Send | Receive | (OnLane & { readonly kind: "local" | "crash" | "restart" });

/** A written headline for the items of some lines, which then are one step. */
export interface Caption {
  readonly line: number;
  readonly lastLine: number;
  readonly text: string;
}

export interface CutLine {
  readonly line: number;
  /** The last item of each lane before the cut. A lane without one is cut at its beginning. */
  readonly last: readonly Item[];
}

/** What a question is about. Only the answer to an open question cannot be computed. */
export type Topic =
  /** `claim`: the relation of the first item to the second for which the answer is yes. */
  | { readonly kind: "order"; readonly pair: readonly [Item, Item]; readonly claim: Relation | null }
  | { readonly kind: "cut"; readonly claim: "consistent" | "inconsistent" | null }
  | { readonly kind: "open" };

export interface Question {
  readonly line: number;
  readonly text: string;
  readonly topic: Topic;
  /** The written answer. */
  readonly answer: string | null;
}

export interface Sketch {
  readonly title: string | null;
  readonly clocks: ClockKind;
  /** From top to bottom, which is also the order within vector clocks. */
  readonly lanes: readonly SketchLane[];
  /** From left to right. A send comes before its receives. */
  readonly items: readonly Item[];
  readonly captions: readonly Caption[];
  readonly cut: CutLine | null;
  readonly question: Question | null;
}

export interface Problem {
  readonly line: number;
  /** Whole sentences, without the number of the line. */
  readonly message: string;
  /** A line with an error is left out of the sketch. With a warning, the sketch is complete. */
  readonly level: "error" | "warning";
}
