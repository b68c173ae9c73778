/// <reference lib="esnext.disposable" />

/** What a client has learnt of its operation. "fail": it certainly had no effect. "unknown": it may have had one. */
export type Answer =
  | { readonly outcome: "ok"; readonly value: Json }
  | { readonly outcome: "fail" | "unknown"; readonly value?: undefined; readonly error: string };

type Json = string | number | boolean | null | readonly Json[] | { readonly [name: string]: Json };

/** The verdict of a run. */
export interface Outcome {
  readonly verdict: "holds" | "violated" | "unknown";
  /** The report as `lightcone run` prints it: the verdict, its proof and its evidence. */
  readonly text: string;
  /** What each check of the history rests on. */
  readonly evidence: readonly Evidence[];
  /** The full path of the run's folder. A run that holds has one only with `keep`. */
  readonly folder: string | null;
  /** The full path of report.html in that folder. */
  readonly page: string | null;
}

interface Evidence {
  /** By function. */
  readonly operations: readonly Tally[];
  /** Empty when the history does not name nodes. These and the phases leave out the final reads of a run. */
  readonly nodes: readonly Tally[];
  /** "before" the first fault, "during" the time until the last has ended, and "after". Empty without faults. */
  readonly phases: readonly Tally[];
  /** `tested`: how many of them could have shown something. `isByHand`: a step made one of them. */
  readonly faults: readonly {
    readonly name: string;
    readonly times: number;
    readonly tested: number;
    readonly isByHand?: true;
  }[];
  /** The nodes, or else the processes, that have answered all their final reads. */
  readonly readFinally: readonly string[];
  /** The final reads of a run, with their repetitions. Absent if it made none. */
  readonly finalReads?: Tally;
  /** The most frequent first. Absent if all operations succeeded. */
  readonly errors?: readonly ErrorCount[];
  readonly leftOut: readonly { readonly name: string; readonly count: number }[];
  /** The gaps in the evidence, each with what to change. Where evidence is required, any makes "valid" "unknown". */
  readonly missing: readonly string[];
}

/** A number of operations, by their result. */
interface Tally {
  readonly name: string;
  readonly ok: number;
  readonly failed: number;
  readonly unknown: number;
}

interface ErrorCount {
  readonly f: string;
  readonly error: string;
  /** What a driver or a workload has thrown. An ellipsis stands for an id that differs from case to case. */
  readonly text?: string;
  readonly outcome: "fail" | "unknown";
  readonly count: number;
}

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

/** A method for each fault, which resolves when the fault has taken effect. */
type FaultMethods = {
  readonly [Name in keyof ActionValues as CamelCase<Name>]: (
    ...value: object extends ActionValues[Name] ? [ActionValues[Name]?] : [ActionValues[Name]]
  ) => Promise<void>;
};

/** What each action takes, as a scenario writes it. */
type ActionValues = {
  add: string;
  clock: { node: string; offset: string | number; drift?: number | undefined };
  clog: { from: string; to: string };
  cut: { from: string; to: string };
  disk: {
    node: string;
    slow?: string | number | undefined;
    full?: boolean | undefined;
    untilDown?: boolean | undefined;
    fail?:
      | {
          operation: "rename" | "sync" | "write";
          nth?: number | undefined;
          lasts?: "always" | "once" | undefined;
        }
      | undefined;
    tear?: boolean | undefined;
    rot?: number | undefined;
  };
  "end-rule": string;
  flap: { from: string; to: string; up: string | number; down: string | number };
  heal: "all" | "cuts";
  isolate: string;
  "isolate-leader": { group?: number | undefined; for?: string | number | undefined };
  "isolate-zone": string;
  kill: string;
  "kill-leader": { group?: number | undefined; for?: string | number | undefined };
  "kill-zone": string;
  link: {
    latency?:
      | string
      | number
      | { min: string | number; max: string | number }
      | { mean: string | number }
      | null
      | undefined;
    loss?: number | undefined;
    duplicate?: number | undefined;
    reorder?: number | undefined;
    blocked?: boolean | undefined;
    bandwidth?: string | number | null | undefined;
    from?: string | undefined;
    to?: string | undefined;
  };
  "lose-answers": {
    from?: string | undefined;
    to?: string | undefined;
    callers?: "clients" | "nodes" | undefined;
    after?: string | undefined;
    writes?: string[] | undefined;
    share?: number | undefined;
    times?: number | undefined;
    as?: "reset" | "timeout" | undefined;
  };
  note: string;
  "old-disk": { node: string; of: string };
  partition: { groups: string[][]; partial?: boolean | undefined };
  pause: string;
  "pause-leader": { group?: number | undefined; for?: string | number | undefined };
  "pause-zone": string;
  remove: string;
  reset: { from?: string | undefined; to?: string | undefined };
  restart: string | { node: string; clock?: "keep" | "lose" | undefined };
  "restart-zone": string;
  resume: string;
  "resume-zone": string;
  rule: {
    from?: string | undefined;
    to?: string | undefined;
    do: "delay" | "drop" | "duplicate" | "hold";
    message?: string | undefined;
    key?: string | undefined;
    nth?: number | undefined;
    times?: number | undefined;
    by?: string | number | undefined;
    name?: string | undefined;
  };
  stop: string;
  wipe: string;
};

