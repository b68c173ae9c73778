/** Where and how an action is used. */
export interface ActionInput {
  /** The nodes that offer it; by default all. */
  readonly nodes?: readonly string[];
  /** Its possible arguments. By default, a hunt passes "v1", "v2" and so on to a handler that takes one. */
  readonly values?: readonly Json[];
  /** How often it happens in each run of a hunt; by default 10. */
  readonly times?: number;
}

export type Json = string | number | boolean | null | readonly Json[] | { readonly [name: string]: Json };

/**
 * Defines an algorithm: `export default algorithm<Messages>()({ … })`. `Messages` has the body of each type of message.
 * The empty call lets TypeScript infer the other types.
 */
export declare function algorithm<Messages = Record<string, Readonly<Record<string, Json>>>>(
  ...nothing: []
): <State extends object = object, Disk extends object = object, Options extends object = object>(
  definition: Definition<
    Messages,
    State,
    Disk,
    Options,
    ExplainingNode<Messages, NoInfer<State>, NoInfer<Disk>, NoInfer<Options>>
  >,
) => Algorithm<Messages, State, Disk, Options>;

/** The fields of an algorithm. `Node` is the first argument of its handlers. */
export interface Definition<Messages, State, Disk, Options, Node>
  extends Assumptions, Handlers<Messages, Node> {
  /** By default, the name of the file. */
  readonly name?: string;
  /** One sentence. */
  readonly about?: string;
  readonly nodes: readonly string[];
  /** To whom each node can send. By default, to all. */
  readonly neighbours?: "ring" | Readonly<Record<string, readonly string[]>>;
  /** Parameters with their defaults. A scenario or `--settings` may change them. */
  readonly options?: Options;
  /** The state with which each life of a node begins. */
  readonly state?: (id: string) => State;
  /** The contents of a new disk. */
  readonly disk?: (id: string) => Disk;
  /** The text on the node's lane. */
  readonly label?: (node: NodeState<NoInfer<State>, NoInfer<Disk>>) => string;
  /** The handlers that a traitor uses instead. Where one is missing, it behaves like the others. */
  readonly traitor?: Handlers<Messages, Node>;
  /** By the name of the action. */
  readonly inputs?: Readonly<Record<string, ActionInput>>;
  /** How long the actions and faults of a hunt's run last, in milliseconds; by default 1,000. */
  readonly duration?: number;
  /** Must be true after each step of any node. */
  readonly always?: Properties<NoInfer<State>, NoInfer<Disk>>;
  /** Must be true at the end, when all faults are over and the nodes have had time. */
  readonly atEnd?: Properties<NoInfer<State>, NoInfer<Disk>>;
  /** Each must be true after some step of some run of a hunt. It shows that the hunt has reached the case. */
  readonly sometimes?: Properties<NoInfer<State>, NoInfer<Disk>>;
}

/** The faults that an algorithm is meant to survive. A hunt makes these and no others. */
export interface Assumptions {
  /** By default "fifo". */
  readonly links?: Links;
  /** The longest time that a message takes, in milliseconds. Without it, messages and nodes may be late by any time. */
  readonly maxDelay?: number | null;
  /** How many nodes may be down at the same time. By default all if there is a `disk`, and otherwise none. */
  readonly crashes?: number;
  /** False when a crashed node never comes back. */
  readonly restarts?: boolean;
  /** How many nodes may use the handlers under `traitor`. By default one if there are any. */
  readonly traitors?: number;
}

/**
 * What the links promise. "fifo": every message to a running node arrives once, in the order of sending. "unordered":
 * the same in any order. "lossy": messages may also be lost or duplicated.
 */
export type Links = "fifo" | "unordered" | "lossy";

export interface Handlers<Messages, Node> {
  /** Runs at every start, so it is also the recovery code. */
  readonly start?: (node: Node) => void;
  /** Buttons on a node, steps of scenarios, and the load of hunts. */
  readonly actions?: Readonly<Record<string, Action<Node>>>;
  /** One handler for each type of message. Types are written in capitals. */
  readonly on?: {
    readonly [Type in keyof Messages]?: (node: Node, body: Messages[Type], from: string) => void;
  };
  readonly timers?: Readonly<Record<string, (node: Node) => void>>;
}

/** Declared as a method, so that a handler may narrow the type of its argument. */
export type Action<Node> = { act(node: Node, value: Json): void }["act"];

/** A node as `label` and the properties see it. They must not change it. */
export interface NodeState<State, Disk> {
  readonly id: string;
  /** False while the node is down. Its `state` is then that of a new node. */
  readonly up: boolean;
  readonly traitor: boolean;
  readonly state: State;
  readonly disk: Disk;
}

/** Named conditions over all nodes. */
export type Properties<State, Disk> = Readonly<
  Record<string, (all: readonly ObservedNode<State, Disk>[]) => boolean>
>;

/** A node as the properties see it. */
export interface ObservedNode<State, Disk> extends NodeState<State, Disk> {
  /** Everything that the node has passed to `output`, also before its crashes. */
  readonly outputs: readonly Json[];
}

/** A node as Lightcone passes it to a handler. */
export interface ExplainingNode<Messages, State, Disk, Options> extends AlgorithmNode<
  Messages,
  State,
  Disk,
  Options
> {
  /**
   * Says what the node does in this step, and why. `explain("aborts", "B has voted no")` is shown as "A aborts: B has
   * voted no." It changes no state and no search.
   */
  readonly explain: (action: string, reason: string) => void;
}

/** The first argument of every handler. A helper function that calls `explain` takes an `ExplainingNode`. */
export interface AlgorithmNode<Messages, State, Disk, Options> {
  readonly id: string;
  /** All nodes, in the same order on each. */
  readonly all: readonly string[];
  /** All nodes but this one. */
  readonly peers: readonly string[];
  /** The nodes to which it can send, apart from itself. In a ring, the next one is first. */
  readonly neighbours: readonly string[];
  /** Plain JSON. A crash loses it. */
  readonly state: State;
  /** Plain JSON. It survives a crash, and is saved before the handler's messages leave. */
  readonly disk: Disk;
  readonly options: Readonly<Options>;
  /** Sends a copy of `body` to one node or to several. A node may send to itself. */
  readonly send: <Type extends keyof Messages & string>(
    to: string | readonly string[],
    type: Type,
    body: Messages[Type],
  ) => void;
  /** Sets a timer, which fires once. Setting it again replaces it. */
  readonly after: (ms: number, timer: string) => void;
  readonly cancel: (timer: string) => void;
  /** Tells the outside world a result, such as a decision or a delivery. No crash takes it back. */
  readonly output: (value: Json) => void;
  /** A number from 0 up to, but not including, 1. The seed of the run determines it. */
  readonly random: () => number;
  /** The node's wall clock in milliseconds. It may be set wrong, and may drift. */
  readonly now: () => number;
  /** Every handler gets it. It is optional here, so that a node that a test builds by itself needs none. */
  readonly explain?: (action: string, reason: string) => void;
}

export interface Algorithm<
  Messages = Record<string, Readonly<Record<string, Json>>>,
  State = object,
  Disk = object,
  Options = Readonly<Record<string, Json>>,
> extends Definition<
  Messages,
  State,
  Disk,
  Options,
  AlgorithmNode<Messages, NoInfer<State>, NoInfer<Disk>, NoInfer<Options>>
> {}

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

export type Operations = Readonly<Record<string, OperationOf<Untyped>>>;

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

export type Untyped = any;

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

export interface Draw {
  /** A whole number from 0 up to, but not including, `end`. */
  below(end: number): number;
  /** A whole number from `low` to `high`, for example milliseconds. */
  between(low: number, high: number): number;
  /** A share from `low` to `high` in whole hundredths, so that it is short in a file. */
  share(low: number, high: number): number;
  /** True with this probability. */
  chance(probability: number): boolean;
  exponential(mean: number): number;
  one<Item>(items: readonly Item[]): Item;
  /** Two different items. */
  two<Item>(items: readonly Item[]): readonly [Item, Item];
  shuffled<Item>(items: readonly Item[]): Item[];
  /** A name, with a probability according to its weight. At least one weight must be above zero. */
  weighted<Name extends string>(weights: Readonly<Record<Name, number>>): Name;
}

/** An operation of the history, as a user's code gets it. */
export type Recorded<F = string, Input = Untyped, Output = Untyped> = {
  /** Its place in the history, from 0. */
  readonly id: number;
  readonly f: F;
  readonly key: string | null;
  readonly input: Input;
  /** The client, and the node at which it is located. */
  readonly process: string;
  readonly node: string | null;
  /** `a.returned < b.invoked` means that a had ended before b began. After an unknown outcome, `returned` is Infinity. */
  readonly invoked: number;
  readonly returned: number;
} &
  /** `isFinal` marks the final reads, but not the attempts at one that have failed. */
  (
    | { readonly outcome: "ok"; readonly output: Output; readonly isFinal: boolean }
    /** "fail": it certainly had no effect. "unknown": it may have had one, or may have one later. */
    | { readonly outcome: Exclude<Outcome, "ok">; readonly output: null; readonly isFinal: false }
  );

export type Outcome = "ok" | "fail" | "unknown";

export interface Rules<State = Untyped, Of extends Recorded = Recorded> {
  /** The history must be linearizable under it. */
  readonly model?: SequentialModel<State, Of>;
  /** One invariant, or several by their names. */
  readonly check?: Invariant<Of> | Readonly<Record<string, Invariant<Of>>>;
  /** What must have happened for a pass to mean something, by name. */
  readonly sometimes?: Readonly<Record<string, (history: Of[]) => boolean>>;
}

/** What one copy of the data would do, with one operation at a time. Where operations have keys, each key has a state. */
export interface SequentialModel<State = Untyped, Of extends Recorded = Recorded> {
  /** The first state, as JSON. */
  init: () => State;
  /**
   * Returns the answer that the operation must get, and the next state. Without `output`, any answer fits. Without
   * `state`, the given one goes on: it is a copy, so it may be changed in place.
   */
  step: (
    state: State,
    operation: Asked<Of>,
  ) => { readonly state?: NoInfer<State>; readonly output?: unknown };
}

/** An operation without its answer. */
export type Asked<Of extends Recorded = Recorded> = Of extends unknown
  ? Pick<Of, "f" | "key" | "input">
  : never;

/** Yields or returns all violations in the history. */
export type Invariant<Of extends Recorded = Recorded> = (history: Of[]) => Iterable<Violation>;

export interface Violation {
  /** The operations that show it. The last is the one at fault. */
  readonly operations: readonly { readonly id: number }[];
  /** One sentence. */
  readonly message: string;
}

/** An entry of the history, whose `f` tells the types of its input and output. */
export type RecordedOf<All extends Operations> = {
  [F in keyof All & string]: All[F] extends OperationOf<Untyped, infer Input, infer Output>
    ? Recorded<F, Input, Awaited<Output>>
    : never;
}[keyof All & string];

/** The name of an operation that only reads, or that with its key and input. */
export type FinalRead<F> =
  | F
  | { readonly f: F; readonly key?: string | number | null; readonly input?: unknown };

/** Defines a workload: `export default workload({ … })`. */
export declare const workload: <All extends Operations, State = never>(
  definition: WorkloadDefinition<All, State>,
) => WorkloadDefinition<All, State>;

/** Each call gets its own. `port` is always the name of a port in the system file. */
export interface DriverLab {
  /** The client's location, or the node that is asked about. */
  readonly node: string;
  readonly nodes: readonly string[];
  readonly settings: Readonly<Record<string, string | number | boolean>>;
  /** The cluster's password: `{password}` in the system file. */
  readonly password: string;
  readonly client: string;
  /** The folder of `node`. */
  readonly dir: string;
  /** Aborts at the time-out.
   * @ts-ignore for a project without the types of Node.js */
  readonly signal: AbortSignal;
  /** For a client library. Connections to it share the cuts of the client's location. */
  readonly address: (node: string, port: string) => Promise<{ host: string; port: number }>;
  /** The socket is closed if this call times out. Otherwise the driver closes it, or keeps it.
   * @ts-ignore for a project without the types of Node.js */
  readonly dial: (node: string, port: string) => Promise<import("node:net").Socket>;
  readonly http: (node: string, port: string, request?: HttpRequest) => Promise<HttpReply>;
  /** Whose port a number is, such as one in a redirection. */
  readonly nodeAt: (portNumber: number | string) => { node: string; port: string } | null;
  /** The number under which the other nodes know a port. */
  readonly advertised: (node: string, port: string) => number;
  /** Runs a program in `dir`, without a shell. It is ended at the time-out. */
  readonly run: (
    command: readonly (string | number)[],
  ) => Promise<{ code: number | null; stdout: string; stderr: string }>;
  /** An error to throw when the operation has certainly had no effect. */
  readonly refused: (message?: string) => Error;
}

export interface HttpRequest {
  /** By default GET, or POST with a body. */
  readonly method?: string;
  readonly path?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** A text or bytes are sent as they are, and anything else as JSON. */
  readonly body?: unknown;
}

export interface HttpReply {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly text: string;
  /** Undefined when the text is not JSON. */
  readonly json: any;
}

/** Defines an operation of a workload, so that an editor infers its input and its output. */
export declare const operation: <Input = null, Output = unknown>(
  definition: OperationOf<DriverLab, Input, Output>,
) => OperationOf<DriverLab, Input, Output>;

/**
 * An expected failure. `message` is one sentence that says what is wrong and what to do. Every transport passes it on.
 */
export declare class LabError extends Error {
  readonly code: LabErrorCode;
  /** For data commands: true when the operation certainly had no effect. */
  readonly definite: boolean;
  /** Says more than the code, for some failures. */
  readonly reason?: LabErrorReason | undefined;
  /** Present when the request has failed for lack of responses. */
  readonly shortfall?: Shortfall | undefined;
  constructor(
    code: LabErrorCode,
    message: string,
    definite?: boolean,
    reason?: LabErrorReason,
    shortfall?: Shortfall,
  );
}

export type LabErrorCode =
  | "bad_input"
  | "bad_session_file"
  | "compare_failed"
  | "internal"
  | "needs_agreement"
  | "newer_version"
  | "node_failed"
  | "not_leader"
  | "port_in_use"
  | "refused"
  | "timed_out"
  | "unknown_node"
  | "unknown_session"
  | "unreachable"
  | "wrong_state";

/**
 * Tells failures of one code apart, for programs that handle them differently.
 *
 * "unsupported_format", with "bad_input": a file of an import is of a kind that is not read. The message names the kind.
 * "history_file", with "bad_session_file": the file is a history of operations, which `lightcone check` reads.
 */
export type LabErrorReason = "unsupported_format" | "history_file";

/**
 * "node": the node that was asked, or the one that it forwarded the request to, did not respond.
 * "replicas": too few replicas responded. `lower` names the quorum, if a smaller one might have been met.
 */
export type Shortfall =
  | { readonly kind: "node"; readonly node: string }
  | { readonly kind: "replicas"; readonly lower?: "r" | "w" | undefined };

/** How to find the lab: by the address that it printed, or by its data directory. */
export interface Place {
  readonly address?: string;
  readonly dataDir?: string;
}

/**
 * Connects to a lab on this machine that was started by `lightcone lab` or the window. Rejects with LabError
 * "unreachable" when there is none.
 */
export declare function connect(place?: Place): Promise<Lab>;

export interface Lab {
  /**
   * Carries out a command in the lab. Rejects with LabError: `message` says what is wrong and what to do, and
   * `definite` whether the command certainly had no effect.
   */
  call<Name extends CommandName>(name: Name, ...params: Params<Name>): Promise<CommandResults[Name]>;
  /** Subscribes to events that the lab sends by itself. Returns a function that ends the subscription. */
  on<Name extends LabEventName>(name: Name, listener: (payload: LabEvents[Name]) => void): () => void;
  /** Calls the listener with false when the connection is lost, and with true when it is back. */
  onConnected(listener: (connected: boolean) => void): () => void;
  /** Ends the connection; the lab goes on. */
  close(): void;
}

