/** What a test gives to `lightcone/test`, and the system that it gets. The parts of a scenario come from its schema. */
import type { z } from "zod";
import type { conditionSchemas, scenarioSchema } from "../../../shared/scenario/schema.ts";
import type { ActionValues } from "../../../shared/scenario/schema/test-actions.ts";
import type { Json } from "../../../shared/events/event.ts";
import type { Answer, Outcome } from "../../cli/test-lab/messages.ts";

/** Milliseconds, or a text like "250ms", "5s" or "2m". */
type Duration = number | string;

type WrittenLoad = NonNullable<z.input<typeof scenarioSchema>["load"]>;
type WrittenStorm = NonNullable<z.input<typeof scenarioSchema>["storm"]>;
type WrittenNetwork = NonNullable<z.input<typeof scenarioSchema>["network"]>;
type WrittenExpectation = Extract<
  NonNullable<z.input<typeof scenarioSchema>["expect"]>[number],
  { check: unknown } | { operations: unknown } | { event: unknown }
>;
type WrittenCondition = z.input<(typeof conditionSchemas)["role" | "event" | "idle" | "calm"]>;

export interface RunOptions {
  /** Ends the run and its processes. Give it that of the test, so that a time-out does so at once. */
  readonly signal?: AbortSignal | undefined;
  /** The seed of the load and the storm. By default, the scenario's `seed`, or else 1. */
  readonly seed?: number | undefined;
  /** The folder in which a failed run leaves a new folder of its own. By default, "lightcone-runs". */
  readonly out?: string | URL | undefined;
  /** Leaves a folder also for a run that holds. With false, a system that ends before `verify()` leaves none. */
  readonly keep?: boolean | undefined;
}

export interface ScenarioOptions extends RunOptions {
  /** Runs the code and the programs that the scenario names. */
  readonly allowCode?: boolean | undefined;
  /** Plays it on virtual time, as `lightcone simulate` does. A failure from a simulated hunt needs this. */
  readonly simulate?: boolean | undefined;
}

/** But for `system`, these are the fields of a scenario. Paths count from the working directory. */
export interface SystemOptions extends RunOptions {
  /** A shipped system, or a system file. */
  readonly system: string | URL;
  /** The title of the report. */
  readonly name?: string | undefined;
  readonly nodes?: readonly string[] | number | undefined;
  readonly settings?: Readonly<Record<string, Json>> | undefined;
  readonly network?: WrittenNetwork | undefined;
  /** It begins when the system is ready. Without `for`, it lasts until `verify()`. */
  readonly load?:
    | (Omit<WrittenLoad, "for" | "workload"> & { for?: Duration; workload?: string | URL })
    | undefined;
  readonly storm?: WrittenStorm | undefined;
  /** The wait before the final reads. By default, 2 s. */
  readonly calm?: Duration | undefined;
  /** By default, the check of the load. */
  readonly expect?: readonly WrittenExpectation[] | undefined;
}

type CamelCase<Name> = Name extends `${infer First}-${infer Rest}`
  ? `${First}${Capitalize<CamelCase<Rest> & string>}`
  : Name;

/** A method for each fault, which resolves when the fault has taken effect. */
type FaultMethods = {
  readonly [Name in keyof ActionValues as CamelCase<Name>]: (
    ...value: object extends ActionValues[Name] ? [ActionValues[Name]?] : [ActionValues[Name]]
  ) => Promise<void>;
};

/** A running system. If a step cannot be carried out, the run ends, and its method rejects with a VerdictError. */
export interface System extends FaultMethods, AsyncDisposable {
  readonly nodes: readonly string[];
  /** The cluster's password, which the shipped Redis and PostgreSQL require. */
  readonly password: string;
  /** The server's own address, for seeding or inspecting data. No link fault reaches it, and nothing is recorded. */
  address(node: string, port: string): { readonly host: string; readonly port: number };
  /** One operation of a client at this node. It is a part of the history. An operation that fails does not throw. */
  call(
    node: string,
    operation: string,
    argument?: { readonly key?: string; readonly value?: Json; readonly client?: string },
  ): Promise<Answer>;
  /** Lets real time pass, also under fake timers. */
  wait(duration: Duration): Promise<void>;
  /** Waits until the condition is true, by default for at most 10 s. Later steps wait behind it. */
  waitFor(condition: WrittenCondition, options?: { readonly within?: Duration }): Promise<void>;
  /** Ends the run as a scenario ends, and judges it. Rejects with a VerdictError unless it holds. */
  verify(): Promise<Outcome>;
  /** Ends the system without a verdict. Keeps its run, and resolves when its servers are gone. */
  close(): Promise<void>;
}