type CamelCase<Name> = Name extends `${infer First}-${infer Rest}`
  ? `${First}${Capitalize<CamelCase<Rest> & string>}`
  : Name;

/** Milliseconds, or a text like "250ms", "5s" or "2m". */
type Duration = number | string;

type WrittenCondition =
  | { role: { is: string; node?: string | string[] | undefined; count?: number | undefined } }
  | {
      event: {
        node?: string | undefined;
        type?: "local" | "lost" | "receive" | "send" | undefined;
        op?: "consensus" | "delete" | "get" | "internal" | "lab" | "membership" | "put" | undefined;
        name?: string | undefined;
        peer?: string | undefined;
        key?: string | undefined;
        text?: string | undefined;
        about?: string | undefined;
        status?: "alive" | "dead" | "left" | "suspect" | undefined;
        detail?: Record<string, string | number | boolean> | undefined;
        nth?: number | undefined;
      };
    }
  | { idle: true }
  | { calm: true };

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

type WrittenNetwork = {
  latency?:
    | string
    | number
    | { min: string | number; max: string | number }
    | { mean: string | number }
    | null
    | undefined;
  loss?: number | undefined;
  duplicate?: number | undefined;
  reorder?: number | undefined;
  blocked?: boolean | undefined;
  bandwidth?: string | number | null | undefined;
};

type WrittenLoad = {
  client?:
    | {
        timeout?: string | number | undefined;
        retries?: number | undefined;
        backoff?: string | number | undefined;
        retryOn?: "other-node" | "same-node" | undefined;
        budget?: number | undefined;
        deadline?: string | number | undefined;
        idempotent?: boolean | undefined;
        keys?: "uniform" | "zipfian" | undefined;
      }
    | undefined;
  contexts?: number | undefined;
  retries?: number | undefined;
  n?: number | undefined;
  r?: number | "any" | undefined;
  w?: number | "any" | undefined;
  sloppy?: "any" | boolean | undefined;
  consistency?: "any" | "causal" | "eventual" | "strong" | undefined;
  actions?:
    | Record<
        string,
        { times?: number | undefined; nodes?: string[] | undefined; values?: "unique" | Json[] | undefined }
      >
    | undefined;
  clients?: number | undefined;
  rate?: number | undefined;
  for: string | number;
  minOperations?: number | undefined;
  workload?: string | undefined;
  replay?:
    | {
        id: number;
        at: string | number;
        client: number;
        f: string;
        key?: string | number | undefined;
        value?: Json | undefined;
        draws?: number[] | undefined;
        uses?: number[] | undefined;
        picks?: number[] | undefined;
        after?: number[] | undefined;
      }[]
    | undefined;
  keys?: number | undefined;
  prefixes?: string[] | undefined;
  mix?:
    | {
        mint?: number | undefined;
        cas?: number | undefined;
        append?: number | undefined;
        add?: number | undefined;
        read?: number | undefined;
        put?: number | undefined;
        get?: number | undefined;
        delete?: number | undefined;
      }
    | undefined;
  stick?: boolean | undefined;
};