export type CommandName =
  | "algorithm.cancel"
  | "algorithm.describe"
  | "algorithm.explore"
  | "algorithm.hunt"
  | "algorithm.keep"
  | "algorithm.minimise"
  | "algorithm.read"
  | "algorithm.simulate"
  | "algorithm.step"
  | "algorithm.steps"
  | "algorithm.watch"
  | "annotations.change"
  | "annotations.get"
  | "answers.lose"
  | "capacity.set"
  | "check.cancel"
  | "check.run"
  | "clients.locate"
  | "cluster.cancelJoin"
  | "cluster.delete"
  | "cluster.join"
  | "cluster.list"
  | "cluster.new"
  | "cluster.resume"
  | "data.delete"
  | "data.get"
  | "data.put"
  | "disk.copy"
  | "disk.damage"
  | "disk.fault"
  | "disk.putBack"
  | "events.density"
  | "events.find"
  | "events.ofKey"
  | "events.outline"
  | "events.page"
  | "events.piece"
  | "events.requests"
  | "experiment.cancel"
  | "experiment.plan"
  | "experiment.record"
  | "experiment.result"
  | "experiment.run"
  | "experiment.scenario"
  | "experiment.start"
  | "faults.end"
  | "hand.answer"
  | "hand.cancel"
  | "hand.continue"
  | "hand.deliver"
  | "hand.deliverAll"
  | "hand.drop"
  | "hand.duplicate"
  | "hand.passTime"
  | "hand.set"
  | "hand.steps"
  | "hunt.cancel"
  | "hunt.list"
  | "hunt.open"
  | "hunt.start"
  | "kind.list"
  | "lab.state"
  | "link.reset"
  | "link.set"
  | "links.set"
  | "load.set"
  | "merkle.compare"
  | "merkle.differ"
  | "node.add"
  | "node.call"
  | "node.clock"
  | "node.findRecord"
  | "node.kill"
  | "node.pause"
  | "node.records"
  | "node.remove"
  | "node.replay"
  | "node.restart"
  | "node.resume"
  | "node.stop"
  | "node.storage"
  | "node.wipe"
  | "note"
  | "pace.set"
  | "partition.heal"
  | "partition.make"
  | "raft.campaign"
  | "raft.isolateLeader"
  | "raft.killLeader"
  | "raft.leader"
  | "raft.transfer"
  | "raft.voters"
  | "rule.end"
  | "scenario.cancel"
  | "scenario.list"
  | "scenario.open"
  | "scenario.record"
  | "scenario.start"
  | "session.delete"
  | "session.export"
  | "session.import"
  | "session.list"
  | "session.open"
  | "session.save"
  | "session.source"
  | "snapshot.cancel"
  | "snapshot.collect"
  | "snapshot.delete"
  | "snapshot.list"
  | "snapshot.progress"
  | "snapshot.restore"
  | "snapshot.take"
  | "snapshot.verify"
  | "speed.cancel"
  | "speed.start"
  | "sql.cancel"
  | "sql.query"
  | "system.describe"
  | "transfer.begin"
  | "transfer.check"
  | "transfer.end"
  | "transfer.export"
  | "transfer.import"
  | "transfer.open"
  | "transfer.read"
  | "transfer.wait"
  | "transfer.write"
  | "undo"
  | "zone.isolate"
  | "zone.kill"
  | "zone.latency"
  | "zone.pause"
  | "zone.restart"
  | "zone.resume";

/** Parameters may be left out if the command needs none. */
export type Params<Name extends CommandName> =
  Record<never, never> extends CommandParams[Name]
    ? [params?: CommandParams[Name]]
    : [params: CommandParams[Name]];

