/**
 * The interface between a scenario's interpreter and the world in which it runs. The interpreter (./run.ts) is a state
 * machine like the replica: it gets inputs and returns outputs, and uses no clock and no random numbers except those of
 * its seed. So the same scenario runs on real processes and in the simulator. Times are milliseconds since the cluster
 * was ready.
 */
import type { Evidence, Outcome, Verdict } from "../checks/types.ts";
import type { LabEventDetails } from "../events/names.ts";
import type { Mistake } from "../guard/types.ts";
import type { Key, NodeId, RequestId, TimeMs } from "../ids.ts";
import type { Attempt, RequestRecord } from "../overload/retrying.ts";
import type { Tagged } from "../node/types.ts";
import type { Json, RecordedEvent } from "../events/event.ts";
import type { KindAnswer, KindOptions, KindRequest } from "../kinds/formats.ts";
import type { Action, Scenario, Show, Step } from "./schema.ts";
import type { labActions } from "./schema/actions.ts";
import type { Replayed } from "./schema/replay.ts";

export interface DataRequest extends KindOptions {
  readonly kind: "data";
  readonly op: "put" | "get" | "delete";
  readonly key: Key;
  readonly value?: string;
  /** Present when the retrying client sends it. `mayRepeat`: see `Operation`. */
  readonly attempt?: Attempt & { readonly mayRepeat?: true };
}

/** A request of a client, numbered from 1 in the order of invocation. The world answers it once with `returned`. */
export interface ClientCall {
  readonly id: number;
  readonly client: string;
  readonly node: NodeId;
  /** "call": a request that the kind of node defines. The world passes it on as it is. */
  readonly request: DataRequest | { readonly kind: "call"; readonly request: Tagged } | KindRequest;
}

export interface CallSuccess extends KindAnswer {
  readonly ok: true;
  /** The live values of the key. */
  readonly values: readonly string[];
  /** The result of a "call". */
  readonly result?: Json;
  readonly request?: RequestId;
}

export type CallAnswer =
  | CallSuccess
  /**
   * `definite`: the request certainly had no effect. The error of a stopped node is definite, and that of a broken
   * connection is not.
   */
  | {
      readonly ok: false;
      readonly definite: boolean;
      readonly code: string;
      readonly message: string;
      /** The timeout of the retrying client has ended the attempt. */
      readonly isAbandoned?: true;
      readonly request?: RequestId;
    };

/**
 * Actions of the lab. A flap is sent as separate link changes, with `isFlapping`. The world answers each id with `done` when the action
 * has taken effect, or with the reason why it was not possible.
 */
export type FaultAction = Action<keyof typeof labActions>;

/** A step as the recording describes it. */
export type StepBegun = {
  readonly number: number;
  readonly of: number;
  readonly words: string;
  /** The requests that `words` names, each as its node and its key, function or kind. */
  readonly namedRequests: readonly string[];
  /** The panel that a window shows beside the timeline from this step on. */
  readonly show?: Show;
};

export type RunOutput =
  | { readonly kind: "call"; readonly call: ClientCall }
  | { readonly kind: "fault"; readonly id: number; readonly action: FaultAction }
  /** A step begins. The world records it on the lab's lane as event "step" with these details. There is no answer. */
  | ({ readonly kind: "step" } & StepBegun)
  /** A request of the retrying client has ended. The world records it as event "client-request". There is no answer. */
  | { readonly kind: "request"; readonly request: RequestRecord }
  /** The load of the plan changes. The world records it as event "load". There is no answer. */
  | { readonly kind: "load"; readonly load: LabEventDetails["load"] }
  /** Only in an open run: a step has ended. `answer` is that of its last action, if that is a request. */
  | { readonly kind: "played"; readonly number: number; readonly answer: CallAnswer | undefined }
  /**
   * Asks for the state of all nodes, which is answered with `observed`. A simulated world also saves the disks under
   * `label`, for old-disk.
   */
  | { readonly kind: "observe"; readonly id: number; readonly label: string };