type WrittenStorm = {
  traitors?: number | undefined;
  for: string | number;
  faults: (
    | "campaign"
    | "clock"
    | "clog"
    | "crash"
    | "delay"
    | "disk-error"
    | "duplicate"
    | "flap"
    | "isolate"
    | "isolate-leader"
    | "join"
    | "kill"
    | "kill-leader"
    | "leave"
    | "lose-answers"
    | "lose-clock"
    | "lose-disk"
    | "lose-node"
    | "lose-owners"
    | "loss"
    | "one-way"
    | "partition"
    | "pause"
    | "pause-leader"
    | "recover"
    | "reorder"
    | "replace"
    | "reset"
    | "rot"
    | "settings"
    | "slow-disk"
    | "slow-leave"
    | "slow-link"
    | "stop"
    | "stop-all"
    | "stop-several"
    | "tear"
    | "transfer"
    | "voters"
    | "wipe"
  )[];
  every?: string | number | undefined;
  longest?: string | number | undefined;
  kinds?: number | undefined;
  crashes?: number | undefined;
  restarts?: boolean | undefined;
};

type WrittenExpectation =
  | Record<
      "check",
      {
        model:
          | "bank"
          | "broadcast"
          | "causal"
          | "counter"
          | "echo"
          | "g-counter"
          | "g-set"
          | "kafka"
          | "kv"
          | "kv-append"
          | "lin-kv"
          | "list-append"
          | "mutex"
          | "pn-counter"
          | "queue"
          | "register"
          | "register-cas"
          | "session"
          | "set"
          | "set-full"
          | "txn-list-append"
          | "txn-rw-register"
          | "unique-ids"
          | "workload";
        is?: "any" | "invalid" | "valid" | undefined;
        only?: "strong" | undefined;
        consistency?:
          | (
              | "monotonic-atomic-view"
              | "read-atomic"
              | "read-committed"
              | "read-uncommitted"
              | "repeatable-read"
              | "serializable"
              | "snapshot-isolation"
              | "strict-serializable"
              | "strong-serializable"
              | "strong-session-serializable"
              | "strong-session-snapshot-isolation"
              | "strong-snapshot-isolation"
            )[]
          | undefined;
      }
    >
  | Record<
      "event",
      {
        count?: number | undefined;
        "at-least"?: number | undefined;
        "at-most"?: number | undefined;
        node?: string | undefined;
        type?: "local" | "lost" | "receive" | "send" | undefined;
        op?: "consensus" | "delete" | "get" | "internal" | "lab" | "membership" | "put" | undefined;
        name?: string | undefined;
        peer?: string | undefined;
        key?: string | undefined;
        text?: string | undefined;
        about?: string | undefined;
        status?: "alive" | "dead" | "left" | "suspect" | undefined;
        detail?: Record<string, string | number | boolean> | undefined;
        nth?: number | undefined;
      }
    >
  | Record<
      "operations",
      {
        count?: number | undefined;
        "at-least"?: number | undefined;
        "at-most"?: number | undefined;
        f?: string | undefined;
        key?: string | undefined;
        node?: string | undefined;
        client?: string | undefined;
        outcome?: "fail" | "ok" | "unknown" | undefined;
        error?: string | undefined;
        value?: string | undefined;
        values?: string[] | undefined;
        result?: Json | undefined;
        as?: string | undefined;
        share?: number | undefined;
      }
    >;

/** A run is violated, or its verdict is unknown. The message is its report, with the path of its page. */
export declare class VerdictError extends Error {
  readonly name: string;
  constructor(outcome: Outcome);
  get outcome(): Outcome;
}

/** Resolves when every node is ready. Rejects with a VerdictError when a server does not start. */
export declare function startSystem(options: SystemOptions): Promise<System>;

/** Plays a scenario's file, or a shipped scenario, as `lightcone run` does. Rejects with a VerdictError unless it holds. */
export declare function verifyScenario(file: string | URL, options?: ScenarioOptions): Promise<Outcome>;

export {};