/** The parameters of each command. */
export type CommandParams = {
  "algorithm.cancel": Record<string, never>;
  "algorithm.describe": {
    code: string | { file: string; text: string };
    variant?:
      | {
          links?: "fifo" | "lossy" | "unordered" | undefined;
          disk?: boolean | undefined;
          options?: Record<string, Json> | undefined;
          nodes?: number | string[] | undefined;
          maxDelay?: number | null | undefined;
          crashes?: number | undefined;
          restarts?: boolean | undefined;
          traitors?: number | undefined;
        }
      | undefined;
  };
  "algorithm.explore": {
    code: string | { file: string; text: string };
    variant?:
      | {
          links?: "fifo" | "lossy" | "unordered" | undefined;
          disk?: boolean | undefined;
          options?: Record<string, Json> | undefined;
          nodes?: number | string[] | undefined;
          maxDelay?: number | null | undefined;
          crashes?: number | undefined;
          restarts?: boolean | undefined;
          traitors?: number | undefined;
        }
      | undefined;
    bounds: {
      actions?: number | undefined;
      timeouts?: number | undefined;
      crashes?: number | undefined;
      waiting?: number | undefined;
      depth?: number | undefined;
    };
  };
  "algorithm.hunt": {
    code: string | { file: string; text: string };
    variant?:
      | {
          links?: "fifo" | "lossy" | "unordered" | undefined;
          disk?: boolean | undefined;
          options?: Record<string, Json> | undefined;
          nodes?: number | string[] | undefined;
          maxDelay?: number | null | undefined;
          crashes?: number | undefined;
          restarts?: boolean | undefined;
          traitors?: number | undefined;
        }
      | undefined;
    from: number;
    to: number;
  };
  "algorithm.keep": {
    code: string | { file: string; text: string };
    variant?:
      | {
          links?: "fifo" | "lossy" | "unordered" | undefined;
          disk?: boolean | undefined;
          options?: Record<string, Json> | undefined;
          nodes?: number | string[] | undefined;
          maxDelay?: number | null | undefined;
          crashes?: number | undefined;
          restarts?: boolean | undefined;
          traitors?: number | undefined;
        }
      | undefined;
    seed: number;
    scenario?: string | undefined;
  };
  "algorithm.minimise": {
    code: string | { file: string; text: string };
    variant?:
      | {
          links?: "fifo" | "lossy" | "unordered" | undefined;
          disk?: boolean | undefined;
          options?: Record<string, Json> | undefined;
          nodes?: number | string[] | undefined;
          maxDelay?: number | null | undefined;
          crashes?: number | undefined;
          restarts?: boolean | undefined;
          traitors?: number | undefined;
        }
      | undefined;
    seed: number;
  };
  "algorithm.read": Record<string, never>;
  "algorithm.simulate": {
    code: string | { file: string; text: string };
    variant?:
      | {
          links?: "fifo" | "lossy" | "unordered" | undefined;
          disk?: boolean | undefined;
          options?: Record<string, Json> | undefined;
          nodes?: number | string[] | undefined;
          maxDelay?: number | null | undefined;
          crashes?: number | undefined;
          restarts?: boolean | undefined;
          traitors?: number | undefined;
        }
      | undefined;
    seed: number;
    scenario?: string | undefined;
  };
  "algorithm.step": {
    code: string | { file: string; text: string };
    variant?:
      | {
          links?: "fifo" | "lossy" | "unordered" | undefined;
          disk?: boolean | undefined;
          options?: Record<string, Json> | undefined;
          nodes?: number | string[] | undefined;
          maxDelay?: number | null | undefined;
          crashes?: number | undefined;
          restarts?: boolean | undefined;
          traitors?: number | undefined;
        }
      | undefined;
    holdsAll: boolean;
    exact?: { seed: number } | undefined;
    steps: Record<string, Json>[];
  };
  "algorithm.steps": {
    code: string | { file: string; text: string };
    variant?:
      | {
          links?: "fifo" | "lossy" | "unordered" | undefined;
          disk?: boolean | undefined;
          options?: Record<string, Json> | undefined;
          nodes?: number | string[] | undefined;
          maxDelay?: number | null | undefined;
          crashes?: number | undefined;
          restarts?: boolean | undefined;
          traitors?: number | undefined;
        }
      | undefined;
    file: string;
    scenario: string;
  };
  "algorithm.watch": { path: string };
  "annotations.change": {
    note?: { id: string; at: number; event?: number | undefined; text: string } | undefined;
    remove?: string | undefined;
    lanes?:
      | {
          order: string[];
          hidden: string[];
          pinned: string[];
          groups: { name: string; nodes: string[]; collapsed: boolean }[];
          fitted: boolean;
        }
      | undefined;
    folds?: { idle: boolean | null; chains: boolean } | undefined;
    deck?:
      | {
          title?: string | undefined;
          remove?: string[] | undefined;
          put?:
            | {
                id: string;
                caption: string;
                isQuestion?: boolean | undefined;
                view: string;
                at: number;
                span?: { from: number; to: number } | undefined;
                row?: string | undefined;
                subject?: { key: string; isStrong: boolean; request?: string | undefined } | undefined;
                keys?: { key: string; isStrong: boolean }[] | undefined;
                node?: string | undefined;
                seenBy?: string | undefined;
                events?: Record<string, number> | undefined;
                marked?: number[] | undefined;
                clocks?: "events" | "off" | "versions" | undefined;
                eventClock?: "diagram" | "node" | undefined;
                clocksFrom?: number | undefined;
                details?: Record<string, unknown> | undefined;
              }[]
            | undefined;
          order?: string[] | undefined;
        }
      | undefined;
    session: string;
  };
  "annotations.get": { session: string };
  /** Real servers only: requests arrive, and their responses are lost. It ends with `share: 0`, or a heal of all. */
  "answers.lose": {
    callers?: "clients" | "nodes" | undefined;
    after?: string | undefined;
    writes?: string[] | undefined;
    share?: number | undefined;
    times?: number | undefined;
    as?: "reset" | "timeout" | undefined;
    from?: string | undefined;
    to?: string | undefined;
  };
  /** Limits the client requests that each node of the store admits a second. Null removes the limit, and rejects the queued requests. */
  "capacity.set": { capacity: { rate: number; queue?: number | undefined } | null };
  "check.cancel": Record<string, never>;
  "check.run": { leaveByHand?: boolean | undefined };
  /**
   * For real servers: programs outside the lab that dial an advertised address share the faults of this node's links.
   * With null, no fault reaches them.
   */
  "clients.locate": { node: string | null };
  /** Makes a `cluster.join` fail that still waits for its addresses. This cluster goes on. */
  "cluster.cancelJoin": Record<string, never>;
  /** Deletes the data of a cluster that does not run. Its recordings stay. This cannot be undone. */
  "cluster.delete": { cluster: string };
  /**
   * Ends this cluster and its session, and watches nodes that something else has started. The lab finds the other
   * members by itself. If no address responds as a node, this cluster goes on.
   */
  "cluster.join": { addresses: string[]; token?: string | undefined; ca?: string | undefined };
  /** Lists the clusters whose data is kept, newest first, including the running one. */
  "cluster.list": Record<string, never>;
  /** Ends this cluster and its session, and starts a new cluster. */
  "cluster.new": {
    nodes?: number | string[] | undefined;
    kind?: string | undefined;
    source?: { file: string; text: string } | undefined;
    allowCode?: readonly string[] | undefined;
    settings?: Record<string, unknown> | undefined;
    load?: number | undefined;
    loadTo?: "all" | "running" | undefined;
    clientsAt?: string | undefined;
    preset?: "classroom" | "lab" | "lan" | undefined;
    n?: number | undefined;
    r?: number | undefined;
    w?: number | undefined;
    replication?:
      | {
          sloppy?: boolean | undefined;
          hints?: boolean | undefined;
          hintLifetime?: string | number | undefined;
          hintsPerSecond?: number | undefined;
          readRepair?: "background" | "blocking" | "off" | undefined;
          antiEntropyInterval?: string | number | undefined;
          conflicts?:
            | "counter"
            | "last-write-wins"
            | "map"
            | "max"
            | "server-vectors"
            | "set"
            | "siblings"
            | "text"
            | Record<
                string,
                | "counter"
                | "last-write-wins"
                | "map"
                | "max"
                | "server-vectors"
                | "set"
                | "siblings"
                | "text"
                | `custom:${string}`
              >
            | `custom:${string}`
            | undefined;
          tombstones?: boolean | undefined;
          readFirst?: boolean | undefined;
          tombstoneLifetime?: string | number | undefined;
          autoCleanup?: boolean | undefined;
          consistency?: "eventual" | "strong" | Record<string, "eventual" | "strong"> | undefined;
          raft?:
            | {
                voters?: number | undefined;
                splits?: string[] | undefined;
                timers?: "classroom" | "default" | "fast" | undefined;
                electionTimeout?: string | number | undefined;
                reads?: "index" | "lease" | "local" | undefined;
                elections?: "manual" | "timer" | undefined;
                preVote?: boolean | undefined;
                checkQuorum?: boolean | undefined;
                batch?: number | undefined;
                keptEntries?: number | undefined;
              }
            | undefined;
        }
      | undefined;
    zones?: string[] | Record<string, string[]> | undefined;
    zoneAware?: boolean | undefined;
    zoneLatencyMs?: number | undefined;
    clockStore?: string | undefined;
    storage?:
      | {
          log?: "file" | "memory" | "sqlite" | undefined;
          snapshots?: "file" | "memory" | "sqlite" | undefined;
          sync?: "commit" | "group" | "off" | undefined;
          recovery?: "rebuild" | "salvage" | "strict" | "truncate" | undefined;
          logDir?: string | undefined;
          segmentSize?: unknown;
          logRetention?: unknown;
          clockWrappers?: ("batching" | "logging" | "metrics" | "retries")[] | undefined;
        }
      | undefined;
  };
  /** Ends this cluster and its session, and starts an earlier cluster again with its data, in a new session. */
  "cluster.resume": { cluster: string; allowCode?: readonly string[] | undefined };
  /** Deletes a key through a node. */
  "data.delete": {
    n?: number | undefined;
    r?: number | undefined;
    w?: number | undefined;
    client?: string | undefined;
    sloppy?: boolean | undefined;
    consistency?: "causal" | "eventual" | "strong" | undefined;
    forward?: boolean | undefined;
    session?: string | undefined;
    context?: string | Record<string, number> | undefined;
    token?: string | undefined;
    if?: { value: string | null } | { version: number } | undefined;
    node: string;
    key: string;
  };
  /** Reads a key through a node, and returns its `values` and their `context`. */
  "data.get": {
    n?: number | undefined;
    r?: number | undefined;
    w?: number | undefined;
    client?: string | undefined;
    sloppy?: boolean | undefined;
    consistency?: "causal" | "eventual" | "strong" | undefined;
    forward?: boolean | undefined;
    session?: string | undefined;
    node: string;
    key: string;
  };
  /** Writes a value through a node. */
  "data.put": {
    n?: number | undefined;
    r?: number | undefined;
    w?: number | undefined;
    client?: string | undefined;
    sloppy?: boolean | undefined;
    consistency?: "causal" | "eventual" | "strong" | undefined;
    forward?: boolean | undefined;
    session?: string | undefined;
    context?: string | Record<string, number> | undefined;
    token?: string | undefined;
    if?: { value: string | null } | { version: number } | undefined;
    node: string;
    key: string;
    value: string;
  };
  /** Copies the data directory as it is now. A running process is paused meanwhile. */
  "disk.copy": { node: string; label?: string | undefined };
  /** Damages a file. Undo restores the bytes, unless something has been written there since. */
  "disk.damage": {
    node: string;
    damage:
      | { kind: "record"; file: string; offset: number }
      | { kind: "flip-bit"; file: string; offset: number; bit: number }
      | { kind: "truncate"; file: string; bytes: number }
      | { kind: "zero"; file: string; offset: number; bytes: number }
      | { kind: "swap"; file: string; offset: number; other: number; bytes: number };
  };
  /** Causes a fault of a running node's disk. "heal" ends all faults. A power cut cannot be undone. */
  "disk.fault": {
    node: string;
    fault:
      | {
          kind: "fail";
          operation: "rename" | "sync" | "write";
          nth?: number | undefined;
          lasts?: "always" | "once" | undefined;
        }
      | { kind: "full" }
      | { kind: "slow"; ms: string | number }
      | {
          kind: "heal";
          only?:
            | {
                kind: "fail";
                operation: "rename" | "sync" | "write";
                nth?: number | undefined;
                lasts?: "always" | "once" | undefined;
              }
            | { kind: "full" }
            | { kind: "slow"; ms: string | number }
            | undefined;
        }
      | { kind: "power-cut" };
  };
  /** Replaces the data directory of a node that is not running with a copy. The replaced directory is set aside. */
  "disk.putBack": { node: string; label: string };
  /** Returns the number of events over time. */
  "events.density": { session: string };
  /**
   * Returns the position of the next event that contains all these words, after the event `from`, or before it with
   * `backward`. At the end of the session, the search goes on from the other end.
   */
  "events.find": {
    session: string;
    text: string;
    from: number;
    backward?: boolean | undefined;
    query?: boolean | undefined;
  };
  /**
   * Returns events with id < before that tell which versions of a key the nodes hold: at most some thousand, the newest.
   */
  "events.ofKey": { session: string; key: string; before: number };
  /** Returns what happened: requests, faults and what followed. With `since`, only the changes after that revision. */
  "events.outline": { session: string; since?: number | undefined };
  /** Returns at most `limit` events with id > after, in the order of their ids. */
  "events.page": { session: string; after: number; limit: number };
  /**
   * Returns a piece of a session: its newest events, those before the event `before`, or those around the moment `at`.
   * It contains as many events as belong together.
   */
  "events.piece": { session: string; before?: number | undefined; at?: number | undefined };
  /** Returns the requests of a whole session, aggregated for the request chart. */
  "events.requests": { session: string };
  "experiment.cancel": Record<string, never>;
  "experiment.plan": { from: { session: string } | { scenario: string } };
  "experiment.record": { column: number };
  "experiment.result": Record<string, never>;
  "experiment.run": { column: number };
  "experiment.scenario": { column: number };
  "experiment.start": { from: { session: string } | { scenario: string }; settings: readonly string[] };
  /**
   * Ends all faults of links, disks and clocks, resumes paused nodes, and starts those that are down. The load and the
   * capacity stay. Resolves when the nodes serve; `failures` lists those whose faults could not be ended.
   */
  "faults.end": Record<string, never>;
  "hand.answer": { request: number };
  "hand.cancel": Record<string, never>;
  "hand.continue": {
    from?: { session: string } | { scenario: string } | undefined;
    step?: number | undefined;
    allowCode?: readonly string[] | undefined;
  };
  "hand.deliver": { id: number };
  "hand.deliverAll": Record<string, never>;
  "hand.drop": { id: number };
  "hand.duplicate": { id: number };
  "hand.passTime": { ms?: number | undefined };
  "hand.set": { on: boolean };
  "hand.steps": { from?: { session: string } | { scenario: string } | undefined };
  /** Stops the running hunt. */
  "hunt.cancel": Record<string, never>;
  /** Lists the hunts that `hunt.open` can open. */
  "hunt.list": Record<string, never>;
  /** Loads a hunt into the lab's state. `path` is the folder of a single hunt, of a merged hunt, or of its shards. */
  "hunt.open": { path: string };
  /** Tries every seed of the range on simulated clusters and collects failures, until it is cancelled. */
  "hunt.start": {
    scenario: string;
    from: number;
    to: number;
    stopAtFirst?: boolean | undefined;
    allowCode?: readonly string[] | undefined;
  };
  /** Lists the kinds of node that a new cluster can have. The first is the default. */
  "kind.list": Record<string, never>;
  /** Returns the lab's state: its cluster, nodes, links, load and session. */
  "lab.state": Record<string, never>;
  /** Real servers only: resets the TCP connections that carry bytes on a link. A missing end means every node. */
  "link.reset": { from?: string | undefined; to?: string | undefined };
  /** Changes one direction of a link, for example its latency or loss. */
  "link.set": {
    from: string;
    to: string;
    settings: {
      blocked?: boolean | undefined;
      latency?:
        | { kind: "constant"; ms: number }
        | { kind: "uniform"; minMs: number; maxMs: number }
        | { kind: "exponential"; meanMs: number }
        | null
        | undefined;
      loss?: number | undefined;
      duplicate?: number | undefined;
      reorder?: number | undefined;
      bandwidth?: number | null | undefined;
    };
  };
  /** Changes several links in the same way. Undo takes this back in one step. */
  "links.set": {
    links: { from: string; to: string }[];
    settings: {
      blocked?: boolean | undefined;
      latency?:
        | { kind: "constant"; ms: number }
        | { kind: "uniform"; minMs: number; maxMs: number }
        | { kind: "exponential"; meanMs: number }
        | null
        | undefined;
      loss?: number | undefined;
      duplicate?: number | undefined;
      reorder?: number | undefined;
      bandwidth?: number | null | undefined;
    };
  };
  /** Starts or stops the background load. */
  "load.set": {
    running: boolean;
    opsPerSecond?: number | undefined;
    to?: "all" | "running" | undefined;
    client?:
      | {
          timeout?: number | undefined;
          retries?: number | undefined;
          backoff?: number | undefined;
          retryOn?: "other-node" | "same-node" | undefined;
          budget?: number | undefined;
          deadline?: number | undefined;
          idempotent?: boolean | undefined;
          keys?: "uniform" | "zipfian" | undefined;
        }
      | null
      | undefined;
  };
  /** `from` now compares the keys that both nodes own, and repairs differences. */
  "merkle.compare": { from: string; to: string };
  /**
   * Leaves `to` with an older value of one key than `from`, until `merkle.compare` names `to`. It first adds "demo-" keys.
   */
  "merkle.differ": { from: string; to: string; keys?: number | undefined };
  /** Starts one more node, and returns its name. Without `zone`, it goes to the zone with the fewest nodes. */
  "node.add": { zone?: string | undefined };
  /**
   * Sends a request that the node's kind defines, such as `{ kind: "state", key: "x" }` to a register. A program
   * gets it as the body of a message. If it has nothing but a `kind` of the workload, the lab adds the next value.
   * For real servers it is `{ kind, key, value }`: an operation of the driver, from a client at that node.
   */
  "node.call": { node: string; request: { [x: string]: unknown; kind: string } };
  /** Sets a node's wall clock wrong, also for its later processes. `offset: 0` sets it right. Timers do not use it. */
  "node.clock": { node: string; offset: number; drift?: number | undefined };
  /** Finds the newest record of a key in a node's log. Like `node.replay`, it may return "indexing". */
  "node.findRecord": {
    node: string;
    key: string;
    scope?: string | undefined;
    step?: { at: number; from: number; to: number; version?: string | undefined } | undefined;
    until?: { at: number; counter: number } | undefined;
    limit?: number | undefined;
  };
  /** Ends a node at once, as SIGKILL does. Its data stays. */
  "node.kill": { node: string };
  /** Freezes a node until `node.resume`. */
  "node.pause": { node: string };
  /** Lists the records of one file or table of the log in their order. `StorageView.log.segments` has the names. */
  "node.records": {
    node: string;
    file: string;
    after?: { offset: number; ordinal: number } | undefined;
    limit: number;
  };
  /** Removes a node from the cluster and from the lab. If it is running, it leaves gracefully first, and is refused while it has node-local rows. */
  "node.remove": { node: string };
  /**
   * Returns a node's data after a position of its log, and at its end. A long log is indexed first: call again while
   * the result is "indexing".
   */
  "node.replay": {
    node: string;
    position?: number | undefined;
    rows?: { key: string; scope: string }[] | undefined;
    changes?: { key: string; scope: string; position: number; ordinal: number }[] | undefined;
    othersAfter?: { key: string; scope: string } | undefined;
  };
  /** Starts a node. If it is running, it is killed first. `clock: "lose"` starts it without its clock. */
  "node.restart": {
    node: string;
    clock?: "keep" | "lose" | undefined;
    clockStore?: string | undefined;
    storage?:
      | {
          log?: "file" | "memory" | "sqlite" | undefined;
          snapshots?: "file" | "memory" | "sqlite" | undefined;
          sync?: "commit" | "group" | "off" | undefined;
          recovery?: "rebuild" | "salvage" | "strict" | "truncate" | undefined;
          logDir?: string | undefined;
          segmentSize?: unknown;
          logRetention?: unknown;
          clockWrappers?: ("batching" | "logging" | "metrics" | "retries")[] | undefined;
        }
      | undefined;
  };
  /** Lets a paused node go on. */
  "node.resume": { node: string };
  /** Ends a node gracefully. A node of the store first transfers its keys to their new owners. */
  "node.stop": { node: string };
  /** Describes a node's storage. If the node does not run, its files are read and not changed. */
  "node.storage": { node: string; early?: boolean | undefined };
  /** Deletes the data directory of a node that is not running. This cannot be undone. */
  "node.wipe": { node: string };
  note: { text: string };
  /**
   * Sets slow motion or real speed for the running cluster and all later ones. Resolves when every node has changed its
   * pace.
   */
  "pace.set": { pace: "real" | "slow" };
  /** Unblocks every link. With `all`, latency, loss, duplication and reordering end too. */
  "partition.heal": { all?: boolean | undefined };
  /**
   * Blocks links and replaces the present partition. `groups` is required for custom partitions, where each group is a
   * side, and optional for the others. `node` is the node to isolate, the node that bridges the sides, or the node
   * whose outgoing links are blocked.
   */
  "partition.make": {
    kind: "bridge" | "custom" | "halves" | "isolate" | "majorities-ring" | "one-way";
    node?: string | undefined;
    groups?: string[][] | undefined;
  };
  "raft.campaign": { group?: number | undefined; node: string };
  "raft.isolateLeader": { group?: number | undefined };
  "raft.killLeader": { group?: number | undefined };
  "raft.leader": { group?: number | undefined };
  "raft.transfer": { group?: number | undefined; node: string };
  "raft.voters": { group?: number | undefined; nodes: string[] | null };
  /** Ends the message rules with this name, such as those of `merkle.differ`. */
  "rule.end": { name: string };
  /** Stops the running scenario. */
  "scenario.cancel": Record<string, never>;
  /** Lists the scenarios that the lab can start. */
  "scenario.list": Record<string, never>;
  /**
   * Adds a file to the list until the lab ends, in place of an earlier one with this name. `content` is in base64.
   * Returns its id, or null when the file is not a scenario. A scenario with a mistake is refused. Its files of code
   * are looked for beside `path`, or else among the files under `code`, or else in the folder `scenarios` of the lab.
   */
  "scenario.open": {
    name: string;
    content: string;
    path?: string | undefined;
    code?: { name: string; content: string }[] | undefined;
  };
  /** Simulates a scenario without showing it, and returns the id of its recording. */
  "scenario.record": { scenario: string; seed: number; allowCode?: readonly string[] | undefined };
  /**
   * Runs a scenario beside the running cluster. Its progress is in the state. Without `world`, it is played from its
   * recording, or else simulated if it can be.
   */
  "scenario.start": {
    scenario: string;
    world?: "real" | "recorded" | "simulated" | undefined;
    seed?: number | undefined;
    allowCode?: readonly string[] | undefined;
  };
  /** Deletes a session. If no other recording of its cluster is kept, the data of the cluster is deleted too. */
  "session.delete": { session: string };
  /**
   * Copies a session to a path outside the lab's data directory. An exported session at that path is replaced. Any
   * other file is replaced only with `force`.
   */
  "session.export": { session: string; path: string; force?: boolean | undefined };
  /**
   * Checks a session file from elsewhere on this machine and copies it into the lab's data directory. With `reuse`, a
   * file that was imported before is not copied again: the result is the earlier copy, with its notes.
   */
  "session.import": { path: string; reuse?: boolean | undefined; checkLater?: boolean | undefined };
  /** Lists the recordings. */
  "session.list": Record<string, never>;
  /** Opens a recording, and returns its description. */
  "session.open": { session: string; checkLater?: boolean | undefined };
  /** Saves the recording so far under a name. Recording continues. */
  "session.save": { name: string };
  /** Returns the scenario or sketch that a session was made from, or null. */
  "session.source": { session: string };
  "snapshot.cancel": Record<string, never>;
  "snapshot.collect": { id: string };
  "snapshot.delete": { id: string };
  "snapshot.list": Record<string, never>;
  "snapshot.progress": Record<string, never>;
  "snapshot.restore": { id: string };
  "snapshot.take": Record<string, never>;
  "snapshot.verify": { id: string };
  /** Stops the measurement. */
  "speed.cancel": Record<string, never>;
  /** Benchmarks clusters of different sizes, which it starts itself. Progress and results are in the state. */
  "speed.start": { nodes?: number[] | undefined; seconds?: number | undefined };
  "sql.cancel": { id: string };
  "sql.query": { session: string; sql: string; id?: string | undefined };
  /** Reads a system file, or that of a shipped system, and runs nothing. The commands have the values of `settings`. */
  "system.describe": { kind: string; settings?: Record<string, unknown> | undefined };
  "transfer.begin": Record<string, never>;
  "transfer.check": {
    model?: string | undefined;
    consistency?: string | undefined;
    initial?: string | undefined;
    transfer: string;
  };
  "transfer.end": { transfer: string };
  "transfer.export": {
    transfer: string;
    session: string;
    format:
      | "chrome"
      | "csv"
      | "edn"
      | "html"
      | "jsonl"
      | "knossos"
      | "mermaid"
      | "otel"
      | "pdf"
      | "perfetto"
      | "plantuml"
      | "png"
      | "scenario"
      | "session"
      | "shiviz"
      | "svg"
      | "tikz";
    widthCm?: number | undefined;
    part?:
      | {
          node?: string | undefined;
          key?: string | undefined;
          request?: string | undefined;
          from?: number | undefined;
          to?: number | undefined;
          membership?: boolean | undefined;
          filter?: string | undefined;
          events?: number[] | undefined;
          load?: boolean | undefined;
        }
      | undefined;
    episodes?:
      | { ids?: string[] | undefined; slides?: "16:9" | "4:3" | undefined; mergeDrops?: boolean | undefined }
      | undefined;
    addedSlides?: { slide?: number | undefined; wide?: boolean | undefined } | undefined;
    wholeRecording?: boolean | undefined;
    view?:
      | {
          event?: number | undefined;
          node?: string | undefined;
          key?: string | undefined;
          at?: number | undefined;
          from?: number | undefined;
          to?: number | undefined;
          marked?: number[] | undefined;
          search?: string | undefined;
          axis?: 1 | 2 | 3 | undefined;
          membership?: boolean | undefined;
          detail?: "everything" | "messages" | "story" | undefined;
          clocks?: "events" | "off" | "versions" | undefined;
          eventClock?: "diagram" | "node" | undefined;
          row?: string | undefined;
          step?: number | undefined;
          keys?: "all" | "recent" | { key: string; isStrong?: boolean | undefined }[] | undefined;
          opened?: { view: string; isEnlarged: boolean } | undefined;
          episodes?:
            | {
                title: string;
                notes: string[];
                row: string;
                events: number[];
                subject: {
                  key: string | null;
                  isStrong: boolean;
                  request: string | null;
                  span: { from: number; to: number } | null;
                };
              }[]
            | undefined;
          why?:
            | {
                question: string;
                answer: string;
                sentences: { words: string; events: number[] }[];
                request?: number | undefined;
              }
            | undefined;
        }
      | undefined;
  };
  "transfer.import": {
    pattern?: string | undefined;
    delimiter?: string | undefined;
    transfer: string;
    reuse?: boolean | undefined;
  };
  "transfer.open": { transfer: string; session: string };
  "transfer.read": { transfer: string; offset: number };
  "transfer.wait": { transfer: string };
  "transfer.write": { transfer: string; file: number; name: string; piece: string };
  undo: Record<string, never>;
  /** Isolates a zone from all other nodes, and replaces the current partition. */
  "zone.isolate": { zone: string };
  /** Kills all nodes of a zone. Undo restarts them in one step. */
  "zone.kill": { zone: string };
  /** Sets the one-way latency between nodes of different zones. It is not a fault, so a heal leaves it. */
  "zone.latency": { ms: number };
  /** Pauses all running nodes of a zone. */
  "zone.pause": { zone: string };
  /** Starts all nodes of a zone. Those that are running are killed first. */
  "zone.restart": { zone: string };
  /** Resumes the paused nodes of a zone. */
  "zone.resume": { zone: string };
};