export type RunInput =
  | { readonly kind: "tick" }
  /** All recorded events, in the order of their ids. */
  | { readonly kind: "events"; readonly events: readonly RecordedEvent[] }
  | { readonly kind: "returned"; readonly call: number; readonly answer: CallAnswer }
  | { readonly kind: "done"; readonly id: number; readonly error?: string }
  | { readonly kind: "observed"; readonly id: number; readonly views: readonly NodeView[] }
  /** Only in an open run: one more step. */
  | { readonly kind: "next-step"; readonly step: Step }
  /** No further step will come. `endsLoad`: the load ends with the steps and the storm, even before its time. */
  | { readonly kind: "no-more-steps"; readonly endsLoad: boolean }
  /** The world itself has failed. The run is over, and its verdict is unknown. */
  | { readonly kind: "broken"; readonly why: string };

/** The state of one node. While it runs, its kind may add fields, which only the judges of that kind read. */
export interface NodeView {
  readonly node: NodeId;
  readonly running: boolean;
  /** For a real server that runs and does not serve: what its driver misses, as a clause. */
  readonly unready?: string;
}

/** The action that has made a call. Both indexes count from 0. */
export interface CallOrigin {
  readonly step: number;
  readonly action: number;
}

/** One operation of a client, as it is written to history.jsonl. Its outcome is "unknown" while it is under way. */
export interface CallRecord {
  readonly call: ClientCall;
  readonly as: string | null;
  /** Absent for the calls of a load and for final reads. */
  readonly origin?: CallOrigin | undefined;
  /**
   * The call whose answer had the context that was sent with this one. Absent when the context does not come from an
   * answer.
   */
  readonly basis?: number | undefined;
  readonly invokedAt: TimeMs;
  /** Positions in the common order of invocations and returns. Infinity while the call is under way. */
  readonly invoked: number;
  readonly returned: number;
  readonly returnedAt: TimeMs | null;
  readonly outcome: Outcome;
  readonly answer: CallAnswer | null;
}

export interface SentOperation {
  readonly operation: Replayed;
  /** Its index among the calls of the run. */
  readonly call: number;
}

/** All data by which expectations are judged. */
export interface RunRecord {
  /** The kind of node; absent for the store. */
  readonly kind?: string | undefined;
  readonly settings?: Scenario["cluster"]["settings"];
  /** Of a user's workload: its operations, and the text of its file. */
  readonly workload?: Pick<NonNullable<Scenario["cluster"]["workload"]>, "access" | "source">;
  /** All events in the order of their ids. */
  readonly events: readonly RecordedEvent[];
  readonly calls: readonly CallRecord[];
  /** What a load on programs or real servers has sent. */
  readonly sent?: readonly SentOperation[];
  /** True when the load has repeated the operations of an earlier run. */
  readonly isReplay?: boolean;
  readonly snapshots: ReadonlyMap<string, readonly NodeView[]>;
  /** The states at the end. */
  readonly final: readonly NodeView[];
  /** The times of labelled actions of the lab are in the events of its lane, "lab". */
  readonly nodes: readonly NodeId[];
  /** When the run began and ended, on the clock of its events. Calls count their times from that beginning. */
  readonly span?: { readonly from: TimeMs; readonly to: TimeMs };
  /** When each action of a step that makes a fault began, and when it had taken effect. These are times of calls. */
  readonly stepFaults?: readonly { readonly from: TimeMs; readonly to: TimeMs }[];
  /** Present when the run has made all its final reads. */
  readonly ending?: EndingRecord;
}

export interface EndingRecord {
  /** The nodes that should be up. */
  readonly nodes: readonly NodeId[];
  /** A sentence, if the cluster did not become ready again. */
  readonly unready: string | null;
  /** How far the run had come before, for the expectations that do not see the ending. */
  readonly before?: { readonly at: TimeMs; readonly calls: number; readonly views: readonly NodeView[] };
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

export interface RunVerdict {
  readonly verdict: "holds" | "violated" | "unknown";
  readonly results: readonly ExpectationResult[];
  /** Why the run ended early, or why it cannot be judged although it has `reachedEnd`. Otherwise null. */
  readonly broken: string | null;
  /** `broken` was found only when all steps and waits were over. */
  readonly reachedEnd?: true;
}
