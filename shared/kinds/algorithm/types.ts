/** An algorithm as the lab has it: with its code, or only as a description. */
import type { Printed, Source } from "../../guard/types.ts";
import type { Json } from "../../events/event.ts";
import type { Algorithm, ExplainingNode, Assumptions } from "./define.ts";

export type Fields = Readonly<Record<string, Json>>;
/** The first argument of a handler, without the types of one algorithm. */
export type AnyNode = ExplainingNode<Record<string, Fields>, object, object, Fields>;

/** The text of an algorithm. `file` is the name of its file, with its ending and without a folder. */
export type AlgorithmSource = Source;

/** An algorithm with its code. It exists only where that code may run. */
export interface LoadedAlgorithm {
  /** Its name as a kind of node: that of a shipped algorithm, or the name of the user's file with its ending. */
  readonly kind: string;
  readonly definition: Algorithm;
  /**
   * The place of a mistake: where `error` was thrown, or else where `part` of the definition
   * begins, such as "on.ASK".
   */
  placeOf(error: unknown, part: string): { readonly file: string; readonly line: number | null };
  /** What the file has passed to `console.log` since the last call. */
  takePrinted?(): Printed[];
  /** A node calls it before each handler, with a name such as "on.ASK". */
  readonly onHandler?: (name: string) => void;
}

export type ActionInfo = {
  readonly name: string;
  /** Null when all nodes offer it. */
  readonly nodes: readonly string[] | null;
  readonly takesValue: boolean;
  /** Null when any value will do. */
  readonly values: readonly Json[] | null;
  readonly times: number;
};

/** All that can be known of an algorithm without its code. It is JSON, and part of a session's event "cluster". */
export type AlgorithmInfo = {
  readonly name: string;
  readonly about: string;
  readonly nodes: readonly string[];
  readonly assumptions: { readonly [Name in keyof Assumptions]-?: Assumptions[Name] };
  readonly hasDisk: boolean;
  readonly hasTraitor: boolean;
  readonly duration: number;
  readonly options: Fields;
  readonly actions: readonly ActionInfo[];
  readonly messages: readonly string[];
  readonly timers: readonly string[];
  readonly always: readonly string[];
  readonly atEnd: readonly string[];
  /** Absent when the file has none, so that the traces of such files stay as they were. */
  readonly sometimes?: readonly string[];
};
