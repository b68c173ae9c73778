/** What a user writes into the file of a workload. The functions here only let an editor infer the types. */
import type { Recorded, Rules, Untyped } from "../checks/own/types.ts";
import type { Draw } from "../draw.ts";

/** Random values that follow from the seed, and what the clients have been told so far. */
export interface WorkloadDraw extends Pick<
  Draw,
  "below" | "between" | "chance" | "one" | "two" | "shuffled"
> {
  /** A whole number that no other call of this function in the run returns. */
  unique(): number;
  /** The operations with this name that have succeeded so far, the latest last. */
  answered(f: string): readonly Pick<Recorded & { outcome: "ok" }, "key" | "input" | "output">[];
}

/** `Lab` is what the host gives to a call. */
export interface OperationOf<Lab, Input = Untyped, Output = Untyped> {
  /** How often it is drawn, beside the others. By default 1. With 0, only steps and final reads make it. */
  readonly weight?: number;
  /** True when it changes nothing. Only such an operation can be a final read. */
  readonly reads?: boolean;
  /** Draws its argument, as JSON. Undefined means "not now", and another operation is drawn. */
  readonly input?: (draw: WorkloadDraw) => Input | undefined;
  /** The object that it works on. A model judges each key by itself. */
  readonly key?: (draw: WorkloadDraw, input: Input) => string | number;
  /** Returns the answer, as JSON. A throw means that the outcome is unknown, unless the error comes from `lab.refused`. */
  readonly call: (operation: { readonly key: string; readonly input: Input }, lab: Lab) => Output;
}

export type Operations = Readonly<Record<string, OperationOf<Untyped>>>;

/** An entry of the history, whose `f` tells the types of its input and output. */
type RecordedOf<All extends Operations> = {
  [F in keyof All & string]: All[F] extends OperationOf<Untyped, infer Input, infer Output>
    ? Recorded<F, Input, Awaited<Output>>
    : never;
}[keyof All & string];

/** The name of an operation that only reads, or that with its key and input. */
type FinalRead<F> = F | { readonly f: F; readonly key?: string | number | null; readonly input?: unknown };

export interface WorkloadDefinition<All extends Operations = Operations, State = Untyped> extends Rules<
  State,
  RecordedOf<All>
> {
  readonly operations: All;
  /** What each node is asked at the end. A name alone is asked once for each key that was written, if it has keys. */
  readonly finalReads:
    | readonly FinalRead<keyof All & string>[]
    | ((history: RecordedOf<All>[]) => readonly FinalRead<keyof All & string>[]);
  /** True when nodes lag behind or work in the background. The final reads are repeated until they pass, for up to 10 s. */
  readonly isEventual?: boolean;
}

/** Defines a workload: `export default workload({ … })`. */
export const workload = <All extends Operations, State = never>(
  definition: WorkloadDefinition<All, State>,
): WorkloadDefinition<All, State> => definition;
