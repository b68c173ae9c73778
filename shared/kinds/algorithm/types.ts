/** An algorithm as the lab has it: with its code, or only as a description. */
import type { Printed, Source } from "../../guard/types.ts";
import type { Json } from "../../trace/event.ts";
import type { Algorithm, AlgorithmNode, Assumptions } from "./define.ts";

export type Fields = Readonly<Record<string, Json>>;
/** The first argument of a handler, without the types of one algorithm. */
export type AnyNode = AlgorithmNode<Record<string, Fields>, object, object, Fields>;

/** The text of an algorithm. `file` is the name of its file, with its ending and without a folder. */
export type AlgorithmSource = Source;

/** An algorithm with its code. It exists only where that code may run. */
export interface LoadedAlgorithm {
  /** Its name as a kind of node: that of a shipped algorithm, or the name of the user's file with its ending. */
  readonly kind: string;
  readonly definition: Algorithm;
  /**
   * The place of a mistake, such as "paxos.ts:12": where `error` was thrown, or else where `part` of the definition
   * begins, such as "on.ASK".
   */
  placeOf(error: unknown, part: string): string;
  /** What the file has passed to `console.log` since the last call. */
  takePrinted?(): Printed[];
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
};

/**
 * The local events of an algorithm's node, with their details. The events of a message have its body as their detail.
 *
 * One step has these events in this order: its cause ("start", "action", "timer", "traitor" or a receive), any
 * "print", any "output", "label" if that has changed, "state" if anything has changed, and the sends. A step that fails
 * has only its cause, any "print", and "error".
 */
export interface AlgorithmEvents {
  action: { action: string; value?: Json };
  timer: { timer: string };
  /** The node is a traitor from now on. */
  traitor: Record<string, never>;
  /** One call of `console.log` in the handler. */
  print: { text: string; line: number };
  output: { value: Json; text: string };
  label: { text: string };
  /** The whole state. `handler` is the part of the file that has run, such as "on.ASK". */
  state: { state: Fields; disk: Fields; handler: string; traitor?: true };
  /** The node crashes between two sends, as it was told to. `unsent` has the receivers that get nothing. */
  crash: { unsent: readonly string[] };
  /** A mistake in the file has crashed the node. `text` is one sentence with the file and the line. */
  error: { text: string; handler: string };
}
