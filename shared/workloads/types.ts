/**
 * A workload: what clients ask, what is read at the end, and the model that judges the answers. It knows no kind of
 * node. A kind turns each invocation into a request, and each answer into a completion (scenario/workload/client.ts).
 *
 * Source: Kingsbury, Jepsen, for the division into generator, client and checker.
 */
import type { OwnModel } from "../checks/own/judge.ts";
import type { ModelName } from "../checks/model-table.ts";
import type { Access, History, Operation } from "../checks/types.ts";
import type { Draw } from "../draw.ts";
import type { Json } from "../events/event.ts";
import type { Value } from "../checks/value.ts";

/**
 * What an operation works on, with its functions. Workloads of one type differ only in what they draw.
 *
 * - echo: echo(value)
 * - ids: generate()
 * - set: add(value), read()
 * - counter: add(value), read()
 * - keys: write(key, value), read(key), delete(key), cas(key, [from, to])
 * - lists, registers: txn(steps)
 * - logs: send(key, value), poll(), assign(keys), crash()
 * - own: whatever a user's workload defines (./own.ts)
 */
export type DataType = "echo" | "ids" | "set" | "counter" | "keys" | "lists" | "registers" | "logs" | "own";

export interface Invocation {
  readonly type: DataType;
  readonly f: string;
  readonly key?: string | number;
  readonly value?: Json;
  readonly isFinal?: true;
}

/** What the shape of transactions and logs depends on. */
export interface KeySettings {
  readonly keyCount?: number | undefined;
  readonly maxTxnLength?: number | undefined;
  readonly maxWritesPerKey?: number | undefined;
}

export interface GeneratorOptions extends KeySettings {
  /** True for the load of nodes that can be simulated. A seed must keep giving it the same operations. */
  readonly isPlanned?: boolean;
  /** Client i stays with node i % nodes. */
  readonly nodes: number;
  readonly clients: number;
  readonly draw: Draw;
}

/** How a user's workload came to an invocation (./choices.ts). */
export interface Origin {
  readonly draws?: number[] | undefined;
  /** The ids of the operations whose answers it has used. */
  readonly uses?: number[] | undefined;
  /** For each item that it has picked after a look at the answers: the id of the operation that gave it, or 0. */
  readonly picks?: number[] | undefined;
}

export interface Generator {
  /** The next invocation of the client with this number, from 0. */
  next(client: number): Invocation;
  /** Gets each answer, unless the load is planned ahead. */
  completed?(
    operation: Pick<Operation, "f" | "key" | "input" | "output" | "outcome"> & { readonly id?: number },
  ): void;
  /** That of the latest invocation. Only for workloads whose invocations cannot be copied into another run. */
  origin?(): Origin;
  /** Draws an invocation of another run anew. Undefined when it is not possible now. */
  again?(f: string, origin: Origin): Invocation | undefined;
}

/** `Model`: the name of a shipped model, or a user's. */
export interface Workload<Model extends ModelName | OwnModel = ModelName> {
  /** One sentence for the help and the dialog. */
  readonly about: string;
  readonly type: DataType;
  /** The functions that it draws. A kind of node must answer them all. */
  readonly functions: readonly string[];
  readonly model: Model;
  /** The model's names of functions, where a kind of node may have recorded others. */
  readonly names?: Readonly<Record<string, string>>;
  /** The number of clients must be a multiple of so many for each node. By default 1. */
  readonly clientsPerNode?: number;
  /** True when nodes may lag behind, so that they need a calm before the final reads. */
  readonly isEventual?: true;
  /** True when nothing but the end of a node's process excuses a missing answer. */
  readonly isAlwaysAnswered?: true;
  /** What a read must answer, where the model cannot judge anything else. Null stands for the empty state. */
  readonly reads?: { readonly words: string; fits(answer: Value): boolean };
  generator(options: GeneratorOptions): Generator;
  /** What each node is asked at the end, to show what became of the writes in this history. */
  finalReads(history: History): readonly Invocation[];
  /**
   * Another try of a write that has not succeeded, perhaps by bad luck. All its invocations must succeed, in order.
   * `unused` is a number that the run has not written. No earlier value may be overwritten, since that hides its loss.
   */
  retry?(failed: Operation, unused: number, history: History): readonly Invocation[];
}

/** The lab knows a user's functions only by what they do to the data. That includes those which are never drawn. */
export type OwnWorkload = Workload<OwnModel> & { readonly access: Readonly<Record<string, Access>> };

export type AnyWorkload = Workload<ModelName | OwnModel>;