export interface CommandResults
  extends
    Record<NodeCommand, Record<string, never>>,
    AlgorithmResults,
    AnnotationResults,
    CheckResults,
    HandResults,
    SnapshotResults,
    SqlResults,
    RaftResults,
    StudioResults,
    TransferResults {
  "lab.state": LabState;
  "kind.list": { kinds: KindInfo[] };
  "system.describe": SystemDescription;
  "clients.locate": Record<string, never>;
  "cluster.new": Record<string, never>;
  "cluster.join": Record<string, never>;
  "cluster.cancelJoin": Record<string, never>;
  "cluster.list": { clusters: ClusterInfo[] };
  "cluster.resume": Record<string, never>;
  "cluster.delete": Record<string, never>;
  /** `sent` is present when the lab has added to the request. */
  "node.call": { result: unknown; sent?: unknown };
  "node.add": { node: string };
  "node.storage": NodeStorage;
  /** `next` is null after the last record. */
  "node.records": { records: RecordView[]; next: { offset: number; ordinal: number } | null };
  "node.replay": ReplayedLog | LogIndexing;
  "node.findRecord": FoundRecord | LogIndexing;
  "disk.copy": { label: string };
  "link.set": Record<string, never>;
  "links.set": Record<string, never>;
  "link.reset": { connections: number };
  "answers.lose": Record<string, never>;
  "partition.make": Record<string, never>;
  "partition.heal": Record<string, never>;
  "rule.end": Record<string, never>;
  /** `failures` has the nodes that did not start, or kept a fault for another reason. */
  "faults.end": { hadFaults: boolean; failures: { node: string; message: string }[] };
  /** The action that was undone, and how things stand now; null when there was nothing to undo. */
  undo: { undone: string | null; now: string | null };
  "data.put": DataAnswer;
  "data.get": DataAnswer;
  "data.delete": DataAnswer;
  "hand.answer": DataAnswer;
  /** Id of the exchange that began, by which its events are found. Null when the node did not name it. */
  "merkle.compare": { exchange: string | null };
  /** The key that differs now. */
  "merkle.differ": { key: string };
  "load.set": Record<string, never>;
  "capacity.set": Record<string, never>;
  "pace.set": Record<string, never>;
  note: Record<string, never>;
  "session.list": { sessions: SessionInfo[] };
  "session.save": SessionInfo;
  "session.open": SessionInfo;
  "session.source": { source: Source | null };
  "session.delete": Record<string, never>;
  "session.import": SessionInfo;
  "session.export": { path: string };
  "events.page": { events: RecordedEvent[]; /** Highest id in the session now. */ last: number };
  "events.piece": {
    events: RecordedEvent[];
    /** Highest id in the session now. */
    last: number;
    /** The state before these events, in the window's own form; null when it was not stored. */
    start: unknown;
  };
  "events.ofKey": { events: RecordedEvent[] };
  "events.density": {
    /** In the window's own form; null for a session without events. */
    density: unknown;
  };
  "events.requests": {
    /** In the window's own form; null for a session without events. */
    chart: unknown;
  };
  "events.outline": {
    /** In the window's own form. */
    update: unknown;
  };
  "events.find": { /** Null when no event matches. */ found: { id: number; at: number } | null };
}

export type NodeCommand =
  | "node.kill"
  | "node.pause"
  | "node.resume"
  | "node.stop"
  | "node.restart"
  | "node.remove"
  | "node.wipe"
  | "node.clock"
  | `zone.${"kill" | "pause" | "resume" | "restart" | "isolate" | "latency"}`
  | "disk.fault"
  | "disk.damage"
  | "disk.putBack";

export type AlgorithmResults = { [Name in JobName]: JobAnswer<Name> } & {
  "algorithm.cancel": Record<string, never>;
  "algorithm.keep": SessionInfo;
  "algorithm.watch": Record<string, never>;
  "algorithm.read": { path: string; file: string; text: string };
};

export type JobName =
  | "algorithm.describe"
  | "algorithm.explore"
  | "algorithm.hunt"
  | "algorithm.minimise"
  | "algorithm.simulate"
  | "algorithm.step"
  | "algorithm.steps";

export type JobAnswer<Name extends JobName> = JobResults[Name] | { readonly mistake: Mistake };

export interface JobResults {
  "algorithm.describe": { info: AlgorithmInfo };
  "algorithm.simulate": AlgorithmRun;
  /** `last` is the last seed that was tried. `minimised` is present when its search has failed, and not its storm. */
  "algorithm.hunt": { last: number; hasFailed: boolean; minimised?: MinimisedRun; unseen?: Unseen };
  "algorithm.minimise": MinimisedRun;
  /** Until it is over, `verdict` and `sentences` are those of an exploration that is interrupted now. */
  "algorithm.explore": {
    isOver: boolean;
    verdict: RunVerdict["verdict"];
    sentences: readonly string[];
    states: number;
    depth: number;
    /** Such as "2 actions, 1 timeout and 0 crashes". */
    width: string;
    /** The counterexample, as a scenario by hand. */
    scenario: string | null;
  };
  "algorithm.step": HandRun;
  "algorithm.steps": (HandChoices<NamedStep> & { kind: string }) | { problem: string };
}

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

export type Fields = Readonly<Record<string, Json>>;

export type ActionInfo = {
  readonly name: string;
  /** Null when all nodes offer it. */
  readonly nodes: readonly string[] | null;
  readonly takesValue: boolean;
  /** Null when any value will do. */
  readonly values: readonly Json[] | null;
  readonly times: number;
};

export interface AlgorithmRun {
  readonly name: string;
  /** The text of the scenario that was run. */
  readonly scenario: string;
  readonly events: readonly RecordedEvent[];
  readonly verdict: RunVerdict;
  readonly traceSha256: string;
  /** What `console.log` has printed outside the handlers: at the top of the file, and in properties. */
  readonly printed: readonly Printed[];
}

/** An event as the recorder has numbered it: `id` grows in the order of arrival and is the paging cursor. */
export interface RecordedEvent extends TraceEvent {
  readonly id: number;
}

export interface TraceEvent {
  readonly node: NodeId;
  /** Which run of the node's process: its start time in whole ms. Later lives have larger numbers. */
  readonly life: number;
  /** Position in program order within the life, from 1, without gaps. */
  readonly seq: number;
  readonly at: TimeMs;
  readonly type: EventType;
  readonly op: Operation;
  /** What happened, in the field's own word: a message kind in capitals (REPLICATE), else a lower-case verb or noun. */
  readonly name: string;
  /** The stamp the node gave this event. Null for events no node can stamp: the network's and the lab's. */
  readonly clock: VectorClock | null;
  /** Present on send, receive and lost. */
  readonly message?: MessageId;
  /** The other end of the message; absent on a send to an address whose node is not known yet. */
  readonly peer?: NodeId;
  readonly key?: Key;
  readonly request?: RequestId;
  readonly detail?: Detail;
}

/** A node of the cluster, e.g. `node-1`. Unique for the life of the cluster; see {@link isNodeId}. */
export type NodeId = string;

/** Milliseconds since the Unix epoch, with fractions; never runs backwards within one life of a process. */
export type TimeMs = number;

export type EventType = "local" | "lost" | "receive" | "send";

export type Operation = "consensus" | "delete" | "get" | "internal" | "lab" | "membership" | "put";

/** Counter per node, each a positive integer. A missing node counts as 0. */
export type VectorClock = Readonly<Record<string, number>>;

/** Id of one transmission of one message. It is unique over all nodes and all their lives. */
export type MessageId = string;

/** A key of the store: 1 to {@link keyBytesMax} bytes of UTF-8. */
export type Key = string;

/** One client request, from its arrival at the first node to its reply. */
export type RequestId = string;

export type Detail = { readonly [name: string]: Json };

export interface RunVerdict {
  readonly verdict: "holds" | "violated" | "unknown";
  readonly results: readonly ExpectationResult[];
  /** Why the run ended early, or why it cannot be judged although it has `reachedEnd`. Otherwise null. */
  readonly broken: string | null;
  /** `broken` was found only when all steps and waits were over. */
  readonly reachedEnd?: true;
}

export interface ExpectationResult {
  /** The expectation as text: "C receives m2 before m1". */
  readonly words: string;
  readonly verdict: "holds" | "violated" | "unknown";
  /** One sentence about what was found. */
  readonly found: string;
  /** Ids of the events that prove it. */
  readonly proof: readonly number[];
  /** Warnings that do not change the verdict. */
  readonly notes?: readonly string[];
  readonly detail?: Json;
  /** Present when an algorithm's code has thrown. */
  readonly mistake?: Mistake;
  /** For an expectation about the history of the clients: what they did, and what a pass lacks. */
  readonly evidence?: Evidence;
  /** For an invalid history: the operations that refute the model. */
  readonly refuted?: Pick<Verdict, "checker" | "summary" | "counterExample">;
}

/** What is wrong with the user's code. `line` is null when it has no single line. */
export type Mistake = { readonly line: number | null; readonly text: string };

