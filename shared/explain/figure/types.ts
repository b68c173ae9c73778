/**
 * The figure above a list of steps: the checker's operations as bars, and why they cannot all be right. It is plain
 * data without sizes, so it is stored with its explanation, and the browser lays it out.
 */

/** Colour tokens. Only suspects are "danger". Of the others, those furthest from red come first. */
export const tones = ["danger", "value-1", "value-3", "value-4", "value-5"] as const;

export interface Label {
  readonly text: string;
  /** The number of a step, or the name of a transaction. */
  readonly badge?: string | undefined;
  readonly tone?: (typeof tones)[number] | undefined;
}

export interface OperationBar extends Label {
  readonly client: string;
  /** Positions among all calls and returns. `to` is null when the outcome is unknown. */
  readonly from: number;
  readonly to: number | null;
  /** The end of another bar, where it matters that it lies before the start of this one. */
  readonly after?: number | undefined;
}

export interface Link extends Label {
  /** In an order: the state after the step. In a cycle: why the transaction comes before the next. */
  readonly note: string;
}

/** Operations of which each comes before the next. */
export interface Chain {
  readonly heading: string;
  readonly links: readonly Link[];
  /** The last also comes before the first. */
  readonly isCycle: boolean;
}

export interface ProofFigure {
  /** In the order of their calls. */
  readonly bars: readonly OperationBar[];
  readonly chains: readonly Chain[];
  /** Sentences about the red operations. */
  readonly objections: readonly string[];
  readonly notes: readonly string[];
}

/** The part of a figure that depends on the kind of proof. Operations are named by their ids. */
export interface Argument extends Omit<ProofFigure, "bars"> {
  readonly labels: ReadonlyMap<number, Omit<Label, "text">>;
  /** An operation of which it matters that it had returned when the blamed one began. */
  readonly earlier: number | undefined;
}
