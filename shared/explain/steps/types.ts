/**
 * A list of steps: the proof of a failure, with one row for each step and time running down. It is plain data, and no
 * text in it is shortened. The terminal, the report and the window print the same list.
 */

/**
 * Why a step is hidden at first.
 *
 * - stretch: it lies in a long stretch. The stretch is one row, which says what it holds, and opens in its place.
 * - unrelated: it happened in the same time, and did not touch the key or element.
 * - undelivered: it is a message of a minimised run that never arrived.
 */
export type Fold = "stretch" | "unrelated" | "undelivered";

export interface Arrow {
  readonly from: string;
  readonly to: string;
  /** The id of the "send". The arrow begins at the row that has this event. Without such a row, it is level. */
  readonly send?: number;
  /** What never arrived: the message itself, or the answer to it. */
  readonly lost?: "message" | "answer";
}

export interface Step {
  readonly kind: "operation" | "message" | "statement" | "local" | "log" | "fault";
  /** The ids of its events. The timeline opens at the first. Empty in the proof of a history file. */
  readonly events: readonly number[];
  /** Its number, its line, or its milliseconds since the first event of the recording: see `StepList.unit`. */
  readonly at: number;
  /** Null for a fault of the network. */
  readonly lane: string | null;
  /** "gets ASK", "deposit 50 is called", a statement with its parameters, or a line of a log. */
  readonly text: string;
  /** The fields of a message: "term 4, length 1". */
  readonly fields?: string;
  /** The client of an operation, as the checker names it. */
  readonly client?: string;
  readonly answer?: string;
  /** Lines below the text: "outputs index 1, value v1". */
  readonly effects?: readonly string[];
  /** Quieter lines below those, which are never red: "term 1 → 2, vote null → B". */
  readonly notes?: readonly string[];
  /** The state of the lane's node after the step, if the step has changed it. */
  readonly state?: string;
  /** What a click shows: the handler, the whole state, and all that was sent. */
  readonly details?: readonly (readonly [label: string, text: string])[];
  readonly arrow?: Arrow;
  /** The statements of one connection have the same name here. The server answers them in their order. */
  readonly connection?: string;
  /** The steps of one transaction have the same name here, and a bar joins them. */
  readonly transaction?: string;
  /** Its transaction is never finished. The bar runs on to this position, which is counted like `at`. */
  readonly openUntil?: number;
  /** It is a fault that has lost nothing, such as a delay, and is not highlighted. */
  readonly isMinor?: boolean;
  /** Only the checker says that a step is "wrong". Where it cannot tell which of two is, both are. */
  readonly verdict?: "wrong" | "last right";
  readonly fold?: Fold;
}

export interface StepList {
  /** The rule that chose the steps, as a sentence: "These are the steps that name acct-4 since its last right answer." */
  readonly rule: string;
  readonly unit: "step" | "line" | "ms";
  /** From left to right. */
  readonly lanes: readonly string[];
  /** In the order of time. No step stands before its cause. */
  readonly steps: readonly Step[];
  /** The numbers of further folded steps that only the timeline has, because they are too many for a page. */
  readonly omitted?: Readonly<Partial<Record<Fold, number>>>;
}