export interface Evidence {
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
export interface Tally {
  readonly name: string;
  readonly ok: number;
  readonly failed: number;
  readonly unknown: number;
}

export interface ErrorCount {
  readonly f: string;
  readonly error: string;
  /** What a driver or a workload has thrown. An ellipsis stands for an id that differs from case to case. */
  readonly text?: string;
  readonly outcome: "fail" | "unknown";
  readonly count: number;
}

export interface Verdict {
  readonly verdict: "valid" | "invalid" | "unknown";
  /** The name of the model or property that was checked. */
  readonly checker: string;
  /** One sentence. */
  readonly summary: string;
  readonly operations: number;
  /** Present when invalid. */
  readonly counterExample?: CounterExample;
  /** Warnings, what was left out of the check, and other possible causes, one sentence each. */
  readonly notes?: readonly string[];
  /** What the clients did, and what is missing for a pass. */
  readonly evidence?: Evidence;
}

export interface CounterExample {
  /**
   * The fewest operations that still cannot be explained, in the order of invocation. Forgetting any of them makes the
   * rest possible, or leaves an answer without its source. A forgotten operation may or may not have taken effect
   * before it returned, with any answer. If they would be more than twenty, only those at the contradiction are here, and
   * `why` says so.
   */
  readonly operations: readonly HistoryOperation[];
  /** Sentences that explain step by step why no order exists. */
  readonly why: readonly string[];
  /** The events that prove it, the earliest first. */
  readonly events: readonly EventRef[];
  /** Present for the models of Maelstrom's workloads, and where another model can name what is wrong. */
  readonly anomaly?: Anomaly;
  /** The name of the user's check that is violated. */
  readonly check?: string;
  /** Absent where no single operation can be named, as for `cases`. */
  readonly blame?: Blame;
  /** For linearizability, where few operations show it. */
  readonly order?: Order;
  /** For linearizability: how many other operations the object has. They do not help, whichever took effect. */
  readonly leftOut?: number;
  /** For linearizability: operations that were recorded as failed or refused, and whose effect would explain the answers. */
  readonly failures?: readonly HistoryOperation[];
  /** For transactions whose answers leave the order of the writes open: the first few orders, and how many there are. */
  readonly cases?: { readonly first: readonly CycleCase[]; readonly count: number };
  /** Marks a proof that has more operations than are given. */
  readonly isAbridged?: true;
  /** Marks a proof that may not be the smallest, because a limit was reached while it was made smaller. */
  readonly isCutShort?: true;
}

export interface HistoryOperation {
  /** Position among the operations of the history, in the order of invocation, from 0. */
  readonly id: number;
  /**
   * The client. A process has at most one operation under way. After "unknown" it may continue (in Jepsen: as a new
   * process).
   */
  readonly process: string;
  /** The function: read, write, cas, add, enqueue, append, put, get, transfer … The model decides which ones exist. */
  readonly f: string;
  /** Null when the model has only one object. */
  readonly key: string | null;
  /** The request: the value to write, or `[from, to]` of a cas. Null when it has no value. */
  readonly input: Value;
  /** The answer; null unless `outcome` is "ok". */
  readonly output: Value;
  readonly outcome: Outcome;
  /**
   * Positions in the total order of all invocations and returns. `returned` is Infinity when no answer came or the
   * outcome is unknown, because the operation may still take effect.
   */
  readonly invoked: number;
  readonly returned: number;
  /** Nanoseconds since the beginning of the history. They are only shown to people. */
  readonly invokedNs: number;
  readonly returnedNs: number | null;
  /** Line of the invocation in the file, from 1; absent when there was no file. */
  readonly line?: number;
  /** Only if operations share a line of the file: the invocation's `index`, or else its position in the file, from 0. */
  readonly index?: number;
  /** Marks a read that was made after the system had time to settle. */
  readonly isFinal?: true;
  /** For an operation of a user's workload, whose name tells nothing. */
  readonly access?: Access;
  /** The token with which a client repeats a write. All attempts with one token are one write. */
  readonly token?: string;
  /** The system does not promise to apply this write once, so each attempt with an unknown outcome may take effect too. */
  readonly mayRepeat?: true;
  /** For a conditional put or delete; see ./answers/conditions. "unrecorded": it had a condition, which is not known. */
  readonly if?: Condition | "unrecorded";
  /** Marks a write that failed because its condition did not hold. */
  readonly isMismatch?: true;
  /** The name of the error, if the operation did not succeed and the history has it: "key-does-not-exist". */
  readonly error?: string;
  /** For an operation of a run that did not succeed: the sentence that its client got. */
  readonly reason?: string;
  /** The version of the value that was written or read, if the answer has one. */
  readonly version?: number;
  /** For a transaction that succeeded: its comparisons. */
  readonly held?: readonly (Condition & { readonly key: string })[];
  /** The node that the client spoke to, and the request's events on the timeline, when known. */
  readonly node?: string;
  readonly events?: readonly EventRef[];
  /** The server that answered, if a client located at `node` has dialled another. It is only shown to people. */
  readonly servedBy?: string;
}

/**
 * Values of a history: JSON with exact numbers.
 *
 * Values of a history are compared, and sometimes added up, and a verdict is right only if both are exact. So a number
 * is kept as a JavaScript number when that equals its digits, and as its digits otherwise.
 */

export type Value =
  | string
  | number
  | boolean
  | null
  | Numeral
  | readonly Value[]
  | { readonly [name: string]: Value };

/** A number that a JavaScript number cannot hold: `9007199254740993`, `1/3`, `##NaN`. Equal numbers have equal text. */
declare class Numeral {
  readonly text: string;
  constructor(text: string);
  /** JSON allows numbers of any length, but not ratios and infinities: those are written as strings. */
  toJSON(): object | string;
}

/** What an operation does to its object. "both": it may change it, and its answer shows it. */
export type Access = "read" | "write" | "both";

/** What a write expects of its key. A key without a value has the value null and the version 0. */
export type Condition = { readonly value: Value } | { readonly version: number };

/** An event on the timeline, named by its lane, the life of the process and its position. */
export interface EventRef {
  readonly node: string;
  readonly life: number;
  readonly seq: number;
}

/** Operations are named by their `id`. All of them are among the operations of the counter-example. */
export interface Anomaly {
  readonly kind: AnomalyKind;
  readonly key: string | null;
  /** The element, message, id or value in question. */
  readonly value?: Value;
  readonly expected?: Value;
  /** The place of the message in a log. */
  readonly offset?: number;
  /** The operation that wrote the value. */
  readonly wrote?: number;
  /** The operation that missed the value, or showed it. */
  readonly saw?: number;
  /** How many values are wrong in this way, this one included. Absent where they were not counted. */
  readonly count?: number;
  /** For transactions: the anomaly's name in the literature, such as "G1c". */
  readonly name?: string;
  readonly cycle?: readonly Dependency[];
}

/**
 * What is wrong, for programs that explain a verdict. `wrote` and `saw` are those of {@link Anomaly}.
 *
 * - lost: `saw` lacks the value that `wrote` wrote, and it never came.
 * - stale: `saw` lacks the value, although `wrote` had returned before `saw` began.
 * - doubled: `wrote` and `saw` both got the same id. Or `saw` shows the value twice, or at a second offset.
 * - unexpected: `saw` shows a value that nobody wrote. An echo should have been `expected`.
 * - aborted: `saw` shows the value, although `wrote` failed.
 * - intermediate: `saw` shows a value that `wrote` replaced later in the same transaction.
 * - internal: `saw` contradicts its own earlier steps, after which it had to read `expected`.
 * - miscounted: the final read `saw` answered the value, but the acknowledged additions make `expected`.
 * - conflict: `wrote` has `expected` at a place of a log or list, and `saw` has the value there.
 * - skipped: the poll `saw` passed over the message that `wrote` sent.
 * - reordered: `saw` has the value that `wrote` wrote behind a newer one. In a log, `saw` is a poll, or that send itself.
 * - cycle: each of the transactions in `cycle` must come before the next, and the last before the first.
 * - unordered: no order of the operations explains their answers, and no simpler kind fits.
 */
export type AnomalyKind =
  | "lost"
  | "stale"
  | "doubled"
  | "unexpected"
  | "aborted"
  | "intermediate"
  | "internal"
  | "miscounted"
  | "conflict"
  | "skipped"
  | "reordered"
  | "cycle"
  | "unordered";

/** Why the transaction with the id `from` must come before that with the id `to`. */
export interface Dependency {
  readonly from: number;
  readonly to: number;
  /**
   * "read": `to` read the value, which `from` wrote. "missed": `from` read the key without the value, which `to` wrote.
   * "overwrote": `to` wrote the value after the write of `from`. "time": `from` returned before `to` began. "session":
   * the same, and one client made both. The last two have no key and value.
   */
  readonly why: "read" | "missed" | "overwrote" | "time" | "session";
  readonly key?: string;
  readonly value?: Value;
  /** Why the value is newer than another, where the two transactions alone do not show it. Whole sentences. */
  readonly basis?: string;
}

/** The operation whose answer the others rule out. Where two answers exclude each other, it is one of them. */
export interface Blame extends Objection {
  /** Other operations of which one may have the wrong answer instead. The history does not show which. */
  readonly alternatives?: readonly number[];
  /** The operation that it contradicts most directly. */
  readonly against?: number;
  /** The element or value in question, which may be a small part of a long answer. */
  readonly value?: Value;
  /** For causal models: operations that lead to the guilty one. Each was read by the next, or has the same client. */
  readonly causes?: readonly number[];
}

/** An operation, by its `id`, and what is wrong with it. */
export interface Objection {
  readonly operation: number;
  /** A clause without its subject: "answered 1, but x holds 2". */
  readonly reason: string;
}

/** The longest order of a proof's operations that their times and the model allow. Other operations are left out. */
export interface Order {
  /** The name of the object in a sentence: "x", "the queue". */
  readonly object: string;
  /** Its initial state: "is empty". Absent when the order begins later, with an answer that shows the state. */
  readonly start?: string;
  /** Each operation with the state after it: "holds 2". */
  readonly steps: readonly { readonly operation: number; readonly state: string }[];
  /** Every operation that the times allow next, the guilty one first, with why it cannot be next. */
  readonly blocked: readonly Objection[];
  /** Operations that the proof does not need, but without which the order would blame a right answer or show a false state. */
  readonly others?: readonly HistoryOperation[];
}

/** A cycle that follows if the writes have a certain order. */
export interface CycleCase {
  /** "1 comes before 2 in x". */
  readonly condition: string;
  readonly name: string;
  readonly cycle: readonly Dependency[];
}

/** One call of `console.log` or its relatives. */
export interface Printed {
  readonly line: number;
  readonly text: string;
}

/** Sizes are those before and after. */
export interface MinimisedRun {
  /** Null when only the whole run fails. */
  scenario: string | null;
  faults: readonly [number, number];
  actions: readonly [number, number];
  /** Present when the scenario is one by hand. */
  steps?: readonly [number, number];
}

/** What seeds that held did not reach: properties under `sometimes`, and handlers such as "on.ASK". */
export interface Unseen {
  sometimes: readonly string[];
  handlers: readonly string[];
}

export interface HandRun {
  /** The text of a scenario with the played steps. */
  readonly scenario: string;
  readonly events: readonly RecordedEvent[];
  readonly played: readonly StepByHand[];
  /** Why the step after the played ones is not possible. Null when all were played. */
  readonly stuck: string | null;
  /** A mistake in the file that has crashed a node. */
  readonly failure: string | null;
  /** The line and the text of `failure`. */
  readonly codeMistake?: Mistake;
  readonly properties: readonly PropertyState[];
  readonly nodes: readonly NodeChoices[];
  /** Restarts the nodes, and lets everything go by itself. Null when that has happened: the run is over. */
  readonly letRun: Choice | null;
}

export interface StepByHand {
  readonly words: string;
  readonly breaks: string | null;
  /** The id of the lab's event "step". The events of the step follow it. */
  readonly event: number;
}

export interface PropertyState {
  readonly name: string;
  readonly group: "always" | "atEnd";
  /** "open": a property under `atEnd` is false, but the run has not ended. */
  readonly state: "true" | "broken" | "open" | "unknown";
  readonly found: string;
  /** Ids of the events that have broken it. */
  readonly proof: readonly number[];
  readonly finding?: PropertyFinding | undefined;
}

export type PropertyFinding = {
  /** False when the property has thrown. */
  readonly isFalse: boolean;
  /** It is false, and one of those under `atEnd`. */
  readonly isFalseAtEnd: boolean;
  /** No single step has made it false, so the proof has only the last step of each node. */
  readonly blamesNoStep: boolean;
  /** How all nodes stood: "A: inside; B: inside; C: idle." Or else the sentence of the mistake. */
  readonly reason: string;
};

export interface NodeChoices {
  readonly node: NodeId;
  readonly isUp: boolean;
  readonly isTraitor: boolean;
  readonly label: string;
  /** The messages that wait for this node, the oldest first. */
  readonly inbox: readonly MessageChoices[];
  readonly timers: readonly { readonly timer: string; readonly afterMs: TimeMs; readonly fire: Choice }[];
  readonly actions: readonly ActionInfo[];
  /** Crashes the node, or restarts it when it is down. */
  readonly power: Choice;
  readonly betray: Choice | null;
}

export interface MessageChoices {
  /** The copies of a duplicated message have the same. */
  readonly id: MessageId;
  readonly message: string;
  readonly from: NodeId;
  readonly body: Fields;
  readonly deliver: Choice;
  readonly drop: Choice;
  readonly duplicate: Choice;
}

export interface Choice extends NamedStep {
  /** Why it is not possible now. */
  readonly obstacle: string | null;
  /** The assumption of the algorithm that it breaks, in one sentence. */
  readonly breaks: string | null;
}

export interface NamedStep {
  readonly step: HandStep;
  /** "deliver PREPARE A → B" */
  readonly words: string;
}

export type HandStep = { [x: string]: Json };

/** What a scenario by hand has chosen. */
export interface HandChoices<Step = HandStep> {
  readonly variant: Variant;
  /** True when timers of 0 ms and the messages of a node to itself wait too. */
  readonly holdsAll: boolean;
  /** Present in the steps that a search has found: the scenario's field of this name. */
  readonly exact?: { readonly seed: number } | undefined;
  readonly steps: readonly Step[];
}

export type Variant = {
  links?: "fifo" | "lossy" | "unordered" | undefined;
  disk?: boolean | undefined;
  options?: Record<string, Json> | undefined;
  nodes?: number | string[] | undefined;
  maxDelay?: number | null | undefined;
  crashes?: number | undefined;
  restarts?: boolean | undefined;
  traitors?: number | undefined;
};

export type SessionInfo = {
  id: string;
  name: string;
  path: string;
  createdAt: number;
  events: number;
  bytes: number;
  recording: boolean;
  note?: string | undefined;
  conditions?: string[] | undefined;
  isUnreadable?: boolean | undefined;
  isUnchecked?: boolean | undefined;
};

export type AnnotationResults = { "annotations.change": Annotations; "annotations.get": Annotations };

export interface Annotations {
  /** In the order of time. */
  readonly notes: readonly Note[];
  readonly lanes: Lanes;
  readonly folds: Folds;
  /** Absent without slides and title. */
  readonly deck?: AddedDeck;
}

export type Note = { id: string; at: number; event?: number | undefined; text: string };

export type Lanes = {
  order: string[];
  hidden: string[];
  pinned: string[];
  groups: { name: string; nodes: string[]; collapsed: boolean }[];
  fitted: boolean;
};

export type Folds = { idle: boolean | null; chains: boolean };

export interface AddedDeck {
  /** Empty until the user gives one. Exports then use the name of the recording. */
  readonly title: string;
  readonly slides: readonly AddedSlide[];
}

export type AddedSlide = {
  id: string;
  caption: string;
  isQuestion?: boolean | undefined;
  view: string;
  at: number;
  span?: { from: number; to: number } | undefined;
  row?: string | undefined;
  subject?: { key: string; isStrong: boolean; request?: string | undefined } | undefined;
  keys?: { key: string; isStrong: boolean }[] | undefined;
  node?: string | undefined;
  seenBy?: string | undefined;
  events?: Record<string, number> | undefined;
  marked?: number[] | undefined;
  clocks?: "events" | "off" | "versions" | undefined;
  eventClock?: "diagram" | "node" | undefined;
  clocksFrom?: number | undefined;
  details?: Record<string, unknown> | undefined;
};

export interface CheckResults {
  /** Null if the check was cancelled. */
  "check.run": { result: CheckResult | null };
  "check.cancel": Record<string, never>;
}

export type CheckResult = {
  readonly verdict: "holds" | "violated" | "unknown";
  /** The session's requests, without the check's own reads. */
  readonly requests: number;
  readonly failed: number;
  /** Present if some of the last requests before the check failed. */
  readonly stillFailing?: { readonly requests: number; readonly failed: number };
  readonly findings: readonly CheckFinding[];
  readonly unchecked: readonly UncheckedKeys[];
  /** Why the verdict is not "holds", apart from the findings. */
  readonly obstacles: readonly CheckObstacle[];
  /** Some keys use quorums, which do not promise linearizability. */
  readonly hasQuorumKeys?: true;
  /** Some keys use Raft, whose logs are not compared. */
  readonly hasStrongKeys?: true;
  /** Some were judged only by their quorums. */
  readonly hasCausalRequests?: true;
};

export type CheckFinding = {
  /**
   * "writes": acknowledged writes that are lost. "deletes": deleted values that are back. "reads": stale reads.
   * "values": reads whose values no writes explain. "replicas": keys whose replicas differ. "siblings": keys that have
   * several values. "history": the requests under a `model`. "invariants": nodes' reports of a broken invariant of Raft.
   */
  readonly about:
    | "writes"
    | "deletes"
    | "reads"
    | "values"
    | "replicas"
    | "siblings"
    | "history"
    | "invariants";
  /** "allowed": it has happened, and `cause` allows it. */
  readonly verdict: "holds" | "allowed" | "violated" | "unknown";
  /** So many were `found` among those that were `examined`. For "siblings", the latter counts the session's conflicts. */
  readonly examined: number;
  readonly found: number;
  readonly cause?: "last-write-wins" | "quorums" | "disks" | "hints" | "tombstones" | "local reads";
  readonly model?: string;
  /** A sentence about the first case. */
  readonly summary?: string;
  /** The evidence: the ids of the events of the first case, or of an example if nothing was found. */
  readonly events: readonly number[];
  /** Where they are, for a reader that has not loaded them. */
  readonly place?: {
    readonly key?: string;
    readonly isStrong?: true;
    readonly from: number;
    readonly to: number;
  };
};

export type UncheckedKeys = {
  /** "tombstones": only the reads of these keys were left out. "strategy": no checker supports their writes. */
  readonly reason: "earlier writes" | "unrecorded writes" | "too many requests" | "strategy" | "tombstones";
  /** The first few of `count` keys. */
  readonly keys: readonly string[];
  readonly count: number;
};

export type CheckObstacle = {
  readonly reason:
    | "down"
    | "gap"
    | "unsettled"
    | "unread"
    | "disturbed"
    | "joined"
    | "no checker"
    | "no evidence"
    | "too long";
  readonly node?: string;
  /** The error of a node or a request. */
  readonly message?: string;
};

export interface HandResults {
  "hand.set": StillWaiting;
  "hand.deliver": StillWaiting;
  "hand.drop": StillWaiting;
  "hand.duplicate": StillWaiting;
  "hand.deliverAll": StillWaiting;
  "hand.passTime": StillWaiting & PassedTime;
  "hand.cancel": Record<string, never>;
  "hand.steps": { steps: { number: number; title: string }[]; problem: string | null };
  /** The waiting messages have the labels of the recording. `earlier` is the id of that recording. */
  "hand.continue": StillWaiting & { earlier: string | null; requests: RepeatedRequest[] };
}

export type StillWaiting = Pick<HandState, "waiting">;

export interface HandState {
  /** The oldest first. */
  readonly waiting: readonly WaitingMessage[];
  /** What is under way, and can be cancelled. */
  readonly busy: "deliverAll" | "passTime" | null;
  /** How much time the latest `hand.passTime` has let pass so far. */
  readonly passedMs: number;
}

export interface WaitingMessage extends MessageContent {
  /** Never used twice in a cluster. */
  readonly id: number;
  /** "a" to "z", then "aa". It stays while the message waits, and is used again later. */
  readonly label: string;
  /** The field `message` of its "send" event. The copies of a duplicated message have the same. */
  readonly messageId: string;
  /** Its type, such as "REPLICATE". */
  readonly message: string;
  readonly from: string;
  readonly to: string;
  /** Why it cannot be delivered now. */
  readonly obstacle: string | null;
}

/** What a message says, in the user's terms. */
export interface MessageContent {
  /** "copy", "ack", "vote?" */
  readonly words: string;
  readonly key?: string;
  /** The id of the client's request that it serves. */
  readonly request?: string;
  /** The values of the key that it carries, with long ones cut. Empty for a key that is absent or deleted. */
  readonly values?: readonly string[];
}

export interface PassedTime {
  readonly ms: number;
  /** What has stopped the time again. */
  readonly until: "message" | "request" | "limit" | "cancel";
}

export interface RepeatedRequest {
  /** Counts from 1, in the order in which they were sent. */
  readonly number: number;
  readonly client?: string;
  readonly op: "put" | "get" | "delete";
  readonly node: string;
  readonly key: string;
  readonly value?: string;
  /** It has no answer yet. */
  readonly isOpen: boolean;
}

export interface SnapshotResults {
  "snapshot.take": SnapshotSummary;
  /** Newest first. `unreachable`: the nodes that did not answer. */
  "snapshot.list": {
    readonly snapshots: readonly SnapshotSummary[];
    readonly unreachable: readonly string[];
  };
  "snapshot.verify": SnapshotSummary;
  "snapshot.collect": { readonly folder: string };
  "snapshot.delete": { readonly unreachable: readonly string[] };
  "snapshot.restore": RestoreProgress;
  /** The last restore; null before the first. */
  "snapshot.progress": { readonly restore: RestoreProgress | null };
  "snapshot.cancel": { readonly restore: RestoreProgress | null };
}

export interface SnapshotSummary {
  readonly id: string;
  /** Milliseconds since 1970; null when no manifest can be read. */
  readonly at: number | null;
  readonly note: string;
  /** The nodes that stored a part. */
  readonly nodes: readonly string[];
  /** The nodes on the ring that did not. */
  readonly absent: readonly string[];
  readonly bytes: number;
  /** Why it cannot be restored now; null when all parts are in reach. Only a verification reads the parts. */
  readonly problem: string | null;
  /** In a lab: the folder of the collected copy. */
  readonly folder?: string;
}

export interface RestoreProgress {
  readonly id: string;
  readonly phase: "verifying" | "comparing" | "writing" | "done" | "failed";
  /** Keys and rows that were written, of `total` that differed. */
  readonly written: number;
  readonly total: number;
  /** The snapshot of the data before the restore. Restoring it takes this restore back. */
  readonly undo: string | null;
  /** The progress, the result or the error, for people. */
  readonly message: string;
}

export interface SqlResults {
  "sql.query": SqlAnswer;
  "sql.cancel": Record<string, never>;
}

export interface SqlAnswer {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly SqlValue[])[];
  /** True when there are more rows than one answer may have. */
  readonly hasMore: boolean;
}

