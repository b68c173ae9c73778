/**
 * A story as rows of words from top to bottom, from which Mermaid and PlantUML are written. The rows of one lane are in
 * program order, a message ends below the row that sends it, and a row of the lab stands where it happened.
 */
import type { NodeId } from "../../../ids.ts";
import type { Bar, SpanBar } from "../../../pictures/story/types.ts";

export interface Message {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly phrase: string;
  /** True when the words are those of another program, and get nothing added. */
  readonly isQuoted: boolean;
  /** True when an import has guessed it. */
  readonly isGuessed: boolean;
}

/** A client's request from the step that took it to its answer, or a span. */
export type Work = Bar | SpanBar;

/** A mark of the story. */
export interface StepRow {
  readonly kind: "step";
  readonly node: NodeId;
  readonly received: Message | null;
  readonly lines: readonly string[];
  /** Each has at least one later row that ends it. A duplicated message has several. */
  readonly sent: readonly Message[];
  /** The bars that begin here, and those that end here. A bar also ends when its node goes down. */
  readonly opens: readonly Work[];
  readonly closes: readonly Work[];
  readonly isFailure: boolean;
  /** How many recorded events it stands for. */
  readonly events: number;
}

/** The end of a message that does not arrive. */
export interface StubRow {
  readonly kind: "stub";
  readonly message: Message;
  readonly fate: "lost" | "under way" | "arrival not recorded";
  /** Why it was lost. Null for one that is under way, and in a sketch. */
  readonly reason: string | null;
}

/** Faults begin or end. */
export interface FaultRow {
  readonly kind: "fault";
  /** The one node that it is about, or null. */
  readonly node: NodeId | null;
  readonly lines: readonly string[];
  /** The nodes that have no process from here on. */
  readonly down: readonly NodeId[];
  /** Present when a gap in the lane of its node begins or ends here, and no fault does. */
  readonly gap?: "begins" | "ends";
}

/** A step of a scenario, a note, or an act of the lab that does not last. */
export interface CaptionRow {
  readonly kind: "caption";
  readonly text: string;
}

export type Row = StepRow | StubRow | FaultRow | CaptionRow;

export const isOfLab = (row: Row): row is FaultRow | CaptionRow =>
  row.kind === "fault" || row.kind === "caption";

export interface Lane {
  readonly node: NodeId;
  readonly name: string;
  /** The lines of its name, if its author has broken it. */
  readonly lines?: readonly string[] | undefined;
}

export interface Diagram {
  /** True when a line end in a text is its author's line break. Otherwise it is data, and is escaped. */
  readonly keepsBreaks: boolean;
  readonly title: string;
  /** From left to right. There is at least one. */
  readonly lanes: readonly Lane[];
  readonly rows: readonly Row[];
  /** Sentences about what it leaves out or has guessed. */
  readonly remarks: readonly string[];
  /** How many events behind the last row did not fit. */
  readonly beyond: number;
}