export type SqlValue = string | number | null;

export interface RaftResults {
  "raft.leader": { /** Null while no running node leads. */ leader: RaftLeader | null };
  "raft.transfer": Record<string, never>;
  "raft.campaign": Record<string, never>;
  "raft.voters": Record<string, never>;
  "raft.killLeader": RaftLeader;
  "raft.isolateLeader": RaftLeader;
}

export interface RaftLeader {
  readonly node: string;
  readonly term: number;
}

export interface StudioResults extends ExperimentResults {
  "scenario.list": { scenarios: ScenarioInfo[] };
  "scenario.open": { scenario: string | null };
  "scenario.start": { run: string };
  "scenario.record": { session: string };
  "scenario.cancel": Record<string, never>;
  "hunt.start": Record<string, never>;
  "hunt.cancel": Record<string, never>;
  "hunt.list": { hunts: KeptHunt[] };
  "hunt.open": Record<string, never>;
  "speed.start": Record<string, never>;
  "speed.cancel": Record<string, never>;
}

export interface ExperimentResults {
  "experiment.plan": ExperimentOffer;
  "experiment.start": Experiment;
  "experiment.result": Experiment;
  "experiment.run": Record<string, never>;
  "experiment.cancel": Record<string, never>;
  "experiment.record": { session: string };
  "experiment.scenario": { file: string; text: string };
}

export interface ExperimentOffer extends ExperimentPlan {
  readonly original: Setting;
  /** Settings that are possible and differ from the original. The first three are the usual choice. */
  readonly offered: readonly Setting[];
}

/** What all columns have in common. */
export interface ExperimentPlan {
  /** The name of the scenario or session. */
  readonly name: string;
  readonly requests: number;
  /** Short phrases, such as "5 nodes, N 3" and "links 2 to 10 ms". */
  readonly conditions: readonly string[];
  /** Sentences about what is left out of the original, or played in another way. */
  readonly leftOut: readonly string[];
}

export interface Setting {
  /** What differs from the original, as `--with` takes it: "r=1,w=1". It is empty for the original. */
  readonly change: string;
  /** Such as "R 1, W 1" or "sloppy quorum". */
  readonly label: string;
}

export interface Experiment extends ExperimentPlan {
  /** When it is complete, each column has so many runs. */
  readonly seeds: number;
  /** The original comes first. */
  readonly columns: readonly ExperimentColumn[];
  /** What the clients saw in the recording itself, if it is one of real processes. */
  readonly measured?: MeasuredRun;
}

export interface ExperimentColumn extends Setting {
  /** Its load was drawn anew for other nodes or another rate, so its requests are not the original's. */
  readonly isRedrawn?: boolean;
  /** The runs that have ended, in the order of their seeds. */
  readonly runs: readonly SeedFigures[];
  /** Its latest run on real processes, after `experiment.run`. */
  readonly real?: RunFigures;
}

export interface SeedFigures extends RunFigures {
  readonly seed: number;
}

/** It is plain JSON. */
export interface RunFigures {
  readonly whole: Figures;
  /** As tables show them, from the first one with a request on. */
  readonly phases: readonly Phase[];
}

export interface Figures extends RequestCount {
  /** The attempts of its requests. Absent unless a configured client has made some. */
  readonly attempts?: number;
  /** Absent without a failure. */
  readonly failures?: FailureCourse;
  /** By the node that was asked. */
  readonly byNode: Readonly<Record<string, RequestCount>>;
  /** The same, by the state of that node. It is "running" if the node ran for as long as the request lasted. */
  readonly byState: { readonly [State in ProcessState]?: Readonly<Record<string, RequestCount>> };
  /** Of the successful ones. Null when there is none. */
  readonly reads: Percentiles | null;
  readonly writes: Percentiles | null;
  /** The longest time without a success, from the first request to the last outcome or the end of the span. */
  readonly longestGapMs: number | null;
  /** The same without idle time: only while requests were pending, or failed one after the other. */
  readonly longestStallMs: number | null;
  /** When the last failed request began. Null if it outlasted the span, because the next fault may have met it. */
  readonly lastFailedAt: TimeMs | null;
  readonly anomalies: Readonly<Record<AnomalyFact["kind"], number>>;
  /** Of these anomalies, there may be more. */
  readonly limited?: readonly LimitedKind[];
  /** The weakest among its requests. */
  readonly witness: Witness;
}

export interface RequestCount {
  readonly requests: number;
  /** With those whose outcome is unknown. */
  readonly failed: number;
  /** The part of `failed` whose outcome is unknown. */
  readonly unknown: number;
}

/** How the failures of a span went on. */
export interface FailureCourse {
  /** When the last failure that is not isolated began. Null if all are isolated. */
  readonly until: TimeMs | null;
  /** The requests that began after it, and the isolated failures among them. */
  readonly later: { readonly requests: number; readonly failed: number };
  readonly persists: boolean;
}

/** The state of a node for its clients. "unreachable": the lab has no connection to a node of a joined cluster. */
export type ProcessState = "down" | "starting" | "paused" | "unreachable" | "removed" | "running";

export interface Percentiles {
  readonly medianMs: number;
  readonly p99Ms: number;
}

/** A stale read has the time at which it began. A conflict and a loss have the time at which they came about. */
export interface AnomalyFact {
  readonly kind: "stale read" | "conflict" | "loss";
  readonly at: TimeMs;
}

export type LimitedKind = "stale read" | "loss";

/**
 * Who has seen how a request ended. "node": it may come from a client outside the lab. "old": the recording is older
 * than the record of clients' outcomes. "part": the events are an excerpt, which lacks other requests.
 */
export type Witness = "client" | "node" | "old" | "part";

/** It is plain JSON. */
export interface Phase {
  /** What is in force: "normal", "eu-c and node-1 down", "load 30/s". */
  readonly name: string;
  /** On the clock of the events. `to` is null for the last phase. */
  readonly from: TimeMs;
  readonly to: TimeMs | null;
  /** Since the session began. */
  readonly startMs: number;
  readonly faults: readonly string[];
  /** The settings that differ from those with which the requests, or the lab's load, began. */
  readonly changed: Settings;
  /** The kinds of the changes that began it, and of the first change of the next phase. */
  readonly begunBy: readonly ChangeKind[];
  readonly endedBy: ChangeKind | null;
  /** Null if a very long recording has more requests since then than its index keeps. */
  readonly figures: PhaseFigures | null;
  /** The members that did not run when it began. */
  readonly unavailable: readonly string[];
  /** It adds a fault to a cluster whose requests were failing already. */
  readonly isAlreadyFailing?: true;
  /** Only after a fault has ended, or after a failing phase. Absent where the requests do not tell. */
  readonly recovery?: Recovery;
  /** For most of its time. Absent for a kind of node without a model of availability, and in a brief phase. */
  readonly margin?: PhaseMargin;
  /** It ran in slow motion. */
  readonly isSlow?: true;
  /** The recording of a joined cluster lacks events of this time. */
  readonly hasGap?: true;
}

/** What somebody can change apart from faults, each in a few words: "load 30/s", "no capacity limit". */
export type Settings = { readonly [Kind in SettingKind]?: string };

export type SettingKind = "capacity" | "client" | "leader" | "load" | "membership" | "speed" | "zone-latency";

export type ChangeKind = "fault" | "fault-end" | "load-stop" | "capacity-off" | "operation" | SettingKind;

export interface PhaseFigures
  extends Figures, LateCount, P99Requests, Pick<PhaseTally, "isFailing" | "lateMs"> {
  /** The longest request queue of any node. Null without a capacity. */
  readonly queue: number | null;
  /** The terms for which a member of a Raft group has asked for votes. */
  readonly elections: number;
  /** Each read was judged, so that no stale read means something. */
  readonly findsStaleReads: boolean;
  /** Only those that got a request. */
  readonly parts: readonly PhasePart[];
}

export interface LateCount {
  /** The part of `failed` that failed only after the next change. */
  readonly failedLater: number;
}

export interface P99Requests {
  /** A request that took exactly the p99 latency. The index of an earlier release lacks it. */
  readonly p99Requests?: { readonly reads?: NamedRequest; readonly writes?: NamedRequest };
}

export type NamedRequest = Pick<ClientOutcome, "at" | "endedAt" | "events">;

/** A request that has ended. */
export interface ClientOutcome {
  readonly kind: "read" | "write";
  readonly node: string;
  /** Absent if the node ran for as long as the request lasted. */
  readonly state?: ProcessState;
  /** When it began. It belongs to the span that has this time. */
  readonly at: TimeMs;
  readonly endedAt: TimeMs;
  /** False if it has failed, or if its outcome is unknown. */
  readonly isOk: boolean;
  /** A write that has not succeeded, and may have taken effect all the same. */
  readonly isUnknown?: true;
  /** Only for a request of the retrying client. `node` and `state` are those of the first attempt. */
  readonly attempts?: number;
  /** Only for such a request that was retried: when its first attempt had failed. */
  readonly retriedAt?: TimeMs;
  readonly witness: Witness;
  /** As in its row of the outline. */
  readonly events: readonly number[];
}

export interface PhaseTally extends LateCount, Pick<Figures, "requests" | "failed" | "failures" | "witness"> {
  readonly attempts?: number;
  /** Requests were still failing at its end. */
  readonly isFailing: boolean;
  /** How long the lab itself ran late among its requests. Absent if that is too short to matter. */
  readonly lateMs?: number;
}

/** The requests that were sent to a zone, to a side of the faults in force, or to a node. */
export interface PhasePart extends RequestCount, LateCount, P99Requests, Pick<Figures, "reads" | "writes"> {
  readonly kind: "zone" | "side" | "node";
  /** "zone eu-a", "nodes 4, 5", "node-2 (down)", "node-1". */
  readonly name: string;
  readonly nodes: readonly string[];
}

/** It is plain JSON. */
export interface Recovery {
  readonly isRecovered: boolean;
  /** From the beginning of the phase to the beginning of the last failed request. 0 if none has failed. */
  readonly ms: number;
  /** Failures after a recovery. */
  readonly isolated: number;
  /** Before a recovery, with retries: the share of the attempts that were retries. */
  readonly retryShare?: number;
  /** The same with a capacity: the attempts, as a multiple of what the nodes could admit. */
  readonly overload?: number;
}

/** How many more nodes may fail before some key loses its quorum. "lost": one has none already. */
export type PhaseMargin =
  | { readonly is: "spare"; readonly nodes: number; readonly isLowerBound: boolean }
  | { readonly is: "lost" | "unknown" };

export interface MeasuredRun extends RunFigures {
  /** What the simulation leaves out, such as "slow motion until 40 s". */
  readonly conditions: readonly string[];
}

/** One scenario file, from the program, from the folder `scenarios` of the lab's data directory, or from a window. */
export interface ScenarioInfo {
  /** The id that commands take: the file name without its ending, or with it for a file from a window. */
  readonly id: string;
  readonly path: string;
  readonly name: string;
  /** Its former names. Absent when it has none. */
  readonly aliases?: readonly string[];
  readonly lesson: number | null;
  readonly hasSlides: boolean;
  /** One line that does not give the answer away. */
  readonly summary: string | null;
  readonly about: string | null;
  /** The cluster and the planned actions in words, shown before the first step. */
  readonly setting: string | null;
  readonly predict: string | null;
  /** Why the file cannot be used, with the line; null when it can be used. */
  readonly error: string | null;
  /** The files of code that it names, as `allowCode` takes them. Absent when it names none. */
  readonly codeFiles?: readonly string[];
  /** Present when its nodes are programs, which cannot be simulated. `codeFiles` then has their command. */
  readonly isOnlyReal?: true;
  /** Present when it has a recording of real servers. */
  readonly isRecorded?: true;
  /** Present when it holds all messages, so that `hand.continue` can open it. */
  readonly isDemonstration?: true;
  /** Present when it has a storm of random faults. */
  readonly hasStorm?: true;
}

/** A hunt in the folder `hunts` of the lab's data directory. */
export interface KeptHunt {
  readonly path: string;
  /** The names of its folder and of its scenario. */
  readonly name: string;
  readonly scenario: string;
  /** In milliseconds since 1970. Absent if the lab has not named the folder. */
  readonly startedAt?: number;
  /** The number of seeds that failed. Absent for a folder of shards, and if the ledger is damaged. */
  readonly failures?: number;
}

export interface TransferResults {
  "transfer.begin": { transfer: string };
  "transfer.write": Record<string, never>;
  "transfer.import": Record<string, never>;
  "transfer.check": Record<string, never>;
  "transfer.open": Record<string, never>;
  "transfer.export": Record<string, never>;
  "transfer.wait": { progress: TransferProgress; outcome: TransferOutcome | null };
  "transfer.read": { piece: string };
  "transfer.end": Record<string, never>;
}

export interface TransferProgress {
  readonly words: string;
  /** From 0 to 1; null when it is not known. */
  readonly share: number | null;
}

export interface TransferOutcome {
  /** The sessions that were imported or opened. */
  readonly sessions: readonly SessionInfo[];
  /** The size of the exported file. */
  readonly bytes: number;
  /** Sentences about what the export left out. */
  readonly notes: readonly string[];
  /** The model that a history was checked against. */
  readonly model?: string | undefined;
}

export type LabState = {
  version: string;
  pace: "real" | "slow";
  cluster: {
    name: string;
    kind?: string | undefined;
    features?:
      | readonly (
          | "algorithm"
          | "broadcast"
          | "dots"
          | "driver"
          | "keys"
          | "membership"
          | "program"
          | "raft"
          | "ring"
          | "storage"
          | "system"
        )[]
      | undefined;
    algorithm?: AlgorithmInfo | undefined;
    system?: SystemInfo | undefined;
    source?: { file: string; sha256: string } | undefined;
    settings?: Record<string, unknown> | undefined;
    preset: "classroom" | "lab" | "lan";
    n: number;
    r: number;
    w: number;
    virtualNodes: number;
    replication?: Record<string, unknown> | undefined;
    zones?: string[] | undefined;
    zoneAware?: boolean | undefined;
    zoneLatencyMs?: number | undefined;
  };
  nodes: {
    id: string;
    address: string;
    zone?: string | undefined;
    pid: number | null;
    life: number | null;
    status: "failed" | "killed" | "paused" | "running" | "starting" | "stopped" | "stopping" | "unreachable";
    clockStore: string;
    storage: {
      log: "file" | "memory" | "sqlite";
      snapshots: "file" | "memory" | "sqlite";
      sync: "commit" | "group" | "off";
      recovery: "rebuild" | "salvage" | "strict" | "truncate";
      logDir?: string | undefined;
      segmentSize?: string | undefined;
      logRetention?: string | undefined;
      clockWrappers?: ("batching" | "logging" | "metrics" | "retries")[] | undefined;
    };
    dataDir: string;
    error: string | null;
    clockOffsetMs?: number | undefined;
    refusals?:
      | Readonly<
          Partial<
            Record<
              | "algorithm.cancel"
              | "algorithm.describe"
              | "algorithm.explore"
              | "algorithm.hunt"
              | "algorithm.keep"
              | "algorithm.minimise"
              | "algorithm.read"
              | "algorithm.simulate"
              | "algorithm.step"
              | "algorithm.steps"
              | "algorithm.watch"
              | "annotations.change"
              | "annotations.get"
              | "answers.lose"
              | "capacity.set"
              | "check.cancel"
              | "check.run"
              | "clients.locate"
              | "cluster.cancelJoin"
              | "cluster.delete"
              | "cluster.join"
              | "cluster.list"
              | "cluster.new"
              | "cluster.resume"
              | "data.delete"
              | "data.get"
              | "data.put"
              | "disk.copy"
              | "disk.damage"
              | "disk.fault"
              | "disk.putBack"
              | "events.density"
              | "events.find"
              | "events.ofKey"
              | "events.outline"
              | "events.page"
              | "events.piece"
              | "events.requests"
              | "experiment.cancel"
              | "experiment.plan"
              | "experiment.record"
              | "experiment.result"
              | "experiment.run"
              | "experiment.scenario"
              | "experiment.start"
              | "faults.end"
              | "hand.answer"
              | "hand.cancel"
              | "hand.continue"
              | "hand.deliver"
              | "hand.deliverAll"
              | "hand.drop"
              | "hand.duplicate"
              | "hand.passTime"
              | "hand.set"
              | "hand.steps"
              | "hunt.cancel"
              | "hunt.list"
              | "hunt.open"
              | "hunt.start"
              | "kind.list"
              | "lab.state"
              | "link.reset"
              | "link.set"
              | "links.set"
              | "load.set"
              | "merkle.compare"
              | "merkle.differ"
              | "node.add"
              | "node.call"
              | "node.clock"
              | "node.findRecord"
              | "node.kill"
              | "node.pause"
              | "node.records"
              | "node.remove"
              | "node.replay"
              | "node.restart"
              | "node.resume"
              | "node.stop"
              | "node.storage"
              | "node.wipe"
              | "note"
              | "pace.set"
              | "partition.heal"
              | "partition.make"
              | "raft.campaign"
              | "raft.isolateLeader"
              | "raft.killLeader"
              | "raft.leader"
              | "raft.transfer"
              | "raft.voters"
              | "rule.end"
              | "scenario.cancel"
              | "scenario.list"
              | "scenario.open"
              | "scenario.record"
              | "scenario.start"
              | "session.delete"
              | "session.export"
              | "session.import"
              | "session.list"
              | "session.open"
              | "session.save"
              | "session.source"
              | "snapshot.cancel"
              | "snapshot.collect"
              | "snapshot.delete"
              | "snapshot.list"
              | "snapshot.progress"
              | "snapshot.restore"
              | "snapshot.take"
              | "snapshot.verify"
              | "speed.cancel"
              | "speed.start"
              | "sql.cancel"
              | "sql.query"
              | "system.describe"
              | "transfer.begin"
              | "transfer.check"
              | "transfer.end"
              | "transfer.export"
              | "transfer.import"
              | "transfer.open"
              | "transfer.read"
              | "transfer.wait"
              | "transfer.write"
              | "undo"
              | "zone.isolate"
              | "zone.kill"
              | "zone.latency"
              | "zone.pause"
              | "zone.restart"
              | "zone.resume",
              string
            >
          >
        >
      | undefined;
  }[];
  nextNode?: string | undefined;
  links: {
    from: string;
    to: string;
    settings: {
      blocked: boolean;
      latency:
        | { kind: "constant"; ms: number }
        | { kind: "uniform"; minMs: number; maxMs: number }
        | { kind: "exponential"; meanMs: number }
        | null;
      loss: number;
      duplicate: number;
      reorder: number;
      bandwidth?: number | null;
    };
    counts: {
      sent: number;
      blocked: number;
      lost: number;
      duplicated: number;
      delayed: number;
      reordered: number;
      waiting?: { bytes: number; connections: number };
      resets?: number;
    };
  }[];
  partition: {
    id: number;
    kind: "bridge" | "custom" | "halves" | "isolate" | "majorities-ring" | "one-way";
    groups: string[][];
    cut: string[];
    zone?: string;
  } | null;
  load: {
    running: boolean;
    opsPerSecond: number;
    ok: number;
    failed: number;
    to?: "all" | "running" | undefined;
    skipped?: number | undefined;
    client?:
      | {
          timeout: number;
          retries: number;
          backoff: number;
          retryOn: "other-node" | "same-node";
          budget?: number | undefined;
          deadline?: number | undefined;
          idempotent?: boolean | undefined;
          keys: "uniform" | "zipfian";
        }
      | undefined;
  };
  capacity?: { rate: number; queue: number } | undefined;
  startLoad?: number | undefined;
  session: {
    id: string;
    name: string;
    path: string;
    createdAt: number;
    events: number;
    bytes: number;
    recording: boolean;
    note?: string | undefined;
    conditions?: string[] | undefined;
    isUnreadable?: boolean | undefined;
    isUnchecked?: boolean | undefined;
  };
  undo: string | null;
  undoNode?: string | undefined;
} & {
  readonly studio: StudioState;
  readonly standingActs?: readonly LabAct[];
  readonly isSimulated?: true;
  readonly byHand?: HandState | null;
  readonly continuing?: Continuing;
  readonly checking?: CheckProgress;
  readonly program?: ProgramState;
  readonly system?: SystemState;
  readonly joined?: {
    readonly addresses: readonly string[];
    readonly refusals: Readonly<
      Partial<
        Record<
          | "algorithm.cancel"
          | "algorithm.describe"
          | "algorithm.explore"
          | "algorithm.hunt"
          | "algorithm.keep"
          | "algorithm.minimise"
          | "algorithm.read"
          | "algorithm.simulate"
          | "algorithm.step"
          | "algorithm.steps"
          | "algorithm.watch"
          | "annotations.change"
          | "annotations.get"
          | "answers.lose"
          | "capacity.set"
          | "check.cancel"
          | "check.run"
          | "clients.locate"
          | "cluster.cancelJoin"
          | "cluster.delete"
          | "cluster.join"
          | "cluster.list"
          | "cluster.new"
          | "cluster.resume"
          | "data.delete"
          | "data.get"
          | "data.put"
          | "disk.copy"
          | "disk.damage"
          | "disk.fault"
          | "disk.putBack"
          | "events.density"
          | "events.find"
          | "events.ofKey"
          | "events.outline"
          | "events.page"
          | "events.piece"
          | "events.requests"
          | "experiment.cancel"
          | "experiment.plan"
          | "experiment.record"
          | "experiment.result"
          | "experiment.run"
          | "experiment.scenario"
          | "experiment.start"
          | "faults.end"
          | "hand.answer"
          | "hand.cancel"
          | "hand.continue"
          | "hand.deliver"
          | "hand.deliverAll"
          | "hand.drop"
          | "hand.duplicate"
          | "hand.passTime"
          | "hand.set"
          | "hand.steps"
          | "hunt.cancel"
          | "hunt.list"
          | "hunt.open"
          | "hunt.start"
          | "kind.list"
          | "lab.state"
          | "link.reset"
          | "link.set"
          | "links.set"
          | "load.set"
          | "merkle.compare"
          | "merkle.differ"
          | "node.add"
          | "node.call"
          | "node.clock"
          | "node.findRecord"
          | "node.kill"
          | "node.pause"
          | "node.records"
          | "node.remove"
          | "node.replay"
          | "node.restart"
          | "node.resume"
          | "node.stop"
          | "node.storage"
          | "node.wipe"
          | "note"
          | "pace.set"
          | "partition.heal"
          | "partition.make"
          | "raft.campaign"
          | "raft.isolateLeader"
          | "raft.killLeader"
          | "raft.leader"
          | "raft.transfer"
          | "raft.voters"
          | "rule.end"
          | "scenario.cancel"
          | "scenario.list"
          | "scenario.open"
          | "scenario.record"
          | "scenario.start"
          | "session.delete"
          | "session.export"
          | "session.import"
          | "session.list"
          | "session.open"
          | "session.save"
          | "session.source"
          | "snapshot.cancel"
          | "snapshot.collect"
          | "snapshot.delete"
          | "snapshot.list"
          | "snapshot.progress"
          | "snapshot.restore"
          | "snapshot.take"
          | "snapshot.verify"
          | "speed.cancel"
          | "speed.start"
          | "sql.cancel"
          | "sql.query"
          | "system.describe"
          | "transfer.begin"
          | "transfer.check"
          | "transfer.end"
          | "transfer.export"
          | "transfer.import"
          | "transfer.open"
          | "transfer.read"
          | "transfer.wait"
          | "transfer.write"
          | "undo"
          | "zone.isolate"
          | "zone.kill"
          | "zone.latency"
          | "zone.pause"
          | "zone.restart"
          | "zone.resume",
          string
        >
      >
    >;
  };
};

/**
 * What the lab, the window and a recording know of a system. It has no command. `nodes` has those of included systems
 * too, while `operations` and `leaders` are the file's own.
 */
export interface SystemInfo extends Pick<
  System,
  "name" | "about" | "nodes" | "settings" | "operations" | "leaders"
> {
  readonly hasDriver: boolean;
  readonly hasUdp: boolean;
  /** The file's own nodes, workers included. Absent when it includes nothing. */
  readonly clientNodes?: readonly string[] | undefined;
  /** Where each process that serves clients runs. Absent when every node has clients. */
  readonly serving?: readonly ProcessPlace[] | undefined;
  readonly parts?: readonly PartInfo[] | undefined;
}

export type System = {
  format: 1;
  name: string;
  about: string;
  nodes: string[];
  include?:
    | Record<
        string,
        { system: string; nodes?: string[] | undefined; settings: Record<string, string | number | boolean> }
      >
    | undefined;
  settings: Record<
    string,
    { default: string | number | boolean; choices?: (string | number)[] | undefined; about: string }
  >;
  ports: Record<
    string,
    {
      "between-nodes"?: "both" | "tcp" | "udp" | undefined;
      follows?: { port: string; by: number } | undefined;
      decode?: "etcd-raft" | "http" | "postgres" | "resp" | undefined;
      heartbeats?: string | undefined;
      setting?: string | undefined;
    }
  >;
  lists: Record<
    string,
    {
      only?: string[] | undefined;
      except?: string[] | undefined;
      if?: Record<string, string | number | boolean | (string | number | boolean)[]> | undefined;
      each: string;
      join: string;
      others: boolean;
      of?: string | undefined;
      self?: string | undefined;
    }
  >;
  login?: { variable: string; client: string } | undefined;
  programs: Record<
    string,
    {
      folders: string[];
      install: { debian?: string | undefined; macos?: string | undefined; other?: string | undefined };
    }
  >;
  setup: {
    only?: string[] | undefined;
    except?: string[] | undefined;
    if?: Record<string, string | number | boolean | (string | number | boolean)[]> | undefined;
    run: (
      | string
      | {
          only?: string[] | undefined;
          except?: string[] | undefined;
          if?: Record<string, string | number | boolean | (string | number | boolean)[]> | undefined;
          args: string[];
          for?: string | undefined;
        }
    )[];
    env: Record<string, string>;
    cwd?: string | undefined;
    stdin?: string | undefined;
    needs: string[];
    once?: boolean | undefined;
  }[];
  files: {
    only?: string[] | undefined;
    except?: string[] | undefined;
    if?: Record<string, string | number | boolean | (string | number | boolean)[]> | undefined;
    path: string;
    text: string;
    "before-setup": boolean;
  }[];
  processes: Record<
    string,
    {
      only?: string[] | undefined;
      except?: string[] | undefined;
      if?: Record<string, string | number | boolean | (string | number | boolean)[]> | undefined;
      run: (
        | string
        | {
            only?: string[] | undefined;
            except?: string[] | undefined;
            if?: Record<string, string | number | boolean | (string | number | boolean)[]> | undefined;
            args: string[];
            for?: string | undefined;
          }
      )[];
      env: Record<string, string>;
      cwd?: string | undefined;
      after: string[];
      listens?: string[] | undefined;
      clients?: boolean | undefined;
      restart?: boolean | undefined;
      stop?: "SIGINT" | "SIGQUIT" | "SIGTERM" | undefined;
    }
  >;
  ready: {
    only?: string[] | undefined;
    except?: string[] | undefined;
    if?: Record<string, string | number | boolean | (string | number | boolean)[]> | undefined;
    run: (
      | string
      | {
          only?: string[] | undefined;
          except?: string[] | undefined;
          if?: Record<string, string | number | boolean | (string | number | boolean)[]> | undefined;
          args: string[];
          for?: string | undefined;
        }
    )[];
    env: Record<string, string>;
    cwd?: string | undefined;
    prints?: string | undefined;
  }[];
  root: boolean;
  "ready-within": number;
  driver?: string | undefined;
  operations: string[];
  timeout: number;
  leaders: string[];
  log: { show?: string | undefined };
} & { readonly included?: Readonly<Record<string, IncludedSystem>> };

export interface IncludedSystem extends LoadedSystem {
  /** The names that its nodes have in the cluster. */
  readonly nodes: readonly string[];
}

/** A system file that has been read and checked. */
export interface LoadedSystem {
  readonly system: System;
  /** The full path of the file. */
  readonly path: string;
}

/** The nodes that have a process. */
export interface ProcessPlace {
  readonly only?: readonly string[] | undefined;
  readonly except?: readonly string[] | undefined;
}

/** What is known of an included system. `name` is its name under `include`, after those of the includes above it. */
export interface PartInfo extends Pick<System, "name" | "nodes" | "operations" | "leaders"> {
  /** The name that its own file gives it. */
  readonly system: string;
}

/** The part of the lab's state about scenarios and hunts. */
export interface StudioState {
  readonly run: ScenarioRunState | null;
  readonly hunt: HuntState | null;
  /** Absent before the first experiment. */
  readonly experiment?: ExperimentState;
  /** Absent before the first measurement. */
  readonly speed?: SpeedState;
  /** Absent while the lab watches no file. */
  readonly algorithm?: WatchedFile;
}

export interface ScenarioRunState {
  readonly id: string;
  /** Id and name of the scenario. */
  readonly scenario: string;
  readonly name: string;
  readonly setting: string | null;
  readonly predict: string | null;
  /** The scenario's answer to its question, when all its expectations hold. */
  readonly answer: string | null;
  readonly world: World;
  readonly seed: number;
  readonly status: "running" | "over" | "cancelled" | "failed";
  readonly progress: { readonly step: number; readonly of: number; readonly words: string };
  readonly steps: readonly PlayedStep[];
  readonly verdict: RunVerdict | null;
  /**
   * Id of the session that is being recorded while the scenario runs on real processes. Windows can open it and see
   * what happens; it ends with the run. Null otherwise.
   */
  readonly watchable: string | null;
  /** Id of the recording; null until it can be opened. */
  readonly session: string | null;
  readonly traceSha256: string | null;
  /** One sentence when the run failed. */
  readonly error: string | null;
}

export type World = "real" | "recorded" | "simulated";

/** A step of the scenario that was carried out. */
export interface PlayedStep {
  readonly words: string;
  /**
   * Id of the lab's event "step" in the run's session, so that the player can jump to it. Null before the step was
   * reached.
   */
  readonly event: number | null;
}

export interface HuntState {
  readonly scenario: string;
  readonly from: number;
  readonly to: number;
  readonly status: "running" | "over" | "cancelled" | "failed";
  readonly done: number;
  readonly seedsPerSecond: number;
  readonly failures: readonly HuntFailure[];
  /** For each rare path, the number of runs that reached it. */
  readonly reached: Readonly<Record<string, number>>;
  /** Absent before the first runs have ended, and for a hunt on real processes or of an earlier version. */
  readonly checked?: HuntChecks;
  readonly error: string | null;
  /** Absent for a hunt that this lab runs. */
  readonly opened?: OpenedHunt;
}

export interface HuntFailure {
  readonly seed: number;
  /** The first violated expectation. `found` is what was found instead. */
  readonly words: string;
  readonly found: string;
  /** Sizes before and after minimising; null while minimising goes on. */
  readonly minimised: {
    readonly nodes: readonly [before: number, after: number];
    readonly faults: readonly [before: number, after: number];
    readonly operations: readonly [before: number, after: number];
    readonly path: string;
  } | null;
  /**
   * The recording of the minimised run, and the event in it that proves the violation. Until minimising ends, it is the
   * whole run.
   */
  readonly session: string | null;
  readonly proof: number | null;
  /** True when the run has no verdict: `found` then says why the expectation could not be judged. */
  readonly isUnjudged?: boolean;
  /** In an opened hunt, one failure stands for its group: the number of its failures, and their first seeds. */
  readonly group?: { readonly count: number; readonly seeds: readonly number[] };
  /** In an opened hunt, in place of `session`: the file of the minimised or kept run, for `session.import`. */
  readonly recording?: string;
}

/** What the runs of a hunt have checked. */
export interface HuntChecks {
  /** The runs that have recorded this. Those of earlier versions have not. */
  readonly runs: number;
  /** The calls of clients in these runs, including retries and final reads. */
  readonly operations: number;
  /** In words. Empty if no run has reached its end. */
  readonly expectations: readonly string[];
  /** The kinds that the storm draws from. */
  readonly randomFaults: readonly string[];
  /** The kinds that every run has. */
  readonly fixedFaults: readonly string[];
}

/** What is known of a hunt that was read from the disk. */
export interface OpenedHunt {
  readonly folder: string;
  /** The version that ran it. */
  readonly version: string;
  /** Id of its scenario; null when this lab cannot play its runs again. */
  readonly scenario: string | null;
  /** These count all, also those that are not listed. */
  readonly failures: number;
  readonly groups: number;
  readonly shardsWithGaps: number;
  readonly gaps: readonly {
    readonly shard: { readonly index: number; readonly of: number };
    readonly missing: number;
    /** The missing seeds in words, and the command that runs them. */
    readonly seeds: string;
    readonly command: string;
  }[];
}

export interface ExperimentState {
  readonly status: "running" | "over" | "cancelled" | "failed";
  /** It grows with each run that ends. `experiment.result` then has more. */
  readonly done: number;
  readonly of: number;
  /** From 0 to 1. It includes the runs that are under way. */
  readonly share: number;
  readonly error: string | null;
  /** The latest run of a column on real processes. When it is over, `experiment.result` has its measurements. */
  readonly real?: RealRunState;
}

export interface RealRunState extends Pick<ExperimentState, "status" | "share" | "error"> {
  readonly column: number;
}

export interface SpeedState {
  readonly status: "running" | "done" | "cancelled" | "failed";
  readonly nodes: readonly number[];
  readonly rows: readonly SpeedRow[];
  /** What is being done, or why it failed. */
  readonly words: string;
}

export interface SpeedRow {
  readonly nodes: number;
  readonly consistency: MeasuredConsistency;
  readonly medianMs: number;
  readonly p99Ms: number;
  readonly writesPerSecond: number;
  /** Writes that were refused or timed out. They do not count as throughput. */
  readonly failed: number;
}

export type MeasuredConsistency = "eventual" | "strong";

/** The file of an algorithm that the user has named. */
export interface WatchedFile {
  readonly path: string;
  /** Of its last text that could be read. */
  readonly sha256: string;
  /** Why it cannot be read now; null when it can. */
  readonly problem: string | null;
}

/** An event of the lab, without its place in a recording. */
export interface LabAct {
  readonly name: string;
  readonly detail: object;
}

/** The step that `hand.continue` is repeating. It is 0 while the new cluster starts. */
export interface Continuing {
  readonly step: number;
  readonly of: number;
}

export interface CheckProgress {
  readonly step: "ending faults" | "settling" | "reading" | "comparing" | "judging";
  /** While reading and judging: so many of `total` keys are done. */
  readonly done?: number;
  readonly total?: number;
}

/** What the lab knows of a running cluster of programs. The counts are exact, also when the recording is limited. */
export interface ProgramState {
  /** One sentence about the workload. */
  readonly about: string;
  /** The kinds of request that `node.call` completes by itself. */
  readonly requests: readonly string[];
  /** One entry for each kind of misbehaviour. `node` and `text` are those of its first case. */
  readonly misbehaviours: readonly {
    readonly kind: string;
    readonly node: string;
    readonly text: string;
    readonly isFatal: boolean;
    readonly count: number;
  }[];
}

/** What the lab knows of a running cluster of real servers. */
export interface SystemState extends Pick<ProgramState, "misbehaviours"> {
  /** By node. A node is absent until the cluster has its ports. */
  readonly nodes: Readonly<Record<string, Pick<SystemView, "role" | "addresses" | "folder">>>;
  readonly logins: readonly SystemLogin[];
  /** The location of the user's own clients. Null: no fault reaches them. */
  readonly clientsAt: string | null;
}

export interface SystemView {
  /** The latest sample. Null: the node does not answer, does not run, or has no roles. */
  readonly role: string | null;
  /** By the name of the port. They stay the same over restarts. */
  readonly addresses: Readonly<Record<string, PortAddresses>>;
  /** The node's folder. It is deleted when the cluster ends. */
  readonly folder: string;
  /** The processes that run, by their names in the system file. */
  readonly pids: Readonly<Record<string, number>>;
  /** The last lines of its output, also of earlier lives. */
  readonly log: readonly LogLine[];
  /** Those of the whole cluster, in the order of their first cases. */
  readonly misbehaviours: readonly Misbehaviour[];
}

/** One port of a node, as "127.0.0.1:N". */
export interface PortAddresses {
  /** The server's own. No fault of a link reaches it. */
  readonly listen: string;
  /** The lab's, for a port between nodes. */
  readonly advertise?: string;
}

export interface LogLine {
  /** The name of the process, or of the program of a set-up command. */
  readonly process: string;
  readonly text: string;
}

/** One kind of misbehaviour. `node` and `text` are those of the first case, and `count` is over all nodes. */
export interface Misbehaviour {
  readonly kind: string;
  readonly node: NodeId;
  readonly text: string;
  readonly isFatal: boolean;
  readonly count: number;
}

/** How a user logs in to the first node of a system that has a password. */
export interface SystemLogin {
  readonly node: string;
  /** A line for the shell. It reads the password from a file that only the user can read. */
  readonly command: string;
}

/** A kind of node that a new cluster can have. */
export interface KindInfo {
  readonly name: string;
  readonly about: string;
  readonly features: readonly Feature[];
  /** The fields that `cluster.new` takes in `settings`. The store has none there: its settings are beside `settings`. */
  readonly settings: readonly {
    readonly name: string;
    readonly about: string;
    readonly default: unknown;
    readonly choices?: readonly (string | number)[] | undefined;
  }[];
  /** Present for a shipped algorithm. */
  readonly algorithm?: AlgorithmInfo;
  /** Present for the kind "program". */
  readonly workloads?: readonly { readonly name: string; readonly about: string }[];
  /** Present for a shipped system. */
  readonly system?: SystemInfo;
  /** Present when its server is not installed: a sentence with the command that installs it. */
  readonly missing?: string;
}

export type Feature =
  | "algorithm"
  | "broadcast"
  | "dots"
  | "driver"
  | "keys"
  | "membership"
  | "program"
  | "raft"
  | "ring"
  | "storage"
  | "system";

/** A system file as it is now. */
export interface SystemDescription extends Pick<KindInfo, "missing"> {
  /** The name of a shipped system, or the full path of the file. */
  readonly kind: string;
  readonly system: SystemInfo;
  /** Each command as one line, and last the path of the driver. */
  readonly commands: readonly string[];
  /** In `allowCode`, it agrees to this text of the file and its driver, and to no other. */
  readonly version: string;
}

/** A cluster whose data the lab keeps. Its processes may have ended. */
export interface ClusterInfo {
  readonly name: string;
  readonly begunAt: number;
  /** When a lab last started all its nodes. */
  readonly startedAt: number;
  readonly nodes: readonly string[];
  /** Ids of its recordings, oldest first. The cluster is kept as long as one of them exists. */
  readonly sessions: readonly string[];
  readonly bytes: number;
  readonly isRunning: boolean;
  /** One sentence that says why the cluster cannot be resumed. Null when it can be resumed or is running. */
  readonly problem: string | null;
  /** The files of code that it names and that need the user's agreement, as `allowCode` takes them. */
  readonly codeFiles?: readonly string[];
  /** The command of a cluster of programs. They have no data, so resuming starts them afresh. */
  readonly program?: string;
  /** For real servers, as `system.describe` takes it. Their folders are temporary, so resuming starts them afresh. */
  readonly system?: { readonly kind: string; readonly settings: Readonly<Record<string, unknown>> };
}

/** A node's storage with the copies of its data directory. */
export type NodeStorage = StorageView & {
  /** Newest first. */
  readonly copies: readonly DiskCopy[];
};

export type StorageView = {
  node: string;
  source: "files" | "live";
  dataDir: string;
  kinds: {
    log: "file" | "memory" | "sqlite";
    snapshots: "file" | "memory" | "sqlite";
    sync: "commit" | "group" | "off";
    recovery: "rebuild" | "salvage" | "strict" | "truncate";
    logDir?: string | undefined;
    segmentSize?: string | undefined;
    logRetention?: string | undefined;
    clockWrappers?: ("batching" | "logging" | "metrics" | "retries")[] | undefined;
    clocks: string;
  };
  log: {
    first: number;
    last: number;
    durable: number | null;
    bytes: number;
    segments: {
      file: string;
      bytes: number;
      first: number;
      last: number;
      records: number;
      sealed: boolean;
    }[];
    damage: {
      kind: "bad-header" | "corrupt" | "gap" | "missing-segment" | "stale" | "torn-tail" | "truncated";
      file: string;
      offset: number;
      length: number;
      after: number;
      before: number | null;
      message: string;
    }[];
    replayFrom: number;
    isChecking?: boolean | undefined;
    isDamagedAtStart?: boolean | undefined;
  };
  snapshots: {
    name: string;
    position: number;
    at: number;
    bytes: number;
    rows: number;
    clock?: Record<string, number> | undefined;
    problem: string | null;
  }[];
  snapshotting: { rows: number; of: number } | null;
  clock: { kind: string; file: string | null; value: Record<string, number> | null; problem: string | null };
  setAside: { file: string; bytes: number; at: number }[];
  faults: string[];
  recovery: string[];
  lastStart?: { position: number; isUnusual: boolean } | undefined;
};

/** A copy of a node's data directory that the lab keeps. */
export interface DiskCopy {
  readonly label: string;
  readonly at: number;
  readonly bytes: number;
}

export type RecordView = {
  file: string;
  offset: number;
  bytes: number;
  position: number;
  ordinal: number;
  type: string;
  module: string;
  table: string;
  key: string;
  row: string;
  clock: Record<string, number>;
  at: number;
  origin: string | null;
  replicas: string[];
  term: number;
  index: number;
  problem: string | null;
  meaning?: RecordMeaning | undefined;
};

/** `about` completes "3 records about". */
export type RecordMeaning = DataChange | { readonly kind: "bookkeeping"; readonly about: string };

/** A record that changes data. */
export interface DataChange extends RowName {
  readonly kind: "data";
  /** All siblings after the change. Empty when the row is removed. */
  readonly values: readonly StoredValue[];
  /** Present when the row is removed for another reason than a deletion, such as "cleaned up". */
  readonly removal?: string;
  /** Where the change came from, such as "copy from node-1". Empty when the record does not say. */
  readonly source: string;
}

/** A row of data, as its user knows it. */
export interface RowName {
  readonly key: string;
  /** What tells it from a plain key of that name: "strong", "hint for node-5", or a table. Empty for a plain key. */
  readonly scope: string;
}

export interface StoredValue {
  /** Cut off when it is long. Null for a tombstone. */
  readonly text: string | null;
  /** The name of its version, such as a dot. Null where values have no versions. */
  readonly version: string | null;
}

export interface ReplayedLog {
  readonly kind: "replayed";
  /** The last position that can be read. */
  readonly last: number;
  /** The rows that were asked for, in that order. */
  readonly rows: readonly ReplayedRow[];
  /** For each of the `changes`, the values of its row just before. Null when they are not known. */
  readonly before: readonly (readonly StoredValue[] | null)[];
  /** The number of other rows that the log or its snapshot names. */
  readonly otherCount: number;
  /** A page of them, by key. Empty without `othersAfter`. */
  readonly others: readonly ReplayedRow[];
  readonly hasMore: boolean;
}

/** A row at two positions. It is empty where it is absent, and null where damaged or dropped records hide it. */
export interface ReplayedRow extends RowName {
  readonly atPosition: readonly StoredValue[] | null;
  readonly atEnd: readonly StoredValue[] | null;
}

/** The lab is still indexing the log, and has read so many rows. Ask again. */
export interface LogIndexing {
  readonly kind: "indexing";
  readonly rows: number;
  /** For `node.replay`: what the newest records alone tell. Older values are null, and other rows are not counted. */
  readonly recent?: ReplayedLog;
}

export interface FoundRecord {
  readonly kind: "found";
  /** Null when the log has no such record. */
  readonly place: { readonly file: string; readonly offset: number; readonly ordinal: number } | null;
  /** With `limit`: the key's newest records in the order of the log, and the number of all its records. */
  readonly places?: readonly { readonly file: string; readonly offset: number; readonly ordinal: number }[];
  readonly count?: number;
}

/** The answer to a data command, whatever the HTTP layer in between called it. */
export interface DataAnswer {
  readonly key: string;
  /** The live versions: none when the key is absent or deleted, several when there are siblings. */
  readonly values: readonly { readonly value: string; readonly dot: string }[];
  /** The values that a reader sees, when the key's conflict strategy changes them. */
  readonly shown?: readonly string[];
  /** Why the user's own merge function could not merge the versions. */
  readonly mergeError?: string;
  /** The context of the versions that were read. Send it back with the next write. */
  readonly context: Readonly<Record<string, number>>;
  /**
   * The context together with the cluster's name, to be sent back instead of `context`. Absent when it would be very
   * long.
   */
  readonly sealed?: string;
  readonly coordinator: string;
  readonly replicas: readonly string[];
  readonly successful: readonly string[];
  readonly failed: readonly string[];
  /** For a causal request. Send it back with the next request, to any node. */
  readonly session?: string;
  /** True when an earlier attempt with the same token had already been carried out, so that this one was not. */
  readonly repeated?: true;
  /** For a strong request: its place in the log, and the version of the key, which is 0 without a value. */
  readonly raft?: {
    readonly group: number;
    readonly term: number;
    readonly index: number;
    readonly version: number;
  };
  readonly latencyMs: number;
}

export type Source = {
  format: 1;
  kind: "scenario" | "sketch";
  file: string;
  text: string;
  seed: number;
  holds: boolean;
  finding?:
    | { verdict: "holds" | "unknown" | "violated"; expected: string | null; found: string; proof: number[] }
    | undefined;
  changes?: { holds: boolean; events: readonly RecordedEvent[] }[] | undefined;
  recorded?: { server: string; changes: { holds: boolean; events: readonly RecordedEvent[] }[] } | undefined;
};

export type LabEventName = keyof LabEvents;

/** The events that a host sends without a request. */
export interface LabEvents {
  state: LabState;
  /**
   * New events of the session that is being recorded, in the order of their ids. A script that stays connected gets
   * them without gaps.
   */
  events: { session: string; events: RecordedEvent[] };
  /** A message for a person that is not the answer to a command. */
  notice: { level: "info" | "warning" | "error"; text: string };
}

export {};
